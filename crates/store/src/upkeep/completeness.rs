//! Detects a database into which only a part of a dump was loaded.
//!
//! `pg_restore` creates the tables, fills each one completely or not at all, and adds the foreign
//! keys last. It also carries on after errors. An interrupted run therefore lacks foreign keys, and
//! a run on existing tables leaves some of them empty.

use crate::base::catalog::{has_table, list_foreign_keys, list_tables, load_number};
use crate::base::migrate;
use crate::{Connection, Result};

/// Rows that must exist whenever certain other rows do.
struct Expectation {
    /// The first migration with which the queries work.
    since: i64,
    table: &'static str,
    condition: &'static str,
    implied_by: &'static str,
}

/// These look only for empty tables, so that damage to one poll cannot stop everybody's backups.
const EXPECTATIONS: [Expectation; 6] = [
    Expectation { since: 1, table: "audit_entries", condition: "TRUE", implied_by: "accounts" },
    Expectation {
        since: 1,
        table: "chains",
        condition: "id <> 'service'",
        implied_by: "communities",
    },
    Expectation {
        since: 11,
        table: "log_leaves",
        condition: "TRUE",
        implied_by: "logs WHERE size > 0",
    },
    Expectation {
        since: 11,
        table: "ballots",
        condition: "TRUE",
        implied_by: r#"logs JOIN log_leaves USING (poll_id)
            WHERE state IS NULL AND leaf LIKE '%"type":"ballot"%'"#,
    },
    Expectation {
        since: 31,
        table: "roll_units",
        condition: "TRUE",
        implied_by: "rolls WHERE complete",
    },
    Expectation {
        since: 124,
        table: "exact_facts",
        condition: "TRUE",
        implied_by: "logs WHERE sheet_at IS NOT NULL
            AND poll_id NOT IN (SELECT poll_id FROM older_records)",
    },
];

/// Lists the tables that are missing, or that lack their rows or foreign keys. A database that has
/// no tables yet is complete.
pub fn find_incomplete_tables(conn: &mut Connection) -> Result<Vec<String>> {
    let applied = migrate::list_applied(conn)?;
    if applied.is_empty() {
        let has_tables = has_table(conn, "accounts")?;
        return Ok(Vec::from_iter(has_tables.then(|| migrate::TABLE.to_owned())));
    }

    // We cannot know what a newer release expects. Migrating reports such a database.
    if !migrate::are_known(&applied) {
        return Ok(Vec::new());
    }

    if matches!(conn, Connection::Postgres(_)) {
        let tables = compare_schema(conn, &applied)?;
        if !tables.is_empty() {
            return Ok(tables);
        }
    }

    let mut tables = Vec::new();
    for Expectation { since, table, condition, implied_by } in EXPECTATIONS {
        // One statement sees one snapshot, even while the service is writing.
        let query = format!(
            "SELECT CASE WHEN EXISTS (SELECT 1 FROM {table} WHERE {condition}) THEN 0 \
             WHEN EXISTS (SELECT 1 FROM {implied_by}) THEN 1 END"
        );
        if applied.contains(&since) && load_number(conn, &query)? > 0 {
            tables.push(table.to_owned());
        }
    }

    Ok(tables)
}

/// Whether the database has tables, but was not migrated by this release or an earlier one.
pub fn is_unrecognised(conn: &mut Connection) -> Result<bool> {
    let applied = migrate::list_applied(conn)?;
    let is_ours = !applied.is_empty() && migrate::are_known(&applied);

    Ok(!is_ours && !list_tables(conn)?.is_empty())
}

/// Compares the tables and foreign keys with those that the migrations create.
fn compare_schema(conn: &mut Connection, applied: &[i64]) -> Result<Vec<String>> {
    let mut model = migrate::build_model(|number| applied.contains(&number))?;
    let expected_keys = list_foreign_keys(&mut model)?;
    let actual_keys = list_foreign_keys(conn)?;
    let actual_tables = list_tables(conn)?;

    let mut tables = list_tables(&mut model)?;
    tables.retain(|table| {
        let count = |keys: &[String]| keys.iter().filter(|key| *key == table).count();
        !actual_tables.contains(table) || count(&actual_keys) < count(&expected_keys)
    });

    Ok(tables)
}
