//! Moves a stopped service from SQLite to PostgreSQL.
//!
//! If both databases signed log entries, two ballots could get the same log index. So each database
//! records the state of the move, in this order:
//!
//! 1. The target gets a marker table, and is marked `MovingIn` once the migrations have created its
//!    tables. The service refuses to start on it.
//! 2. The rows are copied and verified, in one transaction on the target.
//! 3. The source is marked `MovedOut`. The service refuses to start on it.
//! 4. The target's transaction commits, which also marks the target `MovedIn`.
//!
//! After an interruption at any step, at most one database is usable, the source still has all its
//! rows, and the move can be run again.

use yepiao_store::base::identity::{self, IdentityChange};
use yepiao_store::upkeep::moving::{self, Move, MoveState};
use yepiao_store::upkeep::transfer::{self, CopiedTable};
use yepiao_store::{self as store, Connection, MigrationError, StoreError};

use crate::accounts::prelude::*;
use crate::voting::convening::log;

/// The reason why a move failed.
#[derive(Debug, thiserror::Error)]
pub enum MoveError {
    #[error("another program has the SQLite database open; stop the service first")]
    SourceInUse,
    #[error(
        "this file is a backup, which may lack the newest ballots; move the service's own database, or yepiao restore it first"
    )]
    SourceIsBackup,
    #[error(
        "this database was moved to another PostgreSQL database; use that one, or see \"If the new database is lost\" in docs/operate/postgresql.md"
    )]
    MovedElsewhere,
    #[error(
        "the PostgreSQL database already contains accounts or communities; use a new, empty one"
    )]
    TargetInUse,
    #[error("the table {0} is not the same in both databases; nothing was moved")]
    TableDiffers(String),
    #[error(
        "the log {0} does not match its checkpoint; nothing was moved. Keep the database and its backups, and run yepiao doctor"
    )]
    LogBroken(String),
    #[error(transparent)]
    Migration(#[from] MigrationError),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    Flow(#[from] Error),
}

/// The result of a successful move.
#[derive(Debug)]
pub enum MoveOutcome {
    Moved {
        tables: Vec<CopiedTable>,
        log_count: usize,
    },
    /// An earlier run already completed the move.
    AlreadyMoved,
}

/// Copies all data from `source` to `target`. The move gets the id `new_id`, unless it resumes an
/// interrupted move.
pub fn move_database(
    source: &mut Connection,
    target: &mut Connection,
    new_id: &str,
) -> Result<MoveOutcome, MoveError> {
    transfer::lock_exclusively(source).map_err(|error| match error {
        StoreError::Busy => MoveError::SourceInUse,
        error => error.into(),
    })?;
    if identity::compare(source, None)? == IdentityChange::Copy {
        return Err(MoveError::SourceIsBackup);
    }

    if moving::find(source)?.is_none() {
        moving::set_early_mark(target)?;
    }
    store::migrate(source)?;
    store::migrate(target)?;

    let id = match (moving::find(source)?, moving::find(target)?) {
        (Some(source_move), Some(Move { id, state: MoveState::MovedIn }))
            if id == source_move.id =>
        {
            return Ok(MoveOutcome::AlreadyMoved);
        }
        (Some(source_move), Some(Move { id, state: MoveState::MovingIn }))
            if id == source_move.id =>
        {
            id
        }
        (Some(_), _) => return Err(MoveError::MovedElsewhere),
        (None, _) => {
            store::write(target, |target| claim_target(target, new_id, MoveState::MovingIn))?;
            new_id.to_owned()
        }
    };

    store::write(target, |target| {
        claim_target(target, &id, MoveState::MovedIn)?;
        let tables = transfer::copy_tables(source, target)?;
        if let Some(table) = tables.iter().find(|table| !table.is_equal) {
            return Err(MoveError::TableDiffers(table.name.clone()));
        }

        let log_count = verify_logs(target)?;
        store::write(source, |source| moving::save(source, &id, MoveState::MovedOut))?;
        Ok(MoveOutcome::Moved { tables, log_count })
    })
}

/// Saves the move's state in the target, and fails if the target is not empty. Saving first takes a
/// lock, so a concurrent move to the same target waits and then sees that it has data.
fn claim_target(target: &mut Connection, id: &str, state: MoveState) -> Result<(), MoveError> {
    moving::save(target, id, state)?;
    moving::clear_early_mark(target)?;
    if moving::has_accounts_or_communities(target)? { Err(MoveError::TargetInUse) } else { Ok(()) }
}

/// Verifies the audit logs and the polls' public logs against their stored head hashes. Returns the
/// number of logs.
fn verify_logs(conn: &mut Connection) -> Result<usize, MoveError> {
    let chains = audit::verify_chains(conn)?;
    if let Some(chain) = chains.iter().find(|chain| chain.fault.is_some()) {
        return Err(MoveError::LogBroken(chain.id.clone()));
    }

    let polls = store::voting::log::poll_ids(conn)?;
    for poll in &polls {
        if !log::leaves_match_head(conn, poll)? {
            return Err(MoveError::LogBroken(poll.to_string()));
        }
    }
    Ok(chains.len().saturating_add(polls.len()))
}

/// If a move makes this database unusable for the service and its nightly backup, returns the
/// reason in Chinese and English.
pub fn find_startup_blocker(conn: &mut Connection) -> Result<Option<Text>, StoreError> {
    let state = if moving::has_early_mark(conn)? {
        Some(MoveState::MovingIn)
    } else {
        moving::find(conn)?.map(|row| row.state)
    };
    Ok(state.and_then(|state| match state {
        MoveState::MovedIn => None,
        MoveState::MovingIn => Some([
            "往这个数据库的搬迁还没有做完，请再运行一次 yepiao move",
            "a move to this database is not finished: run yepiao move again",
        ]),
        MoveState::MovedOut => Some([
            "这个数据库已经搬到 PostgreSQL，请把 YEPIAO_DATABASE 改成新的地址",
            "this database was moved to PostgreSQL: set YEPIAO_DATABASE to the new one",
        ]),
    }))
}
