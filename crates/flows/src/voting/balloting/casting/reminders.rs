//! Sends SMS reminders (催票) to voters who asked for one, and to whole stairwells.
//!
//! For a stairwell, the service itself selects those who have not voted, so no one learns who they
//! are. To avoid pressuring voters, a requested reminder is sent once, and a stairwell is reminded
//! at most every three days.

use yepiao_assembly::message::quiet::Purpose;
use yepiao_store::accounts::community;
use yepiao_store::voting::reminder;
pub use yepiao_store::voting::reminder::StairReminder;
use yepiao_store::voting::voter::{self, Voter};

use crate::base::limits::STAIR_REMINDER_DAYS;
use crate::owners::send_times;
use crate::voting::balloting::casting::{CastingPoll, notify, session, turnout};
use crate::voting::balloting::doors::ticks;
use crate::voting::convening::prelude::*;

/// How long before the end of voting a requested reminder is sent: two days.
const LEAD_TIME: TimeDelta = TimeDelta::days(2);
const STAIR_INTERVAL: TimeDelta = TimeDelta::days(STAIR_REMINDER_DAYS);
/// The maximum number of reminders sent in one batch.
const BATCH_SIZE: i64 = 200;

/// Moves each of the given times out of the night hours, and returns the first one that is before
/// the end of voting.
fn pick_send_time(
    ctx: &mut Context<'_>,
    poll: &Poll,
    candidate_times: &[Timestamp],
) -> Result<Option<Timestamp>> {
    let community = community::by_id(ctx.conn, &poll.row.community_id)?.ok_or(Error::NotFound)?;
    let offset = communities::utc_offset(&community.time_zone);
    let mut times =
        candidate_times.iter().map(|at| send_times::send_at(Purpose::Notice, *at, offset));
    Ok(times.find(|at| poll.ends_at().is_some_and(|ends| *at < ends)))
}

/// Schedules a reminder if the voter has none. Returns the send time (`None` if too late).
pub(crate) fn schedule_reminder(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    number: i64,
) -> Result<Option<Timestamp>> {
    ctx.sms.check_sends_notices()?;
    if let Some(at) = reminder::find_due_time(ctx.conn, &poll.row.id, number)? {
        return Ok(Some(at));
    }
    let Some((meeting, ends)) = poll.announcement().zip(poll.ends_at()) else {
        return Ok(None);
    };

    let from = ctx.now.max(meeting.opens);
    // If only a few days are left, send the reminder halfway through the remaining time.
    let lead_time = LEAD_TIME.min(TimeDelta::millis((ends - from).as_millis().div_euclid(2)));
    let at = pick_send_time(ctx, poll, &[ends - lead_time, from])?;
    if let Some(at) = at {
        reminder::add(ctx.conn, &poll.row.id, number, at)?;
    }
    Ok(at)
}

/// Schedules a reminder that the session's voter has requested. Returns the time when it will be
/// sent.
pub fn request_reminder(
    ctx: &mut Context<'_>,
    casting_poll: &CastingPoll,
    secret: &str,
) -> Result<Timestamp> {
    let number = session::load_active_session(ctx, casting_poll, secret)?.number;
    let voter =
        voter::by_number(ctx.conn, casting_poll.poll_id(), number)?.ok_or(Error::NotFound)?;
    if !notify::can_receive_sms(ctx, &casting_poll.community, &voter)? {
        return Err(Refusal::ReminderWithoutPhone.into());
    }

    let poll = polls::lock_as_system(ctx, casting_poll.poll_id())?;
    let now = ctx.now;
    let at = schedule_reminder(ctx, &poll, number)?
        .filter(|at| *at >= now)
        .ok_or(Refusal::ReminderTooLate)?;
    reminder::mark_asked_online(ctx.conn, casting_poll.poll_id(), number)?;
    Ok(at)
}

/// Returns one batch of voters whose reminders are due, grouped by poll.
pub fn list_due(ctx: &mut Context<'_>) -> Result<BTreeMap<PollId, Vec<i64>>> {
    let mut due: BTreeMap<PollId, Vec<i64>> = BTreeMap::new();
    for (poll, number) in reminder::list_due_reminders(ctx.conn, ctx.now, BATCH_SIZE)? {
        due.entry(poll).or_default().push(number);
    }
    Ok(due)
}

/// Sends reminders that are due. They are dropped if the poll is not open.
///
/// They are also sent to voters who have already voted. Otherwise a candidate on the staff could
/// request a reminder for somebody, and see in the list of messages whether that person has voted.
pub fn send_due(ctx: &mut Context<'_>, poll: &PollId, numbers: &[i64]) -> Result<()> {
    let locked_poll = polls::lock_as_system(ctx, poll)?;
    let mut voters = Vec::new();
    for number in numbers {
        if reminder::claim(ctx.conn, poll, *number)? {
            voters.extend(voter::by_number(ctx.conn, poll, *number)?);
        }
    }
    if locked_poll.phase() == Phase::Open { send(ctx, &locked_poll, &voters) } else { Ok(()) }
}

/// Sends reminders to the voters of a stairwell (单元).
pub fn remind_stair(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    building: String,
    stair: String,
) -> Result<StairReminder> {
    poll.check_is_in(Phase::Open)?;
    ctx.sms.check_sends_notices()?;

    let id = &poll.row.id;
    let now = ctx.now;
    let mut voters = voter::list_by_stairwell(ctx.conn, id, &building, &stair)?;
    if voters.is_empty() {
        return Err(Error::NotFound);
    }

    let send_time = pick_send_time(ctx, poll, &[now])?.ok_or(Refusal::ReminderTooLate)?;
    let previous = reminder::list_stair_reminders(ctx.conn, id)?;
    if previous.iter().any(|row| {
        row.building == building && row.stair == stair && send_time < row.sent_at + STAIR_INTERVAL
    }) {
        return Err(Refusal::StairReminded.into());
    }

    let used_credentials = turnout::voted_credentials(ctx, id)?;
    voters
        .retain(|voter| voter.point.as_ref().is_none_or(|point| !used_credentials.contains(point)));
    let ticked = ticks::find_unmatched(ctx, id)?;
    voters.retain(|voter| !ticked.contains(&voter.number));
    send(ctx, poll, &voters)?;

    let details = [("building", building.as_str().into()), ("stair", stair.as_str().into())];
    audit::record_in_community(ctx, access, Action::StairReminded, id, &details)?;
    let row = StairReminder { poll_id: id.clone(), building, stair, sent_at: send_time };
    reminder::add_stair_reminder(ctx.conn, &row)?;
    Ok(row)
}

/// Returns how many voters asked for a reminder, and the reminders sent to the stairwells that the
/// caller is responsible for.
pub fn reminder_summary(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<(i64, Vec<StairReminder>)> {
    let mut stairs = reminder::list_stair_reminders(ctx.conn, &poll.row.id)?;
    stairs.retain(|row| access.may_work_in(&row.building));
    Ok((reminder::count(ctx.conn, &poll.row.id)?, stairs))
}

fn send(ctx: &mut Context<'_>, poll: &Poll, voters: &[Voter]) -> Result<()> {
    notify::remind_voters(ctx, &poll.row.community_id, &Vec::from_iter(voters), poll.ends_at())
}
