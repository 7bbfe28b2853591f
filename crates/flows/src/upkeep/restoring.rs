//! The rules for restoring a backup, which are the same for SQLite and PostgreSQL.

use yepiao_store::upkeep::completeness;
use yepiao_store::upkeep::contents::{self, Contents};
use yepiao_store::voting::restoration;
use yepiao_store::{self as store, Connection, DumpError, MigrationError, StoreError};

use crate::accounts::prelude::*;

/// The number of incomplete tables that a message names.
const MAX_LISTED_TABLES: usize = 3;

/// Why a backup cannot be restored.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    #[error("these tables are incomplete: {}", .0.join(", "))]
    Incomplete(Vec<String>),
    #[error("the audit log is broken: {chain} {index}: {cause}")]
    AuditLogBroken { chain: String, index: i64, cause: &'static str },
    #[error(transparent)]
    Dump(#[from] DumpError),
    #[error(transparent)]
    Migration(#[from] MigrationError),
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// The state of the database that a restore would replace.
#[derive(Debug)]
pub enum Existing {
    /// There is no database, or nobody has used it.
    Unused,
    /// The database was restored from this very backup, and nothing has happened since.
    JustRestored {
        kept_until: Option<Timestamp>,
    },
    Used(Contents),
    /// The database cannot be read or is incomplete, but it may still have valuable data.
    Damaged,
}

impl Existing {
    /// Examines a database, given the contents and the SHA-256 of the backup.
    pub fn examine(
        conn: &mut Connection,
        backup: &Contents,
        digest: &str,
    ) -> Result<Self, StoreError> {
        match Self::read(conn, backup, digest) {
            Err(StoreError::Other(_)) => Ok(Self::Damaged),
            result => result,
        }
    }

    fn read(conn: &mut Connection, backup: &Contents, digest: &str) -> Result<Self, StoreError> {
        if !completeness::find_incomplete_tables(conn)?.is_empty() {
            return Ok(Self::Damaged);
        }

        let contents = contents::read(conn)?;
        if contents.is_unused() {
            // A mistyped URL must not cost another program its data.
            let is_unrecognised = completeness::is_unrecognised(conn)?;
            return Ok(if is_unrecognised { Self::Damaged } else { Self::Unused });
        }
        if contents == *backup && restoration::is_pending_from(conn, digest)? {
            return Ok(Self::JustRestored { kept_until: find_kept_until(conn)? });
        }

        Ok(Self::Used(contents))
    }
}

/// Identifies one restore.
#[derive(Debug)]
pub struct RestoreMark {
    pub id: String,
    pub at: Timestamp,
    /// The backup's SHA-256, or the name of the tool that loaded it.
    pub source: String,
}

impl RestoreMark {
    /// Marks a database as restored, which pauses its polls. Returns the time of its last activity.
    pub fn save(&self, conn: &mut Connection) -> Result<Option<Timestamp>, StoreError> {
        restoration::mark_restored(conn, &self.id, self.at, &self.source)?;

        find_kept_until(conn)
    }
}

fn find_kept_until(conn: &mut Connection) -> Result<Option<Timestamp>, StoreError> {
    Ok(restoration::latest(conn)?.and_then(|row| row.kept_until))
}

/// Verifies, migrates and marks the data from a backup, in the caller's transaction. Returns the
/// time of its last activity.
pub fn adopt(conn: &mut Connection, mark: &RestoreMark) -> Result<Option<Timestamp>, RestoreError> {
    let tables = completeness::find_incomplete_tables(conn)?;
    if !tables.is_empty() {
        return Err(RestoreError::Incomplete(tables));
    }

    for chain in audit::verify_chains(conn)? {
        if let Some(cause) = chain.fault {
            let index = chain.valid_entry_count;
            return Err(RestoreError::AuditLogBroken { chain: chain.id, index, cause });
        }
    }

    store::migrate_in_transaction(conn)?;
    Ok(mark.save(conn)?)
}

/// If only a part of a backup was loaded into the database, says so and explains what to do.
pub fn find_partial_restore(conn: &mut Connection) -> Result<Option<Text<String>>, StoreError> {
    let mut tables = completeness::find_incomplete_tables(conn)?;
    if tables.is_empty() {
        return Ok(None);
    }
    if tables.len() > MAX_LISTED_TABLES {
        tables.truncate(MAX_LISTED_TABLES);
        tables.push("…".into());
    }

    let tables = tables.join(", ");
    Ok(Some([
        format!(
            "数据库只恢复了一部分，或者已经损坏（不完整的表：{tables}）。\
             请停止服务，再运行 yepiao restore 备份文件 --replace"
        ),
        format!(
            "the database is only partly restored, or damaged (incomplete tables: {tables}). \
             Stop the service, then run yepiao restore BACKUP --replace"
        ),
    ]))
}
