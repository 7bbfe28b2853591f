//! Restores the backups of earlier releases.

use std::path::PathBuf;
use std::process::Command;

use super::cluster::programs;
use super::poll::Poll;
use super::service::{Service, program, yepiao};
use super::stored::{ORIGIN, Stored};

/// The tables in which a restore records itself.
const MARKED_TABLES: [&str; 8] = [
    "board_marks",
    "clock",
    "database_identity",
    "feed_events",
    "feeds",
    "number_floors",
    "restorations",
    "restored_logs",
];

/// Writes the file `backup` as the release did. Returns the `PATH` that restoring it needs.
fn back_up(stored: &Stored) -> PathBuf {
    if stored.database().starts_with("sqlite:") {
        yepiao(stored.folder(), &["backup", "backup", "--database", stored.database()]);
        return PathBuf::new();
    }

    let tools = programs().unwrap().join("initdb").canonicalize().unwrap().with_file_name("");
    let mut dump = Command::new(tools.join("pg_dump"));
    dump.args(["--format=custom", "--file=backup", stored.database()]);
    assert!(dump.current_dir(stored.folder()).status().unwrap().success());

    tools
}

pub(crate) fn a_backup_of_an_open_poll_is_restored_with_every_row(stored: &Stored) {
    let database = ["--database", stored.database()];

    // A restore skips objection numbers on purpose, so both snapshots get the same one.
    let reset_numbering = "UPDATE polls SET next_objection = 5000 RETURNING id AS text";
    stored.engine().texts(reset_numbering).unwrap();
    let before = stored.content();
    let tools = back_up(stored);
    let ballots = stored.engine().texts("DELETE FROM ballots RETURNING digest AS text").unwrap();

    let resume = |arguments: &[&str]| {
        let mut command = program(stored.folder(), &["admin", "resume"]);
        command.args(database).args(["--secrets-file", "secrets.toml", "--public-url", ORIGIN]);
        command.args(["--test-clock", "--test-clock-from", stored.time]);
        command.args(arguments).output().unwrap()
    };
    let refusal = String::from_utf8(resume(&[]).stderr).unwrap();
    assert!(refusal.contains("incomplete tables: ballots"), "{refusal}");

    let mut restore = program(stored.folder(), &["restore", "backup", "--replace"]);
    let output = restore.args(database).env("PATH", tools).output().unwrap();
    let summary = format!("Electronic ballots: {}\n", ballots.len());
    assert!(output.status.success(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stdout).contains(&summary), "{output:?}");

    stored.engine().texts(reset_numbering).unwrap();
    let mut lost = stored.lost(&before);
    lost.retain(|line| !MARKED_TABLES.iter().any(|table| line.starts_with(&format!("{table}:"))));
    assert!(lost.is_empty(), "{lost:#?}");

    assert_eq!(resume(&[]).status.code(), Some(1), "the poll waits for a checkpoint");
    let resumed = resume(&["receipt"]);
    assert!(resumed.status.success(), "{resumed:?}");

    let service = Service::start(stored, &[]);
    let poll = Poll::new(&service, stored.folder());
    poll.votes(stored.text("slip").trim(), "new-receipt");
    assert_eq!(poll.turnout(), stored.release.early_turnout + 1);
}
