//! Rewords the tasks that would mention slips or phones in a paper-only poll.

use crate::upkeep::tasks::backlogs::BacklogKind;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Stakes, Task};
use crate::voting::convening::prelude::*;

pub(super) fn adapt_task(task: Task, poll: &Poll) -> Task {
    if !poll.is_paper_only() {
        return task;
    }

    let hint = match task.kind {
        TaskKind::Todo(Todo::LockOpening) => {
            let title = ["把名册和规则全部锁定", "Lock the voters and rules"].map(str::to_owned);
            return Task { title, ..task };
        }
        TaskKind::Todo(Todo::MakeKeys | Todo::MakeOwnKey) => [
            "做好了才能开始投票，出结果时还要用它",
            "Voting cannot begin without the key. The key is needed again to produce the result",
        ],
        TaskKind::Todo(Todo::LockVoters) => {
            ["锁定以后才能印发纸质选票", "Paper ballots can be issued once this step is done"]
        }
        TaskKind::Todo(Todo::PrintPapers) => [
            "每户一份，还没有印齐。请计票人用自己的账号登录来印",
            "Every home needs a paper ballot, and some have not been printed. A teller must sign \
             in to print them",
        ],
        TaskKind::Backlog(BacklogKind::VoterRequests) => {
            let count = task.count;
            let title =
                [format!("{count} 户要纸质选票"), format!("Requests for a paper ballot: {count}")];
            return Task { title, ..task };
        }
        _ => return task,
    };

    // Nobody can vote until these tasks are done.
    Task { hint: hint.map(str::to_owned), stakes: Stakes::Vote, ..task }
}

/// Rewords the slip delivery task to refer to paper ballots. Returns `None` once voting has ended,
/// because hand-overs can no longer be recorded.
pub(super) fn adapt_delivery(task: Task, poll: &Poll, count: usize) -> Option<Task> {
    if !poll.is_paper_only() {
        return Some(task);
    }

    let title = [
        format!("给 {count} 户送纸质选票"),
        format!("Homes that still need their paper ballot: {count}"),
    ];
    let hint = [
        "计票人印好以后送上门，请业主在签收表上签字，截止以前按单元登记；漏登了多少，结果里会写明",
        "Tellers print and deliver the ballots, then record each stairwell's signature list before voting ends. The result says how many were not recorded",
    ];
    (poll.phase() != Phase::Closed).then(|| Task { title, hint: hint.map(str::to_owned), ..task })
}
