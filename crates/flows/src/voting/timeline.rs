//! Builds a poll's timeline, which shows the states it has reached, the next step, what blocks that
//! step and when it can be taken.

use yepiao_assembly::course::{
    Act, Action, Actor, CourseRefusal, Objections, Obstacle, Outlook, Phase,
};
use yepiao_assembly::plan::Voting;
use yepiao_assembly::role::Role;
use yepiao_election::outcome::least_participation;
use yepiao_election::weight::Weight;
use yepiao_store::ids::{PollId, RollId};
use yepiao_store::upkeep::overview::{self, Preparations};
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::paper;
use yepiao_store::voting::poll_step::StepAction;
use yepiao_store::{TextEnum, TimeDelta, Timestamp};

use crate::accounts::rehearsal;
use crate::owners::rolls;
use crate::voting::casting::estimate::Estimate;
use crate::voting::casting::insight::Insight;
use crate::voting::casting::turnout::{self, Turnout};
use crate::voting::counting::{self, Progress};
use crate::voting::paper::closing;
use crate::voting::polls::{
    AnnouncementDay, CalendarPlan, Milestone, Poll, list_milestones, notice_posted_since,
};
use crate::voting::{nominations, opening, polls, rulings};
use crate::{CommunityAccess, Context, Error, Permission, Refusal, Result};

const HALF_HOUR: TimeDelta = TimeDelta::minutes(30);

/// The next step.
#[derive(Debug)]
pub struct UpcomingStep {
    /// The action that the step performs.
    pub action: StepAction,
    /// Preparatory work that is not done yet. The poll's state machine does not check these
    /// conditions.
    pub missing: Vec<Refusal>,
    /// The conditions for this step that the poll's state machine checks and that are not met yet.
    pub obstacles: Vec<Obstacle>,
    /// The earliest time at which the step is possible, if all remaining work were done now.
    pub earliest: Option<Timestamp>,
    /// For an announcement step: the earliest start and end of voting, if the poll is announced at
    /// `earliest`.
    pub voting_window: Option<(Timestamp, Timestamp)>,
    /// The community's newest roll version, if the step publishes the roll.
    pub roll_version: Option<RollId>,
}

#[derive(Debug)]
pub struct VotingProgress {
    /// The turnout so far.
    pub turnout: Turnout,
    /// The minimum turnout, by people and by area, that makes the vote valid.
    pub required_turnout: Weight,
    pub estimate: Option<Estimate>,
    /// Whether the areas that took part are rounded down, because the caller may not see every home.
    pub is_area_rounded: bool,
}

/// The work that remains to be done before the poll moves to its next state automatically.
#[derive(Debug)]
pub enum PhaseProgress {
    Voting(VotingProgress),
    /// Voting has ended, but the count is not complete.
    Counting {
        /// Whether the paper ballots still have to be counted, or their sheet still has to be
        /// sealed.
        papers_pending: bool,
        /// The deadline for entering envelopes from ballot boxes. It is set while the count is
        /// waiting for them.
        entries_until: Option<Timestamp>,
        /// How many trustees are needed to decrypt the totals.
        required_trustee_count: usize,
        /// Number of trustees who have signed the closing statement.
        signed_count: usize,
        /// Number of trustees who have submitted their shares.
        submitted_count: usize,
    },
}

#[derive(Debug)]
pub struct Timeline {
    /// The states of the poll in order, with the time at which each was reached.
    pub milestones: Vec<Milestone>,
    /// The next step. `None` if nothing follows, or if it happens automatically and nothing can
    /// block it.
    pub next: Option<UpcomingStep>,
    /// The work that remains before the next automatic step. `None` if the state has no such work
    /// or the caller is an auditor.
    pub progress: Option<PhaseProgress>,
    pub plan: CalendarPlan,
}

/// Returns a poll's timeline and what blocks its next step. `intended` matters only while that step
/// is the announcement. By default, the plan expects it today unless something blocks it.
pub fn load_timeline(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    intended: Option<AnnouncementDay>,
) -> Result<Timeline> {
    let has_doubts =
        poll.phase() < Phase::Announced && !nominations::list_doubts(ctx, poll)?.is_empty();
    let next = match poll.phase() {
        Phase::Nominating if has_doubts => {
            Some(build_blocked_step(StepAction::PublishCandidates, Refusal::NomineeInDoubt))
        }
        Phase::CandidatesPublished if has_doubts => {
            Some(build_blocked_step(StepAction::Announce, Refusal::NomineeInDoubt))
        }
        Phase::Draft => Some(build_publish_roll_step(ctx, access, poll)?),
        Phase::RollPublished if poll.election().is_some() => {
            let objections = polls::count_unanswered(ctx, poll, &[ObjectionTopic::Roll])?;
            Some(build_chair_step(ctx, poll, Action::OpenNomination { objections }))
        }
        Phase::Nominating => Some(build_publish_candidates_step(ctx, poll)?),
        Phase::RollPublished | Phase::CandidatesPublished => {
            Some(build_announce_step(ctx, access, poll)?)
        }
        Phase::Counted => {
            let action = polls::build_publish_action(ctx, poll)?;
            let Objections { unanswered } =
                polls::count_unanswered(ctx, poll, ObjectionTopic::ALL)?;
            let refusal = CourseRefusal::ObjectionsUnanswered(unanswered);
            let mut next = build_chair_step(ctx, poll, action);
            next.obstacles.extend((unanswered > 0).then_some(Obstacle {
                refusal,
                until: None,
                can_be_set_aside: true,
            }));
            Some(next)
        }
        Phase::Published => {
            let action = polls::load_finalize_action(ctx, poll)?;
            let mut next = build_chair_step(ctx, poll, action);
            next.missing
                .extend(rulings::find_awaited(ctx, poll)?.map(rulings::Awaited::to_refusal));
            Some(next)
        }
        Phase::Final => Some(build_chair_step(ctx, poll, Action::File)),
        Phase::Announced if poll.has_lapsed(ctx.now) => Some(build_lapsed_step(ctx, poll)?),
        Phase::Announced => {
            // The timer checks the notice period against the announced start time. Once that period
            // is over, the chair can open voting without giving a reason.
            let has_waited = poll.find_late_notice(ctx.now).is_some_and(|late| late.is_over);
            Some(build_start_voting_step(
                if has_waited { Actor::Person(Role::Chair) } else { Actor::Schedule },
                ctx,
                poll,
            )?)
        }
        _ => None,
    };

    // An announced poll is not adjusted: even in a rehearsal, voting begins at the announced time.
    let is_rehearsal =
        poll.phase() != Phase::Announced && rehearsal::is_rehearsal(ctx, access.community())?;
    let next =
        next.map(|next| if is_rehearsal { adjust_for_rehearsal(next, ctx.now) } else { next });

    let progress = if access.has_permission(Permission::SeeTurnout) {
        load_phase_progress(ctx, access, poll)?
    } else {
        None
    };
    let plan = plan_after(ctx, poll, next.as_ref(), intended)?;
    Ok(Timeline { milestones: list_milestones(ctx, poll)?, next, progress, plan })
}

/// Plans the calendar from the next step onwards.
fn plan_after(
    ctx: &mut Context<'_>,
    poll: &Poll,
    next: Option<&UpcomingStep>,
    intended: Option<AnnouncementDay>,
) -> Result<CalendarPlan> {
    let announcement = next.filter(|next| next.action == StepAction::Announce);
    let day = match (announcement, intended) {
        (Some(_), Some(day)) => day,
        (Some(step), None) if step.obstacles.is_empty() => AnnouncementDay::Today,
        _ => AnnouncementDay::AfterNotices,
    };
    let plan = polls::plan_calendar_with(ctx, poll, day)?;

    // A rehearsal has no calendar, and votes as soon as it can.
    let soonest = next
        .and_then(|next| next.voting_window)
        .map(|(opens, closes)| Voting { opens: opens.as_millis(), closes: closes.as_millis() });
    Ok(CalendarPlan { voting: plan.voting.or(soonest), ..plan })
}

/// Lists the extension limits that can be chosen when preparing an announced poll's opening, in
/// steps of one day.
pub fn list_extension_ends(poll: &Poll) -> Vec<Timestamp> {
    let ends = poll.ends_at().filter(|_| poll.phase() == Phase::Announced);
    let max_days = poll.rules.rules().extension.value.days(poll.election().is_some());
    let Some((ends, max_days)) = ends.zip(max_days) else { return Vec::new() };
    (1..=i64::from(max_days)).map(|days| ends + TimeDelta::days(days)).collect()
}

/// Returns the progress of voting or counting, or `None` in any other phase.
pub(crate) fn load_phase_progress(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<PhaseProgress>> {
    if poll.phase() != Phase::Open {
        return load_counting_progress(ctx, poll);
    }

    let insight = Insight::of(ctx, access, poll)?;
    let (turnout, estimate) = turnout::total_for(ctx, poll, insight)?;
    Ok(Some(PhaseProgress::Voting(VotingProgress {
        turnout,
        required_turnout: least_participation(turnout.entitled),
        estimate,
        is_area_rounded: insight != Insight::AllHomes,
    })))
}

/// Returns the progress of counting, or `None` in any other phase.
pub(crate) fn load_counting_progress(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<PhaseProgress>> {
    let id = &poll.row.id;
    Ok(match poll.phase() {
        Phase::Closed => {
            let papers = paper::count(ctx.conn, id)?;
            let count = paper::find_count(ctx.conn, id)?;
            let papers_pending = papers > 0 && count.is_none_or(|count| count.sealed_at.is_none());

            let Progress { threshold, mut trustees, .. } = counting::progress(ctx, id)?;
            if poll.is_paper_only() && opening::service_key::is_held(ctx, id)? {
                // Staff have nobody to call or wait for.
                trustees.clear();
            }

            // Decryption needs every trustee who has an individual key, plus `threshold` holders of
            // the joint key.
            let joint_holder_count = opening::trustees::load_ceremony_state(ctx, id)?
                .map_or(0, |state| state.joint_holder_count());
            let threshold = threshold.and_then(|needed| usize::try_from(needed).ok()).unwrap_or(0);

            Some(PhaseProgress::Counting {
                papers_pending,
                entries_until: closing::envelope_deadline(ctx, poll)?,
                required_trustee_count: trustees
                    .len()
                    .saturating_sub(joint_holder_count)
                    .saturating_add(threshold),
                signed_count: trustees.iter().filter(|trustee| trustee.signed_at.is_some()).count(),
                submitted_count: trustees
                    .iter()
                    .filter(|trustee| trustee.shares_submitted_at.is_some())
                    .count(),
            })
        }
        _ => None,
    })
}

/// Builds the next step for an action by the chair.
fn build_chair_step(ctx: &Context<'_>, poll: &Poll, action: Action) -> UpcomingStep {
    build_step(Actor::Person(Role::Chair), ctx, poll, action)
}

fn build_step(actor: Actor, ctx: &Context<'_>, poll: &Poll, action: Action) -> UpcomingStep {
    build_step_at(actor, poll.clamp_time(ctx.now), poll, action)
}

fn build_step_at(actor: Actor, at: Timestamp, poll: &Poll, action: Action) -> UpcomingStep {
    let act = Act { by: actor, at: at.as_millis(), action, override_reason: None };
    let action_name = StepAction::from(&act.action);
    let Outlook { obstacles, earliest } =
        poll.course.outlook_with(&act, &poll.notices(), &poll.rules);
    let voting_window = earliest.as_ref().and_then(|act| match act.action {
        Action::Announce { opens, closes, .. } => {
            Some((Timestamp::from_millis(opens), Timestamp::from_millis(closes)))
        }
        _ => None,
    });
    let earliest = earliest.map(|act| Timestamp::from_millis(act.at));

    UpcomingStep {
        action: action_name,
        missing: Vec::new(),
        obstacles,
        earliest,
        voting_window,
        roll_version: None,
    }
}

/// Adjusts a step for a rehearsal: legal periods are skipped, so voting can begin within an hour.
fn adjust_for_rehearsal(mut next: UpcomingStep, now: Timestamp) -> UpcomingStep {
    if next.missing.is_empty() {
        next.obstacles.retain(|obstacle| !obstacle.can_be_set_aside);
        next.earliest = Some(now);
        let opens = (now + TimeDelta::hours(1)).round_down(HALF_HOUR);
        next.voting_window =
            (next.action == StepAction::Announce).then(|| (opens, opens + TimeDelta::hours(1)));
    }
    next
}

/// Builds a step that is blocked because some preparatory work has not been done.
fn build_blocked_step(action: StepAction, refusal: Refusal) -> UpcomingStep {
    UpcomingStep {
        action,
        missing: vec![refusal],
        obstacles: Vec::new(),
        earliest: None,
        voting_window: None,
        roll_version: None,
    }
}

fn build_publish_roll_step(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<UpcomingStep> {
    const ACTION: StepAction = StepAction::PublishRoll;
    let Some(version) = rolls::latest(ctx, access.community())? else {
        return Ok(build_blocked_step(ACTION, Refusal::NoRoll));
    };

    let roll = rolls::open_part(ctx, access.community(), &version.id, &poll.scope)?;
    let checked = polls::check_publishable(ctx, access, poll, &roll)
        .and_then(|()| polls::check_items(ctx, access, poll));
    let next = match find_refusal(checked)? {
        Some(refusal) => build_blocked_step(ACTION, refusal),
        None => {
            build_chair_step(ctx, poll, Action::PublishRoll { roll: roll.digest, waiting_rows: 0 })
        }
    };
    Ok(UpcomingStep { roll_version: Some(version.id), ..next })
}

fn find_refusal(checked: Result<()>) -> Result<Option<Refusal>> {
    match checked {
        Ok(()) => Ok(None),
        Err(Error::Refused(refusal) | Error::Explained(refusal, _)) => Ok(Some(refusal)),
        Err(error) => Err(error),
    }
}

fn build_publish_candidates_step(ctx: &mut Context<'_>, poll: &Poll) -> Result<UpcomingStep> {
    let (candidates, undecided) = nominations::preview_candidates(ctx, poll)?;
    let action = polls::build_candidates_action(ctx, poll, &candidates, undecided)?;
    Ok(build_chair_step(ctx, poll, action))
}

fn build_announce_step(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<UpcomingStep> {
    let meeting = polls::Meeting { opens: ctx.now, closes: ctx.now };
    let mut next = match polls::prepare_announcement(ctx, access, poll, meeting) {
        Ok((action, _)) => build_chair_step(ctx, poll, action),
        // Objections and waiting periods might block this step too, but checking them needs the
        // announcement package.
        Err(Error::Refused(refusal)) => build_blocked_step(StepAction::Announce, refusal),
        Err(error) => return Err(error),
    };
    next.missing.extend(find_refusal(polls::check_corrected_roll(ctx, poll))?);
    Ok(next)
}

/// Lists the steps still needed before the opening can be prepared, in the order in which the staff
/// console prompts for them.
pub(crate) fn list_missing_preparations(preparations: &Preparations, poll: &Poll) -> Vec<Refusal> {
    let is_in = |polls: &[PollId]| polls.contains(&poll.row.id);
    let has_keys = preparations
        .trustees
        .iter()
        .find(|(id, _)| *id == poll.row.id)
        .map(|(_, has_keys)| *has_keys);
    let has_voters = is_in(&preparations.with_voters);
    let missing = [
        (has_keys.is_none() && !poll.is_paper_only()).then_some(Refusal::TrusteesUnnamed),
        (!has_voters).then_some(Refusal::VotersNotFrozen),
        (has_voters && is_in(&preparations.without_credentials)).then_some(Refusal::PointsMissing),
        (has_keys == Some(false)).then_some(Refusal::TrusteesMissing),
    ];
    missing.into_iter().flatten().collect()
}

/// Builds the step that starts the voting. That step runs automatically, unless preparations are
/// missing.
fn build_start_voting_step(
    actor: Actor,
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<UpcomingStep> {
    let id = &poll.row.id;
    let (summary, missing) = match opening::find_opening(ctx, id)? {
        Some(opening) => (Some(opening::summary(&opening)?), Vec::new()),
        None => {
            (None, list_missing_preparations(&overview::load_preparations(ctx.conn, &[id])?, poll))
        }
    };
    let action = Action::Open {
        opening: summary,
        notice_since: notice_posted_since(poll).map(Timestamp::as_millis),
    };
    Ok(UpcomingStep { missing, ..build_step(actor, ctx, poll, action) })
}

fn build_lapsed_step(ctx: &mut Context<'_>, poll: &Poll) -> Result<UpcomingStep> {
    let Some(start) = poll.find_missed_start(ctx)? else {
        return Ok(build_blocked_step(StepAction::Open, Refusal::Course(CourseRefusal::TooLate)));
    };

    let setup = opening::find_opening(ctx, &poll.row.id)?;
    let summary = setup.as_ref().map(opening::summary).transpose()?;
    let action = poll.build_missed_opening(summary, start);
    Ok(build_step_at(Actor::Person(Role::Chair), start, poll, action))
}

/// Lists what currently prevents the voting from beginning at its announced time; empty if nothing
/// does.
pub(crate) fn list_opening_blockers(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Refusal>> {
    if poll.phase() != Phase::Announced {
        return Ok(Vec::new());
    }

    let next = build_start_voting_step(Actor::Schedule, ctx, poll)?;
    let obstacles = next.obstacles.into_iter().map(|obstacle| obstacle.refusal);
    let obstacles =
        obstacles.filter(|refusal| *refusal != CourseRefusal::TooEarly).map(Refusal::Course);
    Ok(next.missing.into_iter().chain(obstacles).collect())
}
