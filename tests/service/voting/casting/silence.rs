//! A connection to PostgreSQL falls silent, an instance freezes while it holds a log, the database
//! takes no changes.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener};
use std::os::unix::net::UnixStream;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, PgConnection};
use serde_json::json;

use super::failover::{operate, until_served};
use super::world::Open;
use crate::support::cluster::Database;
use crate::support::server::{PASSWORD, Server};

/// Passes connections on to the cluster's socket. One that has fallen silent stays open at both
/// ends.
#[derive(Default)]
struct Relay {
    opened: AtomicUsize,
    /// The connections with a lower number are silent.
    silent_below: AtomicUsize,
    /// Whether the next connection that carries one of these words falls silent after it.
    freezes_at: [AtomicBool; 3],
}

/// The statement that stores a lone first ballot; the end of a `COPY`, after which the server waits
/// for the next statement; and the beginning of one (NoData, CopyInResponse), after which it waits
/// for rows. Each time the log is locked.
const FREEZES: [&[u8]; 3] = [b"WITH change_0", b"COPY 1\0", b"n\0\0\0\x04G"];

impl Relay {
    /// Returns the URL that leads through it. Its limits are short, so that the test need not wait.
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
                    up.carry(number, &frozen, &client, &server)
                        .then(|| server.shutdown(Shutdown::Both))
                });
                std::thread::spawn(move || {
                    down.carry(number, &frozen_too, &server_too, &client_too)
                        .then(|| client_too.shutdown(Shutdown::Both))
                });
            }
        });
        Some((relay, url))
    }

    /// Returns whether the other end is to learn of the end.
    fn carry(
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
fn a_silent_connection_or_instance_stops_nobody_for_long() {
    let database = Database::migrated();
    let (relay, url) = Relay::start(&database)
        .expect("the relay needs the tests' own cluster: unset TEST_DATABASE_URL");
    let server = Server::of_the_program(Some(database));
    let direct = server.database().to_owned();
    let matter =
        json!([{ "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" }]);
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
    let server = server.serving(&url);
    let open = open.on(&server, 0);
    let cast =
        |voter: usize| until_served(|| open.cast(&votes[voter].0, &votes[voter].1, None)).ok(201);
    assert!(
        operate(&server, &["doctor"]).ok().contains("NOTE  database: it is reached without TLS")
    );

    // To the server, a connection that says no more is an instance that froze, and the next one is
    // another instance.
    let cast_through_freeze = |freeze: usize, vote: usize| {
        relay.freezes_at[freeze].store(true, SeqCst);
        cast(vote);
        assert!(!relay.freezes_at[freeze].load(SeqCst), "nothing froze at {freeze}");
    };
    cast_through_freeze(0, 0);

    // All connections fall silent; new ones work.
    relay.silent_below.store(relay.opened.load(SeqCst), SeqCst);
    cast(1);
    until_served(|| server.get("/health/ready")).ok(200);

    // A ballot that replaces another is stored with `COPY`, as a batch is.
    cast_through_freeze(1, 3);
    cast_through_freeze(2, 4);
    assert_eq!(open.turnout(), 2);

    // An answer that is slow, and comes, is waited for.
    let mut admin = PgConnection::establish(&direct).unwrap();
    let slow = "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM \
        pg_sleep(4.5); RETURN NEW; END'; CREATE TRIGGER slow BEFORE INSERT ON ballots FOR EACH \
        ROW EXECUTE FUNCTION slow()";
    admin.batch_execute(slow).unwrap();
    open.cast(&votes[2].0, &votes[2].1, None).ok(201);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_read_only_database_is_not_ready_and_is_used_again_when_it_takes_changes() {
    let database = Database::migrated();
    let server = Server::of_the_program(Some(database));
    let login = server.operator().login;
    let set = |value: &str| {
        let alter = format!("ALTER DATABASE %I SET default_transaction_read_only = {value}");
        let mut admin = PgConnection::establish(server.database()).unwrap();
        admin.batch_execute("SET default_transaction_read_only = off").unwrap();
        admin
            .batch_execute(&format!(
                "DO $$ BEGIN EXECUTE format('{alter}', current_database()); END $$"
            ))
            .unwrap();
    };
    set("on");
    server.postgres().goes_away();
    server.postgres().comes_back();
    until_served(|| server.get("/api/v1/public/polls")).ok(200);
    server.get("/health/ready").problem(503, "busy");
    server.try_sign_in(&login, PASSWORD).problem(503, "busy");
    let doctor = operate(&server, &["doctor"]);
    assert!(
        doctor.code == Some(1) && doctor.out.contains("BAD   writing: the database is read-only"),
        "{doctor:?}"
    );
    set("off");
    until_served(|| server.get("/health/ready")).ok(200);
    until_served(|| server.try_sign_in(&login, PASSWORD)).ok(201);
}
