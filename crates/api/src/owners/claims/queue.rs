//! The reviewers' queue.

use yepiao_flows::voting::balloting::enrolments::queue::{self, Entry, Part};
use yepiao_server::prelude::*;
use yepiao_server::views::voters::Claim;
use yepiao_store::owners::enrolment::Way;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        show_queue: Access::community(Permission::ReviewClaims).read_only(),
    });
}

/// A claim in the queue, without personal data.
#[convert(from = Entry)]
#[response]
struct QueueEntry {
    #[maps_to(standing.claim)]
    claim: Claim,
    /// Missing if the claim enrols no phone.
    #[maps_to(standing.enrolment.way)]
    way: Option<Way>,
    waits_since: Rfc3339,
    due_at: Rfc3339,
    /// Whether the roll has the claimant's name for this flat.
    is_listed: bool,
    /// Whether another phone is enrolled for this flat.
    is_repeat: bool,
    #[maps_to(standing.count_live_approvals())]
    live_approvals: usize,
}

/// The oldest 200 claims of one kind.
#[convert(from = Part)]
#[response]
struct QueuePart {
    #[maps_to(entries)]
    items: Vec<QueueEntry>,
    count: usize,
}

/// The photos that are waiting, but that the caller may not review.
#[response]
struct PhotosForColleagues {
    count: usize,
    reason: BilingualText,
}

/// The claims that need staff.
#[response]
struct ClaimQueue {
    /// These have a photo or documents to review. A photo returns here if its approver has since
    /// handled the owner's slip or become a candidate.
    in_review: QueuePart,
    /// These owners are waiting for a check in person, by video or by phone.
    live_checks: QueuePart,
    /// A colleague can still approve these.
    rejected: QueuePart,
    enrolled_count: usize,
    for_colleagues: Option<PhotosForColleagues>,
}

/// Get the queue of claims, oldest first.
///
/// It leaves out the photos of owners whose slips you have handled.
#[route(GET, "/api/v1/communities/{community}/claim-queue")]
#[responds(200, "The queue", ClaimQueue)]
fn show_queue(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let queue = queue::load(ctx, access)?;
        let for_colleagues = queue.for_colleagues.map(|(count, refusal)| PhotosForColleagues {
            count,
            reason: refusal.describe().text.into(),
        });

        let view = ClaimQueue {
            in_review: queue.in_review.into(),
            live_checks: queue.live_checks.into(),
            rejected: queue.rejected.into(),
            enrolled_count: queue.enrolled_count,
            for_colleagues,
        };
        reply::json(200, &view)
    })
}
