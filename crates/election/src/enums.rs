//! How the service stores this crate's enums and describes them in OpenAPI. The verifier is built
//! without this module.

use yepiao_enums::{impl_text_enum, inline_schemas, text_column};

use crate::{certificate, channels, evidence, log, outcome, package, roll, rules};

impl_text_enum!(channels::line::Channel {
    Electronic = "electronic",
    Paper = "paper",
    Assisted = "assisted"
});
impl_text_enum!(log::rules::ConflictRule {
    FirstValid = "first_valid",
    Paper = "paper"
});
impl_text_enum!(rules::Identification {
    Sms = "sms",
    Witness = "witness",
    Official = "official",
    Digits = "digits"
});
impl_text_enum!(log::opening::Maker {
    Authority = "authority",
    Service = "service"
});
impl_text_enum!(log::rules::RevoteRule {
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
    channels::line::Channel,
    log::leaf::State,
    log::opening::Maker,
    log::rules::ConflictRule,
    log::rules::RevoteRule,
    rules::Identification
);

inline_schemas!(
    certificate::Verdict,
    evidence::count::Status,
    evidence::count::Way,
    evidence::marks::LineMark,
    evidence::list::Purpose,
    channels::line::Channel,
    log::opening::Maker,
    outcome::CommitteeVerdict,
    outcome::Majority,
    outcome::MatterVerdict,
    outcome::Subject,
    package::CommitteeVote,
    roll::Facet,
    roll::IdentityKind,
    roll::UnitUse,
    rules::Identification,
    rules::Revote
);
