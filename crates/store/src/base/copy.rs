//! Backups of a SQLite database that is in use.

use std::path::Path;

use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Text;

use crate::base::error::StoreError;
use crate::base::prelude::*;

/// Why a backup failed or is damaged.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The database is PostgreSQL, which must be backed up with its own tools.
    #[error("use pg_dump to copy a PostgreSQL database")]
    Postgres,
    /// SQLite's integrity check found a fault.
    #[error("the copy is damaged: {0}")]
    Damaged(String),
    /// A database operation failed.
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// Writes a consistent snapshot of the database to a new file, while others continue to read and
/// write. The file is not synced to disk yet.
pub fn copy_to(conn: &mut Connection, file: &Path) -> Result<(), BackupError> {
    if !matches!(conn, Connection::Sqlite(_)) {
        return Err(BackupError::Postgres);
    }

    let name =
        file.to_str().ok_or(StoreError::NoConnection("the file name is not valid UTF-8".into()))?;
    // `VACUUM INTO` fails if the target file exists and is not empty.
    let query = diesel::sql_query("VACUUM INTO ?").bind::<Text, _>(name);
    Ok(query.run(conn)?)
}

#[derive(QueryableByName)]
struct IntegrityCheckRow {
    #[diesel(sql_type = Text)]
    integrity_check: String,
}

#[derive(QueryableByName)]
struct ForeignKeyViolation {
    #[diesel(sql_type = Text)]
    table: String,
}

/// Opens a backup and runs SQLite's checks on every page, index and foreign key.
pub fn open_and_verify_backup(file: &Path) -> Result<Connection, BackupError> {
    let name =
        file.to_str().ok_or(StoreError::NoConnection("the file name is not valid UTF-8".into()))?;
    let mut conn = Connection::open(&format!("sqlite:{name}"))?;

    let rows: Vec<IntegrityCheckRow> =
        diesel::sql_query("PRAGMA integrity_check").load(&mut conn)?;
    if let Some(failed_check) = rows.iter().find(|row| row.integrity_check != "ok") {
        return Err(BackupError::Damaged(failed_check.integrity_check.clone()));
    }

    let violations: Vec<ForeignKeyViolation> =
        diesel::sql_query("PRAGMA foreign_key_check").load(&mut conn)?;
    if let Some(violation) = violations.first() {
        return Err(BackupError::Damaged(format!(
            "a row in {} refers to a missing row",
            violation.table
        )));
    }

    // Makes the backup a single file, without a WAL beside it, so that it can be moved.
    conn.batch_execute("PRAGMA journal_mode = DELETE").map_err(StoreError::from)?;
    Ok(conn)
}
