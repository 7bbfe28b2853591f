//! The tasks for a disputed result: proposing a ruling, confirming it and recounting.

use crate::accounts::roles::Role;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, Screen, Stakes, Task, Template, Wording};
use crate::voting::polls::Poll;
use crate::voting::rulings::{self, Awaited, RulingKind};
use crate::{CommunityAccess, Context, Permission, Result};

const PROPOSE: Template = Template {
    kind: TaskKind::Todo(Todo::ProposeRuling),
    area: Area::Poll,
    roles: &[Role::Chair, Role::Member, Role::Supervisor, Role::Teller],
    stakes: Stakes::Vote,
    wording: Wording {
        title: ["结果有疑问，请决定怎么处理", "Decide what to do about a result in doubt"],
        hint: [
            "一人提出，另一人确认。处理之前，结果不会生效",
            "One person proposes a ruling and another confirms it. The result cannot become final until then",
        ],
        button: ["去处理", "Propose a ruling"],
        screen: Screen::Poll("result"),
    },
};

const CONFIRM: Template = Template {
    kind: TaskKind::Todo(Todo::ConfirmRuling),
    wording: Wording {
        title: ["有一项处理决定等人确认", "A ruling is waiting for confirmation"],
        hint: [
            "要由提出人以外的人确认。两个人的姓名都会公布",
            "Somebody other than its proposer must confirm it. Both names will be published",
        ],
        button: ["去查看", "Review it"],
        screen: Screen::Poll("result"),
    },
    ..PROPOSE
};

const RECOUNT: Template = Template {
    kind: TaskKind::Todo(Todo::RecountPapers),
    wording: Wording {
        title: ["纸质选票重新计票", "Recount the paper ballots"],
        hint: [
            "两个人各点一遍，其中至少一人没有参加第一次计票",
            "Two people count separately. At least one of them must be new to the count",
        ],
        button: ["去计票", "Recount"],
        screen: Screen::Poll("count"),
    },
    ..PROPOSE
};

/// Lists a poll's tasks about rulings. A role alone does not show whose tasks they are, because
/// that depends on who proposed what.
pub(super) fn list_ruling_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Task>> {
    if !access.has_permission(Permission::Rule) || !rulings::is_pending(ctx, poll)? {
        return Ok(Vec::new());
    }
    let overview = rulings::load_overview(ctx, access, poll)?;
    let build = |template: Template, is_mine| Task { is_mine, ..template.build().with_poll(poll) };

    let mut tasks = Vec::new();
    if !overview.proposals.is_empty() {
        let can_confirm = overview.proposals.iter().any(|proposal| proposal.obstacle.is_none());
        tasks.push(build(CONFIRM, can_confirm));
    }
    match overview.awaited {
        Some(Awaited::Recount) => tasks.push(build(RECOUNT, overview.can_count)),
        Some(Awaited::Ruling) if tasks.is_empty() => {
            let can_rule = overview.options.iter().any(|option| option.kind == RulingKind::Stands);
            tasks.push(build(PROPOSE, can_rule));
        }
        Some(Awaited::Ruling) | None => {}
    }
    Ok(tasks)
}
