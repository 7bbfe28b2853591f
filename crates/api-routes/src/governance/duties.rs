//! Routes that mark a legal duty as done (a tick) or remove the mark. `/api/v1/work` lists the
//! duties.

use serde::Deserialize;
use yepiao_api::http::reply;
use yepiao_api::{Call, NO_BODY, PathParams, PendingAnswer, Router, add_routes};
use yepiao_flows::Permission;
use yepiao_flows::accounts::access;
use yepiao_flows::governance::duties;
use yepiao_store::ids::CommunityId;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, tick_duty, untick_duty);
}

/// Path parameters of a duty.
#[derive(Deserialize, utoipa::IntoParams)]
struct DutyPath {
    /// The community's id.
    #[param(value_type = String)]
    community: CommunityId,
    /// The kind of duty: the field `duty` in `/api/v1/work`.
    duty: String,
    /// The field `subject` of the same duty in `/api/v1/work`.
    subject: String,
}

/// Mark a duty as done.
///
/// The duty must be open and have `takes_tick` set. The committee and the supervisor have separate
/// lists, and each marks only its own.
#[utoipa::path(
    put,
    path = "/api/v1/communities/{community}/duties/{duty}/{subject}/tick",
    tag = "meetings",
    params(DutyPath),
    responses((status = 204, description = "Marked as done"))
)]
fn tick_duty(call: Call, path: PathParams<DutyPath>) -> PendingAnswer {
    call.write_signed_in(NO_BODY, move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Permission::SeeFiling)?;
        duties::tick_duty(ctx, &access, &path.duty, &path.subject)?;
        Ok(reply::no_content())
    })
}

/// Mark a duty as not done.
#[utoipa::path(
    delete,
    path = "/api/v1/communities/{community}/duties/{duty}/{subject}/tick",
    tag = "meetings",
    params(DutyPath),
    responses((status = 204, description = "The duty is open again"))
)]
fn untick_duty(call: Call, path: PathParams<DutyPath>) -> PendingAnswer {
    call.write_signed_in(NO_BODY, move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Permission::SeeFiling)?;
        duties::untick_duty(ctx, &access, &path.duty, &path.subject)?;
        Ok(reply::no_content())
    })
}
