//! Tests a poll in which the machine, disk, clock and database each fail once during voting.

use std::process::Command;

use yepiao::election::record::RecordStage;

use crate::prelude::*;
use crate::support::cluster::{Database, SmallDisk, programs};
use crate::support::database::alter;
use crate::support::wait::{Job, wait_for_round};

const VOTERS: u32 = 16;
/// How far the clock jumps, in seconds.
const CLOCK_JUMP_SECONDS: u32 = 40 * 24 * 3600;

/// A voter's token and ballot.
type Vote = (String, String);

/// Casts the next vote, and keeps its receipt.
fn cast_next(open: &Open<'_>, votes: &[Vote], receipts: &mut Vec<Value>) -> Result<(), String> {
    let (token, ballot) = &votes[receipts.len()];
    let answer = open.cast(token, ballot, None);
    if answer.status != 201 {
        return Err(format!("{} {}", answer.status, answer.text));
    }
    receipts.push(answer.ok(201));
    Ok(())
}

fn fill_and_free_disk(
    open: &Open<'_>,
    mut disk: Option<&mut SmallDisk>,
    votes: &[Vote],
    receipts: &mut Vec<Value>,
) {
    match &mut disk {
        Some(disk) => {
            disk.switch_wal_segment();
            disk.fill();
        }
        None => open.server.full_disk(Some(1)),
    }

    // PostgreSQL accepts a few more ballots until its existing pages are full.
    let refusal = (0..10).find_map(|_| cast_next(open, votes, receipts).err()).unwrap();
    assert!(refusal.starts_with("503"), "{refusal}");

    match disk {
        Some(disk) => disk.free(),
        None => open.server.full_disk(None),
    }
}

/// Moves the clock far past the close. The service does not monitor a test clock, so this stores
/// the last observed time manually.
fn jump_clock(open: &Open<'_>) {
    alter(
        open.server,
        &format!(
            "INSERT INTO clock (id, seen_at) VALUES (1, {})",
            open.server.now().as_millisecond()
        ),
    );
    open.server.wait(CLOCK_JUMP_SECONDS);
    open.server.get("/health/ready").problem(503, "clock_doubted");

    // The scheduler runs, but must not close the poll.
    wait_for_round(&[open.server], &[Job::Scheduler]);
    assert_eq!(open.server.get(open.path("").trim_end_matches('/')).ok(200)["state"], "open");
}

/// Makes a backup and restores it elsewhere, as docs/operate/backup.md says. Returns the restored
/// database.
fn copy_database(server: &Server, spare: Option<&Database>) -> String {
    let file = server.folder().join("backup").display().to_string();
    let Some(spare) = spare else {
        let restored = format!("sqlite:{file}.db");
        program(&["backup", "--database", server.database(), &file]).ok();
        program(&["restore", "--database", &restored, &file]).ok();
        return restored;
    };

    let run = |name, arguments: [&str; 4]| {
        assert!(
            Command::new(
                programs().unwrap().join("initdb").canonicalize().unwrap().with_file_name(name)
            )
            .args(arguments)
            .status()
            .unwrap()
            .success()
        );
    };
    run("pg_dump", ["--format=custom", "--file", &file, server.database()]);
    run("pg_restore", ["--no-owner", "--dbname", spare.url(), &file]);
    program(&["restore", "--database", spare.url()]).ok();
    spare.url().to_owned()
}

/// Kills the service and starts it again, with its clock at `$then`.
macro_rules! restart {
    ($server:ident, $open:ident, $database:expr, $then:expr) => {
        let database = $database.to_owned();
        let then = $then;
        let detached = $open.put_away();
        let $server = $server.restarted_on(&database);
        let $open = detached.on(&$server, 0);
        $server.wait(u32::try_from(then.as_second() + 1 - $server.now().as_second()).unwrap_or(0));
    };
}

fn run_poll_with_failures(server: Server, disk: Option<&mut SmallDisk>, spare: Option<&Database>) {
    let open = Open::new(&server, VOTERS);
    let teller = open.poll.appoints("teller");
    let votes: Vec<Vote> = open
        .voters
        .iter()
        .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
        .collect();
    let mut receipts = Vec::new();
    cast_next(&open, &votes, &mut receipts).unwrap();

    // The power is cut.
    restart!(server, open, server.database(), server.now());
    cast_next(&open, &votes, &mut receipts).unwrap();

    fill_and_free_disk(&open, disk, &votes, &mut receipts);
    cast_next(&open, &votes, &mut receipts).unwrap();

    let correct_time = server.now();
    jump_clock(&open);
    restart!(server, open, server.database(), correct_time);
    cast_next(&open, &votes, &mut receipts).unwrap();

    // The database is lost, one vote after its backup.
    let restored = copy_database(&server, spare);
    cast_next(&open, &votes, &mut receipts.clone()).unwrap();
    let [head, secrets] =
        ["checkpoint", "secrets.toml"].map(|name| server.folder().join(name).display().to_string());
    std::fs::write(&head, server.get(&open.path("log/checkpoint")).text).unwrap();
    restart!(server, open, restored, server.now());
    assert!(cast_next(&open, &votes, &mut receipts).unwrap_err().contains("restored"));

    let now = server.now().to_string();
    let service = [
        "--database",
        &restored,
        "--secrets-file",
        &secrets,
        "--test-clock",
        "--test-clock-from",
        &now,
    ];
    program(&[&["admin", "resume", "--accept-loss", &head], service.as_slice()].concat()).ok();

    while receipts.len() < votes.len() {
        cast_next(&open, &votes, &mut receipts).unwrap();
    }
    for receipt in &receipts {
        open.keeps(&open.promise(receipt));
    }

    let mut open = open;
    open.ends(None);
    open.opens();
    assert_eq!(open.result()["certified"]["participation"]["took_part"]["people"], VOTERS);
    assert_eq!(open.record(RecordStage::Counted).losses.len(), 1);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn the_record_verifies_despite_infrastructure_failures_on_sqlite() {
    run_poll_with_failures(Server::spawn(None), None, None);
}

#[test]
#[ignore = "needs initdb; needs the right to mount a disk"]
fn the_record_verifies_despite_infrastructure_failures_on_postgres() {
    let mut disk = SmallDisk::new(112);
    let spare = Database::new();
    run_poll_with_failures(
        Server::spawn(None).restarted_on(disk.url()),
        Some(&mut disk),
        Some(&spare),
    );
}
