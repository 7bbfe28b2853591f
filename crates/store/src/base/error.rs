//! Errors of the database.

use diesel::result::{DatabaseErrorKind, Error};
use yepiao_election::language::Text;

use crate::ids::Entity;

/// Why a database operation failed.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// A unique constraint was violated.
    #[error("the key is taken")]
    Duplicate,
    /// A conflict with a concurrent transaction; a retry can succeed.
    #[error("another transaction was in the way")]
    Conflict,
    /// Timed out while waiting for other transactions.
    #[error("others are busy with the database")]
    Busy,
    /// No connection could be opened, or the wait for a free pool connection timed out.
    #[error("no connection to the database: {0}")]
    NoConnection(String),
    /// The SQLite database file is missing, but its journal with the newest changes still exists.
    #[error(
        "{0} belongs to a database that is not there: put that back beside it, or move both away together"
    )]
    OrphanedJournal(String),
    #[error("the database is read-only")]
    ReadOnly,
    #[error("the disk of the database is full: {0}")]
    DiskFull(String),
    /// The PostgreSQL role lacks a privilege. This holds the server's message.
    #[error("{0}")]
    Forbidden(String),
    /// Rows contradict each other, which only a bug or a damaged database can cause.
    #[error("{entity} {problem}")]
    Inconsistent { entity: String, problem: &'static str },
    /// Any other error. It holds the engine's message, but not the details, because they can
    /// contain row values.
    #[error("the database failed: {0}")]
    Other(String),
}

impl StoreError {
    /// How to fix [`Self::Forbidden`].
    pub const GRANT_ADVICE: Text = [
        "请用这些表的所有者连接；新的数据库，请管理员在里面运行 GRANT ALL ON SCHEMA public TO 用户名",
        "connect as the role that owns the tables. In a new database, ask its administrator to run \
         GRANT ALL ON SCHEMA public TO your_role",
    ];

    /// `problem` completes a sentence about the entity, such as "has no log".
    pub fn inconsistent<'a>(entity: impl Into<Entity<'a>>, problem: &'static str) -> Self {
        Self::Inconsistent { entity: entity.into().to_string(), problem }
    }
}

/// Recognises PostgreSQL's errors 42501 (insufficient_privilege) and 3F000, which a role gets if it
/// may not use any schema. Diesel has no error kind for them.
fn is_forbidden(message: &str) -> bool {
    let patterns = [
        "permission denied for",
        "must be owner of",
        "no schema has been selected",
        "权限不够",
        "的属主",
        "没有选择模式",
    ];

    patterns.iter().any(|pattern| message.contains(pattern))
}

/// Recognises PostgreSQL's error 40P01 (deadlock) by its details. Diesel does not expose the error
/// code, and the server translates its messages. However, the details name the lock mode that each
/// process waits for, and those names are the same in every language.
fn is_deadlock(details: &str) -> bool {
    ["ShareLock", "ExclusiveLock"].iter().any(|mode| details.contains(mode))
}

/// Recognises a full disk: SQLite's SQLITE_FULL, or PostgreSQL's error 53100, whose text ends with
/// the operating system's error message. Diesel has no error kind for them.
fn is_disk_full(message: &str) -> bool {
    ["database or disk is full", "No space left on device", "设备上没有空间"]
        .iter()
        .any(|pattern| message.contains(pattern))
}

/// Recognises SQLite's SQLITE_BUSY and PostgreSQL's 55P03 (lock_not_available). Diesel has no error
/// kind for them.
fn is_busy(message: &str) -> bool {
    let patterns = ["database is locked", "canceling statement due to lock timeout", "由于锁超时"];
    patterns.iter().any(|pattern| message.starts_with(pattern))
}

/// Recognises the client library's messages for a closed connection.
fn is_connection_closed(message: &str) -> bool {
    ["server closed the connection", "no connection to the server"]
        .iter()
        .any(|pattern| message.contains(pattern))
}

impl From<Error> for StoreError {
    fn from(error: Error) -> Self {
        match error {
            Error::DatabaseError(DatabaseErrorKind::UniqueViolation, _) => Self::Duplicate,
            Error::DatabaseError(DatabaseErrorKind::SerializationFailure, _) => Self::Conflict,
            Error::DatabaseError(DatabaseErrorKind::ReadOnlyTransaction, _) => Self::ReadOnly,
            Error::DatabaseError(_, info)
                if info.message() == "attempt to write a readonly database" =>
            {
                Self::ReadOnly
            }
            Error::DatabaseError(kind, info)
                if matches!(kind, DatabaseErrorKind::ClosedConnection)
                    || is_connection_closed(info.message()) =>
            {
                Self::NoConnection(info.message().lines().next().unwrap_or_default().to_owned())
            }
            Error::DatabaseError(DatabaseErrorKind::Unknown, info)
                if info.details().is_some_and(is_deadlock) =>
            {
                Self::Conflict
            }
            Error::DatabaseError(_, info) if is_disk_full(info.message()) => {
                Self::DiskFull(info.message().to_owned())
            }
            Error::DatabaseError(_, info) if is_busy(info.message()) => Self::Busy,
            Error::DatabaseError(_, info) if is_forbidden(info.message()) => {
                Self::Forbidden(info.message().to_owned())
            }
            Error::DatabaseError(kind, info) => {
                let constraint_suffix =
                    info.constraint_name().map_or_default(|name| format!(", {name}"));
                Self::Other(format!("{kind:?}{constraint_suffix}: {}", info.message()))
            }
            // Diesel's message only names the column. The error's `source()` says what is wrong
            // with the value.
            Error::DeserializationError(error) => Self::Other(
                error
                    .source()
                    .map_or_else(|| error.to_string(), |cause| format!("{error}: {cause}")),
            ),
            other => Self::Other(other.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lock_timeout_and_a_full_disk_are_recognised_by_their_messages() {
        let classify = |message: &str| {
            StoreError::from(Error::DatabaseError(
                DatabaseErrorKind::Unknown,
                Box::new(message.to_owned()),
            ))
        };

        assert!(matches!(classify("database is locked"), StoreError::Busy));
        assert!(matches!(classify("由于锁超时，取消语句操作"), StoreError::Busy));
        assert!(matches!(classify("out of memory"), StoreError::Other(_)));
        assert!(matches!(classify("database or disk is full"), StoreError::DiskFull(_)));
        let postgres = r#"could not extend file "base/16384/16401": No space left on device"#;
        assert!(matches!(classify(postgres), StoreError::DiskFull(_)));
    }
}
