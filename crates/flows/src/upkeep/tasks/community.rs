//! Tasks about a community's staff, roll, issues, lists and data. Poll tasks and legal duties are
//! in other modules.

use yepiao_assembly::board::Balance;
use yepiao_assembly::notice::draft::spoken;
use yepiao_store::TextEnum as _;
use yepiao_store::governance::issue::IssueState;
use yepiao_store::upkeep::overview::{self, IssueBacklog};
use yepiao_store::upkeep::task::{Cancellation, ClaimKinds};

use crate::Permission;
use crate::accounts::committee;
use crate::accounts::prelude::*;
use crate::governance::board::{self, MismatchedAccounts};
use crate::owners::claims;
use crate::upkeep::tasks::backlog_words::{UNDONE_BY_RESTORE, describe_backlog};
use crate::upkeep::tasks::backlogs::{Backlog, BacklogKind, CommunityBacklogs};
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, Screen, Stakes, Task, Template};
use crate::upkeep::tasks::{cancellations, days, place};
use crate::voting::balloting::enrolments::{queue, review};

const REHEARSE: Template = Template {
    kind: TaskKind::Todo(Todo::Rehearsal),
    area: Area::Community,
    roles: CHAIR,
    stakes: Stakes::Nothing,
    title: ["先彩排一次", "Try a rehearsal"],
    hint: [
        "从头到尾练一遍，不作数，也不用等公示期",
        "Practise every step. Nothing counts, and there are no waiting periods",
    ],
    button: ["去彩排", "Rehearse"],
    screen: Screen::Community("rehearsal"),
};

const CORRECT_ACCOUNTS: Template = Template {
    kind: TaskKind::Todo(Todo::CorrectAccounts),
    area: Area::Board,
    roles: GROUP,
    stakes: Stakes::High,
    title: [
        "更正公共收益的账目：期初余额应是 {} 元",
        "Correct the accounts: the opening balance should be {} yuan",
    ],
    hint: [
        "和上一期现在的期末余额对不上。更正以前，小区主页会提醒业主余额可能有误",
        "It differs from the previous period's closing balance. Until you correct it, the community page warns that the balance may be wrong",
    ],
    button: ["去更正", "Correct"],
    screen: Screen::Community("board/ID/correct"),
};

const AFTER_ANNULMENT: Text = [
    "业委会的选举已被依法撤销，委员不再任职。请和街道商量，由谁临时负责重新选举。",
    "The committee's election was annulled, and its members have left office. Agree with the subdistrict office who will run the new election.",
];

pub(super) fn list_community_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    counted: &CommunityBacklogs,
    last_cancellation: Option<&Cancellation>,
) -> Result<Vec<Task>> {
    let community = &counted.community;
    let mut tasks = Vec::new();
    // The kinds are declared in the order in which a new community should handle them.
    for backlog in BacklogKind::ALL
        .iter()
        .filter_map(|kind| counted.tasks.iter().find(|backlog| backlog.kind == *kind))
    {
        if matches!(backlog.kind, BacklogKind::IssuesNew | BacklogKind::IssuesOpen) {
            continue;
        }
        // Before the announcement, colleagues are invited by naming a poll's team.
        if backlog.kind == BacklogKind::MemberMissing
            && counted.polls.iter().all(|running| running.poll.phase() < Phase::Announced)
        {
            continue;
        }

        let task = match (backlog.kind, last_cancellation) {
            (BacklogKind::PollMissing, Some(cancellation)) => {
                Some(cancellations::describe_new_attempt(cancellation))
            }
            _ => build_backlog_task(ctx, community, backlog)?,
        };
        let Some(task) = task else { continue };

        // These backlogs are counted only for callers who may act on them, including the operator.
        let is_own = matches!(
            backlog.kind,
            BacklogKind::ChairMissing | BacklogKind::TermProposals | BacklogKind::FailedMessages
        );
        tasks.push(if is_own {
            Task { is_mine: true, ..task }
        } else {
            task.offer_to(access.roles())
        });

        if backlog.kind == BacklogKind::PollMissing
            && community.rehearsal_of.is_none()
            && access.has_permission(Permission::Conduct)
        {
            tasks.push(REHEARSE.build().offer_to(access.roles()));
        }
    }

    if access.has_permission(Permission::Change) {
        tasks.extend(place::find_task(community).map(|task| Task { is_mine: true, ..task }));
    }

    if access.has_permission(Permission::SeeTerm) {
        let mismatched = board::find_mismatched_accounts(ctx, &community.id)?;
        tasks.extend(mismatched.map(|found| describe_mismatch(&found).offer_to(access.roles())));
    }

    if access.has_permission(Permission::HandleIssues) {
        let issues = overview::count_issues(ctx.conn, &[&community.id])?;
        tasks.extend(
            issues.iter().filter_map(describe_issues).map(|task| task.offer_to(access.roles())),
        );
    }
    Ok(tasks)
}

fn describe_mismatch(accounts: &MismatchedAccounts) -> Task {
    let balance = Balance(accounts.previous_closing).to_string();
    let about = format!("{}至{}", spoken(accounts.period.from), spoken(accounts.period.until));
    let task = CORRECT_ACCOUNTS.build().with_words([balance.as_str(); 2]);
    Task { about: Some(about), ..task.with_subject(&accounts.entry) }
}

fn build_backlog_task(
    ctx: &mut Context<'_>,
    community: &Community,
    backlog: &Backlog,
) -> Result<Option<Task>> {
    let Some(mut task) = describe_backlog(backlog.kind, backlog.count) else { return Ok(None) };
    let since = backlog.oldest_at.map(|at| communities::local_date(community, at)).transpose()?;

    match (backlog.kind, backlog.oldest_at.zip(since)) {
        (BacklogKind::ChairMissing | BacklogKind::MemberMissing, _) => {
            let role =
                if backlog.kind == BacklogKind::ChairMissing { Role::Chair } else { Role::Member };
            if !overview::list_communities_inviting(ctx.conn, &[&community.id], role, ctx.now)?
                .is_empty()
            {
                task = to_invitation_reminder(task);
            }

            let term = committee::find_current(ctx, &community.id)?;
            if role == Role::Chair && term.is_some_and(|stored| stored.term.is_annulled()) {
                task.details.push(AFTER_ANNULMENT.map(str::to_owned));
            }
        }
        (BacklogKind::Restored, Some((at, day))) => {
            let offset = i64::from(communities::utc_offset(&community.time_zone));
            let minutes = at.as_seconds().div_euclid(60).saturating_add(offset).rem_euclid(24 * 60);
            let time = format!("{:02}:{:02}", minutes.div_euclid(60), minutes.rem_euclid(60));
            let [zh, en] = days::format_day(day, communities::local_date(community, ctx.now)?);
            task.hint = [
                format!(
                    "{zh} {time} 以后办的事可能没有保存下来。那以后没办过事，或者已经重办了，就请接着办别的；这条提醒一周后自己消失"
                ),
                format!(
                    "Changes made after {en}, {time} may have been lost. If there were none, or you have redone them, carry on with your other tasks. This reminder disappears after a week"
                ),
            ];
            task.details = UNDONE_BY_RESTORE.iter().map(|text| text.map(str::to_owned)).collect();
        }
        (BacklogKind::Erasures, _) => {
            task.due = backlog.due.map(|at| communities::local_date(community, at)).transpose()?;
        }
        (BacklogKind::ErasureHeld, _) => {}
        (BacklogKind::Claims, _) => {
            task.waits_since = since;
            let (registrations, _) =
                queue::count_backlog(ctx, &community.id, ClaimKinds::Registrations)?;
            if registrations == 0 {
                // Supervisors cannot decide corrections of the roll.
                task.roles = GROUP;
            } else if registrations == backlog.count
                && review::has_reviewer(ctx, &community.id, &[Role::Member])?
            {
                // The chair prints the slips, so her approvals would open no ballot.
                task.roles = &[Role::Member, Role::Supervisor];
            }
            task.due = claims::find_earliest_due_day(ctx, &community.id)?;
            if task.due.is_some() {
                task.hint = [
                    "有业主要换手机号，请在答应的期限内答复",
                    "An owner wants to change their phone number. Reply by the promised date",
                ]
                .map(str::to_owned);
            }
        }
        _ => task.waits_since = since,
    }

    Ok(Some(task))
}

/// Turns an invitation task into an optional reminder once the invitation has been sent.
pub(super) fn to_invitation_reminder(task: Task) -> Task {
    Task {
        title: ["邀请已经发出，对方还没有加入", "The invitation has not been used yet"]
            .map(str::to_owned),
        hint: [
            "请对方打开链接；链接找不到了，就撤回再发一个",
            "Ask them to open the link. If it is lost, withdraw it and send another",
        ]
        .map(str::to_owned),
        button: ["去查看", "View"],
        stakes: Stakes::Nothing,
        ..task
    }
}

/// An issue is either new or in progress, so it belongs to exactly one task. The task is due on the
/// earliest deadline among its issues.
pub(super) fn describe_issues(issues: &IssueBacklog) -> Option<Task> {
    let kind = if issues.state == IssueState::New {
        BacklogKind::IssuesNew
    } else {
        BacklogKind::IssuesOpen
    };
    let due = issues.earliest_due.map(Date::from);
    Some(describe_backlog(kind, issues.count)?.with_due(due))
}
