//! The staff of a community: inviting them, assigning buildings, removing roles, and contact data.

use yepiao_flows::accounts::roles::{Permission, Role};
use yepiao_flows::accounts::{invite, staff};
use yepiao_flows::base::fields;
use yepiao_flows::voting::balloting::team;
use yepiao_server::http::paths::{AccountPath, InvitationPath};
use yepiao_server::http::staff_sms;
use yepiao_server::prelude::*;
use yepiao_server::views::invitations::{Invitation, Link};
use yepiao_store::TextEnum;
use yepiao_store::accounts::invitation::Grant;
use yepiao_store::accounts::membership::{Membership, StaffRow};

/// Path parameters of a staff member's role.
#[path_params]
struct RolePath {
    /// The account's id.
    account: AccountId,
    /// The role's name.
    role: String,
}

impl RolePath {
    fn role(&self) -> Result<Role, Error> {
        Role::parse(&self.role).ok_or(Error::NotFound)
    }
}

/// A staff member's account with one of their roles.
#[response]
struct StaffMember {
    /// The account's id.
    account: String,
    login: String,
    name: String,
    role: Role,
    /// The buildings assigned to a canvasser.
    buildings: Vec<String>,
    /// Whether the person works for the property management company.
    property_staff: bool,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
}

/// A staff member's role after an update.
#[response(as = RoleHeld)]
struct RoleView {
    /// The account's id.
    account: String,
    role: Role,
    /// The buildings assigned to a canvasser.
    buildings: Vec<String>,
}

/// An invitation to a role.
#[request]
struct NewInvitation {
    /// The role. Operators can invite a `chair` or `supervisor`. The chair can invite a `member`,
    /// `teller`, `canvasser` or `auditor`, or a `property_company` employee, who sees only the
    /// issues assigned to the company. Office staff can invite a `chair`, unless the community has
    /// a functioning committee.
    #[schema(example = "canvasser")]
    role: String,
    /// The buildings to assign if the role is `canvasser`.
    #[serde(default)]
    #[schema(max_items = 200)]
    buildings: Vec<String>,
    /// Whether the person works for the property management company.
    #[serde(default)]
    property_staff: bool,
    /// The invited person's name. It is only a label: anyone who has the link can use it under any
    /// name.
    #[schema(max_length = 40)]
    name: Option<String>,
    /// A poll that is not counted yet, if the role is `canvasser`. Accepting the link then also
    /// appoints the canvasser for it, so only the chair may set this.
    poll: Option<PollId>,
}

/// The buildings assigned to a canvasser.
#[request]
struct Assignment {
    #[schema(max_items = 200)]
    buildings: Vec<String>,
}

/// The reason for viewing somebody's phone number.
#[request]
struct Purpose {
    /// Why the number is needed: `call`, `slips`, `meeting` or `complaint`.
    #[schema(example = "call")]
    purpose: String,
}

/// A staff member's contact data.
#[response]
struct Contact {
    /// The phone number. Missing if the person did not provide one.
    phone: Option<String>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "staff", {
        list_staff: Access::community(Permission::SeeStaff).read_only(),
        assign_buildings: Access::community(Permission::Staff),
        remove_role: Access::community(Permission::Staff),
        show_phone: Access::community(Permission::SeeContacts),
        create_reset_link: Access::community(Permission::Staff),
        create_invitation: Access::community(Permission::Invite),
        list_invitations: Access::community(Permission::Invite),
        withdraw_invitation: Access::community(Permission::Invite),
    });
}

fn role_view(row: &Membership) -> Result<RoleView, Error> {
    let buildings = staff::parse_buildings(&row.buildings)?;
    Ok(RoleView { account: row.account_id.to_string(), role: row.role, buildings })
}

/// List the staff.
///
/// Canvassers may not use this endpoint.
#[route(GET, "/api/v1/communities/{community}/staff")]
#[operation_id = "list"]
#[responds(200, "A page, ordered by account and role", Page<StaffMember>)]
fn list_staff(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [account, role]) = page.parse()?;
        let records = staff::page(ctx, access, &account, &role, limit)?;

        let to_item = |row: StaffRow| StaffMember {
            account: row.membership.account_id.into(),
            login: row.login,
            name: row.name,
            role: row.membership.role,
            buildings: staff::parse_buildings(&row.membership.buildings).unwrap_or_default(),
            property_staff: row.membership.property_staff,
            version: row.membership.version,
        };
        let key = |row: &StaffRow| {
            [row.membership.account_id.to_string(), row.membership.role.as_str().to_owned()]
        };
        reply::json(200, &Page::new(records, limit, key, to_item))
    })
}

/// Assign buildings to a canvasser.
///
/// Replaces the buildings assigned earlier. Only the chair may do this.
#[route(PUT, "/api/v1/communities/{community}/staff/{account}/roles/{role}/buildings")]
#[operation_id = "assign"]
#[header("If-Match", "The latest version, in quotation marks")]
#[responds(200, "Assigned", RoleView, headers("ETag"))]
fn assign_buildings(
    call: StaffCall,
    path: PathParams<RolePath>,
    body: Body<Assignment>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let row = staff::find_membership(ctx, access, &path.account, path.role()?)?;
        let version = version?;
        let buildings = body.read()?.buildings;
        let row =
            staff::assign_buildings(ctx, access, &row.account_id, row.role, version, &buildings)?;
        Ok(reply::with_version(reply::json(200, &role_view(&row)?)?, row.version))
    })
}

/// Remove a role.
///
/// This takes effect immediately. The caller must be allowed to grant the role.
#[route(DELETE, "/api/v1/communities/{community}/staff/{account}/roles/{role}")]
#[operation_id = "remove"]
#[header("If-Match", "The latest version, in quotation marks")]
#[responds(204, "Removed")]
fn remove_role(call: StaffCall, path: PathParams<RolePath>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(NO_BODY, move |ctx, access| {
        staff::find_membership(ctx, access, &path.account, path.role()?)?;
        staff::remove(ctx, access, &path.account, path.role()?, version?)?;
        Ok(reply::no_content())
    })
}

/// Get a staff member's phone number.
///
/// The request and its purpose are recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/staff/{account}/contact")]
#[operation_id = "contact"]
#[responds(200, "The phone number", Contact)]
fn show_phone(
    call: StaffCall,
    path: PathParams<AccountPath>,
    body: Body<Purpose>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let phone = staff::read_phone(ctx, access, &path.account, &body.read()?.purpose)?;
        reply::json(200, &Contact { phone: phone.map(|phone| phone.to_string()) })
    })
}

/// Create a password reset link for a staff member.
///
/// The caller must be allowed to grant every role that the account has. The account holder is
/// notified by SMS.
#[route(POST, "/api/v1/communities/{community}/staff/{account}/reset")]
#[operation_id = "reset"]
#[responds(201, "The link", Link)]
async fn create_reset_link(call: StaffCall, path: PathParams<AccountPath>) -> Answer {
    let service = call.shared_service();
    let account = path.account.clone();
    let link = call.write_reply(NO_BODY, move |ctx, access| {
        reply::json(201, &Link::new(&service, invite::create_reset(ctx, access, &path.account)?))
    });
    staff_sms::send_reset_link(&call, link.await?, account).await
}

/// Invite somebody to take a role.
///
/// An operator who is also the chair can accept the link with their own account through
/// `POST /api/v1/invitations/join`.
#[route(POST, "/api/v1/communities/{community}/invitations")]
#[operation_id = "invite_somebody"]
#[responds(201, "The link", Link)]
fn create_invitation(call: StaffCall, body: Body<NewInvitation>) -> PendingAnswer {
    let service = call.shared_service();
    call.write(body.raw_bytes(), move |ctx, access| {
        let NewInvitation { role, buildings, property_staff, name, poll } = body.read()?;

        let invitation = if Grant::parse(&role) == Some(Grant::PropertyCompany) && poll.is_none() {
            invite::create_for_company(ctx, access, &buildings, name)?
        } else {
            let role = fields::parse_enum("role", &role)?;
            let offer = invite::RoleOffer { role, buildings, property_staff, name };
            match poll {
                Some(poll) => team::invite_canvasser(ctx, access, &poll, offer)?,
                None => invite::create_for_role(ctx, access, offer)?,
            }
        };
        reply::json(201, &Link::new(&service, invitation))
    })
}

/// List invitations, without their links.
#[route(GET, "/api/v1/communities/{community}/invitations")]
#[operation_id = "invitations"]
#[responds(200, "A page, oldest first", Page<Invitation>)]
fn list_invitations(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;
        let records = invite::page(ctx, access, &after, limit)?;
        let page = Page::new(
            records,
            limit,
            |row| [row.id.to_string()],
            |row| Invitation::new(row, ctx.now),
        );
        reply::json(200, &page)
    })
}

/// Withdraw an unused invitation.
#[route(DELETE, "/api/v1/communities/{community}/invitations/{invitation}")]
#[operation_id = "withdraw"]
#[responds(204, "Withdrawn")]
fn withdraw_invitation(call: StaffCall, path: PathParams<InvitationPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        invite::withdraw(ctx, access, &path.invitation)?;
        Ok(reply::no_content())
    })
}
