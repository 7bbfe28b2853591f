//! Applies database migrations.
//!
//! diesel_migrations is not used: it takes no lock, so two instances that start together on
//! PostgreSQL apply the same file twice, and it does not notice if a file was changed after it was
//! applied. Our own implementation is short.

use diesel::connection::SimpleConnection as _;
use ring::digest::{SHA256, digest};

use crate::base::connection::write;
use crate::base::error::StoreError;
use crate::base::prelude::*;
use crate::base::{guards, storage};
use crate::{Connection, Result};

/// All migrations in order, each as number, name and SQL.
const MIGRATIONS: &[(i64, &str, &str)] = &[
    (1, "people", include_str!("../../migrations/0001-people.sql")),
    (2, "rolls", include_str!("../../migrations/0002-rolls.sql")),
    (3, "polls", include_str!("../../migrations/0003-polls.sql")),
    (4, "messages", include_str!("../../migrations/0004-messages.sql")),
    (5, "files", include_str!("../../migrations/0005-files.sql")),
    (6, "claims", include_str!("../../migrations/0006-claims.sql")),
    (7, "nominations", include_str!("../../migrations/0007-nominations.sql")),
    (8, "notices", include_str!("../../migrations/0008-notices.sql")),
    (10, "opening", include_str!("../../migrations/0010-opening.sql")),
    (11, "log", include_str!("../../migrations/0011-log.sql")),
    (12, "paper", include_str!("../../migrations/0012-paper.sql")),
    (13, "counting", include_str!("../../migrations/0013-counting.sql")),
    (14, "denials", include_str!("../../migrations/0014-denials.sql")),
    (15, "contacts", include_str!("../../migrations/0015-contacts.sql")),
    (16, "revotes", include_str!("../../migrations/0016-revotes.sql")),
    (18, "frozen-phones", include_str!("../../migrations/0018-frozen-phones.sql")),
    (19, "tie-lots", include_str!("../../migrations/0019-tie-lots.sql")),
    (20, "import-base", include_str!("../../migrations/0020-import-base.sql")),
    (21, "remote-slips", include_str!("../../migrations/0021-remote-slips.sql")),
    (22, "slip-deliveries", include_str!("../../migrations/0022-slip-deliveries.sql")),
    (23, "official", include_str!("../../migrations/0023-official.sql")),
    (24, "slip-messages", include_str!("../../migrations/0024-slip-messages.sql")),
    (25, "slip-printers", include_str!("../../migrations/0025-slip-printers.sql")),
    (26, "rehearsals", include_str!("../../migrations/0026-rehearsals.sql")),
    (28, "people", include_str!("../../migrations/0028-people.sql")),
    (29, "code-turns", include_str!("../../migrations/0029-code-turns.sql")),
    (30, "machines", include_str!("../../migrations/0030-machines.sql")),
    (31, "large-estates", include_str!("../../migrations/0031-large-estates.sql")),
    (32, "roll-words", include_str!("../../migrations/0032-roll-words.sql")),
    (33, "lost-receipts", include_str!("../../migrations/0033-lost-receipts.sql")),
    (34, "doors", include_str!("../../migrations/0034-doors.sql")),
    (35, "filing", include_str!("../../migrations/0035-filing.sql")),
    (36, "reminder-requests", include_str!("../../migrations/0036-reminder-requests.sql")),
    (37, "slips-by-voter", include_str!("../../migrations/0037-slips-by-voter.sql")),
    (38, "messages-in-order", include_str!("../../migrations/0038-messages-in-order.sql")),
    (39, "voter-requests", include_str!("../../migrations/0039-voter-requests.sql")),
    (40, "failover", include_str!("../../migrations/0040-failover.sql")),
    (41, "record-readme", include_str!("../../migrations/0041-record-readme.sql")),
    (42, "poll-offices", include_str!("../../migrations/0042-poll-offices.sql")),
    (43, "erasures", include_str!("../../migrations/0043-erasures.sql")),
    (44, "sms-providers", include_str!("../../migrations/0044-sms-providers.sql")),
    (45, "poll-agenda", include_str!("../../migrations/0045-poll-agenda.sql")),
    (46, "next-vote", include_str!("../../migrations/0046-next-vote.sql")),
    (47, "named-lists", include_str!("../../migrations/0047-named-lists.sql")),
    (48, "petitions", include_str!("../../migrations/0048-petitions.sql")),
    (49, "list-shares", include_str!("../../migrations/0049-list-shares.sql")),
    (50, "terms", include_str!("../../migrations/0050-terms.sql")),
    (51, "meetings", include_str!("../../migrations/0051-meetings.sql")),
    (52, "board", include_str!("../../migrations/0052-board.sql")),
    (53, "issues", include_str!("../../migrations/0053-issues.sql")),
    (54, "moves", include_str!("../../migrations/0054-moves.sql")),
    (55, "offices", include_str!("../../migrations/0055-offices.sql")),
    (56, "due-work", include_str!("../../migrations/0056-due-work.sql")),
    (57, "city-indexes", include_str!("../../migrations/0057-city-indexes.sql")),
    (58, "list-ends", include_str!("../../migrations/0058-list-ends.sql")),
    (59, "phone-changes", include_str!("../../migrations/0059-phone-changes.sql")),
    (60, "take-downs", include_str!("../../migrations/0060-take-downs.sql")),
    (61, "petition-reach", include_str!("../../migrations/0061-petition-reach.sql")),
    (62, "petition-rules", include_str!("../../migrations/0062-petition-rules.sql")),
    (63, "lookups", include_str!("../../migrations/0063-lookups.sql")),
    (64, "budgets", include_str!("../../migrations/0064-budgets.sql")),
    (65, "alerts", include_str!("../../migrations/0065-alerts.sql")),
    (66, "sign-ins", include_str!("../../migrations/0066-sign-ins.sql")),
    (67, "sms-health", include_str!("../../migrations/0067-sms-health.sql")),
    (68, "undone-take-downs", include_str!("../../migrations/0068-undone-take-downs.sql")),
    (69, "marks-of-polls", include_str!("../../migrations/0069-marks-of-polls.sql")),
    (70, "rolls-in-quota", include_str!("../../migrations/0070-rolls-in-quota.sql")),
    (71, "holiday-years", include_str!("../../migrations/0071-holiday-years.sql")),
    (72, "entered-codes", include_str!("../../migrations/0072-entered-codes.sql")),
    (73, "board-marks", include_str!("../../migrations/0073-board-marks.sql")),
    (74, "time-stamps", include_str!("../../migrations/0074-time-stamps.sql")),
    (75, "petition-polls", include_str!("../../migrations/0075-petition-polls.sql")),
    (76, "list-evidence", include_str!("../../migrations/0076-list-evidence.sql")),
    (77, "office-addresses", include_str!("../../migrations/0077-office-addresses.sql")),
    (78, "claim-phones", include_str!("../../migrations/0078-claim-phones.sql")),
    (79, "raisers", include_str!("../../migrations/0079-raisers.sql")),
    (80, "request-callbacks", include_str!("../../migrations/0080-request-callbacks.sql")),
    (82, "namesakes", include_str!("../../migrations/0082-namesakes.sql")),
    (83, "meanings", include_str!("../../migrations/0083-meanings.sql")),
    (84, "slip-origins", include_str!("../../migrations/0084-slip-origins.sql")),
    (85, "public-url", include_str!("../../migrations/0085-public-url.sql")),
    (86, "identity-checks", include_str!("../../migrations/0086-identity-checks.sql")),
    (87, "nomination-forms", include_str!("../../migrations/0087-nomination-forms.sql")),
    (89, "teams", include_str!("../../migrations/0089-teams.sql")),
    (91, "initiator-sign-out", include_str!("../../migrations/0091-initiator-sign-out.sql")),
];

/// Takes an advisory lock. Its key is "yepiao" in ASCII, which other users of the PostgreSQL server
/// are unlikely to use.
const LOCK_SQL: &str = "SELECT pg_advisory_xact_lock(133478225043823)";

const CREATE_TABLE_SQL: &str = "CREATE TABLE IF NOT EXISTS schema_migrations (number BIGINT PRIMARY KEY NOT NULL, digest TEXT NOT NULL)";

diesel::table! {
    schema_migrations (number) {
        number -> BigInt,
        digest -> Text,
    }
}

/// Why migrations cannot be applied.
#[derive(Debug, thiserror::Error)]
pub enum MigrationFault {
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
) -> Result<Vec<&'static (i64, &'static str, &'static str)>, MigrationFault> {
    let applied_rows =
        schema_migrations::table.order(schema_migrations::number).load::<(i64, String)>(conn);
    let applied_rows = applied_rows.map_err(StoreError::from)?;

    for (number, digest) in &applied_rows {
        let known = MIGRATIONS
            .iter()
            .find(|(known, ..)| known == number)
            .ok_or(MigrationFault::Newer(*number))?;
        if !is_digest_of(digest, known.2) {
            return Err(MigrationFault::Changed(*number));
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
pub fn migrate(conn: &mut Connection) -> Result<Vec<&'static str>, MigrationFault> {
    write(conn, |conn| {
        if matches!(conn, Connection::Postgres(_)) {
            conn.batch_execute(LOCK_SQL).map_err(StoreError::from)?;
        }
        conn.batch_execute(CREATE_TABLE_SQL).map_err(StoreError::from)?;

        let mut names = Vec::new();
        for (number, name, text) in pending_migrations(conn)? {
            conn.batch_execute(text).map_err(StoreError::from)?;
            let row = (
                schema_migrations::number.eq(*number),
                schema_migrations::digest.eq(text_digest(text)),
            );
            let insert_result =
                diesel::insert_into(schema_migrations::table).values(row).execute(conn);
            insert_result.map_err(StoreError::from)?;
            names.push(*name);
        }

        guards::install_triggers(conn)?;
        storage::disable_compression(conn)?;
        Ok(names)
    })
}

/// Runs an update that matches no row. Fails with [`StoreError::ReadOnly`] if the database is
/// read-only.
pub fn check_writable(conn: &mut Connection) -> Result<()> {
    Ok(conn.batch_execute("UPDATE schema_migrations SET digest = digest WHERE number < 0")?)
}

/// Returns the names of the pending migrations. Fails if the database is newer or has different
/// migrations.
pub fn pending_names(conn: &mut Connection) -> Result<Vec<&'static str>, MigrationFault> {
    Ok(pending_migrations(conn)?.into_iter().map(|(_, name, _)| *name).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_migration_file_is_registered() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/migrations");
        let mut files: Vec<String> = std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        files.sort();
        let known: Vec<String> =
            MIGRATIONS.iter().map(|(number, name, _)| format!("{number:04}-{name}.sql")).collect();
        assert_eq!(files, known);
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

        let rows = crate::voting::objection::page(&mut conn, "p", None, 0, 10).unwrap();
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

        let row = crate::accounts::invitation::find_valid(&mut conn, "d", 8).unwrap().unwrap();
        assert_eq!(
            (row.id.as_str(), row.created_at, row.name.as_deref()),
            ("i", 1, Some("王小明"))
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
        assert!(matches!(migrate(&mut conn), Err(MigrationFault::Changed(1))));

        conn.batch_execute(
            "INSERT INTO schema_migrations VALUES (99, 'y'); DELETE FROM schema_migrations WHERE number = 1"
        )
            .unwrap();
        assert!(matches!(pending_names(&mut conn), Err(MigrationFault::Newer(99))));
    }
}
