//! The state of a move from SQLite to PostgreSQL. Both databases store it.

use crate::store::base::prelude::*;
use crate::store::base::schema::{accounts, communities, moves};
use crate::store::{Connection, Result, text_enum};

text_enum! {
    /// The state of this database in a move.
    pub(crate) enum MoveState {
        /// This is the target database, and the move is not finished.
        MovingIn = "awaited",
        /// This is the target database, and the move is finished.
        MovedIn = "arrived",
        /// This is the source database, and its data were moved out.
        MovedOut = "left",
    }
}

#[derive(Queryable, Selectable, Insertable, Debug, Clone)]
#[diesel(table_name = moves)]
pub(crate) struct Move {
    pub(crate) id: String,
    pub(crate) state: MoveState,
}

/// The move in which this database took part. There is at most one.
pub(crate) fn find(conn: &mut Connection) -> Result<Option<Move>> {
    Ok(moves::table.select(Move::as_select()).first(conn).optional()?)
}

pub(crate) fn save(conn: &mut Connection, id: &str, state: MoveState) -> Result<()> {
    diesel::delete(moves::table).execute(conn)?;
    diesel::insert_into(moves::table).values(Move { id: id.to_owned(), state }).execute(conn)?;
    Ok(())
}

/// Removes the `MovedOut` state, so that the service can start on this database again.
pub(in crate::store) fn clear_moved_out_state(conn: &mut Connection) -> Result<()> {
    diesel::delete(moves::table.filter(moves::state.eq(MoveState::MovedOut))).execute(conn)?;
    Ok(())
}

/// Whether the database has any account or estate.
pub(crate) fn has_accounts_or_estates(conn: &mut Connection) -> Result<bool> {
    Ok(accounts::table.count().get_result::<i64>(conn)? > 0 || communities::table.count().get_result::<i64>(conn)? > 0)
}
