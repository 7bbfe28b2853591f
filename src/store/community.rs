//! Communities (小区).

use crate::store::prelude::*;
use crate::store::schema::{communities, memberships};
use crate::store::{Connection, Millis, Result, plus_one};

#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = communities, treat_none_as_default_value = false)]
pub(crate) struct Community {
    /// UUIDv7.
    pub(crate) id: String,
    /// Row version, incremented on every update.
    pub(crate) version: i64,
    pub(crate) name: String,
    pub(crate) address: String,
    /// Id of the rule set.
    pub(crate) rules: String,
    /// IANA name of the time zone.
    pub(crate) time_zone: String,
    pub(crate) created_at: Millis,
    /// The date on which the preparatory group was formed, such as `2027-03-01`.
    pub(crate) group_formed_on: Option<String>,
    /// For a rehearsal, the id of the real community; `None` for a real community.
    pub(crate) rehearsal_of: Option<String>,
    /// For a rehearsal, the time at which it will be deleted.
    pub(crate) wipe_at: Option<Millis>,
}

pub(crate) fn add(conn: &mut Connection, community: &Community) -> Result<()> {
    diesel::insert_into(communities::table).values(community).execute(conn)?;
    Ok(())
}

pub(crate) fn by_id(conn: &mut Connection, id: &str) -> Result<Option<Community>> {
    Ok(communities::table.find(id).select(Community::as_select()).first(conn).optional()?)
}

pub(crate) fn rehearsal(conn: &mut Connection, id: &str) -> Result<Option<Community>> {
    let rows = communities::table.filter(communities::rehearsal_of.eq(id)).select(Community::as_select());
    Ok(rows.first(conn).optional()?)
}

pub(crate) fn expired_rehearsals(conn: &mut Connection, now: Millis) -> Result<Vec<Community>> {
    let rows = communities::table.filter(communities::rehearsal_of.is_not_null()).filter(communities::wipe_at.le(now));
    Ok(rows.order(communities::wipe_at).limit(10).select(Community::as_select()).load(conn)?)
}

/// Locks the community until the transaction ends, so that only one transaction at a time assigns sequence numbers in it. Returns
/// whether the community exists.
pub(crate) fn lock(conn: &mut Connection, id: &str) -> Result<bool> {
    // A no-op update takes the same lock as `SELECT … FOR UPDATE`, which diesel does not support on both engines.
    let row = diesel::update(communities::table.find(id));
    Ok(row.set(communities::version.eq(communities::version)).execute(conn)? == 1)
}

/// Returns a page of communities after the id `after`. `member` limits it to those where that account has a role.
pub(crate) fn page(conn: &mut Connection, member: Option<&str>, after: &str, limit: i64) -> Result<Vec<Community>> {
    let rows = communities::table.filter(communities::id.gt(after)).order(communities::id).limit(limit);
    let rows = rows.select(Community::as_select());
    let Some(member) = member else { return Ok(rows.load(conn)?) };
    let member_communities = memberships::table.filter(memberships::account_id.eq(member)).select(memberships::community_id);
    Ok(rows.filter(communities::id.eq_any(member_communities)).load(conn)?)
}

/// Returns a page of the communities that are no rehearsals, after the id `after`.
pub(crate) fn real_page(conn: &mut Connection, after: &str, limit: i64) -> Result<Vec<Community>> {
    let rows = communities::table.filter(communities::id.gt(after)).filter(communities::rehearsal_of.is_null());
    Ok(rows.order(communities::id).limit(limit).select(Community::as_select()).load(conn)?)
}

/// Updates a community, unless it was changed since `community.version`. Returns whether it was updated.
pub(crate) fn update(conn: &mut Connection, community: &Community) -> Result<bool> {
    let row = communities::table.find(&community.id).filter(communities::version.eq(community.version));
    let change = (
        communities::name.eq(&community.name),
        communities::address.eq(&community.address),
        communities::rules.eq(&community.rules),
        communities::time_zone.eq(&community.time_zone),
        communities::group_formed_on.eq(&community.group_formed_on),
        communities::version.eq(plus_one(communities::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}
