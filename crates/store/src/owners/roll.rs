//! Versions of owner rolls (业主名册).

use yepiao_election::roll::Counting;

use crate::base::prelude::*;
use crate::load_in_batches;

column_enum! {
    /// How a version of the roll was made.
    pub enum RollOrigin { Import, Amendment }
}

table! {
    /// A version of the roll. It never changes; its units are in [`super::roll_unit`].
    #[derive(Debug, Clone)]
    pub struct Version in rolls (id) {
        /// UUIDv7.
        pub id: RollId,
        pub community_id: CommunityId,
        /// The version number. In each community it starts at 1 and has no gaps.
        pub number: i64,
        pub origin: RollOrigin,
        /// The reason for the amendment. The value is encrypted.
        pub reason: Option<String>,
        /// Whether parking spaces are included in the area.
        pub parking_as_area: bool,
        /// The totals as JSON.
        pub totals: String,
        /// The encrypted salt.
        pub salt: String,
        /// Salted digest of the roll, hexadecimal. A version that was made without reading the
        /// whole roll has none until [`save_digests`].
        pub digest: Option<String>,
        /// Digest of the masked roll, hexadecimal. Stored together with `digest`.
        pub masked_digest: Option<String>,
        /// The encrypted checksum of its unit rows. Every version has this or `digest`.
        pub checksum: Option<String>,
        /// The account that created it.
        pub made_by: AccountId,
        /// When it was created.
        pub made_at: Timestamp,
        /// Whether all of its units are written. Until then the version is hidden.
        pub complete: bool,
    }
    other columns {
        buildings: Option<String>,
    }
}

impl Version {
    pub const fn counting(&self) -> Counting {
        Counting { parking_as_area: self.parking_as_area }
    }

    /// Whether this version corrects individual units of the previous version.
    pub fn is_amendment(&self) -> bool {
        self.origin == RollOrigin::Amendment
    }

    /// Whether this version was copied from earlier ones, and is not an amendment. Unlike a file,
    /// that needs a reason.
    pub fn is_restoration(&self) -> bool {
        self.origin == RollOrigin::Import && self.reason.is_some()
    }
}

// A further definition of `rolls`, because diesel allows only 16 columns in each.
diesel::table! {
    #[sql_name = "rolls"]
    roll_syncs (id) {
        id -> Text,
        community_id -> Text,
        number -> BigInt,
        is_synced -> Bool,
    }
}

/// Inserts a version. Returns `StoreError::Duplicate` if another transaction has just inserted one
/// with this number.
pub fn add(conn: &mut Connection, version: &Version) -> Result<()> {
    diesel::insert_into(rolls::table).values(version).run(conn)
}

/// Makes a version visible once all its units are written. Returns false if it no longer exists.
pub fn publish(conn: &mut Connection, id: &RollId) -> Result<bool> {
    let row = rolls::table.find(id).filter(rolls::complete.eq(false));
    Ok(diesel::update(row).set(rolls::complete.eq(true)).execute(conn)? == 1)
}

/// Stores the digests of a version that has none yet.
pub fn save_digests(
    conn: &mut Connection,
    id: &RollId,
    digest: &str,
    masked_digest: &str,
) -> Result<()> {
    let row = rolls::table.find(id).filter(rolls::digest.is_null());
    let digests = (rolls::digest.eq(digest), rolls::masked_digest.eq(masked_digest));
    diesel::update(row).set(digests).run(conn)
}

/// Records that a client made this version by syncing a flat or importing with an API token.
pub fn mark_synced(conn: &mut Connection, id: &RollId) -> Result<()> {
    diesel::update(roll_syncs::table.find(id)).set(roll_syncs::is_synced.eq(true)).run(conn)
}

/// Returns the versions with these numbers, except those marked by [`mark_synced`].
pub fn list_unsynced(
    conn: &mut Connection,
    community: &CommunityId,
    numbers: &[i64],
) -> Result<Vec<Version>> {
    let ids: Vec<RollId> = load_in_batches(numbers, |numbers| {
        let rows = roll_syncs::table
            .filter(roll_syncs::community_id.eq(community))
            .filter(roll_syncs::number.eq_any(numbers))
            .filter(roll_syncs::is_synced.eq(false));
        rows.select(roll_syncs::id).load(conn)
    })?;
    by_ids(conn, &ids.iter().collect::<Vec<_>>())
}

/// Records that a version is still being written. Returns false if the version no longer exists.
pub fn record_heartbeat(conn: &mut Connection, id: &RollId, now: Timestamp) -> Result<bool> {
    let row = rolls::table.find(id).filter(rolls::complete.eq(false));
    Ok(diesel::update(row).set(rolls::made_at.eq(now)).execute(conn)? == 1)
}

/// Whether a version of this community is being written.
pub fn is_being_written(conn: &mut Connection, community: &CommunityId) -> Result<bool> {
    let rows =
        rolls::table.filter(rolls::community_id.eq(community)).filter(rolls::complete.eq(false));
    diesel::select(diesel::dsl::exists(rows)).get_result(conn)
}

/// Finds an incomplete version that was last written to before `since`.
pub fn find_abandoned_version(conn: &mut Connection, since: Timestamp) -> Result<Option<Version>> {
    let rows = rolls::table.filter(rolls::complete.eq(false)).filter(rolls::made_at.lt(since));
    rows.select(Version::as_select()).first_optional(conn)
}

/// Deletes an incomplete version. Its units must be deleted first.
pub fn remove(conn: &mut Connection, id: &RollId) -> Result<()> {
    diesel::delete(rolls::table.find(id).filter(rolls::complete.eq(false))).run(conn)
}

/// The number of the newest version; 0 if there is none.
pub fn latest_version_number(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let rows = rolls::table.filter(rolls::community_id.eq(community)).filter(rolls::complete);
    Ok(rows.select(diesel::dsl::max(rolls::number)).first::<Option<i64>>(conn)?.unwrap_or_default())
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &RollId,
) -> Result<Option<Version>> {
    let rows =
        rolls::table.find(id).filter(rolls::community_id.eq(community)).filter(rolls::complete);
    rows.select(Version::as_select()).first_optional(conn)
}

pub fn by_ids(conn: &mut Connection, ids: &[&RollId]) -> Result<Vec<Version>> {
    load_in_batches(ids, |ids| {
        let rows = rolls::table.filter(rolls::id.eq_any(ids)).filter(rolls::complete);
        rows.select(Version::as_select()).load(conn)
    })
}

pub fn by_number(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
) -> Result<Option<Version>> {
    let rows =
        rolls::table.filter(rolls::community_id.eq(community)).filter(rolls::number.eq(number));
    let rows = rows.filter(rolls::complete);
    rows.select(Version::as_select()).first_optional(conn)
}

/// Returns up to `limit` versions with a number less than `before_number`, newest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    before_number: i64,
    limit: i64,
) -> Result<Vec<Version>> {
    let rows = rolls::table
        .filter(rolls::community_id.eq(community))
        .filter(rolls::number.lt(before_number));
    let rows = rows.filter(rolls::complete);
    rows.order(rolls::number.desc()).limit(limit).select(Version::as_select()).load(conn)
}

/// Erases the amendment reason of a version.
pub fn erase_reason(conn: &mut Connection, id: &RollId) -> Result<()> {
    diesel::update(rolls::table.find(id)).set(rolls::reason.eq(None::<String>)).run(conn)
}

/// The newest version that was made before `before`.
pub fn find_latest_before(
    conn: &mut Connection,
    community: &CommunityId,
    before: Timestamp,
) -> Result<Option<Version>> {
    let rows = rolls::table
        .filter(rolls::community_id.eq(community))
        .filter(rolls::made_at.lt(before))
        .filter(rolls::complete);
    rows.order(rolls::number.desc()).select(Version::as_select()).first_optional(conn)
}
