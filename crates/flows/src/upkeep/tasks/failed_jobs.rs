//! The tasks about background jobs that have failed.

use crate::upkeep::failed_jobs::Job;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, Screen, Stakes, Task, Wording};
use crate::voting::convening::prelude::*;

/// Tellers are often alone at the computer when a count fails.
const ROLES: &[Role] = &[Role::Chair, Role::Member, Role::Teller];

const LAPTOP_HINT: Text = [
    "请看看这台电脑的硬盘是不是满了，腾出地方，再关掉业票、重新打开",
    "Free some space if this computer's disk is full, and then restart Yepiao",
];
const SERVER_HINT: Text = [
    "请告诉系统管理员，请对方查看“系统”页和运行日志",
    "Ask the operator to check the System page and the server's log",
];
const RETRY_ADVICE: Text = [
    "系统会自动再试，办成以后这一条就没有了。不用重新录入，也不要取消表决。",
    "Yepiao keeps trying, and removes this task when it succeeds. Do not enter anything again or cancel a poll.",
];
const LAST_RESORT: Text = [
    "还是不行，请先备份，再把这一条拍给帮您安装业票的人。",
    "If it still fails, make a backup and show this task to whoever installed Yepiao.",
];

/// `jobs` holds the failures of all communities.
pub(super) fn list_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    jobs: &[Job],
) -> Result<Vec<Task>> {
    if jobs.is_empty() {
        return Ok(Vec::new());
    }

    let (hint, details) = if ctx.has_public_address {
        (SERVER_HINT, vec![RETRY_ADVICE])
    } else {
        (LAPTOP_HINT, vec![RETRY_ADVICE, LAST_RESORT])
    };
    let add_advice = |task: Task| Task {
        hint: hint.map(str::to_owned),
        details: details.iter().map(|text| text.map(str::to_owned)).collect(),
        ..task.offer_to(access.roles())
    };

    let polls = polls::page(ctx, access, TimeCursor::START, i64::MAX)?;
    let tasks = jobs.iter().filter_map(|job| describe(job, access.community(), &polls));
    Ok(tasks.map(add_advice).collect())
}

/// Returns `None` if the job belongs to another community.
fn describe(job: &Job, community: &CommunityId, polls: &[Poll]) -> Option<Task> {
    let find_poll = |id: &PollId| polls.iter().find(|poll| poll.row.id == *id);

    match job {
        Job::Scheduler => {
            let words = ["按时开始、截止各项表决", "open or close any poll on time"];
            Some(build(Area::Community, Screen::Community(""), words))
        }
        Job::Timer(id) => {
            let poll = find_poll(id)?;
            let words = match poll.phase() {
                Phase::Announced => ["开始投票", "open voting"],
                Phase::Open => ["截止投票", "close voting"],
                Phase::Published => ["让结果生效", "make the result final"],
                _ => return None,
            };
            Some(build_for_poll(poll, "timer", words).with_stakes(Stakes::Vote))
        }
        Job::Count(id) => {
            let poll = find_poll(id)?;
            let words = match poll.phase() {
                Phase::Closed => ["算出结果", "compute the result"],
                _ => ["更新选举档案", "update the record"],
            };
            Some(build_for_poll(poll, "count", words).with_stakes(Stakes::Vote))
        }
        Job::Reminders(id) => {
            let words = ["发出投票提醒", "send voting reminders"];
            Some(build_for_poll(find_poll(id)?, "reminders", words))
        }
        Job::CloseList(id, list) => (id == community).then(|| {
            let words = ["统计业主的答复", "close a consultation"];
            build(Area::List, Screen::Community("lists/ID"), words).with_subject(list)
        }),
        Job::UpdateTerm(id) => (id == community).then(|| {
            let words = ["按表决结果更新委员名单", "update the committee after a poll"];
            build(Area::Term, Screen::Community("term"), words).with_subject("term")
        }),
        Job::Erase(id) => (id == community).then(|| {
            let words = ["删除到期的个人信息", "erase expired personal data"];
            build(Area::Community, Screen::Community("retention"), words).with_subject("erasure")
        }),
    }
}

fn build_for_poll(poll: &Poll, subject: &str, words: Text) -> Task {
    build(Area::Poll, Screen::Poll(""), words).with_poll(poll).with_subject(subject)
}

fn build(area: Area, screen: Screen, words: Text) -> Task {
    let wording = Wording {
        title: ["系统出了故障，没能{}", "Yepiao could not {}"],
        hint: SERVER_HINT,
        button: ["查看", "View"],
        screen,
    };
    let task = Task::new(TaskKind::Todo(Todo::JobFailed), area, ROLES, wording);
    task.with_words(words).with_stakes(Stakes::High)
}
