//! Moves a stopped service from SQLite to PostgreSQL.
//!
//! Two databases that both sign would give one place in a log to two ballots. So the marks are written in this order:
//!
//! 1. The target is marked as awaiting the move. No service starts on it.
//! 2. In one transaction of the target, the rows are copied and checked.
//! 3. The source is marked as left. No service starts on it.
//! 4. The target's transaction commits, and marks it as arrived.
//!
//! Wherever this is interrupted, at most one database serves, the source has all its rows, and the move can be run again.

use crate::election::language::Text;
use crate::flows::{Error, audit, log};
use crate::store::identity::{self, IdentityChange};
use crate::store::moving::{self, Move, MoveState};
use crate::store::transfer::{self, CopiedTable};
use crate::store::{self, Connection, MigrationFault, StoreError};

/// Why the data did not move.
#[derive(Debug, thiserror::Error)]
pub(crate) enum MoveFault {
    #[error("another program has the SQLite database open; stop the service first")]
    SourceInUse,
    #[error(
        "this file is a backup, which may lack the newest ballots; move the service's own database, or yepiao restore it first"
    )]
    SourceIsBackup,
    #[error(
        "this database was moved to another PostgreSQL database; use that one, or see \"If the new database is lost\" in docs/move.md"
    )]
    MovedElsewhere,
    #[error("the PostgreSQL database has accounts or estates already; give a new, empty one")]
    TargetInUse,
    #[error("the table {0} is not the same in both databases; nothing was moved")]
    TableDiffers(String),
    #[error("the log {0} does not lead to its head; nothing was moved. Keep the database and its backups, and run yepiao doctor")]
    LogBroken(String),
    #[error(transparent)]
    Migration(#[from] MigrationFault),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    Flow(#[from] Error),
}

/// What a move did.
#[derive(Debug)]
pub(crate) enum Outcome {
    Moved {
        tables: Vec<CopiedTable>,
        log_count: usize,
    },
    /// An earlier run had finished.
    AlreadyMoved,
}

/// Moves the data. `new_id` names the move, unless an interrupted one is continued.
pub(crate) fn move_database(source: &mut Connection, target: &mut Connection, new_id: &str) -> Result<Outcome, MoveFault> {
    transfer::lock_exclusively(source).map_err(|error| match error {
        StoreError::Busy => MoveFault::SourceInUse,
        error => error.into(),
    })?;
    if identity::compare(source, None)? == IdentityChange::Copy {
        return Err(MoveFault::SourceIsBackup);
    }
    store::migrate(source)?;
    store::migrate(target)?;
    let id = match (moving::find(source)?, moving::find(target)?) {
        (Some(left), Some(Move { id, state: MoveState::Arrived })) if id == left.id => return Ok(Outcome::AlreadyMoved),
        (Some(left), Some(Move { id, state: MoveState::Awaited })) if id == left.id => id,
        (Some(_), _) => return Err(MoveFault::MovedElsewhere),
        (None, _) => {
            store::write(target, |target| claim_target(target, new_id, MoveState::Awaited))?;
            new_id.to_owned()
        }
    };
    store::write(target, |target| {
        claim_target(target, &id, MoveState::Arrived)?;
        let tables = transfer::copy_tables(source, target)?;
        if let Some(table) = tables.iter().find(|table| !table.is_equal) {
            return Err(MoveFault::TableDiffers(table.name.clone()));
        }
        let log_count = check_logs(target)?;
        store::write(source, |source| moving::save(source, &id, MoveState::Left))?;
        Ok(Outcome::Moved { tables, log_count })
    })
}

/// Marks an empty target. The mark comes first: a second move to the same target waits for its lock, and then finds it inhabited.
fn claim_target(target: &mut Connection, id: &str, state: MoveState) -> Result<(), MoveFault> {
    moving::save(target, id, state)?;
    if moving::is_inhabited(target)? { Err(MoveFault::TargetInUse) } else { Ok(()) }
}

/// Checks the audit logs and the polls' public logs against their heads. Returns how many there are.
fn check_logs(conn: &mut Connection) -> Result<usize, MoveFault> {
    let chains = audit::verify_chains(conn)?;
    if let Some(chain) = chains.iter().find(|chain| chain.fault.is_some()) {
        return Err(MoveFault::LogBroken(chain.id.clone()));
    }
    let polls = store::log::poll_ids(conn)?;
    for poll in &polls {
        if !log::leads_to_head(conn, poll)? {
            return Err(MoveFault::LogBroken(poll.clone()));
        }
    }
    Ok(chains.len().saturating_add(polls.len()))
}

/// Why no service may run on this database, in Chinese and English.
pub(crate) fn find_obstacle(conn: &mut Connection) -> Result<Option<Text>, StoreError> {
    Ok(moving::find(conn)?.and_then(|row| match row.state {
        MoveState::Arrived => None,
        MoveState::Awaited => Some([
            "往这个数据库的搬迁还没有做完，请再运行一次 yepiao move",
            "a move to this database is not finished: run yepiao move again",
        ]),
        MoveState::Left => Some([
            "这个数据库已经搬到 PostgreSQL，请把 YEPIAO_DATABASE 改成新的地址",
            "this database was moved to PostgreSQL: set YEPIAO_DATABASE to the new one",
        ]),
    }))
}
