//! The database connection pool of the service.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use diesel::Connection as _;
use diesel::RunQueryDsl as _;
use diesel::connection::{
    InstrumentationEvent, SimpleConnection as _, get_default_instrumentation,
};
use diesel::r2d2::{self, ManageConnection, R2D2Connection as _};

use crate::base::postgres::{self, Link};
use crate::{Connection, Result, StoreError};

/// The statement timeout on PostgreSQL. It must be long enough for the slowest statement, which
/// erases a large community.
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a read-only connection is kept. The time is short, because such a connection might
/// remain read-only after the database is writable again, or might be connected to a server that is
/// no longer the primary.
const READ_ONLY_LIFETIME: Duration = Duration::from_secs(1);

/// A connection of the pool.
struct PoolEntry {
    connection: Connection,
    link: Link,
    opened_at: Instant,
    /// The value of [`ConnectionManager::generation`] when the connection was opened.
    generation: u64,
    /// Whether the connection was read-only when it was taken from the pool.
    is_read_only: bool,
    /// Whether the connection has passed the check in [`Pool::with_checked_connection`].
    is_checked: bool,
}

/// Whether a commit on SQLite waits for the disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Durability {
    /// A commit waits until the data is on disk, so no acknowledged write is lost.
    Full,
    /// A power failure may undo the last commits, but does not corrupt the file. Only for demo and
    /// test data.
    Relaxed,
}

/// Opens connections for the pool. Diesel's derived `establish` is not used: it tries each engine
/// and hides the first error.
struct ConnectionManager {
    url: String,
    timeout: Duration,
    durability: Durability,
    /// Incremented when a connection stops responding. All connections of the old generation are
    /// then dropped, because testing each one would take seconds.
    generation: AtomicU64,
    statement_count: Arc<AtomicU64>,
}

impl ConnectionManager {
    fn invalidate_if_timed_out(&self, entry: &PoolEntry) -> bool {
        let timed_out = entry.link.timed_out();
        if timed_out {
            self.generation.fetch_max(entry.generation.saturating_add(1), Ordering::Relaxed);
        }
        timed_out
    }
}

impl ManageConnection for ConnectionManager {
    type Connection = PoolEntry;
    type Error = StoreError;

    fn connect(&self) -> Result<PoolEntry> {
        let (mut connection, link) =
            Connection::open_with_timeout(&self.url, Some(STATEMENT_TIMEOUT))?;

        let millis = self.timeout.as_millis();
        let settings = match connection {
            // The default `random_page_cost` assumes spinning disks. With that value, PostgreSQL
            // scans all voters of a community to find one small batch.
            Connection::Postgres(_) => {
                format!("SET lock_timeout = {millis}; SET random_page_cost = 1.1")
            }
            Connection::Sqlite(_) if self.durability == Durability::Relaxed => {
                format!("PRAGMA busy_timeout = {millis}; PRAGMA synchronous = NORMAL")
            }
            Connection::Sqlite(_) => format!("PRAGMA busy_timeout = {millis}"),
        };
        connection.batch_execute(&settings)?;

        let statement_count = Arc::clone(&self.statement_count);
        // Keep any Diesel instrumentation installed by a program that embeds the service.
        let mut others = get_default_instrumentation();
        connection.set_instrumentation(move |event: InstrumentationEvent<'_>| {
            if matches!(event, InstrumentationEvent::StartQuery { .. }) {
                statement_count.fetch_add(1, Ordering::Relaxed);
            }
            if let Some(others) = &mut others {
                others.on_connection_event(event);
            }
        });

        let generation = self.generation.load(Ordering::Relaxed);
        Ok(PoolEntry {
            connection,
            link,
            opened_at: Instant::now(),
            generation,
            is_read_only: false,
            is_checked: false,
        })
    }

    fn is_valid(&self, entry: &mut PoolEntry) -> Result<()> {
        if entry.generation < self.generation.load(Ordering::Relaxed) {
            return Err(StoreError::NoConnection("the database fell silent".into()));
        }

        let read_only_result = postgres::is_read_only(&mut entry.connection);
        if self.invalidate_if_timed_out(entry) {
            return Err(StoreError::NoConnection("the database does not answer".into()));
        }

        entry.is_read_only = read_only_result?;
        if entry.is_read_only && entry.opened_at.elapsed() > READ_ONLY_LIFETIME {
            Err(StoreError::ReadOnly)
        } else {
            Ok(())
        }
    }

    fn has_broken(&self, entry: &mut PoolEntry) -> bool {
        self.invalidate_if_timed_out(entry)
            || std::thread::panicking()
            || entry.connection.is_broken()
    }
}

/// A pool of open connections. Cheap to clone.
#[derive(Clone)]
pub struct Pool {
    connections: r2d2::Pool<ConnectionManager>,
    statement_count: Arc<AtomicU64>,
    timeout: Duration,
}

impl fmt::Debug for Pool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Pool")
    }
}

impl Pool {
    /// Opens the pool, and fails at once if the database cannot be reached. `timeout` limits the
    /// wait for a free connection. It also limits the wait for other transactions; if that wait
    /// times out, the error is [`StoreError::Busy`].
    pub fn open(url: &str, size: u32, timeout: Duration, durability: Durability) -> Result<Self> {
        // Test the connection first. If it fails, r2d2 would retry for a long time and then not
        // report the cause.
        drop(Connection::open(url)?);

        let builder = r2d2::Pool::builder()
            .max_size(size)
            .min_idle(Some(1))
            .connection_timeout(Duration::from_secs(10));
        let statement_count = Arc::new(AtomicU64::new(0));
        let manager = ConnectionManager {
            url: url.to_owned(),
            timeout,
            durability,
            generation: AtomicU64::new(0),
            statement_count: Arc::clone(&statement_count),
        };

        let connections =
            builder.build(manager).map_err(|error| StoreError::NoConnection(error.to_string()))?;
        Ok(Self { connections, statement_count, timeout })
    }

    /// The number of statements since the last call.
    pub fn take_statement_count(&self) -> u64 {
        self.statement_count.swap(0, Ordering::Relaxed)
    }

    /// Empties SQLite's write-ahead log, which otherwise keeps the pages of deleted rows until they
    /// happen to be overwritten. Returns false instead of making a voter wait for a reader.
    pub fn try_clear_journal(&self) -> Result<bool> {
        #[derive(diesel::QueryableByName)]
        struct Checkpoint {
            #[diesel(sql_type = diesel::sql_types::Bool)]
            busy: bool,
        }

        self.with_connection(|connection| {
            let Connection::Sqlite(connection) = connection else { return Ok(true) };
            connection.batch_execute("PRAGMA busy_timeout = 0")?;
            let query = diesel::sql_query("PRAGMA wal_checkpoint(TRUNCATE)");
            let checkpoint = query.get_result::<Checkpoint>(connection);
            connection
                .batch_execute(&format!("PRAGMA busy_timeout = {}", self.timeout.as_millis()))?;
            Ok(!checkpoint?.busy)
        })
    }

    pub const fn timeout(&self) -> Duration {
        self.timeout
    }

    /// The maximum number of connections.
    pub fn max_size(&self) -> usize {
        usize::try_from(self.connections.max_size()).unwrap_or(usize::MAX)
    }

    fn acquire(&self) -> Result<r2d2::PooledConnection<ConnectionManager>> {
        self.connections
            .get_timeout(self.timeout)
            .map_err(|error| StoreError::NoConnection(error.to_string()))
    }

    /// Runs `f` with a free connection.
    pub fn with_connection<T, E: From<StoreError>>(
        &self,
        f: impl FnOnce(&mut Connection) -> Result<T, E>,
    ) -> Result<T, E> {
        f(&mut self.acquire()?.connection)
    }

    /// Like [`Self::with_connection`], but each connection must pass `check` once before its first
    /// write, because a new connection may reach a different server.
    pub fn with_checked_connection<T, E: From<StoreError>>(
        &self,
        is_write: bool,
        check: impl FnOnce(&mut Connection) -> Result<(), E>,
        f: impl FnOnce(&mut Connection) -> Result<T, E>,
    ) -> Result<T, E> {
        let mut entry = self.acquire()?;
        // Reject the write here. The server might accept it, because a standby can be promoted
        // without closing its sessions.
        if entry.is_read_only && is_write {
            return Err(StoreError::ReadOnly.into());
        }

        if !entry.is_read_only && !entry.is_checked {
            check(&mut entry.connection)?;
            entry.is_checked = true;
        }
        f(&mut entry.connection)
    }

    /// Returns the number of open connections and the number of idle connections.
    pub fn connection_counts(&self) -> (u32, u32) {
        let state = self.connections.state();
        (state.connections, state.idle_connections)
    }
}
