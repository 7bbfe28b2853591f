//! Re-votes (再次表决) after a tie, and run-offs (第二轮表决) after an undecided choice.

use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::results::ties;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::{Poll, poll_reply};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        create_revote: Access::community(Permission::Conduct),
        create_run_off: Access::community(Permission::Conduct),
    });
}

/// Create a re-vote between tied candidates.
///
/// This is possible once a result with a tie for seats is published, if the rule set allows
/// re-votes. The re-vote starts as a draft and follows the usual steps, but nobody else can be
/// nominated. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/revote")]
#[operation_id = "begin_revote"]
#[responds(201, "Started", Poll, headers("ETag"))]
fn create_revote(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        polls::load(ctx, access, &path.poll)?;
        let tied_poll = polls::lock(ctx, access, &path.poll)?;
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
fn create_run_off(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        polls::load(ctx, access, &path.poll)?;
        let first_round = polls::lock(ctx, access, &path.poll)?;
        poll_reply(201, &ties::create_run_off(ctx, access, &first_round)?)
    })
}
