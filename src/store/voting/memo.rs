//! Staff notes about a poll.

use crate::store::base::prelude::*;
use crate::store::base::schema::memos;
use crate::store::{Connection, Millis, Result, text_enum};

text_enum! {
    /// What a memo records.
    pub(crate) enum MemoKind { BoxSeal, Boxes, BoxesInUse, Minutes, Office, Offline }
}

#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = memos, treat_none_as_default_value = false)]
pub(crate) struct Memo {
    /// UUIDv7.
    pub(crate) id: String,
    pub(crate) poll_id: String,
    pub(crate) kind: MemoKind,
    /// Position among the memos of this kind, from 0.
    pub(crate) place: i64,
    /// The memo's content, as sealed JSON.
    pub(crate) content: String,
    pub(crate) recorded_by: String,
    pub(crate) recorded_at: Millis,
}

pub(crate) fn add(conn: &mut Connection, memo: &Memo) -> Result<()> {
    diesel::insert_into(memos::table).values(memo).execute(conn)?;
    Ok(())
}

/// A poll's memos of a kind, oldest first.
pub(crate) fn list(conn: &mut Connection, poll: &str, kind: MemoKind) -> Result<Vec<Memo>> {
    let rows = memos::table.filter(memos::poll_id.eq(poll)).filter(memos::kind.eq(kind));
    Ok(rows.order(memos::place).select(Memo::as_select()).load(conn)?)
}

/// The same for many polls.
pub(crate) fn list_of_polls(conn: &mut Connection, polls: &[&str], kind: MemoKind) -> Result<Vec<Memo>> {
    let rows = memos::table.filter(memos::poll_id.eq_any(polls)).filter(memos::kind.eq(kind));
    Ok(rows.order(memos::place).select(Memo::as_select()).load(conn)?)
}

pub(crate) fn remove(conn: &mut Connection, id: &str) -> Result<()> {
    diesel::delete(memos::table.find(id)).execute(conn)?;
    Ok(())
}
