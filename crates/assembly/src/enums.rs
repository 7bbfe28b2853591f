//! How the service stores this crate's enums and describes them in OpenAPI. The verifier is built
//! without this module.

use yepiao_enums::schema::string_enum_schema;
use yepiao_enums::{TextEnum, enum_schemas, impl_schema, impl_text_enum, text_column};

use crate::{
    ballot_kind, board, convener, course, duties, fund, list, meeting, message, nomination, notice,
    petition, place, relay, roll_import, term, unsupported_place,
};

impl_text_enum!(course::Phase);
impl_text_enum!(notice::Kind);
impl_text_enum!(notice::posting::Seen);
impl_text_enum!(convener::Convener {
    PreparatoryGroup = "preparatory_group",
    OwnersCommittee = "owners_committee",
    RenewalGroup = "renewal_group",
    ManagementBoard = "management_board",
    ResidentsCommittee = "residents_committee",
    StreetOffice = "street_office"
});
impl_text_enum!(message::delivery::Failure {
    Refused = "refused",
    Undeliverable = "undeliverable",
    Attempts = "attempts",
    Expired = "expired"
});
impl_text_enum!(ballot_kind::BallotKind { Secret = "secret", Signed = "signed" });

text_column!(
    board::EntryKind,
    board::Origin,
    convener::Convener,
    course::Phase,
    message::delivery::Failure,
    notice::Kind,
    notice::posting::Seen,
    petition::PetitionKind,
    relay::Enterer,
    unsupported_place::UnsupportedPlace
);

enum_schemas!(
    board::EntryKind as "BoardEntryKind",
    board::Origin as "BoardOrigin",
    convener::Convener,
    course::LegalPeriod,
    course::Phase,
    duties::CompanyDecision,
    duties::Duty,
    duties::Measure as "DutyMeasure",
    fund::ShareBasis,
    list::State as "ListState",
    ballot_kind::BallotKind,
    meeting::Verdict as "ResolutionVerdict",
    message::delivery::Failure as "MessageFailure",
    nomination::Sex,
    nomination::review::Reason as "NominationRejectionReason",
    notice::Kind as "NoticeKind",
    notice::Part as "NoticePartName",
    notice::posting::Seen as "PostingSeen",
    petition::PetitionKind,
    place::BallotLaw,
    place::PhoneLaw,
    relay::Enterer,
    roll_import::OfferKind,
    roll_import::Topic as "ImportTopic",
    term::EventKind as "TermEventKind",
    term::Office as "CommitteeOffice",
    term::Standing as "MemberStanding"
);

// The other variants remain only because communities stored them before their places had rules.
impl_schema!(
    unsupported_place::UnsupportedPlace,
    "UnsupportedPlace",
    string_enum_schema(
        place::Place::list()
            .filter(|place| !place.is_supported())
            .filter_map(|place| place.unsupported_place)
            .map(TextEnum::as_str)
    )
);
