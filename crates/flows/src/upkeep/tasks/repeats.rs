//! The follow-up task after an election in which nobody was elected.

use yepiao_assembly::duties::Duty;

use crate::accounts::committee::{PollPurpose, StoredTerm};
use crate::governance::duties::OpenDuty;
use crate::upkeep::tasks::days::count_days;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, Screen, Stakes, Task, Template};
use crate::voting::convening::prelude::*;
use crate::voting::results::repeat::{self, Repeat};

/// For how many days staff are prompted to vote again on an undecided item. After that, the seats,
/// nominations and offers will have changed.
pub(super) const FOLLOW_UP_DAYS: i64 = 90;

pub(super) const ELECT_AGAIN: Template = Template {
    kind: TaskKind::Todo(Todo::ElectAgain),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["这次选举没有成功：请重新选举", "The election has failed: hold it again"],
    hint: [
        "原来的事项和报名不用重填，各项公示要重走一遍",
        "The questions and nominations are kept, but all notice periods start again",
    ],
    button: ["去重新选举", "Start again"],
    screen: Screen::Poll(""),
};

pub(super) const REPEAT_ANNULLED: Template = Template {
    title: ["选举已被撤销：请重新选举", "The election was annulled: hold it again"],
    ..ELECT_AGAIN
};

pub(super) fn has_failed(poll: &Poll) -> bool {
    poll.phase() >= Phase::Published && poll.has_elected_nobody()
}

/// The task to repeat an election. In a community with a committee term, it replaces the duty to
/// start an election and inherits that duty's deadline.
pub(super) fn find_repeat_task(
    ctx: &mut Context<'_>,
    poll: &Poll,
    duties: &[OpenDuty],
    term: Option<&StoredTerm>,
) -> Result<Option<Task>> {
    if !has_failed(poll) || repeat::find_repeat(ctx, poll)? != Repeat::Possible {
        return Ok(None);
    }

    let task = ELECT_AGAIN.build().with_poll(poll);
    if term.is_none() {
        let words = [
            "筹备组还能不能接着办、要不要延期，筹备组和街道要先商量。",
            "The preparatory group and the subdistrict office should first agree whether the group will continue, and for how long.",
        ];
        return Ok(Some(Task { details: vec![words.map(str::to_owned)], ..task }));
    }

    let ended_on = polls::local_day(poll, poll.ends_at().unwrap_or(ctx.now))?;
    let today = polls::local_day(poll, ctx.now)?;
    let open_duty = duties.iter().find(|open_duty| would_fulfil(poll, open_duty, term));
    Ok(open_duty
        .filter(|_| count_days(ended_on, today) <= FOLLOW_UP_DAYS)
        .map(|duty| task.with_deadline(Some(&duty.due))))
}

/// Whether the duty is to fill a seat that an alternate can take, which needs no election.
pub(super) fn has_alternate(open_duty: &OpenDuty, term: Option<&StoredTerm>) -> bool {
    open_duty.duty == Duty::FillSeat
        && term.is_some_and(|stored| stored.term.next_alternate().is_some())
}

/// Whether repeating the poll would fulfil the duty.
pub(super) fn would_fulfil(poll: &Poll, open_duty: &OpenDuty, term: Option<&StoredTerm>) -> bool {
    !has_alternate(open_duty, term)
        && PollPurpose::of_election(&poll.items)
            .is_some_and(|purpose| purpose.fulfils(open_duty.duty))
}
