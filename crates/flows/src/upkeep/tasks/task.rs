//! A single task, with its wording, due date, roles, screen and urgency.

use yepiao_assembly::duties::Duty;
use yepiao_assembly::term::Member;
use yepiao_election::rules::Ruled;
use yepiao_store::voting::poll_step::StepAction;

use crate::upkeep::tasks::kind::TaskKind;
use crate::upkeep::tasks::{days, duty_words};
use crate::voting::convening::prelude::*;

/// A task counts as due soon when its deadline is at most this many days away.
pub(super) const SOON_DAYS: i64 = 7;
/// A task without a date is due soon once it has waited this many days.
const LONG_WAIT_DAYS: i64 = 2;

pub(super) const CHAIR: &[Role] = &[Role::Chair];
pub(super) const GROUP: &[Role] = &[Role::Chair, Role::Member];
pub(super) const SUPERVISOR: &[Role] = &[Role::Supervisor];
pub(super) const TELLER: &[Role] = &[Role::Teller];
/// The roles that make or organise home visits.
pub(super) const CANVASSING_ROLES: &[Role] = &[Role::Chair, Role::Member, Role::Canvasser];

/// What a task is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Area {
    Poll,
    List,
    Term,
    Meeting,
    Board,
    Issue,
    Petition,
    Roll,
    #[serde(rename = "estate")]
    Community,
}

/// How soon a task has to be done, most urgent first.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Urgency {
    /// Voting or counting is blocked, or will be within days.
    Blocking,
    Overdue,
    Soon,
    Normal,
    /// The task is only a suggestion or a notification.
    Optional,
}

/// The consequence of leaving a task undone. Together with the due date, it determines the urgency.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stakes {
    /// The voting or the count cannot go on.
    Vote,
    /// Owners are waiting for this task to be done.
    High,
    Usual,
    Nothing,
}

/// The path of a staff console screen, relative to the community or to the task's poll.
#[derive(Debug, Clone, Copy)]
pub(super) enum Screen {
    Community(&'static str),
    Poll(&'static str),
}

/// The text for a kind of task. `{}` in the title is a placeholder for a count or a name.
#[derive(Debug, Clone, Copy)]
pub(super) struct Wording {
    pub(super) title: Text,
    pub(super) hint: Text,
    pub(super) button: Text,
    pub(super) screen: Screen,
}

/// The properties that all tasks of one kind share.
#[derive(Debug, Clone, Copy)]
pub(super) struct Template {
    pub(super) kind: TaskKind,
    pub(super) area: Area,
    pub(super) roles: &'static [Role],
    pub(super) stakes: Stakes,
    /// `{}` is a placeholder for a count or a name.
    pub(super) title: Text,
    pub(super) hint: Text,
    pub(super) button: Text,
    pub(super) screen: Screen,
}

impl Template {
    pub(super) fn build(self) -> Task {
        let Self { kind, area, roles, stakes, title, hint, button, screen } = self;
        Task::new(kind, area, roles, Wording { title, hint, button, screen }).with_stakes(stakes)
    }
}

/// An action that a staff member can take now.
#[derive(Debug)]
pub struct Task {
    pub kind: TaskKind,
    pub area: Area,
    pub title: Text<String>,
    /// The title of the related poll, meeting or period, in Chinese.
    pub about: Option<String>,
    pub hint: Text<String>,
    pub details: Vec<Text<String>>,
    pub button: Text,
    pub(super) stakes: Stakes,
    /// The last day on which the task can be done on time.
    pub due: Option<Date>,
    pub law: Option<Ruled<()>>,
    /// The day on which the oldest pending item arrived.
    pub(super) waits_since: Option<Date>,
    pub count: i64,
    pub roles: &'static [Role],
    /// Whether the caller may do this task.
    pub is_mine: bool,
    pub screen: String,
    pub is_screen_of_poll: bool,
    pub poll: Option<PollId>,
    /// Distinguishes this task from others of the same kind in the same poll or community.
    pub subject: Option<String>,
    /// The poll step that completes this task.
    pub step: Option<StepAction>,
    /// The id of the committee member that the task concerns.
    pub member: Option<String>,
    /// The task's legal duty, if the caller can mark it as done.
    pub tickable_duty: Option<Duty>,
}

impl Task {
    pub(super) fn new(
        kind: TaskKind,
        area: Area,
        roles: &'static [Role],
        wording: Wording,
    ) -> Self {
        let (Screen::Community(screen) | Screen::Poll(screen)) = wording.screen;
        Self {
            kind,
            area,
            title: wording.title.map(str::to_owned),
            about: None,
            hint: wording.hint.map(str::to_owned),
            details: Vec::new(),
            button: wording.button,
            stakes: Stakes::Usual,
            due: None,
            law: None,
            waits_since: None,
            count: 1,
            roles,
            is_mine: false,
            screen: screen.to_owned(),
            is_screen_of_poll: matches!(wording.screen, Screen::Poll(_)),
            poll: None,
            subject: None,
            step: None,
            member: None,
            tickable_duty: None,
        }
    }

    /// A duty's task, without its subject or deadline.
    pub(super) fn for_duty(duty: Duty) -> Self {
        let (area, roles) = duty_words::assign_duty(duty);
        Self::new(TaskKind::Duty(duty), area, roles, duty_words::describe_duty(duty))
    }

    /// Fills the placeholder in the title.
    pub(super) fn with_words(self, [zh, en]: Text<&str>) -> Self {
        let [title_zh, title_en] = &self.title;
        let title = [title_zh.replacen("{}", zh, 1), title_en.replacen("{}", en, 1)];
        Self { title, ..self }
    }

    /// Fills the title's placeholder with user-entered text. The English title sets that text
    /// apart, because it is Chinese.
    pub(super) fn with_name(self, name: &str) -> Self {
        self.with_words([name, &format!("“{name}”")])
    }

    pub(super) fn with_member(self, member: &Member) -> Self {
        Self {
            member: Some(member.id.clone()),
            ..self.with_name(&member.name).with_subject(&member.id)
        }
    }

    pub(super) fn with_subject(self, subject: &str) -> Self {
        Self {
            screen: self.screen.replace("ID", subject),
            subject: Some(subject.to_owned()),
            ..self
        }
    }

    pub(super) fn with_poll(self, poll: &Poll) -> Self {
        Self { poll: Some(poll.row.id.clone()), about: Some(poll.title_with_scope()), ..self }
    }

    pub(super) fn with_step(self, step: StepAction) -> Self {
        Self { step: Some(step), ..self }
    }

    pub(super) fn with_count(self, count: impl TryInto<i64>) -> Self {
        let count = count.try_into().unwrap_or(i64::MAX);
        let number = count.to_string();
        Self { count, ..self }.with_words([number.as_str(); 2])
    }

    pub(super) fn with_stakes(self, stakes: Stakes) -> Self {
        Self { stakes, ..self }
    }

    pub(super) fn with_due(self, due: Option<Date>) -> Self {
        Self { due, ..self }
    }

    /// Sets the task's due date and legal source from a duty's deadline.
    pub(super) fn with_deadline(self, deadline: Option<&Ruled<Date>>) -> Self {
        match deadline {
            Some(deadline) => {
                Self { due: Some(deadline.value), law: Some(deadline.with_value(())), ..self }
            }
            None => self,
        }
    }

    /// Marks the task as the caller's if one of their `roles` may do it.
    pub(super) fn offer_to(self, roles: &[Role]) -> Self {
        Self { is_mine: self.roles.iter().any(|role| roles.contains(role)), ..self }
    }

    /// Whether the task is carried out elsewhere and can only be marked as done here.
    pub fn is_completed_manually(&self) -> bool {
        self.tickable_duty.is_some_and(duty_words::is_done_elsewhere)
    }

    /// Returns a key that is unique within the community, and stable across days and users.
    pub fn key(&self) -> String {
        let subject =
            self.subject.as_deref().filter(|subject| self.poll.as_deref() != Some(*subject));
        [Some(self.kind.as_str()), self.poll.as_deref(), subject]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(":")
    }

    /// Counts the days until the due date. The result is negative if the task is overdue.
    pub fn count_days_left(&self, today: Date) -> Option<i64> {
        self.due.map(|due| days::count_days(today, due))
    }

    pub fn rate_urgency(&self, today: Date) -> Urgency {
        let has_waited =
            self.waits_since.is_some_and(|since| days::count_days(since, today) >= LONG_WAIT_DAYS);
        match (self.stakes, self.count_days_left(today)) {
            (Stakes::Nothing, _) => Urgency::Optional,
            (Stakes::Vote, None | Some(..=SOON_DAYS)) => Urgency::Blocking,
            (_, Some(..0)) => Urgency::Overdue,
            (Stakes::Vote | Stakes::High, _) | (_, Some(..=SOON_DAYS)) => Urgency::Soon,
            (Stakes::Usual, None) if has_waited => Urgency::Soon,
            (Stakes::Usual, _) => Urgency::Normal,
        }
    }

    /// Briefly describes when the task is due or how long it has been waiting.
    pub fn describe_time(&self, today: Date) -> Option<Text<String>> {
        match self.due {
            Some(due) => Some(days::describe_due(due, today)),
            None => self.waits_since.map(|since| days::describe_wait(since, today)),
        }
    }
}

/// Sorts by urgency, then by due date. In a tie, tasks that block voting come first, and the rest
/// keep their recommended order.
pub(super) fn sort_by_urgency(tasks: &mut [Task], today: Date) {
    // A high-stakes task becomes urgent weeks ahead, but must not outrank tasks that are due
    // earlier.
    let horizon = tasks
        .iter()
        .filter(|task| task.rate_urgency(today) == Urgency::Soon)
        .filter_map(|task| task.due)
        .max();

    tasks.sort_by_key(|task| {
        let undated = if task.stakes == Stakes::Vote { today } else { Date::MAX };
        let urgency = match task.rate_urgency(today) {
            Urgency::Normal if task.due.is_some() && task.due < horizon => Urgency::Soon,
            urgency => urgency,
        };
        (urgency, task.due.unwrap_or(undated), task.stakes != Stakes::Vote)
    });
}
