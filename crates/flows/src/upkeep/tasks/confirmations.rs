//! The task of confirming who is behind a colleague's account.

use crate::Permission;
use crate::accounts::two_people::Person;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, Screen, Stakes, Task, Template};
use crate::voting::convening::prelude::*;
use crate::voting::results::staffing::{self, StaffQuestion, StaffQuestionKind};

const MAX_NAMES: usize = 3;

const CONFIRM: Template = Template {
    kind: TaskKind::Todo(Todo::ConfirmColleague),
    area: Area::Poll,
    roles: &[Role::Chair, Role::Member, Role::Supervisor, Role::Teller],
    stakes: Stakes::High,
    title: ["确认{}的身份", "Vouch for {}"],
    hint: [
        "当面看着本人设一次密码就行。请先确认再办事，以前办的事不能补认",
        "Watch them choose a password. Do this before they work, because it does not cover earlier acts",
    ],
    button: ["去确认", "Confirm"],
    screen: Screen::Poll("confirmations"),
};

const NAMESAKE_HINT: Text = [
    "和一位参选人同名，请在投票截止以前确认是两个人",
    "A nominee has the same name. Before voting ends, confirm that they are different people",
];

const ASK: Template = Template {
    kind: TaskKind::Todo(Todo::AskForConfirmation),
    title: ["请同事确认{}的身份", "Ask a colleague to vouch for {}"],
    hint: [
        "现在没有同事可以确认，结果上可能要写明。可以请系统管理员邀请一位监督人来确认",
        "No colleague can do so at present, which the result may mention. The operator can invite a supervisor",
    ],
    button: ["去查看", "View"],
    ..CONFIRM
};

/// Lists the caller's tasks. A role alone does not show who can confirm, so other people's tasks
/// are not listed. Instead, the chair and the person concerned learn whom to ask.
pub(super) fn list_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Task>> {
    if !access.has_permission(Permission::Rule) {
        return Ok(Vec::new());
    }

    let caller = &access.caller().account;
    let is_about_caller = |question: &StaffQuestion| question.about.account() == caller;
    let (own, mut others): (Vec<_>, Vec<_>) = staffing::list_due_questions(ctx, poll)?
        .into_iter()
        .partition(|question| question.find_confirmer(caller).is_some());
    others.retain(|question| is_about_caller(question) || access.roles().contains(&Role::Chair));

    let mut tasks = Vec::new();
    if !own.is_empty() {
        let mut task = describe(CONFIRM, poll, &own);
        if own.iter().all(|question| question.kind == StaffQuestionKind::Namesake) {
            task.hint = NAMESAKE_HINT.map(str::to_owned);
        }
        tasks.push(task);
    }
    if !others.is_empty() {
        tasks.push(describe_request(poll, &others));
    }
    Ok(tasks)
}

fn describe_request(poll: &Poll, questions: &[StaffQuestion]) -> Task {
    let task = describe(ASK, poll, questions);
    let confirmers = questions.iter().flat_map(|question| &question.confirmers);
    let [names_zh, names_en] = join_names(confirmers, ["或", " or "]);
    if names_zh.is_empty() {
        // Work that can go on must not be displaced by a task that nobody here can finish.
        return task.with_stakes(Stakes::Nothing);
    }

    let hint = [
        format!("请{names_zh}登录，在“今天”里点“去确认”"),
        format!("Ask {names_en} to sign in and choose Confirm on Today"),
    ];
    Task { hint, stakes: Stakes::Usual, ..task }
}

fn describe(template: Template, poll: &Poll, questions: &[StaffQuestion]) -> Task {
    let names = join_names(questions.iter().map(|question| &question.about), ["、", ", "]);
    let task = template.build().with_poll(poll).with_words(names.each_ref().map(String::as_str));
    Task { is_mine: true, ..task }
}

fn join_names<'p>(people: impl Iterator<Item = &'p Person>, separators: Text) -> Text<String> {
    let names: BTreeSet<&str> = people.map(Person::name).collect();
    let [more_zh, more_en] =
        if names.len() > MAX_NAMES { ["等人", ", among others"] } else { [""; 2] };

    let shown: Vec<&str> = names.into_iter().take(MAX_NAMES).collect();
    let quoted: Vec<String> = shown.iter().map(|name| format!("“{name}”")).collect();
    let [separator_zh, separator_en] = separators;
    [
        format!("{}{more_zh}", shown.join(separator_zh)),
        format!("{}{more_en}", quoted.join(separator_en)),
    ]
}
