//! Finds the poll that responds to a submitted petition, and checks whether it meets the deadline.

use yepiao_store::accounts::community;
use yepiao_store::governance::duty_tick::{self, DutyHolder};
use yepiao_store::governance::petition;

use crate::governance::petitions::Petition;
use crate::voting::convening::prelude::*;

/// The state of the answer to a petition.
#[derive(Default)]
pub struct Answer {
    /// The id of the public poll that responds to the petition.
    pub poll: Option<PollId>,
    /// The id of the latest responding poll, if it was cancelled and no replacement is public yet.
    pub cancelled_poll: Option<PollId>,
    /// The first day of the voting, once it is announced.
    pub voting_day: Option<Date>,
    /// Days from the deadline to the start of voting, or to today if no date is set. `None` if not
    /// late.
    pub days_late: Option<i64>,
}

/// `deadline` is the petition's [due day](Petition::find_due_day).
pub fn load_answer(
    ctx: &mut Context<'_>,
    petition: &Petition,
    deadline: Option<Date>,
) -> Result<Answer> {
    let row = &petition.row;
    let mut answer = Answer::default();
    let mut earliest_day = None;
    if row.handed_in_at.is_none() {
        return Ok(answer);
    }

    let community = community::by_id(ctx.conn, &row.community_id)?.ok_or(Error::NotFound)?;
    if let Some(id) = petition::find_answering_poll(ctx.conn, &row.community_id, &row.id)? {
        let poll = polls::load_as_system(ctx, &id)?;
        if poll.phase() == Phase::Cancelled {
            answer.cancelled_poll = Some(id);
        } else {
            // If voting does not start on time, it no longer has a fixed date.
            let begins = poll.begins_at().filter(|_| !poll.is_start_delayed(ctx.now));
            answer.voting_day = begins.map(|at| polls::local_day(&poll, at)).transpose()?;
            let announced_day =
                poll.begins_at().map(|at| polls::local_day(&poll, at)).transpose()?;
            earliest_day = poll.find_expected_start(ctx.now).or(announced_day);
            answer.poll = Some(id);
        }
    }

    // The assembly may have met without this service, but only a supervisor can confirm that.
    let is_tick = |(duty, subject): &(String, String)| {
        duty == row.kind.duty().as_str() && *subject == row.id.as_str()
    };
    if answer.voting_day.is_none()
        && duty_tick::list(ctx.conn, &row.community_id, DutyHolder::Supervisor)?.iter().any(is_tick)
    {
        return Ok(Answer { cancelled_poll: None, ..answer });
    }

    // Postponing the vote must not reduce the reported number of days overdue.
    let today = communities::local_date(&community, ctx.now)?;
    let day = answer.voting_day.unwrap_or_else(|| earliest_day.map_or(today, |day| day.max(today)));
    answer.days_late = deadline
        .map(|deadline| day.duration_since(deadline).as_hours().div_euclid(24))
        .filter(|days| *days > 0);
    Ok(answer)
}
