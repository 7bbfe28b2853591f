//! Rulings (处理决定) on a poll's result. One person proposes a ruling and another confirms it.
//!
//! | Question | Module |
//! |---|---|
//! | What keeps the result from becoming final? | `doubts` |
//! | Which rulings are possible now? | `options` |
//! | Who may make them? | `panel` |
//! | What if the chair has removed those people? | `oversight` |
//! | What if they cannot be reached? | `advice` |
//! | How are they proposed and confirmed? | `proposals` |
//! | What do they do? | `effects` |
//!
//! No ruling adds or removes a ballot, so the trustees never decrypt twice.

mod advice;
mod answers;
mod doubts;
mod effects;
mod options;
pub(crate) mod oversight;
mod overview;
mod panel;
mod proposals;

pub(crate) use advice::INVITE_SUPERVISOR;
pub use doubts::{Awaited, find_awaited};
pub(crate) use doubts::{apply_to_facts, check_settled, has_settled};
pub(crate) use effects::finish_recount;
pub use options::RulingOption;
pub use overview::{OpenProposal, Overview, load_overview};
pub(crate) use overview::{is_disputed, is_pending, is_recount_proposed};
pub(crate) use panel::{check_may_recount, is_on_panel, list_impartial};
pub(crate) use proposals::drop_outdated_proposals;
pub use proposals::{confirm, open_scan, propose, save_scan, withdraw};
use yepiao_election::disclosure::Doubt;
use yepiao_store::voting::paper::Count;
pub use yepiao_store::voting::ruling::RulingState;
use yepiao_store::voting::ruling::{self as rows, RulingRow};

use crate::accounts::two_people::{Person, TwoPeople};
use crate::voting::convening::prelude::*;

const CONTENT_COLUMN: &str = "rulings.content";

text_enum! {
    pub enum RulingKind {
        /// The result stands despite the doubts.
        Stands,
        Recount,
        /// The team annuls items that are in doubt, before the result is final.
        Annul,
        /// Publishes a result that the chair withholds.
        Publish,
        /// Makes a result final that is still waiting after its objection period.
        Finalize,
        /// Cancels a poll whose totals can already be known.
        Cancel,
        /// A court or an authority has annulled items (民法典 280, 物业管理条例 12 and 19).
        Order,
        Revoke,
    }
}

/// The document with which a court or an authority annulled a decision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    pub issuer: String,
    pub number: String,
}

/// What a ruling says. All of it is published.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Proposal {
    pub kind: RulingKind,
    pub reason: String,
    /// The positions of the items to annul, from 0.
    pub items: Vec<usize>,
    /// The people who saw that the seals were intact before a recount.
    pub witnesses: Vec<String>,
    /// Whether items are annulled because broken seals rule out a recount.
    pub seals_broken: bool,
    pub order: Option<Order>,
    /// The number of the ruling to revoke.
    pub revokes: Option<i64>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Confirmation {
    pub by: Person,
    pub at: Timestamp,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Ruling {
    pub number: i64,
    pub state: RulingState,
    pub proposal: Proposal,
    pub proposed_by: Person,
    pub proposed_at: Timestamp,
    pub confirmation: Option<Confirmation>,
    /// The digest of an order's scan.
    scan: Option<Digest>,
    /// The doubts that the proposer saw. A result can stand only against these.
    doubts: BTreeMap<Doubt, Weight>,
    /// The omitted owners that the proposer saw.
    #[serde(default)]
    omitted: Weight,
    /// The answered objections that the ruling took into account, by number. The value is whether
    /// the answer admitted a miscount.
    objections: BTreeMap<i64, bool>,
    /// The ruling's position in `rulings.jsonl`, once it has changed the signed tally.
    pub(crate) correction: Option<usize>,
    /// The paper count that a recount replaces.
    first_count: Option<Count>,
}

impl Ruling {
    /// Whether this is an order whose scan has not been uploaded yet.
    pub fn needs_scan(&self) -> bool {
        self.proposal.kind == RulingKind::Order && self.scan.is_none()
    }

    /// Whether this is an order about which the result warns until it is confirmed or withdrawn.
    fn is_pending_order(&self) -> bool {
        self.state == RulingState::Proposed && self.scan.is_some()
    }

    /// Whether `other` is another entry of the same order.
    fn duplicates(&self, other: &Self) -> bool {
        self.number != other.number
            && self.proposal.order.is_some()
            && self.proposal.order == other.proposal.order
    }

    fn is_confirmed(&self, kind: RulingKind) -> bool {
        self.state == RulingState::Confirmed && self.proposal.kind == kind
    }

    fn is_running_recount(&self) -> bool {
        self.is_confirmed(RulingKind::Recount) && self.correction.is_none()
    }

    fn is_finished_recount(&self) -> bool {
        self.is_confirmed(RulingKind::Recount) && self.correction.is_some()
    }

    fn settles(&self, objection: i64) -> bool {
        (self.is_confirmed(RulingKind::Stands) || self.is_finished_recount())
            && self.objections.contains_key(&objection)
    }

    /// The two people who made a confirmed ruling.
    fn authors(&self) -> Result<TwoPeople> {
        let confirmation = self
            .confirmation
            .as_ref()
            .ok_or(InternalError::Bug("an unconfirmed ruling was treated as confirmed"))?;
        Ok(TwoPeople::for_ruling(self.proposed_by.clone(), confirmation.by.clone())?)
    }

    fn save(&self, ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
        let row = RulingRow {
            poll_id: poll.row.id.clone(),
            number: self.number,
            state: self.state,
            content: column::to_json(CONTENT_COLUMN, self)?,
        };
        Ok(rows::save(ctx.conn, &row)?)
    }
}

pub(crate) fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Ruling>> {
    let rows = rows::list(ctx.conn, &poll.row.id)?;
    rows.iter().map(|row| Ok(column::from_json(CONTENT_COLUMN, &row.content)?)).collect()
}

fn find(ctx: &mut Context<'_>, poll: &Poll, number: i64) -> Result<Ruling> {
    list(ctx, poll)?.into_iter().find(|ruling| ruling.number == number).ok_or(Error::NotFound)
}

/// Lists the confirmed and revoked rulings. An order is listed as soon as it has its scan, to warn
/// owners while it waits for confirmation.
pub fn list_public(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Ruling>> {
    let mut rulings = list(ctx, poll)?;
    rulings.retain(|ruling| ruling.confirmation.is_some() || ruling.scan.is_some());
    Ok(rulings)
}

/// Returns the first paper count if the ballots are being recounted now.
pub(crate) fn find_count_under_review(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Count>> {
    if !poll.has_provisional_result() {
        return Ok(None);
    }
    let recount = list(ctx, poll)?.into_iter().find(Ruling::is_running_recount);
    Ok(recount.and_then(|ruling| ruling.first_count))
}

pub(crate) fn is_recount_running(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(find_count_under_review(ctx, poll)?.is_some())
}

/// Lists the rulings that began a recount and still apply, each with the count that it replaces.
pub(crate) fn list_recounts(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<(Ruling, Count)>> {
    let rulings = list(ctx, poll)?.into_iter();
    let recounts = rulings.filter(|ruling| ruling.is_confirmed(RulingKind::Recount));
    Ok(recounts
        .filter_map(|ruling| ruling.first_count.clone().map(|count| (ruling, count)))
        .collect())
}

/// Returns when the item at this position was first annulled, even if that was revoked later.
pub(crate) fn find_annulment_time(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
) -> Result<Option<Timestamp>> {
    let rulings = list(ctx, poll)?.into_iter();
    let annulments = rulings.filter(|ruling| ruling.proposal.items.contains(&item));
    Ok(annulments.filter_map(|ruling| Some(ruling.confirmation?.at)).min())
}
