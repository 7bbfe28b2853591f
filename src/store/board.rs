//! The entries of an estate's board (公告栏).

use crate::assembly::board::EntryKind;
use crate::store::prelude::*;
use crate::store::schema::board_entries;
use crate::store::{Connection, Millis, Result, text_enum};

text_enum! {
    /// What is left of an entry. Something is taken down because it holds personal data.
    pub(crate) enum EntryState { Posted, FilesTakenDown, TakenDown }
}

/// An entry without its content.
#[derive(Debug, Clone, Queryable, Selectable, Insertable)]
#[diesel(table_name = board_entries, treat_none_as_default_value = false)]
pub(crate) struct Row {
    /// UUIDv7.
    pub(crate) id: String,
    pub(crate) community_id: String,
    /// From 1 in each community, without gaps.
    pub(crate) number: i64,
    pub(crate) kind: EntryKind,
    pub(crate) state: EntryState,
    /// Empty once the entry is taken down.
    pub(crate) title: String,
    /// SHA-256 of the content, hexadecimal.
    pub(crate) digest: String,
    /// The id of the entry that this one replaces.
    pub(crate) corrects: Option<String>,
    pub(crate) posted_at: Millis,
    pub(crate) taken_down_at: Option<Millis>,
}

pub(crate) fn add(conn: &mut Connection, row: &Row, content: &str) -> Result<()> {
    diesel::insert_into(board_entries::table).values(row).execute(conn)?;
    diesel::update(board_entries::table.find(&row.id)).set(board_entries::content.eq(content)).execute(conn)?;
    Ok(())
}

/// All entries of a community, newest first.
pub(crate) fn list(conn: &mut Connection, community: &str) -> Result<Vec<Row>> {
    let rows = board_entries::table.filter(board_entries::community_id.eq(community)).order(board_entries::number.desc());
    Ok(rows.select(Row::as_select()).load(conn)?)
}

/// The entries of a kind with their frozen JSON, newest first.
pub(crate) fn list_with_contents(conn: &mut Connection, community: &str, kind: EntryKind) -> Result<Vec<(Row, Option<String>)>> {
    let rows = board_entries::table.filter(board_entries::community_id.eq(community)).filter(board_entries::kind.eq(kind));
    Ok(rows.order(board_entries::number.desc()).select((Row::as_select(), board_entries::content)).load(conn)?)
}

/// The frozen JSON of an entry. `None` if it was taken down.
pub(crate) fn find_content(conn: &mut Connection, id: &str) -> Result<Option<String>> {
    Ok(board_entries::table.find(id).select(board_entries::content).first::<Option<String>>(conn).optional()?.flatten())
}

pub(crate) fn take_files_down(conn: &mut Connection, id: &str, at: Millis) -> Result<()> {
    let change = (board_entries::state.eq(EntryState::FilesTakenDown), board_entries::taken_down_at.eq(at));
    diesel::update(board_entries::table.find(id)).set(change).execute(conn)?;
    Ok(())
}

/// Deletes an entry's title and content.
pub(crate) fn take_down(conn: &mut Connection, id: &str, at: Millis) -> Result<()> {
    let change = (
        board_entries::state.eq(EntryState::TakenDown),
        board_entries::taken_down_at.eq(at),
        board_entries::title.eq(""),
        board_entries::content.eq(None::<String>),
    );
    diesel::update(board_entries::table.find(id)).set(change).execute(conn)?;
    Ok(())
}
