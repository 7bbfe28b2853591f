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
    voting::balloting::casting::estimate::Coverage,
    voting::balloting::casting::request_states::RequestState,
    voting::balloting::casting::requests::Way as "RequestedMethod",
    voting::balloting::doors::homes::HomeState,
    voting::balloting::doors::homes::Mark as "HomeMark",
    voting::balloting::doors::homes::NextAction as "HomeAction",
    voting::balloting::doors::ticks::TickStage,
    voting::reports::filing::OfficeEvent,
    voting::balloting::mandates::MandateState,
    voting::convening::nominations::FormState,
    voting::convening::nominations::OwnReview,
    voting::convening::nominations::RemovalCause,
    voting::convening::nominations::RollDoubt,
    voting::convening::nominations::SeatRemark,
    voting::results::paper_count::CountStep,
    voting::balloting::paper::PaperState,
    voting::balloting::paper::balance::BoxState,
    voting::results::rulings::Awaited,
    voting::results::rulings::RulingKind,
    voting::balloting::team::KeyHolders,
    voting::balloting::team::MemberState,
    voting::results::staffing::StaffQuestionKind,
    voting::guidance::review::WarnedStep
);

impl_schema!(
    voting::balloting::opening::deliveries::State,
    "SlipDeliveryState",
    string_enum_schema(<Self as strum::VariantNames>::VARIANTS.iter().copied())
);
