//! The accounts of a community that its supervisors should ask about.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, to_rfc3339};
use yepiao_flows::Right;
use yepiao_flows::accounts::{access, warnings};

/// Who is behind the tasks `many_looks` and `accounts_outlived`.
#[derive(Serialize, ToSchema)]
struct AccountWarnings {
    /// Those who looked at phone numbers 30 times within 24 hours, in the last seven days. The
    /// caller is left out.
    many_looks: Vec<ManyLooks>,
    /// The names of the chairs and members whose term has ended.
    outlived: Vec<String>,
}

/// Somebody who looked at many people's data.
#[derive(Serialize, ToSchema)]
struct ManyLooks {
    name: String,
    /// Their looks in the last seven days.
    count: i64,
    /// When the 24 hours began.
    #[schema(format = DateTime)]
    began_at: String,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, show_account_warnings);
}

/// Get the accounts that looked at many people's data, or that outlived their term.
///
/// Only supervisors may do this.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/account-warnings",
    tag = "staff",
    params(CommunityPath),
    responses((status = 200, description = "The accounts", body = AccountWarnings))
)]
fn show_account_warnings(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        let warnings::Warnings { many_looks, outlived } = warnings::load(ctx, &access)?;
        let to_view = |looks: warnings::ManyLooks| ManyLooks {
            name: looks.name,
            count: looks.count,
            began_at: to_rfc3339(looks.began_at),
        };
        reply::json(
            200,
            &AccountWarnings {
                many_looks: many_looks.into_iter().map(to_view).collect(),
                outlived,
            },
        )
    })
}
