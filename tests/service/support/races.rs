//! Makes requests race on PostgreSQL by holding a lock that they need.

use diesel::connection::SimpleConnection as _;
use diesel::sql_types::BigInt;
use diesel::{Connection as _, PgConnection, QueryableByName, RunQueryDsl as _};

use crate::support::server::Server;
use crate::support::wait::wait_for;

#[derive(QueryableByName)]
pub(crate) struct Count {
    #[diesel(sql_type = BigInt)]
    count: i64,
}

pub(crate) fn count(server: &Server, query: &str) -> i64 {
    let mut connection = PgConnection::establish(server.database()).unwrap();
    diesel::sql_query(query).get_result::<Count>(&mut connection).unwrap().count
}

/// The number of connections that are waiting for a lock.
pub(crate) fn count_blocked(server: &Server) -> i64 {
    let waiting = "SELECT count(*) AS count FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
    count(server, waiting)
}

/// Sends concurrent requests while a transaction holds the locks taken by `lock_sql`. Once every
/// request is blocked or finished, runs `change_sql`, commits and returns the results.
pub(crate) fn race_many_with_lock<T: Send>(
    server: &Server,
    lock_sql: &str,
    request_count: usize,
    ask: impl Fn() -> T + Sync,
    change_sql: &str,
) -> Vec<T> {
    let mut connection = PgConnection::establish(server.database()).unwrap();
    connection.batch_execute(&format!("BEGIN; {lock_sql}")).unwrap();

    std::thread::scope(|scope| {
        let asked: Vec<_> = (0..request_count).map(|_| scope.spawn(&ask)).collect();
        wait_for("each request is blocked or answered", || {
            let answered = asked.iter().filter(|one| one.is_finished()).count();
            usize::try_from(count_blocked(server)).unwrap() + answered >= request_count
        });
        connection.batch_execute(&format!("{change_sql}; COMMIT")).unwrap();
        asked.into_iter().map(|one| one.join().unwrap()).collect()
    })
}

/// Like [`race_many_with_lock`], for a single request.
pub(crate) fn race_with_lock<T: Send>(
    server: &Server,
    lock_sql: &str,
    ask: impl Fn() -> T + Sync,
    change_sql: &str,
) -> T {
    race_many_with_lock(server, lock_sql, 1, ask, change_sql).pop().unwrap()
}
