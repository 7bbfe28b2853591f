//! The OpenAPI schemas of this crate's enums.

use yepiao_enums::schema::string_enum_schema;
use yepiao_enums::{enum_schemas, impl_schema};

use crate::{accounts, governance, upkeep, voting};

enum_schemas!(
    accounts::committee::PollPurpose,
    accounts::invite::InvitationState,
    accounts::join::LinkState,
    accounts::program_tokens::Scope as "TokenScope",
    governance::board::PollChange,
    governance::issues::ReporterDetail,
    governance::issues::links::LinkKind,
    governance::issues::links::LinkStage,
    governance::petitions::PetitionState,
    upkeep::tasks::Area as "TaskArea",
    upkeep::overview::CommitteeProblem,
    upkeep::tasks::BacklogKind,
    upkeep::tasks::Urgency as "TaskUrgency",
    voting::casting::estimate::Coverage,
    voting::casting::request_states::RequestState,
    voting::casting::requests::Way as "RequestedMethod",
    voting::doors::homes::HomeState,
    voting::doors::homes::Mark as "HomeMark",
    voting::doors::homes::NextAction as "HomeAction",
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
    "SlipDeliveryState",
    string_enum_schema(<Self as strum::VariantNames>::VARIANTS.iter().copied())
);
