//! The marks that a move from SQLite to PostgreSQL leaves in both databases.

use crate::store::prelude::*;
use crate::store::schema::{accounts, communities, moves};
use crate::store::{Connection, Result, text_enum};

text_enum! {
    /// What a move has made of a database.
    pub(crate) enum MoveState {
        /// The data are to come here.
        Awaited,
        /// The data have come here.
        Arrived,
        /// The data have gone to another database.
        Left,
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

/// Lets a database serve again although its data have left.
pub(super) fn clear_departure(conn: &mut Connection) -> Result<()> {
    diesel::delete(moves::table.filter(moves::state.eq(MoveState::Left))).execute(conn)?;
    Ok(())
}

/// Whether somebody has an account or an estate here.
pub(crate) fn is_inhabited(conn: &mut Connection) -> Result<bool> {
    Ok(accounts::table.count().get_result::<i64>(conn)? > 0 || communities::table.count().get_result::<i64>(conn)? > 0)
}
