//! Delays the log's `close` entry, after which no paper can be logged, until the tellers have
//! emptied the ballot boxes and recorded their opening.
//!
//! Electronic voting still ends on time. The log's entries stay hidden until `close`, because they
//! show who has not voted.

use yepiao_election::log::leaf::{Entry, State};
use yepiao_store::voting::log as logs;

use crate::base::limits::ENVELOPE_GRACE_HOURS;
use crate::voting::balloting::paper::{balance, check_teller_or_chair, disputes};
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;

/// How soon after voting the boxes should be emptied. The result discloses a longer delay.
pub(super) const GRACE_PERIOD: TimeDelta = TimeDelta::hours(ENVELOPE_GRACE_HOURS);

/// Whether the log's `close` entry must wait for the tellers after voting ends.
pub(crate) fn must_delay_close(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(balance::has_unfinished_papers(ctx, poll)? || disputes::has_proposals(ctx, poll)?)
}

/// When the envelopes are due, if the log's `close` entry is still waiting for them.
pub fn envelope_deadline(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Timestamp>> {
    let is_waiting = poll.awaits_envelopes(ctx)?;
    Ok(poll.ends_at().filter(|_| is_waiting).map(|ends| ends + GRACE_PERIOD))
}

/// Whether envelopes can be entered, during voting or after it.
pub(super) fn accepts_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(poll.phase() == Phase::Open || poll.awaits_envelopes(ctx)?)
}

pub(super) fn check_accepts_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if accepts_envelopes(ctx, poll)? { Ok(()) } else { Err(Refusal::EntriesEnded.into()) }
}

/// Whether envelopes can still be reviewed. If so, the caller must be a teller or the chair.
pub fn is_review_open(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<bool> {
    let is_open = accepts_envelopes(ctx, poll)?;
    if is_open {
        check_teller_or_chair(ctx, access, poll)?;
    }
    Ok(is_open)
}

/// Ends the wait for envelopes.
pub(super) fn close_log(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<()> {
    let id = &poll.row.id;
    log::append(ctx, id, Entry::Close)?;

    // Releases up to 0.7.0 logged the state when voting ended.
    if logs::by_poll(ctx.conn, id)?.is_some_and(|log| log.state.is_none()) {
        log::append(ctx, id, Entry::State { state: State::Closed, reason: None })?;
    }
    Ok(())
}
