//! The tasks of the named lists that are near or past their deadline.

use yepiao_store::upkeep::task as rows;

use crate::accounts::prelude::*;
use crate::governance::lists::NamedList;
use crate::upkeep::tasks::BacklogKind;
use crate::upkeep::tasks::days::count_days;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::running::RunningList;
use crate::upkeep::tasks::task::{Area, GROUP, Screen, Stakes, Task, Template};

/// How long a list's result is shown as a task.
const RESULT_TASK_TTL: TimeDelta = TimeDelta::days(7);
/// How many days before a list ends staff are reminded to check its turnout.
const REMINDER_DAYS: i64 = 4;

/// This reminder is shown until the list closes, because checking the turnout would require
/// decrypting every response.
const REMIND_OWNERS: Template = Template {
    kind: TaskKind::Todo(Todo::ListEnding),
    area: Area::List,
    roles: GROUP,
    stakes: Stakes::Usual,
    title: ["《{}》快截止了", "Closing soon: {}"],
    hint: [
        "看看填的人够不够；不够的，请提醒业主",
        "See whether enough owners have responded, and send a reminder if not",
    ],
    button: ["看进展", "See the turnout"],
    screen: Screen::Community("lists/ID"),
};

const ENTER_LATE_RESPONSES: Template = Template {
    kind: TaskKind::Backlog(BacklogKind::ListsToClose),
    stakes: Stakes::High,
    title: ["《{}》已经截止，还可以补录", "Paper responses can still be entered: {}"],
    hint: [
        "截止后 48 小时内登记完纸上的签名，到时自动结束",
        "You have 48 hours after the deadline to enter all signatures. The consultation then \
         closes automatically",
    ],
    button: ["去查看", "View"],
    ..REMIND_OWNERS
};

const SEE_RESULT: Template = Template {
    kind: TaskKind::Todo(Todo::ListEnded),
    stakes: Stakes::Nothing,
    title: ["《{}》已经结束", "Closed: {}"],
    hint: [
        "结果已经发到公告栏，可以打印张贴",
        "The result is on the notice board, ready to print and post",
    ],
    button: ["看结果", "See the result"],
    ..REMIND_OWNERS
};

pub(super) fn find_reminder(list: &RunningList, today: Date) -> Option<Task> {
    let last_day = list.last_day.filter(|day| count_days(today, *day) < REMINDER_DAYS)?;
    let task = REMIND_OWNERS.build().with_due(Some(last_day));
    Some(task.with_name(&list.title).with_subject(&list.id))
}

pub(super) fn list_tasks_after_deadline(
    ctx: &mut Context<'_>,
    community: &Community,
) -> Result<Vec<Task>> {
    let mut tasks = Vec::new();
    let since = ctx.now - RESULT_TASK_TTL;
    for row in rows::list_consultations_past_deadline(ctx.conn, &community.id, ctx.now, since)? {
        let NamedList { row, content, .. } = NamedList::from_row(row)?;
        let task = if row.ended_at.is_some() {
            SEE_RESULT.build()
        } else {
            let last_moment =
                row.entry_ends_at.filter(|end| *end > ctx.now).map(Timestamp::just_before);
            ENTER_LATE_RESPONSES
                .build()
                .with_due(last_moment.map(|at| communities::local_date(community, at)).transpose()?)
        };
        tasks.push(task.with_name(&content.title).with_subject(&row.id));
    }

    Ok(tasks)
}
