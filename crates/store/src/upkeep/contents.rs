//! Summarises a database or a backup. The queries work with the schema of every release.

use crate::base::catalog::{has_table, load_number, load_texts};
use crate::{Connection, Result, Timestamp};

/// The columns that [`read`] uses. To summarise a dump, they are copied to a temporary database.
pub(super) const COLUMNS: [(&str, &[&str]); 7] = [
    ("accounts", &["id"]),
    ("audit_entries", &["chain", "seq", "at", "digest"]),
    ("ballots", &["idx"]),
    ("communities", &["name"]),
    ("logs", &["last_at"]),
    ("polls", &["id"]),
    ("roll_units", &["until"]),
];

/// The facts by which an operator recognises a database.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Contents {
    /// The communities' names, sorted.
    pub communities: Vec<String>,
    pub account_count: i64,
    /// The number of units on the current rolls.
    pub unit_count: i64,
    pub poll_count: i64,
    /// The number of electronic ballots, including those that were replaced or voided.
    pub ballot_count: i64,
    /// The time of the newest entry in any audit log or poll log.
    pub last_change_at: Option<Timestamp>,
    /// The digest of the first audit log entry, which all copies of a database share.
    pub database_id: Option<String>,
}

impl Contents {
    /// Whether nobody has created an account or a community yet.
    pub fn is_unused(&self) -> bool {
        self.account_count == 0 && self.communities.is_empty()
    }
}

/// Summarises a database. One that has no tables yet counts as unused.
pub fn read(conn: &mut Connection) -> Result<Contents> {
    if !has_table(conn, "accounts")? && !has_table(conn, "communities")? {
        return Ok(Contents::default());
    }

    let mut communities = load_texts(conn, "SELECT name AS text FROM communities")?;
    communities.sort();

    let last_audit_at = load_number(conn, "SELECT max(CAST(at AS BIGINT)) FROM audit_entries")?;
    let last_log_at = load_number(conn, "SELECT max(CAST(last_at AS BIGINT)) FROM logs")?;
    let first_entry =
        "SELECT digest AS text FROM audit_entries WHERE chain = 'service' AND seq = 0";

    Ok(Contents {
        communities,
        account_count: load_number(conn, "SELECT count(*) FROM accounts")?,
        unit_count: load_number(conn, "SELECT count(*) FROM roll_units WHERE until IS NULL")?,
        poll_count: load_number(conn, "SELECT count(*) FROM polls")?,
        ballot_count: load_number(conn, "SELECT count(*) FROM ballots")?,
        last_change_at: Some(last_audit_at.max(last_log_at))
            .filter(|time| *time > 0)
            .map(Timestamp::from_millis),
        database_id: load_texts(conn, first_entry)?.pop(),
    })
}
