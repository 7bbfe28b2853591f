//! The tasks for a disputed result: proposing a ruling, confirming it, recounting, and finding the
//! second person that these steps need.

use crate::Permission;
use crate::upkeep::tasks::backlogs::PollBacklogs;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, Screen, Stakes, TELLER, Task, Template};
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing;
use crate::voting::results::paper_count::counters::Counters;
use crate::voting::results::rulings::{
    self, Awaited, INVITE_SUPERVISOR, OpenProposal, RulingKind, oversight,
};

const PROPOSE: Template = Template {
    kind: TaskKind::Todo(Todo::ProposeRuling),
    area: Area::Poll,
    roles: &[Role::Chair, Role::Member, Role::Supervisor, Role::Teller],
    stakes: Stakes::Vote,
    title: ["结果有疑问，请决定怎么处理", "Decide what to do about a result in doubt"],
    hint: [
        "一人提出，另一人确认。处理之前，结果不会生效",
        "One person proposes a ruling and another confirms it. The result cannot become final until then",
    ],
    button: ["去处理", "Propose a ruling"],
    screen: Screen::Poll("result"),
};

const CONFIRM: Template = Template {
    kind: TaskKind::Todo(Todo::ConfirmRuling),
    title: ["有一项处理决定等人确认", "A ruling is waiting for confirmation"],
    hint: [
        "要由提出人以外的人确认。两个人的姓名都会公布",
        "Somebody other than its proposer must confirm it. Both names will be published",
    ],
    button: ["去查看", "Review it"],
    ..PROPOSE
};

const RECOUNT: Template = Template {
    kind: TaskKind::Todo(Todo::RecountPapers),
    title: ["纸质选票重新计票", "Recount the paper ballots"],
    hint: [
        "由两个人计票，其中至少一人没有参加第一次计票",
        "Two people count again. At least one of them must be new to the count",
    ],
    button: ["去计票", "Recount"],
    screen: Screen::Poll("count"),
    ..PROPOSE
};

const CHANGE_COUNTERS: Template = Template {
    kind: TaskKind::Todo(Todo::ChangeCounters),
    title: ["没有第二个人能确认合计，请换人计票", "Nobody can confirm the totals"],
    hint: [
        "有同事等着确认的，先确认；缺计票人的，请负责人再指定一位",
        "Confirm any colleague who is waiting for it, or ask the chair to appoint another teller",
    ],
    button: ["去换人", "Change the counters"],
    screen: Screen::Poll("count"),
    ..PROPOSE
};

const APPOINT_NEWCOMER: Template = Template {
    kind: TaskKind::Todo(Todo::NameTellers),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["指定{}参加重新计票", "Appoint {} for the recount"],
    hint: [
        "新加入的计票人，要选进这次表决才能计票",
        "A new teller cannot count until you assign them to this poll",
    ],
    button: ["去指定", "Appoint"],
    screen: Screen::Poll("staff"),
};

const AWAIT_APPOINTMENT: Template = Template {
    roles: TELLER,
    title: ["请负责人指定您参加重新计票", "Ask the chair to appoint you for the recount"],
    hint: ["指定以后，您才能计票", "You cannot count until then"],
    button: ["看计票人", "See the tellers"],
    ..APPOINT_NEWCOMER
};

const REVIEW_REJECTIONS: Template = Template {
    kind: TaskKind::Todo(Todo::ReviewRejections),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["请另一个人一起看异议", "Have a second person look at the objections"],
    hint: [
        "同事都被移除或重设了密码时，答复“不成立”，结果上会有警示",
        "The result warns about objections that are rejected when every colleague has been removed or had their password reset",
    ],
    button: ["去看异议", "See the objections"],
    screen: Screen::Poll("objections"),
};

const NO_COUNTERS: Text = [
    "现在凑不齐两个人。有同事等着确认的，先确认；还不够，就再请一位。",
    "No two people can finish the recount. Confirm any colleague who is waiting for it, or bring in somebody else.",
];

/// Lists a poll's tasks about rulings. A role alone does not show whose tasks they are, because
/// that depends on who proposed what.
pub(super) fn list_ruling_tasks(
    ctx: &mut Context<'_>,
    counted: &PollBacklogs,
) -> Result<Vec<Task>> {
    let PollBacklogs { access, poll, .. } = counted;
    let mut tasks = list_newcomer_tasks(ctx, access, poll)?;
    if access.has_permission(Permission::Rule) {
        tasks.extend(find_ruling_task(ctx, counted)?);
        tasks.extend(find_counting_task(ctx, access, poll)?);
        tasks.extend(find_review_task(ctx, poll)?.map(|task| task.offer_to(access.roles())));
    }
    Ok(tasks.into_iter().map(|task| task.with_poll(poll)).collect())
}

/// A teller who joined after the first count was probably invited for the recount, but still needs
/// an appointment.
fn list_newcomer_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Task>> {
    if !rulings::is_recount_running(ctx, poll)? {
        return Ok(Vec::new());
    }

    let counted_at = filing::find_counted_at(ctx, poll)?;
    let mut tasks = Vec::new();
    for teller in polls::list_spare_tellers(ctx, poll)? {
        let account = &teller.membership.account_id;
        let is_new = counted_at.is_some_and(|at| at <= teller.membership.granted_at);
        if !is_new || rulings::is_on_panel(ctx, poll, account)? {
            continue;
        }

        let task = if *account == access.caller().account {
            AWAIT_APPOINTMENT.build()
        } else if access.has_permission(Permission::Conduct) {
            APPOINT_NEWCOMER.build().with_name(&teller.name)
        } else {
            continue;
        };
        tasks.push(Task { is_mine: true, ..task.with_subject(account) });
    }
    Ok(tasks)
}

fn find_ruling_task(ctx: &mut Context<'_>, counted: &PollBacklogs) -> Result<Option<Task>> {
    let PollBacklogs { access, poll, obligations, .. } = counted;
    // Trying to make the result final has already weighed its doubts.
    let is_settled = poll.phase() == Phase::Published
        && obligations.next.as_ref().is_some_and(|next| next.missing.is_empty());
    if (is_settled && rulings::list(ctx, poll)?.is_empty()) || !rulings::is_pending(ctx, poll)? {
        return Ok(None);
    }

    let overview = rulings::load_overview(ctx, access, poll)?;
    if !overview.proposals.is_empty() {
        return Ok(Some(build_confirmation_task(access, overview.proposals)));
    }

    let is_mine = overview.options.iter().any(|option| option.kind == RulingKind::Stands);
    let task = Task { is_mine, details: Vec::from_iter(overview.advice), ..PROPOSE.build() };
    Ok((overview.awaited == Some(Awaited::Ruling)).then_some(task))
}

/// If a proposal may be stuck, it is up to its author and the chair to follow the advice.
fn build_confirmation_task(access: &CommunityAccess, proposals: Vec<OpenProposal>) -> Task {
    let mut task = CONFIRM.build();
    for proposal in proposals {
        let is_responsible = proposal.can_withdraw || access.has_permission(Permission::Conduct);
        task.is_mine |=
            proposal.obstacle.is_none() || (is_responsible && !proposal.advice.is_empty());

        for line in proposal.advice {
            if !task.details.contains(&line) {
                task.details.push(line);
            }
        }
    }
    task
}

/// Returns the task for a recount, or for a first count that is stuck halfway.
fn find_counting_task(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<Task>> {
    let Some(counters) = Counters::find(ctx, poll)? else { return Ok(None) };
    let caller = &access.caller().account;
    let is_stuck = !counters.can_finish();
    let can_help = counters.is_eligible(caller) || access.has_permission(Permission::Conduct);

    let is_mine = if is_stuck { can_help } else { counters.check(caller).is_ok() };
    let first = counters.find_first();
    let mut details = Vec::from_iter(first.map(|person| explain_change(person.name())));
    if poll.phase() == Phase::Closed {
        let task = Task { details, is_mine, ..CHANGE_COUNTERS.build() };
        return Ok((is_stuck && first.is_some()).then_some(task));
    }

    if is_stuck {
        details.extend([NO_COUNTERS, INVITE_SUPERVISOR].map(|line| line.map(str::to_owned)));
    }
    Ok(Some(Task { details, is_mine, ..RECOUNT.build() }))
}

fn explain_change(name: &str) -> Text<String> {
    [
        format!("{name}已经交了一遍。没有人能接着数的，请到“计票”点“换人计票”，录过的票不用重录。"),
        format!(
            "{name} has submitted a count. If nobody can make the second one, choose “Change the counters” on the count screen. Typed ballots are kept."
        ),
    ]
}

fn find_review_task(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Task>> {
    if poll.phase() != Phase::Published {
        return Ok(None);
    }

    let is_alone = oversight::is_chair_alone(ctx, poll)?;
    let rejected = oversight::list_rejected_alone(ctx, poll)?;
    let is_due = !rejected.is_empty() || (is_alone && polls::count_open_objections(ctx, poll)? > 0);

    let mut task = REVIEW_REJECTIONS.build();
    if is_alone {
        task.details.push(INVITE_SUPERVISOR.map(str::to_owned));
    }
    if let Some(number) = rejected.first() {
        task.details.push([
            format!("请对方看过第 {number} 号异议，在结果生效以前再答复一次，这一条就不再警示。"),
            format!("Once they have seen objection {number}, answer it again before the result is final to lift its warning."),
        ]);
    }
    Ok(is_due.then_some(task))
}
