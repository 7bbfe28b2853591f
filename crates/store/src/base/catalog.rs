//! Reads which tables a database has, whatever its schema version.

use diesel::sql_types::{BigInt, Text};

use crate::base::prelude::*;

#[derive(QueryableByName)]
pub(crate) struct TextRow {
    #[diesel(sql_type = Text)]
    pub(crate) text: String,
}

#[derive(QueryableByName)]
struct NumberRow {
    #[diesel(sql_type = BigInt)]
    number: i64,
}

/// Runs a query whose only column is named `text`.
pub(crate) fn load_texts(conn: &mut Connection, sql: &str) -> Result<Vec<String>> {
    let rows: Vec<TextRow> = diesel::sql_query(sql).load(conn)?;

    Ok(rows.into_iter().map(|row| row.text).collect())
}

/// Runs a query that returns one number. Null becomes 0.
pub(crate) fn load_number(conn: &mut Connection, sql: &str) -> Result<i64> {
    let query = format!("SELECT CAST(coalesce(({sql}), 0) AS BIGINT) AS number");
    let row: NumberRow = diesel::sql_query(query).get_result(conn)?;

    Ok(row.number)
}

pub(crate) fn quote_identifier(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

pub fn has_table(conn: &mut Connection, name: &str) -> Result<bool> {
    let sql = match conn {
        Connection::Postgres(_) => "SELECT count(to_regclass($1)) AS number",
        Connection::Sqlite(_) => {
            "SELECT count(*) AS number FROM sqlite_master WHERE type = 'table' AND name = ?"
        }
    };
    let count: NumberRow = diesel::sql_query(sql).bind::<Text, _>(name).get_result(conn)?;

    Ok(count.number > 0)
}

/// Lists the tables that a query can use without naming a schema.
pub(crate) fn list_tables(conn: &mut Connection) -> Result<Vec<String>> {
    let sql = match conn {
        Connection::Postgres(_) => {
            "SELECT DISTINCT tablename::text AS text FROM pg_tables \
             WHERE schemaname = ANY (current_schemas(false)) ORDER BY 1"
        }
        Connection::Sqlite(_) => {
            "SELECT name AS text FROM sqlite_master \
             WHERE type = 'table' AND name NOT LIKE 'sqlite%' ORDER BY 1"
        }
    };

    load_texts(conn, sql)
}

/// Lists the name of each table once for every foreign key that it has.
pub(crate) fn list_foreign_keys(conn: &mut Connection) -> Result<Vec<String>> {
    let sql = match conn {
        Connection::Postgres(_) => {
            "SELECT conrelid::regclass::text AS text FROM pg_constraint WHERE contype = 'f'"
        }
        Connection::Sqlite(_) => {
            "SELECT name AS text FROM sqlite_master, pragma_foreign_key_list(name) \
             WHERE type = 'table' AND seq = 0"
        }
    };

    load_texts(conn, sql)
}
