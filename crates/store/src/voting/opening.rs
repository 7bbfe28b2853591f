//! Openings: the files that are fixed before voting starts, exactly as they appear in the poll's
//! record.

use crate::StoreError;
use crate::base::prelude::*;
use crate::voting::published::announced_packages;

table! {
    /// The files that are fixed before voting starts, except for the credential lists.
    #[derive(Debug)]
    pub struct Opening in openings (poll_id) {
        pub poll_id: PollId,
        /// The text of `opening.json`.
        pub opening: String,
        /// The text of `election.json`.
        pub election: String,
        /// The text of `trustees.json`.
        pub trustees: String,
        /// The election's fingerprint φ.
        pub phi: String,
        pub prepared_by: AccountId,
        pub prepared_at: Timestamp,
    }
    other columns {
        people: String,
        area: String,
    }
}

/// The credential lists of an opening. They are read one at a time and only where needed, because
/// they are megabytes long, and a PostgreSQL connection keeps a buffer as large as the longest row
/// that it has read.
#[derive(Debug, Insertable)]
#[diesel(table_name = openings, treat_none_as_default_value = false)]
pub struct CredentialFiles {
    /// `people.json`: the credentials, each with weight 1.
    pub people: String,
    /// `area.json`: the credentials, weighted by area.
    pub area: String,
}

/// Inserts an opening. Returns `StoreError::Duplicate` if the poll already has one.
pub fn add(conn: &mut Connection, opening: &Opening, lists: &CredentialFiles) -> Result<()> {
    diesel::insert_into(openings::table).values((opening, lists)).run(conn)
}

pub fn find(conn: &mut Connection, poll: &PollId) -> Result<Option<Opening>> {
    openings::table.find(poll).select(Opening::as_select()).first_optional(conn)
}

/// Like [`find`], for a poll that must have an opening.
pub fn get(conn: &mut Connection, poll: &PollId) -> Result<Opening> {
    find(conn, poll)?.ok_or_else(|| StoreError::inconsistent(poll, "has no opening"))
}

/// Returns one file of a poll's opening. `name` is the file name in the poll's record, such as
/// `election.json`.
pub fn file(conn: &mut Connection, poll: &PollId, name: &str) -> Result<Option<String>> {
    let row = openings::table.find(poll);
    match name {
        "opening.json" => row.select(openings::opening).first_optional(conn),
        "election.json" => row.select(openings::election).first_optional(conn),
        "trustees.json" => row.select(openings::trustees).first_optional(conn),
        "people.json" => row.select(openings::people).first_optional(conn),
        "area.json" => row.select(openings::area).first_optional(conn),
        _ => Ok(None),
    }
}

pub fn is_prepared(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    diesel::select(diesel::dsl::exists(openings::table.find(poll))).get_result(conn)
}

/// The announced `package.json`.
pub fn package(conn: &mut Connection, poll: &PollId) -> Result<Option<String>> {
    announced_packages::table.find(poll).select(announced_packages::package).first_optional(conn)
}

/// Like [`package`], for an announced poll.
pub fn get_package(conn: &mut Connection, poll: &PollId) -> Result<String> {
    package(conn, poll)?.ok_or_else(|| StoreError::inconsistent(poll, "has no package"))
}
