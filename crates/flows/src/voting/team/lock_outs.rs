//! Stops a chair from locking out the colleagues who could overrule her.

use yepiao_assembly::course::Phase;
use yepiao_election::time::DAY_MS;
use yepiao_store::Millis;
use yepiao_store::accounts::event::{self, EventKind};
use yepiao_store::accounts::membership;
use yepiao_store::ids::AccountId;
use yepiao_store::upkeep::task;

use crate::accounts::roles::Role;
use crate::accounts::staff::LockOut;
use crate::accounts::two_people::{Person, TwoPeople};
use crate::voting::polls::{self, Poll};
use crate::voting::{paper, rulings};
use crate::{Context, Refusal, Result};

/// How long a colleague's consent lasts, in milliseconds.
const CONSENT_TTL_MS: Millis = DAY_MS;

/// Refuses if `actor` is a chair who would remove, or take over, an account that could overrule
/// her, unless another colleague has agreed.
pub(crate) fn check_may_lock_out(
    ctx: &mut Context<'_>,
    actor: &AccountId,
    account: &AccountId,
    lock_out: LockOut,
) -> Result<()> {
    let memberships = membership::list_by_account(ctx.conn, actor)?;
    for chaired in memberships.iter().filter(|held| held.role == Role::Chair) {
        for id in task::active_poll_ids(ctx.conn, &chaired.community_id, i64::MAX)? {
            let poll = polls::load_as_system(ctx, &id)?;
            if !is_panel_protected(ctx, &poll)? || !rulings::is_on_panel(ctx, &poll, account)? {
                continue;
            }

            let chair = poll.identify(ctx, actor)?;
            if !poll.identify(ctx, account)?.is_linked_to(&chair)
                && find_consent(ctx, &poll, &chair, account, lock_out)?.is_none()
            {
                return Err(Refusal::NeededForRuling.into());
            }
        }
    }
    Ok(())
}

/// Finds a colleague's recent consent. A reset uses it up.
fn find_consent(
    ctx: &mut Context<'_>,
    poll: &Poll,
    chair: &Person,
    account: &AccountId,
    lock_out: LockOut,
) -> Result<Option<TwoPeople>> {
    let kind = match lock_out {
        LockOut::Reset => EventKind::ResetAllowed,
        LockOut::Removal => EventKind::RemovalAllowed,
    };
    let oldest = ctx.now.saturating_sub(CONSENT_TTL_MS);

    for event in event::list(ctx.conn, account)?.into_iter().rev() {
        if event.at < oldest || event.kind == EventKind::Reset {
            break;
        }
        if event.kind == kind
            && event.community_id.as_ref() == Some(&poll.row.community_id)
            && let Some(colleague) = &event.by_id
        {
            let colleague = poll.identify_at(ctx, colleague, event.at)?;
            return Ok(TwoPeople::for_ruling(colleague, chair.clone()).ok());
        }
    }
    Ok(None)
}

/// The panel is protected from the end of voting until the result is final. The exception is a
/// paper count whose totals the chair cannot read yet, because a teller who has forgotten her
/// password must still be able to count.
pub(super) fn is_panel_protected(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if poll.phase() != Phase::Closed {
        return Ok(poll.has_provisional_result());
    }

    let papers = paper::state(ctx, poll)?;
    let is_sheet_done = papers.serials.issued == 0 || papers.sealed_at.is_some();
    Ok(is_sheet_done || papers.agreed || !papers.restarts.is_empty())
}
