//! A ruling, as the public result and the staff's overview show it.

use yepiao_flows::voting::results::rulings::{self, RulingKind, RulingState};

use crate::prelude::*;

/// The document with which a court or an authority annulled a decision.
#[convert(from = rulings::Order)]
#[convert(into = rulings::Order)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnnulmentOrder {
    #[schema(min_length = 1, max_length = 100, example = "朝阳区人民法院")]
    pub issuer: String,
    /// The document's reference number.
    #[schema(min_length = 1, max_length = 100)]
    pub number: String,
}

/// A ruling on a poll's result.
#[response]
pub struct ResultRuling {
    number: i64,
    kind: RulingKind,
    state: RulingState,
    reason: String,
    /// The positions of the items that the ruling annuls, starting at 0.
    items: Vec<usize>,
    /// The people who saw that the seals were intact before a recount.
    witnesses: Vec<String>,
    /// Whether broken seals made a recount impossible.
    seals_broken: bool,
    order: Option<AnnulmentOrder>,
    /// The number of the ruling that this one revokes.
    revokes: Option<i64>,
    /// The proposer's name at the time.
    proposed_by: String,
    proposed_at: Rfc3339,
    /// The second person's name at the time.
    confirmed_by: Option<String>,
    confirmed_at: Option<Rfc3339>,
}

impl From<rulings::Ruling> for ResultRuling {
    fn from(ruling: rulings::Ruling) -> Self {
        let rulings::Proposal { kind, reason, items, witnesses, seals_broken, order, revokes } =
            ruling.proposal;
        let confirmation = ruling.confirmation.as_ref();
        Self {
            number: ruling.number,
            kind,
            state: ruling.state,
            reason,
            items,
            witnesses,
            seals_broken,
            order: order.map(AnnulmentOrder::from),
            revokes,
            proposed_by: ruling.proposed_by.name().to_owned(),
            proposed_at: to_rfc3339(ruling.proposed_at),
            confirmed_by: confirmation.map(|confirmation| confirmation.by.name().to_owned()),
            confirmed_at: confirmation.map(|confirmation| to_rfc3339(confirmation.at)),
        }
    }
}

/// Why you cannot confirm a ruling, or count with a colleague.
#[response]
pub struct RulingObstacle {
    /// The error code that the attempt would return.
    code: String,
    zh: String,
    en: String,
}

impl From<Refusal> for RulingObstacle {
    fn from(refusal: Refusal) -> Self {
        let description = refusal.describe();
        let [zh, en] = description.text;
        Self { code: description.code.to_owned(), zh, en }
    }
}
