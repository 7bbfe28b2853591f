//! The leaves of a board's signed log that are no entries: where its proof starts, and each
//! restore.

use crate::base::prelude::*;
use crate::base::schema::board_marks;
use crate::{Connection, Millis, Result};

#[derive(Queryable)]
pub struct BoardMark {
    /// The number of the first entry after the mark.
    pub next_number: i64,
    pub is_restore: bool,
    /// `None` until the service has opened the database.
    pub at: Option<Millis>,
}

/// The marks of a community's board, oldest first.
pub fn list(conn: &mut Connection, community: &str) -> Result<Vec<BoardMark>> {
    let rows = board_marks::table
        .filter(board_marks::community_id.eq(community))
        .order(board_marks::next_number);
    Ok(rows
        .select((board_marks::next_number, board_marks::is_restore, board_marks::at))
        .load(conn)?)
}

/// Marks a restore on all boards. Their numbers must have jumped already.
pub(crate) fn add_restores(conn: &mut Connection) -> Result<()> {
    let insert = "INSERT INTO board_marks (community_id, next_number, is_restore) \
         SELECT community_id, last_entry + 1, TRUE FROM number_floors";
    diesel::sql_query(insert).execute(conn)?;
    Ok(())
}

/// Gives all marks without a time this one.
pub fn date_all(conn: &mut Connection, now: Millis) -> Result<()> {
    diesel::update(board_marks::table.filter(board_marks::at.is_null()))
        .set(board_marks::at.eq(now))
        .execute(conn)?;
    Ok(())
}

/// The same for one community.
pub fn date_in_community(conn: &mut Connection, community: &str, now: Millis) -> Result<()> {
    let rows = board_marks::table
        .filter(board_marks::community_id.eq(community))
        .filter(board_marks::at.is_null());
    diesel::update(rows).set(board_marks::at.eq(now)).execute(conn)?;
    Ok(())
}
