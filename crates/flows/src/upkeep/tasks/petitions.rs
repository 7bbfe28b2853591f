//! The tasks for a petition. Voting must begin by the petition's deadline, after weeks of notice
//! periods, so each earlier task is due on the last day that still meets that deadline.

use yepiao_assembly::course::LegalPeriod;
use yepiao_assembly::plan::{History, POSTING_DAYS, Planner};
use yepiao_store::voting::poll_step::StepAction;

use crate::governance::duties::OpenDuty;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{GROUP, Stakes, Task};
use crate::upkeep::tasks::{days, describe_duty};
use crate::voting::convening::prelude::*;

/// A poll's schedule compared with its petition's deadline.
pub(super) struct PetitionPlan {
    today: Date,
    /// The last day on which the voting may begin.
    limit: Date,
    /// The day on which voting is planned to begin.
    voting_day: Date,
    /// The last day for the poll's next step and its notice.
    step_day: Date,
    /// The name of the holiday that lengthens the meeting's notice period.
    holiday: Option<String>,
}

impl PetitionPlan {
    /// Returns `None` if there is no petition, or if its dates are outside the calendar.
    fn new(planner: &Planner<'_>, history: &History, next: Phase) -> Option<Self> {
        let limit = history.petition_limit?;
        let stages = planner.plan(history).ok()?;
        let find_day =
            |phase| stages.iter().find(|stage| stage.phase == phase).map(|stage| stage.from);
        let voting_day = find_day(Phase::Open)?;
        let holiday = planner.find_notice_holiday(find_day(Phase::Announced)?);
        let step_day = planner.find_petition_day(next, history).ok()??;

        Some(Self {
            today: history.today,
            limit,
            voting_day,
            step_day,
            holiday: holiday.map(|holiday| holiday.name.clone()),
        })
    }

    /// The plan for a poll that would be created today.
    fn for_new_poll(
        ctx: &mut Context<'_>,
        community: &Community,
        open_duty: &OpenDuty,
    ) -> Result<Option<Self>> {
        let (rules, history) = polls::load_planning_defaults(ctx, community, false)?;
        let history = History { petition_limit: Some(open_duty.due.value), ..history };

        Ok(Self::new(&Planner::new(rules.rules()), &history, Phase::RollPublished))
    }

    /// Returns the plan for an existing poll, or `None` once the announcement has fixed its dates.
    pub(super) fn for_existing_poll(poll: &Poll, history: &History) -> Result<Option<Self>> {
        let (next, period) = match poll.phase() {
            Phase::Draft => (Phase::RollPublished, None),
            Phase::RollPublished if history.elects => (Phase::Nominating, Some(LegalPeriod::Roll)),
            Phase::RollPublished => (Phase::Announced, Some(LegalPeriod::Roll)),
            Phase::Nominating => (Phase::CandidatesPublished, None),
            Phase::CandidatesPublished => (Phase::Announced, Some(LegalPeriod::Candidates)),
            _ => return Ok(None),
        };
        let Some(plan) = Self::new(&Planner::new(poll.rules.rules()), history, next) else {
            return Ok(None);
        };

        // A step is not overdue on the first day on which it can be taken.
        let first_day = period
            .and_then(|period| poll.period_end(period))
            .map(|end| polls::local_day(poll, end))
            .transpose()?;
        Ok(Some(Self {
            step_day: first_day.map_or(plan.step_day, |day| day.max(plan.step_day)),
            ..plan
        }))
    }

    /// Adds the petition deadline to a task's details. The poll's next step and all tasks of a
    /// draft poll also get a due date.
    pub(super) fn adapt_task(&self, task: Task, phase: Phase) -> Task {
        if task.stakes == Stakes::Nothing {
            return task;
        }
        let leads_to_step = phase == Phase::Draft
            || matches!(task.step, Some(StepAction::OpenNomination | StepAction::Announce));

        self.apply_deadline(task, leads_to_step)
    }

    fn apply_deadline(&self, mut task: Task, leads_to_step: bool) -> Task {
        let mut overdue_note = None;
        if leads_to_step && self.today > self.limit {
            // The petition's page counts overdue days from the deadline, so the task must too.
            task.due = Some(self.limit);
            task.law = None;
            overdue_note = Some([
                "逾期天数从联名的期限（{}）算起。",
                "The delay is measured from the petition's deadline, which was {}.",
            ]);
        } else if leads_to_step && task.due.is_none_or(|due| self.step_day < due) {
            task.due = Some(self.step_day);
            task.law = None;
            overdue_note = Some([
                "逾期天数从最晚该办这一步的{}算起。",
                "The delay is measured from this step's deadline, which was {}.",
            ]);
        }

        task.details.push(self.describe_deadline());
        let missed_day = task.due.filter(|due| *due < self.today);
        task.details.extend(
            overdue_note.zip(missed_day).map(|(words, day)| days::fill_day(words, day, self.today)),
        );
        if task.stakes == Stakes::Usual { task.with_stakes(Stakes::High) } else { task }
    }

    fn describe_deadline(&self) -> Text<String> {
        let [limit_zh, limit_en] = days::format_day(self.limit, self.today);
        let [voting_zh, voting_en] = days::format_day(self.voting_day, self.today);
        if self.voting_day <= self.limit {
            return [
                format!(
                    "要按期办理联名，最晚{limit_zh}要开始投票；在那以前，还要留足公示和公告的天数。"
                ),
                format!(
                    "To meet the petition deadline, voting must start by {limit_en}. Allow time for all notice periods before then."
                ),
            ];
        }

        let holiday = self.holiday.as_deref().unwrap_or("节假日");
        [
            format!(
                "已经赶不上业主联名的期限（{limit_zh}开始投票）。现在办，留出贴公告的时间、遇周末和{holiday}顺延，预计{voting_zh}开始投票。"
            ),
            format!(
                "Voting can no longer start by the petition deadline, {limit_en}. Allowing for notices, weekends and holidays, it will start around {voting_en}."
            ),
        ]
    }

    /// Says when a poll that is waiting for a period to end must take its next step, so that no
    /// task becomes overdue on a date that was never shown.
    pub(super) fn describe_next_day(&self) -> Text<String> {
        let words = if self.voting_day <= self.limit {
            [
                "；最晚{}要办下一步、贴好公告，才赶得上联名的期限",
                ". To meet the petition deadline, take the next step and post its notice by {}",
            ]
        } else if self.today <= self.step_day {
            [
                "；已经赶不上联名的期限，{}就要办下一步",
                ". The petition deadline can no longer be met, so take the next step on {}",
            ]
        } else {
            [
                "；已经赶不上联名的期限，请尽早办下一步",
                ". The petition deadline can no longer be met, so take the next step soon",
            ]
        };
        days::fill_day(words, self.step_day, self.today)
    }
}

/// Explains that a notice is due sooner than an earlier task said, because the step was taken
/// early.
pub(super) fn explain_posting_day(
    poll: &Poll,
    history: &History,
    phase: Phase,
    due: Option<Date>,
) -> Option<Text<String>> {
    let last_day = Planner::new(poll.rules.rules()).find_petition_day(phase, history).ok()??;
    let step_day = *history.reached.get(&phase).filter(|_| phase != Phase::Announced)?;
    let [step_zh, step_en] = days::format_day(step_day, history.today);
    let [last_zh, last_en] = days::format_day(last_day, history.today);

    let has_spare_days = history.posting_days(phase) > 0;
    due.is_some_and(|due| has_spare_days && history.today <= due && due < last_day).then(|| {
        [
            format!(
                "网上{step_zh}已经公布，纸的公告请在随后 {POSTING_DAYS} 天内贴好，不要等到{last_zh}。"
            ),
            format!(
                "It has been online since {step_en}. Post the printed notice within {POSTING_DAYS} days of that date. Do not wait until {last_en}."
            ),
        ]
    })
}

/// Reminds staff of the petition deadline when voting is delayed. Cancelling the poll would not end
/// the duty to hold the vote.
pub(super) fn describe_delay_warning(
    poll: &Poll,
    history: &History,
    now: Timestamp,
) -> Option<Text<String>> {
    let limit = history.petition_limit.filter(|_| poll.is_start_delayed(now))?;
    let words = if poll.find_expected_start(now).is_some_and(|day| limit < day) {
        [
            "联名的期限（{}）因此赶不上了；不要取消，仍请等公告期满。",
            "This misses the petition deadline ({}), but it is still better to wait than to cancel.",
        ]
    } else {
        [
            "这是业主联名要求的表决，开始投票的期限是{}；即使取消，也必须重新发起。",
            "A petition requires this poll to start by {}. If you cancel it, you must start a new \
             one.",
        ]
    };
    Some(days::fill_day(words, limit, history.today))
}

/// The supervisor's task for a petition, with the same dates and warnings that the committee sees.
/// `answer` is the poll that the committee has created for it.
pub(super) fn describe_supervision(
    ctx: &mut Context<'_>,
    community: &Community,
    open_duty: &OpenDuty,
    answer: Option<&Poll>,
) -> Result<Task> {
    let Some(poll) = answer else {
        let task = describe_duty(open_duty, None);
        let Some(plan) = PetitionPlan::for_new_poll(ctx, community, open_duty)? else {
            return Ok(task);
        };

        // Once the petition's deadline has passed, the task is dated from it. A second deadline
        // would contradict that.
        let words = if plan.today > plan.limit {
            [
                "请督促业委会新建表决、公布业主名册",
                "Urge the committee to set up the poll and publish the roll",
            ]
        } else {
            [
                "请督促业委会新建表决、公布业主名册，这一步的期限是{}",
                "Urge the committee to set up the poll and publish the roll. The deadline for \
                 that is {}",
            ]
        };
        let hint = days::fill_day(words, plan.step_day, plan.today);
        return Ok(plan.apply_deadline(Task { hint, ..task }, true));
    };

    let task = describe_answered_petition(open_duty, &poll.title_with_scope());
    let Some(history) = polls::read_history(ctx, poll)? else { return Ok(task) };

    Ok(match PetitionPlan::for_existing_poll(poll, &history)? {
        // While nominations are open, the committee's tasks follow the announced deadline.
        Some(plan) => plan.apply_deadline(task, poll.phase() != Phase::Nominating),
        None => task,
    })
}

/// Builds the supervisor's task after the community has started a poll in response to a petition.
fn describe_answered_petition(open_duty: &OpenDuty, poll_title: &str) -> Task {
    let hint = [
        format!(
            "小区已经新建《{poll_title}》；核对它就是联名要求的，督促业委会开始投票。开始以后，在这个小区的“今天”里点“详情”，标为已办"
        ),
        format!(
            "The community has set up “{poll_title}”. Check that it matches the petition, and urge the committee to start voting. Then open the community's “Today” page and mark this as done under “Details”"
        ),
    ];
    let title = ["核对小区按联名发起的表决", "Check the poll set up in response to the petition"]
        .map(str::to_owned);
    Task { title, hint, ..describe_duty(open_duty, None) }
}

/// Builds the committee's task to start a poll in response to a petition.
pub(super) fn build_start_poll_task(
    ctx: &mut Context<'_>,
    community: &Community,
    open_duty: &OpenDuty,
) -> Result<Task> {
    let task = describe_duty(open_duty, None);
    let Some(plan) = PetitionPlan::for_new_poll(ctx, community, open_duty)? else {
        return Ok(task);
    };

    let hint = if plan.today <= plan.step_day {
        let words = [
            "最晚{}，要新建好表决，公布业主名册并贴出公示",
            "Set up the poll, then publish and post the roll by {}",
        ];
        days::fill_day(words, plan.step_day, plan.today)
    } else {
        ["先新建表决，再公布名册", "First set up the poll, then publish the roll"]
            .map(str::to_owned)
    };

    let task = Task {
        kind: TaskKind::Todo(Todo::BeginForPetition),
        title: ["按业主的联名发起表决", "Start the poll requested by the petition"]
            .map(str::to_owned),
        hint,
        button: ["去发起", "Start"],
        roles: GROUP,
        ..task
    };
    Ok(plan.adapt_task(task, Phase::Draft))
}
