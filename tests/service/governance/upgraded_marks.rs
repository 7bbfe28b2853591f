//! Tests of how the migrations convert board entries, retention holds and poll links from version 0.3.0.

use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Text;
use diesel::{Connection as _, RunQueryDsl as _, SqliteConnection};
use yepiao_migrations::MIGRATIONS;

/// The first migration that version 0.3.0 did not have.
const FIRST_NEW: i64 = 58;

/// Inserts rows into the 0.3.0 schema, runs the later migrations and returns the result of `query`.
fn upgrade(rows: &str, query: &str) -> String {
    let (old, new) =
        MIGRATIONS.split_at(MIGRATIONS.partition_point(|(number, ..)| *number < FIRST_NEW));
    let join = |part: &[(i64, &str, &str)]| {
        part.iter().map(|(_, _, sql)| *sql).collect::<Vec<_>>().join("\n")
    };

    let mut connection = SqliteConnection::establish(":memory:").unwrap();
    connection
        .batch_execute(&["PRAGMA foreign_keys = OFF;", &join(old), rows, &join(new)].join("\n"))
        .unwrap();
    diesel::select(diesel::dsl::sql::<Text>(&format!("({query})")))
        .get_result(&mut connection)
        .unwrap()
}

#[test]
fn migration_sets_entry_origins_without_being_misled_by_user_text() {
    let rows = r#"INSERT INTO board_entries (id, community_id, number, kind, state, title, content, digest, posted_at, taken_down_at)
        VALUES
        ('a', 'c', 1, 'decision', 'posted', '', '{"link":"lists/1","signature":"湖光小区业主委员会","text":""}', '', 0, NULL),
        ('b', 'c', 2, 'committee', 'posted', '', '{"link":"committee","signature":"湖光小区业主委员会","text":""}', '', 0, NULL),
        ('c', 'c', 3, 'notice', 'files_taken_down', '', '{"signature":"湖光小区所在地街道办事处","text":""}', '', 0, 5),
        ('d', 'c', 4, 'notice', 'posted', '', '{"signature":"筹备组","text":"\"link\":\"lists/1 居民委员会\",\"text\":"}', '', 0, NULL),
        ('e', 'c', 5, 'notice', 'taken_down', '', NULL, '', 0, 7);"#;

    let query = "SELECT group_concat(line, '; ') FROM (
        SELECT origin || ' ' || coalesce(relayed_by, '-') || ' ' || coalesce(scope || taken_at, '-') AS line
        FROM board_entries AS entry LEFT JOIN take_downs ON subject_id = entry.id ORDER BY entry.id)";
    assert_eq!(
        upgrade(rows, query),
        "result - -; term - -; typed staff files5; typed - -; typed - text7"
    );
}

#[test]
fn migration_marks_a_supervisor_hold_only_if_placed_from_outside_the_committee() {
    let roles = [
        ("a", "supervisor"),
        ("b", "chair"),
        ("c", "supervisor"),
        ("c", "member"),
        ("d", "supervisor"),
    ];
    let memberships = roles.map(|(community, role)| {
        format!(
            "INSERT INTO memberships (community_id, account_id, role, version, buildings, property_staff, granted_at)
             VALUES ('{community}', 'of-{community}', '{role}', 1, '[]', FALSE, 0);"
        )
    });

    // In `d` the supervisor placed an earlier hold than this one.
    let holds = [("a", 10), ("b", 10), ("c", 10), ("d", 9)].map(|(community, at)| {
        format!(
            "INSERT INTO erasure_holds (id, reason, placed_at) VALUES ('{community}', '', 10);
             INSERT INTO audit_entries (chain, seq, at, account_id, action, object, details, previous, digest)
             VALUES ('{community}', 0, {at}, 'of-{community}', 'retention.held', '', '', '', '');"
        )
    });

    let query = "SELECT group_concat(id) FROM erasure_holds WHERE by_supervisor";
    assert_eq!(upgrade(&[memberships.concat(), holds.concat()].concat(), query), "a");
}

#[test]
fn migration_keeps_the_links_of_revotes_and_run_offs() {
    let rows = "INSERT INTO revotes (poll_id, tied_poll_id) VALUES ('b', 'a'), ('c', 'a');
        INSERT INTO poll_agendas (poll_id, extent, annexes, follows) VALUES ('d', '[]', '[]', 'a'), ('e', '[]', '[]', NULL);
        INSERT INTO poll_origins (poll_id, convener) VALUES ('c', 'renewal_group');";
    let query =
        "SELECT group_concat(poll_id || ' ' || convener || ' ' || purpose || ' ' || follows, ', ')
        FROM (SELECT * FROM poll_origins ORDER BY poll_id)";

    assert_eq!(
        upgrade(rows, query),
        "b preparatory_group revote a, c renewal_group revote a, d preparatory_group run_off a"
    );
}
