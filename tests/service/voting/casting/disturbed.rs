//! Tests of casting with a full disk, a database restart, a clock jump or slow clients.

use std::collections::BTreeMap;
use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use crate::builders::PreparedBallot;
use crate::builders::ballots::{assert_each_logged_once, prepare_ballots};
use crate::prelude::*;
use crate::support::cluster::Database;

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn a_full_disk_rejects_new_ballots_and_loses_none() {
    let server = Server::spawn(None);
    let open = Open::new(&server, 24);
    let ready = prepare_ballots(&open);
    let log = std::path::PathBuf::from(format!(
        "{}-wal",
        server.database().strip_prefix("sqlite:").unwrap()
    ));

    let mut acknowledged = BTreeMap::new();
    let mut refused = 0;
    for (index, PreparedBallot { token, ballot, hints }) in ready.iter().enumerate() {
        if index == 4 {
            // Leave room for at most a few more pages.
            server.full_disk(Some(std::fs::metadata(&log).unwrap().len().min(65_536)));
        }
        let answer = open.cast(token, ballot, Some(hints));
        match answer.status {
            201 => drop(acknowledged.insert(index, answer.ok(201))),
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
    assert_each_logged_once(&open, &ready, &acknowledged);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn casting_resumes_after_a_database_restart() {
    let database = Database::new();
    let server = Server::spawn(Some(database));
    let open = Open::new(&server, 24);
    let ready = prepare_ballots(&open);

    let mut acknowledged = BTreeMap::new();
    for (index, PreparedBallot { token, ballot, hints }) in ready.iter().enumerate() {
        match index {
            6 => server.postgres().go_offline(),
            10 => server.postgres().go_online(),
            // Restart the database between two ballots.
            16 => {
                server.postgres().go_offline();
                server.postgres().go_online();
            }
            _ => {}
        }
        let answer = open.cast(token, ballot, Some(hints));
        match answer.status {
            201 => drop(acknowledged.insert(index, answer.ok(201))),
            500 | 503 => {
                assert!(
                    (6..10).contains(&index) || index >= 16 || index == 10,
                    "{index}: {}",
                    answer.text
                );
            }
            _ => panic!("{} {}", answer.status, answer.text),
        }
        assert!(
            !(6..10).contains(&index) || answer.status != 201,
            "without a database nothing is promised"
        );
    }

    // The service recovers without a restart.
    wait_for("the service is ready again", || server.get("/health/ready").status == 200);
    assert_each_logged_once(&open, &ready, &acknowledged);
}

fn casting_is_refused_when_the_clock_jumps_past_the_end(server: &Server) {
    let mut open = Open::new(server, 3);
    let ready = prepare_ballots(&open);
    let cast = |open: &Open<'_>, index: usize| {
        let PreparedBallot { token, ballot, hints } = &ready[index];
        open.cast(token, ballot, Some(hints))
    };
    let first = cast(&open, 0).ok(201);

    open.poll.wait(server, 40 * 24 * 3600);
    // The ballot is rejected even if the scheduler has not closed the poll yet.
    let late = cast(&open, 1);
    assert!(matches!(late.status, 401 | 409), "{} {}", late.status, late.text);
    open.poll.comes_to("closed");
    let late = cast(&open, 2);
    assert!(matches!(late.status, 401 | 409), "{} {}", late.status, late.text);

    // The count may already have added entries, so check by type rather than by log size.
    assert_eq!((open.count_log_entries("\"ballot\""), open.count_log_entries("\"close\"")), (1, 1));
    open.keeps(&open.promise(&first));
}

fn a_ballot_submitted_several_times_concurrently_counts_once(server: &Server) {
    let open = Open::new(server, 3);
    let ready = prepare_ballots(&open);
    let PreparedBallot { token, ballot, hints } = &ready[0];

    let together = std::sync::Barrier::new(8);
    let send = || {
        together.wait();
        open.cast(token, ballot, Some(hints))
    };
    let answers = std::thread::scope(|scope| {
        [(); 8].map(|()| scope.spawn(send)).map(|sent| sent.join().unwrap())
    });

    let (accepted, refused): (Vec<_>, Vec<_>) =
        answers.into_iter().partition(|answer| answer.status == 201);
    for answer in refused {
        assert!(
            answer.status == 409 && answer.text.contains("cast_in_flight"),
            "{} {}",
            answer.status,
            answer.text
        );
    }
    assert_each_logged_once(
        &open,
        &ready,
        &BTreeMap::from([(0, accepted.into_iter().next().unwrap().ok(201))]),
    );
}

fn slow_clients_do_not_block_casting(server: &Server) {
    let open = Open::new(server, 3);
    let ready = prepare_ballots(&open);
    let slow: Vec<TcpStream> = (0..60)
        .map(|number| {
            let mut client = TcpStream::connect(server.address()).unwrap();
            let head = format!(
                "POST {} HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n",
                open.path("objections")
            );
            // Half of the clients never finish their headers, and the rest never finish their body.
            let rest = if number % 2 == 0 { "Content-Length: 9000\r\n\r\n{\"ballot\"" } else { "" };
            client.write_all((head + rest).as_bytes()).unwrap();
            client
        })
        .collect();

    for PreparedBallot { token, ballot, hints } in &ready {
        open.cast(token, ballot, Some(hints)).ok(201);
    }

    // The server eventually closes every stalled connection.
    for mut client in slow {
        // This limits the service's timers, which run at the same speed on every machine.
        client.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
        let mut response = Vec::new();
        let _ =
            client.read_to_end(&mut response).unwrap_or_else(|error| panic!("still open: {error}"));
        let response = String::from_utf8_lossy(&response);
        assert!(response.starts_with("HTTP/1.1 408") || response.is_empty(), "{response}");
    }
    assert_eq!(open.checkpoint().size, 4);
}

stories!(
    casting_is_refused_when_the_clock_jumps_past_the_end,
    a_ballot_submitted_several_times_concurrently_counts_once,
    slow_clients_do_not_block_casting
);
