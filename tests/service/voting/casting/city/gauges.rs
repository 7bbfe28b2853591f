//! Reads what the instances and their database use: processor, memory, disk, connections and
//! statements.

use std::cell::RefCell;
use std::fmt;
use std::thread::sleep;
use std::time::{Duration, Instant};

use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::BigInt;
use diesel::{Connection as _, PgConnection, RunQueryDsl as _, SqliteConnection};

use crate::support::server::Server;

const STATEMENTS: &str = "yepiao_database_statements_total";
/// For how many seconds an idle instance is watched.
const IDLE_SECONDS: u32 = 5;
/// Within so many seconds the scheduler has begun and ended a round.
const ROUND_SECONDS: u32 = 2;
/// The service looks for expired data once in so many seconds.
const SLOW_ROUND_SECONDS: u32 = 600;
/// Polls that take longer than this to open or close are stuck.
const TIMEOUT: Duration = Duration::from_secs(900);

enum Connection {
    Sqlite(SqliteConnection),
    Postgres(PgConnection),
}

/// Processor time.
#[derive(Clone, Copy, Default)]
pub(super) struct Cost {
    /// Of all instances, and so of SQLite.
    service: Duration,
    postgres: Duration,
}

impl Cost {
    pub(super) fn total(self) -> Duration {
        self.service + self.postgres
    }

    pub(super) fn plus(self, other: Self) -> Self {
        Self { service: self.service + other.service, postgres: self.postgres + other.postgres }
    }

    pub(super) fn per(self, count: usize) -> Self {
        let count = u32::try_from(count).unwrap();
        Self { service: self.service / count, postgres: self.postgres / count }
    }
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.2?}", self.total())?;
        if self.postgres.is_zero() {
            Ok(())
        } else {
            write!(f, " (PostgreSQL's part {:.2?})", self.postgres)
        }
    }
}

/// What a second costs in which nobody asks anything.
#[derive(Clone, Copy)]
pub(super) struct IdleSecond {
    /// Of one instance, in hundredths.
    pub(super) statements: u128,
    /// Of all instances.
    pub(super) cost: Cost,
}

pub(super) struct Gauges<'s> {
    instances: &'s [Server],
    connection: RefCell<Connection>,
}

impl<'s> Gauges<'s> {
    pub(super) fn new(instances: &'s [Server]) -> Self {
        let url = instances[0].database();
        let connection = match url.strip_prefix("sqlite:") {
            Some(path) => {
                let mut connection = SqliteConnection::establish(path).unwrap();
                connection.batch_execute("PRAGMA busy_timeout = 10000").unwrap();
                Connection::Sqlite(connection)
            }
            None => Connection::Postgres(PgConnection::establish(url).unwrap()),
        };
        Self { instances, connection: RefCell::new(connection) }
    }

    fn is_postgres(&self) -> bool {
        matches!(*self.connection.borrow(), Connection::Postgres(_))
    }

    fn query_numbers(&self, query: &str) -> Vec<usize> {
        let numbers: Vec<i64> = match &mut *self.connection.borrow_mut() {
            Connection::Sqlite(connection) => sql::<BigInt>(query).load(connection).unwrap(),
            Connection::Postgres(connection) => sql::<BigInt>(query).load(connection).unwrap(),
        };
        numbers.into_iter().map(|number| usize::try_from(number).unwrap()).collect()
    }

    /// `rows` is a table, with a condition if need be.
    pub(super) fn count(&self, rows: &str) -> usize {
        self.query_numbers(&format!("SELECT count(*) FROM {rows}"))[0]
    }

    /// Waits until there are so many rows. Returns the time since there were last `before` of them,
    /// which leaves out the wait for the scheduler's next round.
    pub(super) fn wait_for_rows(&self, rows: &str, before: usize, wanted: usize) -> Duration {
        let asked = Instant::now();
        let mut begun = Instant::now();
        loop {
            let count = self.count(rows);
            if count >= wanted {
                return begun.elapsed();
            }
            assert!(asked.elapsed() < TIMEOUT, "{count} of {wanted} {rows}");
            if count == before {
                begun = Instant::now();
            }
            sleep(Duration::from_millis(10));
        }
    }

    /// The bytes of tables and indexes, without the write-ahead log.
    pub(super) fn database_bytes(&self) -> usize {
        self.query_numbers(if self.is_postgres() {
            "SELECT pg_database_size(current_database())"
        } else {
            "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, pragma_page_size"
        })[0]
    }

    /// The connections that all instances hold. `None` on SQLite.
    pub(super) fn connections(&self) -> Option<usize> {
        let others = "pg_stat_activity WHERE datname = current_database() AND backend_type = \
            'client backend' AND pid <> pg_backend_pid()";
        self.is_postgres().then(|| self.count(others))
    }

    /// The most that one instance has used since the last call, in MiB.
    pub(super) fn peak_memory(&self) -> u64 {
        self.instances.iter().map(Server::memory).max().unwrap()
    }

    fn postgres_processor(&self) -> Duration {
        if !self.is_postgres() {
            return Duration::ZERO;
        }
        // A process may end while it is read.
        let read = |pid: u64, file: &str, field: usize| -> u64 {
            let text = std::fs::read_to_string(format!("/proc/{pid}/{file}")).unwrap_or_default();
            text.split(' ').nth(field).map_or(0, |number| number.parse().unwrap())
        };
        let pids =
            |query| self.query_numbers(query).into_iter().map(|pid| u64::try_from(pid).unwrap());
        // Linux's proc(5): the nanoseconds in schedstat; ppid, cutime and cstime in stat.
        let living: u64 = pids("SELECT pid::bigint FROM pg_stat_activity")
            .map(|pid| read(pid, "schedstat", 0))
            .sum();
        let parent = read(pids("SELECT pg_backend_pid()::bigint").next().unwrap(), "stat", 3);
        Duration::from_nanos(living)
            + Duration::from_millis(10 * (read(parent, "stat", 15) + read(parent, "stat", 16)))
    }

    /// What the instances and their database spend while `work` runs.
    pub(super) fn measure<T>(&self, work: impl FnOnce() -> T) -> (T, Cost) {
        let service = || self.instances.iter().map(Server::total_processor).sum::<Duration>();
        let before = Cost { service: service(), postgres: self.postgres_processor() };
        let result = work();
        let postgres = self.postgres_processor().saturating_sub(before.postgres);
        (result, Cost { service: service() - before.service, postgres })
    }

    /// A line of `/metrics`, as the mean of the instances.
    pub(super) fn metric(&self, name: &str) -> usize {
        let read = |instance: &Server| -> usize {
            let text = instance.get("/metrics").text;
            let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
            value.unwrap_or_else(|| panic!("no metric {name}")).parse().unwrap()
        };
        self.instances.iter().map(read).sum::<usize>() / self.instances.len()
    }

    /// Statements of an instance in the next seconds, in hundredths.
    fn count_statements(&self, seconds: u32, first: impl FnOnce()) -> u128 {
        let before = self.metric(STATEMENTS);
        first();
        sleep(Duration::from_secs(seconds.into()));
        100 * u128::try_from(self.metric(STATEMENTS) - before).unwrap()
    }

    /// The statements include their share of the slow round.
    pub(super) fn measure_idle_second(&self) -> IdleSecond {
        sleep(Duration::from_secs(ROUND_SECONDS.into()));
        let (statements, cost) = self.measure(|| self.count_statements(IDLE_SECONDS, || ()));
        let usual = statements / u128::from(IDLE_SECONDS);
        assert!(usual > 0, "no statement was counted");
        let skip_to_slow_round =
            || self.instances.iter().for_each(|instance| instance.wait(SLOW_ROUND_SECONDS));
        let slow_round = self
            .count_statements(ROUND_SECONDS, skip_to_slow_round)
            .saturating_sub(usual * u128::from(ROUND_SECONDS));
        IdleSecond {
            statements: usual + slow_round / u128::from(SLOW_ROUND_SECONDS),
            cost: cost.per(usize::try_from(IDLE_SECONDS).unwrap()),
        }
    }
}
