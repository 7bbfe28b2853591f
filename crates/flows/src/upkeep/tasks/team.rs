//! The tasks for appointing a poll's team and canvassers, and the team's tasks as trustees.

use yepiao_store::accounts::invitation;
use yepiao_store::voting::{poll_staff, trustee};

use crate::Permission;
use crate::accounts::committee;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::polls::{PollFacts, find_preparation_deadline};
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, Screen, Stakes, Task, Template};
use crate::upkeep::tasks::{backlogs, poll_words};
use crate::voting::balloting::team::{self, MemberState};
use crate::voting::convening::prelude::*;

/// The team can visit this many owners without help.
const MAX_OWNERS_WITHOUT_CANVASSERS: u64 = 50;

const NAME_TEAM: Template = Template {
    kind: TaskKind::Todo(Todo::NameTeam),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["定下由哪三个人来办", "Choose the team of three"],
    hint: [
        "您和两位同事。定一次，后面各步都照这个分工",
        "Choose two colleagues to work with you on all the later steps",
    ],
    button: ["去分工", "Name the team"],
    screen: Screen::Poll("team"),
};

const AWAIT_MEMBER: Template = Template {
    title: ["{}还没有加入", "{} has not joined yet"],
    hint: ["请对方打开邀请，或者换一个人", "Show them their invitation, or replace them"],
    button: ["去邀请", "Invite"],
    ..NAME_TEAM
};

const ADD_CANVASSERS: Template = Template {
    kind: TaskKind::Todo(Todo::AddCanvassers),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Nothing,
    title: ["请三长帮忙上门", "Add canvassers to visit the homes"],
    hint: [
        "发布会议公告以前加入的，公告会写上姓名，不用同事确认",
        "The meeting notice will name those who join before you announce it, and nobody has to confirm them",
    ],
    button: ["去添加三长", "Add canvassers"],
    screen: Screen::Poll("staff"),
};

const AWAIT_CANVASSERS: Template = Template {
    title: ["还有三长没有加入", "Some canvassers have not joined yet"],
    button: ["去查看", "View"],
    ..ADD_CANVASSERS
};

const MAKE_OWN_KEY: Template = Template {
    kind: TaskKind::Todo(Todo::MakeOwnKey),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::Vote,
    title: ["做好您保管的钥匙", "Make your key"],
    hint: [
        "用自己的手机或电脑。几个人分开保管的，请聚在一起做",
        "Use your own phone or computer, and meet any other trustees in one room",
    ],
    button: ["去做钥匙", "Make my key"],
    screen: Screen::Poll("team/key"),
};

const USE_OWN_KEY: Template = Template {
    kind: TaskKind::Todo(Todo::UseOwnKey),
    title: ["用您的钥匙开票", "Use your key to finish the count"],
    hint: ["请准备好钥匙文件和口令", "Have your key file and passphrase ready"],
    button: ["去开票", "Use my key"],
    ..MAKE_OWN_KEY
};

pub(super) fn find_naming_task(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
) -> Result<Option<Task>> {
    let poll = facts.poll;
    let is_past = poll.phase() > Phase::Announced && facts.missing_tellers == 0;
    if is_past || !facts.counted.access.has_permission(Permission::SeeTerm) {
        return Ok(None);
    }

    let members = team::list(ctx, poll)?;
    if let Some(invited) = members.iter().find(|member| member.state == MemberState::Invited) {
        // The colleagues have no work before the nominations, so the chair can carry on.
        let stakes = if poll.phase() < Phase::Nominating { Stakes::Nothing } else { Stakes::High };
        return Ok(Some(AWAIT_MEMBER.build().with_name(&invited.row.name).with_stakes(stakes)));
    }
    if poll.phase() >= Phase::Announced {
        return Ok(None);
    }

    // The chair may have become the sole trustee while the poll was still paper-only.
    let key_count = members.iter().filter(|member| member.row.is_trustee).count();
    let needs_more_trustees = key_count == 1 && !poll.is_paper_only();
    if needs_more_trustees || members.iter().any(|member| member.state == MemberState::Left) {
        return Ok(Some(NAME_TEAM.build()));
    }

    let has_trustees = trustee::find_ceremony(ctx.conn, &poll.row.id)?.is_some();
    if !members.is_empty() {
        let task = poll_words::NAME_TRUSTEES.build().with_stakes(Stakes::High);
        return Ok((!has_trustees && !poll.is_paper_only()).then_some(task));
    }

    let community = &poll.row.community_id;
    if committee::find_current(ctx, community)?.is_some() {
        return Ok(None);
    }
    if backlogs::is_chair_alone(ctx, community)? {
        return Ok(Some(NAME_TEAM.build()));
    }

    // A chair who has invited people one by one may also prefer to appoint them that way.
    let is_useful = poll.election().is_some() && !has_trustees;
    Ok(is_useful.then(|| NAME_TEAM.build().with_stakes(Stakes::Nothing)))
}

/// Asks for missing trustees while they can still be listed in the meeting notice.
pub(super) fn warn_before_announcing(
    ctx: &mut Context<'_>,
    poll: &Poll,
    tasks: &mut [Task],
) -> Result<()> {
    if let Some(task) = tasks.iter_mut().find(|task| task.kind == poll_words::ANNOUNCE.kind)
        && !poll.is_paper_only()
        && trustee::find_ceremony(ctx.conn, &poll.row.id)?.is_none()
    {
        let words = [
            "还没有钥匙保管人。请先在“本次分工”或“投票准备”里定好，会议公告才会写上他们的姓名。",
            "There are no trustees yet. Appoint them first, under Team or Prepare for voting, so \
             that the meeting notice lists them.",
        ];
        task.details.push(words.map(str::to_owned));
    }
    Ok(())
}

/// Suggests canvassers while the meeting notice can still name them.
pub(super) fn offer_canvassers(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
    tasks: &mut Vec<Task>,
) -> Result<()> {
    let poll = facts.poll;
    let is_chair = facts.counted.access.has_permission(Permission::Conduct);
    if !is_chair || poll.phase() == Phase::Draft || poll.phase() >= Phase::Announced {
        return Ok(());
    }

    let (template, warning) =
        if invitation::has_unused(ctx.conn, &poll.row.community_id, &poll.row.id)? {
            let warning = [
                "还有三长没有加入。请他们先打开邀请，会议公告才会写上他们的姓名。",
                "Some canvassers have not joined yet. Ask them to open their invitations first, so \
                 that the meeting notice names them.",
            ];
            (AWAIT_CANVASSERS, warning)
        } else if needs_canvassers(ctx, poll)? {
            let warning = [
                "要请三长上门的，请先添加，会议公告才会写上他们的姓名。",
                "If canvassers will help, add them first, so that the meeting notice names them.",
            ];
            (ADD_CANVASSERS, warning)
        } else {
            return Ok(());
        };

    if let Some(task) = tasks.iter_mut().find(|task| task.kind == poll_words::ANNOUNCE.kind) {
        task.details.push(warning.map(str::to_owned));
    }
    tasks.push(template.build());
    Ok(())
}

fn needs_canvassers(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let community = &poll.row.community_id;
    if poll_staff::assigned_roles(ctx.conn, community, &poll.row.id)?.contains(&Role::Canvasser) {
        return Ok(false);
    }

    let Some(version) = rolls::latest(ctx, community)? else { return Ok(false) };
    Ok(rolls::read_total(&version)?.people > MAX_OWNERS_WITHOUT_CANVASSERS)
}

/// Gives a trustee on the team their own task, in place of the task to remind the trustees.
pub(super) fn add_key_task(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
    tasks: &mut Vec<Task>,
) -> Result<()> {
    let poll = facts.poll;
    if !matches!(poll.phase(), Phase::Announced | Phase::Closed) {
        return Ok(());
    }
    let account = &facts.counted.access.caller().account;
    let Some(trustee_number) = team::find_trustee_position(ctx, poll, account)? else {
        return Ok(());
    };

    let ceremony = trustee::find_ceremony(ctx.conn, &poll.row.id)?;
    if ceremony.is_some_and(|ceremony| ceremony.list.is_none()) {
        tasks.retain(|task| task.kind != poll_words::MAKE_KEYS.kind);
        tasks.push(MAKE_OWN_KEY.build().with_due(find_preparation_deadline(poll)?));
    } else if let Some(count) = &facts.counted.obligations.count
        && count.is_tallied
        && count.lacks_shares()
        && !count.submitted.contains(&trustee_number)
    {
        tasks.retain(|task| task.kind != poll_words::CALL_TRUSTEES.kind);
        tasks.push(USE_OWN_KEY.build());
    }
    Ok(())
}
