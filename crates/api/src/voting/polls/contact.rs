//! The contact person whom owners can ask for help during a poll.

use yepiao_flows::accounts::roles::Permission;
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::{Poll, PollContact, poll_reply};

use crate::voting::polls::lock_for_update;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        set_contact: Access::community(Permission::Prepare),
    });
}

/// Set the contact person whom owners can ask for help.
///
/// Web pages show the change at once, but slips only if they are printed afterwards. Only the chair
/// and members may do this.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/contact")]
#[operation_id = "set"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Changed", Poll, headers("ETag"))]
fn set_contact(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<PollContact>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut poll = lock_for_update(ctx, access, &path, version)?;
        polls::set_contact(ctx, access, &mut poll, body.read()?.into())?;
        poll_reply(200, &poll)
    })
}
