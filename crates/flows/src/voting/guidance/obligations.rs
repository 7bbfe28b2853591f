//! Works out what a poll is waiting for. The timeline, the review before a step and the task list
//! select from its [`Obligations`] and word them. An office's overview cannot afford queries for
//! each poll, so it tries only the opening, with [`try_unprepared_opening`].
//!
//! Blockers are found by running the step's own checks, so they cannot disagree with the step.

use yepiao_assembly::course::{Act, Action, Actor, CourseRefusal, Objections, Obstacle, Outlook};
use yepiao_assembly::notice::Kind;
use yepiao_assembly::role::Role;
use yepiao_store::TextEnum;
use yepiao_store::upkeep::overview::{self, Preparations};
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::paper;
use yepiao_store::voting::poll_step::StepAction;

use crate::accounts::rehearsal::is_rehearsal;
use crate::voting::balloting::opening;
use crate::voting::balloting::paper::closing;
use crate::voting::convening::nominations;
use crate::voting::convening::polls::{RollFaults, RollOutline};
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices::{self, RequiredNotice};
use crate::voting::results::counting::{self, Progress};
use crate::voting::results::rulings;

const HALF_HOUR: TimeDelta = TimeDelta::minutes(30);

/// Everything that a poll is waiting for.
#[derive(Default)]
pub(crate) struct Obligations {
    /// `None` if no step follows, or if it happens automatically and nothing can block it.
    pub(crate) next: Option<UpcomingStep>,
    /// These block the roll's publication and the announcement, but not the steps between them.
    pub(crate) roll: RollFaults,
    /// `None` unless the votes are being counted.
    pub(crate) count: Option<CountProgress>,
    /// The notices that are required by now, posted or not. Empty until [`Self::add_notices`].
    pub(crate) notices: Vec<RequiredNotice>,
    /// The notice of a list or result that is about to be replaced. Posting it would be no use.
    superseded_notice: Option<Kind>,
}

impl Obligations {
    pub(crate) fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let community = &poll.row.community_id;
        let roll = if poll.phase() < Phase::Announced {
            polls::predict_roll_faults(ctx, poll)?
        } else {
            RollFaults::default()
        };

        let next = match try_next_step(ctx, poll, &roll)? {
            // Even in a rehearsal, voting begins at the announced time.
            Some(next) if poll.phase() != Phase::Announced && is_rehearsal(ctx, community)? => {
                Some(adjust_for_rehearsal(next, ctx.now))
            }
            next => next,
        };

        let count = (poll.phase() == Phase::Closed).then(|| load_count(ctx, poll)).transpose()?;
        Ok(Self { next, roll, count, ..Self::default() })
    }

    /// Notices are loaded separately, because some roles see only them and others never do.
    pub(crate) fn add_notices(&mut self, ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
        self.notices = notices::list_required_notices(ctx, poll)?;
        for notice in self.notices.iter().filter(|notice| !notice.is_posted()) {
            let is_superseded = match notice.kind {
                Kind::Candidates => nominations::is_list_outdated(ctx, poll)?,
                Kind::Result => rulings::is_recount_running(ctx, poll)?,
                _ => false,
            };
            if is_superseded {
                self.superseded_notice = Some(notice.kind);
            }
        }
        Ok(())
    }

    /// Lists the required notices, except one that is superseded.
    pub(crate) fn list_valid_notices(&self) -> impl Iterator<Item = &RequiredNotice> {
        self.notices.iter().filter(|notice| Some(notice.kind) != self.superseded_notice)
    }

    /// Whether a notice that belongs to this phase is not posted yet.
    pub(crate) fn awaits_notice(&self, phase: Phase) -> bool {
        self.notices.iter().any(|notice| notice.phase == phase && !notice.is_posted())
    }
}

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

impl UpcomingStep {
    /// Lists what blocks the step, apart from the wait for the announced start of voting.
    pub(crate) fn list_blockers(&self) -> Vec<Refusal> {
        let obstacles = self.obstacles.iter().map(|obstacle| obstacle.refusal);
        let obstacles = obstacles.filter(|refusal| *refusal != CourseRefusal::TooEarly);
        self.missing.iter().copied().chain(obstacles.map(Refusal::Course)).collect()
    }
}

/// The work that remains between the end of voting and the result.
#[derive(Debug)]
pub struct CountProgress {
    /// Whether the paper ballots still have to be counted, or their sheet still has to be sealed.
    pub papers_pending: bool,
    /// The deadline for entering envelopes from ballot boxes. It is set while the count is waiting
    /// for them.
    pub entries_until: Option<Timestamp>,
    /// Whether the service has added up the ballots. Trustees have nothing to sign until then.
    pub(crate) is_tallied: bool,
    /// How many trustees are needed to decrypt the totals.
    pub required_trustee_count: usize,
    /// Number of trustees who have signed the closing statement.
    pub signed_count: usize,
    /// The numbers of the trustees who have submitted their shares.
    pub submitted: Vec<i64>,
}

impl CountProgress {
    pub(crate) const fn lacks_shares(&self) -> bool {
        self.submitted.len() < self.required_trustee_count
    }
}

fn load_count(ctx: &mut Context<'_>, poll: &Poll) -> Result<CountProgress> {
    let id = &poll.row.id;
    let papers = paper::count(ctx.conn, id)?;
    let sheet = paper::find_count(ctx.conn, id)?;

    let Progress { threshold, mut trustees, row, .. } = counting::progress(ctx, id)?;
    if poll.is_paper_only() && opening::service_key::is_held(ctx, id)? {
        // Staff have nobody to call or wait for.
        trustees.clear();
    }

    // Decryption needs every trustee who has an individual key, plus `threshold` holders of the
    // joint key.
    let joint_holder_count = opening::trustees::load_ceremony_state(ctx, id)?
        .map_or(0, |state| state.joint_holder_count());
    let threshold = threshold.and_then(|needed| usize::try_from(needed).ok()).unwrap_or(0);
    let submitted = trustees.iter().filter(|trustee| trustee.shares_submitted_at.is_some());

    Ok(CountProgress {
        papers_pending: papers > 0 && sheet.is_none_or(|sheet| sheet.sealed_at.is_none()),
        entries_until: closing::envelope_deadline(ctx, poll)?,
        is_tallied: row.is_some_and(|count| count.statement.is_some()),
        required_trustee_count: trustees
            .len()
            .saturating_sub(joint_holder_count)
            .saturating_add(threshold),
        signed_count: trustees.iter().filter(|trustee| trustee.signed_at.is_some()).count(),
        submitted: submitted.map(|trustee| trustee.number).collect(),
    })
}

fn try_next_step(
    ctx: &mut Context<'_>,
    poll: &Poll,
    roll: &RollFaults,
) -> Result<Option<UpcomingStep>> {
    let has_doubts =
        poll.phase() < Phase::Announced && !nominations::list_doubts(ctx, poll)?.is_empty();
    Ok(Some(match poll.phase() {
        Phase::Nominating if has_doubts => {
            build_blocked_step(StepAction::PublishCandidates, Refusal::NomineeInDoubt)
        }
        Phase::CandidatesPublished if has_doubts => {
            build_blocked_step(StepAction::Announce, Refusal::NomineeInDoubt)
        }
        Phase::Draft => try_publishing_roll(ctx, poll, roll)?,
        Phase::RollPublished if poll.election().is_some() => {
            let objections = polls::count_unanswered(ctx, poll, &[ObjectionTopic::Roll])?;
            build_chair_step(ctx, poll, Action::OpenNomination { objections })
        }
        Phase::Nominating => {
            let (candidates, undecided) = nominations::preview_candidates(ctx, poll)?;
            let action = polls::build_candidates_action(ctx, poll, &candidates, undecided)?;
            build_chair_step(ctx, poll, action)
        }
        Phase::RollPublished | Phase::CandidatesPublished => try_announcing(ctx, poll, roll)?,
        Phase::Announced if poll.has_lapsed(ctx.now) => build_lapsed_step(ctx, poll)?,
        Phase::Announced => {
            // The timer checks the notice period against the announced start time. Once that period
            // is over, the chair can open voting without giving a reason.
            let has_waited = poll.find_late_notice(ctx.now).is_some_and(|late| late.is_over);
            let actor = if has_waited { Actor::Person(Role::Chair) } else { Actor::Schedule };
            try_opening(ctx, poll, actor)?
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
            next
        }
        Phase::Published => {
            let action = polls::load_finalize_action(ctx, poll)?;
            let awaited = rulings::find_awaited(ctx, poll)?.map(rulings::Awaited::to_refusal);
            UpcomingStep { missing: Vec::from_iter(awaited), ..build_chair_step(ctx, poll, action) }
        }
        Phase::Final => build_chair_step(ctx, poll, Action::File),
        Phase::Open | Phase::Closed | Phase::Filed | Phase::Cancelled => return Ok(None),
    }))
}

/// Builds the next step for an action by the chair.
fn build_chair_step(ctx: &Context<'_>, poll: &Poll, action: Action) -> UpcomingStep {
    build_step_at(Actor::Person(Role::Chair), poll.clamp_time(ctx.now), poll, action)
}

fn build_step_at(actor: Actor, at: Timestamp, poll: &Poll, action: Action) -> UpcomingStep {
    let act = Act { by: actor, at: at.as_millis(), action, override_reason: None };
    let action_name = StepAction::from(&act.action);
    let Outlook { obstacles, earliest } = poll.course.outlook(&act, &poll.notices(), &poll.rules);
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
    next.obstacles.retain(|obstacle| !obstacle.can_be_set_aside);
    if next.missing.is_empty() {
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

fn try_publishing_roll(
    ctx: &mut Context<'_>,
    poll: &Poll,
    roll: &RollFaults,
) -> Result<UpcomingStep> {
    const ACTION: StepAction = StepAction::PublishRoll;
    let Some(version) = rolls::latest(ctx, &poll.row.community_id)? else {
        return Ok(build_blocked_step(ACTION, Refusal::NoRoll));
    };

    let agenda_fault = polls::find_refusal(polls::check_items(ctx, poll))?;
    let next = if let Some(refusal) = roll.refusals.first().copied().or(agenda_fault) {
        build_blocked_step(ACTION, refusal)
    } else {
        let digest = RollOutline::load(ctx, poll, &version.id)?.digest;
        build_chair_step(ctx, poll, Action::PublishRoll { roll: digest, waiting_rows: 0 })
    };
    Ok(UpcomingStep { roll_version: Some(version.id), ..next })
}

fn try_announcing(ctx: &mut Context<'_>, poll: &Poll, roll: &RollFaults) -> Result<UpcomingStep> {
    let meeting = polls::Meeting { opens: ctx.now, closes: ctx.now };
    let published = poll.row.roll_version_id.as_ref().map(|id| RollOutline::load(ctx, poll, id));
    let prepared = published
        .transpose()
        .and_then(|outline| polls::prepare_announcement(ctx, poll, outline.as_deref(), meeting));

    let mut next = match prepared {
        Ok((action, _)) => build_chair_step(ctx, poll, action),
        // Objections and waiting periods might block this step too, but checking them needs the
        // announcement package.
        Err(Error::Refused(refusal)) => build_blocked_step(StepAction::Announce, refusal),
        Err(error) => return Err(error),
    };
    next.missing.extend(roll.refusals.first());
    next.missing.dedup();
    Ok(next)
}

/// Tries to start the voting of an announced poll.
pub(crate) fn try_opening(
    ctx: &mut Context<'_>,
    poll: &Poll,
    actor: Actor,
) -> Result<UpcomingStep> {
    let id = &poll.row.id;
    let Some(opening) = opening::find_opening(ctx, id)? else {
        let preparations = overview::load_preparations(ctx.conn, &[id])?;
        return Ok(try_unprepared_opening(poll, &preparations, ctx.now));
    };

    let action = poll.build_opening(Some(opening::summary(&opening)?));
    Ok(build_step_at(actor, poll.clamp_time(ctx.now), poll, action))
}

/// Tries to start the voting before the setup is locked. The missing preparations are in the order
/// in which the staff console prompts for them.
pub(crate) fn try_unprepared_opening(
    poll: &Poll,
    preparations: &Preparations,
    now: Timestamp,
) -> UpcomingStep {
    let is_in = |polls: &[PollId]| polls.contains(&poll.row.id);
    let key_status = preparations.trustees.iter().find(|(id, _)| *id == poll.row.id);
    let has_keys = key_status.map(|(_, has_keys)| *has_keys);
    let has_voters = is_in(&preparations.with_voters);
    let missing = [
        (has_keys.is_none() && !poll.is_paper_only()).then_some(Refusal::TrusteesUnnamed),
        (!has_voters).then_some(Refusal::VotersNotFrozen),
        (has_voters && is_in(&preparations.without_credentials)).then_some(Refusal::PointsMissing),
        (has_keys == Some(false)).then_some(Refusal::TrusteesMissing),
    ];

    let action = poll.build_opening(None);
    let next = build_step_at(Actor::Schedule, poll.clamp_time(now), poll, action);
    UpcomingStep { missing: missing.into_iter().flatten().collect(), ..next }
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
