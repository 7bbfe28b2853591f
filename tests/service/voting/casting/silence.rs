//! Tests of stalled PostgreSQL connections, instances that freeze while holding a log's lock, and a
//! read-only database.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener};
use std::os::unix::net::UnixStream;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, PgConnection};

use crate::builders::agenda;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::operator::run_command;
use crate::support::wait::retry_while_busy;

/// A proxy for the cluster's socket that can drop a connection's traffic without closing it.
#[derive(Default)]
struct Relay {
    opened: AtomicUsize,
    /// Traffic is dropped on connections numbered below this.
    silent_below: AtomicUsize,
    /// For each of [`FREEZES`], whether to stall the next connection after it carries that pattern.
    freezes_at: [AtomicBool; 3],
}

/// Byte patterns that occur while the log is locked: the statement that stores a single first
/// ballot, the end of a `COPY` (the server then awaits a statement), and the start of a `COPY`
/// (NoData and CopyInResponse, after which it awaits rows).
const FREEZES: [&[u8]; 3] = [b"WITH change_0", b"COPY 1\0", b"n\0\0\0\x04G"];

impl Relay {
    /// Starts the proxy and returns its URL, with short timeouts to keep the test fast.
    fn start(database: &Database) -> Option<(Arc<Self>, String)> {
        let (name, folder) = database.url().strip_prefix("postgresql:///")?.split_once("?host=")?;
        let socket = format!("{}/.s.PGSQL.5432", folder.split('&').next()?);
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let limits = "connect_timeout=2&options=-c%20idle_in_transaction_session_timeout%3D3000";
        let url = format!("postgres://yepiao@{}/{name}?{limits}", listener.local_addr().unwrap());

        let relay = Arc::new(Self::default());
        let shared = relay.clone();
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                client.set_nodelay(true).unwrap();
                let server = UnixStream::connect(&socket).unwrap();
                let number = shared.opened.fetch_add(1, SeqCst);
                let client_too = client.try_clone().unwrap();
                let server_too = server.try_clone().unwrap();
                let up = shared.clone();
                let down = shared.clone();
                let frozen = Arc::new(AtomicBool::new(false));
                let frozen_too = frozen.clone();
                std::thread::spawn(move || {
                    up.forward(number, &frozen, &client, &server)
                        .then(|| server.shutdown(Shutdown::Both))
                });
                std::thread::spawn(move || {
                    down.forward(number, &frozen_too, &server_too, &client_too)
                        .then(|| client_too.shutdown(Shutdown::Both))
                });
            }
        });
        Some((relay, url))
    }

    /// Forwards bytes until the source closes, and returns whether to close the other end too.
    fn forward(
        &self,
        number: usize,
        frozen: &AtomicBool,
        mut from: impl Read,
        mut to: impl Write,
    ) -> bool {
        let is_silent = || frozen.load(SeqCst) || number < self.silent_below.load(SeqCst);
        let mut buffer = vec![0; 1 << 16];
        while let Ok(read @ 1..) = from.read(&mut buffer) {
            if is_silent() {
                continue;
            }
            let bytes = &buffer[..read];
            let has = |words: &[u8]| bytes.windows(words.len()).any(|window| window == words);
            if self
                .freezes_at
                .iter()
                .zip(FREEZES)
                .any(|(armed, words)| armed.load(SeqCst) && has(words) && armed.swap(false, SeqCst))
            {
                frozen.store(true, SeqCst);
            }
            let _ = to.write_all(bytes);
        }
        !is_silent()
    }
}

#[test]
#[ignore = "needs initdb; needs TEST_DATABASE_URL unset"]
fn casting_recovers_from_a_stalled_connection_or_frozen_instance() {
    let database = Database::migrated();
    let (relay, url) = Relay::start(&database)
        .expect("the relay needs the tests' own cluster: unset TEST_DATABASE_URL");
    let server = Server::spawn(Some(database));
    let direct = server.database().to_owned();

    let matter = agenda();
    let revote = json!({ "key": "revote", "value": "once", "basis": "S", "source": "议事规则" });
    let open = Open::ruled(&server, 3, &matter, &[revote]);
    let teller = open.poll.appoints("teller");
    let mut votes: Vec<_> = open
        .voters
        .iter()
        .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
        .collect();
    votes.extend([0, 1].map(|voter| {
        (open.token(&teller, &open.voters[voter]), open.ballot(&open.voters[voter], 1, 2))
    }));

    let open = open.put_away();
    let server = server.restarted_on(&url);
    let open = open.on(&server, 0);
    let cast = |voter: usize| {
        retry_while_busy(|| open.cast(&votes[voter].0, &votes[voter].1, None)).ok(201)
    };
    assert!(
        run_command(&server, &["doctor"])
            .ok()
            .contains("NOTE  database: it is reached without TLS")
    );

    // To PostgreSQL, a stalled connection looks like a frozen instance, and the next connection
    // looks like another instance.
    let cast_through_freeze = |freeze: usize, vote: usize| {
        relay.freezes_at[freeze].store(true, SeqCst);
        cast(vote);
        assert!(!relay.freezes_at[freeze].load(SeqCst), "nothing froze at {freeze}");
    };
    cast_through_freeze(0, 0);

    // All existing connections stall, but new ones work.
    relay.silent_below.store(relay.opened.load(SeqCst), SeqCst);
    cast(1);
    retry_while_busy(|| server.get("/health/ready")).ok(200);

    // A ballot that replaces another is stored with `COPY`, as a batch is.
    cast_through_freeze(1, 3);
    cast_through_freeze(2, 4);
    assert_eq!(open.turnout(), 2);

    // A query that is merely slow is allowed to finish.
    let mut admin = PgConnection::establish(&direct).unwrap();
    let slow = "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM \
        pg_sleep(4.5); RETURN NEW; END'; CREATE TRIGGER slow BEFORE INSERT ON ballots FOR EACH \
        ROW EXECUTE FUNCTION slow()";
    admin.batch_execute(slow).unwrap();
    open.cast(&votes[2].0, &votes[2].1, None).ok(201);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn the_service_is_not_ready_until_a_read_only_database_becomes_writable() {
    let database = Database::migrated();
    let server = Server::spawn(Some(database));
    let login = server.operator().login;
    let set_read_only = |value: &str| {
        let alter = format!("ALTER DATABASE %I SET default_transaction_read_only = {value}");
        let mut admin = PgConnection::establish(server.database()).unwrap();
        admin.batch_execute("SET default_transaction_read_only = off").unwrap();
        admin
            .batch_execute(&format!(
                "DO $$ BEGIN EXECUTE format('{alter}', current_database()); END $$"
            ))
            .unwrap();
    };

    set_read_only("on");
    server.postgres().go_offline();
    server.postgres().go_online();
    retry_while_busy(|| server.get("/api/v1/public/polls")).ok(200);
    server.get("/health/ready").problem(503, "busy");
    server.try_sign_in(&login, PASSWORD).problem(503, "busy");
    let doctor = run_command(&server, &["doctor"]);
    assert!(
        doctor.code == Some(1) && doctor.out.contains("BAD   writing: the database is read-only"),
        "{doctor:?}"
    );

    set_read_only("off");
    retry_while_busy(|| server.get("/health/ready")).ok(200);
    retry_while_busy(|| server.try_sign_in(&login, PASSWORD)).ok(201);
}
