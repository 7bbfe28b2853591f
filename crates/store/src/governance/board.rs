//! The entries of a community's board (公告栏).

use yepiao_assembly::board::{EntryKind, Origin};
use yepiao_assembly::relay::Enterer;

use crate::base::prelude::*;
use crate::load_where_in;

column_enum! {
    /// Whether an entry or its files were taken down.
    pub enum EntryState { Posted, FilesTakenDown, TakenDown }
}

table! {
    /// An entry without its content.
    #[derive(Debug, Clone)]
    pub struct BoardEntryRow in board_entries (id) {
        /// UUIDv7.
        pub id: BoardEntryId,
        pub community_id: CommunityId,
        /// The entry's number. Each community counts from 1, and skips numbers only after a
        /// restore.
        pub number: i64,
        pub kind: EntryKind,
        pub state: EntryState,
        /// Empty once the entry is taken down, unless the service wrote it.
        pub title: String,
        /// SHA-256 of the content, hexadecimal.
        pub digest: String,
        /// The id of the entry that this one replaces.
        pub corrects: Option<BoardEntryId>,
        pub posted_at: Timestamp,
        pub taken_down_at: Option<Timestamp>,
        pub origin: Origin,
        /// The role that entered it on behalf of the issuing body (代录).
        pub relayed_by: Option<Enterer>,
        /// What stays public of an entry that was taken down, as JSON.
        pub remainder: Option<String>,
        /// The cancellations and delays that it announces, as JSON. `None` if its author did not
        /// say.
        pub poll_news: Option<String>,
    }
    other columns {
        content: Option<String>,
    }
}

impl BoardEntryRow {
    pub fn resembles_result(&self) -> bool {
        self.origin.resembles_result(self.kind, &self.title, self.corrects.is_some())
    }
}

pub fn add(conn: &mut Connection, row: &BoardEntryRow, content: &str) -> Result<()> {
    diesel::insert_into(board_entries::table).values(row).run(conn)?;
    diesel::update(board_entries::table.find(&row.id))
        .set(board_entries::content.eq(content))
        .run(conn)
}

/// All entries of a community, newest first.
pub fn list(conn: &mut Connection, community: &CommunityId) -> Result<Vec<BoardEntryRow>> {
    let rows = board_entries::table
        .filter(board_entries::community_id.eq(community))
        .order(board_entries::number.desc());
    rows.select(BoardEntryRow::as_select()).load(conn)
}

/// The number, kind, time and digest of each of a community's entries up to the number `last`,
/// oldest first.
pub fn list_digests(
    conn: &mut Connection,
    community: &CommunityId,
    last: i64,
) -> Result<Vec<(i64, EntryKind, Timestamp, String)>> {
    let rows = board_entries::table
        .filter(board_entries::community_id.eq(community))
        .filter(board_entries::number.le(last));
    let columns = (
        board_entries::number,
        board_entries::kind,
        board_entries::posted_at,
        board_entries::digest,
    );
    rows.order(board_entries::number).select(columns).load(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &BoardEntryId,
) -> Result<Option<BoardEntryRow>> {
    let row = board_entries::table.find(id).filter(board_entries::community_id.eq(community));
    row.select(BoardEntryRow::as_select()).first_optional(conn)
}

/// The id of the entry that replaces this one.
pub fn find_correction(conn: &mut Connection, id: &BoardEntryId) -> Result<Option<BoardEntryId>> {
    board_entries::table
        .filter(board_entries::corrects.eq(id))
        .select(board_entries::id)
        .first_optional(conn)
}

/// Returns the ids among `ids` whose entries have been replaced by a correction.
pub fn list_corrected(conn: &mut Connection, ids: &[&BoardEntryId]) -> Result<Vec<BoardEntryId>> {
    let rows = board_entries::table.filter(board_entries::corrects.eq_any(ids));
    rows.select(board_entries::corrects.assume_not_null()).load(conn)
}

/// The number of the newest entry; 0 if there is none.
pub fn last_number(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let rows = board_entries::table.filter(board_entries::community_id.eq(community));
    Ok(rows
        .select(diesel::dsl::max(board_entries::number))
        .first::<Option<i64>>(conn)?
        .unwrap_or(0))
}

pub fn count_posted_after(
    conn: &mut Connection,
    community: &CommunityId,
    after: Timestamp,
) -> Result<i64> {
    let rows = board_entries::table.filter(board_entries::community_id.eq(community));
    rows.filter(board_entries::posted_at.gt(after)).count().get_result(conn)
}

/// Up to `limit` entries before this time and number, newest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    kind: Option<EntryKind>,
    at: Timestamp,
    number: i64,
    limit: i64,
) -> Result<Vec<BoardEntryRow>> {
    let rows = board_entries::table
        .filter(board_entries::community_id.eq(community))
        .filter(board_entries::posted_at.le(at))
        .filter(board_entries::posted_at.lt(at).or(board_entries::number.lt(number)))
        .order((board_entries::posted_at.desc(), board_entries::number.desc()))
        .limit(limit)
        .select(BoardEntryRow::as_select());
    match kind {
        None => rows.load(conn),
        Some(kind) => rows.filter(board_entries::kind.eq(kind)).load(conn),
    }
}

/// The entries of one kind with their content as JSON, newest first.
pub fn list_with_contents(
    conn: &mut Connection,
    community: &CommunityId,
    kind: EntryKind,
) -> Result<Vec<(BoardEntryRow, Option<String>)>> {
    let rows = board_entries::table
        .filter(board_entries::community_id.eq(community))
        .filter(board_entries::kind.eq(kind));
    let mut entries: Vec<(BoardEntryRow, Option<String>)> =
        rows.select((BoardEntryRow::as_select(), board_entries::content)).load(conn)?;
    // Sort here, because `ORDER BY` might make the database scan entries of all kinds.
    entries.sort_by_key(|(row, _)| std::cmp::Reverse(row.number));
    Ok(entries)
}

/// An entry's content as JSON. `None` if the entry was taken down.
pub fn find_content(conn: &mut Connection, id: &BoardEntryId) -> Result<Option<String>> {
    Ok(board_entries::table
        .find(id)
        .select(board_entries::content)
        .first_optional::<Option<String>>(conn)?
        .flatten())
}

/// The id and the JSON of each of these entries that was not taken down.
pub fn list_contents(
    conn: &mut Connection,
    ids: &[&BoardEntryId],
) -> Result<Vec<(BoardEntryId, String)>> {
    let rows = board_entries::table.filter(board_entries::content.is_not_null());
    let rows = rows.select((board_entries::id, board_entries::content.assume_not_null()));
    load_where_in!(conn, rows, board_entries::id, ids)
}

pub fn list_by_ids(conn: &mut Connection, ids: &[&BoardEntryId]) -> Result<Vec<BoardEntryRow>> {
    let rows = board_entries::table.select(BoardEntryRow::as_select());
    load_where_in!(conn, rows, board_entries::id, ids)
}

pub fn take_files_down(conn: &mut Connection, id: &BoardEntryId, at: Timestamp) -> Result<()> {
    let change =
        (board_entries::state.eq(EntryState::FilesTakenDown), board_entries::taken_down_at.eq(at));
    diesel::update(board_entries::table.find(id)).set(change).run(conn)
}

/// Restores an entry's title and content. Its files stay hidden if `files_taken_down_at` is set.
pub fn put_back(
    conn: &mut Connection,
    id: &BoardEntryId,
    title: &str,
    content: &str,
    files_taken_down_at: Option<Timestamp>,
) -> Result<()> {
    let change = (
        board_entries::state
            .eq(files_taken_down_at.map_or(EntryState::Posted, |_| EntryState::FilesTakenDown)),
        board_entries::taken_down_at.eq(files_taken_down_at),
        board_entries::title.eq(title),
        board_entries::remainder.eq(None::<String>),
        board_entries::content.eq(content),
    );
    diesel::update(board_entries::table.find(id)).set(change).run(conn)
}

/// Replaces an entry's title and content with what stays public.
pub fn take_down(
    conn: &mut Connection,
    id: &BoardEntryId,
    title: &str,
    remainder: &str,
    at: Timestamp,
) -> Result<()> {
    let change = (
        board_entries::state.eq(EntryState::TakenDown),
        board_entries::taken_down_at.eq(at),
        board_entries::title.eq(title),
        board_entries::remainder.eq(remainder),
        board_entries::content.eq(None::<String>),
    );
    diesel::update(board_entries::table.find(id)).set(change).run(conn)
}
