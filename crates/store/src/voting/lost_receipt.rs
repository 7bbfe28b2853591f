//! Receipts that owners submitted for ballots that are missing from a restored log.

use self::lost_receipts::dsl;

use crate::base::prelude::*;

diesel::table! {
    held_receipts (poll_id, digest) {
        poll_id -> Text,
        digest -> Text,
        receipt -> Text,
    }
}

diesel::table! {
    lost_receipts (poll_id, digest) {
        poll_id -> Text,
        digest -> Text,
        idx -> BigInt,
        receipt -> Text,
    }
}

/// Stores a receipt with the index of the log entry that contains its digest.
pub fn add(
    conn: &mut Connection,
    poll: &PollId,
    digest: &str,
    idx: i64,
    receipt: &str,
) -> Result<()> {
    let row =
        (dsl::poll_id.eq(poll), dsl::digest.eq(digest), dsl::idx.eq(idx), dsl::receipt.eq(receipt));
    diesel::insert_into(dsl::lost_receipts).values(row).run(conn)
}

/// Returns the index of a receipt's log entry, if the receipt was submitted.
pub fn find_log_index(conn: &mut Connection, poll: &PollId, digest: &str) -> Result<Option<i64>> {
    dsl::lost_receipts.find((poll, digest)).select(dsl::idx).first_optional(conn)
}

/// Returns the receipts that are recorded in the first `size` log entries, in log order.
pub fn list(conn: &mut Connection, poll: &PollId, size: i64) -> Result<Vec<String>> {
    let rows = dsl::lost_receipts.filter(dsl::poll_id.eq(poll)).filter(dsl::idx.lt(size));
    rows.order(dsl::idx).select(dsl::receipt).load(conn)
}

/// Returns the number of submitted receipts, including pending ones.
pub fn count(conn: &mut Connection, poll: &PollId) -> Result<i64> {
    let logged: i64 = dsl::lost_receipts.filter(dsl::poll_id.eq(poll)).count().get_result(conn)?;
    let pending: i64 =
        held_receipts::table.filter(held_receipts::poll_id.eq(poll)).count().get_result(conn)?;
    Ok(logged.saturating_add(pending))
}

/// Stores a receipt as pending until it can be recorded in the log. Replaces a pending receipt with
/// the same digest.
pub fn add_pending_receipt(
    conn: &mut Connection,
    poll: &PollId,
    digest: &str,
    receipt: &str,
) -> Result<()> {
    diesel::delete(held_receipts::table.find((poll, digest))).run(conn)?;
    let row = (
        held_receipts::poll_id.eq(poll),
        held_receipts::digest.eq(digest),
        held_receipts::receipt.eq(receipt),
    );
    diesel::insert_into(held_receipts::table).values(row).run(conn)
}

/// Removes the pending receipts and returns them.
pub fn take_pending_receipts(conn: &mut Connection, poll: &PollId) -> Result<Vec<String>> {
    let rows = held_receipts::table.filter(held_receipts::poll_id.eq(poll));
    diesel::delete(rows).returning(held_receipts::receipt).load(conn)
}
