//! Units (专有部分) of owner rolls, each valid for a range of versions.

use crate::base::prelude::*;
use crate::base::stored_bytes;
use crate::owners::roll::{self, rolls};
use crate::{BATCH_SIZE, StoreError, insert_many, load_in_batches, load_where_in};

table! {
    /// A unit's content in the versions from `since` up to, but not including, `until`.
    #[derive(Debug, Clone)]
    pub struct UnitRow in roll_units (id) {
        /// UUIDv7.
        pub id: UnitId,
        pub community_id: CommunityId,
        /// Sort key.
        pub place: String,
        /// Building (楼栋).
        pub building: String,
        /// Stairwell (单元).
        pub stair: String,
        /// Room (房号).
        pub room: String,
        /// The first roll version that contains this unit.
        pub since: i64,
        /// The first version that no longer contains it.
        pub until: Option<i64>,
        /// The encrypted content.
        pub content: String,
    }
}

impl UnitRow {
    pub fn is_in_version(&self, number: i64) -> bool {
        self.since <= number && self.until.is_none_or(|until| number < until)
    }
}

diesel::allow_tables_to_appear_in_same_query!(roll_units, rolls);

/// Builds a query for the units in one version of a community's roll.
macro_rules! units {
    ($community:expr, $number:expr) => {{
        let rows = roll_units::table
            .filter(roll_units::community_id.eq($community))
            .filter(roll_units::since.le($number));
        rows.filter(roll_units::until.is_null().or(roll_units::until.gt($number)))
    }};
}

/// Inserts units in batches. Returns `StoreError::Duplicate` if the newest version already contains
/// one of them.
pub fn add(conn: &mut Connection, community: &CommunityId, units: &[UnitRow]) -> Result<()> {
    insert_many!(conn, roll_units::table, units);
    stored_bytes::add_units(conn, community, units.len(), 0)
}

/// Removes these units from version `until` and all later versions.
pub fn set_end_version(conn: &mut Connection, ids: &[UnitId], until: i64) -> Result<()> {
    for ids in ids.chunks(BATCH_SIZE) {
        let rows = roll_units::table
            .filter(roll_units::id.eq_any(ids))
            .filter(roll_units::until.is_null());
        diesel::update(rows).set(roll_units::until.eq(until)).run(conn)?;
    }
    Ok(())
}

/// Undoes up to `limit` changes of a version that was not completed. Returns whether there were
/// any.
pub fn roll_back_version(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
    limit: i64,
) -> Result<bool> {
    let rows = roll_units::table.filter(roll_units::community_id.eq(community));
    let added: Vec<UnitId> =
        rows.filter(roll_units::since.eq(number)).limit(limit).select(roll_units::id).load(conn)?;
    for ids in added.chunks(BATCH_SIZE) {
        let deleted =
            diesel::delete(roll_units::table.filter(roll_units::id.eq_any(ids))).execute(conn)?;
        stored_bytes::add_units(conn, community, 0, deleted)?;
    }
    if !added.is_empty() {
        return Ok(true);
    }

    let ended: Vec<UnitId> =
        rows.filter(roll_units::until.eq(number)).limit(limit).select(roll_units::id).load(conn)?;
    for ids in ended.chunks(BATCH_SIZE) {
        let rows = roll_units::table.filter(roll_units::id.eq_any(ids));
        diesel::update(rows).set(roll_units::until.eq(None::<i64>)).run(conn)?;
    }
    Ok(!ended.is_empty())
}

/// Returns a page of a version's units with a sort key greater than `after`.
pub fn page_by_version(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
    after: &str,
    limit: i64,
) -> Result<Vec<UnitRow>> {
    let rows = units!(community, number)
        .filter(roll_units::place.gt(after))
        .order(roll_units::place)
        .limit(limit);
    rows.load(conn)
}

/// Returns a page of the newest version's units after the sort key `after`. `buildings` limits it
/// to those buildings.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    buildings: Option<&[String]>,
    after: &str,
    limit: i64,
) -> Result<Vec<UnitRow>> {
    let number = roll::latest_version_number(conn, community)?;
    let rows = units!(community, number)
        .filter(roll_units::place.gt(after))
        .order(roll_units::place)
        .limit(limit);
    match buildings {
        None => rows.load(conn),
        Some(buildings) => rows.filter(roll_units::building.eq_any(buildings)).load(conn),
    }
}

/// Returns the stairwell and room of up to `limit` current units in a building, within a range of
/// sort keys.
pub fn list_rooms(
    conn: &mut Connection,
    community: &CommunityId,
    building: &str,
    after: &str,
    before: &str,
    limit: i64,
) -> Result<Vec<(String, String)>> {
    let number = roll::latest_version_number(conn, community)?;
    let rows = units!(community, number)
        .filter(roll_units::place.gt(after))
        .filter(roll_units::place.lt(before));
    let rows = rows.filter(roll_units::building.eq(building)).order(roll_units::place).limit(limit);
    rows.select((roll_units::stair, roll_units::room)).load(conn)
}

/// Returns the building, stairwell and room of up to `limit` current units that have one of these
/// rooms, in no order. `stairs` limits it to those stairwells.
pub fn list_addresses_by_room(
    conn: &mut Connection,
    community: &CommunityId,
    rooms: &[String],
    stairs: Option<&[String]>,
    limit: i64,
) -> Result<Vec<(String, String, String)>> {
    let number = roll::latest_version_number(conn, community)?;
    let rows = units!(community, number)
        .filter(roll_units::room.eq_any(rooms))
        .limit(limit)
        .select((roll_units::building, roll_units::stair, roll_units::room));
    match stairs {
        None => rows.load(conn),
        Some(stairs) => rows.filter(roll_units::stair.eq_any(stairs)).load(conn),
    }
}

/// Finds a unit by id in the newest version of the roll.
pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &UnitId,
) -> Result<Option<UnitRow>> {
    let number = roll::latest_version_number(conn, community)?;
    let rows = units!(community, number).filter(roll_units::id.eq(id));
    rows.first_optional(conn)
}

/// Ids and addresses (building, stairwell, room) of these units, in any version. Skips units of
/// other communities.
pub fn addresses(
    conn: &mut Connection,
    community: &CommunityId,
    ids: &[&UnitId],
) -> Result<Vec<(UnitId, String, String, String)>> {
    load_in_batches(ids, |ids| {
        let rows = roll_units::table
            .filter(roll_units::community_id.eq(community))
            .filter(roll_units::id.eq_any(ids));
        rows.select((roll_units::id, roll_units::building, roll_units::stair, roll_units::room))
            .load(conn)
    })
}

/// Finds a unit by sort key in the newest version of the roll.
pub fn by_sort_key(
    conn: &mut Connection,
    community: &CommunityId,
    sort_key: &str,
) -> Result<Option<UnitRow>> {
    let number = roll::latest_version_number(conn, community)?;
    find_in_version(conn, community, number, sort_key)
}

/// Returns those `keys` for which the newest version has a unit with that sort key.
pub fn existing_sort_keys(
    conn: &mut Connection,
    community: &CommunityId,
    keys: &[String],
) -> Result<Vec<String>> {
    let number = roll::latest_version_number(conn, community)?;
    units!(community, number)
        .filter(roll_units::place.eq_any(keys))
        .select(roll_units::place)
        .load(conn)
}

/// Returns the rows with these sort keys that were removed in or before version `number`. Rows with
/// the same key are ordered oldest first.
pub fn list_ended(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
    keys: &[String],
) -> Result<Vec<UnitRow>> {
    load_in_batches(keys, |keys| {
        let rows = roll_units::table
            .filter(roll_units::community_id.eq(community))
            .filter(roll_units::place.eq_any(keys));
        let rows = rows.filter(roll_units::until.le(number)).order(roll_units::since);
        rows.load(conn)
    })
}

/// Returns the building, stairwell and room of every unit of the newest version, in order.
pub fn list_addresses(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Vec<(String, String, String)>> {
    let number = roll::latest_version_number(conn, community)?;
    let rows = units!(community, number).order(roll_units::place);
    rows.select((roll_units::building, roll_units::stair, roll_units::room)).load(conn)
}

pub fn find_in_version(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
    sort_key: &str,
) -> Result<Option<UnitRow>> {
    let rows = units!(community, number).filter(roll_units::place.eq(sort_key));
    rows.first_optional(conn)
}

/// Returns the rows that the version with this number added or ended.
pub fn list_changed(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
) -> Result<Vec<UnitRow>> {
    let rows = roll_units::table
        .filter(roll_units::community_id.eq(community))
        .filter(roll_units::since.eq(number).or(roll_units::until.eq(number)));
    rows.load(conn)
}

/// Returns the rows that amendments added, oldest first.
pub fn list_amended(conn: &mut Connection, community: &CommunityId) -> Result<Vec<UnitRow>> {
    let amendments = rolls::table
        .filter(rolls::community_id.eq(community))
        .filter(rolls::origin.eq(roll::RollOrigin::Amendment))
        .select(rolls::number);
    let rows = roll_units::table
        .filter(roll_units::community_id.eq(community))
        .filter(roll_units::since.eq_any(amendments));
    rows.order(roll_units::since).load(conn)
}

/// The rows of version `number` that are not also rows of version `other`.
pub fn list_except(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
    other: i64,
) -> Result<Vec<UnitRow>> {
    let rows = units!(community, number)
        .filter(roll_units::since.gt(other).or(roll_units::until.le(other)));
    rows.load(conn)
}

/// The rows of any version with these sort keys.
pub fn list_by_places(
    conn: &mut Connection,
    community: &CommunityId,
    places: &[String],
) -> Result<Vec<UnitRow>> {
    load_in_batches(places, |places| {
        let rows = roll_units::table.filter(roll_units::community_id.eq(community));
        load_where_in!(conn, rows, roll_units::place, places)
    })
}

/// Up to `limit` sort keys greater than `after` that any version has, in order.
pub fn page_places(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<String>> {
    let rows = roll_units::table
        .filter(roll_units::community_id.eq(community))
        .filter(roll_units::place.gt(after));
    rows.select(roll_units::place).distinct().order(roll_units::place).limit(limit).load(conn)
}

/// The buildings of the newest version, with their number of units.
pub fn buildings(conn: &mut Connection, community: &CommunityId) -> Result<Vec<(String, i64)>> {
    let versions = rolls::table
        .filter(rolls::community_id.eq(community))
        .filter(rolls::complete)
        .order(rolls::number.desc());
    match versions
        .select((rolls::number, rolls::buildings))
        .first_optional::<(i64, Option<String>)>(conn)?
    {
        None => Ok(Vec::new()),
        Some((_, Some(cached))) => serde_json::from_str(&cached)
            .map_err(|error| StoreError::Other(format!("rolls.buildings: {error}"))),
        Some((number, None)) => count_by_building(conn, community, number),
    }
}

fn count_by_building(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
) -> Result<Vec<(String, i64)>> {
    let rows = units!(community, number)
        .group_by(roll_units::building)
        .select((roll_units::building, diesel::dsl::count_star()));
    rows.load(conn)
}

/// Caches a version's unit counts for [`buildings`].
pub fn save_building_counts(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
    counts: &[(String, i64)],
) -> Result<()> {
    let counts = serde_json::json!(counts).to_string();
    let version =
        rolls::table.filter(rolls::community_id.eq(community)).filter(rolls::number.eq(number));
    diesel::update(version).set(rolls::buildings.eq(counts)).run(conn)
}

pub fn page_all_versions(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<UnitRow>> {
    let rows = roll_units::table
        .filter(roll_units::community_id.eq(community))
        .filter(roll_units::id.gt(after));
    rows.order(roll_units::id).limit(limit).load(conn)
}

/// Deletes a unit row that belongs only to older versions. Rows of the newest version are never
/// deleted.
pub fn erase(conn: &mut Connection, unit: &UnitRow) -> Result<()> {
    let deleted =
        diesel::delete(roll_units::table.find(&unit.id).filter(roll_units::until.is_not_null()))
            .execute(conn)?;
    stored_bytes::add_units(conn, &unit.community_id, 0, deleted)
}
