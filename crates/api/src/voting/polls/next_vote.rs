//! Creates a poll from an earlier one: the next vote with the same settings, a restart, a re-vote
//! (再次表决) after a tie, or a run-off (第二轮表决) after an undecided choice.

use yepiao_assembly::convener::Convener;
use yepiao_flows::accounts::access::{self, CommunityAccess};
use yepiao_flows::accounts::roles::Role;
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::results::{next_vote, restart, ties};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::{Poll, PollContact, poll_reply};

use crate::voting::polls::rules::CommunityRules;
use crate::voting::polls::{PollBody, draft_reply};

/// The settings that a new poll inherits from an earlier one.
#[response]
struct Handover {
    /// The title of the earlier poll.
    title: String,
    /// The suggested convener. This is the owners' committee while it is in office, the residents'
    /// committee once that term has ended, and otherwise the earlier poll's convener.
    convener: Convener,
    /// Missing if the community has no roll.
    roll: Option<HandoverRoll>,
    rules: CommunityRules,
    contact: Option<PollContact>,
    /// Where notices are posted.
    notice_places: Vec<String>,
    /// The tellers and canvassers who are appointed again. Empty unless the caller is a chair.
    staff: Vec<HandoverStaff>,
    /// The suggested trustees. They still have to be appointed again and generate new keys.
    trustees: Option<HandoverTrustees>,
    /// Whether the earlier poll's personal data has been erased, including its contact, notices and
    /// appointments.
    erased: bool,
}

/// The community's newest roll, compared with that of the earlier poll.
#[response]
struct HandoverRoll {
    /// The id of the newest version.
    version: String,
    /// The id of the version that the earlier poll used. Missing if it published none, or if that
    /// version was erased.
    since: Option<String>,
    /// The number of units that differ between the two versions.
    /// `…/roll/versions/{version}/changes?since=` lists them.
    changed_units: Option<usize>,
}

/// A teller or canvasser.
#[convert(from = next_vote::StaffMember)]
#[response]
struct HandoverStaff {
    account: String,
    name: String,
    role: Role,
}

/// The trustees of the earlier poll.
#[convert(from = next_vote::TrusteeProposal)]
#[response]
struct HandoverTrustees {
    names: Vec<String>,
    /// The number of trustees who were needed for the count.
    needed: usize,
}

impl Handover {
    fn new(last: &polls::Poll, handover: next_vote::Handover) -> Result<Self> {
        let to_roll = |roll: next_vote::CurrentRoll| {
            let (since, changed_units) = roll.changed_since.unzip();
            HandoverRoll {
                version: roll.version.into(),
                since: since.map(String::from),
                changed_units,
            }
        };

        Ok(Self {
            title: last.row.title.clone(),
            convener: handover.convener,
            roll: handover.roll.map(to_roll),
            rules: CommunityRules::new(&last.row.community_id, handover.rules)?,
            contact: last.contact.as_ref().map(PollContact::from),
            notice_places: handover.notice_places,
            staff: handover.staff.into_iter().map(HandoverStaff::from).collect(),
            trustees: handover.trustees.map(HandoverTrustees::from),
            erased: handover.is_erased,
        })
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        show_handover: Access::community(Permission::Prepare).read_only(),
        begin_next_vote: Access::community(Permission::Prepare),
        create_revote: Access::community(Permission::Conduct),
        create_run_off: Access::community(Permission::Conduct),
        restart_poll: Access::community(Permission::Conduct),
    });
}

/// Loads the earlier poll even if its personal data were erased.
fn load_last_poll(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    path: &PollPath,
) -> Result<polls::Poll> {
    let reader = access::authorize(ctx, access.caller(), &path.community, Permission::See)?;
    Ok(polls::load(ctx, &reader, &path.poll)?)
}

/// Get the settings that a new poll would inherit from this one.
///
/// Only the chair and members may do this.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/next")]
#[responds(200, "The inherited settings", Handover)]
fn show_handover(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let last = load_last_poll(ctx, access, &path)?;
        reply::json(200, &Handover::new(&last, next_vote::load_handover(ctx, access, &last)?)?)
    })
}

/// Create a poll with the same settings as this one.
///
/// The earlier poll may be in any state and does not change. Only the chair and members may do
/// this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/next")]
#[responds(201, "A draft", Poll, headers("Location", "ETag"))]
fn begin_next_vote(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<PollBody, LARGE_BODY_LIMIT>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let last = load_last_poll(ctx, access, &path)?;
        let poll = next_vote::begin(ctx, access, &last, body.read()?.into())?;
        draft_reply(&poll)
    })
}

/// Create a re-vote between tied candidates.
///
/// This is possible once a result with a tie for seats is published, if the rule set allows
/// re-votes. The re-vote starts as a draft and follows the usual steps, but nobody else can be
/// nominated. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/revote")]
#[operation_id = "begin_revote"]
#[responds(201, "Started", Poll, headers("ETag"))]
fn create_revote(call: StaffCall) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, tied_poll| {
        poll_reply(201, &ties::create_revote(ctx, access, &tied_poll)?)
    })
}

/// Create a run-off between the leading options.
///
/// This is possible once a published result includes a choice that ended with `no_decision`. The
/// run-off starts as a draft with the options listed in the certificate's `run_off` field, which
/// cannot be changed. It follows the usual steps, but cannot lead to another run-off. Only the
/// chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/run-off")]
#[responds(201, "A draft", Poll, headers("ETag"))]
fn create_run_off(call: StaffCall) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, first_round| {
        poll_reply(201, &ties::create_run_off(ctx, access, &first_round)?)
    })
}

/// Restart a cancelled poll, or hold a new vote on undecided questions.
///
/// Creates a draft with the same texts, questions, rules and contact, and all nominations that were
/// neither rejected nor withdrawn. The community's roll is published again, and all periods
/// restart. If owners have already seen the title, a number is appended to it. A re-vote starts
/// again with all of the tied candidates. Only the chair may do this.
///
/// If the result has been published, the draft contains only the undecided questions. It always
/// gets a new title, and inherits the same settings as a poll created with `…/next`. The timeline's
/// `can_repeat` field tells you whether there are undecided questions that no later poll covers.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/begin-again")]
#[operation_id = "begin_again"]
#[responds(201, "A draft", Poll, headers("Location", "ETag"))]
fn restart_poll(call: StaffCall) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, last| {
        let poll = restart::restart(ctx, access, &last)?;
        draft_reply(&poll)
    })
}
