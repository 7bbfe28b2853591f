//! The state of a move from SQLite to PostgreSQL. Both databases store it.

use diesel::connection::SimpleConnection as _;

use crate::accounts::account::accounts;
use crate::accounts::community::communities;
use crate::base::catalog::has_table;
use crate::base::prelude::*;

column_enum! {
    /// The state of this database in a move.
    pub enum MoveState {
        /// This is the target database, and the move is not finished.
        MovingIn = "awaited",
        /// This is the target database, and the move is finished.
        MovedIn = "arrived",
        /// This is the source database, and its data were moved out.
        MovedOut = "left",
    }
}

table! {
    #[derive(Debug, Clone)]
    pub struct Move in moves (id) {
        pub id: String,
        pub state: MoveState,
    }
}

/// A marker table that is created in the target first, because its migrations take long enough to
/// be interrupted.
const EARLY_MARK: &str = "move_begun";

fn is_in_use(conn: &mut Connection) -> Result<bool> {
    Ok(has_table(conn, "accounts")? && has_accounts_or_communities(conn)?)
}

/// Marks a target that may have no tables yet, unless it is in use.
pub fn set_early_mark(target: &mut Connection) -> Result<()> {
    if is_in_use(target)? {
        return Ok(());
    }
    Ok(target.batch_execute(&format!("CREATE TABLE IF NOT EXISTS {EARLY_MARK} ()"))?)
}

/// Whether the marker table exists. It is ignored if a service has since put data in the database.
pub fn has_early_mark(conn: &mut Connection) -> Result<bool> {
    Ok(has_table(conn, EARLY_MARK)? && !is_in_use(conn)?)
}

pub fn clear_early_mark(target: &mut Connection) -> Result<()> {
    if has_table(target, EARLY_MARK)? {
        target.batch_execute(&format!("DROP TABLE {EARLY_MARK}"))?;
    }
    Ok(())
}

/// The move in which this database took part. There is at most one. The database need not be
/// migrated.
pub fn find(conn: &mut Connection) -> Result<Option<Move>> {
    if !has_table(conn, "moves")? {
        return Ok(None);
    }
    moves::table.first_optional(conn)
}

pub fn save(conn: &mut Connection, id: &str, state: MoveState) -> Result<()> {
    diesel::delete(moves::table).run(conn)?;
    diesel::insert_into(moves::table).values(Move { id: id.to_owned(), state }).execute(conn)?;
    Ok(())
}

/// Removes the `MovedOut` state, so that the service can start on this database again.
pub(crate) fn clear_moved_out_state(conn: &mut Connection) -> Result<()> {
    diesel::delete(moves::table.filter(moves::state.eq(MoveState::MovedOut))).run(conn)
}

/// Whether the database has any account or community.
pub fn has_accounts_or_communities(conn: &mut Connection) -> Result<bool> {
    Ok(accounts::table.select(accounts::id).first_optional::<String>(conn)?.is_some()
        || communities::table.select(communities::id).first_optional::<String>(conn)?.is_some())
}
