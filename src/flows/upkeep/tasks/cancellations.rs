//! What follows when a poll is cancelled that the owners knew of: its notices still hang, and its slips are in their homes.

use crate::election::time::DAY_MS;
use crate::flows::upkeep::tasks::BacklogKind;
use crate::flows::upkeep::tasks::kind::{Errand, TaskKind};
use crate::flows::upkeep::tasks::task::{Area, GROUP, Screen, Stakes, Task, Template, Wording};
use crate::flows::{CommunityAccess, Context, Result};
use crate::store::Millis;
use crate::store::upkeep::task::{self as rows, Cancellation};

/// How long a cancellation causes tasks, in milliseconds. The staff may have told the owners on paper, which no data show.
const FOLLOW_UP_MS: Millis = 14 * DAY_MS;
/// A notice with this word in its title is taken to tell of the cancellations before it.
const TITLE_WORD: &str = "取消";

const POST_CANCELLATION: Template = Template {
    kind: TaskKind::Errand(Errand::PostCancellation),
    area: Area::Board,
    roles: GROUP,
    stakes: Stakes::High,
    wording: Wording {
        title: ["告诉业主：《{}》已经取消", "Tell the owners that {} is cancelled"],
        hint: [
            "通知已经写好；发布以后打印，贴在原来的公告旁边",
            "The notice is drafted. Post it, and hang it beside the earlier ones",
        ],
        button: ["去发布", "Post"],
        screen: Screen::Estate("board/new?cancelled=ID"),
    },
};

/// Adds the tasks to tell the owners. An estate that has no poll left is led to the cancelled one, whose texts a new one can take.
pub(super) fn add_cancellation_tasks(ctx: &mut Context<'_>, access: &CommunityAccess, tasks: &mut Vec<Task>) -> Result<()> {
    let since = ctx.now.saturating_sub(FOLLOW_UP_MS);
    let cancellations = rows::list_public_cancellations(ctx.conn, access.community(), since)?;
    let Some(newest) = cancellations.last() else { return Ok(()) };
    let notices = rows::list_typed_titles(ctx.conn, access.community(), since)?;
    let told_at = notices.iter().filter(|(title, _)| title.contains(TITLE_WORD)).map(|(_, at)| *at).max();
    for Cancellation { poll, title, .. } in cancellations.iter().filter(|own| told_at < Some(own.at)) {
        tasks.push(POST_CANCELLATION.build().with_name(title).with_subject(poll).offer_to(access.roles()));
    }
    if let Some(task) = tasks.iter_mut().find(|task| task.kind == TaskKind::Backlog(BacklogKind::PollMissing)) {
        task.title = ["上一次表决已经取消：请重新发起", "The last vote was cancelled: begin again"].map(str::to_owned);
        task.hint = ["原来的事项不用重写", "Its questions need not be written again"].map(str::to_owned);
        task.button = ["去重新发起", "Begin again"];
        (task.screen, task.is_screen_of_poll, task.poll) = (String::new(), true, Some(newest.poll.clone()));
    }
    Ok(())
}
