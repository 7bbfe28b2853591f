//! The accounts that represent a community's property company (物业).

use crate::accounts::account::accounts;
use crate::base::prelude::*;

/// An account of the property company.
#[derive(Queryable)]
pub struct CompanyAccount {
    pub id: AccountId,
    pub login: String,
    pub name: String,
}

diesel::table! {
    company_staff (community_id, account_id) {
        community_id -> Text,
        account_id -> Text,
        granted_at -> BigInt,
    }
}

diesel::joinable!(company_staff -> accounts (account_id));
diesel::allow_tables_to_appear_in_same_query!(company_staff, accounts);

/// Returns `StoreError::Duplicate` if the account already represents this community's company.
pub fn add(
    conn: &mut Connection,
    community: &CommunityId,
    account: &AccountId,
    now: Timestamp,
) -> Result<()> {
    let row = (
        company_staff::community_id.eq(community),
        company_staff::account_id.eq(account),
        company_staff::granted_at.eq(now),
    );
    diesel::insert_into(company_staff::table).values(row).run(conn)
}

pub fn contains(
    conn: &mut Connection,
    community: &CommunityId,
    account: &AccountId,
) -> Result<bool> {
    Ok(company_staff::table.find((community, account)).count().get_result::<i64>(conn)? > 0)
}

/// Returns the ids of the communities in which the account represents the property company.
pub fn list_communities(conn: &mut Connection, account: &AccountId) -> Result<Vec<CommunityId>> {
    let rows = company_staff::table.filter(company_staff::account_id.eq(account));
    rows.order(company_staff::community_id).select(company_staff::community_id).load(conn)
}

/// A page of a community's company accounts, ordered by id.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<CompanyAccount>> {
    let rows = company_staff::table
        .inner_join(accounts::table)
        .filter(company_staff::community_id.eq(community))
        .filter(company_staff::account_id.gt(after))
        .order(company_staff::account_id)
        .limit(limit)
        .select((accounts::id, accounts::login, accounts::name));
    rows.load(conn)
}

/// Removes the account from the company's staff. Returns whether it was a member.
pub fn remove(conn: &mut Connection, community: &CommunityId, account: &AccountId) -> Result<bool> {
    Ok(diesel::delete(company_staff::table.find((community, account))).execute(conn)? == 1)
}
