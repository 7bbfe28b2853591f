//! Follow-up tasks after a public poll is cancelled, while its notices are still posted and owners
//! still have their slips.

use yepiao_store::upkeep::task::{self as rows, Cancellation};

use crate::accounts::prelude::*;
use crate::governance::board::PollChange;
use crate::upkeep::tasks::BacklogKind;
use crate::upkeep::tasks::board_notices::list_notices;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, Screen, Stakes, Task, Template};

/// How many days a cancellation's tasks are shown. They expire because staff may have notified the
/// owners on paper, which the service cannot detect.
const FOLLOW_UP_DAYS: i64 = 14;
const FOLLOW_UP: TimeDelta = TimeDelta::days(FOLLOW_UP_DAYS);

const POST_CANCELLATION: Template = Template {
    kind: TaskKind::Todo(Todo::PostCancellation),
    area: Area::Board,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["告诉业主：《{}》已经取消", "Tell the owners that {} is cancelled"],
    hint: [
        "通知已经写好；发布以后打印，贴在原来的公告旁边",
        "The notice has been drafted. Publish it, then post a copy beside the earlier notices",
    ],
    button: ["去发布", "Post"],
    screen: Screen::Community("board/new?cancelled=ID"),
};

const BEGIN_AGAIN: Template = Template {
    kind: TaskKind::Backlog(BacklogKind::PollMissing),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Usual,
    title: ["上一次表决已经取消：请重新发起", "Restart the cancelled poll"],
    hint: ["原来的事项不用重写", "You can reuse its questions"],
    button: ["去重新发起", "Start again"],
    screen: Screen::Poll(""),
};

/// The cancellations that still cause tasks, oldest first.
pub(super) fn list_recent(
    ctx: &mut Context<'_>,
    community: &Community,
) -> Result<Vec<Cancellation>> {
    // Owners are never told about a rehearsal, so there is nobody to notify.
    if community.rehearsal_of.is_some() {
        return Ok(Vec::new());
    }

    Ok(rows::list_public_cancellations(ctx.conn, &community.id, ctx.now - FOLLOW_UP)?)
}

/// Directs a community with no remaining poll to the cancelled one, whose wording a new poll can
/// reuse.
pub(super) fn describe_new_attempt(cancellation: &Cancellation) -> Task {
    Task { poll: Some(cancellation.poll.clone()), ..BEGIN_AGAIN.build() }
}

/// Returns a task for each cancellation that has not yet been announced on the board.
pub(super) fn list_notice_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    cancellations: &[Cancellation],
) -> Result<Vec<Task>> {
    let Some(oldest) = cancellations.first() else { return Ok(Vec::new()) };
    let notices = list_notices(ctx, access.community(), oldest.at)?;

    // One notice can refer to several polls, but a title that two polls share counts for only one.
    let mut counted = HashSet::new();
    let mut tasks = Vec::new();
    for Cancellation { poll, title, at } in cancellations {
        let mut references =
            notices.iter().filter(|notice| notice.posted_at >= *at).filter_map(|notice| {
                Some((notice.number, notice.find_reference(PollChange::Cancelled, poll, title)?))
            });
        if !references.any(|reference| counted.insert(reference)) {
            let task = POST_CANCELLATION.build().with_name(title).with_subject(poll);
            let details = vec![[
                format!("取消满 {FOLLOW_UP_DAYS} 天以后不再提醒，请尽早办。"),
                format!(
                    "This reminder ends {FOLLOW_UP_DAYS} days after the cancellation, so do it soon."
                ),
            ]];
            tasks.push(Task { poll: Some(poll.clone()), details, ..task }.offer_to(access.roles()));
        }
    }

    Ok(tasks)
}
