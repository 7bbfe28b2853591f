//! Marker leaves in a board's signed log. They record where its proof starts, and each database
//! restore.

use crate::base::prelude::*;

table! {
    pub struct BoardMark in board_marks (community_id, next_number) {
        /// The number of the first entry after the mark.
        pub next_number: i64,
        pub is_restore: bool,
        /// `None` until the service has opened the database.
        pub at: Option<Timestamp>,
    }
    other columns {
        community_id: CommunityId,
    }
}

/// The marks of a community's board, oldest first.
pub fn list(conn: &mut Connection, community: &CommunityId) -> Result<Vec<BoardMark>> {
    let rows = board_marks::table
        .filter(board_marks::community_id.eq(community))
        .order(board_marks::next_number);
    rows.select(BoardMark::as_select()).load(conn)
}

/// Adds a restore marker to every board. The number floors must be raised first.
pub(crate) fn add_restores(conn: &mut Connection) -> Result<()> {
    let insert = "INSERT INTO board_marks (community_id, next_number, is_restore) \
         SELECT community_id, last_entry + 1, TRUE FROM number_floors";
    diesel::sql_query(insert).run(conn)
}

/// Sets the time of every undated marker to `now`.
pub fn set_missing_times(conn: &mut Connection, now: Timestamp) -> Result<()> {
    diesel::update(board_marks::table.filter(board_marks::at.is_null()))
        .set(board_marks::at.eq(now))
        .run(conn)
}

/// Like [`set_missing_times`], but for one community.
pub fn date_in_community(
    conn: &mut Connection,
    community: &CommunityId,
    now: Timestamp,
) -> Result<()> {
    let rows = board_marks::table
        .filter(board_marks::community_id.eq(community))
        .filter(board_marks::at.is_null());
    diesel::update(rows).set(board_marks::at.eq(now)).run(conn)
}
