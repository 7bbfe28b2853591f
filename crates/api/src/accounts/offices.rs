//! Subdistrict offices (街道) and districts (区), their staff, and which communities belong to them.

use yepiao_flows::accounts::access::{Caller, OfficeAccess};
use yepiao_flows::accounts::invite;
use yepiao_flows::accounts::offices::{self, OfficeInput};
use yepiao_flows::base::fields;
use yepiao_server::http::paths::{AccountPath, InvitationPath};
use yepiao_server::http::staff_sms;
use yepiao_server::prelude::*;
use yepiao_server::views::invitations::{Invitation, Link};
use yepiao_server::views::offices::OfficeView;
use yepiao_store::accounts::office::{Office, OfficeAccount};

/// A new subdistrict office or district.
#[request]
struct NewOffice {
    /// `street` or `district`.
    #[schema(example = "street")]
    kind: String,
    #[schema(min_length = 1, max_length = 60, example = "湖滨街道")]
    name: String,
    /// The id of a subdistrict office's district.
    district: Option<OfficeId>,
    /// The address where owners can visit the office, up to 200 characters. It is shown to petition
    /// initiators.
    address: Option<String>,
}

/// An office's name, district and address.
#[request]
struct OfficeUpdate {
    #[schema(min_length = 1, max_length = 60)]
    name: String,
    /// The id of the district that a subdistrict office belongs to. If omitted, the office has no
    /// district.
    district: Option<OfficeId>,
    /// The address, up to 200 characters. Omit it to keep the current address, or send an empty
    /// string to remove it.
    address: Option<String>,
}

/// An office staff account.
#[convert(from = OfficeAccount)]
#[response]
struct OfficeStaffMember {
    /// The account's id.
    #[maps_to(id)]
    account: String,
    login: String,
    name: String,
}

/// An invitation to join an office's staff.
#[request]
struct NewOfficeInvitation {
    /// The invited person's name. It is only a label: anyone who has the link can use it under any
    /// name.
    #[schema(max_length = 40)]
    name: Option<String>,
}

/// The offices whose staff supervise a community.
#[response]
struct OfficesAbove {
    /// The community's subdistrict office, followed by that office's district. Empty if the
    /// community has no office.
    offices: Vec<OfficeView>,
}

/// The subdistrict office that a community belongs to.
#[request]
struct OfficeAssignment {
    /// The subdistrict office's id.
    office: OfficeId,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "offices", {
        list_offices: Access::account().read_only(),
        create_office: Access::operator(),
        show_office: Access::office().read_only(),
        update_office: Access::operator_in_office(),
        list_office_staff: Access::office().read_only(),
        remove_office_staff: Access::operator_in_office(),
        create_office_reset_link: Access::operator_in_office(),
        create_office_invitation: Access::operator_in_office(),
        list_office_invitations: Access::operator_in_office(),
        withdraw_office_invitation: Access::operator_in_office(),
        list_offices_above: Access::community(Permission::See).read_only(),
        assign_office: Access::operator_in_community(),
        leave_office: Access::operator_in_community(),
    });
}

fn office_reply(status: u16, office: &Office) -> Result<Reply> {
    Ok(reply::with_version(reply::json(status, &OfficeView::from(office))?, office.version))
}

/// List offices.
///
/// Returns the offices that the caller works for, and the subdistrict offices in the caller's
/// districts. Operators get all offices.
#[route(GET, "/api/v1/offices")]
#[responds(200, "A page, oldest first", Page<OfficeView>)]
fn list_offices(call: StaffCall<Caller>, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let (limit, [after]) = page.parse()?;
        let rows = offices::page(ctx, caller, &after, limit)?;
        let page = Page::new(rows, limit, |row| [row.id.to_string()], |row| OfficeView::from(&row));
        reply::json(200, &page)
    })
}

/// Create a subdistrict office or a district.
///
/// Only operators may do this.
#[route(POST, "/api/v1/offices")]
#[responds(201, "Created", OfficeView, headers("Location", "ETag"))]
fn create_office(call: StaffCall<Caller>, body: Body<NewOffice>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, caller| {
        let NewOffice { kind, name, district, address } = body.read()?;
        let kind = fields::parse_enum("kind", &kind)?;
        let office = offices::create(ctx, caller, kind, OfficeInput { name, district, address })?;
        let location = format!("/api/v1/offices/{}", office.id);
        Ok(reply::with_header(office_reply(201, &office)?, "Location", location))
    })
}

/// Get an office.
#[route(GET, "/api/v1/offices/{office}")]
#[responds(200, "The office", OfficeView, headers("ETag"))]
fn show_office(call: StaffCall<OfficeAccess>) -> PendingAnswer {
    call.query(move |_, access| office_reply(200, access.office()))
}

/// Change an office's name, district or address.
///
/// Only operators may do this.
#[route(PUT, "/api/v1/offices/{office}")]
#[header("If-Match", "The latest ETag")]
#[responds(200, "Changed", OfficeView, headers("ETag"))]
fn update_office(call: StaffCall<OfficeAccess>, body: Body<OfficeUpdate>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let version = version?;
        let OfficeUpdate { name, district, address } = body.read()?;
        let office =
            offices::update(ctx, access, version, OfficeInput { name, district, address })?;
        office_reply(200, &office)
    })
}

/// List an office's staff.
#[route(GET, "/api/v1/offices/{office}/staff")]
#[responds(200, "A page, ordered by account", Page<OfficeStaffMember>)]
fn list_office_staff(call: StaffCall<OfficeAccess>, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;
        let rows = offices::staff_page(ctx, access, &after, limit)?;
        let page = Page::new(rows, limit, |row| [row.id.to_string()], OfficeStaffMember::from);
        reply::json(200, &page)
    })
}

/// Remove an account from an office's staff.
///
/// This takes effect immediately in all its communities. Only operators may do this.
#[route(DELETE, "/api/v1/offices/{office}/staff/{account}")]
#[responds(204, "Removed")]
fn remove_office_staff(
    call: StaffCall<OfficeAccess>,
    path: PathParams<AccountPath>,
) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        offices::remove_staff(ctx, access, &path.account)?;
        Ok(reply::no_content())
    })
}

/// Create a password reset link for an office staff member.
///
/// Only operators may do this.
#[route(POST, "/api/v1/offices/{office}/staff/{account}/reset")]
#[responds(201, "The link", Link)]
async fn create_office_reset_link(
    call: StaffCall<OfficeAccess>,
    path: PathParams<AccountPath>,
) -> Answer {
    let service = call.shared_service();
    let account = path.account.clone();
    let link = call.write_reply(NO_BODY, move |ctx, access| {
        let reset = invite::create_office_reset(ctx, access, &path.account)?;
        reply::json(201, &Link::new(&service, reset))
    });
    staff_sms::send_reset_link(&call, link.await?, account).await
}

/// Invite somebody to join an office's staff.
///
/// They become a supervisor of all the office's communities, including those added later. Only
/// operators may do this.
#[route(POST, "/api/v1/offices/{office}/invitations")]
#[responds(201, "The link", Link)]
fn create_office_invitation(
    call: StaffCall<OfficeAccess>,
    body: Body<NewOfficeInvitation>,
) -> PendingAnswer {
    let service = call.shared_service();
    call.write(body.raw_bytes(), move |ctx, access| {
        let link = Link::new(&service, invite::create_for_office(ctx, access, body.read()?.name)?);
        reply::json(201, &link)
    })
}

/// List an office's invitations, without their links.
///
/// Only operators may do this.
#[route(GET, "/api/v1/offices/{office}/invitations")]
#[responds(200, "A page, oldest first", Page<Invitation>)]
fn list_office_invitations(
    call: StaffCall<OfficeAccess>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;
        let rows = invite::office_page(ctx, access, &after, limit)?;
        let page =
            Page::new(rows, limit, |row| [row.id.to_string()], |row| Invitation::new(row, ctx.now));
        reply::json(200, &page)
    })
}

/// Withdraw an office's unused invitation.
///
/// Only operators may do this.
#[route(DELETE, "/api/v1/offices/{office}/invitations/{invitation}")]
#[responds(204, "Withdrawn")]
fn withdraw_office_invitation(
    call: StaffCall<OfficeAccess>,
    path: PathParams<InvitationPath>,
) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        invite::withdraw_from_office(ctx, access, &path.invitation)?;
        Ok(reply::no_content())
    })
}

/// Get the offices whose staff supervise a community.
#[route(GET, "/api/v1/communities/{community}/office")]
#[responds(200, "The offices", OfficesAbove)]
fn list_offices_above(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let view = OfficesAbove {
            offices: offices::list_supervising_offices(ctx, access)?
                .iter()
                .map(OfficeView::from)
                .collect(),
        };
        reply::json(200, &view)
    })
}

/// Assign a community to a subdistrict office.
///
/// The staff of its earlier office lose their access immediately. Only operators may do this.
#[route(PUT, "/api/v1/communities/{community}/office")]
#[responds(204, "Changed")]
fn assign_office(call: StaffCall, body: Body<OfficeAssignment>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        offices::assign_community(ctx, access, Some(&body.read()?.office))?;
        Ok(reply::no_content())
    })
}

/// Remove a community from its subdistrict office.
///
/// Only operators may do this.
#[route(DELETE, "/api/v1/communities/{community}/office")]
#[responds(204, "It belongs to no office")]
fn leave_office(call: StaffCall) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        offices::assign_community(ctx, access, None)?;
        Ok(reply::no_content())
    })
}
