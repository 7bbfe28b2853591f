//! Connections to SQLite and PostgreSQL, and transactions for reading and writing.

use std::path::{Path, PathBuf};
use std::time::Duration;

use diesel::connection::{AnsiTransactionManager, SimpleConnection as _, TransactionManager as _};
use diesel::{Connection as _, PgConnection, SqliteConnection};
use yepiao_platform::private;

use crate::base::error::StoreError;
use crate::base::postgres::{self, Link};

/// A connection to PostgreSQL or SQLite.
#[derive(diesel::MultiConnection)]
// The derive macro generates a module that imports everything from this one, so this name must not
// clash with diesel's names.
pub enum AnyConnection {
    Postgres(PgConnection),
    Sqlite(SqliteConnection),
}

/// Settings for every SQLite connection. `synchronous = FULL`, because a log must not lose
/// acknowledged entries in a power failure. On macOS, that also takes `fullfsync`, since a plain
/// `fsync` leaves the data in the drive's cache. The busy timeout applies to CLI commands; a
/// [`Pool`](crate::Pool) sets its own.
const SQLITE_PRAGMAS: &str = "PRAGMA busy_timeout = 10000; PRAGMA fullfsync = ON; \
    PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; \
    PRAGMA trusted_schema = OFF; PRAGMA secure_delete = ON;";

/// The statements that begin a transaction.
struct BeginSql {
    sqlite: &'static str,
    postgres: &'static str,
}

/// Under READ COMMITTED, each PostgreSQL statement sees all earlier commits, so a transaction that
/// waited for a row sees its new content. Sequence numbers and counters rely on this, so the level
/// is set explicitly.
const BEGIN_WRITE: BeginSql =
    BeginSql { sqlite: "BEGIN IMMEDIATE", postgres: "BEGIN ISOLATION LEVEL READ COMMITTED" };
/// Read transactions get a long idle timeout: they lock no rows, and a count can pause for minutes
/// between statements.
const BEGIN_READ: BeginSql = BeginSql {
    sqlite: "BEGIN DEFERRED",
    postgres: "BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL idle_in_transaction_session_timeout = '1h'",
};

impl AnyConnection {
    /// Connects to `postgres://…` or `sqlite:PATH`.
    pub fn open(url: &str) -> Result<Self, StoreError> {
        Ok(Self::open_with_timeout(url, None)?.0)
    }

    /// Like [`Self::open`], with a timeout for PostgreSQL's statements. Also returns the [`Link`]
    /// to the server.
    pub fn open_with_timeout(
        url: &str,
        statement_timeout: Option<Duration>,
    ) -> Result<(Self, Link), StoreError> {
        if let Some(path) = sqlite_path(url) {
            if let Some(journal) = find_orphaned_journal(path) {
                return Err(StoreError::OrphanedJournal(journal.display().to_string()));
            }
            let mut conn = SqliteConnection::establish(path)
                .map_err(|error| StoreError::NoConnection(error.to_string()))?;
            conn.batch_execute(SQLITE_PRAGMAS)?;
            if cfg!(windows) {
                restrict_sidecars(&mut conn, path)?;
            }
            return Ok((Self::Sqlite(conn), Link::default()));
        }

        if is_postgres(url) {
            return postgres::connect(url, statement_timeout)
                .map(|(conn, link)| (Self::Postgres(conn), link));
        }

        Err(StoreError::NoConnection(
            "its URL begins neither with sqlite: nor with postgres://".into(),
        ))
    }

    fn begin(&mut self, begin: &BeginSql) -> Result<(), StoreError> {
        match self {
            Self::Postgres(inner) => {
                AnsiTransactionManager::begin_transaction_sql(inner, begin.postgres)?;
            }
            Self::Sqlite(inner) => {
                AnsiTransactionManager::begin_transaction_sql(inner, begin.sqlite)?;
            }
        }
        Ok(())
    }

    fn commit(&mut self) -> Result<(), StoreError> {
        match self {
            Self::Postgres(inner) => AnsiTransactionManager::commit_transaction(inner)?,
            Self::Sqlite(inner) => AnsiTransactionManager::commit_transaction(inner)?,
        }
        Ok(())
    }

    /// Rolls back the transaction. Errors are ignored, because r2d2 then removes the broken
    /// connection from the pool.
    fn roll_back(&mut self) {
        let _ = match self {
            Self::Postgres(inner) => AnsiTransactionManager::rollback_transaction(inner),
            Self::Sqlite(inner) => AnsiTransactionManager::rollback_transaction(inner),
        };
    }

    fn run_transaction<T, E: From<StoreError>>(
        &mut self,
        begin: &BeginSql,
        f: impl FnOnce(&mut Self) -> Result<T, E>,
    ) -> Result<T, E> {
        self.begin(begin)?;
        let result = f(self).and_then(|value| {
            self.commit()?;
            Ok(value)
        });
        if result.is_err() {
            self.roll_back();
        }
        result
    }
}

/// The file of a SQLite URL: `sqlite:PATH` or `sqlite://PATH`.
pub fn sqlite_path(url: &str) -> Option<&str> {
    url.strip_prefix("sqlite://").or_else(|| url.strip_prefix("sqlite:"))
}

/// Suffixes of the files that SQLite keeps next to a database. They hold the newest changes until
/// the database is closed cleanly.
pub const SIDECAR_SUFFIXES: [&str; 3] = ["-wal", "-shm", "-journal"];

/// Makes the journal of a private database private too. SQLite does this itself only on Unix.
fn restrict_sidecars(conn: &mut SqliteConnection, path: &str) -> Result<(), StoreError> {
    let is_shared = |path: &str| private::others_have_access(Path::new(path)).ok();
    if is_shared(path) != Some(false) {
        return Ok(());
    }

    // The first read creates the files, and they remain until the last connection is closed.
    conn.batch_execute("PRAGMA schema_version")?;
    for sidecar in SIDECAR_SUFFIXES.map(|suffix| format!("{path}{suffix}")) {
        if is_shared(&sidecar) == Some(true) {
            private::restrict(Path::new(&sidecar))
                .map_err(|error| StoreError::NoConnection(format!("{sidecar}: {error}")))?;
        }
    }

    Ok(())
}

/// Whether the file of a SQLite database is missing. Returns false for an in-memory database.
pub fn is_sqlite_file_missing(path: &str) -> bool {
    !path.is_empty()
        && path != ":memory:"
        && !path.starts_with("file:")
        && !Path::new(path).exists()
}

/// Finds a journal whose database is missing. SQLite would create an empty database there and
/// discard the journal.
pub fn find_orphaned_journal(path: &str) -> Option<PathBuf> {
    if !is_sqlite_file_missing(path) {
        return None;
    }
    let journals = ["-wal", "-journal"].map(|suffix| PathBuf::from(format!("{path}{suffix}")));
    journals.into_iter().find(|journal| journal.metadata().is_ok_and(|metadata| metadata.len() > 0))
}

fn is_postgres(url: &str) -> bool {
    url.starts_with("postgres://") || url.starts_with("postgresql://")
}

/// Runs a transaction that changes data. Either all of its changes are stored or none.
///
/// SQLite takes its single write lock at the start. Otherwise a transaction that reads and then
/// writes would fail with "database is locked", despite the timeout, if another one wrote in
/// between. PostgreSQL runs transactions in parallel, so code that assigns numbers or counts must
/// run `UPDATE … RETURNING` before it reads anything that depends on the number.
pub fn write<T, E: From<StoreError>>(
    conn: &mut AnyConnection,
    f: impl FnOnce(&mut AnyConnection) -> Result<T, E>,
) -> Result<T, E> {
    conn.run_transaction(&BEGIN_WRITE, f)
}

/// Runs a transaction that only reads. All its statements see the same snapshot.
pub fn read<T, E: From<StoreError>>(
    conn: &mut AnyConnection,
    f: impl FnOnce(&mut AnyConnection) -> Result<T, E>,
) -> Result<T, E> {
    conn.run_transaction(&BEGIN_READ, f)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sqlite_runs_with_full_synchronous_writes() {
        use diesel::{QueryableByName, RunQueryDsl as _};
        #[derive(QueryableByName)]
        struct Pragma {
            #[diesel(sql_type = diesel::sql_types::Integer)]
            synchronous: i32,
        }

        let folder = tempfile::tempdir().unwrap();
        let mut conn =
            AnyConnection::open(&format!("sqlite:{}", folder.path().join("a.db").display()))
                .unwrap();
        let pragma: Pragma = diesel::sql_query("PRAGMA synchronous").get_result(&mut conn).unwrap();
        // FULL (https://www.sqlite.org/pragma.html#pragma_synchronous).
        assert_eq!(pragma.synchronous, 2);

        let fullfsync =
            crate::base::catalog::load_number(&mut conn, "SELECT * FROM pragma_fullfsync");
        assert_eq!(fullfsync.unwrap(), 1);
    }

    #[test]
    fn a_journal_whose_database_was_moved_away_is_not_touched() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.db");
        let url = format!("sqlite:{}", path.display());

        for suffix in ["-wal", "-journal"] {
            let journal = folder.path().join(format!("a.db{suffix}"));
            std::fs::write(&journal, b"the newest entries").unwrap();
            let error = AnyConnection::open(&url).map(drop).unwrap_err();
            assert!(matches!(error, StoreError::OrphanedJournal(_)), "{error}");
            assert!(!path.exists());
            assert_eq!(std::fs::read(&journal).unwrap(), b"the newest entries");
            std::fs::remove_file(&journal).unwrap();
        }

        AnyConnection::open(&url).map(drop).unwrap();
        assert!(path.exists());
    }

    #[test]
    fn the_url_scheme_selects_the_engine() {
        assert_eq!(sqlite_path("sqlite:a/b.db"), Some("a/b.db"));
        assert_eq!(sqlite_path("sqlite:///a/b.db"), Some("/a/b.db"));
        assert!(is_postgres("postgresql://x") && is_postgres("postgres://x"));
        let error = AnyConnection::open("mysql://root:secret@x").map(drop).unwrap_err().to_string();
        assert!(error.contains("neither") && !error.contains("secret"), "{error}");
    }
}
