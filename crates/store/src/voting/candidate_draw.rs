//! Random draws that decide the order of candidates.

use crate::base::prelude::*;

table! {
    /// A random draw. The announcement never changes; the seed is added once.
    pub struct Draw in candidate_draws (poll_id, seq) {
        pub poll_id: PollId,
        /// Number of the draw in its poll, from 0.
        pub seq: i64,
        /// The entries to be ordered, as a JSON array of strings.
        pub entrants: String,
        pub source: String,
        /// The earliest time at which the seed can be known.
        pub seed_from: Timestamp,
        pub announced_at: Timestamp,
        pub seed: Option<String>,
        /// When the seed was entered.
        pub seeded_at: Option<Timestamp>,
    }
}

/// Inserts a draw. Returns `StoreError::Duplicate` if its number is already taken.
pub fn add(conn: &mut Connection, draw: &Draw) -> Result<()> {
    diesel::insert_into(candidate_draws::table).values(draw).run(conn)
}

/// All draws of a poll, oldest first.
pub fn all(conn: &mut Connection, poll: &PollId) -> Result<Vec<Draw>> {
    let rows = candidate_draws::table.filter(candidate_draws::poll_id.eq(poll));
    rows.order(candidate_draws::seq).load(conn)
}

/// Stores the seed. Returns false if the draw already has a seed.
pub fn set_seed(
    conn: &mut Connection,
    poll: &PollId,
    seq: i64,
    seed: &str,
    at: Timestamp,
) -> Result<bool> {
    let row = candidate_draws::table.find((poll, seq)).filter(candidate_draws::seed.is_null());
    let change = (candidate_draws::seed.eq(seed), candidate_draws::seeded_at.eq(at));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}
