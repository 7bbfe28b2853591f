//! The ticks from the lists at the ballot boxes, and the stairwells for which they were entered.

use crate::base::prelude::*;
use crate::base::schema::{box_ticks, ticked_stairs};
use crate::ids::PollId;
use crate::{BATCH_SIZE, Connection, Result, Timestamp, insert_many};

#[derive(Insertable)]
#[diesel(table_name = box_ticks, treat_none_as_default_value = false)]
pub struct Tick {
    pub poll_id: PollId,
    /// The voter's number.
    pub number: i64,
    pub entered_at: Timestamp,
}

#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = ticked_stairs, treat_none_as_default_value = false)]
pub struct TickedStair {
    pub poll_id: PollId,
    pub building: String,
    pub stair: String,
    pub first_entered_at: Timestamp,
    pub last_entered_at: Timestamp,
}

/// Returns the number of each ticked voter, with the time at which the tick was entered.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<(i64, Timestamp)>> {
    let rows = box_ticks::table.filter(box_ticks::poll_id.eq(poll));
    Ok(rows.select((box_ticks::number, box_ticks::entered_at)).load(conn)?)
}

pub fn add(conn: &mut Connection, ticks: &[Tick]) -> Result<()> {
    insert_many!(conn, box_ticks::table, ticks);
    Ok(())
}

pub fn remove(conn: &mut Connection, poll: &PollId, numbers: &[i64]) -> Result<()> {
    for numbers in numbers.chunks(BATCH_SIZE) {
        let rows = box_ticks::table.filter(box_ticks::poll_id.eq(poll));
        diesel::delete(rows.filter(box_ticks::number.eq_any(numbers))).execute(conn)?;
    }
    Ok(())
}

pub fn list_stairs(conn: &mut Connection, poll: &PollId) -> Result<Vec<TickedStair>> {
    let rows = ticked_stairs::table.filter(ticked_stairs::poll_id.eq(poll));
    Ok(rows.select(TickedStair::as_select()).load(conn)?)
}

/// Adds a stairwell, or updates only its `last_entered_at`. The caller must have locked the poll.
pub fn save_stair(conn: &mut Connection, row: &TickedStair) -> Result<()> {
    let existing = ticked_stairs::table.find((&row.poll_id, &row.building, &row.stair));
    let change = ticked_stairs::last_entered_at.eq(row.last_entered_at);
    if diesel::update(existing).set(change).execute(conn)? == 0 {
        diesel::insert_into(ticked_stairs::table).values(row).execute(conn)?;
    }
    Ok(())
}
