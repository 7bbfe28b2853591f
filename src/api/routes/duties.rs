//! Ticks on duties. The duties themselves are part of `/api/v1/work`.

use serde::Deserialize;

use crate::api::{Call, NO_BODY, PathParams, PendingAnswer, Router, add_routes, reply};
use crate::flows::{Right, access, duties};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, tick_duty, untick_duty);
}

/// Path parameters of a duty.
#[derive(Deserialize, utoipa::IntoParams)]
struct DutyPath {
    /// The community's id.
    community: String,
    /// The duty's `duty`, as `/api/v1/work` lists it.
    duty: String,
    /// The duty's `subject`.
    subject: String,
}

/// Tick a duty as done.
///
/// Only for an open duty with `takes_tick`. The committee and the supervisor each tick their own list.
#[utoipa::path(put, path = "/api/v1/communities/{community}/duties/{duty}/{subject}/tick",
    tag = "meetings", params(DutyPath), responses((status = 204, description = "Ticked")))]
fn tick_duty(call: Call, path: PathParams<DutyPath>) -> PendingAnswer {
    call.write_signed_in(NO_BODY, move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::SeeFiling)?;
        duties::tick(ctx, &access, &path.duty, &path.subject)?;
        Ok(reply::no_content())
    })
}

/// Take the tick of a duty back.
#[utoipa::path(delete, path = "/api/v1/communities/{community}/duties/{duty}/{subject}/tick",
    tag = "meetings", params(DutyPath), responses((status = 204, description = "Open again")))]
fn untick_duty(call: Call, path: PathParams<DutyPath>) -> PendingAnswer {
    call.write_signed_in(NO_BODY, move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::SeeFiling)?;
        duties::untick(ctx, &access, &path.duty, &path.subject)?;
        Ok(reply::no_content())
    })
}
