//! Applies database migrations.
//!
//! diesel_migrations is not used: it takes no lock, so two instances that start together on
//! PostgreSQL apply the same file twice, and it does not notice if a file was changed after it was
//! applied. Our own implementation is short.

use std::collections::BTreeSet;

use diesel::connection::SimpleConnection as _;
use ring::digest::{SHA256, digest};
use yepiao_migrations::MIGRATIONS;

use crate::base::connection::write;
use crate::base::error::StoreError;
use crate::base::prelude::*;
use crate::base::{catalog, guards, storage};

/// The key of the advisory lock that every instance takes when it starts. It is "yepiao" in ASCII,
/// which other users of the PostgreSQL server are unlikely to use.
pub(crate) const LOCK_KEY: i64 = 133_478_225_043_823;

/// The table that lists the applied migrations.
pub(crate) const TABLE: &str = "schema_migrations";

const CREATE_TABLE_SQL: &str = "CREATE TABLE IF NOT EXISTS schema_migrations (number BIGINT PRIMARY KEY NOT NULL, digest TEXT NOT NULL)";

diesel::table! {
    schema_migrations (number) {
        number -> BigInt,
        digest -> Text,
    }
}

/// Why migrations cannot be applied.
#[derive(Debug, thiserror::Error)]
pub enum MigrationError {
    /// A newer version of the program migrated the database.
    #[error("the database was made by a newer yepiao (migration {0}); install that one")]
    Newer(i64),
    /// The SQL of a migration in this program differs from the SQL that was applied to the
    /// database.
    #[error("migration {0} was applied with another text than this yepiao has")]
    Changed(i64),
    /// A database operation failed.
    #[error(transparent)]
    Store(#[from] StoreError),
}

fn text_digest(text: &str) -> String {
    hex::encode(digest(&SHA256, text.as_bytes()))
}

/// Whether `digest` matches `text` with LF or CRLF line endings. Git for Windows may have converted
/// the source files.
fn is_digest_of(digest: &str, text: &str) -> bool {
    let text = text.replace("\r\n", "\n");
    text_digest(&text) == digest || text_digest(&text.replace('\n', "\r\n")) == digest
}

fn pending_migrations(
    conn: &mut Connection,
) -> Result<Vec<&'static (i64, &'static str, &'static str)>, MigrationError> {
    let applied_rows =
        schema_migrations::table.order(schema_migrations::number).load::<(i64, String)>(conn)?;

    for (number, digest) in &applied_rows {
        let known = MIGRATIONS
            .iter()
            .find(|(known, ..)| known == number)
            .ok_or(MigrationError::Newer(*number))?;
        if !is_digest_of(digest, known.2) {
            return Err(MigrationError::Changed(*number));
        }
    }

    Ok(MIGRATIONS
        .iter()
        .filter(|(number, ..)| {
            applied_rows.iter().all(|(applied_number, _)| applied_number != number)
        })
        .collect())
}

/// Applies all pending migrations in one transaction and returns their names. Other instances wait
/// meanwhile.
pub fn migrate(conn: &mut Connection) -> Result<Vec<&'static str>, MigrationError> {
    write(conn, migrate_in_transaction)
}

/// Like [`migrate`], for a caller that has already begun a transaction.
pub fn migrate_in_transaction(conn: &mut Connection) -> Result<Vec<&'static str>, MigrationError> {
    if matches!(conn, Connection::Postgres(_)) {
        let lock = format!("SELECT pg_advisory_xact_lock({LOCK_KEY})");
        conn.batch_execute(&lock).map_err(StoreError::from)?;
    }
    conn.batch_execute(CREATE_TABLE_SQL).map_err(StoreError::from)?;

    let mut names = Vec::new();
    for (number, name, text) in pending_migrations(conn)? {
        conn.batch_execute(text).map_err(StoreError::from)?;
        let row = (
            schema_migrations::number.eq(*number),
            schema_migrations::digest.eq(text_digest(text)),
        );
        diesel::insert_into(schema_migrations::table).values(row).run(conn)?;
        names.push(*name);
    }

    guards::install_triggers(conn)?;
    storage::disable_compression(conn)?;
    Ok(names)
}

/// Returns the numbers of the applied migrations. The database need not have any tables.
pub(crate) fn list_applied(conn: &mut Connection) -> Result<Vec<i64>> {
    if !catalog::has_table(conn, TABLE)? {
        return Ok(Vec::new());
    }

    schema_migrations::table.select(schema_migrations::number).load(conn)
}

/// Whether this program has all of these migrations.
pub(crate) fn are_known(numbers: &[i64]) -> bool {
    numbers.iter().all(|number| MIGRATIONS.iter().any(|(known, ..)| known == number))
}

/// Runs the selected migrations without recording them, to recreate an earlier schema.
pub(crate) fn create_tables(conn: &mut Connection, select: impl Fn(i64) -> bool) -> Result<()> {
    conn.batch_execute(CREATE_TABLE_SQL)?;
    for (_, _, text) in MIGRATIONS.iter().filter(|(number, ..)| select(*number)) {
        conn.batch_execute(text)?;
    }

    Ok(())
}

/// Builds an in-memory database that shows which tables and keys the selected migrations create.
pub(crate) fn build_model(select: impl Fn(i64) -> bool) -> Result<Connection> {
    let mut model = Connection::open("sqlite::memory:")?;
    create_tables(&mut model, select)?;

    Ok(model)
}

/// Lists the tables of every schema version, including those that a later migration drops.
pub(crate) fn list_own_tables() -> Result<BTreeSet<String>> {
    let mut model = build_model(|_| false)?;
    let mut tables = BTreeSet::new();
    for (_, _, text) in MIGRATIONS {
        model.batch_execute(text)?;
        tables.extend(catalog::list_tables(&mut model)?);
    }

    Ok(tables)
}

/// Runs an update that matches no row. Fails with [`StoreError::ReadOnly`] if the database is
/// read-only.
pub fn check_writable(conn: &mut Connection) -> Result<()> {
    Ok(conn.batch_execute("UPDATE schema_migrations SET digest = digest WHERE number < 0")?)
}

/// Returns the names of the pending migrations. Fails if the database is newer or has different
/// migrations.
pub fn pending_names(conn: &mut Connection) -> Result<Vec<&'static str>, MigrationError> {
    Ok(pending_migrations(conn)?.into_iter().map(|(_, name, _)| *name).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::PollId;

    #[test]
    fn a_table_that_a_migration_drops_is_still_ours() {
        let current = catalog::list_tables(&mut build_model(|_| true).unwrap()).unwrap();
        let own = list_own_tables().unwrap();

        assert!(current.iter().all(|table| own.contains(table)));
        assert!(own.contains("revotes") && !current.contains(&"revotes".to_owned()));
    }

    #[test]
    fn objections_survive_the_migration_that_adds_a_kind() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        for (_, _, text) in MIGRATIONS.iter().filter(|(number, ..)| *number < 14) {
            conn.batch_execute(text).unwrap();
        }

        let insert = |id: &str, about: &str| {
            format!(
                "INSERT INTO objections (id, poll_id, number, version, about, state, at, \
                 masked_name, person, text) VALUES ('{id}', 'p', {}, 1, '{about}', 'open', 5, \
                 '王**', 'sealed person', 'sealed text');",
                id.len()
            )
        };
        conn.batch_execute(
            "INSERT INTO communities (id, version, name, address, rules, time_zone, \
                 created_at) VALUES ('c', 1, 'n', 'a', 'r', 'Asia/Shanghai', 0); INSERT INTO \
                 polls (id, community_id, version, title, text, items, rules, course, state, \
                 next_step, next_objection, created_at) VALUES ('p', 'c', 1, 't', '', '[]', 'r', \
                 '{}', 'open', 1, 1, 0);",
        )
        .unwrap();

        conn.batch_execute(&insert("a", "notice")).unwrap();
        assert!(conn.batch_execute(&insert("bb", "ballot")).is_err());

        for (_, _, text) in MIGRATIONS.iter().filter(|(number, ..)| *number >= 14) {
            conn.batch_execute(text).unwrap();
        }
        conn.batch_execute(&insert("bb", "ballot")).unwrap();
        assert!(conn.batch_execute(&insert("ccc", "weather")).is_err());

        let rows =
            crate::voting::objection::page(&mut conn, &PollId::new("p"), None, 0, 10).unwrap();
        let actual: Vec<(i64, &str, &str)> =
            rows.iter().map(|row| (row.number, row.about.as_str(), row.text.as_str())).collect();
        assert_eq!(actual, [(1, "notice", "sealed text"), (2, "ballot", "sealed text")]);
    }

    #[test]
    fn invitations_survive_the_migration_that_adds_the_property_company() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        for (number, _, text) in MIGRATIONS {
            if *number == 53 {
                let insert = "INSERT INTO invitations (id, digest, role, buildings, \
                    property_staff, created_at, expires_at, name) VALUES ('i', 'd', 'operator', \
                    '[]', FALSE, 1, 9, '王小明')";
                conn.batch_execute(insert).unwrap();
            }
            conn.batch_execute(text).unwrap();
        }

        let row =
            crate::accounts::invitation::find_valid(&mut conn, "d", Timestamp::from_millis(8))
                .unwrap()
                .unwrap();
        assert_eq!(
            (row.id.as_str(), row.created_at, row.name.as_deref()),
            ("i", Timestamp::from_millis(1), Some("王小明"))
        );
    }

    /// Rows are inserted with `None` as NULL, so such a default would never apply.
    #[test]
    fn nullable_columns_have_no_default() {
        let lines = MIGRATIONS
            .iter()
            .flat_map(|(.., text)| text.lines())
            .filter(|line| !line.trim_start().starts_with("--"));
        let defaults: Vec<&str> = lines.filter(|line| line.contains(" DEFAULT ")).collect();
        assert!(
            !defaults.is_empty() && defaults.iter().all(|line| line.contains("NOT NULL")),
            "{defaults:#?}"
        );
    }

    #[test]
    fn a_database_migrated_with_windows_line_endings_still_opens() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        migrate(&mut conn).unwrap();

        let stored = text_digest(
            &MIGRATIONS[0].2.lines().map(|line| format!("{line}\r\n")).collect::<String>(),
        );
        assert_ne!(stored, text_digest(MIGRATIONS[0].2));
        conn.batch_execute(&format!(
            "UPDATE schema_migrations SET digest = '{stored}' WHERE number = 1"
        ))
        .unwrap();

        assert!(pending_names(&mut conn).unwrap().is_empty());
        assert!(is_digest_of(&text_digest("SELECT 1;\n"), "SELECT 1;\r\n"));
    }

    #[test]
    fn migrating_twice_changes_nothing_and_an_unrecognised_database_is_refused() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        assert_eq!(migrate(&mut conn).unwrap().len(), MIGRATIONS.len());
        assert!(migrate(&mut conn).unwrap().is_empty());
        assert!(pending_names(&mut conn).unwrap().is_empty());

        conn.batch_execute("UPDATE schema_migrations SET digest = 'x' WHERE number = 1").unwrap();
        assert!(matches!(migrate(&mut conn), Err(MigrationError::Changed(1))));

        conn.batch_execute(
            "INSERT INTO schema_migrations VALUES (9999, 'y'); DELETE FROM schema_migrations WHERE number = 1"
        )
            .unwrap();
        assert!(matches!(pending_names(&mut conn), Err(MigrationError::Newer(9999))));
    }
}
