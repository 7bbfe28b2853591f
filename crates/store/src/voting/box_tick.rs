//! The ticks from the lists at the ballot boxes.

use crate::base::prelude::*;
use crate::{BATCH_SIZE, insert_many};

table! {
    pub struct Tick in box_ticks (poll_id, number) {
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        pub entered_at: Timestamp,
    }
}

/// Returns when a voter's tick was entered.
pub fn find(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Option<Timestamp>> {
    box_ticks::table.find((poll, number)).select(box_ticks::entered_at).first_optional(conn)
}

pub fn add(conn: &mut Connection, ticks: &[Tick]) -> Result<()> {
    insert_many!(conn, box_ticks::table, ticks);
    Ok(())
}

pub fn remove(conn: &mut Connection, poll: &PollId, numbers: &[i64]) -> Result<()> {
    for numbers in numbers.chunks(BATCH_SIZE) {
        let rows = box_ticks::table.filter(box_ticks::poll_id.eq(poll));
        diesel::delete(rows.filter(box_ticks::number.eq_any(numbers))).run(conn)?;
    }
    Ok(())
}
