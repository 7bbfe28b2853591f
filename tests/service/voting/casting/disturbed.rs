//! What goes wrong around a service while people vote: a full disk, a database that restarts, a
//! clock that jumps, slow clients.

use std::collections::BTreeMap;
use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use serde_json::Value;

use super::world::Open;
use crate::stories;
use crate::support::cluster::Database;
use crate::support::server::Server;
use crate::support::wait::wait_for;

/// A ballot of each voter that is ready to be cast: token, ballot, hints.
pub(super) fn ready(open: &Open<'_>) -> Vec<(String, String, String)> {
    let teller = open.poll.appoints("teller");
    let make = |voter| {
        let ballot = open.ballot(voter, 1, 1);
        (open.token(&teller, voter), open.hints(&ballot), ballot)
    };
    open.voters.iter().map(make).map(|(token, hints, ballot)| (token, ballot, hints)).collect()
}

/// Whoever was told that the ballot is in gets the same answer again, the others cast now; each is
/// in the log once.
pub(super) fn all_is_well(
    open: &Open<'_>,
    ready: &[(String, String, String)],
    acknowledged: &BTreeMap<usize, Value>,
) {
    for (at, (token, ballot, hints)) in ready.iter().enumerate() {
        let cast = open.cast(token, ballot, Some(hints)).ok(201);
        assert!(acknowledged.get(&at).is_none_or(|before| *before == cast));
        open.keeps(&open.promise(&cast));
    }
    assert_eq!(open.checkpoint().size, 1 + u64::try_from(ready.len()).unwrap());
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn on_a_full_disk_no_ballot_is_taken_and_none_is_lost() {
    let server = Server::of_the_program(None);
    let open = Open::new(&server, 24);
    let ready = ready(&open);
    let log = std::path::PathBuf::from(format!(
        "{}-wal",
        server.database().strip_prefix("sqlite:").unwrap()
    ));
    let mut acknowledged = BTreeMap::new();
    let mut refused = 0;
    for (at, (token, ballot, hints)) in ready.iter().enumerate() {
        if at == 4 {
            // Room for a few more pages, or for none.
            server.full_disk(Some(std::fs::metadata(&log).unwrap().len().min(65_536)));
        }
        let answer = open.cast(token, ballot, Some(hints));
        match answer.status {
            201 => drop(acknowledged.insert(at, answer.ok(201))),
            500 | 503 => refused += 1,
            _ => panic!("{} {}", answer.status, answer.text),
        }
        if refused == 3 {
            break;
        }
    }
    assert!(
        acknowledged.len() >= 4 && refused == 3,
        "{} in, {refused} refused",
        acknowledged.len()
    );
    assert_eq!(server.get("/health/live").status, 200);
    server.full_disk(None);
    all_is_well(&open, &ready, &acknowledged);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn casting_resumes_after_a_database_restart() {
    let database = Database::new();
    let server = Server::of_the_program(Some(database));
    let open = Open::new(&server, 24);
    let ready = ready(&open);
    let mut acknowledged = BTreeMap::new();
    for (at, (token, ballot, hints)) in ready.iter().enumerate() {
        match at {
            6 => server.postgres().goes_away(),
            10 => server.postgres().comes_back(),
            // In the middle of everything.
            16 => {
                server.postgres().goes_away();
                server.postgres().comes_back();
            }
            _ => {}
        }
        let answer = open.cast(token, ballot, Some(hints));
        match answer.status {
            201 => drop(acknowledged.insert(at, answer.ok(201))),
            500 | 503 => {
                assert!((6..10).contains(&at) || at >= 16 || at == 10, "{at}: {}", answer.text);
            }
            _ => panic!("{} {}", answer.status, answer.text),
        }
        assert!(
            !(6..10).contains(&at) || answer.status != 201,
            "without a database nothing is promised"
        );
    }
    // Nobody has to start anything again.
    wait_for("the service is ready again", || server.get("/health/ready").status == 200);
    all_is_well(&open, &ready, &acknowledged);
}

fn casting_is_refused_when_the_clock_jumps_past_the_end(server: &Server) {
    let mut open = Open::new(server, 3);
    let ready = ready(&open);
    let cast = |open: &Open<'_>, at: usize| {
        let (token, ballot, hints) = &ready[at];
        open.cast(token, ballot, Some(hints))
    };
    let first = cast(&open, 0).ok(201);
    open.poll.wait(server, 40 * 24 * 3600);
    // Whether or not the end was noticed already.
    let late = cast(&open, 1);
    assert!(matches!(late.status, 401 | 409), "{} {}", late.status, late.text);
    open.poll.comes_to("closed");
    let late = cast(&open, 2);
    assert!(matches!(late.status, 401 | 409), "{} {}", late.status, late.text);
    // The count may have gone on behind the end.
    assert_eq!((open.logged("\"ballot\""), open.logged("\"close\"")), (1, 1));
    open.keeps(&open.promise(&first));
}

fn a_ballot_that_is_sent_several_times_at_once_counts_once_and_holds_nobody_up(server: &Server) {
    let open = Open::new(server, 3);
    let ready = ready(&open);
    let (token, ballot, hints) = &ready[0];
    let together = std::sync::Barrier::new(8);
    let send = || {
        together.wait();
        open.cast(token, ballot, Some(hints))
    };
    let answers = std::thread::scope(|scope| {
        [(); 8].map(|()| scope.spawn(send)).map(|sent| sent.join().unwrap())
    });
    let (taken, refused): (Vec<_>, Vec<_>) =
        answers.into_iter().partition(|answer| answer.status == 201);
    for answer in refused {
        assert!(
            answer.status == 409 && answer.text.contains("cast_in_flight"),
            "{} {}",
            answer.status,
            answer.text
        );
    }
    all_is_well(&open, &ready, &BTreeMap::from([(0, taken.into_iter().next().unwrap().ok(201))]));
}

fn slow_clients_hold_nobody_up(server: &Server) {
    let open = Open::new(server, 3);
    let ready = ready(&open);
    let slow: Vec<TcpStream> = (0..60)
        .map(|number| {
            let mut client = TcpStream::connect(server.address()).unwrap();
            let head = format!(
                "POST {} HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n",
                open.path("objections")
            );
            // Some never finish their headers, some their body.
            let rest = if number % 2 == 0 { "Content-Length: 9000\r\n\r\n{\"ballot\"" } else { "" };
            client.write_all((head + rest).as_bytes()).unwrap();
            client
        })
        .collect();
    for (token, ballot, hints) in &ready {
        open.cast(token, ballot, Some(hints)).ok(201);
    }
    // Each is shown out; nobody keeps a connection by saying nothing.
    for mut client in slow {
        // This limits the service's timers, which run at the same speed on every machine.
        client.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
        let mut said = Vec::new();
        let _ = client.read_to_end(&mut said).unwrap_or_else(|error| panic!("still open: {error}"));
        let said = String::from_utf8_lossy(&said);
        assert!(said.starts_with("HTTP/1.1 408") || said.is_empty(), "{said}");
    }
    assert_eq!(open.checkpoint().size, 4);
}

stories!(
    casting_is_refused_when_the_clock_jumps_past_the_end,
    a_ballot_that_is_sent_several_times_at_once_counts_once_and_holds_nobody_up,
    slow_clients_hold_nobody_up
);
