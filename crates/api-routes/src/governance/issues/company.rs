//! The property company's accounts. They are invited like staff, with the role `property_company`.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{
    Call, CommunityPath, NO_BODY, Page, PageQuery, PathParams, PendingAnswer, QueryParams, Router,
    add_routes,
};
use yepiao_flows::Permission;
use yepiao_flows::accounts::access;
use yepiao_flows::governance::issues::company;
use yepiao_store::accounts::company_staff::CompanyAccount;
use yepiao_store::ids::{AccountId, CommunityId};

/// Path parameters of an account of the property company.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct CompanyAccountPath {
    /// The community's id.
    #[param(value_type = String)]
    community: CommunityId,
    /// The account's id.
    #[param(value_type = String)]
    account: AccountId,
}

/// An account of an employee of the property company.
#[derive(Serialize, ToSchema)]
struct CompanyStaffMember {
    /// The account's id.
    account: String,
    login: String,
    name: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, list_company_staff, remove_company_staff);
}

/// List the property company's accounts.
///
/// Canvassers may not use this endpoint.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/company-staff",
    tag = "staff",
    params(CommunityPath, PageQuery),
    responses((
        status = 200,
        description = "A page, ordered by account",
        body = inline(Page<CompanyStaffMember>)
    ))
)]
fn list_company_staff(
    call: Call,
    path: PathParams<CommunityPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Permission::SeeStaff)?;
        let limit = page.fetch_limit()?;
        let [after] = page.after_key()?;
        let rows = company::list_accounts(ctx, &access, &after, limit)?;
        let to_item = |CompanyAccount { id, login, name }: CompanyAccount| CompanyStaffMember {
            account: id.into(),
            login,
            name,
        };
        reply::json(200, &Page::new(rows, limit, |row| [row.id.to_string()], to_item))
    })
}

/// Remove an account from the property company.
///
/// This takes effect immediately. Only the chair and operators may do this.
#[utoipa::path(
    delete,
    path = "/api/v1/communities/{community}/company-staff/{account}",
    tag = "staff",
    params(CompanyAccountPath),
    responses((status = 204, description = "Removed"))
)]
fn remove_company_staff(call: Call, path: PathParams<CompanyAccountPath>) -> PendingAnswer {
    call.write_signed_in(NO_BODY, move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Permission::Staff)?;
        company::remove_account(ctx, &access, &path.account)?;
        Ok(reply::no_content())
    })
}
