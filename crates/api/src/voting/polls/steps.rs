//! State transitions of a poll. If a step is refused, the response says what is missing. Only the
//! chair can override a legal period.

use yepiao_flows::voting::balloting::opening::schedule;
use yepiao_flows::voting::convening::polls::{self, WaiverReasons};
use yepiao_flows::voting::reports::filing;
use yepiao_flows::voting::results::finality;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::Poll;
use yepiao_store::voting::poll_step::{Step, StepAction};

use crate::voting::polls::reasons::{OverrideReasons, merge_reasons};
use crate::voting::polls::{change_poll, parse_meeting};

/// The request body for a step that is allowed only after a legally required period has ended.
#[request(as = StepRequest)]
struct AdvanceBody {
    /// The reason for shortening a legal period. It is published. Without it, the step is refused
    /// until the period ends. To shorten several periods, give a reason for each in
    /// `override_reasons`.
    #[schema(max_length = 1000)]
    override_reason: Option<String>,
    #[serde(default)]
    override_reasons: OverrideReasons,
}

impl From<AdvanceBody> for WaiverReasons {
    fn from(AdvanceBody { override_reason, override_reasons }: AdvanceBody) -> Self {
        merge_reasons(override_reason, override_reasons)
    }
}

/// The roll to be published.
#[request(as = Publication)]
struct PublishRollBody {
    /// The id of a version of the community's roll, from `GET …/roll/versions`.
    #[schema(max_length = 64)]
    roll_version: RollId,
}

/// The voting period.
#[request]
struct Announcement {
    /// The start of voting. It must not be before the end of the notice period.
    #[schema(format = DateTime, example = "2027-03-20T01:00:00Z")]
    opens: String,
    /// The end of voting (exclusive).
    #[schema(format = DateTime, example = "2027-03-27T16:00:00Z")]
    closes: String,
    /// The id of the published roll version. Set it to use that version for the vote even if a
    /// newer roll was imported later. Corrections made to individual units since the publication
    /// are always included.
    #[schema(max_length = 40)]
    keep_roll: Option<RollId>,
    /// The reason for shortening a legal period. It is published. Without it, the step is refused
    /// until the period ends. To shorten several periods, give a reason for each in
    /// `override_reasons`.
    #[schema(max_length = 1000)]
    override_reason: Option<String>,
    #[serde(default)]
    override_reasons: OverrideReasons,
}

/// A request to publish the result although some objections are unanswered.
#[request(as = EarlyResult)]
struct EarlyResultBody {
    /// The reason for publishing before all objections are answered. It is public.
    #[schema(min_length = 1, max_length = 1000)]
    reason: String,
}

/// A request to move a poll back to an earlier state.
#[request(as = Back)]
struct GoBackBody {
    to: EarlierState,
    /// The reason for returning to an earlier state. It is published.
    #[schema(min_length = 1, max_length = 1000)]
    reason: String,
}

/// The states to which a poll can return.
#[convert(into = Phase)]
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum EarlierState {
    Draft,
    RollPublished,
    Nominating,
}

/// A request to cancel a poll.
#[request]
struct Cancellation {
    /// The reason for cancelling. It is published.
    #[schema(min_length = 1, max_length = 1000)]
    reason: String,
}

/// A step that a poll has taken.
#[convert(from = Step)]
#[response(as = StepTaken)]
pub(super) struct StepView {
    at: Rfc3339,
    /// What the step did.
    action: StepAction,
    /// The poll's state after the step.
    state: Phase,
    /// The poll's round number after the step.
    round: i64,
    /// The reason for going back to an earlier state, or for cancelling.
    reason: Option<String>,
    /// The reason for shortening a legal period. If several were shortened, each has its own line
    /// with the period's Chinese name.
    override_reason: Option<String>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        publish_roll: Access::community(Permission::Conduct),
        open_nomination: Access::community(Permission::Conduct),
        open_voting: Access::community(Permission::Conduct),
        announce_meeting: Access::community(Permission::Conduct),
        go_back: Access::community(Permission::Conduct),
        cancel_poll: Access::community(Permission::Conduct),
        publish_result: Access::community(Permission::Conduct),
        publish_result_before_answers: Access::community(Permission::Conduct),
        make_final: Access::community(Permission::Conduct),
        file_poll: Access::community(Permission::Conduct),
    });
}

pub(super) fn to_step_page(steps: Vec<Step>, limit: i64) -> Page<StepView> {
    Page::new(steps, limit, |step| [step.seq.to_string()], StepView::from)
}

/// Publish a version of the roll (名册公示).
///
/// A corrected version replaces the earlier one and restarts the publication period. Only the chair
/// may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/publish-roll")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Published", Poll, headers("ETag"))]
fn publish_roll(call: StaffCall, body: Body<PublishRollBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(polls::publish_roll(ctx, access, poll, &body.read()?.roll_version)?)
    })
}

/// Announce the meeting (会议公告).
///
/// After this, the roll, the questions and the rules can no longer be changed. Only the chair may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/announce")]
#[operation_id = "announce"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn announce_meeting(call: StaffCall, body: Body<Announcement>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        let Announcement { opens, closes, keep_roll, override_reason, override_reasons } =
            body.read()?;
        let meeting = parse_meeting(&opens, &closes)?;

        let reasons = merge_reasons(override_reason, override_reasons);
        Ok(polls::announce(ctx, access, poll, meeting, keep_roll.as_ref(), reasons)?)
    })
}

/// Open the nomination period (报名).
///
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/open-nomination")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn open_nomination(call: StaffCall, body: Body<AdvanceBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(polls::open_nomination(ctx, access, poll, body.read()?.into())?)
    })
}

/// Open voting manually (投票开始).
///
/// Voting begins automatically at the announced time if the meeting notice was posted at all its
/// places for the whole period. If not, the chair (and nobody else) can open it with a reason in
/// `override_reasons.notice`. Before the announced time, the poll then stays `announced` and voting
/// runs as scheduled. After that time, voting begins immediately. If fewer days remain than the
/// rules require, a reason in `override_reasons.vote_window` is needed too.
///
/// If the ballots of a paper-only poll were issued for boxes, this also works after the announced
/// end. Voting is then recorded as having begun when the ballots could first be cast, and the poll
/// becomes `closed`, so that its boxes can be counted.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/open")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn open_voting(call: StaffCall, body: Body<AdvanceBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(schedule::open_voting(ctx, access, poll, body.read()?.into())?)
    })
}

/// Return a poll to an earlier state.
///
/// Only the chair may do this, until the meeting is announced. Publishing a list again restarts its
/// full publication period.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/go-back")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn go_back(call: StaffCall, body: Body<GoBackBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        let GoBackBody { to, reason } = body.read()?;
        Ok(polls::go_back(ctx, access, poll, to.into(), &reason)?)
    })
}

/// Cancel a poll.
///
/// This is possible until the poll is counted. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/cancel")]
#[operation_id = "cancel"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Cancelled", Poll, headers("ETag"))]
fn cancel_poll(call: StaffCall, body: Body<Cancellation>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(polls::cancel(ctx, access, poll, &body.read()?.reason)?)
    })
}

/// Publish the result (结果公示).
///
/// This starts the objection period, after which the result becomes final automatically. The
/// request is refused while an objection is unanswered. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/publish-result")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Published", Poll, headers("ETag"))]
fn publish_result(call: StaffCall) -> PendingAnswer {
    change_poll(call, NO_BODY, move |ctx, access, poll| {
        Ok(polls::publish_result(ctx, access, poll, None)?)
    })
}

/// Publish the result although some objections are unanswered.
///
/// Works like `publish-result`, but also publishes the reason and the number of missing answers.
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/publish-result-before-answers")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Published", Poll, headers("ETag"))]
fn publish_result_before_answers(call: StaffCall, body: Body<EarlyResultBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(polls::publish_result(ctx, access, poll, Some(&body.read()?.reason))?)
    })
}

/// Make the result final (生效).
///
/// This is needed if the rule set has no holiday calendar for the year, because the result then
/// cannot become final automatically. If a reason is given, it can also make the result final
/// early. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/make-final")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Final", Poll, headers("ETag"))]
fn make_final(call: StaffCall, body: Body<AdvanceBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(finality::make_final(ctx, access, poll, body.read()?.into())?)
    })
}

/// Record that the result was filed with the authority (备案).
///
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/file")]
#[operation_id = "file"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Filed", Poll, headers("ETag"))]
fn file_poll(call: StaffCall) -> PendingAnswer {
    change_poll(call, NO_BODY, move |ctx, access, poll| {
        Ok(filing::record_filing(ctx, access, poll)?)
    })
}
