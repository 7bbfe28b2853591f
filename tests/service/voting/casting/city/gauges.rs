//! Measures the CPU time, memory, disk space, connections and SQL statements used by the instances
//! and their database.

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
/// How long to observe an idle instance.
const IDLE_SECONDS: u32 = 5;
/// The time within which the scheduler completes a full round.
const ROUND_SECONDS: u32 = 2;
/// The interval between checks for expired data.
const SLOW_ROUND_SECONDS: u32 = 600;
/// Polls that take longer than this to open or close are stuck.
const TIMEOUT: Duration = Duration::from_secs(900);

enum Connection {
    Sqlite(SqliteConnection),
    Postgres(PgConnection),
}

/// CPU time.
#[derive(Clone, Copy, Default)]
pub(super) struct Cost {
    /// The total for all instances, which includes SQLite.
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

/// The cost of one second without any requests.
#[derive(Clone, Copy)]
pub(super) struct IdleSecond {
    /// SQL statements per instance, in hundredths.
    pub(super) statements: u128,
    /// The CPU time of all instances together.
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

    /// Counts rows. `rows` is a table name with an optional `WHERE` clause.
    pub(super) fn count(&self, rows: &str) -> usize {
        self.query_numbers(&format!("SELECT count(*) FROM {rows}"))[0]
    }

    /// Waits until there are `wanted` rows. Returns the time since the count last equalled
    /// `before`, which excludes the wait for the scheduler's next round.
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

    /// Returns the highest memory use of any instance since the last call, in MiB.
    pub(super) fn peak_memory(&self) -> u64 {
        self.instances.iter().map(Server::memory).max().unwrap()
    }

    fn postgres_cpu_time(&self) -> Duration {
        if !self.is_postgres() {
            return Duration::ZERO;
        }

        // A process may exit while its files are being read.
        let read = |pid: u64, file: &str, field: usize| -> u64 {
            let text = std::fs::read_to_string(format!("/proc/{pid}/{file}")).unwrap_or_default();
            text.split(' ').nth(field).map_or(0, |number| number.parse().unwrap())
        };
        let pids =
            |query| self.query_numbers(query).into_iter().map(|pid| u64::try_from(pid).unwrap());

        // See proc(5): `schedstat` gives nanoseconds, and `stat` gives ppid, cutime and cstime.
        let running: u64 = pids("SELECT pid::bigint FROM pg_stat_activity")
            .map(|pid| read(pid, "schedstat", 0))
            .sum();
        let parent = read(pids("SELECT pg_backend_pid()::bigint").next().unwrap(), "stat", 3);
        Duration::from_nanos(running)
            + Duration::from_millis(10 * (read(parent, "stat", 15) + read(parent, "stat", 16)))
    }

    /// Measures the CPU time of the instances and their database while `work` runs.
    pub(super) fn measure<T>(&self, work: impl FnOnce() -> T) -> (T, Cost) {
        let service = || self.instances.iter().map(Server::total_cpu_time).sum::<Duration>();
        let before = Cost { service: service(), postgres: self.postgres_cpu_time() };
        let result = work();
        let postgres = self.postgres_cpu_time().saturating_sub(before.postgres);
        (result, Cost { service: service() - before.service, postgres })
    }

    /// Returns a value from `/metrics`, averaged over the instances.
    pub(super) fn metric(&self, name: &str) -> usize {
        let read = |instance: &Server| -> usize {
            let text = instance.get("/metrics").text;
            let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
            value.unwrap_or_else(|| panic!("no metric {name}")).parse().unwrap()
        };
        self.instances.iter().map(read).sum::<usize>() / self.instances.len()
    }

    /// Counts the statements per instance over the next `seconds`, in hundredths.
    fn count_statements(&self, seconds: u32, first: impl FnOnce()) -> u128 {
        let before = self.metric(STATEMENTS);
        first();
        sleep(Duration::from_secs(seconds.into()));
        100 * u128::try_from(self.metric(STATEMENTS) - before).unwrap()
    }

    /// Measures an idle second, including its share of the periodic expiry check.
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
