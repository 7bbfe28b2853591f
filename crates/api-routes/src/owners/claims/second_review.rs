//! The second review of a claim that was confirmed after a poll's roll was frozen.

use serde::Deserialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::claims::SecondVerdict;
use yepiao_api::{Body, Call, PathParams, PendingAnswer, Router, add_routes};
use yepiao_flows::Permission;
use yepiao_flows::accounts::access;
use yepiao_flows::voting::late_owners;

use crate::owners::claims::review::ClaimPath;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, review_late_owner);
}

/// The second reviewer's decision.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewSecondReview {
    /// Whether the claimant may vote.
    verdict: SecondVerdict,
}

/// Decide whether an owner who registered after the announcement may vote.
///
/// The caller must be the chair or a member, and not the person who confirmed the claim. An approval
/// is published in the poll's `late_owners`, and changes no weight.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/claims/{claim}/second-review",
    tag = "claims",
    params(ClaimPath),
    request_body = NewSecondReview,
    responses((status = 204, description = "Recorded"))
)]
fn review_late_owner(
    call: Call,
    path: PathParams<ClaimPath>,
    body: Body<NewSecondReview>,
) -> PendingAnswer {
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Permission::DecideClaims)?;
        late_owners::review_claim(ctx, &access, &path.claim, body.read()?.verdict.into())?;
        Ok(reply::no_content())
    })
}
