//! Makes a new committee's first meeting follow a dispute about its election.

use yepiao_assembly::duties::Duty;
use yepiao_store::governance::duty_tick::{self, DutyHolder};

use crate::governance::duties::facts::Facts;
use crate::governance::duties::{CommunityDay, OpenDuty};
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing::Revisions;
use crate::voting::results::rulings;

/// Removes the first meeting from a poll's duties while a ruling may still change who attends it.
pub(crate) fn defer_first_meeting(
    ctx: &mut Context<'_>,
    poll: &Poll,
    duties: &mut Vec<OpenDuty>,
) -> Result<()> {
    let is_meeting = |open_duty: &OpenDuty| open_duty.duty == Duty::FirstMeeting;
    if duties.iter().any(is_meeting) && rulings::is_pending(ctx, poll)? {
        duties.retain(|open_duty| !is_meeting(open_duty));
    }
    Ok(())
}

/// Reopens a first meeting that was marked as done, if the recount has elected other people.
pub(crate) fn reopen_first_meeting(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if Revisions::load(ctx, poll)?.find_change_of_winners().is_some() {
        let community = &poll.row.community_id;
        let duty = Duty::FirstMeeting.as_str();
        duty_tick::remove(ctx.conn, community, DutyHolder::Committee, duty, &poll.row.id)?;
    }
    Ok(())
}

/// Counts the period for the first meeting from the day on which its members became known.
pub(super) fn adjust_deadlines(
    day: &CommunityDay<'_>,
    facts: &Facts,
    poll_duties: &mut [OpenDuty],
) -> Result<()> {
    for meeting in poll_duties.iter_mut().filter(|open_duty| open_duty.duty == Duty::FirstMeeting) {
        let poll = facts.find_poll(&PollId::new(&meeting.subject));
        if let Some(result) = poll.and_then(|poll| poll.result.as_ref())
            && let Some(due) = day.law.due(Duty::FirstMeeting, day.date_at(result.elected_at)?)
        {
            meeting.due.value = meeting.due.value.max(due);
        }
    }
    Ok(())
}
