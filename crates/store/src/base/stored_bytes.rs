//! Counts the bytes of each estate's files, photos and rolls, so that an upload need not add them
//! up. Those of a rehearsal count for its estate. Sealed values are Base64, so three quarters of
//! their length are counted.

use diesel::dsl::sql;
use diesel::sql_types::BigInt;

use crate::base::prelude::*;
use crate::base::schema::stored_bytes::{self, dsl};
use crate::base::schema::{communities, door_photos, files, roll_imports, roll_units};
use crate::owners::roll_import::ImportStatus;
use crate::{Connection, Result, column_plus};

// Both engines take `octet_length` from the row's header, without reading the value.
const PHOTO_BYTES_SQL: &str = "CAST(coalesce(sum(octet_length(sealed) * 3 / 4), 0) AS BIGINT)";
const IMPORT_BYTES_SQL: &str = "CAST(coalesce(octet_length(cells), 0) AS BIGINT) * 3 / 4";
const FILE_BYTES_SQL: &str = "CAST(coalesce(sum(bytes), 0) AS BIGINT)";

/// What a row of a roll counts as: about the size of a flat with two owners.
pub const UNIT_BYTES: usize = 512;

#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = stored_bytes)]
pub struct StoredBytes {
    pub community_id: String,
    pub bytes: i64,
    /// What the estate stored when quotas were introduced.
    pub initial_bytes: i64,
}

/// The estate whose budgets a community uses: itself, or for a rehearsal the real one.
pub fn find_payer(conn: &mut Connection, community: &str) -> Result<String> {
    let original: Option<Option<String>> = communities::table
        .find(community)
        .select(communities::rehearsal_of)
        .first(conn)
        .optional()?;
    Ok(original.flatten().unwrap_or_else(|| community.to_owned()))
}

/// Changes a community's count. Returns `StoreError::Duplicate` if two transactions begin it at
/// once.
pub fn add(conn: &mut Connection, community: &str, bytes: i64) -> Result<()> {
    if bytes == 0 {
        return Ok(());
    }
    let community_id = find_payer(conn, community)?;
    let update = diesel::update(stored_bytes::table.find(&community_id))
        .set(dsl::bytes.eq(column_plus(dsl::bytes, bytes)));
    if update.execute(conn)? == 0 && bytes > 0 {
        let row = StoredBytes { community_id, bytes, initial_bytes: 0 };
        diesel::insert_into(stored_bytes::table).values(row).execute(conn)?;
    }
    Ok(())
}

/// Changes a community's count by so many rows of its roll.
pub(crate) fn add_units(
    conn: &mut Connection,
    community: &str,
    added: usize,
    deleted: usize,
) -> Result<()> {
    let to_bytes = |rows: usize| i64::try_from(rows.saturating_mul(UNIT_BYTES)).unwrap_or(i64::MAX);
    add(conn, community, to_bytes(added).saturating_sub(to_bytes(deleted)))
}

/// The counts of these estates. An estate that never stored a file has none.
pub fn list(conn: &mut Connection, estates: &[&str]) -> Result<Vec<StoredBytes>> {
    Ok(stored_bytes::table
        .filter(dsl::community_id.eq_any(estates))
        .select(StoredBytes::as_select())
        .load(conn)?)
}

/// The counts of the estates that store at least so many bytes.
pub fn list_large(conn: &mut Connection, min_bytes: i64) -> Result<Vec<StoredBytes>> {
    Ok(stored_bytes::table
        .filter(dsl::bytes.ge(min_bytes))
        .select(StoredBytes::as_select())
        .load(conn)?)
}

/// The community and the size of each open import of these communities. They are not in the count,
/// because there are few.
pub fn list_import_bytes(conn: &mut Connection, ids: &[&str]) -> Result<Vec<(String, i64)>> {
    let rows = roll_imports::table.filter(roll_imports::community_id.eq_any(ids));
    let rows = rows.filter(roll_imports::state.eq(ImportStatus::Open));
    Ok(rows.select((roll_imports::community_id, sql::<BigInt>(IMPORT_BYTES_SQL))).load(conn)?)
}

/// Takes the photos of these polls' visits off the count. Call it before they are deleted.
pub(crate) fn release_door_photos(
    conn: &mut Connection,
    community: &str,
    polls: &[String],
) -> Result<()> {
    let rows = door_photos::table.filter(door_photos::poll_id.eq_any(polls));
    let bytes: i64 = rows.select(sql::<BigInt>(PHOTO_BYTES_SQL)).get_result(conn)?;
    add(conn, community, bytes.saturating_neg())
}

/// Takes all files and rolls of a community off the count. Call it before they are deleted.
pub(crate) fn release_community(conn: &mut Connection, community: &str) -> Result<()> {
    let units: i64 = roll_units::table
        .filter(roll_units::community_id.eq(community))
        .count()
        .get_result(conn)?;
    add_units(conn, community, 0, usize::try_from(units).unwrap_or_default())?;
    let rows = files::table.filter(files::community_id.eq(community));
    let bytes: i64 = rows.select(sql::<BigInt>(FILE_BYTES_SQL)).get_result(conn)?;
    add(conn, community, bytes.saturating_neg())
}
