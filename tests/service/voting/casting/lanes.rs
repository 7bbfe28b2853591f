//! Tests that other work cannot keep a voter from the database.

use std::io::{ErrorKind, Write as _};
use std::net::TcpStream;
use std::thread::ScopedJoinHandle;

use crate::builders::Page;
use crate::builders::rolls::phone;
use crate::builders::sms::list_sms_messages;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::database::{alter, count_rows, hold_lock};
use crate::support::load::RawRequest;
use crate::support::races::count_blocked;
use crate::support::wait::{Job, read_metric, wait_for_metric, wait_for_round, wait_for_some};

const WAITING_VOTERS: &str = "yepiao_transactions_waiting{lane=\"voting\"}";
const WAITING_OTHERS: &str = "yepiao_transactions_waiting{lane=\"other\"}";

fn issues_path(open: &Open<'_>) -> String {
    format!("/api/v1/public/communities/{}/issues", open.poll.community)
}

fn new_issue() -> Value {
    json!({ "name": "王小明", "room": "101", "contact": "13904317788", "text": "漏水" })
}

/// A write that anybody can cause. It locks the poll's community.
fn raise_issue(open: &Open<'_>) -> Answer {
    let mut issue = new_issue();
    issue["text"] = json!(format!("漏水 {:?}", std::thread::current().id()));
    open.server.post(&issues_path(open), &issue)
}

fn lock_community(open: &Open<'_>) -> String {
    format!("UPDATE communities SET version = version WHERE id = '{}'", open.poll.community)
}

fn send_code(open: &Open<'_>, session: &str) -> Answer {
    open.server.post(&open.path("cast-sessions/code"), &json!({ "session": session }))
}

/// Enters the code that was sent to the first voter, and returns the voting token.
fn confirm_code(open: &Open<'_>, page: &Page) -> String {
    let text = wait_for_some("the code", || {
        list_sms_messages(open.server, &phone(0)).into_iter().find(|text| text.contains("验证码"))
    });
    let code: String = text.chars().filter(char::is_ascii_digit).take(6).collect();

    let body = json!({ "session": page.session, "level": "sms", "typed": code });
    let confirmed = open.server.post(&open.path("cast-sessions/confirm"), &body).ok(200);
    confirmed["access_token"].as_str().unwrap().to_owned()
}

/// Makes SQLite note in the table `arrivals` in which order voters and others write.
fn record_arrivals(server: &Server) {
    alter(server, "CREATE TABLE arrivals (is_voter INTEGER)");
    for (index, (change, is_voter)) in [
        ("INSERT ON issues", 0),
        ("INSERT ON used_nonces", 1),
        ("UPDATE ON cast_sessions", 1),
        ("INSERT ON codes", 1),
        ("INSERT ON ballots", 1),
    ]
    .into_iter()
    .enumerate()
    {
        let action = format!("INSERT INTO arrivals VALUES ({is_voter})");
        alter(server, &format!("CREATE TRIGGER note_{index} AFTER {change} BEGIN {action}; END"));
    }
}

/// Takes a step while three other writes are queued. It must overtake two of them, and they must
/// all succeed.
fn overtake<T: Send>(open: &Open<'_>, step: impl FnOnce() -> T + Send) -> T {
    let server = open.server;
    // Sending a message would count as a waiting voter.
    wait_for_round(&[server], &[Job::Sms]);
    alter(server, "DELETE FROM arrivals");

    let result = std::thread::scope(|scope| {
        let lock = hold_lock(server, &lock_community(open));
        for _ in 0..3 {
            scope.spawn(|| raise_issue(open).ok(201));
        }
        wait_for_metric(server, WAITING_OTHERS, 2);

        let step = scope.spawn(step);
        wait_for("the step is queued", || {
            step.is_finished() || read_metric(server, WAITING_VOTERS) > 0
        });
        drop(lock);
        step.join().unwrap()
    });

    let voters = "arrivals WHERE is_voter = 1";
    assert!(count_rows(server, voters) > 0);
    let earlier =
        count_rows(server, &format!("arrivals WHERE rowid < (SELECT min(rowid) FROM {voters})"));
    assert!(earlier <= 1, "{earlier} other writes came first");
    result
}

#[test]
fn each_step_of_a_voter_waits_for_at_most_one_other_write() {
    let server = Server::on_sqlite();
    let open = Open::new(&server, 3);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let ballot = open.ballot(voter, 0, 1);
    record_arrivals(&server);

    let witnessed = overtake(&open, || open.page(voter));
    overtake(&open, || open.attest(&teller, voter, &witnessed.pairing).ok(204));
    overtake(&open, || open.renew(voter, &witnessed).ok(200));

    let page = open.page(voter);
    overtake(&open, || send_code(&open, &page.session).ok(201));
    let token = overtake(&open, || confirm_code(&open, &page));
    overtake(&open, || open.cast(&token, &ballot, None).ok(201));
}

#[test]
fn a_visitor_without_a_slip_waits_with_the_other_writes() {
    let server = Server::on_sqlite();
    let open = Open::new(&server, 3);
    let voter = &open.voters[0];
    let nonce = open.nonce();
    let forged = json!({
        "credential": voter.credential.to_string(),
        "serial": voter.serial,
        "nonce": nonce,
        "proof": { "challenge": "1", "response": "1" }
    });
    wait_for_round(&[&server], &[Job::Sms]);

    std::thread::scope(|scope| {
        let _lock = hold_lock(&server, &lock_community(&open));
        for _ in 0..2 {
            scope.spawn(|| raise_issue(&open).ok(201));
        }
        wait_for_metric(&server, WAITING_OTHERS, 1);

        let refusals = [
            scope.spawn(|| server.post(&open.path("cast-sessions"), &forged)),
            scope.spawn(|| send_code(&open, "guessed")),
        ];
        wait_for("both are queued", || {
            assert_eq!(read_metric(&server, WAITING_VOTERS), 0);
            read_metric(&server, WAITING_OTHERS) >= 3
        });
        assert!(refusals.iter().all(|refusal| !refusal.is_finished()));
    });
}

fn a_ballot_outlasts_a_lock_that_makes_other_writes_fail(server: &Server) {
    let open = Open::new(server, 3);
    let teller = open.poll.appoints("teller");
    let token = open.token(&teller, &open.voters[0]);
    let ballot = open.ballot(&open.voters[0], 0, 1);

    std::thread::scope(|scope| {
        let locks = format!("{}; UPDATE logs SET appended = appended", lock_community(&open));
        let lock = hold_lock(server, &locks);
        let cast = scope.spawn(|| open.cast(&token, &ballot, None));
        wait_for_metric(server, "yepiao_ballots_checked_total", 1);
        wait_for_round(&[server], &[Job::Counting]);

        let others = [(); 2].map(|()| scope.spawn(|| raise_issue(&open)));
        wait_for("another write gives up", || others.iter().any(ScopedJoinHandle::is_finished));
        drop(lock);
        cast.join().unwrap().ok(201);
        assert!(others.into_iter().any(|other| other.join().unwrap().status == 503));
    });
}

stories!(at scale: a_ballot_outlasts_a_lock_that_makes_other_writes_fail);

#[test]
#[ignore = "needs PostgreSQL"]
fn a_voter_finds_a_connection_and_a_thread_while_other_requests_wait_for_the_community() {
    // The server has 512 threads for blocking work, and seven connections for other work.
    const REQUESTS: usize = 600;
    const CONNECTIONS: i64 = 7;

    let server = Server::spawn_with(Some(Database::migrated()), &["--log", "warn"]);
    let open = Open::new(&server, 3);
    let voter = &open.voters[0];
    let ballot = open.ballot(voter, 0, 1);

    let _lock = hold_lock(&server, &lock_community(&open));
    let request = RawRequest::post(&issues_path(&open), None, &new_issue().to_string());
    let send = |_| {
        let mut stream = TcpStream::connect(server.address()).unwrap();
        stream.write_all(request.as_bytes()).unwrap();
        stream.set_nonblocking(true).unwrap();
        stream
    };
    let crowd: Vec<TcpStream> = (0..REQUESTS).map(send).collect();
    wait_for("the connections are taken", || count_blocked(&server) >= CONNECTIONS);

    for path in ["", "/opening/election.json", "/opening/opening.json"] {
        server.get(&format!("/api/v1/public/polls/{}{path}", open.poll.poll)).ok(200);
    }
    let page = open.page(voter);
    send_code(&open, &page.session).ok(201);
    let token = confirm_code(&open, &page);
    let receipt = open.cast(&token, &ballot, None).ok(201);

    let tracker = receipt["tracker"].as_str().unwrap().replace('+', "-").replace('/', "_");
    server.get(&open.path(&format!("receipts/{tracker}"))).ok(200);
    open.keeps(&open.promise(&receipt));

    let is_waiting = |stream: &TcpStream| {
        stream.peek(&mut [0]).is_err_and(|error| error.kind() == ErrorKind::WouldBlock)
    };
    assert!(crowd.iter().all(is_waiting));
}
