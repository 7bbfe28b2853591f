//! The signed facts with areas. A log's `facts` entries have only their head counts and digests.

use std::ops::Range;

use crate::base::prelude::*;

diesel::table! {
    exact_facts (poll_id, idx) {
        poll_id -> Text,
        idx -> BigInt,
        document -> Text,
    }
}

/// Stores the document that the log entry at `index` names.
pub fn add(conn: &mut Connection, poll: &PollId, index: i64, document: &str) -> Result<()> {
    let row = (
        exact_facts::poll_id.eq(poll),
        exact_facts::idx.eq(index),
        exact_facts::document.eq(document),
    );
    diesel::insert_into(exact_facts::table).values(row).run(conn)
}

/// Lists the documents of a log's first `size` entries.
pub fn list(conn: &mut Connection, poll: &PollId, size: i64) -> Result<Vec<String>> {
    let rows = exact_facts::table.filter(exact_facts::poll_id.eq(poll));
    rows.filter(exact_facts::idx.lt(size)).select(exact_facts::document).load(conn)
}

/// Returns the index and the document of the last `facts` entry among these entries.
pub fn find_last(
    conn: &mut Connection,
    poll: &PollId,
    entries: Range<i64>,
) -> Result<Option<(i64, String)>> {
    let rows = exact_facts::table
        .filter(exact_facts::poll_id.eq(poll))
        .filter(exact_facts::idx.ge(entries.start))
        .filter(exact_facts::idx.lt(entries.end))
        .order(exact_facts::idx.desc());
    rows.select((exact_facts::idx, exact_facts::document)).first_optional(conn)
}

/// Deletes the documents that only the record needs. The last one stays with the exact certificate,
/// because the result's warnings are computed from both.
pub(crate) fn delete_superseded(conn: &mut Connection, poll: &PollId) -> Result<()> {
    let Some((last, _)) = find_last(conn, poll, 0..i64::MAX)? else { return Ok(()) };

    let rows = exact_facts::table.filter(exact_facts::poll_id.eq(poll));
    diesel::delete(rows.filter(exact_facts::idx.lt(last))).run(conn)
}
