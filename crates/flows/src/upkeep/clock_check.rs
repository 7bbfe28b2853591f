//! Decides whether to trust the [clock] after downtime, and lets a person confirm a doubted time.

use yepiao_store::base::clock::{last_seen, set_last_seen};
use yepiao_store::governance::named_list;
use yepiao_store::voting::timer::{self, TimerAction};

use crate::accounts::access::Caller;
use crate::accounts::rehearsal;
use crate::base::clock::{self, ClockJump, MAX_DOWNTIME, Tolerance};
use crate::voting::balloting::early_end;
use crate::voting::convening::prelude::*;

/// How far the clock may have moved since the person read it.
const MAX_READING_AGE: TimeDelta = TimeDelta::minutes(10);

/// Starts watching the clock. Returns the jump if somebody has to confirm the time first.
///
/// A server must close its polls unattended. A laptop's clock is less reliable, and whoever started
/// it is there to be asked.
pub fn start(ctx: &mut Context<'_>, is_laptop: bool) -> Result<Option<ClockJump>> {
    let jump = find_jump_after_downtime(ctx)?;
    if jump.is_some() {
        return Ok(jump);
    }

    if is_laptop && passes_deadline(ctx)? {
        clock::question(ctx)?;
    } else {
        clock::trust(ctx)?;
    }
    clock::find_jump(ctx)
}

/// Accepts harmless downtime when the database is opened, so that commands work while the service
/// is stopped. It leaves deadlines to [`start`], and never turns the watch on, because the service
/// may have a test clock.
pub fn resume(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    let jump = find_jump_after_downtime(ctx)?;

    if jump.is_none() && last_seen(ctx.conn)?.is_some() && !passes_deadline(ctx)? {
        clock::trust(ctx)?;
    }
    Ok(jump)
}

fn find_jump_after_downtime(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    Ok(Tolerance::after_downtime(ctx.has_public_address).find_jump(ctx.conn, ctx.now)?)
}

/// Whether the scheduler has yet to run a poll's step or close a consultation that is due.
pub fn has_due_steps(ctx: &mut Context<'_>) -> Result<bool> {
    let timers = timer::list_due_timers(ctx.conn, ctx.now, TimeCursor::START, 1)?;
    Ok(!timers.is_empty() || !named_list::list_due(ctx.conn, ctx.now)?.is_empty())
}

/// Whether trusting the clock would end a vote, an objection period or a consultation.
pub fn passes_deadline(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(!list_communities_past_deadline(ctx)?.is_empty())
}

/// Lists the communities with a deadline between the last trusted time and now.
fn list_communities_past_deadline(ctx: &mut Context<'_>) -> Result<BTreeSet<CommunityId>> {
    let mut communities = BTreeSet::new();
    let Some(seen_at) = last_seen(ctx.conn)? else { return Ok(communities) };

    for timer in timer::list_due_timers(ctx.conn, ctx.now, TimeCursor::START, i64::MAX)? {
        let poll = polls::load_as_system(ctx, &timer.poll_id)?;
        let deadline = match timer.action {
            // The computer may have been off for the whole of the voting.
            TimerAction::Open => poll.announcement().map(|announced| announced.closes),
            TimerAction::Close | TimerAction::Final => Some(timer.due_at),
        };

        if deadline.is_some_and(|at| seen_at < at && at <= ctx.now)
            && !rehearsal::is_rehearsal(ctx, &poll.row.community_id)?
        {
            communities.insert(poll.row.community_id);
        }
    }

    let due_before = named_list::list_due(ctx.conn, seen_at)?;
    let mut due_lists = named_list::list_due(ctx.conn, ctx.now)?;
    due_lists.retain(|list| !due_before.contains(list));
    communities.extend(due_lists.into_iter().map(|(community, _)| community));

    Ok(communities)
}

/// A wrong clock could close every community's polls, so normally only the operator may confirm the
/// time.
///
/// If the service has no public address, staff must be working on the server itself. They may then
/// confirm a jump that is no longer than an ordinary downtime.
pub fn may_confirm(ctx: &mut Context<'_>, caller: &Caller) -> Result<bool> {
    if caller.is_operator || ctx.has_public_address {
        return Ok(caller.is_operator);
    }

    let Some(jump) = clock::find_jump(ctx)? else { return Ok(true) };
    Ok((jump.now - jump.last_seen_at).abs() <= MAX_DOWNTIME)
}

/// Accepts the machine's time, provided that it is still the time that the caller has read.
/// Check [`may_confirm`] first.
pub fn confirm(ctx: &mut Context<'_>, caller: &Caller, read_time: Timestamp) -> Result<()> {
    let Some(jump) = clock::find_jump(ctx)? else { return Ok(()) };
    if (ctx.now - read_time).abs() > MAX_READING_AGE {
        let messages =
            ["时间已经变了，请再核对一次", "The time has changed. Please check it again"];
        return Err(Error::field("/now", "outdated", messages));
    }

    // Only operators can read the service's audit log, but a supervisor must see who ended a vote.
    let account = &caller.account;
    let details = [("last_seen_at", jump.last_seen_at.as_millis().into())];
    for community in list_communities_past_deadline(ctx)? {
        audit::record(ctx, &community, Some(account), Action::ClockConfirmed, account, &details)?;
    }
    if jump.is_backward() {
        early_end::record(ctx, account)?;
    }

    accept(ctx)?;
    audit::record_in_service(ctx, Some(account), Action::ClockConfirmed, account, &details)
}

/// Accepts the machine's time, however far it is from the stored one.
pub fn accept(ctx: &mut Context<'_>) -> Result<()> {
    timer::reset_retries(ctx.conn)?;

    Ok(set_last_seen(ctx.conn, ctx.now)?)
}
