//! Subdistrict offices (街道) and districts (区), and their staff.

use crate::accounts::account::accounts;
use crate::accounts::community::communities;
use crate::base::connection::MultiBackend;
use crate::base::prelude::*;
use crate::plus_one;

column_enum! {
    pub enum OfficeKind {
        /// A subdistrict (街道) or township (乡镇), which supervises communities.
        Street,
        /// A district (区) or county (县), which contains subdistrict offices.
        District,
    }
}

table! {
    #[derive(Debug)]
    pub struct Office in offices (id) {
        /// UUIDv7.
        pub id: OfficeId,
        /// Row version, incremented on every update.
        pub version: i64,
        pub kind: OfficeKind,
        pub name: String,
        /// The district of a subdistrict office.
        pub district_id: Option<OfficeId>,
        pub created_at: Timestamp,
        /// The address that owners can visit. Empty if unknown.
        pub address: String,
    }
}

/// An account of an office's staff.
#[derive(Queryable)]
pub struct OfficeAccount {
    pub id: AccountId,
    pub login: String,
    pub name: String,
}

diesel::table! {
    office_staff (office_id, account_id) {
        office_id -> Text,
        account_id -> Text,
        granted_at -> BigInt,
    }
}

diesel::allow_tables_to_appear_in_same_query!(office_staff, accounts);
diesel::allow_tables_to_appear_in_same_query!(office_staff, offices);

pub fn add(conn: &mut Connection, office: &Office) -> Result<()> {
    diesel::insert_into(offices::table).values(office).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &OfficeId) -> Result<Option<Office>> {
    offices::table.find(id).first_optional(conn)
}

/// A page of offices after the id `after`. `only` limits it to those with these ids.
pub fn page(
    conn: &mut Connection,
    only: Option<&[OfficeId]>,
    after: &str,
    limit: i64,
) -> Result<Vec<Office>> {
    let mut rows = offices::table.into_boxed::<MultiBackend>();
    if let Some(ids) = only {
        rows = rows.filter(offices::id.eq_any(ids));
    }
    rows.filter(offices::id.gt(after)).order(offices::id).limit(limit).load(conn)
}

/// Updates name, address and district, unless the office was changed since `office.version`.
/// Returns whether it was updated.
pub fn update(conn: &mut Connection, office: &Office) -> Result<bool> {
    let row = offices::table.find(&office.id).filter(offices::version.eq(office.version));
    let change = (
        offices::name.eq(&office.name),
        offices::address.eq(&office.address),
        offices::district_id.eq(&office.district_id),
        offices::version.eq(plus_one(offices::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Returns a district's subdistrict offices. For a subdistrict office, returns just that office.
pub fn list_streets(conn: &mut Connection, id: &OfficeId) -> Result<Vec<Office>> {
    let rows = offices::table.filter(offices::id.eq(id).or(offices::district_id.eq(id)));
    rows.filter(offices::kind.eq(OfficeKind::Street)).load(conn)
}

pub fn count_communities(conn: &mut Connection, streets: &[OfficeId]) -> Result<i64> {
    communities::table.filter(communities::office_id.eq_any(streets)).count().get_result(conn)
}

/// Returns the offices that an account works for.
pub fn list_by_account(conn: &mut Connection, account: &AccountId) -> Result<Vec<Office>> {
    let own_office_ids = office_staff::table
        .filter(office_staff::account_id.eq(account))
        .select(office_staff::office_id);
    offices::table.filter(offices::id.eq_any(own_office_ids)).order(offices::id).load(conn)
}

/// Returns the ids of the offices that an account works for, and of the offices below them.
pub fn list_supervised(conn: &mut Connection, account: &AccountId) -> Result<Vec<OfficeId>> {
    let own_office_ids = office_staff::table
        .filter(office_staff::account_id.eq(account))
        .select(office_staff::office_id);
    let mut ids: Vec<OfficeId> = own_office_ids.load(conn)?;
    if !ids.is_empty() {
        let streets = offices::table
            .filter(offices::district_id.eq_any(&ids))
            .select(offices::id)
            .load::<OfficeId>(conn)?;
        ids.extend(streets);
    }
    Ok(ids)
}

/// Returns `StoreError::Duplicate` if the account is already on the office's staff.
pub fn add_staff(
    conn: &mut Connection,
    office: &OfficeId,
    account: &AccountId,
    now: Timestamp,
) -> Result<()> {
    let row = (
        office_staff::office_id.eq(office),
        office_staff::account_id.eq(account),
        office_staff::granted_at.eq(now),
    );
    diesel::insert_into(office_staff::table).values(row).run(conn)
}

/// A page of an office's staff, ordered by id.
pub fn staff_page(
    conn: &mut Connection,
    office: &OfficeId,
    after: &str,
    limit: i64,
) -> Result<Vec<OfficeAccount>> {
    let staff = office_staff::table
        .filter(office_staff::office_id.eq(office))
        .select(office_staff::account_id);
    let rows = accounts::table.filter(accounts::id.eq_any(staff)).filter(accounts::id.gt(after));
    rows.order(accounts::id)
        .limit(limit)
        .select((accounts::id, accounts::login, accounts::name))
        .load(conn)
}

/// Returns whether the account was on the office's staff.
pub fn remove_staff(conn: &mut Connection, office: &OfficeId, account: &AccountId) -> Result<bool> {
    Ok(diesel::delete(office_staff::table.find((office, account))).execute(conn)? == 1)
}
