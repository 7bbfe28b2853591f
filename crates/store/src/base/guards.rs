//! Database triggers that protect append-only tables from changes and deletions. They differ
//! between the engines, so they are defined here and not in `migrations/`, and created again at
//! every start.
//!
//! They protect against bugs and careless manual changes. A database administrator can drop them,
//! but the audit log's hash chain (`yepiao_flows::accounts::audit`) then shows the change. Only
//! erasure disables them, as in [`crate::upkeep::wipe`].

use diesel::connection::SimpleConnection as _;

use crate::base::catalog::load_number;
use crate::{Connection, Result};

const APPEND_ONLY_TABLES: [&str; 7] = [
    "audit_entries",
    "log_leaves",
    "paper_tallies",
    "postings",
    "slip_deliveries",
    "slip_deliveries_taken_back",
    "slip_printers",
];

fn sqlite_trigger_sql(table: &str) -> String {
    let trigger = |operation: &str| {
        format!(
            "CREATE TRIGGER IF NOT EXISTS {table}_no_{operation} BEFORE {operation} ON {table} \
             BEGIN SELECT RAISE(ABORT, 'this table only grows'); END;"
        )
    };
    format!("{}\n{}", trigger("update"), trigger("delete"))
}

fn postgres_trigger_sql(table: &str) -> String {
    format!(
        "CREATE OR REPLACE FUNCTION yepiao_only_grows() RETURNS trigger LANGUAGE plpgsql AS \
         $$ BEGIN IF current_setting('yepiao.wipes', true) = 'on' THEN RETURN NULL; END IF; \
         RAISE EXCEPTION 'this table only grows'; END $$;\n\
         CREATE OR REPLACE TRIGGER {table}_no_change BEFORE UPDATE OR DELETE OR TRUNCATE ON {table} \
         FOR EACH STATEMENT EXECUTE FUNCTION yepiao_only_grows();"
    )
}

/// Creates missing triggers.
pub(crate) fn install_triggers(conn: &mut Connection) -> Result<()> {
    for table in APPEND_ONLY_TABLES {
        let sql = match conn {
            Connection::Postgres(_) => postgres_trigger_sql(table),
            Connection::Sqlite(_) => sqlite_trigger_sql(table),
        };
        conn.batch_execute(&sql)?;
    }
    Ok(())
}

/// Lets the current transaction change the append-only tables. On SQLite, call [`install_triggers`]
/// afterwards in the same transaction.
pub(crate) fn disable_triggers(conn: &mut Connection) -> Result<()> {
    let sql = match conn {
        Connection::Postgres(_) => "SET LOCAL yepiao.wipes = 'on'".to_owned(),
        Connection::Sqlite(_) => APPEND_ONLY_TABLES
            .map(|table| {
                format!(
                    "DROP TRIGGER IF EXISTS {table}_no_delete; DROP TRIGGER IF EXISTS {table}_no_update;"
                )
            })
            .concat(),
    };
    Ok(conn.batch_execute(&sql)?)
}

/// Undoes [`disable_triggers`]. Unlike [`install_triggers`], this locks no tables on PostgreSQL.
pub(crate) fn enable_triggers(conn: &mut Connection) -> Result<()> {
    match conn {
        Connection::Postgres(_) => Ok(conn.batch_execute("SET LOCAL yepiao.wipes = 'off'")?),
        Connection::Sqlite(_) => install_triggers(conn),
    }
}

/// Returns the append-only tables whose protective triggers are missing.
pub fn unprotected_tables(conn: &mut Connection) -> Result<Vec<&'static str>> {
    let mut missing = Vec::new();
    for table in APPEND_ONLY_TABLES {
        let (query, expected) = match conn {
            Connection::Postgres(_) => (
                format!(
                    "SELECT count(*) FROM pg_trigger WHERE tgname = '{table}_no_change' AND tgenabled <> 'D'"
                ),
                1,
            ),
            Connection::Sqlite(_) => (
                format!(
                    "SELECT count(*) FROM sqlite_master WHERE type = 'trigger' AND name IN ('{table}_no_update', '{table}_no_delete')"
                ),
                2,
            ),
        };

        if load_number(conn, &query)? != expected {
            missing.push(table);
        }
    }
    Ok(missing)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::migrate;

    #[test]
    fn the_audit_log_cannot_be_edited_on_sqlite() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        migrate(&mut conn).unwrap();
        assert!(unprotected_tables(&mut conn).unwrap().is_empty());

        conn.batch_execute(
            "INSERT INTO audit_entries VALUES ('service', 0, 1, NULL, 'a', '', '{}', '', 'd')",
        )
        .unwrap();
        for statement in ["UPDATE audit_entries SET action = 'b'", "DELETE FROM audit_entries"] {
            let error = conn.batch_execute(statement).unwrap_err().to_string();
            assert!(error.contains("only grows"), "{error}");
        }

        conn.batch_execute("DROP TRIGGER audit_entries_no_delete").unwrap();
        assert_eq!(unprotected_tables(&mut conn).unwrap(), ["audit_entries"]);
    }
}
