//! Stops a chair from locking out the colleagues who could overrule her.

use yepiao_store::accounts::event::{self, EventKind};
use yepiao_store::accounts::membership;
use yepiao_store::upkeep::task;

use crate::accounts::staff::LockOut;
use crate::accounts::two_people::{Person, TwoPeople};
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count;
use crate::voting::results::rulings::{self, oversight};

/// How long a colleague's consent lasts.
const CONSENT_TTL: TimeDelta = TimeDelta::days(1);

/// Handles a chair who is about to remove, or take over, an account that could overrule her. While
/// the panel is protected, another colleague must have agreed. After publication, it is recorded.
pub(crate) fn check_may_lock_out(
    ctx: &mut Context<'_>,
    actor: &AccountId,
    account: &AccountId,
    lock_out: LockOut,
) -> Result<()> {
    for chaired in load_chaired_polls(ctx, actor)? {
        let poll: &Poll = match &chaired {
            ChairedPoll::Unpublished(poll) => poll,
            ChairedPoll::Published(poll) => poll,
        };
        let chair = poll.identify(ctx, actor)?;
        if !rulings::is_on_panel(ctx, poll, account)?
            || poll.identify(ctx, account)?.is_linked_to(&chair)
        {
            continue;
        }

        if is_panel_protected(ctx, poll)?
            && find_consent(ctx, poll, &chair, account, lock_out)?.is_none()
        {
            return Err(Refusal::NeededForRuling.into());
        }
        // The poll may have ended while this transaction waited for its lock.
        if let ChairedPoll::Published(poll) = &chaired
            && poll.phase() == Phase::Published
        {
            oversight::record_lock_out(ctx, poll, actor, account)?;
        }
    }
    Ok(())
}

/// Adds a warning to the results in which `actor` has just left nobody to review her rejections.
pub(crate) fn disclose_lock_out(ctx: &mut Context<'_>, actor: &AccountId) -> Result<()> {
    for chaired in load_chaired_polls(ctx, actor)? {
        if let ChairedPoll::Published(poll) = chaired {
            oversight::review_rejections(ctx, &poll, actor, &[])?;
        }
    }
    Ok(())
}

/// A lock-out is recorded only after publication, so only then is the poll locked.
enum ChairedPoll {
    Unpublished(Poll),
    Published(LockedPoll),
}

/// Loads the polls that an account chairs and that are between voting and their final result.
/// Published polls are locked, so that no objection can arrive in the meantime.
fn load_chaired_polls(ctx: &mut Context<'_>, account: &AccountId) -> Result<Vec<ChairedPoll>> {
    let mut chaired = Vec::new();
    let memberships = membership::list_by_account(ctx.conn, account)?;
    for held in memberships.iter().filter(|held| held.role == Role::Chair) {
        for id in task::active_poll_ids(ctx.conn, &held.community_id, i64::MAX)? {
            let poll = polls::load_as_system(ctx, &id)?;
            match poll.phase() {
                Phase::Closed | Phase::Counted => chaired.push(ChairedPoll::Unpublished(poll)),
                Phase::Published => {
                    chaired.push(ChairedPoll::Published(polls::lock_as_system(ctx, &id)?));
                }
                _ => {}
            }
        }
    }
    Ok(chaired)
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
    let oldest = ctx.now - CONSENT_TTL;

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

/// The panel is protected from when the chair can know the totals until she publishes them, and
/// afterwards during any dispute. Before that, a teller who has forgotten her password must still
/// be able to count.
pub(super) fn is_panel_protected(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    match poll.phase() {
        Phase::Closed => are_paper_totals_known(ctx, poll),
        Phase::Counted => Ok(true),
        Phase::Published => rulings::is_disputed(ctx, poll),
        _ => Ok(false),
    }
}

fn are_paper_totals_known(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let papers = paper_count::state(ctx, poll)?;
    let is_sheet_done = papers.serials.issued == 0 || papers.sealed_at.is_some();
    let were_agreed = papers.restarts.iter().any(|restart| !restart.was_before_agreement);
    Ok(is_sheet_done || papers.agreed || were_agreed)
}
