//! A poll's timeline, with its current state, next step, blockers and deadlines.

use yepiao_assembly::course::{LegalPeriod, Obstacle};
use yepiao_flows::voting::convening::polls::{self, AnnouncementDay, Milestone, Poll};
use yepiao_flows::voting::guidance::obligations::UpcomingStep;
use yepiao_flows::voting::guidance::timeline::{self, Timeline};
use yepiao_flows::voting::results::repeat::{self, Repeat};
use yepiao_server::http::problem_hints::find_hint;
use yepiao_server::prelude::*;
use yepiao_server::views::PeopleAndArea;
use yepiao_server::views::estimate::TurnoutEstimate;
use yepiao_server::views::plan::{PlanStage, StepWarning, describe_blocker};
use yepiao_store::voting::poll_step::StepAction;

use crate::voting::polls::calls::{NextCall, list_calls};

/// The query parameter for planning an early announcement.
#[query_params]
struct TimelineQuery {
    /// Whether `plan` and `proposed_voting` assume that the chair announces the meeting today,
    /// instead of waiting until the current notice has been on display for its whole period. It
    /// applies only if the next step is `announce`. By default, it is true unless a running period
    /// or an objection blocks that step.
    announce_today: Option<bool>,
}

/// The timeline of a poll.
#[response(as = PollRoad)]
struct PollTimeline {
    /// The poll's state.
    state: Phase,
    /// All states that this poll passes through, in order.
    stops: Vec<TimelineMilestone>,
    /// The next step. Missing if no further step needs a decision by the preparatory group.
    next: Option<NextStep>,
    /// The calls that this state needs, in order. Any others are named in the blockers' hints.
    calls: Vec<NextCall>,
    /// The current turnout and the turnout required for a valid vote. Present only during voting.
    voting: Option<VotingProgress>,
    /// The progress of the count. Present only after voting ends.
    counting: Option<CountingProgress>,
    /// The schedule: actual dates for past states, proposed dates for future ones. Empty for
    /// rehearsals and cancelled polls. Its `open` stage has the day on which voting is expected to
    /// start. `proposed_voting` and `expected_start` always name the same day.
    plan: Vec<PlanStage>,
    /// The voting dates to send to `announce`. They follow `plan`. Missing after the announcement.
    proposed_voting: Option<ProposedVoting>,
    /// Possible values for the opening's `extend_until`, in steps of one day. Present only while
    /// the poll is announced, and only if its rules allow an extension.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extension_ends: Vec<String>,
    /// Whether voting failed to open at the announced time, or will not open automatically because
    /// the meeting notice was posted late.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    start_delayed: bool,
    /// If the meeting notice was posted late, the first day after the notice period. The chair can
    /// open voting on that day.
    #[schema(format = Date)]
    expected_start: Option<String>,
    /// Whether the published result has undecided questions that no later poll covers. Use
    /// `begin-again` to put them to a new vote.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    can_repeat: bool,
    /// The id of the later poll that repeats an undecided question from this one.
    repeated_by: Option<String>,
    /// Non-blocking warnings, including those about overdue duties. Only the chair, members and
    /// supervisors can see them.
    warnings: Vec<StepWarning>,
}

/// Voting dates that leave enough time to post the notice and to reach a turnout of two thirds.
#[response]
struct ProposedVoting {
    opens: Rfc3339,
    closes: Rfc3339,
}

/// The turnout during voting.
#[response(as = VotingNow)]
struct VotingProgress {
    took_part: PeopleAndArea,
    entitled: PeopleAndArea,
    /// The minimum turnout for a valid vote: two thirds of the people and two thirds of the area.
    needed: PeopleAndArea,
    estimate: Option<TurnoutEstimate>,
    /// Whether the areas that took part are rounded down to 5% of the roll. They are for canvassers,
    /// and for staff with a conflict of interest.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    area_is_rounded: bool,
    /// The latest time to which voting can be extended. Missing if extensions are not allowed or
    /// voting has already been extended.
    extend_until: Option<Rfc3339>,
}

/// The progress of the count: paper ballots and trustees.
#[response(as = CountingNow)]
struct CountingProgress {
    /// Whether the paper ballots still have to be counted, or their tally sheet still has to be
    /// sealed.
    papers_open: bool,
    /// The deadline for entering envelopes from ballot boxes. Present only while the count waits
    /// for these envelopes.
    entries_until: Option<Rfc3339>,
    /// How many trustees are needed.
    trustees_needed: usize,
    /// How many trustees have signed the closing statement.
    signed: usize,
    /// How many trustees have submitted their shares.
    shared: usize,
}

/// A state on the timeline.
#[convert(from = Milestone)]
#[response(as = RoadStop)]
struct TimelineMilestone {
    #[maps_to(phase)]
    state: Phase,
    #[maps_to(phase.names())]
    name: BilingualText,
    /// When the poll reached this state. Missing if the state has not been reached yet.
    reached_at: Option<Rfc3339>,
}

/// The poll's next step.
#[response]
struct NextStep {
    action: StepAction,
    /// Whether the step is possible now.
    ready: bool,
    /// Everything that blocks the step.
    blockers: Vec<Blocker>,
    /// The earliest time for the step if all open tasks are done now. Missing if it cannot be
    /// computed.
    earliest: Option<Rfc3339>,
    /// The legal limit for the announcement's `opens`, if the meeting is announced at `earliest`.
    /// It leaves no time to post the notice, so announce the dates in `proposed_voting` instead.
    opens: Option<Rfc3339>,
    /// The legal limit for the announcement's `closes`, if voting starts at `opens`.
    closes: Option<Rfc3339>,
    /// The id of the community's newest roll version. Present only if the next step is to publish
    /// the roll.
    roll_version: Option<String>,
}

/// A condition that blocks the next step.
#[response]
struct Blocker {
    /// The error code that the step would return.
    code: &'static str,
    words: BilingualText,
    /// The calls that remove the blocker, for programmers. The step's error has the same `hint`.
    hint: Option<BilingualText>,
    /// The legal period that blocks the step. This is also its key in `override_reasons`.
    period: Option<LegalPeriod>,
    /// The time at which this condition stops blocking the step.
    until: Option<Rfc3339>,
    /// Whether the chair may override the blocker by giving a public reason.
    can_be_set_aside: bool,
}

impl Blocker {
    fn from_refusal(poll: &Poll, refusal: Refusal) -> Self {
        let (code, words) = describe_blocker(poll, refusal);
        let hint = find_hint(code).map(BilingualText::from);
        Self { code, words, hint, period: None, until: None, can_be_set_aside: false }
    }

    fn new(poll: &Poll, Obstacle { refusal, until, can_be_set_aside }: Obstacle) -> Self {
        let base = Self::from_refusal(poll, Refusal::Course(refusal));
        let period = polls::refused_period(poll, refusal);
        Self {
            period,
            until: until.map(Timestamp::from_millis).map(to_rfc3339),
            can_be_set_aside,
            ..base
        }
    }
}

impl NextStep {
    fn new(poll: &Poll, next: UpcomingStep) -> Self {
        let obstacles = next.obstacles.into_iter().map(|obstacle| Blocker::new(poll, obstacle));
        let missing = next.missing.into_iter().map(|refusal| Blocker::from_refusal(poll, refusal));
        let blockers: Vec<Blocker> = missing.chain(obstacles).collect();
        Self {
            action: next.action,
            ready: blockers.is_empty(),
            blockers,
            earliest: next.earliest.map(to_rfc3339),
            opens: next.voting_window.map(|(opens, _)| to_rfc3339(opens)),
            closes: next.voting_window.map(|(_, closes)| to_rfc3339(closes)),
            roll_version: next.roll_version.map(String::from),
        }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        show_next_steps: Access::poll(Permission::See).read_only(),
    });
}

/// Get the poll's timeline: its state, the calls to make next, and what blocks them.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/road")]
#[operation_id = "road"]
#[responds(200, "The poll's steps with their times", PollTimeline)]
fn show_next_steps(call: StaffCall, query: QueryParams<TimelineQuery>) -> PendingAnswer {
    let service = call.shared_service();
    let intended = query.announce_today.map(|is_today| {
        if is_today { AnnouncementDay::Today } else { AnnouncementDay::AfterNotices }
    });

    call.query_with_poll(move |ctx, access, poll| {
        let Timeline { milestones, next, voting, count, plan, warnings } =
            timeline::load_timeline(ctx, access, &poll, intended, service.web_origin())?;

        let calls = list_calls(ctx, &poll, next.as_ref(), count.as_ref())?;

        let stops = milestones.into_iter().map(TimelineMilestone::from).collect();

        let voting = voting.map(|voting| VotingProgress {
            took_part: voting.turnout.took_part.into(),
            entitled: voting.turnout.entitled.into(),
            needed: voting.required_turnout.into(),
            estimate: voting.estimate.map(TurnoutEstimate::from),
            area_is_rounded: voting.is_area_rounded,
            extend_until: poll.find_extension_limit().map(to_rfc3339),
        });
        let counting = count.map(|count| CountingProgress {
            papers_open: count.papers_pending,
            entries_until: count.entries_until.map(to_rfc3339),
            trustees_needed: count.required_trustee_count,
            signed: count.signed_count,
            shared: count.submitted.len(),
        });

        let proposed_voting = plan.voting.map(|period| ProposedVoting {
            opens: to_rfc3339(Timestamp::from_millis(period.opens)),
            closes: to_rfc3339(Timestamp::from_millis(period.closes)),
        });

        let extension_ends = timeline::list_extension_ends(&poll)
            .into_iter()
            .map(|end| to_rfc3339(end).to_string())
            .collect();
        let (can_repeat, repeated_by) = match repeat::find_repeat(ctx, &poll)? {
            Repeat::Impossible => (false, None),
            Repeat::Possible => (true, None),
            Repeat::Begun(id) => (false, Some(id)),
        };

        let view = PollTimeline {
            state: poll.phase(),
            stops,
            next: next.map(|next| NextStep::new(&poll, next)),
            calls,
            voting,
            counting,
            plan: PlanStage::list(&plan.stages),
            proposed_voting,
            extension_ends,
            start_delayed: poll.is_start_delayed(ctx.now),
            expected_start: poll.find_expected_start(ctx.now).map(|day| day.to_string()),
            can_repeat,
            repeated_by: repeated_by.map(String::from),
            warnings: warnings.into_iter().map(StepWarning::from).collect(),
        };
        reply::json(200, &view)
    })
}
