//! Snapshots all rows of a database for comparison after a migration.

use std::collections::{BTreeMap, BTreeSet};

use diesel::sql_types::Text;
use diesel::{
    PgConnection, QueryResult, QueryableByName, RunQueryDsl as _, SqliteConnection, sql_query,
};

/// The table of applied migrations, which is the only one that is expected to gain rows.
const MIGRATIONS: &str = "schema_migrations";

/// Version 0.8.0 drops this table, which said only when a stairwell's ticks were entered. The audit
/// log has that too, and the ticks stay in `box_ticks`.
const DROPPED: &str = "ticked_stairs";

/// Version 0.8.0 moves the links between polls to `poll_origins`. Each query gives the old values.
const REVOTES: &str = "(SELECT poll_id, follows AS tied_poll_id FROM poll_origins WHERE purpose = 'revote') AS revotes";
const RUN_OFF_OF: &str = "(SELECT o.follows FROM poll_origins o WHERE o.poll_id = poll_agendas.poll_id AND purpose = 'run_off')";
const REPEAT_OF: &str = "CASE WHEN purpose = 'repeat' THEN follows END";

/// `polls.meaning` without the one value that a migration fills in. See `first_meetings.rs`.
const POLL_MEANING: &str = r#"REPLACE(
    REPLACE(meaning, '"is_first_meeting":true', '"is_first_meeting":null'),
    '{"is_first_meeting":null}',
    '{}'
)"#;

pub(crate) enum Engine {
    Sqlite(SqliteConnection),
    Postgres(PgConnection),
}

#[derive(QueryableByName)]
struct Line {
    #[diesel(sql_type = Text)]
    text: String,
}

impl Engine {
    /// The column `text` of every row.
    pub(crate) fn texts(&mut self, query: &str) -> QueryResult<Vec<String>> {
        let lines: Vec<Line> = match self {
            Self::Sqlite(connection) => sql_query(query).load(connection)?,
            Self::Postgres(connection) => sql_query(query).load(connection)?,
        };
        Ok(lines.into_iter().map(|line| line.text).collect())
    }

    /// The columns of every table.
    pub(crate) fn tables(&mut self) -> BTreeMap<String, Vec<String>> {
        let columns = match self {
            Self::Sqlite(_) => {
                "SELECT t.name || ' ' || c.name AS text FROM sqlite_master t, \
                 pragma_table_info(t.name) c WHERE t.type = 'table' AND t.name NOT LIKE \
                 'sqlite_%'"
            }
            Self::Postgres(_) => {
                "SELECT table_name || ' ' || column_name AS text FROM information_schema.columns WHERE table_schema = 'public'"
            }
        };

        let mut tables: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for line in self.texts(columns).unwrap() {
            let (table, column) = line.split_once(' ').unwrap();
            tables.entry(table.to_owned()).or_default().push(column.to_owned());
        }
        tables
    }

    /// Returns the given columns of every row as JSON.
    pub(crate) fn rows(&mut self, table: &str, columns: &[String]) -> QueryResult<Vec<String>> {
        let has_purposes =
            self.texts("SELECT purpose AS text FROM poll_origins WHERE 1 = 0").is_ok();
        let columns = columns.iter().map(|column| match (table, column.as_str()) {
            ("poll_agendas", "follows") if has_purposes => RUN_OFF_OF,
            ("poll_origins", "repeat_of") if has_purposes => REPEAT_OF,
            ("polls", "meaning") => POLL_MEANING,
            // A migration resets this to have the roll indexed again.
            ("rolls", "is_indexed") => "NULL",
            (_, column) => column,
        });
        let columns = columns.collect::<Vec<_>>().join(", ");
        let source = match self {
            _ if table == "revotes" && has_purposes => REVOTES.to_owned(),
            Self::Sqlite(_) => table.to_owned(),
            Self::Postgres(_) => format!("public.{table}"),
        };
        let query = match self {
            Self::Sqlite(_) => format!("SELECT json_array({columns}) AS text FROM {source}"),
            Self::Postgres(_) => {
                format!("SELECT json_build_array({columns})::text AS text FROM {source}")
            }
        };

        let mut rows = self.texts(&query)?;
        rows.sort_unstable();
        Ok(rows)
    }
}

/// The rows of every table, with the columns that it had.
pub(crate) struct Content(BTreeMap<String, (Vec<String>, Vec<String>)>);

impl Content {
    pub(crate) fn new(engine: &mut Engine) -> Self {
        let tables = engine.tables().into_iter().map(|(table, columns)| {
            let rows = engine.rows(&table, &columns).unwrap();
            (table, (columns, rows))
        });
        Self(tables.collect())
    }

    /// Describes each table with missing, changed or duplicated rows.
    pub(crate) fn missing_in(&self, engine: &mut Engine) -> Vec<String> {
        let mut missing = Vec::new();
        for (table, (columns, before)) in &self.0 {
            match engine.rows(table, columns) {
                Err(_) if table == DROPPED => {}
                Err(error) => missing.push(format!("{table}: {error}")),
                Ok(now) if table == MIGRATIONS => {
                    let now: BTreeSet<&String> = now.iter().collect();
                    missing.extend(
                        before
                            .iter()
                            .filter(|row| !now.contains(row))
                            .map(|row| format!("{table}: {row}")),
                    );
                }
                Ok(now) if now != *before => {
                    let kept = before.iter().filter(|row| now.binary_search(row).is_ok()).count();
                    missing.push(format!(
                        "{table}: of {} rows {kept} are as they were; there are {} now",
                        before.len(),
                        now.len()
                    ));
                }
                Ok(_) => {}
            }
        }
        missing
    }
}
