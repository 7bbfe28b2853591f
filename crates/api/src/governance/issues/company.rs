//! The property company's accounts. They are invited like staff, with the role `property_company`.

use yepiao_flows::governance::issues::company;
use yepiao_server::http::paths::AccountPath;
use yepiao_server::prelude::*;
use yepiao_store::accounts::company_staff::CompanyAccount;

/// An account of an employee of the property company.
#[convert(from = CompanyAccount)]
#[response]
struct CompanyStaffMember {
    /// The account's id.
    #[maps_to(id)]
    account: String,
    login: String,
    name: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "staff", {
        list_company_staff: Access::community(Permission::SeeStaff).read_only(),
        remove_company_staff: Access::community(Permission::Staff),
    });
}

/// List the property company's accounts.
///
/// Canvassers may not use this endpoint.
#[route(GET, "/api/v1/communities/{community}/company-staff")]
#[responds(200, "A page, ordered by account", Page<CompanyStaffMember>)]
fn list_company_staff(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;
        let rows = company::list_accounts(ctx, access, &after, limit)?;
        let page = Page::new(rows, limit, |row| [row.id.to_string()], CompanyStaffMember::from);
        reply::json(200, &page)
    })
}

/// Remove an account from the property company.
///
/// This takes effect immediately. Only the chair and operators may do this.
#[route(DELETE, "/api/v1/communities/{community}/company-staff/{account}")]
#[responds(204, "Removed")]
fn remove_company_staff(call: StaffCall, path: PathParams<AccountPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        company::remove_account(ctx, access, &path.account)?;
        Ok(reply::no_content())
    })
}
