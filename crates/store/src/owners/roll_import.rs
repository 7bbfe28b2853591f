//! Roll imports, and the saved column mapping of each community.

use crate::base::prelude::*;
use crate::plus_one;

column_enum! {
    /// The state of an import.
    pub enum ImportStatus { Open, Taken, Discarded }
}

table! {
    pub struct Import in roll_imports (id) {
        /// UUIDv7.
        pub id: ImportId,
        /// Row version, incremented on every update.
        pub version: i64,
        pub community_id: CommunityId,
        pub state: ImportStatus,
        /// SHA-256 of the file, hexadecimal.
        pub file_digest: String,
        /// The column mapping as JSON.
        pub mapping: String,
        /// The cells of the uploaded file, encrypted. `None` once the import has ended.
        pub cells: Option<String>,
        /// The encrypted decisions; `None` once the import has ended.
        pub decisions: Option<String>,
        /// The roll version that the import created.
        pub roll_id: Option<RollId>,
        /// The account that started it.
        pub begun_by: AccountId,
        /// When it was started.
        pub begun_at: Timestamp,
        /// When it was completed or discarded.
        pub ended_at: Option<Timestamp>,
        /// The roll version that was the newest when the import was started.
        pub base_id: Option<RollId>,
    }
}

/// An import without its cells, which are large.
#[derive(Queryable, Selectable)]
#[diesel(table_name = roll_imports)]
pub struct ImportSummary {
    pub id: ImportId,
    pub state: ImportStatus,
    pub roll_id: Option<RollId>,
    pub begun_by: AccountId,
    pub begun_at: Timestamp,
    pub ended_at: Option<Timestamp>,
}

diesel::table! {
    roll_mappings (community_id) {
        community_id -> Text,
        mapping -> Text,
    }
}

pub fn add(conn: &mut Connection, import: &Import) -> Result<()> {
    diesel::insert_into(roll_imports::table).values(import).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &ImportId,
) -> Result<Option<Import>> {
    let rows = roll_imports::table.find(id).filter(roll_imports::community_id.eq(community));
    rows.first_optional(conn)
}

/// The newest version of the roll when the import was started.
pub fn base_version_id(conn: &mut Connection, id: &ImportId) -> Result<Option<RollId>> {
    roll_imports::table.find(id).select(roll_imports::base_id).first(conn)
}

pub fn state_and_version(
    conn: &mut Connection,
    community: &CommunityId,
    id: &ImportId,
) -> Result<Option<(ImportStatus, i64)>> {
    let rows = roll_imports::table.find(id).filter(roll_imports::community_id.eq(community));
    rows.select((roll_imports::state, roll_imports::version)).first_optional(conn)
}

/// Returns a page of imports with an id greater than `after`, oldest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<ImportSummary>> {
    let rows = roll_imports::table
        .filter(roll_imports::community_id.eq(community))
        .filter(roll_imports::id.gt(after));
    rows.order(roll_imports::id).limit(limit).select(ImportSummary::as_select()).load(conn)
}

pub fn open_ids(conn: &mut Connection, community: &CommunityId) -> Result<Vec<ImportId>> {
    let rows = roll_imports::table
        .filter(roll_imports::community_id.eq(community))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    rows.order(roll_imports::id).select(roll_imports::id).load(conn)
}

/// Returns the ids of the open imports that were started before `cutoff`.
pub fn stale_ids(
    conn: &mut Connection,
    community: &CommunityId,
    cutoff: Timestamp,
) -> Result<Vec<ImportId>> {
    let rows = roll_imports::table
        .filter(roll_imports::community_id.eq(community))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    rows.filter(roll_imports::begun_at.lt(cutoff))
        .order(roll_imports::id)
        .select(roll_imports::id)
        .load(conn)
}

/// Discards an open import without checking its row version.
pub fn discard(conn: &mut Connection, id: &ImportId, at: Timestamp) -> Result<()> {
    let row = roll_imports::table.find(id).filter(roll_imports::state.eq(ImportStatus::Open));
    let change = (
        roll_imports::state.eq(ImportStatus::Discarded),
        roll_imports::cells.eq(None::<String>),
        roll_imports::decisions.eq(None::<String>),
        roll_imports::ended_at.eq(at),
        roll_imports::version.eq(plus_one(roll_imports::version)),
    );
    diesel::update(row).set(change).run(conn)
}

/// Sets the column mapping, unless the import was changed since `version`. Returns whether it was
/// updated.
pub fn set_mapping(
    conn: &mut Connection,
    id: &ImportId,
    version: i64,
    mapping: &str,
) -> Result<bool> {
    let row = roll_imports::table
        .find(id)
        .filter(roll_imports::version.eq(version))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    let change = (
        roll_imports::mapping.eq(mapping),
        roll_imports::version.eq(plus_one(roll_imports::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Sets the decisions, unless the import was changed since `version`. Returns whether it was
/// updated.
pub fn set_decisions(
    conn: &mut Connection,
    id: &ImportId,
    version: i64,
    decisions: &str,
) -> Result<bool> {
    let row = roll_imports::table
        .find(id)
        .filter(roll_imports::version.eq(version))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    let change = (
        roll_imports::decisions.eq(decisions),
        roll_imports::version.eq(plus_one(roll_imports::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Ends an import and deletes its cells and decisions, unless it was changed since `version`.
/// `roll` is the roll version it created, or `None` if it was discarded. Returns whether the row
/// was updated.
pub fn finish(
    conn: &mut Connection,
    id: &ImportId,
    version: i64,
    roll: Option<&RollId>,
    at: Timestamp,
) -> Result<bool> {
    let row = roll_imports::table
        .find(id)
        .filter(roll_imports::version.eq(version))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    let state = if roll.is_some() { ImportStatus::Taken } else { ImportStatus::Discarded };
    let change = (
        roll_imports::state.eq(state),
        roll_imports::cells.eq(None::<String>),
        roll_imports::decisions.eq(None::<String>),
        roll_imports::roll_id.eq(roll),
        roll_imports::ended_at.eq(at),
        roll_imports::version.eq(plus_one(roll_imports::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

pub fn saved_mapping(conn: &mut Connection, community: &CommunityId) -> Result<Option<String>> {
    roll_mappings::table.find(community).select(roll_mappings::mapping).first_optional(conn)
}

/// Saves the column mapping, so that the next import can reuse it.
pub fn save_mapping(conn: &mut Connection, community: &CommunityId, mapping: &str) -> Result<()> {
    let update = diesel::update(roll_mappings::table.find(community))
        .set(roll_mappings::mapping.eq(mapping));
    if update.execute(conn)? == 0 {
        let row = (roll_mappings::community_id.eq(community), roll_mappings::mapping.eq(mapping));
        diesel::insert_into(roll_mappings::table).values(row).run(conn)?;
    }
    Ok(())
}

/// The open imports of a community, with the time at which each began.
pub fn list_open_imports(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Vec<(ImportId, Timestamp)>> {
    let rows = roll_imports::table
        .filter(roll_imports::community_id.eq(community))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    rows.select((roll_imports::id, roll_imports::begun_at)).load(conn)
}
