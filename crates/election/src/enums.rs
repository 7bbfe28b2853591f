//! How the service stores this crate's enums and describes them in OpenAPI. The verifier is built
//! without this module.

use yepiao_enums::{enum_schemas, impl_text_enum, text_column};

use crate::{certificate, channels, evidence, log, outcome, package, roll, rules, strike};

impl_text_enum!(channels::line::Channel {
    Electronic = "electronic",
    Paper = "paper",
    Assisted = "assisted"
});
impl_text_enum!(rules::Conflict {
    FirstValid = "first_valid",
    Paper = "paper"
});
impl_text_enum!(rules::Identification {
    Sms = "sms",
    Witness = "witness",
    Official = "official",
    Digits = "digits",
    Photo = "photo",
    TwoWitnesses = "two_witnesses"
});
impl_text_enum!(channels::approval::Method {
    InPerson = "in_person",
    Video = "video",
    Call = "call",
    Photo = "photo"
});
impl_text_enum!(channels::approval::Link {
    Slip = "slip",
    Service = "service"
});
impl_text_enum!(log::opening::Maker {
    Authority = "authority",
    Service = "service"
});
impl_text_enum!(rules::Revote {
    No = "no",
    Once = "once",
    UntilClose = "until_close"
});
impl_text_enum!(log::leaf::State {
    Closed = "closed",
    Counted = "counted",
    Published = "published",
    Final = "final",
    Filed = "filed",
    Cancelled = "cancelled"
});
impl_text_enum!(roll::UnitUse {
    Residential = "residential",
    Shop = "shop",
    Parking = "parking",
    Storage = "storage"
});
impl_text_enum!(evidence::list::Purpose {
    Opinion = "opinion",
    Comments = "comments",
    Petition = "petition",
    SignedVote = "signed_vote"
});

text_column!(
    evidence::list::Purpose,
    channels::approval::Link,
    channels::approval::Method,
    channels::line::Channel,
    log::leaf::State,
    log::opening::Maker,
    rules::Conflict,
    rules::Revote,
    rules::Identification
);

enum_schemas!(
    certificate::Verdict as "CertifiedVerdict",
    evidence::count::Status as "ListCountStatus",
    evidence::count::Way as "ResponseMethod",
    evidence::marks::LineMark,
    evidence::list::Purpose as "ListPurpose",
    channels::approval::Method as "ApprovalMethod",
    channels::line::Channel,
    log::opening::Maker as "CredentialMaker",
    outcome::CommitteeVerdict,
    outcome::Majority,
    outcome::MatterVerdict,
    outcome::Subject as "ItemSubject",
    package::CommitteeVote,
    package::Scope as "ElectionScope": "Which seats the election fills.",
    roll::AreaBasis,
    roll::Facet as "RollFacet",
    roll::IdentityKind,
    roll::UnitUse,
    rules::Basis as "RuleBasis",
    rules::Identification,
    rules::Revote,
    strike::StrikeCause
);
