//! The second review of a claim that was confirmed after a poll's roll was frozen.

use yepiao_flows::voting::balloting::late_owners;
use yepiao_server::prelude::*;
use yepiao_server::views::claims::SecondVerdict;

use crate::owners::claims::review::ClaimPath;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        review_late_owner: Access::community(Permission::DecideClaims),
    });
}

/// The second reviewer's decision.
#[request]
struct NewSecondReview {
    /// Whether the claimant may vote.
    verdict: SecondVerdict,
}

/// Decide whether an owner who registered after the announcement may vote.
///
/// The caller must be the chair or a member, and not the person who confirmed the claim. An approval
/// is published in the poll's `late_owners`, and changes no weight.
#[route(POST, "/api/v1/communities/{community}/claims/{claim}/second-review")]
#[responds(204, "Recorded")]
fn review_late_owner(
    call: StaffCall,
    path: PathParams<ClaimPath>,
    body: Body<NewSecondReview>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        late_owners::review_claim(ctx, access, &path.claim, body.read()?.verdict.into())?;
        Ok(reply::no_content())
    })
}
