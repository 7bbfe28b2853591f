//! Proposes a poll's schedule: collects its past dates and passes them to the [`Planner`].

use yepiao_assembly::convener::Convener;
use yepiao_assembly::course::NoticeRecord;
use yepiao_assembly::duties::Duty;
use yepiao_assembly::plan::{History, Planner, Stage, Voting};
use yepiao_election::rules::{CalendarFault, RuleSet};
use yepiao_store::accounts::community;
use yepiao_store::voting::poll_step::{self, StepAction};

use crate::accounts::community_rules;
use crate::base::law;
use crate::voting::convening::notice_records;
use crate::voting::convening::polls::Context;
use crate::voting::convening::prelude::*;

/// Maximum number of steps to load. No real poll has this many.
const MAX_STEPS: i64 = 10_000;

/// Converts a timestamp recorded by the service to a date in the poll's time zone.
pub(crate) fn local_day(poll: &Poll, at: Timestamp) -> Result<Date> {
    let calendar = &poll.rules.rules().calendar.value;
    Ok(calendar.date_at(at.as_millis()).or_internal("a time beyond the calendar")?)
}

fn group_formation_date(community: &Community) -> Option<Date> {
    community.group_formed_on.map(Date::from)
}

/// Loads the dates from which a poll's plan is computed. `None` for polls without a calendar:
/// cancelled ones and rehearsals.
pub(crate) fn read_history(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<History>> {
    let community = community::get(ctx.conn, &poll.row.community_id)?;
    if poll.phase() == Phase::Cancelled || community.rehearsal_of.is_some() {
        return Ok(None);
    }

    let planner = Planner::new(poll.rules.rules());
    // Ignore the preparatory group's deadline if another body convenes, or if the poll was created
    // after that deadline.
    let created_on = local_day(poll, poll.row.created_at)?;
    let group_formed_on = group_formation_date(&community)
        .filter(|_| poll.origin.convener == Convener::PreparatoryGroup)
        .filter(|formed_date| {
            planner.group_limit(*formed_date).is_ok_and(|limit| created_on <= limit)
        });

    let mut history =
        History::new(local_day(poll, ctx.now)?, group_formed_on, poll.election().is_some());
    history.petition_limit = super::petition::find_petition_limit(ctx, poll)?;
    history.has_roll = poll.phase() != Phase::Draft || rolls::latest(ctx, &community.id)?.is_some();
    if history.elects {
        history.voters = count_voters(ctx, &community)?;
    }

    for milestone in list_milestones(ctx, poll)? {
        if let Some(at) = milestone.reached_at {
            history.reached.insert(milestone.phase, local_day(poll, at)?);
        }
    }
    // A correction publishes the result again, so its notice and period count from that day.
    if let Some(at) = poll.result_published_at().filter(|_| poll.phase() == Phase::Published) {
        history.reached.insert(Phase::Published, local_day(poll, at)?);
    }
    if let Some(NoticeRecord::HangsSince(since)) = poll.notices().into_values().next() {
        history.posted = Some(local_day(poll, Timestamp::from_millis(since))?);
    }
    history.nomination_until = find_nomination_deadline(ctx, poll, &history)?;
    history.voting = poll.course.announced().map(|meeting| meeting.opens).zip(poll.course.ends());
    Ok(Some(history))
}

fn count_voters(ctx: &mut Context<'_>, community: &Community) -> Result<Option<u64>> {
    let Some(version) = rolls::latest(ctx, &community.id)? else { return Ok(None) };
    Ok(Some(rolls::read_total(&version)?.people))
}

impl Poll {
    /// Whether owners are invited to stand. A re-vote is only between the tied candidates.
    pub(crate) fn calls_for_candidates(&self) -> bool {
        self.election().is_some() && self.revote_of().is_none()
    }
}

fn accepts_nominations(poll: &Poll) -> bool {
    poll.calls_for_candidates() && matches!(poll.phase(), Phase::RollPublished | Phase::Nominating)
}

/// Returns the last day for nominations, as stated in the call for candidates. If there is no call
/// by the time reviews start, owners get the usual number of days from that date.
fn find_nomination_deadline(
    ctx: &mut Context<'_>,
    poll: &Poll,
    history: &History,
) -> Result<Option<Date>> {
    if !accepts_nominations(poll) {
        return Ok(None);
    }

    Ok(match read_call(ctx, poll, history)? {
        Call::Until(day) => Some(day),
        Call::Undated => None,
        Call::Missing => history
            .reached
            .get(&Phase::Nominating)
            .and_then(|day| Planner::new(poll.rules.rules()).nomination_until(*day, history).ok()),
    })
}

/// What the latest call for candidates says about the deadline.
enum Call {
    Until(Date),
    /// Earlier releases stored a single day, and the real deadline only in the notice's text.
    Undated,
    /// There is no call, or it ended before the chair went back for more candidates.
    Missing,
}

fn read_call(ctx: &mut Context<'_>, poll: &Poll, history: &History) -> Result<Call> {
    let steps = poll_step::page(ctx.conn, &poll.row.id, -1, MAX_STEPS)?;
    let has_gone_back = steps.last().is_some_and(|step| step.action == StepAction::GoBack);
    let opening_phase = if has_gone_back { poll.phase() } else { Phase::RollPublished };
    let opened_on = history.reached.get(&opening_phase).copied();

    Ok(match notice_records::find_nomination_dates(ctx, poll)? {
        Some((from, until)) if from == until => Call::Undated,
        Some((_, until)) if Some(until) >= opened_on => Call::Until(until),
        _ => Call::Missing,
    })
}

/// Returns the last day for nominations if it comes from a call for candidates. The default
/// deadline does not bind the chair, because no notice has promised it.
pub(crate) fn find_promised_nomination_day(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<Date>> {
    if !accepts_nominations(poll) {
        return Ok(None);
    }
    let Some(history) = read_history(ctx, poll)? else { return Ok(None) };

    Ok(match read_call(ctx, poll, &history)? {
        Call::Until(day) => Some(day),
        Call::Undated | Call::Missing => None,
    })
}

/// A proposed calendar.
#[derive(Debug, Default)]
pub struct CalendarPlan {
    /// The planned stages. Empty if the poll has no calendar, if it has lapsed, or if its dates are
    /// outside the calendar's range.
    pub stages: Vec<Stage>,
    /// The voting dates of these stages. `None` after the announcement.
    pub voting: Option<Voting>,
}

/// When a plan expects the meeting to be announced.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AnnouncementDay {
    /// Once every earlier notice has been on display for its whole period.
    AfterNotices,
    /// Today, even if that cuts a notice's period short.
    Today,
}

pub fn plan_calendar(ctx: &mut Context<'_>, poll: &Poll) -> Result<CalendarPlan> {
    plan_calendar_with(ctx, poll, AnnouncementDay::AfterNotices)
}

pub(crate) fn plan_calendar_with(
    ctx: &mut Context<'_>,
    poll: &Poll,
    announcement: AnnouncementDay,
) -> Result<CalendarPlan> {
    let has_lapsed = poll.has_lapsed(ctx.now);
    let Some(mut history) = read_history(ctx, poll)?.filter(|_| !has_lapsed) else {
        return Ok(CalendarPlan::default());
    };

    let planner = Planner::new(poll.rules.rules());
    let mut stages = planner.plan(&history).unwrap_or_default();
    let find_announcement = |stages: &[Stage]| {
        stages.iter().find(|stage| stage.phase == Phase::Announced).map(|stage| stage.from)
    };

    if announcement == AnnouncementDay::Today && find_announcement(&stages) > Some(history.today) {
        history.reached.insert(Phase::Announced, history.today);
        stages = planner.plan(&history).unwrap_or_default();
    }

    let voting = find_announcement(&stages)
        .filter(|_| history.voting.is_none())
        .and_then(|day| planner.propose_voting(day, &history).ok());

    // A meeting notice that was posted late moves the start of voting.
    let open = stages.iter_mut().find(|stage| stage.phase == Phase::Open);
    if let Some((open, day)) = open.zip(poll.find_expected_start(ctx.now)) {
        open.from = day;
    }

    if poll.has_decided_nothing() {
        stages.retain(|stage| stage.phase != Phase::Filed);
    } else if !history.elects || poll.has_elected_nobody() {
        set_filing_deadline(ctx, poll, &mut stages)?;
    }
    Ok(CalendarPlan { stages, voting })
}

/// Uses the jurisdiction's deadline for reporting a decision, if it has one, as the end of the
/// filing stage. This keeps the plan consistent with [`Duty::ReportDecision`].
fn set_filing_deadline(ctx: &mut Context<'_>, poll: &Poll, stages: &mut [Stage]) -> Result<()> {
    let community = community::get(ctx.conn, &poll.row.community_id)?;
    let law = law::of_community(&community)?;
    let count_stage = stages.iter().find(|stage| stage.phase == Phase::Counted);
    let due = count_stage.and_then(|stage| law.due(Duty::ReportDecision, stage.from));

    if let Some(filing) = stages.iter_mut().find(|stage| stage.phase == Phase::Filed) {
        filing.until = due.or(filing.until);
    }
    Ok(())
}

/// Plans the calendar of a first assembly that has no poll yet. It is empty if there is no
/// preparatory group or its time is up.
pub(crate) fn plan_first_assembly(
    ctx: &mut Context<'_>,
    community: &Community,
) -> Result<Vec<Stage>> {
    let Some(formed_date) = group_formation_date(community) else { return Ok(Vec::new()) };
    let rules =
        community_rules::parse_rules(&community_rules::rules_for_region(ctx, &community.rules)?)?;
    let voters = count_voters(ctx, community)?;

    let plan = || -> Result<Vec<Stage>, CalendarFault> {
        let planner = Planner::new(rules.rules());
        let today = rules.rules().calendar.value.date_at(ctx.now.as_millis())?;
        if today > planner.group_limit(formed_date)? {
            Ok(Vec::new())
        } else {
            planner.plan(&History { voters, ..History::new(today, Some(formed_date), true) })
        }
    };
    Ok(plan().unwrap_or_default())
}

/// Returns the rules and planning dates that a poll created today would have.
pub(crate) fn load_planning_defaults(
    ctx: &mut Context<'_>,
    community: &Community,
    elects: bool,
) -> Result<(RuleSet, History)> {
    let rules =
        community_rules::parse_rules(&community_rules::rules_for_region(ctx, &community.rules)?)?;
    let mut history = History::new(communities::local_date(community, ctx.now)?, None, elects);
    if elects {
        history.voters = count_voters(ctx, community)?;
    }
    Ok((rules, history))
}

/// Returns the year in which a poll created today would be voted on, for use in its title.
pub(crate) fn propose_voting_year(
    ctx: &mut Context<'_>,
    community: &Community,
    elects: bool,
) -> Result<i16> {
    let (rules, history) = load_planning_defaults(ctx, community, elects)?;
    let stages = Planner::new(rules.rules()).plan(&history).unwrap_or_default();
    let voting = stages.iter().find(|stage| stage.phase == Phase::Open);
    Ok(voting.map_or(history.today, |stage| stage.from).year())
}

/// Returns the announced nomination deadline, or `None` if nominations are not open.
pub fn find_nomination_end(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Timestamp>> {
    if !accepts_nominations(poll) {
        return Ok(None);
    }
    let until = read_history(ctx, poll)?.and_then(|history| history.nomination_until);
    Ok(until
        .and_then(|day| poll.rules.rules().calendar.value.end_of(day).ok())
        .map(Timestamp::from_millis))
}

/// Suggests dates for a new call for candidates. If an earlier call is still open, its dates are
/// reused. Otherwise owners get the full period, however late the call is drafted.
pub(crate) fn propose_nomination_dates(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<(Date, Date)>> {
    let Some(history) = read_history(ctx, poll)? else { return Ok(None) };
    let planner = Planner::new(poll.rules.rules());
    let stages = planner.plan(&history).unwrap_or_default();
    let stage = stages.iter().find(|stage| stage.phase == Phase::Nominating);
    let Some(planned) = stage.and_then(|stage| stage.until) else { return Ok(None) };

    let running = notice_records::find_nomination_dates(ctx, poll)?
        .filter(|(from, until)| from < until && history.today <= *until);
    if running.is_some() {
        return Ok(running);
    }

    let from = stages.first().map_or(history.today, |roll| roll.from.max(history.today));
    let until = planner.nomination_until(from, &history).ok();
    Ok(until.map(|until| (from, until.max(planned))))
}

/// A state on the timeline.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Milestone {
    /// The state of the poll.
    pub phase: Phase,
    /// When the poll reached this state. `None` if it has not reached it, or was moved back to an
    /// earlier state.
    pub reached_at: Option<Timestamp>,
}

/// The time at which each state was reached. If the poll was moved back, the later states count as
/// not reached.
pub fn list_milestones(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Milestone>> {
    let mut reached_phases = BTreeMap::from([(Phase::Draft, poll.row.created_at)]);
    let mut current = (Phase::Draft, 1);
    for step in poll_step::page(ctx.conn, &poll.row.id, -1, MAX_STEPS)? {
        let phase = step.state;
        // Skip steps that stay in the same state and round, such as an extension. Republishing a
        // list starts a new round.
        if (phase, step.round) == current {
            continue;
        }
        current = (phase, step.round);
        reached_phases.retain(|earlier_phase, _| *earlier_phase < phase);
        reached_phases.insert(phase, step.at);
    }

    let reached_at = |phase: Phase| reached_phases.get(&phase).copied();
    let is_on_timeline = |phase: &Phase| match phase {
        Phase::Nominating | Phase::CandidatesPublished => poll.election().is_some(),
        Phase::Cancelled => poll.phase() == Phase::Cancelled,
        // For a cancelled poll, list only the states that it reached.
        _ => poll.phase() != Phase::Cancelled || reached_at(*phase).is_some(),
    };

    let milestones = Phase::ALL
        .into_iter()
        .filter(is_on_timeline)
        .map(|phase| Milestone { phase, reached_at: reached_at(phase) });
    Ok(milestones.collect())
}
