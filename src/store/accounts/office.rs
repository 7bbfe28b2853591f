//! Street offices (街道) and districts (区), and their staff.

use crate::store::base::connection::MultiBackend;
use crate::store::base::prelude::*;
use crate::store::base::schema::{accounts, communities, office_staff, offices};
use crate::store::{Connection, Millis, Result, plus_one, text_enum};

text_enum! {
    pub(crate) enum OfficeKind {
        /// 街道 or 乡镇. Estates belong to it.
        Street,
        /// 区 or 县. Street offices belong to it.
        District,
    }
}

#[derive(Debug, Queryable, Selectable, Insertable)]
#[diesel(table_name = offices, treat_none_as_default_value = false)]
pub(crate) struct Office {
    /// UUIDv7.
    pub(crate) id: String,
    /// Row version, incremented on every update.
    pub(crate) version: i64,
    pub(crate) kind: OfficeKind,
    pub(crate) name: String,
    /// The district of a street office.
    pub(crate) district_id: Option<String>,
    pub(crate) created_at: Millis,
    /// Where it receives owners. Empty if unknown.
    pub(crate) address: String,
}

/// An account of an office's staff.
#[derive(Queryable)]
pub(crate) struct OfficeAccount {
    pub(crate) id: String,
    pub(crate) login: String,
    pub(crate) name: String,
}

pub(crate) fn add(conn: &mut Connection, office: &Office) -> Result<()> {
    diesel::insert_into(offices::table).values(office).execute(conn)?;
    Ok(())
}

pub(crate) fn by_id(conn: &mut Connection, id: &str) -> Result<Option<Office>> {
    Ok(offices::table.find(id).select(Office::as_select()).first(conn).optional()?)
}

/// A page of offices after the id `after`. `only` limits it to those with these ids.
pub(crate) fn page(conn: &mut Connection, only: Option<&[String]>, after: &str, limit: i64) -> Result<Vec<Office>> {
    let mut rows = offices::table.select(Office::as_select()).into_boxed::<MultiBackend>();
    if let Some(ids) = only {
        rows = rows.filter(offices::id.eq_any(ids));
    }
    Ok(rows.filter(offices::id.gt(after)).order(offices::id).limit(limit).load(conn)?)
}

/// Updates name, address and district, unless the office was changed since `office.version`. Returns whether it was updated.
pub(crate) fn update(conn: &mut Connection, office: &Office) -> Result<bool> {
    let row = offices::table.find(&office.id).filter(offices::version.eq(office.version));
    let change = (
        offices::name.eq(&office.name),
        offices::address.eq(&office.address),
        offices::district_id.eq(&office.district_id),
        offices::version.eq(plus_one(offices::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// The office itself if it is a street office, or else those of the district.
pub(crate) fn list_streets(conn: &mut Connection, id: &str) -> Result<Vec<Office>> {
    let rows = offices::table.filter(offices::id.eq(id).or(offices::district_id.eq(id)));
    Ok(rows.filter(offices::kind.eq(OfficeKind::Street)).select(Office::as_select()).load(conn)?)
}

pub(crate) fn count_communities(conn: &mut Connection, streets: &[String]) -> Result<i64> {
    Ok(communities::table.filter(communities::office_id.eq_any(streets)).count().get_result(conn)?)
}

/// The offices on whose staff an account is.
pub(crate) fn list_by_account(conn: &mut Connection, account: &str) -> Result<Vec<Office>> {
    let own = office_staff::table.filter(office_staff::account_id.eq(account)).select(office_staff::office_id);
    Ok(offices::table.filter(offices::id.eq_any(own)).order(offices::id).select(Office::as_select()).load(conn)?)
}

/// The ids of the offices on whose staff an account is, and of the street offices of its districts.
pub(crate) fn list_supervised(conn: &mut Connection, account: &str) -> Result<Vec<String>> {
    let own = office_staff::table.filter(office_staff::account_id.eq(account)).select(office_staff::office_id);
    let mut ids: Vec<String> = own.load(conn)?;
    if !ids.is_empty() {
        let streets = offices::table.filter(offices::district_id.eq_any(&ids)).select(offices::id).load::<String>(conn)?;
        ids.extend(streets);
    }
    Ok(ids)
}

/// Returns `StoreError::Duplicate` if the account is already on the office's staff.
pub(crate) fn add_staff(conn: &mut Connection, office: &str, account: &str, now: Millis) -> Result<()> {
    let row = (office_staff::office_id.eq(office), office_staff::account_id.eq(account), office_staff::granted_at.eq(now));
    diesel::insert_into(office_staff::table).values(row).execute(conn)?;
    Ok(())
}

/// A page of an office's staff, ordered by id.
pub(crate) fn staff_page(conn: &mut Connection, office: &str, after: &str, limit: i64) -> Result<Vec<OfficeAccount>> {
    let staff = office_staff::table.filter(office_staff::office_id.eq(office)).select(office_staff::account_id);
    let rows = accounts::table.filter(accounts::id.eq_any(staff)).filter(accounts::id.gt(after));
    Ok(rows.order(accounts::id).limit(limit).select((accounts::id, accounts::login, accounts::name)).load(conn)?)
}

/// Returns whether the account was on the office's staff.
pub(crate) fn remove_staff(conn: &mut Connection, office: &str, account: &str) -> Result<bool> {
    Ok(diesel::delete(office_staff::table.find((office, account))).execute(conn)? == 1)
}
