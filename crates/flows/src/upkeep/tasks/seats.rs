//! The tasks that arise when the number of seats changes while an election is being prepared.

use yepiao_assembly::notice::Kind;
use yepiao_election::package::Scope;

use crate::accounts::committee;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, GROUP, Screen, Stakes, Task, Template};
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices;

const ADD_SEATS: Template = Template {
    kind: TaskKind::Todo(Todo::AddSeats),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::High,
    title: [
        "又有空缺：请把应选人数改成 {} 人",
        "More seats are vacant: change the by-election so that the number of seats is {}",
    ],
    hint: [
        "发布会议公告以后就不能改了，剩下的空缺要再补选一次",
        "Do this before you announce the meeting, or the other seats will need another by-election",
    ],
    button: ["去修改", "Change it"],
    screen: Screen::Poll("items/edit"),
};

const CORRECT_CALL: Template = Template {
    kind: TaskKind::Todo(Todo::CorrectCall),
    title: [
        "名额改了：请更正《候选人报名通知》",
        "The number of seats has changed: correct the call for candidates",
    ],
    hint: [
        "打开那份通知，写更正公告，贴在它旁边",
        "Open that notice, write a correction, and post it beside the original",
    ],
    button: ["去更正", "Correct it"],
    screen: Screen::Poll("notices/write/ID"),
    ..ADD_SEATS
};

pub(super) fn find_seat_task(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Task>> {
    let Some(election) = poll.election().filter(|_| poll.phase() < Phase::Announced) else {
        return Ok(None);
    };

    // A re-vote covers only the tied seats, and an alternate takes a seat without an election.
    if election.scope == Scope::Vacancies
        && poll.revote_of().is_none()
        && let Some(stored_term) = committee::find_current(ctx, &poll.row.community_id)?
        && stored_term.term.next_alternate().is_none()
        && stored_term.term.count_vacancies() > usize::from(election.seats)
    {
        return Ok(Some(ADD_SEATS.build().with_count(stored_term.term.count_vacancies())));
    }

    Ok(notices::find_outdated_seats(ctx, poll)?
        .map(|_| CORRECT_CALL.build().with_subject(Kind::CallForCandidates.word())))
}
