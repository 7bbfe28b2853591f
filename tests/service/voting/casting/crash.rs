//! Tests that every acknowledged ballot is logged and counted exactly once despite power cuts.
//!
//! The normal suite simulates ten power cuts. For 200, run `cargo test --test service
//! two_hundred_power_cuts -- --ignored`.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use yepiao::election::log::checkpoint::Checkpoint;
use yepiao::election::log::note::Note;
use yepiao::election::log::opening::Opening;
use yepiao::election::log::receipt::Receipt;

use crate::builders::PreparedBallot;
use crate::builders::open_polls::digests;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::wait::{HANG_LIMIT, wait_for_some};

const VOTERS: u32 = 40;
const ROUNDS: usize = 10;

fn cast(server: &Server, path: &str, ready: &PreparedBallot) -> Option<Answer> {
    let body = json!({ "ballot": ready.ballot, "hints": ready.hints });
    let request = server.request("POST", &format!("{path}/ballots"));
    request.header("Authorization", &format!("Bearer {}", ready.token)).json(&body).try_send()
}

/// Kills the server repeatedly during casting. `shift` varies the point at which it is killed.
fn check_power_cuts(postgres: Option<Database>, shift: usize) {
    let mut server = Server::spawn(postgres);
    let (path, phi, opening, ready): (String, String, Opening, Vec<PreparedBallot>) = {
        let open = Open::new(&server, VOTERS);
        let teller = open.poll.appoints("teller");
        let make = |voter| {
            let ballot = open.ballot(voter, 0, 1);
            PreparedBallot { token: open.token(&teller, voter), hints: open.hints(&ballot), ballot }
        };
        let ready = open.voters.iter().map(make).collect();
        let path = open.path("").trim_end_matches('/').to_owned();
        (path, open.election.phi().to_owned(), open.opening.clone(), ready)
    };

    // The receipts received so far, by ballot index.
    let acknowledged: Mutex<BTreeMap<usize, Value>> = Mutex::default();
    for round in 0..ROUNDS {
        let next = AtomicUsize::new(0);
        let known = acknowledged.lock().unwrap().len();
        let (notify, acknowledgements) = std::sync::mpsc::channel();
        std::thread::scope(|scope| {
            for _ in 0..3 {
                scope.spawn(|| {
                    loop {
                        let index = next.fetch_add(1, Ordering::SeqCst);
                        let Some(ready) = ready.get(index) else { return };
                        if acknowledged.lock().unwrap().contains_key(&index) {
                            continue;
                        }
                        let Some(answer) = cast(&server, &path, ready) else { return };
                        if answer.status == 201 {
                            acknowledged.lock().unwrap().insert(index, answer.ok(201));
                            notify.send(()).unwrap();
                        }
                    }
                });
            }

            // Kill the server after a different number of receipts in each round.
            let wanted = (known + 1 + (round + shift) % 3).min(ready.len());
            for _ in known..wanted {
                acknowledgements.recv_timeout(HANG_LIMIT).expect("a receipt");
            }
            server.kill();
        });
        server = server.resumed();
    }

    let acknowledged = acknowledged.into_inner().unwrap();
    assert!(acknowledged.len() >= ROUNDS, "{}", acknowledged.len());

    // Every voter retries. Those who already had a receipt get the same one.
    let mut promises = Vec::new();
    for (index, ready) in ready.iter().enumerate() {
        let cast = cast(&server, &path, ready).unwrap().ok(201);
        if let Some(before) = acknowledged.get(&index) {
            assert_eq!(*before, cast);
        }
        let note = Note::parse(cast["receipt"].as_str().unwrap().as_bytes()).unwrap();
        promises.push(Receipt::open(&note, &opening.receipt_key().unwrap(), &phi).unwrap());
    }

    // Verifies every receipt against the current checkpoint and returns the log's size.
    let verify_receipts = || {
        let note =
            Note::parse(server.get(&format!("{path}/log/checkpoint")).text.as_bytes()).unwrap();
        let (checkpoint, _) = Checkpoint::open(&note, &opening.log_key().unwrap(), &[]).unwrap();
        for promise in &promises {
            let place = format!(
                "{path}/log/inclusion?index={}&size={}",
                promise.leaf.index, checkpoint.size
            );
            promise.verify_in(&checkpoint, &digests(&server.get(&place).ok(200)["proof"])).unwrap();
        }
        checkpoint.size
    };
    assert_eq!(verify_receipts(), 1 + u64::from(VOTERS), "every ballot once");

    // Each ballot is also counted once.
    server.wait(12 * 24 * 3600);
    let count = wait_for_some("the sums", || {
        let count = server.get(&format!("{path}/count")).ok(200);
        (count["stage"] == "signing").then_some(count)
    });
    assert_eq!(
        (&count["stage"], &count["ballots"]),
        (&json!("signing"), &json!(VOTERS)),
        "{count}"
    );
    assert!(verify_receipts() > 1 + u64::from(VOTERS), "the close");

    // Even the most verbose log contains no tokens or credentials.
    let log = server.stop_and_read_log();
    assert!(log.contains("answered"));
    for ready in &ready {
        let (head, rest) = ready.ballot.split_once("\"credential\":\"").unwrap();
        assert!(
            !log.contains(&ready.token) && !log.contains(&rest[..64]) && !head.is_empty(),
            "in the log"
        );
    }
}

#[test]
fn acknowledged_ballots_survive_power_cuts_sqlite() {
    check_power_cuts(None, 0);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn acknowledged_ballots_survive_power_cuts_postgres() {
    check_power_cuts(Some(Database::new()), 0);
}

/// The number of power cuts in the long test. Each poll gets only [`ROUNDS`] of them, because its
/// sessions would otherwise expire.
const LONG_RUN_POWER_CUTS: usize = 200;

#[test]
#[ignore = "long; by hand"]
fn two_hundred_power_cuts_sqlite() {
    (0..LONG_RUN_POWER_CUTS / ROUNDS).for_each(|shift| check_power_cuts(None, shift));
}

#[test]
#[ignore = "long; by hand"]
fn two_hundred_power_cuts_postgres() {
    for shift in 0..LONG_RUN_POWER_CUTS / ROUNDS {
        let database = Database::new();
        check_power_cuts(Some(database), shift);
    }
}
