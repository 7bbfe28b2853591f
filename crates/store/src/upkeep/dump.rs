//! Replaces the tables of a PostgreSQL database with those in a dump.
//!
//! The tables are created by our own migrations and filled over the caller's connection. The caller
//! can therefore load, verify and migrate a dump in one transaction, without a second database.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use diesel::connection::SimpleConnection as _;
use diesel::sql_types::{Array, Text};

use crate::base::catalog::{TextRow, list_tables, load_number, load_texts, quote_identifier};
use crate::base::migrate;
use crate::base::postgres::dump_rows::read_rows;
use crate::base::prelude::*;
use crate::upkeep::contents::{self, Contents};
use crate::upkeep::{moving, transfer};
use crate::{DumpError, StoreError};

/// The sessions of a program that has just stopped take a moment to end.
const LOCK_ATTEMPTS: usize = 30;
const LOCK_INTERVAL: Duration = Duration::from_millis(100);

/// An instance may have another role or another application name, so either one counts.
const COUNT_OTHER_SESSIONS_SQL: &str = "SELECT count(*) FROM pg_stat_activity \
    WHERE datname = current_database() AND pid <> pg_backend_pid() \
    AND coalesce(backend_type, 'client backend') = 'client backend' \
    AND (usename = session_user OR application_name = 'yepiao')";

/// A large restore may take any time, but must not wait forever for somebody's open transaction.
const SET_TIMEOUTS_SQL: &str = "SET statement_timeout = 0; \
    SET idle_in_transaction_session_timeout = 0; SET lock_timeout = '30s'";

/// Describes the objects that would block dropping the tables in the array `$1`. A table's own
/// indexes and constraints have another type of dependency on it, so they are not listed.
const LIST_DEPENDENTS_SQL: &str = "SELECT pg_describe_object(classid, objid, 0) AS text \
    FROM pg_depend WHERE refclassid = 'pg_class'::regclass AND refobjid = ANY ($1::regclass[]) \
    GROUP BY classid, objid HAVING bool_and(deptype = 'n') ORDER BY 1";

/// Makes instances that start from now on wait until this connection closes. Fails with
/// [`StoreError::Busy`] if one is connected already.
pub fn lock_out_instances(conn: &mut Connection) -> Result<()> {
    conn.batch_execute(SET_TIMEOUTS_SQL)?;

    let lock = format!("SELECT pg_try_advisory_lock({})::int", migrate::LOCK_KEY);
    for _ in 0..LOCK_ATTEMPTS {
        if load_number(conn, &lock)? == 1 && load_number(conn, COUNT_OTHER_SESSIONS_SQL)? == 0 {
            return Ok(());
        }
        std::thread::sleep(LOCK_INTERVAL);
    }

    Err(StoreError::Busy)
}

/// A dump that has been read to its end, and that has all tables of its schema version.
#[derive(Debug)]
pub struct Dump {
    file: PathBuf,
    schema: String,
    migrations: Vec<i64>,
    tables: Vec<String>,
    pub contents: Contents,
}

impl Dump {
    /// Reads and summarises a dump. This needs no server.
    pub fn open(file: &Path) -> Result<Self, DumpError> {
        let mut excerpt = Excerpt::new()?;
        let mut found = BTreeSet::new();
        read_rows(file, &mut |batch| {
            found.insert((batch.schema.to_owned(), batch.table.to_owned()));
            if let Some((table, columns)) = Excerpt::tables().find(|(name, _)| *name == batch.table)
            {
                excerpt.insert(table, columns, &batch.to_json()?)?;
            }
            Ok(())
        })?;

        let mut schemas = found.iter().filter(|(_, table)| table == migrate::TABLE);
        let (schema, _) = schemas.next().ok_or(DumpError::LacksTable(migrate::TABLE.into()))?;
        if schemas.next().is_some() {
            return Err(DumpError::SeveralSchemas);
        }

        // This rejects the dumps of newer releases.
        migrate::pending_names(&mut excerpt.0)?;
        let migrations = migrate::list_applied(&mut excerpt.0)?;
        if migrations.is_empty() {
            return Err(DumpError::LacksTable(migrate::TABLE.into()));
        }

        let tables =
            list_tables(&mut migrate::build_model(|number| migrations.contains(&number))?)?;
        for table in &tables {
            if !found.contains(&(schema.clone(), table.clone())) {
                return Err(DumpError::LacksTable(table.clone()));
            }
        }

        let contents = contents::read(&mut excerpt.0)?;
        Ok(Self { file: file.to_owned(), schema: schema.clone(), migrations, tables, contents })
    }

    /// Replaces Yepiao's tables with those in the dump. `conn` must be in a transaction.
    pub fn load(&self, conn: &mut Connection) -> Result<(), DumpError> {
        drop_tables(conn)?;
        moving::clear_early_mark(conn)?;
        migrate::create_tables(conn, |number| self.migrations.contains(&number))?;

        let Connection::Postgres(conn) = conn else {
            return Err(
                StoreError::Other("a dump can only be loaded into PostgreSQL".into()).into()
            );
        };
        transfer::refill_tables(conn, &self.tables, |conn| {
            read_rows(&self.file, &mut |batch| {
                if batch.schema == self.schema && self.tables.iter().any(|name| name == batch.table)
                {
                    transfer::insert_json(conn, batch.table, &batch.to_json()?)?;
                }
                Ok(())
            })
        })
    }
}

/// Drops Yepiao's tables, and leaves those of other programs alone.
fn drop_tables(conn: &mut Connection) -> Result<(), DumpError> {
    let own_tables = migrate::list_own_tables()?;
    let mut tables = list_tables(conn)?;
    tables.retain(|table| own_tables.contains(table));

    // When an upgrade is undone, the newer release's tables must go too. We cannot know their
    // names, so we take all that have the same schema and owner as ours.
    if !migrate::are_known(&migrate::list_applied(conn)?) {
        let query = "SELECT relname::text AS text FROM pg_class WHERE relkind = 'r' \
            AND (relnamespace, relowner) = \
            (SELECT relnamespace, relowner FROM pg_class WHERE oid = 'schema_migrations'::regclass)";
        tables = load_texts(conn, query)?;
    }
    if tables.is_empty() {
        return Ok(());
    }

    let names: Vec<String> = tables.iter().map(|table| quote_identifier(table)).collect();
    let dependents = list_dependents(conn, &names)?;
    if !dependents.is_empty() {
        return Err(DumpError::Dependents(dependents));
    }

    conn.batch_execute(&format!("DROP TABLE {}", names.join(", "))).map_err(StoreError::from)?;
    Ok(())
}

fn list_dependents(conn: &mut Connection, quoted_tables: &[String]) -> Result<Vec<String>> {
    let Connection::Postgres(conn) = conn else { return Ok(Vec::new()) };

    let query = diesel::sql_query(LIST_DEPENDENTS_SQL).bind::<Array<Text>, _>(quoted_tables);
    let rows: Vec<TextRow> = diesel::RunQueryDsl::load(query, conn)?;

    Ok(rows.into_iter().map(|row| row.text).collect())
}

/// A temporary SQLite database with the few columns of a dump that describe it.
struct Excerpt(Connection);

impl Excerpt {
    fn tables() -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
        const MIGRATIONS: (&str, &[&str]) = (migrate::TABLE, &["number", "digest"]);

        contents::COLUMNS.into_iter().chain([MIGRATIONS])
    }

    fn new() -> Result<Self> {
        // A database without a name moves from memory to a temporary file when it grows.
        let mut conn = Connection::open("sqlite:")?;
        for (table, columns) in Self::tables() {
            conn.batch_execute(&format!(
                "CREATE TABLE {table} ({} TEXT)",
                columns.join(" TEXT, ")
            ))?;
        }

        Ok(Self(conn))
    }

    fn insert(&mut self, table: &str, columns: &[&str], json: &str) -> Result<()> {
        let values: Vec<String> =
            columns.iter().map(|name| format!("value ->> '{name}'")).collect();
        let sql = format!("INSERT INTO {table} SELECT {} FROM json_each(?)", values.join(", "));
        diesel::sql_query(sql).bind::<Text, _>(json).run(&mut self.0)
    }
}
