//! The OpenAPI schemas of this crate's enums.

use yepiao_enums::schema::string_enum_schema;
use yepiao_enums::{TextEnum as _, enum_schemas, impl_schema};

use crate::{accounts, base, governance, owners, upkeep, voting};

enum_schemas!(
    accounts::feed::EventType,
    accounts::membership::Role,
    accounts::office::OfficeKind,
    accounts::sign_in::SignInEvent,
    base::budget_limit::LimitName,
    base::file::StoredMediaType,
    governance::board::EntryState as "BoardEntryState",
    governance::issue::IssueState,
    governance::issue::Party as "IssueParty",
    governance::meeting::MeetingState,
    governance::take_down::Ground as "TakeDownGround",
    governance::take_down::Scope as "TakeDownScope",
    governance::take_down::Subject as "TakeDownSubject",
    owners::claim::Basis as "ClaimBasis",
    owners::claim::ClaimStatus,
    owners::claim::RejectionReason as "ClaimRejectionReason",
    owners::enrolment::Way as "RegistrationWay",
    owners::message::MessageStatus,
    owners::roll::RollOrigin,
    owners::roll_import::ImportStatus,
    owners::sms_count::Share as "SmsShare",
    upkeep::erasure::Kind as "ErasureKind",
    voting::team::Side as "TeamSide",
    voting::late_owner::LateOwnerState,
    voting::candidate_order::OrderRule as "CandidateOrderRule",
    voting::mandate::MandateKind,
    voting::nomination::NominationStatus,
    voting::nomination::OriginKind as "NominationOriginKind",
    voting::objection::ObjectionDecision,
    voting::objection::ObjectionTopic,
    voting::paper::CountMethod,
    voting::paper::InvalidReason,
    voting::paper::PaperStatus,
    voting::poll_step::StepAction,
    voting::ruling::RulingState,
    voting::timer::TimerAction
);

impl_schema!(
    owners::message::Topic,
    "MessageTopic",
    string_enum_schema(Self::ALL.iter().map(|topic| topic.as_str()))
);

// `Reset` is left out of the schema. A password reset grants no role, so responses omit the field
// in that case.
impl_schema!(
    accounts::invitation::Grant,
    "InvitedRole",
    string_enum_schema(
        Self::ALL.iter().filter(|grant| **grant != Self::Reset).map(|grant| grant.as_str())
    )
);

enum_schemas! {
    voting::envelope::EnvelopeVerdict as "EnvelopeSeen":
        "The teller's judgement. `not_the_voter`: returned by somebody not entitled to do so; \
         `torn`: opened; `spoiled`: the voter wants another paper. Where the voter has a proxy or \
         guardian, a sound envelope is `by_voter` or `by_agent`, by who signed it.",
    voting::slip::VoidReason as "WhyReplaced": "Why a slip is replaced or voided.",
    voting::slip_delivery::DeliveryMethod as "HandedHow":
        "`in_person`: to the voter (本人); `household`: to an adult of the household \
         (同住成年家属); `letterbox`: into the letterbox or under the door; `post`: by post.",
    voting::slip_delivery::CorrectionReason as "WhyTakenBack":
        "Why a record is wrong. `came_back`: the slip was returned; `other_slip`: it was another \
         slip; `other_person`: another person delivered it.",
    voting::visit::Outcome as "VisitOutcome":
        "The outcome of a visit. The first three deliver the slip. `wish_met`: the requested paper ballot or help was provided.",
    voting::visit::PhotoRule as "PhotoRule": "Which deliveries need a photo: none, those for which nobody signed, or all.",
    voting::voter_request::RequestKind as "VoterWants": "A paper ballot or a new slip.",
}
