//! Rulings on a poll's result, and proposals for them.

use crate::base::prelude::*;

column_enum! {
    pub enum RulingState { Proposed, Confirmed, Revoked, Withdrawn }
}

table! {
    pub struct RulingRow in rulings (poll_id, number) {
        pub poll_id: PollId,
        /// The ruling's number within its poll, from 1.
        pub number: i64,
        pub state: RulingState,
        /// The ruling as JSON.
        pub content: String,
    }
}

/// Stores a ruling, replacing its earlier version. The poll must be locked.
pub fn save(conn: &mut Connection, row: &RulingRow) -> Result<()> {
    diesel::delete(rulings::table.find((&row.poll_id, row.number))).run(conn)?;
    diesel::insert_into(rulings::table).values(row).run(conn)
}

/// Counts a poll's rulings, including withdrawn proposals.
pub fn count(conn: &mut Connection, poll: &PollId) -> Result<i64> {
    rulings::table.filter(rulings::poll_id.eq(poll)).count().get_result(conn)
}

/// Lists a poll's rulings by number, without withdrawn proposals.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<RulingRow>> {
    let rows = rulings::table
        .filter(rulings::poll_id.eq(poll))
        .filter(rulings::state.ne(RulingState::Withdrawn));
    rows.order(rulings::number).load(conn)
}
