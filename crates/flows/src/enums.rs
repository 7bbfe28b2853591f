//! The OpenAPI schemas of this crate's enums.

use yepiao_enums::schema::{inline_schema_name, string_enum_schema};
use yepiao_enums::{impl_schema, inline_schemas};

use crate::{accounts, governance, upkeep, voting};

inline_schemas!(
    accounts::committee::PollPurpose,
    accounts::invite::InvitationState,
    accounts::join::LinkState,
    accounts::program_tokens::Scope,
    governance::board::PollChange,
    governance::issues::ReporterDetail,
    governance::issues::links::LinkKind,
    governance::issues::links::LinkStage,
    governance::petitions::PetitionState,
    upkeep::overview::CommitteeProblem,
    upkeep::tasks::BacklogKind,
    voting::casting::estimate::Coverage,
    voting::casting::request_states::RequestState,
    voting::casting::requests::Way,
    voting::doors::ticks::TickStage,
    voting::filing::OfficeEvent,
    voting::mandates::MandateState,
    voting::nominations::FormState,
    voting::nominations::OwnReview,
    voting::nominations::RemovalCause,
    voting::nominations::RollDoubt,
    voting::nominations::SeatRemark,
    voting::paper::CountStep,
    voting::paper::PaperState,
    voting::paper::balance::BoxState,
    voting::rulings::Awaited,
    voting::rulings::RulingKind,
    voting::team::KeyHolders,
    voting::team::MemberState,
    voting::team::StaffQuestionKind,
    voting::review::WarnedStep
);

impl_schema!(
    voting::opening::deliveries::State,
    inline_schema_name::<Self>(),
    string_enum_schema(<Self as strum::VariantNames>::VARIANTS.iter().copied())
);
