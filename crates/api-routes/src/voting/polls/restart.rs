//! Creates a new poll from one that was cancelled, or has left questions undecided.

use serde::Deserialize;
use yepiao_api::http::reply;
use yepiao_api::views::polls::{Poll, poll_reply};
use yepiao_api::{
    Call, NO_BODY, PathParams, PendingAnswer, PollPath, QueryParams, Router, add_routes,
};
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::voting::{polls, restart};

#[derive(Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
struct RestartQuery {
    /// Whether to add a number to a title that owners have seen, so that the notice of the
    /// cancellation cannot be taken for the new poll's.
    new_title: Option<bool>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, begin_again);
}

/// Restart a cancelled poll, or ask again what a poll left undecided.
///
/// Creates a draft with the same texts, questions, rules and contact, and all nominations that were
/// neither rejected nor withdrawn. The community's roll is published again, and all periods
/// restart. Only the chair may do this.
///
/// After a published result, the draft has only the undecided questions, always a title of its own,
/// and the arrangements that any next vote takes over. The road's `can_repeat` says whether there
/// are such questions, and no later poll asks them.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/begin-again",
    tag = "polls",
    operation_id = "begin_again",
    params(PollPath, RestartQuery),
    responses((
        status = 201,
        description = "A draft",
        body = Poll,
        headers(("Location" = String), ("ETag" = String))
    ))
)]
fn begin_again(
    call: Call,
    path: PathParams<PollPath>,
    query: QueryParams<RestartQuery>,
) -> PendingAnswer {
    call.write_signed_in(NO_BODY, move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Conduct)?;
        polls::load(ctx, &access, &path.poll)?;
        let last = polls::lock(ctx, &access, &path.poll)?;
        let poll = restart::restart(ctx, &access, &last, query.new_title == Some(true))?;
        let location = format!("/api/v1/communities/{}/polls/{}", path.community, poll.row.id);
        Ok(reply::with_header(poll_reply(201, &poll)?, "Location", location))
    })
}
