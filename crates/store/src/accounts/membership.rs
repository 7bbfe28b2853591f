//! The roles of accounts in communities.

use yepiao_assembly::role::Role as Office;

use crate::accounts::account::accounts;
use crate::base::cursor::StaffCursor;
use crate::base::prelude::*;
use crate::plus_one;

column_enum! {
    #[derive(PartialOrd, Ord)]
    pub enum Role {
        /// 组长: leads the preparatory group and is responsible for its work.
        Chair,
        /// 成员: member of the preparatory group.
        Member,
        /// 街道/社区: the supervising authority. It may see nearly all data.
        Supervisor,
        /// 监票/计票: a teller, who observes the voting and counts paper ballots.
        Teller,
        /// 三长: delivers slips in the assigned buildings.
        Canvasser,
        /// 审计人: sees everything except personal data.
        Auditor,
    }
}

impl Role {
    /// The [`Office`] that this role has in a poll.
    pub const fn office(self) -> Office {
        match self {
            Self::Chair => Office::Chair,
            Self::Member => Office::Member,
            Self::Supervisor => Office::Supervisor,
            Self::Teller => Office::Teller,
            Self::Canvasser => Office::Canvasser,
            Self::Auditor => Office::Auditor,
        }
    }
}

table! {
    /// One role of one account in one community.
    pub struct Membership in memberships (community_id, account_id, role) {
        pub community_id: CommunityId,
        pub account_id: AccountId,
        pub role: Role,
        /// Row version, incremented on every update.
        pub version: i64,
        /// The names of the buildings assigned to a canvasser, as a JSON array.
        pub buildings: String,
        /// Whether the person works for the property management company.
        pub property_staff: bool,
        /// The account that granted the role; `None` if it was granted on the command line.
        pub granted_by: Option<AccountId>,
        pub granted_at: Timestamp,
    }
}

/// A row of the staff list.
#[derive(Queryable)]
pub struct StaffRow {
    pub membership: Membership,
    pub login: String,
    pub name: String,
}

diesel::joinable!(memberships -> accounts (account_id));
diesel::allow_tables_to_appear_in_same_query!(memberships, accounts);

/// Inserts a membership. Returns `StoreError::Duplicate` if the account already has this role.
pub fn add(conn: &mut Connection, membership: &Membership) -> Result<()> {
    diesel::insert_into(memberships::table).values(membership).run(conn)
}

pub fn list_by_account(conn: &mut Connection, account: &AccountId) -> Result<Vec<Membership>> {
    let rows = memberships::table.filter(memberships::account_id.eq(account));
    rows.order((memberships::community_id, memberships::role)).load(conn)
}

pub fn list_in_community(
    conn: &mut Connection,
    community: &CommunityId,
    account: &AccountId,
) -> Result<Vec<Membership>> {
    let rows = memberships::table
        .filter(memberships::community_id.eq(community))
        .filter(memberships::account_id.eq(account));
    rows.order(memberships::role).load(conn)
}

/// A page of a community's staff, ordered by account and role.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: StaffCursor<'_>,
    limit: i64,
) -> Result<Vec<StaffRow>> {
    let rows =
        memberships::table
            .inner_join(accounts::table)
            .filter(memberships::community_id.eq(community))
            .filter(memberships::account_id.gt(after.account).or(
                memberships::account_id.eq(after.account).and(memberships::role.gt(after.role)),
            ))
            .order((memberships::account_id, memberships::role))
            .limit(limit)
            .select((Membership::as_select(), accounts::login, accounts::name));
    rows.load(conn)
}

/// Up to `limit` memberships of all communities with their accounts, oldest first.
pub fn all(conn: &mut Connection, limit: i64) -> Result<Vec<StaffRow>> {
    let rows = memberships::table
        .inner_join(accounts::table)
        .order((memberships::granted_at, memberships::role))
        .limit(limit);
    rows.select((Membership::as_select(), accounts::login, accounts::name)).load(conn)
}

/// Sets a canvasser's buildings, unless the row was changed since `version`. Returns whether it was
/// updated.
pub fn assign_buildings(
    conn: &mut Connection,
    community: &CommunityId,
    account: &AccountId,
    role: Role,
    version: i64,
    buildings: &str,
) -> Result<bool> {
    let row = memberships::table
        .find((community, account, role))
        .filter(memberships::version.eq(version));
    let change = (
        memberships::buildings.eq(buildings),
        memberships::version.eq(plus_one(memberships::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Removes a role, unless the row was changed since `version`. Returns whether it was removed.
pub fn remove(
    conn: &mut Connection,
    community: &CommunityId,
    account: &AccountId,
    role: Role,
    version: i64,
) -> Result<bool> {
    let row = memberships::table
        .find((community, account, role))
        .filter(memberships::version.eq(version));
    Ok(diesel::delete(row).execute(conn)? == 1)
}

/// Number of accounts that have the given role in a community.
pub fn count(conn: &mut Connection, community: &CommunityId, role: Role) -> Result<i64> {
    let rows = memberships::table
        .filter(memberships::community_id.eq(community))
        .filter(memberships::role.eq(role));
    rows.count().get_result(conn)
}
