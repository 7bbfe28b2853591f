//! Reopens a vote that ended early, if that is still possible, and discloses it either way. Staff
//! can end a vote by confirming a clock that is ahead, but they cannot return to the true time
//! without confirming that too.

use yepiao_election::disclosure;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::{log as logs, poll};

use crate::voting::balloting::paper::seals;
use crate::voting::convening::log;
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

#[derive(Serialize, Deserialize)]
struct EarlyEnd {
    /// The time that was confirmed after voting had ended.
    confirmed: Timestamp,
    #[serde(default)]
    is_reopened: bool,
}

impl MemoContent for EarlyEnd {
    const KIND: MemoKind = MemoKind::EarlyEnd;
    const ACTION: Action = Action::ClockConfirmed;
}

/// Handles the polls that have closed although, by the time just confirmed, their end is yet to come.
pub(crate) fn record(ctx: &mut Context<'_>, by: &AccountId) -> Result<()> {
    for phase in [Phase::Closed, Phase::Counted, Phase::Published, Phase::Final, Phase::Filed] {
        for id in poll::ids_by_state(ctx.conn, phase)? {
            let poll = polls::load_as_system(ctx, &id)?;
            // A time before the poll existed, as after a flat battery, says nothing about its end.
            let is_early =
                poll.ends_at().is_some_and(|end| (poll.row.created_at..end).contains(&ctx.now));
            if !is_early {
                continue;
            }

            let mut poll = polls::lock_as_system(ctx, &id)?;
            let is_reopened = try_reopen(ctx, by, &mut poll)?;
            let earlier = memos::read::<EarlyEnd>(ctx, &poll)?.pop();
            if is_reopened || earlier.is_none_or(|memo| memo.is_reopened) {
                let memo = EarlyEnd { confirmed: ctx.now, is_reopened };
                memos::replace(ctx, by, &poll, &memo)?;
            }
        }
    }
    Ok(())
}

/// Reopens the poll unless a box is sealed or its log has passed the end of voting. A log's times
/// never go back, so it would reject every further ballot as late.
fn try_reopen(ctx: &mut Context<'_>, by: &AccountId, poll: &mut LockedPoll) -> Result<bool> {
    if !poll.awaits_envelopes(ctx)? || seals::has_seals(ctx, poll)? {
        return Ok(false);
    }

    let mut row = logs::lock(ctx.conn, &poll.row.id)?.or_inconsistent(&**poll, "has no log")?;
    let last_leaf = log::leaf(ctx, &poll.row.id, row.size.saturating_sub(1))?;
    let logged_until = Timestamp::try_from(last_leaf.time)?;
    if poll.ends_at().is_none_or(|end| logged_until >= end) {
        return Ok(false);
    }

    row.last_at = logged_until;
    logs::update(ctx.conn, &row)?;
    let at = ctx.now.max(logged_until);
    polls::reopen(ctx, by, poll, at)?;
    Ok(true)
}

pub(crate) fn find(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<disclosure::EarlyEnd>> {
    let Some(memo) = memos::read::<EarlyEnd>(ctx, poll)?.pop() else { return Ok(None) };
    let confirmed = u64::try_from(memo.confirmed)?;
    Ok(Some(disclosure::EarlyEnd { confirmed, reopened: memo.is_reopened }))
}
