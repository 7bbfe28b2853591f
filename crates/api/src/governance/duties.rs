//! Routes that mark a legal duty as done (a tick) or remove the mark. `/api/v1/work` lists the
//! duties.

use yepiao_flows::governance::duties;
use yepiao_server::prelude::*;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "meetings", {
        tick_duty: Access::community(Permission::SeeFiling),
        untick_duty: Access::community(Permission::SeeFiling),
    });
}

/// Path parameters of a duty.
#[path_params]
struct DutyPath {
    /// The kind of duty: the field `duty` in `/api/v1/work`.
    duty: String,
    /// The field `subject` of the same duty in `/api/v1/work`.
    subject: String,
}

/// Mark a duty as done.
///
/// The duty must be open and have `takes_tick` set. The committee and the supervisor have separate
/// lists, and each marks only its own.
#[route(PUT, "/api/v1/communities/{community}/duties/{duty}/{subject}/tick")]
#[responds(204, "Marked as done")]
fn tick_duty(call: StaffCall, path: PathParams<DutyPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        duties::tick_duty(ctx, access, &path.duty, &path.subject)?;
        Ok(reply::no_content())
    })
}

/// Mark a duty as not done.
#[route(DELETE, "/api/v1/communities/{community}/duties/{duty}/{subject}/tick")]
#[responds(204, "The duty is open again")]
fn untick_duty(call: StaffCall, path: PathParams<DutyPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        duties::untick_duty(ctx, access, &path.duty, &path.subject)?;
        Ok(reply::no_content())
    })
}
