//! Creates a new poll from one that was cancelled, or has left questions undecided.

use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::results::restart;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::{Poll, poll_reply};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        restart_poll: Access::community(Permission::Conduct),
    });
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
fn restart_poll(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        polls::load(ctx, access, &path.poll)?;
        let last = polls::lock(ctx, access, &path.poll)?;

        let poll = restart::restart(ctx, access, &last)?;
        let location = format!("/api/v1/communities/{}/polls/{}", path.community, poll.row.id);
        Ok(reply::with_header(poll_reply(201, &poll)?, "Location", location))
    })
}
