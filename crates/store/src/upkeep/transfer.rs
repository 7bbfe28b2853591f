//! Copies all rows from SQLite to PostgreSQL, and compares them.
//!
//! Tables and columns are read from the system catalogue, so a new migration needs no change here.
//! Rows are transferred as JSON: both databases can produce it, and PostgreSQL converts it to the
//! column types.

use std::collections::BTreeMap;

use diesel::connection::{DefaultLoadingMode, SimpleConnection as _};
use diesel::pg::PgRowByRowLoadingMode;
use diesel::sql_types::Text;
use diesel::{PgConnection, QueryableByName, RunQueryDsl as _, SqliteConnection, sql_query};
use serde_json::Value;
use yepiao_crypto::hash::Digest;

use crate::base::catalog::{TextRow, load_texts, quote_identifier};
use crate::base::guards;
use crate::{Connection, Result, StoreError};

/// Lists the tables to copy. Leaves out the tables that describe the database itself, because each
/// database keeps its own.
const LIST_TABLES_SQL: &str = "SELECT name AS text FROM sqlite_master WHERE type = 'table' AND \
    name NOT LIKE 'sqlite%' AND name NOT IN ('schema_migrations', 'database_identity', 'moves') \
    ORDER BY name";

const LIST_FOREIGN_KEYS_SQL: &str = "SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', \
    conrelid::regclass, conname) AS drop_sql, format('ALTER TABLE %s ADD CONSTRAINT %I %s', \
    conrelid::regclass, conname, pg_get_constraintdef(oid)) AS add_sql FROM pg_constraint WHERE \
    contype = 'f' AND conrelid = to_regclass($1)";

/// A batch of rows is inserted when its JSON reaches this many bytes.
const BATCH_BYTES: usize = 1 << 22;

#[derive(QueryableByName)]
struct ForeignKey {
    #[diesel(sql_type = Text)]
    drop_sql: String,
    #[diesel(sql_type = Text)]
    add_sql: String,
}

/// A checksum of a table's rows that does not depend on their order.
#[derive(Debug, Default, PartialEq, Eq)]
struct Checksum {
    row_count: u64,
    /// The sum of the rows' digests. A sum detects accidental changes only, which is enough: no
    /// attacker can choose rows during a move.
    sum: u128,
}

impl Checksum {
    fn add_row(&mut self, json: &str) -> Result<()> {
        let row: BTreeMap<String, Value> = serde_json::from_str(json).map_err(|error| {
            StoreError::Other(format!("a row is not JSON: {:?}", error.classify()))
        })?;

        // SQLite stores booleans as 0 and 1.
        let normalize = |(name, value): (String, Value)| {
            (name, value.as_bool().map_or(value, |flag| u8::from(flag).into()))
        };
        let Digest(digest) =
            Digest::of(row.into_iter().map(normalize).collect::<Value>().to_string().as_bytes());

        self.row_count = self.row_count.saturating_add(1);
        self.sum = self
            .sum
            .wrapping_add(digest.first_chunk().map_or(0, |half| u128::from_be_bytes(*half)));
        Ok(())
    }
}

/// The result of copying one table.
#[derive(Debug)]
pub struct CopiedTable {
    pub name: String,
    pub row_count: u64,
    /// Whether the rows read back from PostgreSQL have the same checksum as the rows in SQLite.
    pub is_equal: bool,
}

/// Locks a SQLite database exclusively until this connection closes. Fails with
/// [`StoreError::Busy`] if another program has it open.
pub fn lock_exclusively(conn: &mut Connection) -> Result<()> {
    Ok(conn.batch_execute(
        "PRAGMA busy_timeout = 2000; PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT",
    )?)
}

/// Replaces the rows of `target` with those of `source`. Both must be migrated, and `target` must
/// be in a transaction.
pub fn copy_tables(source: &mut Connection, target: &mut Connection) -> Result<Vec<CopiedTable>> {
    guards::disable_triggers(target)?;
    let tables = load_texts(source, LIST_TABLES_SQL)?;
    let (Connection::Sqlite(source), Connection::Postgres(target)) = (source, target) else {
        return Err(StoreError::Other("rows can only be copied from SQLite to PostgreSQL".into()));
    };

    refill_tables(target, &tables, |target| {
        let mut copied_tables = Vec::new();
        for name in &tables {
            let source_checksum = copy_table(source, target, name)?;
            copied_tables.push(CopiedTable {
                is_equal: source_checksum == read_checksum(target, name)?,
                row_count: source_checksum.row_count,
                name: name.clone(),
            });
        }
        Ok(copied_tables)
    })
}

/// Empties the tables, and lets `fill` insert their rows in any order. The foreign keys are dropped
/// meanwhile. Adding them back validates every row.
pub(super) fn refill_tables<T, E: From<StoreError>>(
    conn: &mut PgConnection,
    tables: &[String],
    fill: impl FnOnce(&mut PgConnection) -> Result<T, E>,
) -> Result<T, E> {
    let tables: Vec<String> = tables.iter().map(|name| quote_identifier(name)).collect();
    let run =
        |conn: &mut PgConnection, sql: &str| conn.batch_execute(sql).map_err(StoreError::from);

    let mut foreign_keys = Vec::new();
    for table in &tables {
        let query = sql_query(LIST_FOREIGN_KEYS_SQL).bind::<Text, _>(table);
        foreign_keys.extend(query.load::<ForeignKey>(conn).map_err(StoreError::from)?);
    }
    foreign_keys.iter().try_for_each(|key| run(conn, &key.drop_sql))?;
    tables.iter().try_for_each(|table| run(conn, &format!("DELETE FROM {table}")))?;

    let result = fill(conn)?;

    // Otherwise the query planner assumes that the tables are empty until autovacuum analyses them.
    run(conn, &format!("ANALYZE {}", tables.join(", ")))?;
    foreign_keys.iter().try_for_each(|key| run(conn, &key.add_sql))?;

    Ok(result)
}

/// Inserts rows that are given as a JSON array of objects.
pub(super) fn insert_json(conn: &mut PgConnection, name: &str, rows: &str) -> Result<()> {
    let table = quote_identifier(name);
    let sql = format!(
        "INSERT INTO {table} SELECT * FROM json_populate_recordset(NULL::{table}, $1::json)"
    );
    sql_query(sql).bind::<Text, _>(rows).execute(conn)?;

    Ok(())
}

fn copy_table(
    source: &mut SqliteConnection,
    target: &mut PgConnection,
    name: &str,
) -> Result<Checksum> {
    let table = quote_identifier(name);
    let columns: Vec<TextRow> = sql_query("SELECT name AS text FROM pragma_table_info(?)")
        .bind::<Text, _>(name)
        .load(source)?;
    let pairs: Vec<String> = columns
        .iter()
        .map(|column| format!("'{}', {}", column.text, quote_identifier(&column.text)))
        .collect();

    let mut insert_rows =
        |rows: &[String]| insert_json(target, name, &format!("[{}]", rows.join(",")));

    let mut checksum = Checksum::default();
    let mut batch = Vec::new();
    let mut batch_bytes = 0_usize;
    let query = sql_query(format!("SELECT json_object({}) AS text FROM {table}", pairs.join(", ")));
    for row in query.load_iter::<TextRow, DefaultLoadingMode>(source)? {
        let TextRow { text } = row?;
        checksum.add_row(&text)?;
        batch_bytes = batch_bytes.saturating_add(text.len());
        batch.push(text);
        if batch_bytes >= BATCH_BYTES {
            insert_rows(&std::mem::take(&mut batch))?;
            batch_bytes = 0;
        }
    }
    insert_rows(&batch)?;

    Ok(checksum)
}

fn read_checksum(conn: &mut PgConnection, name: &str) -> Result<Checksum> {
    let query = sql_query(format!(
        "SELECT row_to_json(copied.*)::text AS text FROM {} AS copied",
        quote_identifier(name)
    ));
    let mut checksum = Checksum::default();
    for row in query.load_iter::<TextRow, PgRowByRowLoadingMode>(conn)? {
        checksum.add_row(&row?.text)?;
    }
    Ok(checksum)
}
