//! Rows of the audit log. `yepiao_flows::accounts::audit` defines how they are chained.

use std::ops::RangeInclusive;

use crate::base::prelude::*;
use crate::{BATCH_SIZE, plus_one, write};

table! {
    /// An entry of the audit log. It never changes ([`crate::base::guards`]).
    pub struct Entry in audit_entries (chain, seq) {
        /// The chain that the entry belongs to: a community's id, or `service`.
        pub chain: String,
        /// Position in the chain, from 0, without gaps.
        pub seq: i64,
        pub at: Timestamp,
        /// The account that acted; `None` for the command line and for callers without an account.
        pub account_id: Option<AccountId>,
        /// The name of the action.
        pub action: String,
        /// The id of the object that the action applies to.
        pub object: String,
        /// Details of the action, as a JSON object. They contain no personal data.
        pub details: String,
        /// Digest of the previous entry; empty for the first entry.
        pub previous: String,
        /// SHA-256 of all the other fields, hexadecimal.
        pub digest: String,
    }
}

pub fn create_chain(conn: &mut Connection, chain: &str) -> Result<()> {
    let row = (chains::id.eq(chain), chains::next_seq.eq(0), chains::head.eq(""));
    diesel::insert_into(chains::table).values(row).run(conn)
}

/// Reserves the next number and returns it with the digest of the previous entry. Locks the chain
/// until the transaction ends.
pub fn reserve_next_number(conn: &mut Connection, chain: &str) -> Result<Option<(i64, String)>> {
    let update = diesel::update(chains::table.find(chain))
        .set(chains::next_seq.eq(plus_one(chains::next_seq)))
        .returning((chains::next_seq, chains::head));
    let row: Option<(i64, String)> = update.get_optional(conn)?;
    Ok(row.map(|(next, head)| (next.saturating_sub(1), head)))
}

/// Inserts an entry whose number was reserved by [`reserve_next_number`].
pub fn add(conn: &mut Connection, entry: &Entry) -> Result<()> {
    diesel::insert_into(audit_entries::table).values(entry).run(conn)?;
    diesel::update(chains::table.find(&entry.chain)).set(chains::head.eq(&entry.digest)).run(conn)
}

/// Up to `limit` entries of a chain, in order, starting at number `from`.
pub fn page(conn: &mut Connection, chain: &str, from: i64, limit: i64) -> Result<Vec<Entry>> {
    let rows = audit_entries::table
        .filter(audit_entries::chain.eq(chain))
        .filter(audit_entries::seq.ge(from));
    rows.order(audit_entries::seq).limit(limit).load(conn)
}

/// The entries of a community's chain with this action on this object.
pub fn list_actions_on(
    conn: &mut Connection,
    community: &CommunityId,
    action: &str,
    object: &str,
) -> Result<Vec<Entry>> {
    let rows = audit_entries::table
        .filter(audit_entries::chain.eq(community))
        .filter(audit_entries::action.eq(action));
    rows.filter(audit_entries::object.eq(object)).load(conn)
}

table! {
    /// The head of an audit log, and how much of the log has been verified.
    pub struct Chain in chains (id) {
        pub id: String,
        /// The number of the next entry.
        pub next_seq: i64,
        /// The digest of the last entry.
        pub head: String,
        pub checked_count: i64,
        /// The digest of the last entry that was checked.
        pub checked_head: String,
    }
}

pub fn chains(conn: &mut Connection) -> Result<Vec<Chain>> {
    chains::table.order(chains::id).load(conn)
}

/// Returns each audit log's id, next entry number and last digest. Works with any schema version.
pub fn list_heads(conn: &mut Connection) -> Result<Vec<(String, i64, String)>> {
    chains::table.order(chains::id).select((chains::id, chains::next_seq, chains::head)).load(conn)
}

pub fn count_entries(conn: &mut Connection, chain: &str) -> Result<i64> {
    chains::table.find(chain).select(chains::next_seq).first(conn)
}

pub fn count_chains(conn: &mut Connection) -> Result<i64> {
    chains::table.count().get_result(conn)
}

/// Returns the audit logs whose length has changed since they were last verified.
pub fn list_unchecked_chains(conn: &mut Connection) -> Result<Vec<Chain>> {
    let rows = chains::table.filter(chains::checked_count.ne(chains::next_seq));
    rows.order(chains::id).load(conn)
}

/// Records for each chain how many entries were checked, and the digest of the last. It opens its
/// own transactions.
pub fn save_checked(conn: &mut Connection, checked: &[(String, i64, String)]) -> Result<()> {
    // On PostgreSQL, holding several chains could deadlock with a request that writes to two.
    let batch_size = if matches!(conn, Connection::Postgres(_)) { 1 } else { BATCH_SIZE };
    for batch in checked.chunks(batch_size) {
        write(conn, |conn| -> Result<()> {
            for (id, count, head) in batch {
                let row = chains::table.find(id).filter(chains::checked_count.lt(count));
                diesel::update(row)
                    .set((chains::checked_count.eq(count), chains::checked_head.eq(head)))
                    .run(conn)?;
            }
            Ok(())
        })?;
    }
    Ok(())
}

/// Returns the accounts that have entries in this chain.
pub fn accounts(conn: &mut Connection, chain: &str) -> Result<Vec<AccountId>> {
    let rows = audit_entries::table
        .filter(audit_entries::chain.eq(chain))
        .filter(audit_entries::account_id.is_not_null());
    rows.select(audit_entries::account_id.assume_not_null()).distinct().load(conn)
}

/// Returns the chains that contain entries by this account.
pub fn chains_by_account(conn: &mut Connection, account: &AccountId) -> Result<Vec<String>> {
    audit_entries::table
        .filter(audit_entries::account_id.eq(account))
        .select(audit_entries::chain)
        .distinct()
        .load(conn)
}

/// Whether a chain has an entry by this account in this period, apart from `ignored_action`.
pub fn has_acted(
    conn: &mut Connection,
    chain: &str,
    account: &AccountId,
    period: RangeInclusive<Timestamp>,
    ignored_action: &str,
) -> Result<bool> {
    let rows = audit_entries::table
        .filter(audit_entries::account_id.eq(account))
        .filter(audit_entries::chain.eq(chain))
        .filter(audit_entries::at.ge(*period.start()))
        .filter(audit_entries::at.le(*period.end()))
        .filter(audit_entries::action.ne(ignored_action));
    Ok(rows.select(audit_entries::seq).first_optional::<i64>(conn)?.is_some())
}

/// Whether an account took one of these actions in this period.
pub fn has_taken(
    conn: &mut Connection,
    chain: &str,
    account: &AccountId,
    period: RangeInclusive<Timestamp>,
    actions: &[&str],
) -> Result<bool> {
    let rows = audit_entries::table
        .filter(audit_entries::account_id.eq(account))
        .filter(audit_entries::chain.eq(chain))
        .filter(audit_entries::at.ge(*period.start()))
        .filter(audit_entries::at.le(*period.end()))
        .filter(audit_entries::action.eq_any(actions));
    Ok(rows.select(audit_entries::seq).first_optional::<i64>(conn)?.is_some())
}

/// Returns the accounts that have taken one of these actions on an object since `from`.
pub fn list_actors(
    conn: &mut Connection,
    community: &CommunityId,
    actions: &[&str],
    object: &str,
    from: Timestamp,
) -> Result<Vec<AccountId>> {
    let rows = audit_entries::table
        .filter(audit_entries::chain.eq(community))
        .filter(audit_entries::action.eq_any(actions))
        .filter(audit_entries::at.ge(from))
        .filter(audit_entries::object.eq(object))
        .filter(audit_entries::account_id.is_not_null());
    rows.select(audit_entries::account_id.assume_not_null()).distinct().load(conn)
}
