//! The requests and responses of the routes for rulings.

use yepiao_flows::voting::results::rulings::{self, Awaited, RulingKind};
use yepiao_server::prelude::*;
use yepiao_server::views::rulings::{AnnulmentOrder, ResultRuling, RulingObstacle};

/// A proposed ruling. All its fields are published once it is confirmed.
#[convert(into = rulings::Proposal)]
#[request]
pub(super) struct NewRuling {
    /// `stands` lets a doubtful result become final. `recount` reopens the paper count. `annul`
    /// annuls items that the disputed ballots could change. `publish` and `finalize` take a step
    /// that the chair has not taken. `cancel` cancels a poll whose totals can be known. `order`
    /// records that a court or authority annulled items. `revoke` undoes an earlier ruling.
    kind: RulingKind,
    #[schema(min_length = 1, max_length = 400, example = "两位候选人的票数抄反了")]
    reason: String,
    /// For `annul` and `order`: the items' positions on the agenda, starting at 0.
    #[serde(default)]
    #[schema(max_items = 200)]
    items: Vec<usize>,
    /// For `recount`: two to five people who saw that the ballots' seals are intact.
    #[serde(default)]
    #[schema(max_items = 5)]
    witnesses: Vec<String>,
    /// For `annul`: whether broken seals make a recount impossible.
    #[serde(default)]
    seals_broken: bool,
    order: Option<AnnulmentOrder>,
    /// For `revoke`: the number of the earlier ruling.
    revokes: Option<i64>,
}

/// A poll's rulings, and what you can do now.
#[convert(from = rulings::Overview)]
#[response]
pub(super) struct Rulings {
    /// What must happen before the result can become final.
    #[maps_to(awaited)]
    awaiting: Option<Awaited>,
    /// Whether a miscount was admitted that no ruling has settled.
    #[maps_to(has_miscount)]
    miscount: bool,
    /// The items that voided, excluded or disputed ballots could change, and that no ruling has
    /// settled.
    doubtful_items: Vec<usize>,
    /// The rulings that you can propose.
    options: Vec<RulingOption>,
    /// The proposals that are waiting for a second person.
    proposals: Vec<ProposedRuling>,
    /// The confirmed and revoked rulings, oldest first.
    rulings: Vec<ResultRuling>,
    /// Whether a recount is running in which you may count.
    can_count: bool,
    /// Whether the chair has removed or reset every independent colleague since publishing the
    /// result. Rejecting an objection then adds a warning to it.
    #[maps_to(is_chair_alone)]
    chair_alone: bool,
}

/// A kind of ruling that you can propose now.
#[convert(from = rulings::RulingOption)]
#[response]
struct RulingOption {
    kind: RulingKind,
    /// The positions of the items that can be annulled.
    items: Vec<usize>,
    /// The numbers of the rulings that can be revoked.
    rulings: Vec<i64>,
    /// Whether a recount must come first unless you state that the seals are broken.
    needs_broken_seals: bool,
}

/// A ruling that is waiting for a second person.
#[convert(from = rulings::OpenProposal)]
#[response]
struct ProposedRuling {
    #[serde(flatten)]
    ruling: ResultRuling,
    #[maps_to(obstacle.is_none())]
    can_confirm: bool,
    can_withdraw: bool,
    /// Whether the proposer still has to upload the order's scan.
    #[maps_to(ruling.needs_scan())]
    needs_scan: bool,
    obstacle: Option<RulingObstacle>,
    /// The names of those who can confirm. If there is nobody, invite a supervisor with
    /// `yepiao admin invite`.
    confirmers: Vec<String>,
    /// What you can do if those people are missing or away.
    advice: Vec<BilingualText>,
}
