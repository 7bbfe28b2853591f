//! Measures the CPU time that the service and its database spend on a request.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::time::Duration;

use diesel::sql_types::Integer;
use diesel::{Connection as _, PgConnection, QueryableByName, RunQueryDsl as _};

use crate::support::server::Server;

/// Only the fastest round counts, because background jobs run during some rounds.
const ROUNDS: usize = 3;
const REQUESTS_PER_ROUND: usize = 3;
/// The number of requests that [`Meter::measure`] sends, including one warm-up.
pub(super) const REQUESTS: usize = 1 + ROUNDS * REQUESTS_PER_ROUND;

/// What one request costs, by operation id and circumstances.
pub(super) type Costs = BTreeMap<(String, &'static str), Duration>;

/// Whether the operation matches `ROUTES`, a comma-separated list of substrings.
pub(super) fn is_wanted(operation: &str) -> bool {
    std::env::var("ROUTES")
        .map_or(true, |parts| parts.split(',').any(|part| operation.contains(part)))
}

#[derive(QueryableByName)]
struct Backend {
    #[diesel(sql_type = Integer)]
    pid: i32,
}

/// A field of a file in `/proc`; 0 if the process has ended.
fn read_field(pid: i64, file: &str, field: usize) -> u64 {
    let text = std::fs::read_to_string(format!("/proc/{pid}/{file}")).unwrap_or_default();
    text.split(' ').nth(field).map_or(0, |number| number.parse().unwrap())
}

pub(super) struct Meter<'s> {
    server: &'s Server,
    postgres: Option<RefCell<PgConnection>>,
    costs: RefCell<Costs>,
}

impl<'s> Meter<'s> {
    pub(super) fn new(server: &'s Server) -> Self {
        let is_postgres = !server.database().starts_with("sqlite:");
        let postgres =
            is_postgres.then(|| RefCell::new(PgConnection::establish(server.database()).unwrap()));
        Self { server, postgres, costs: RefCell::default() }
    }

    /// Vacuums the database, as autovacuum would have done while real data accumulated.
    pub(super) fn settle(&self) {
        if let Some(connection) = &self.postgres {
            diesel::sql_query("VACUUM ANALYZE").execute(&mut *connection.borrow_mut()).unwrap();
        }
    }

    /// The time of the service's backends, and of all that have ended if `with_ended` is set.
    fn read_postgres(&self, with_ended: bool) -> Duration {
        let Some(connection) = &self.postgres else { return Duration::ZERO };
        let query = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() \
                     AND backend_type = 'client backend' AND pid <> pg_backend_pid()";
        let backends: Vec<Backend> =
            diesel::sql_query(query).load(&mut *connection.borrow_mut()).unwrap();

        // Linux's proc(5): the nanoseconds in schedstat; ppid, cutime and cstime in stat.
        let living: u64 =
            backends.iter().map(|backend| read_field(backend.pid.into(), "schedstat", 0)).sum();
        assert!(living > 0, "PostgreSQL has to run on this machine");
        let parent = i64::try_from(read_field(backends[0].pid.into(), "stat", 3)).unwrap();
        let ended = if with_ended {
            read_field(parent, "stat", 15) + read_field(parent, "stat", 16)
        } else {
            0
        };
        Duration::from_nanos(living) + Duration::from_millis(10 * ended)
    }

    /// Calls `ask` with each number below [`REQUESTS`].
    pub(super) fn measure(
        &self,
        operation: &str,
        circumstances: &'static str,
        ask: impl Fn(usize),
    ) {
        self.measure_rounds(operation, circumstances, REQUESTS_PER_ROUND, false, &ask);
    }

    /// Like [`Self::measure`], for requests on which later ones build: they are sent even if
    /// `ROUTES` leaves them out.
    pub(super) fn measure_step(&self, operation: &str, ask: impl Fn(usize)) {
        if is_wanted(operation) {
            self.measure(operation, "", ask);
        } else {
            (0..REQUESTS).for_each(ask);
        }
    }

    /// Measures a request that opens its own database connection, whose CPU time has a resolution
    /// of only 10 ms.
    pub(super) fn measure_with_own_connection(
        &self,
        operation: &str,
        circumstances: &'static str,
        ask: impl Fn(usize),
    ) {
        self.measure_rounds(operation, circumstances, 15, true, &ask);
    }

    /// Measures a slow route by the faster of two requests. Does nothing if the route has already
    /// been measured or `is_answered` returns false.
    pub(super) fn measure_whole_read(
        &self,
        operation: &str,
        circumstances: &'static str,
        is_answered: impl Fn() -> bool,
    ) {
        if !is_wanted(operation)
            || self.costs.borrow().keys().any(|(measured, _)| measured == operation)
        {
            return;
        }

        let read = || self.server.cpu_time() + self.read_postgres(false);
        let mut costs = Vec::new();
        while costs.len() < 2 {
            let before = read();
            if !is_answered() {
                break;
            }
            costs.extend(read().checked_sub(before));
        }
        self.costs.borrow_mut().extend(
            costs.into_iter().min().map(|cost| ((operation.to_owned(), circumstances), cost)),
        );
    }

    fn measure_rounds(
        &self,
        operation: &str,
        circumstances: &'static str,
        size: usize,
        with_ended: bool,
        ask: &dyn Fn(usize),
    ) {
        if !is_wanted(operation) {
            return;
        }

        ask(0);
        let read = || self.server.cpu_time() + self.read_postgres(with_ended);
        let rounds = (0..ROUNDS).filter_map(|round| {
            let before = read();
            (1..=size).for_each(|index| ask(round * size + index));
            // The total can decrease when a thread exits.
            read().checked_sub(before)
        });

        let cost = rounds.min().unwrap() / u32::try_from(size).unwrap();
        self.costs.borrow_mut().insert((operation.to_owned(), circumstances), cost);
    }

    pub(super) fn into_costs(self) -> Costs {
        self.costs.into_inner()
    }
}
