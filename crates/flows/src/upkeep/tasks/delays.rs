//! Follow-up tasks after a meeting notice was posted late, which makes its printed start date
//! wrong.

use crate::governance::board::PollChange;
use crate::upkeep::tasks::board_notices::list_notices;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, GROUP, Screen, Stakes, Task, Template};
use crate::voting::convening::prelude::*;

const POST_DELAY: Template = Template {
    kind: TaskKind::Todo(Todo::PostDelay),
    area: Area::Board,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["告诉业主：投票推迟开始", "Tell the owners that voting will start late"],
    hint: [
        "通知已经写好；发布以后打印，贴在会议公告旁边",
        "The notice has been drafted. Publish it, then post a copy beside the meeting notice",
    ],
    button: ["去发布", "Post"],
    screen: Screen::Community("board/new?delayed=ID"),
};

/// Returns the task to announce the new start date, unless it is already on the notice board.
pub(super) fn find_notice_task(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Task>> {
    let Some(meeting) = poll.announcement().filter(|_| poll.find_expected_start(ctx.now).is_some())
    else {
        return Ok(None);
    };

    let notices = list_notices(ctx, &poll.row.community_id, meeting.at)?;
    let is_announced = notices.iter().any(|notice| {
        notice.find_reference(PollChange::Delayed, &poll.row.id, &poll.row.title).is_some()
    });
    Ok((!is_announced).then(|| POST_DELAY.build().with_subject(&poll.row.id).with_poll(poll)))
}
