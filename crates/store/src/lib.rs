//! The database: connections, schema and rows. The only layer that uses diesel. It contains no
//! business logic.
//!
//! Queries are plain functions with a connection as first parameter, not methods of repository
//! objects, so that a flow shows which of them run in one transaction. Encrypted and digested
//! values are passed as text, because this layer has no keys: it sees no more than somebody who
//! steals the database.
//!
//! With diesel's `MultiConnection`, the same queries run on SQLite and PostgreSQL. They may use
//! only what both support: no `as_returning()`, no batch insert of a `Vec`, no `on_conflict`, no
//! `for_update`. For speed, [`insert_many`] and the ballot batches in [`log`](voting::log) have
//! separate code for each engine.

// Clippy's configuration exempts tests from the panic lints, but has no option for these two.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]

pub mod accounts;
pub mod base;
mod enums;
pub mod governance;
pub mod ids;
pub mod owners;
pub mod upkeep;
pub mod voting;

use std::ops::Add;

use diesel::dsl::AssumeNotNull;
use diesel::{Expression, NullableExpressionMethods as _};

pub use base::connection::{
    AnyConnection as Connection, SIDECAR_SUFFIXES, find_orphaned_journal, is_sqlite_file_missing,
    read, sqlite_path, write,
};
pub use base::copy::{BackupError, copy_to, open_and_verify_backup};
pub use base::date::StoredDate;
pub use base::error::StoreError;
pub use base::guards::unprotected_tables as missing_guards;
pub use base::migrate::{
    MigrationError, check_writable, migrate, migrate_in_transaction, pending_names,
};
pub use base::pool::{Durability, Pool};
pub use base::postgres::{
    DumpError, Link, dump_to, end_stalled_sessions, is_read_only, read_validity, tls_provider,
    waits_for_standby,
};
use base::table::table;
pub(crate) use base::text::column_enum;
pub use base::time::{TimeDelta, Timestamp};
use yepiao_enums::text_column;
pub use yepiao_enums::{TextEnum, text_enum};

/// The result of a query.
pub type Result<T, E = StoreError> = std::result::Result<T, E>;

/// Rows per statement. This stays far below the database's limit on bind parameters.
const BATCH_SIZE: usize = 500;

/// Inserts a slice of rows in batches, because thousands of single inserts would dominate the
/// running time. On PostgreSQL it uses `COPY`, which avoids parsing and planning each value.
macro_rules! insert_many {
    ($conn:expr, $table:expr, $rows:expr) => {{
        for rows in $rows.chunks($crate::BATCH_SIZE) {
            match $conn {
                $crate::Connection::Postgres(inner) => diesel::ExecuteCopyFromDsl::execute(
                    diesel::copy_from($table).from_insertable(rows),
                    inner,
                )?,
                $crate::Connection::Sqlite(inner) => {
                    diesel::RunQueryDsl::execute(diesel::insert_into($table).values(rows), inner)?
                }
            };
        }
    }};
}
use insert_many;

/// Loads the rows whose column has one of these values. Diesel cannot cache a statement with a
/// list, and preparing it costs more than running it, so a single value uses a plain comparison.
macro_rules! load_where_in {
    ($conn:expr, $rows:expr, $column:expr, $values:expr) => {
        match $values {
            [] => Ok(Vec::new()),
            [value] => $rows.filter($column.eq(value)).load($conn),
            values => $rows.filter($column.eq_any(values)).load($conn),
        }
    };
}
use load_where_in;

/// Runs a query for each batch of keys, and collects the rows.
fn load_in_batches<'k, Key, Row>(
    keys: &'k [Key],
    mut load: impl FnMut(&'k [Key]) -> Result<Vec<Row>>,
) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for batch in keys.chunks(BATCH_SIZE) {
        rows.extend(load(batch)?);
    }
    Ok(rows)
}

/// The type of [`column_plus`].
type Sum<C> = <AssumeNotNull<C> as Add<i64>>::Output;

/// The column's value plus a number. The database adds them, and refuses a sum that is too large.
fn column_plus<C: Expression>(column: C, number: i64) -> Sum<C>
where
    AssumeNotNull<C>: Add<i64>,
{
    // The columns of `table!` have no operators. This wrapper has, and leaves the SQL unchanged.
    column.assume_not_null().add(number)
}

/// The column's value plus one, computed by the database.
fn plus_one<C: Expression>(column: C) -> Sum<C>
where
    AssumeNotNull<C>: Add<i64>,
{
    column_plus(column, 1)
}
