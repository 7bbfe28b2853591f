//! Tests the migration that records which stored polls are first meetings.

use crate::stored::Stored;

const MIGRATION: &str = include_str!("../../migrations/0114-first-meetings.sql");

/// A poll's title, and its meaning before and after the migration.
const CASES: [(&str, &str, &str); 6] = [
    ("首次业主大会", "{}", r#"{"is_first_meeting":true}"#),
    ("业主大会", "{}", r#"{"is_first_meeting":null}"#),
    (
        "第一次业主大会",
        r#"{"is_first_meeting":null,"title_number":2}"#,
        r#"{"is_first_meeting":true,"title_number":2}"#,
    ),
    (
        "业主大会",
        r#"{"is_first_meeting":null,"is_paper_only":true}"#,
        r#"{"is_first_meeting":null,"is_paper_only":true}"#,
    ),
    ("首次业主大会", r#"{"is_first_meeting":false}"#, r#"{"is_first_meeting":false}"#),
    ("业主大会", r#"{"is_first_meeting":true}"#, r#"{"is_first_meeting":true}"#),
];

pub(crate) fn only_an_unstated_first_meeting_is_taken_from_the_title(stored: &Stored) {
    let mut engine = stored.engine();

    for (title, before, after) in CASES {
        engine.texts(&format!("UPDATE polls SET title = '{title}', meaning = '{before}'")).unwrap();
        for statement in MIGRATION.split_terminator(";\n") {
            engine.texts(statement).unwrap();
        }

        let meanings = engine.texts("SELECT meaning AS text FROM polls").unwrap();
        assert_eq!(meanings, [after], "{title}: {before}");
    }
}
