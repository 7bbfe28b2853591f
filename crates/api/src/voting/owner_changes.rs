//! The second review of changes of owners that were made after a poll's roll was frozen.

use yepiao_flows::voting::balloting::late_owners::{self, WaitingChange};
use yepiao_server::prelude::*;
use yepiao_server::views::claims::{SecondReview, SecondVerdict};

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        list_owner_changes: Access::community(Permission::SeeClaims),
        review_owner_change: Access::community(Permission::DecideClaims),
    });
}

/// The changes of owners that wait for a second person.
#[response]
struct OwnerChanges {
    /// The oldest 20.
    changes: Vec<OwnerChange>,
}

/// A change to the names on one unit.
#[response]
struct OwnerChange {
    id: String,
    unit: Address,
    /// The name of the staff member who changed the roll.
    entered_by: String,
    /// The number of the claim that holds the owner's documents.
    claim_number: Option<String>,
    review: SecondReview,
}

/// The second person's decision on a change of owners.
#[request]
struct OwnerChangeReview {
    /// The change's id.
    #[schema(max_length = 80)]
    change: LateOwnerId,
    verdict: SecondVerdict,
}

/// List the changes of owners that wait for approval.
///
/// After the announcement, every claim, correction or import that changes a unit's names creates
/// one. The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/owner-changes/look")]
#[responds(200, "The waiting changes", OwnerChanges)]
fn list_owner_changes(call: StaffCall) -> PendingAnswer {
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let to_view = |waiting: WaitingChange| OwnerChange {
            review: SecondReview::new(&waiting.change, &access.caller().account),
            unit: waiting.change.row.address().into(),
            id: waiting.change.row.id.into(),
            entered_by: waiting.entered_by,
            claim_number: waiting.claim_number,
        };
        let waiting = late_owners::list_waiting(ctx, access, &poll)?;
        reply::json(200, &OwnerChanges { changes: waiting.into_iter().map(to_view).collect() })
    })
}

/// Decide whether a change of owners applies to a poll.
///
/// The caller must be the chair or a member, and not the person who changed the roll. An approval
/// is published in the poll's `late_owners`. It changes neither weights nor ballots already cast.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/owner-changes/review")]
#[responds(204, "Recorded")]
fn review_owner_change(call: StaffCall, body: Body<OwnerChangeReview>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let OwnerChangeReview { change, verdict } = body.read()?;

        late_owners::review_change(ctx, access, &poll, &change, verdict.into())?;
        Ok(reply::no_content())
    })
}
