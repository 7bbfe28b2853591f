//! Reads and changes a server's database directly.

use std::collections::BTreeMap;

use diesel::connection::SimpleConnection;
use diesel::{Connection as _, PgConnection, RunQueryDsl as _};

use crate::support::server::Server;
use crate::support::sqlite::connect_sqlite;

/// Runs SQL directly against the server's database.
pub(crate) fn alter(server: &Server, sql: &str) {
    match server.database().strip_prefix("sqlite:") {
        Some(path) => connect_sqlite(path).batch_execute(sql).unwrap(),
        None => PgConnection::establish(server.database()).unwrap().batch_execute(sql).unwrap(),
    }
}

/// Runs SQL statements directly on the service's database.
pub(crate) fn execute(server: &Server, statements: &str) {
    match server.database().strip_prefix("sqlite:") {
        Some(path) => connect_sqlite(path)
            .batch_execute(&format!("BEGIN IMMEDIATE; {statements} COMMIT;"))
            .unwrap(),
        None => {
            let mut connection = PgConnection::establish(server.database()).unwrap();
            connection.batch_execute(&format!("BEGIN; {statements} COMMIT;")).unwrap();
        }
    }
}

/// Begins a transaction with this statement. Its locks are held until the connection is dropped.
pub(crate) fn hold_lock(server: &Server, statement: &str) -> Box<dyn SimpleConnection> {
    let (mut connection, begin): (Box<dyn SimpleConnection>, _) =
        match server.database().strip_prefix("sqlite:") {
            Some(path) => (Box::new(connect_sqlite(path)), "BEGIN IMMEDIATE"),
            None => (Box::new(PgConnection::establish(server.database()).unwrap()), "BEGIN"),
        };
    connection.batch_execute(&format!("{begin}; {statement}")).unwrap();
    connection
}

/// Counts the rows of `TABLE WHERE …`.
pub(crate) fn count_rows(server: &Server, rows: &str) -> i64 {
    let query = diesel::sql_query(format!("SELECT count(*) AS count FROM {rows}"));
    let url = server.database();
    let counted: Counted = match url.strip_prefix("sqlite:") {
        Some(path) => query.get_result(&mut connect_sqlite(path)).unwrap(),
        None => query.get_result(&mut PgConnection::establish(url).unwrap()).unwrap(),
    };
    counted.count
}

/// Reads a text column from the one row of `TABLE WHERE …`.
pub(crate) fn read_text(server: &Server, column: &str, row: &str) -> String {
    let query = diesel::sql_query(format!("SELECT {column} AS name FROM {row}"));
    let url = server.database();
    let found: Named = match url.strip_prefix("sqlite:") {
        Some(path) => query.get_result(&mut connect_sqlite(path)).unwrap(),
        None => query.get_result(&mut PgConnection::establish(url).unwrap()).unwrap(),
    };
    found.name
}

#[derive(diesel::QueryableByName)]
struct Named {
    #[diesel(sql_type = diesel::sql_types::Text)]
    name: String,
}

#[derive(diesel::QueryableByName)]
struct Counted {
    #[diesel(sql_type = diesel::sql_types::BigInt)]
    count: i64,
}

/// Runs a statement, then counts the rows of each table.
pub(crate) fn tables(database: &str, statement: &str) -> BTreeMap<String, i64> {
    macro_rules! counted {
        ($connection:expr, $tables:expr) => {{
            let mut connection = $connection;
            connection.batch_execute(statement).unwrap();
            let names: Vec<Named> = diesel::sql_query($tables).load(&mut connection).unwrap();
            let count = |name: String| {
                let counted: Counted =
                    diesel::sql_query(format!("SELECT count(*) AS count FROM {name}"))
                        .get_result(&mut connection)
                        .unwrap();
                (name, counted.count)
            };
            names.into_iter().map(|named| named.name).map(count).collect()
        }};
    }

    match database.strip_prefix("sqlite:") {
        Some(path) => {
            counted!(
                connect_sqlite(path),
                "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
            )
        }
        None => counted!(
            PgConnection::establish(database).unwrap(),
            "SELECT tablename::text AS name FROM pg_tables WHERE schemaname = current_schema()"
        ),
    }
}

pub(crate) fn count_tables<const N: usize>(server: &Server, names: [&str; N]) -> [i64; N] {
    let all = tables(server.database(), "SELECT 1");
    names.map(|name| all[name])
}
