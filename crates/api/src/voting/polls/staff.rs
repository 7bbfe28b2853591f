//! Tellers and canvassers of one poll.

use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_store::accounts::membership::Role;
use yepiao_store::base::cursor::StaffCursor;
use yepiao_store::voting::poll_staff::Appointment;

/// Path parameters of an account's role in a poll.
#[path_params]
struct StaffRolePath {
    /// The account's id.
    account: AccountId,
    /// `teller` or `canvasser`.
    role: String,
}

/// A teller or canvasser of a poll.
#[response(as = PollServing)]
struct PollStaffMember {
    /// The account's id.
    account: String,
    name: String,
    role: Role,
    /// The account that made the appointment.
    named_by: String,
    named_at: Rfc3339,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        list_staff: Access::community(Permission::SeeStaff).read_only(),
        appoint_member: Access::community(Permission::Conduct),
        dismiss_member: Access::community(Permission::Conduct),
    });
}

/// List the tellers (监票人、计票人) and canvassers (三长) of a poll.
///
/// Canvassers may not use this endpoint.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/staff")]
#[operation_id = "serving"]
#[responds(200, "A page, ordered by account and role", Page<PollStaffMember>)]
fn list_staff(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        let (limit, [account, role]) = page.parse()?;
        let records =
            polls::list_staff(ctx, &poll, StaffCursor { account: &account, role: &role }, limit)?;

        let key = |(row, _): &(Appointment, String)| {
            [row.account_id.to_string(), row.role.as_str().to_owned()]
        };
        let to_item = |(row, name): (Appointment, String)| PollStaffMember {
            account: row.account_id.into(),
            name,
            role: row.role,
            named_by: row.named_by.into(),
            named_at: to_rfc3339(row.named_at),
        };
        reply::json(200, &Page::new(records, limit, key, to_item))
    })
}

/// Appoint a teller or canvasser for a poll.
///
/// The person must be on the community's staff. Candidates of the poll and staff of the property
/// company are refused. Only the chair may do this. After the count, she can only add tellers during
/// a recount.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}")]
#[operation_id = "name"]
#[responds(204, "Appointed, or already held the role")]
fn appoint_member(call: StaffCall, path: PathParams<StaffRolePath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        polls::appoint(ctx, access, &poll, &path.account, &path.role)?;
        Ok(reply::no_content())
    })
}

/// Dismiss a teller or canvasser of a poll.
///
/// Only the chair may do this.
#[route(DELETE, "/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}")]
#[operation_id = "dismiss"]
#[responds(204, "Removed")]
fn dismiss_member(call: StaffCall, path: PathParams<StaffRolePath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        polls::dismiss(ctx, access, &poll, &path.account, &path.role)?;
        Ok(reply::no_content())
    })
}
