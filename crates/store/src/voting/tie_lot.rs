//! Random draws that break ties.

use crate::base::prelude::*;

table! {
    /// A random draw that breaks a tie. The announcement never changes; the seed is added once.
    #[derive(Debug)]
    pub struct TieDraw in tie_lots (poll_id) {
        pub poll_id: PollId,
        /// The announcement of the draw, as canonical JSON.
        pub announcement: String,
        /// The earliest time at which the seed can be known.
        pub seed_from: Timestamp,
        pub announced_at: Timestamp,
        /// Index of the log entry that contains the announcement's digest.
        pub announced_index: i64,
        pub seed: Option<String>,
        /// When the seed was entered.
        pub seeded_at: Option<Timestamp>,
        /// Index of the log entry that contains one digest of the announcement together with the
        /// seed.
        pub seeded_index: Option<i64>,
    }
}

/// Inserts a draw. Returns `StoreError::Duplicate` if the poll already has one.
pub fn add(conn: &mut Connection, lot: &TieDraw) -> Result<()> {
    diesel::insert_into(tie_lots::table).values(lot).run(conn)
}

/// Deletes a poll's draw, if it has one.
pub fn remove(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::delete(tie_lots::table.find(poll)).run(conn)
}

pub fn find(conn: &mut Connection, poll: &PollId) -> Result<Option<TieDraw>> {
    tie_lots::table.find(poll).first_optional(conn)
}

/// Stores the seed. Returns false if the draw already has a seed.
pub fn set_seed(
    conn: &mut Connection,
    poll: &PollId,
    seed: &str,
    at: Timestamp,
    index: i64,
) -> Result<bool> {
    let row = tie_lots::table.find(poll).filter(tie_lots::seed.is_null());
    let change =
        (tie_lots::seed.eq(seed), tie_lots::seeded_at.eq(at), tie_lots::seeded_index.eq(index));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}
