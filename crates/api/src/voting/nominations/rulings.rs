//! The chair's rulings on nominees who have died or no longer match the roll.

use yepiao_election::roll::UnitAddress;
use yepiao_flows::voting::convening::nominations::{self, RemovalCause};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::Unit;

use crate::voting::nominations::{Nomination, NominationPath, change_nomination};

/// A request to remove a nominee.
#[request]
struct NewNomineeRemoval {
    /// Either `died`, or the nomination's current `doubt`.
    cause: RemovalCause,
}

/// A nominee's entry on the latest roll.
#[request]
struct NomineeMatch {
    /// A flat that the nominee owns.
    unit: Unit,
    /// The name as the roll now spells it.
    #[schema(min_length = 1, max_length = 60)]
    name: Zeroizing<String>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "nominations", {
        remove_nominee: Access::community(Permission::Conduct),
        match_nominee: Access::community(Permission::Conduct),
    });
}

/// Remove a nominee before the announcement.
///
/// Use this if the nominee has died, or their nomination has a `doubt`. Only the chair may do this.
/// The nomination becomes `rejected`. A published list shows the removal immediately, and must be
/// published again. To undo a removal, reopen the review.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/remove")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The rejected nomination", Nomination, headers("ETag"))]
fn remove_nominee(
    call: StaffCall,
    path: PathParams<NominationPath>,
    body: Body<NewNomineeRemoval>,
) -> PendingAnswer {
    change_nomination(call, path, body.raw_bytes(), move |ctx, access, target| {
        let NewNomineeRemoval { cause } = body.read()?;
        Ok(nominations::remove_nominee(ctx, access, target, cause)?)
    })
}

/// Match a nominee to their entry on the roll.
///
/// Use this if the nomination's `doubt` is `not_on_roll`, but the nominee is still an owner. The
/// entry must have a similar name in the same flat, or the same name in another flat, and must not
/// have a different ID number. Only the chair may do this. The reviews stay valid.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/match")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The updated nomination", Nomination, headers("ETag"))]
fn match_nominee(
    call: StaffCall,
    path: PathParams<NominationPath>,
    body: Body<NomineeMatch>,
) -> PendingAnswer {
    change_nomination(call, path, body.raw_bytes(), move |ctx, access, target| {
        let NomineeMatch { unit, name } = body.read()?;
        let address: UnitAddress = unit.into();
        Ok(nominations::match_nominee(ctx, access, target, &address, name.as_str())?)
    })
}
