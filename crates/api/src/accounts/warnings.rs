//! Warnings about staff accounts that a community's supervisors should review.

use yepiao_flows::accounts::warnings;
use yepiao_server::Callers;
use yepiao_server::prelude::*;

/// The accounts that triggered the tasks `many_looks` and `accounts_outlived`.
#[convert(from = warnings::Warnings)]
#[response]
struct AccountWarnings {
    /// Staff other than the caller who viewed phone numbers 30 times within 24 hours during the
    /// last seven days.
    many_looks: Vec<ManyLooks>,
    /// The names of the chairs and members whose term has ended.
    outlived: Vec<String>,
}

/// A staff member who viewed an unusual amount of personal data.
#[convert(from = warnings::ManyLooks)]
#[response]
struct ManyLooks {
    name: String,
    /// The number of times they viewed personal data in the last seven days.
    count: i64,
    /// The start of the 24-hour period that triggered the warning.
    began_at: Rfc3339,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "staff", {
        show_account_warnings: Access::community(Permission::See).described_as(Callers::Supervisors).read_only(),
    });
}

/// List accounts with frequent access to personal data or an expired term.
///
/// Only supervisors may do this.
#[route(GET, "/api/v1/communities/{community}/account-warnings")]
#[responds(200, "The accounts", AccountWarnings)]
fn show_account_warnings(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        reply::json(200, &AccountWarnings::from(warnings::load(ctx, access)?))
    })
}
