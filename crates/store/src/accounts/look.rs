//! Counts the audit log entries that record access to personal data.

use diesel::dsl::count_star;

use crate::accounts::audit::audit_entries::{self, dsl};
use crate::base::prelude::*;

/// How many entries with one of these actions each account has in a chain, since `since`.
pub fn count_by_account(
    conn: &mut Connection,
    chain: &str,
    actions: &[&str],
    since: Timestamp,
) -> Result<Vec<(Option<AccountId>, i64)>> {
    let rows = audit_entries::table
        .filter(dsl::chain.eq(chain))
        .filter(dsl::action.eq_any(actions))
        .filter(dsl::at.ge(since));
    rows.group_by(dsl::account_id).select((dsl::account_id, count_star())).load(conn)
}

/// Returns the times of an account's latest entries with one of these actions, newest first.
pub fn list_times(
    conn: &mut Connection,
    chain: &str,
    account: &AccountId,
    actions: &[&str],
    since: Timestamp,
    limit: i64,
) -> Result<Vec<Timestamp>> {
    let rows = audit_entries::table
        .filter(dsl::chain.eq(chain))
        .filter(dsl::action.eq_any(actions))
        .filter(dsl::at.ge(since));
    rows.filter(dsl::account_id.eq(account))
        .order(dsl::at.desc())
        .limit(limit)
        .select(dsl::at)
        .load(conn)
}
