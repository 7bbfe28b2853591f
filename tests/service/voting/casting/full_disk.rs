//! Tests of casting while PostgreSQL's disk is full. See [`super::disturbed`] for SQLite.
//!
//! Each test uses its own cluster on a RAM disk and casts 24 ballots. All waits have a timeout.

use std::collections::BTreeMap;

use crate::builders::PreparedBallot;
use crate::builders::ballots::{assert_each_logged_once, prepare_ballots};
use crate::prelude::*;
use crate::support::cluster::SmallDisk;

/// The disk size. A fresh cluster needs about 25 MiB, plus two WAL segments of 16 MiB each.
const DISK_MIB: u32 = 112;
const BALLOTS: u32 = 24;
/// The number of ballots cast before the disk fills up.
const BALLOTS_BEFORE_FULL: usize = 4;
/// The number of rejected ballots after which space is freed.
const MAX_REJECTIONS: usize = 3;

/// Asserts that the error asks the client to retry and reveals no internal details.
#[track_caller]
fn assert_retryable(answer: &Answer) {
    let problem = answer.problem(503, "busy");
    assert_eq!(answer.header("retry-after"), Some("2"));
    assert!(!problem.to_string().contains("space left"), "{problem}");
}

#[test]
#[ignore = "needs initdb; needs the right to mount a disk"]
fn a_full_postgres_disk_rejects_new_ballots_and_loses_none() {
    let mut disk = SmallDisk::new(DISK_MIB);
    let server = Server::spawn(None).restarted_on(disk.url());
    let open = Open::new(&server, BALLOTS);
    let ready = prepare_ballots(&open);

    // Leave room in the write-ahead log, so that only the tables run out of space.
    disk.switch_wal_segment();
    let mut acknowledged: BTreeMap<usize, Value> = BTreeMap::new();
    let mut rejected: usize = 0;
    for (index, PreparedBallot { token, ballot, hints }) in ready.iter().enumerate() {
        if index == BALLOTS_BEFORE_FULL {
            disk.fill();
        }
        let answer = open.cast(token, ballot, Some(hints));
        if answer.status == 201 {
            acknowledged.insert(index, answer.ok(201));
        } else {
            assert!(index >= BALLOTS_BEFORE_FULL, "{}", answer.text);
            assert_retryable(&answer);
            rejected += 1;
        }
        if rejected == MAX_REJECTIONS {
            break;
        }
    }
    assert!(
        acknowledged.len() >= BALLOTS_BEFORE_FULL && rejected == MAX_REJECTIONS,
        "{} in, {rejected} refused",
        acknowledged.len()
    );

    // The log is still readable and contains exactly the acknowledged ballots.
    assert_eq!(server.get("/health/ready").status, 200);
    assert_eq!(open.checkpoint().size, 1 + u64::try_from(acknowledged.len()).unwrap());
    for receipt in acknowledged.values() {
        open.keeps(&open.promise(receipt));
    }
    let turnout = server.get(&open.path("turnout")).ok(200);
    assert_eq!(turnout["turnout"]["took_part"]["people"], acknowledged.len(), "{turnout}");

    // The service recovers without a restart.
    disk.free();
    assert_each_logged_once(&open, &ready, &acknowledged);
}

#[test]
#[ignore = "needs initdb; needs the right to mount a disk"]
fn no_receipt_is_issued_while_postgres_cannot_write_its_wal() {
    let mut disk = SmallDisk::new(DISK_MIB);
    let server = Server::spawn(None).restarted_on(disk.url());
    let open = Open::new(&server, BALLOTS);
    let ready = prepare_ballots(&open);
    let cast = |index: usize| {
        let PreparedBallot { token, ballot, hints } = &ready[index];
        open.cast(token, ballot, Some(hints))
    };
    let mut acknowledged: BTreeMap<usize, Value> =
        (0..BALLOTS_BEFORE_FULL).map(|index| (index, cast(index).ok(201))).collect();

    // With no room for the next WAL segment, PostgreSQL crashes and fails to recover.
    disk.fill();
    disk.exhaust_wal_space();
    for index in BALLOTS_BEFORE_FULL..BALLOTS_BEFORE_FULL + 2 {
        assert_retryable(&cast(index));
    }
    assert_eq!((server.get("/health/live").status, server.get("/health/ready").status), (200, 503));

    // Once space is freed and the database is started, the service reconnects automatically.
    disk.free();
    disk.start();
    wait_for("the service is ready again", || server.get("/health/ready").status == 200);
    acknowledged.insert(BALLOTS_BEFORE_FULL, cast(BALLOTS_BEFORE_FULL).ok(201));
    assert_each_logged_once(&open, &ready, &acknowledged);
}
