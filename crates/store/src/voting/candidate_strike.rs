//! Candidates who were removed from the list after the announcement.

use crate::base::prelude::*;

table! {
    /// The removal of a candidate from the list.
    #[derive(Debug, Clone)]
    pub struct CandidateRemoval in candidate_strikes (poll_id, candidate) {
        pub poll_id: PollId,
        /// The candidate's position in the published list, starting at 0.
        pub candidate: i64,
        /// The document that records the removal, as canonical JSON.
        pub document: String,
        pub struck_at: Timestamp,
        /// The account that recorded the removal; `None` if the candidate withdrew.
        pub struck_by: Option<AccountId>,
        /// Index of the log entry with the document's digest; `None` until voting begins.
        pub log_idx: Option<i64>,
    }
}

/// Inserts a removal. Returns `StoreError::Duplicate` if the candidate was already removed.
pub fn add(conn: &mut Connection, strike: &CandidateRemoval) -> Result<()> {
    diesel::insert_into(candidate_strikes::table).values(strike).run(conn)
}

/// The removed candidates of a poll, in the published order.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<CandidateRemoval>> {
    let rows = candidate_strikes::table
        .filter(candidate_strikes::poll_id.eq(poll))
        .order(candidate_strikes::candidate);
    rows.load(conn)
}

/// Stores the index of the log entry that contains the document's digest.
pub fn set_log_index(
    conn: &mut Connection,
    poll: &PollId,
    candidate: i64,
    index: i64,
) -> Result<()> {
    let row = candidate_strikes::table.find((poll, candidate));
    diesel::update(row).set(candidate_strikes::log_idx.eq(index)).run(conn)
}
