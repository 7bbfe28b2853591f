//! Maintains a running total of each community's stored files, photos and rolls, so that uploads do
//! not have to add them up. A rehearsal counts towards its real community. Encrypted values are in
//! Base64, so three quarters of their length is counted.

use diesel::dsl::sql;
use diesel::sql_types::BigInt;

use self::stored_bytes::dsl;
use crate::accounts::community::communities;
use crate::base::file::files;
use crate::base::prelude::*;
use crate::column_plus;
use crate::owners::roll_import::{ImportStatus, roll_imports};
use crate::owners::roll_unit::roll_units;
use crate::voting::visit::door_photos;

// Both engines take `octet_length` from the row's header, without reading the value.
const PHOTO_BYTES_SQL: &str = "CAST(coalesce(sum(octet_length(sealed) * 3 / 4), 0) AS BIGINT)";
const IMPORT_BYTES_SQL: &str = "CAST(coalesce(octet_length(cells), 0) AS BIGINT) * 3 / 4";
const FILE_BYTES_SQL: &str = "CAST(coalesce(sum(bytes), 0) AS BIGINT)";

/// The nominal size of a roll row, which is about that of a flat with two owners.
pub const UNIT_BYTES: usize = 512;

table! {
    pub struct StoredBytes in stored_bytes (community_id) {
        pub community_id: CommunityId,
        pub bytes: i64,
        /// The community's usage when quotas were introduced.
        pub initial_bytes: i64,
    }
}

/// Returns the community whose quotas apply. For a rehearsal, this is the real community.
pub fn find_payer(conn: &mut Connection, community: &CommunityId) -> Result<CommunityId> {
    let original: Option<Option<CommunityId>> = communities::table
        .find(community)
        .select(communities::rehearsal_of)
        .first_optional(conn)?;
    Ok(original.flatten().unwrap_or_else(|| community.to_owned()))
}

/// Adjusts a community's total. Returns `StoreError::Duplicate` if two transactions create the row
/// at once.
pub fn add(conn: &mut Connection, community: &CommunityId, bytes: i64) -> Result<()> {
    if bytes == 0 {
        return Ok(());
    }

    let community_id = find_payer(conn, community)?;
    let update = diesel::update(stored_bytes::table.find(&community_id))
        .set(dsl::bytes.eq(column_plus(dsl::bytes, bytes)));
    if update.execute(conn)? == 0 && bytes > 0 {
        let row = StoredBytes { community_id, bytes, initial_bytes: 0 };
        diesel::insert_into(stored_bytes::table).values(row).run(conn)?;
    }
    Ok(())
}

/// Adjusts a community's total for added and deleted roll rows.
pub(crate) fn add_units(
    conn: &mut Connection,
    community: &CommunityId,
    added: usize,
    deleted: usize,
) -> Result<()> {
    let to_bytes = |rows: usize| i64::try_from(rows.saturating_mul(UNIT_BYTES)).unwrap_or(i64::MAX);
    add(conn, community, to_bytes(added).saturating_sub(to_bytes(deleted)))
}

/// Returns the totals of these communities, omitting those that have never stored anything.
pub fn list(conn: &mut Connection, community_ids: &[&CommunityId]) -> Result<Vec<StoredBytes>> {
    stored_bytes::table.filter(dsl::community_id.eq_any(community_ids)).load(conn)
}

/// Returns the totals that are at least `min_bytes`.
pub fn list_large(conn: &mut Connection, min_bytes: i64) -> Result<Vec<StoredBytes>> {
    stored_bytes::table.filter(dsl::bytes.ge(min_bytes)).load(conn)
}

/// Returns the community and size of each open import. Imports are few, so they are measured on
/// demand instead of being included in the total.
pub fn list_import_bytes(
    conn: &mut Connection,
    ids: &[&CommunityId],
) -> Result<Vec<(CommunityId, i64)>> {
    let rows = roll_imports::table.filter(roll_imports::community_id.eq_any(ids));
    let rows = rows.filter(roll_imports::state.eq(ImportStatus::Open));
    rows.select((roll_imports::community_id, sql::<BigInt>(IMPORT_BYTES_SQL))).load(conn)
}

/// Subtracts these polls' visit photos from the total. Call it before deleting them.
pub(crate) fn release_door_photos(
    conn: &mut Connection,
    community: &CommunityId,
    polls: &[PollId],
) -> Result<()> {
    let rows = door_photos::table.filter(door_photos::poll_id.eq_any(polls));
    let bytes: i64 = rows.select(sql::<BigInt>(PHOTO_BYTES_SQL)).get_result(conn)?;
    add(conn, community, bytes.saturating_neg())
}

/// Subtracts a community's files and rolls from the total. Call it before deleting them.
pub(crate) fn release_community(conn: &mut Connection, community: &CommunityId) -> Result<()> {
    let units: i64 = roll_units::table
        .filter(roll_units::community_id.eq(community))
        .count()
        .get_result(conn)?;
    add_units(conn, community, 0, usize::try_from(units).unwrap_or_default())?;

    let rows = files::table.filter(files::community_id.eq(community));
    let bytes: i64 = rows.select(sql::<BigInt>(FILE_BYTES_SQL)).get_result(conn)?;
    add(conn, community, bytes.saturating_neg())
}
