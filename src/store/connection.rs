//! Connections to SQLite and PostgreSQL, and transactions for reading and writing.

use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use diesel::connection::{AnsiTransactionManager, SimpleConnection as _, TransactionManager as _};
use diesel::r2d2::{self, ManageConnection, R2D2Connection as _};
use diesel::{Connection as _, PgConnection, SqliteConnection};

use super::error::StoreError;
use super::tls;

/// A connection to either engine.
#[derive(diesel::MultiConnection)]
// The derive generates a module that imports everything from here, so the name must not be one of diesel's.
pub(crate) enum AnyConnection {
    /// PostgreSQL.
    Postgres(PgConnection),
    /// SQLite.
    Sqlite(SqliteConnection),
}

/// Settings for every SQLite connection. `synchronous = FULL`, because a log must not lose acknowledged entries in a power
/// failure. The busy timeout is that of commands; a [`Pool`] sets its own.
const PRAGMAS: &str = "PRAGMA busy_timeout = 10000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; \
     PRAGMA trusted_schema = OFF;";

/// The statements that begin a transaction.
struct Begin {
    sqlite: &'static str,
    postgres: &'static str,
}

/// Under READ COMMITTED, each PostgreSQL statement sees what was committed before it, so a transaction that waited for a row sees
/// its new content. All numbering and counting relies on that, so the level is set explicitly, whatever the server's default.
const WRITE: Begin = Begin { sqlite: "BEGIN IMMEDIATE", postgres: "BEGIN ISOLATION LEVEL READ COMMITTED" };
const READ: Begin = Begin { sqlite: "BEGIN DEFERRED", postgres: "BEGIN ISOLATION LEVEL REPEATABLE READ" };

impl AnyConnection {
    /// Connects to `postgres://…` or `sqlite:PATH`.
    pub(crate) fn open(url: &str) -> Result<Self, StoreError> {
        if let Some(path) = sqlite_path(url) {
            if let Some(journal) = lone_journal(path) {
                return Err(StoreError::LoneJournal(journal.display().to_string()));
            }
            let mut connection =
                SqliteConnection::establish(path).map_err(|error| StoreError::NoConnection(error.to_string()))?;
            connection.batch_execute(PRAGMAS)?;
            return Ok(Self::Sqlite(connection));
        }
        if is_postgres(url) {
            // libpq's message can contain user and host, but not the password.
            let connect = |url: &str| PgConnection::establish(url).map_err(|error| error.to_string());
            return tls::through(url, connect).map(Self::Postgres).map_err(StoreError::NoConnection);
        }
        Err(StoreError::NoConnection("its URL begins neither with sqlite: nor with postgres://".into()))
    }

    /// Sets how long a transaction waits for others before it fails with [`StoreError::Busy`].
    fn set_patience(&mut self, patience: Duration) -> Result<(), StoreError> {
        let millis = patience.as_millis();
        match self {
            Self::Postgres(inner) => inner.batch_execute(&format!("SET lock_timeout = {millis}"))?,
            Self::Sqlite(inner) => inner.batch_execute(&format!("PRAGMA busy_timeout = {millis}"))?,
        }
        Ok(())
    }

    fn begin(&mut self, begin: &Begin) -> Result<(), StoreError> {
        match self {
            Self::Postgres(inner) => AnsiTransactionManager::begin_transaction_sql(inner, begin.postgres)?,
            Self::Sqlite(inner) => AnsiTransactionManager::begin_transaction_sql(inner, begin.sqlite)?,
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

    /// Errors are ignored: r2d2 then treats the connection as broken and removes it from the pool.
    fn roll_back(&mut self) {
        let _ = match self {
            Self::Postgres(inner) => AnsiTransactionManager::rollback_transaction(inner),
            Self::Sqlite(inner) => AnsiTransactionManager::rollback_transaction(inner),
        };
    }

    fn within<T, E: From<StoreError>>(&mut self, begin: &Begin, work: impl FnOnce(&mut Self) -> Result<T, E>) -> Result<T, E> {
        self.begin(begin)?;
        match work(self) {
            Ok(value) => {
                if let Err(error) = self.commit() {
                    self.roll_back();
                    return Err(error.into());
                }
                Ok(value)
            }
            Err(error) => {
                self.roll_back();
                Err(error)
            }
        }
    }
}

/// The file of a SQLite URL: `sqlite:PATH` or `sqlite://PATH`.
pub(crate) fn sqlite_path(url: &str) -> Option<&str> {
    url.strip_prefix("sqlite://").or_else(|| url.strip_prefix("sqlite:"))
}

/// The files that SQLite keeps beside a database. They hold its newest entries until it is closed in order.
pub(crate) const BESIDE: [&str; 3] = ["-wal", "-shm", "-journal"];

/// Whether the file of a SQLite database is missing. A database in memory has none.
pub(crate) fn is_missing(path: &str) -> bool {
    !path.is_empty() && path != ":memory:" && !path.starts_with("file:") && !Path::new(path).exists()
}

/// The journal of a database whose own file is not there. SQLite would make an empty database and throw the journal away.
pub(crate) fn lone_journal(path: &str) -> Option<PathBuf> {
    if !is_missing(path) {
        return None;
    }
    let beside = ["-wal", "-journal"].map(|end| PathBuf::from(format!("{path}{end}")));
    beside.into_iter().find(|journal| journal.metadata().is_ok_and(|found| found.len() > 0))
}

fn is_postgres(url: &str) -> bool {
    url.starts_with("postgres://") || url.starts_with("postgresql://")
}

/// Runs a transaction that changes data. Either all of its changes are stored or none.
///
/// SQLite takes its single write lock at the start. A transaction that reads first and writes later would fail with "database is
/// locked" in spite of the timeout if another one wrote in between. PostgreSQL runs transactions in parallel, so numbering and
/// counting take their number by `UPDATE … RETURNING` before they read anything that depends on it.
pub(crate) fn write<T, E: From<StoreError>>(
    connection: &mut AnyConnection,
    work: impl FnOnce(&mut AnyConnection) -> Result<T, E>,
) -> Result<T, E> {
    connection.within(&WRITE, work)
}

/// Runs a transaction that only reads. All its statements see the same snapshot.
pub(crate) fn read<T, E: From<StoreError>>(
    connection: &mut AnyConnection,
    work: impl FnOnce(&mut AnyConnection) -> Result<T, E>,
) -> Result<T, E> {
    connection.within(&READ, work)
}

/// Opens connections for the pool. The derived `establish` tries one engine after the other and hides the first one's error.
struct Manager {
    url: String,
    patience: Duration,
}

impl ManageConnection for Manager {
    type Connection = AnyConnection;
    type Error = StoreError;

    fn connect(&self) -> Result<AnyConnection, StoreError> {
        let mut connection = AnyConnection::open(&self.url)?;
        connection.set_patience(self.patience)?;
        if let AnyConnection::Postgres(inner) = &mut connection {
            // The default is for spinning disks: with it, PostgreSQL reads all voters of an estate to find the few of one batch.
            inner.batch_execute("SET random_page_cost = 1.1").map_err(StoreError::from)?;
        }
        Ok(connection)
    }

    fn is_valid(&self, connection: &mut AnyConnection) -> Result<(), StoreError> {
        Ok(connection.ping()?)
    }

    fn has_broken(&self, connection: &mut AnyConnection) -> bool {
        std::thread::panicking() || connection.is_broken()
    }
}

/// A pool of open connections. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Pool {
    connections: r2d2::Pool<Manager>,
    patience: Duration,
}

impl fmt::Debug for Pool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Pool")
    }
}

impl Pool {
    /// Opens the pool, and fails at once if the database cannot be reached. `patience` is how long work waits for a free connection, and
    /// for other transactions.
    pub(crate) fn open(url: &str, size: u32, patience: Duration) -> Result<Self, StoreError> {
        // r2d2 would retry for a long time and then not give the reason.
        drop(AnyConnection::open(url)?);
        let builder = r2d2::Pool::builder().max_size(size).min_idle(Some(1)).connection_timeout(Duration::from_secs(10));
        let pool = builder.build(Manager { url: url.to_owned(), patience });
        Ok(Self { connections: pool.map_err(|error| StoreError::NoConnection(error.to_string()))?, patience })
    }

    pub(crate) const fn patience(&self) -> Duration {
        self.patience
    }

    /// Runs `work` with a free connection.
    pub(crate) fn with<T, E: From<StoreError>>(&self, work: impl FnOnce(&mut AnyConnection) -> Result<T, E>) -> Result<T, E> {
        let mut connection =
            self.connections.get_timeout(self.patience).map_err(|error| StoreError::NoConnection(error.to_string()))?;
        work(&mut connection)
    }

    /// The number of open connections and of free ones.
    pub(crate) fn count(&self) -> (u32, u32) {
        let state = self.connections.state();
        (state.connections, state.idle_connections)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_sqlite_acknowledged_is_on_the_disk() {
        use diesel::{QueryableByName, RunQueryDsl as _};
        #[derive(QueryableByName)]
        struct Pragma {
            #[diesel(sql_type = diesel::sql_types::Integer)]
            synchronous: i32,
        }
        let folder = tempfile::tempdir().unwrap();
        let mut connection = AnyConnection::open(&format!("sqlite:{}", folder.path().join("a.db").display())).unwrap();
        let told: Pragma = diesel::sql_query("PRAGMA synchronous").get_result(&mut connection).unwrap();
        // FULL (https://www.sqlite.org/pragma.html#pragma_synchronous).
        assert_eq!(told.synchronous, 2);
    }

    #[test]
    fn a_journal_whose_database_was_moved_away_is_not_touched() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.db");
        let url = format!("sqlite:{}", path.display());
        for end in ["-wal", "-journal"] {
            let journal = folder.path().join(format!("a.db{end}"));
            std::fs::write(&journal, b"the newest entries").unwrap();
            let error = AnyConnection::open(&url).map(drop).unwrap_err();
            assert!(matches!(error, StoreError::LoneJournal(_)), "{error}");
            assert!(!path.exists());
            assert_eq!(std::fs::read(&journal).unwrap(), b"the newest entries");
            std::fs::remove_file(&journal).unwrap();
        }
        AnyConnection::open(&url).map(drop).unwrap();
        assert!(path.exists());
    }

    #[test]
    fn the_scheme_decides_which_engine() {
        assert_eq!(sqlite_path("sqlite:a/b.db"), Some("a/b.db"));
        assert_eq!(sqlite_path("sqlite:///a/b.db"), Some("/a/b.db"));
        assert!(is_postgres("postgresql://x") && is_postgres("postgres://x"));
        let error = AnyConnection::open("mysql://root:secret@x").map(drop).unwrap_err().to_string();
        assert!(error.contains("neither") && !error.contains("secret"), "{error}");
    }
}
