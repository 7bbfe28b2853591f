//! Tasks as shown in a community's task list and an office's overview.

use jiff::civil::Date;
use yepiao_assembly::duties::Duty;
use yepiao_flows::accounts::roles::Role;
use yepiao_flows::upkeep::tasks::{Area, Task, Urgency};
use yepiao_store::voting::poll_step::StepAction;

use crate::prelude::*;
use crate::views::law::Citation;

/// A task that can be done now in a community.
#[response(as = EstateTask)]
pub struct CommunityTask {
    /// A stable key that is unique within the community. It is the same for every caller and in the
    /// office's overview.
    key: String,
    /// The kind of task, such as `name_trustees` or the name of a legal duty. More kinds may be
    /// added later.
    kind: &'static str,
    /// The task's category. More categories may be added later.
    area: Area,
    title: BilingualText,
    /// The name of the related poll, meeting or period, in Chinese.
    about: Option<String>,
    /// A one-line explanation of why the task matters or how to do it.
    hint: BilingualText,
    /// Additional explanations. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    details: Vec<BilingualText>,
    /// The label of the task's button.
    button: BilingualText,
    /// `blocking`: the task is holding up voting or counting, or will within a week. `optional`:
    /// the task is only a suggestion or a notification.
    urgency: Urgency,
    /// A short description of when the task is due or how long it has been pending.
    when: Option<BilingualText>,
    /// The last day (inclusive), in the community's time zone.
    #[schema(format = Date)]
    due: Option<String>,
    /// The days from today until `due`. Negative if it is overdue.
    days_left: Option<i64>,
    /// The legal source of the deadline. Missing if the deadline comes from the community's own
    /// schedule.
    law: Option<Citation>,
    /// The number of pending items.
    count: i64,
    /// The roles that may perform the task.
    roles: Vec<Role>,
    /// Whether the caller may perform the task.
    mine: bool,
    /// The path of the task's screen in the staff console, relative to the community or to `poll`.
    screen: String,
    /// Whether `screen` is relative to `poll`.
    of_poll: bool,
    /// The id of the related poll.
    poll: Option<String>,
    /// Distinguishes tasks of the same kind. This is a duty's subject, a notice's kind or a
    /// member's id.
    subject: Option<String>,
    /// The poll step that completes the task.
    step: Option<StepAction>,
    /// The id of the committee member that the task concerns.
    member: Option<String>,
    /// The duty that the caller can mark as done, identified together with `subject`. Missing if
    /// the task cannot be marked as done manually.
    tickable_duty: Option<Duty>,
    /// Whether the work happens outside Yepiao, so that the task only has to be marked as done.
    only_tick: bool,
}

impl CommunityTask {
    pub fn new(task: Task, today: Date) -> Self {
        Self {
            key: task.key(),
            urgency: task.rate_urgency(today),
            when: task.describe_time(today).map(BilingualText::from),
            days_left: task.count_days_left(today),
            only_tick: task.is_completed_manually(),
            kind: task.kind.as_str(),
            area: task.area,
            title: task.title.into(),
            about: task.about,
            hint: task.hint.into(),
            details: task.details.into_iter().map(BilingualText::from).collect(),
            button: task.button.into(),
            due: task.due.map(|day| day.to_string()),
            law: task.law.as_ref().map(Citation::new),
            count: task.count,
            roles: task.roles.to_vec(),
            mine: task.is_mine,
            screen: task.screen,
            of_poll: task.is_screen_of_poll,
            poll: task.poll.map(String::from),
            subject: task.subject,
            step: task.step,
            member: task.member,
            tickable_duty: task.tickable_duty,
        }
    }
}
