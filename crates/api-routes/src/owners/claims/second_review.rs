//! The second review of a claim to a flat whose owner was unknown when a poll's roll was frozen.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{Body, Call, PathParams, PendingAnswer, Router, add_routes};
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::voting::late_owners::{self, Verdict};
use yepiao_store::voting::late_owner::{LateOwner, LateOwnerState};

use crate::owners::claims::review::ClaimPath;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, review_late_owner);
}

/// Whether the claimant may vote in polls that were announced while the owner was unknown.
#[derive(Serialize, ToSchema)]
pub(super) struct SecondReview {
    /// The claimant can vote once this is `approved`.
    state: LateOwnerState,
    /// Whether the caller confirmed the claim, and therefore cannot review it.
    is_confirmed_by_caller: bool,
}

impl SecondReview {
    pub(super) fn new(row: &LateOwner, caller: &str) -> Self {
        Self { state: row.state, is_confirmed_by_caller: row.confirmed_by == caller }
    }
}

/// The second reviewer's decision.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewSecondReview {
    /// Whether the claimant may vote.
    verdict: SecondVerdict,
}

/// `approve` lets the claimant vote. `decline` raises an objection in their name.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum SecondVerdict {
    Approve,
    Decline,
}

/// Decide whether an owner who registered after the announcement may vote.
///
/// This applies to a confirmed claim with a title document, if the flat's owner is unknown on the
/// poll's roll. The caller must be the chair or a member, and not the person who confirmed the
/// claim. An approval is published in the poll's `late_owners`, and changes no weight.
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
        let access = access::authorize(ctx, caller, &path.community, Right::DecideClaims)?;
        let verdict = match body.read()?.verdict {
            SecondVerdict::Approve => Verdict::Approve,
            SecondVerdict::Decline => Verdict::Decline,
        };

        late_owners::review(ctx, &access, &path.claim, verdict)?;
        Ok(reply::no_content())
    })
}
