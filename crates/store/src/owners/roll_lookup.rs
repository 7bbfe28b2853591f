//! The index that finds the units of one voter. `yepiao_flows::owners::rolls::lookup` makes its
//! digests.

use crate::base::prelude::*;
use crate::owners::roll_unit::{UnitRow, roll_units};
use crate::{BATCH_SIZE, insert_many, load_in_batches, load_where_in};

table! {
    /// One digest under which a unit is found. It is deleted with the unit.
    pub struct Lookup in roll_lookups (unit_id, digest) {
        pub unit_id: UnitId,
        pub digest: String,
    }
}

// A further definition of `rolls`, because diesel allows only 16 columns in each.
diesel::table! {
    #[sql_name = "rolls"]
    roll_indexing (id) {
        id -> Text,
        community_id -> Text,
        complete -> Bool,
        is_indexed -> Bool,
        unindexed_after -> Text,
    }
}

diesel::allow_tables_to_appear_in_same_query!(roll_lookups, roll_units);

pub fn add(conn: &mut Connection, lookups: &[Lookup]) -> Result<()> {
    insert_many!(conn, roll_lookups::table, lookups);
    Ok(())
}

pub fn delete(conn: &mut Connection, unit_ids: &[&UnitId]) -> Result<()> {
    for ids in unit_ids.chunks(BATCH_SIZE) {
        diesel::delete(roll_lookups::table.filter(roll_lookups::unit_id.eq_any(ids))).run(conn)?;
    }
    Ok(())
}

/// Returns the units of any version that match one of the digests. The result may contain
/// duplicates.
pub fn list_units(conn: &mut Connection, digests: &[String]) -> Result<Vec<UnitRow>> {
    let ids: Vec<UnitId> = load_in_batches(digests, |digests| {
        let rows = roll_lookups::table.select(roll_lookups::unit_id);
        load_where_in!(conn, rows, roll_lookups::digest, digests)
    })?;
    load_in_batches(&ids, |ids| load_where_in!(conn, roll_units::table, roll_units::id, ids))
}

/// Finds any one unit of version `number` that matches the digest, except the one with this sort
/// key.
pub fn find_other_unit(
    conn: &mut Connection,
    digest: &str,
    number: i64,
    sort_key: &str,
) -> Result<Option<UnitRow>> {
    let rows = roll_lookups::table
        .inner_join(roll_units::table.on(roll_units::id.eq(roll_lookups::unit_id)))
        .filter(roll_lookups::digest.eq(digest))
        .filter(roll_units::since.le(number))
        .filter(roll_units::until.is_null().or(roll_units::until.gt(number)))
        .filter(roll_units::place.ne(sort_key));
    rows.select(UnitRow::as_select()).first_optional(conn)
}

/// Returns the sort key after which indexing should resume, or `None` if all units are indexed.
pub fn find_unindexed_place(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Option<String>> {
    let rows = roll_indexing::table
        .filter(roll_indexing::community_id.eq(community))
        .filter(roll_indexing::is_indexed.eq(false));
    // An older release may have added an unindexed version, in which case indexing starts over.
    rows.filter(roll_indexing::complete)
        .select(diesel::dsl::min(roll_indexing::unindexed_after))
        .first::<Option<String>>(conn)
}

/// Saves the indexing progress. `None` means that all units are indexed.
pub fn save_unindexed_place(
    conn: &mut Connection,
    community: &CommunityId,
    place: Option<&str>,
) -> Result<()> {
    let rows = roll_indexing::table
        .filter(roll_indexing::community_id.eq(community))
        .filter(roll_indexing::is_indexed.eq(false));
    let progress = (
        roll_indexing::is_indexed.eq(place.is_none()),
        roll_indexing::unindexed_after.eq(place.unwrap_or_default()),
    );
    diesel::update(rows.filter(roll_indexing::complete)).set(progress).run(conn)
}

/// Records that the units of a new version are written with their digests.
pub fn mark_indexed(conn: &mut Connection, version: &RollId) -> Result<()> {
    diesel::update(roll_indexing::table.find(version))
        .set(roll_indexing::is_indexed.eq(true))
        .run(conn)
}

/// Returns the first community after the id `after` that may have unindexed units.
pub fn find_unindexed_community(conn: &mut Connection, after: &str) -> Result<Option<CommunityId>> {
    let rows = roll_indexing::table
        .filter(roll_indexing::community_id.gt(after))
        .filter(roll_indexing::is_indexed.eq(false));
    rows.filter(roll_indexing::complete)
        .order(roll_indexing::community_id)
        .select(roll_indexing::community_id)
        .first_optional(conn)
}
