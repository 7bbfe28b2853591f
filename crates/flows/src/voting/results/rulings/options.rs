//! Lists the rulings that a poll's state allows. Proposals, confirmations and the staff console all
//! use this list.

use yepiao_store::TextEnum as _;

use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::doubts::Dispute;
use crate::voting::results::rulings::panel::{Panel, Requirement};
use crate::voting::results::rulings::{Awaited, Proposal, Ruling, RulingKind, RulingState};
use crate::voting::results::{finality, paper_count, repeat};

/// A ruling that is possible now.
#[derive(Debug)]
pub struct RulingOption {
    pub kind: RulingKind,
    /// The items that can be annulled.
    pub items: Vec<usize>,
    /// The numbers of the rulings that can be revoked.
    pub rulings: Vec<i64>,
    /// Whether a recount has to come first unless the seals are broken.
    pub needs_broken_seals: bool,
}

impl RulingOption {
    pub(super) fn allows(&self, proposal: &Proposal) -> bool {
        self.kind == proposal.kind
            && proposal.items.iter().all(|item| self.items.contains(item))
            && proposal.revokes.is_none_or(|number| self.rulings.contains(&number))
            && (proposal.seals_broken || !self.needs_broken_seals)
    }
}

pub(super) fn list_options(
    ctx: &mut Context<'_>,
    poll: &Poll,
    dispute: &Dispute,
) -> Result<Vec<RulingOption>> {
    let awaited = dispute.awaited();
    let has_recount = dispute.rulings.iter().any(|ruling| ruling.is_confirmed(RulingKind::Recount));

    let mut options = Vec::new();
    for &kind in RulingKind::ALL {
        let mut option = RulingOption {
            kind,
            items: Vec::new(),
            rulings: Vec::new(),
            needs_broken_seals: false,
        };
        let is_possible = match kind {
            RulingKind::Stands => awaited == Some(Awaited::Ruling),
            RulingKind::Recount => {
                poll.has_provisional_result()
                    && !has_recount
                    && !poll.list_items_in_force().is_empty()
                    && paper_count::has_counted_papers(ctx, poll)?
            }
            RulingKind::Annul => {
                option.needs_broken_seals = dispute.has_miscount && !has_recount;
                option.items.clone_from(if dispute.has_miscount {
                    &dispute.miscounted_items
                } else {
                    &dispute.doubtful_items
                });
                awaited == Some(Awaited::Ruling) && !option.items.is_empty()
            }
            RulingKind::Publish => poll.phase() == Phase::Counted,
            RulingKind::Finalize => awaited.is_none() && finality::is_finality_overdue(ctx, poll)?,
            RulingKind::Cancel => polls::needs_ruling_to_cancel(poll),
            RulingKind::Order => {
                // An order can also confirm what the team annulled, which the team then cannot undo.
                option.items = poll.list_counted_items().collect();
                for order in dispute.rulings.iter().filter(|ruling| ruling.is_confirmed(kind)) {
                    option.items.retain(|item| !order.proposal.items.contains(item));
                }
                !option.items.is_empty()
            }
            RulingKind::Revoke => {
                for ruling in &dispute.rulings {
                    if is_revocable(ctx, poll, ruling)? {
                        option.rulings.push(ruling.number);
                    }
                }
                !option.rulings.is_empty()
            }
        };
        options.extend(is_possible.then_some(option));
    }
    Ok(options)
}

/// Whether a proposal still awaits an answer. A recorded order always does, because it exists
/// whatever the team decides and whoever recorded it.
pub(super) fn is_open(
    ruling: &Ruling,
    dispute: &Dispute,
    options: &[RulingOption],
    panel: &Panel,
) -> bool {
    let Proposal { kind, revokes, .. } = ruling.proposal;
    let requirement = Requirement::of(kind, revokes, &dispute.rulings);

    let is_possible = ruling.state == RulingState::Proposed
        && !dispute.has_outgrown(ruling)
        && options.iter().any(|option| option.allows(&ruling.proposal))
        && panel.qualifies(&ruling.proposed_by, requirement);
    is_possible || ruling.is_pending_order()
}

fn is_revocable(ctx: &mut Context<'_>, poll: &Poll, ruling: &Ruling) -> Result<bool> {
    // The team's rulings are final with the result, but an order can be overturned at any time.
    let is_final = poll.has_ended() && ruling.proposal.kind != RulingKind::Order;
    if ruling.state != RulingState::Confirmed || is_final {
        return Ok(false);
    }

    Ok(match ruling.proposal.kind {
        RulingKind::Stands | RulingKind::Order => true,
        RulingKind::Recount => ruling.is_running_recount(),
        // Otherwise two polls could decide the same question.
        RulingKind::Annul => !repeat::is_repeated(ctx, poll, &ruling.proposal.items)?,
        RulingKind::Publish | RulingKind::Finalize | RulingKind::Cancel | RulingKind::Revoke => {
            false
        }
    })
}
