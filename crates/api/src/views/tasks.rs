//! A task, as an estate's list and an office's overview show it.

use jiff::civil::Date;
use serde::Serialize;
use utoipa::ToSchema;
use yepiao_assembly::duties::Duty;
use yepiao_flows::accounts::roles::Role;
use yepiao_flows::upkeep::tasks::{Area, Task, Urgency};
use yepiao_store::voting::poll_step::StepAction;

use crate::views::law::Citation;
use crate::views::polls::BilingualText;

/// Something that somebody in an estate can do now.
#[derive(Serialize, ToSchema)]
pub struct EstateTask {
    /// Unique in the estate. It is the same from day to day, for every caller, and in the office's
    /// overview.
    key: String,
    /// The kind of task, such as `name_trustees` or the name of a legal duty. More kinds may be
    /// added later.
    kind: &'static str,
    /// What it is about. More areas may be added later.
    #[schema(schema_with = yepiao_enums::schema::words::<Area>)]
    area: Area,
    title: BilingualText,
    /// The title of its poll, or the name of its meeting or period, in Chinese.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    about: Option<String>,
    /// Why it matters or how it is done, in a line.
    hint: BilingualText,
    /// Further lines. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    details: Vec<BilingualText>,
    /// The words on its button.
    button: BilingualText,
    /// `blocking`: a voting or a count stands still, or will within a week. `optional`: a
    /// suggestion, or news.
    #[schema(schema_with = yepiao_enums::schema::words::<Urgency>)]
    urgency: Urgency,
    /// When it is due or how long it has waited, in a few words.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    when: Option<BilingualText>,
    /// The last day (inclusive), in the estate's time zone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = Date)]
    due: Option<String>,
    /// The days from today until `due`. Negative if it is overdue.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    days_left: Option<i64>,
    /// Where the date comes from. Missing if it follows from the estate's own plans.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    law: Option<Citation>,
    /// How many things wait.
    count: i64,
    /// The roles that may do it.
    roles: Vec<Role>,
    /// Whether the caller may do it.
    mine: bool,
    /// The path of the desk's screen on which it is done, below the estate or below `poll`.
    screen: String,
    /// Whether `screen` is below `poll`.
    of_poll: bool,
    /// The id of the poll that it belongs to.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    poll: Option<String>,
    /// What tells it from others of its kind: the subject of a duty, the kind of a notice, or the
    /// id of a member.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    subject: Option<String>,
    /// The step of `poll` that it consists of.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    step: Option<StepAction>,
    /// The id of the committee's member whom it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    member: Option<String>,
    /// The duty that the caller can mark as done, together with `subject`. Missing if the task
    /// takes no mark.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    tickable_duty: Option<Duty>,
    /// Whether it is done outside the service, so that the mark is all there is to do here.
    only_tick: bool,
}

impl EstateTask {
    pub fn new(task: Task, today: Date) -> Self {
        Self {
            key: task.key(),
            urgency: task.rate_urgency(today),
            when: task.describe_time(today).map(BilingualText::from),
            days_left: task.count_days_left(today),
            only_tick: task.is_only_ticked(),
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
            poll: task.poll,
            subject: task.subject,
            step: task.step,
            member: task.member,
            tickable_duty: task.tickable_duty,
        }
    }
}
