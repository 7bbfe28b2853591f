//! Staff notes about a poll.

use crate::base::prelude::*;

column_enum! {
    /// What a memo records.
    pub enum MemoKind { BoxSeal, Boxes, BoxesInUse, Dispute, HandOut, Reversal, Settlement, Signer, SkippedImports, DraftKey, EarlyEnd, LockOuts, Minutes, Office, Offline, Replacement }
}

table! {
    pub struct Memo in memos (id) {
        /// UUIDv7.
        pub id: MemoId,
        pub poll_id: PollId,
        pub kind: MemoKind,
        /// Position among the memos of this kind, from 0.
        pub place: i64,
        /// The memo's content, as encrypted JSON.
        pub content: String,
        pub recorded_by: AccountId,
        pub recorded_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, memo: &Memo) -> Result<()> {
    diesel::insert_into(memos::table).values(memo).run(conn)
}

/// A poll's memos of a kind, oldest first.
pub fn list(conn: &mut Connection, poll: &PollId, kind: MemoKind) -> Result<Vec<Memo>> {
    let rows = memos::table.filter(memos::poll_id.eq(poll)).filter(memos::kind.eq(kind));
    rows.order(memos::place).load(conn)
}

/// Like [`list`], but for several polls.
pub fn list_for_polls(
    conn: &mut Connection,
    polls: &[&PollId],
    kind: MemoKind,
) -> Result<Vec<Memo>> {
    let rows = memos::table.filter(memos::poll_id.eq_any(polls)).filter(memos::kind.eq(kind));
    rows.order(memos::place).load(conn)
}

/// The polls that have a memo of this kind.
pub fn list_poll_ids(conn: &mut Connection, kind: MemoKind) -> Result<Vec<PollId>> {
    memos::table.filter(memos::kind.eq(kind)).select(memos::poll_id).distinct().load(conn)
}

pub fn remove(conn: &mut Connection, id: &MemoId) -> Result<()> {
    diesel::delete(memos::table.find(id)).run(conn)
}
