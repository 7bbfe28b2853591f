//! Runs timed steps: a poll opens, it closes, and its result becomes final.
//!
//! Each step runs exactly once, even with several instances or after a downtime: claiming the timer
//! (one `UPDATE … RETURNING`) and running the step happen in the same transaction.

use yepiao_assembly::course::Action;
use yepiao_election::disclosure::{Incident, IncidentKind};
use yepiao_election::log::leaf::Entry;
use yepiao_election::log::opening::Opening;
use yepiao_election::log::rules::Rules;
pub use yepiao_store::voting::timer::Timer;
use yepiao_store::voting::timer::TimerAction;
use yepiao_store::voting::{opening, timer};

use crate::base::prelude::*;
use crate::voting::balloting::opening::prepare;
use crate::voting::balloting::paper::closing;
use crate::voting::convening::polls::{self, LockedPoll, Poll, WaiverReasons};
use crate::voting::convening::time_stamps::{self, Subject};
use crate::voting::convening::{log, nominations};
use crate::{CommunityAccess, reactions};

/// Maximum number of timers read in one batch.
pub const BATCH_SIZE: usize = 32;
/// Delay before a refused step is tried again.
const RETRY_DELAY: TimeDelta = TimeDelta::minutes(1);

pub fn list_timers(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<Timer>> {
    Ok(timer::list(ctx.conn, poll)?)
}

/// Returns a batch of due timers, starting after the given one so that failing timers cannot block
/// later ones.
pub fn list_due(ctx: &mut Context<'_>, after: Option<&Timer>) -> Result<Vec<Timer>> {
    let cursor = after
        .map_or(TimeCursor::START, |timer| TimeCursor { at: timer.try_at, id: &timer.poll_id });
    Ok(timer::list_due_timers(ctx.conn, ctx.now, cursor, i64::try_from(BATCH_SIZE)?)?)
}

/// Runs a step that is due, unless another instance has already run it. Returns whether this call
/// ran it.
pub fn run(ctx: &mut Context<'_>, timer: &Timer) -> Result<bool> {
    // Lock the poll first and then the timer. Manual state changes take the locks in the same
    // order.
    let mut poll = polls::lock_as_system(ctx, &timer.poll_id)?;
    if !timer::claim(ctx.conn, &timer.poll_id, timer.action, ctx.now)? {
        return Ok(false);
    }

    match timer.action {
        TimerAction::Open => open(ctx, &mut poll)?,
        TimerAction::Close => close(ctx, &mut poll)?,
        TimerAction::Final => reactions::after_objection_period(ctx, &mut poll)?,
    }
    Ok(true)
}

/// Records why a step was refused and schedules the next attempt.
pub fn record_refusal(
    ctx: &mut Context<'_>,
    timer: &Timer,
    refusal: Refusal,
    code: &str,
) -> Result<()> {
    let is_persistent =
        matches!(refusal, Refusal::Course(_) | Refusal::RulingNeeded | Refusal::RecountRunning)
            && timer.refused.as_deref() == Some(code);
    Ok(timer::record_refusal(ctx.conn, timer, code, next_attempt_at(ctx.now, is_persistent))?)
}

/// Returns when to retry a refused step. A persistent refusal is retried only on the hour, because
/// it is waiting either for a legal period, which ends at midnight, or for a staff action, which
/// triggers an immediate retry ([`polls::retry_refused_steps`]).
fn next_attempt_at(now: Timestamp, is_persistent: bool) -> Timestamp {
    if is_persistent {
        now.round_down(TimeDelta::hours(1)) + TimeDelta::hours(1)
    } else {
        now + RETRY_DELAY
    }
}

/// Opens the voting (投票开始) when its timer fires.
fn open(ctx: &mut Context<'_>, poll: &mut LockedPoll) -> Result<()> {
    let row = opening::get(ctx.conn, &poll.row.id)?;
    let action = poll.build_opening(Some(prepare::summary_from_row(&row)?));

    // A start that differs from the announced one is for the chair to answer for.
    let unattended_start = poll.find_unattended_start(ctx)?;
    let began_at = unattended_start.filter(|at| Some(*at) == poll.begins_at()).unwrap_or(ctx.now);
    polls::apply_as_system_at(ctx, poll, action, began_at)?;
    begin_log(ctx, poll, &row, began_at)
}

/// Reports if the log's `open` entry was written well after the time that it carries.
pub(crate) fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let id = &poll.row.id;
    let began_at = Timestamp::try_from(log::leaf(ctx, id, 0)?.time)?;
    let timers = timer::list(ctx.conn, id)?;
    let opening_timer = timers.iter().find(|timer| timer.action == TimerAction::Open);
    let recorded_at = opening_timer.and_then(|timer| timer.done_at).unwrap_or(began_at);

    let minutes = (recorded_at - began_at).max(TimeDelta::ZERO).as_minutes();
    Ok(Vec::from_iter(Incident::counted(IncidentKind::OpenedLate, usize::try_from(minutes)?)))
}

/// Lets the chair open the voting (投票开始) if it cannot open automatically.
///
/// Before the announced start, this waives the period of a notice that was posted too late, so that
/// voting begins on time. After the announced start, voting begins immediately and is shorter than
/// announced. After the announced end, it lets the ballots in the boxes be counted.
pub fn open_voting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    reasons: WaiverReasons,
) -> Result<()> {
    if poll.announcement().is_some_and(|announcement| {
        poll.phase() == Phase::Announced && ctx.now < announcement.opens
    }) {
        return polls::waive_notice_period(ctx, access, poll, &reasons);
    }

    let row = opening::find(ctx.conn, &poll.row.id)?;
    let summary = row.as_ref().map(prepare::summary_from_row).transpose()?;
    let missed_start = poll.find_missed_start(ctx)?;
    let action = match missed_start {
        Some(start) => poll.build_missed_opening(summary, start),
        None => poll.build_opening(summary),
    };
    let began_at = missed_start.unwrap_or(ctx.now);
    polls::apply_at(ctx, access, poll, action, reasons, began_at)?;

    let row = row.or_inconsistent(&*poll, "has no opening")?;
    timer::claim(ctx.conn, &poll.row.id, TimerAction::Open, ctx.now)?;
    begin_log(ctx, poll, &row, began_at)?;

    // A poll whose voting has ended must not look open until the scheduler's next round.
    if timer::claim(ctx.conn, &poll.row.id, TimerAction::Close, ctx.now)? {
        close(ctx, poll)?;
    }
    Ok(())
}

/// Starts the log of a poll that has opened, and sets the timer that ends the voting.
fn begin_log(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &opening::Opening,
    began_at: Timestamp,
) -> Result<()> {
    let id = poll.row.id.clone();
    let opening = Opening::parse(row.opening.as_bytes()).or_corrupt("openings.opening")?;
    let new_log = log::NewLog {
        poll: &id,
        origin: &opening.origin,
        phi: &row.phi,
        opening: Digest::of(row.opening.as_bytes()),
        rules: Rules::of(poll.rules.rules(), opening.closing),
        began_at,
    };
    log::begin(ctx, &new_log)?;

    let subject = Subject::Opening { poll: &id };
    time_stamps::request(ctx, &poll.row.community_id, subject, &row.opening)?;
    polls::log_pending_removals(ctx, poll)?;

    let ends = poll.ends_at().or_inconsistent(poll, "has no end of voting")?;
    Ok(timer::set(ctx.conn, &id, TimerAction::Close, ends)?)
}

/// Closes the poll (截止). The `close` entry is logged before the poll's state changes, unless
/// envelopes still have to be entered ([`closing`]).
fn close(ctx: &mut Context<'_>, poll: &mut LockedPoll) -> Result<()> {
    nominations::remove_withdrawn_candidates(ctx, poll)?;
    if !closing::must_delay_close(ctx, poll)? {
        log::append(ctx, &poll.row.id, Entry::Close)?;
    }
    polls::apply_as_system(ctx, poll, Action::Close)
}

/// Extends the voting period (延期), logs the extension and reschedules the closing timer. This can
/// be done only once, before voting ends.
pub fn extend_voting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    until: Timestamp,
) -> Result<()> {
    let action = Action::Extend { until: until.as_millis() };
    polls::apply(ctx, access, poll, action, WaiverReasons::default())?;

    let id = poll.row.id.clone();
    let end_time = u64::try_from(until).map_err(|_| Refusal::CannotExtend)?;
    log::append(ctx, &id, Entry::Extend { until: end_time })?;
    if timer::postpone(ctx.conn, &id, TimerAction::Close, until)? {
        Ok(())
    } else {
        Err(inconsistent(&*poll, "has no timer to close it"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scheduled_step_that_keeps_failing_is_retried_on_the_next_hour() {
        let at = |time: &str| {
            Timestamp::from_millis(
                format!("2026-05-01T{time}+08:00")
                    .parse::<jiff::Timestamp>()
                    .unwrap()
                    .as_millisecond(),
            )
        };
        assert_eq!(next_attempt_at(at("09:00:01"), false), at("09:01:01"));
        assert_eq!(next_attempt_at(at("09:00:00"), true), at("10:00:00"));
        assert_eq!(next_attempt_at(at("00:00:00").just_before(), true), at("00:00:00"));
    }
}
