//! Tests that corruption of the log is detected, whether from disk failure or tampering.

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, RunQueryDsl as _};
use yepiao::election::record::RecordStage;

use crate::prelude::*;
use crate::support::sqlite::connect_sqlite;
use crate::support::wait::{Job, wait_for_round};

#[derive(diesel::QueryableByName)]
struct LeafRow {
    #[diesel(sql_type = diesel::sql_types::Text)]
    leaf: String,
}

/// Returns a stored log entry and overwrites it with `replacement`, if given. The table's triggers
/// are disabled first, because they would not stop disk corruption either.
fn swap_entry(database: &str, poll: &str, index: u64, replacement: Option<&str>) -> String {
    let condition = format!("poll_id = '{poll}' AND idx = {index}");
    let read = diesel::sql_query(format!("SELECT leaf FROM log_leaves WHERE {condition}"));
    let write = |disable_triggers: &str| {
        Some(format!(
            "{disable_triggers};\nUPDATE log_leaves SET leaf = '{}' WHERE {condition}",
            replacement?
        ))
    };

    let row: LeafRow = match database.strip_prefix("sqlite:") {
        Some(path) => {
            let mut connection = connect_sqlite(path);
            let row = read.get_result(&mut connection).unwrap();
            let wrote = write("DROP TRIGGER IF EXISTS log_leaves_no_update")
                .map(|sql| connection.batch_execute(&sql));
            wrote.transpose().unwrap();
            row
        }
        None => {
            let mut connection = diesel::PgConnection::establish(database).unwrap();
            let row = read.get_result(&mut connection).unwrap();
            let wrote = write("ALTER TABLE log_leaves DISABLE TRIGGER ALL")
                .map(|sql| connection.batch_execute(&sql));
            wrote.transpose().unwrap();
            row
        }
    };
    row.leaf
}

fn a_tampered_log_is_not_counted(server: &Server) {
    let mut open = Open::new(server, 3);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 2);

    // Change one digit of a nonce. The entry still parses, but its receipt no longer verifies.
    let original = swap_entry(server.database(), &open.poll.poll, 1, None);
    let (before, nonce) = original.split_once("\"nonce\":\"").unwrap();
    let digit = if nonce.starts_with('0') { '1' } else { '0' };
    swap_entry(
        server.database(),
        &open.poll.poll,
        1,
        Some(&format!("{before}\"nonce\":\"{digit}{}", &nonce[1..])),
    );

    open.poll.wait(server, 10 * 24 * 3600);
    open.poll.comes_to("closed");
    // The job's first run starts the count, and the second tries to add up the ballots.
    for _ in 0..2 {
        wait_for_round(&[server], &[Job::Counting]);
    }
    assert_eq!(
        open.count()["statement"],
        json!(null),
        "trustees would sign a log that nobody's receipt is in"
    );
    server.get(&open.path("record")).problem(404, "record_not_ready");

    // Once the entry is restored, another instance completes the count.
    swap_entry(server.database(), &open.poll.poll, 1, Some(&original));
    let beside = server.peer();
    beside.wait(open.poll.waited);
    open.count_comes_to("signing");
    assert_eq!(open.record(RecordStage::Closed).report.log.ballots, 2);
}

stories!(a_tampered_log_is_not_counted);
