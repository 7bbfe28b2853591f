//! The hint and due date of the task to answer a poll's objections.

use yepiao_assembly::duties::Duty;

use crate::governance::duties::OpenDuty;
use crate::upkeep::tasks::backlogs::current_period_end;
use crate::upkeep::tasks::polls::{find_duty, find_last_day};
use crate::upkeep::tasks::task::Task;
use crate::voting::convening::prelude::*;

/// Describes the step that unanswered objections block in this phase.
const fn describe_blocked_step(phase: Phase) -> Option<Text> {
    Some(match phase {
        Phase::RollPublished => {
            ["答复完，才能进入下一步", "Answer the objections before you take the next step"]
        }
        Phase::Nominating | Phase::CandidatesPublished => {
            ["答复完，才能发布会议公告", "Answer the objections before you announce the meeting"]
        }
        Phase::Announced | Phase::Open | Phase::Closed => [
            "投票和计票照常进行；答复完，再公布结果",
            "Voting and counting can continue, but answer the objections before you publish the \
             result",
        ],
        Phase::Counted => {
            ["答复完，再公布结果", "Answer the objections before you publish the result"]
        }
        Phase::Published => [
            "答复完，结果才能生效",
            "The result cannot become final until the objections are answered",
        ],
        Phase::Draft | Phase::Final | Phase::Filed | Phase::Cancelled => return None,
    })
}

/// No rule sets a deadline for answering objections, so the task is due on the last day that avoids
/// delaying the poll.
///
/// After the display period, the task has no deadline, because an objection may have arrived after
/// that day.
pub(super) fn set_objection_deadline(
    task: Task,
    poll: &Poll,
    duties: &[OpenDuty],
    now: Timestamp,
) -> Result<Task> {
    let Some(hint) = describe_blocked_step(poll.phase()) else { return Ok(task) };
    let task = Task { hint: hint.map(str::to_owned), ..task };

    if matches!(poll.phase(), Phase::RollPublished | Phase::CandidatesPublished | Phase::Published)
    {
        return Ok(task.with_due(
            current_period_end(poll, now).map(|end| find_last_day(poll, end)).transpose()?,
        ));
    }
    Ok(task.with_deadline(
        find_duty(duties, poll, &[Duty::PostResult]).map(|open_duty| &open_duty.due),
    ))
}
