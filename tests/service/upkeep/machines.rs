//! Tests how host problems are reported: moved files, a wrong clock, a full disk, and idle or
//! broken connections.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};

use crate::prelude::*;
use crate::support::wait::HANG_LIMIT;

/// A folder with secrets and a cleanly closed database.
struct Machine(tempfile::TempDir);

impl Machine {
    fn new() -> Self {
        let machine = Self(tempfile::tempdir().unwrap());
        program(&["secrets", "--test", "--out", machine.file("secrets.toml").to_str().unwrap()])
            .ok();
        program(&["migrate", "--database", &machine.database()]).ok();
        machine
    }

    fn file(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn database(&self) -> String {
        format!("sqlite:{}", self.file("a.db").display())
    }

    /// Runs `doctor` and returns its exit code and output.
    fn doctor(&self, more: &[&str]) -> (Option<i32>, String) {
        let database = self.database();
        let secrets = self.file("secrets.toml");
        let all = [
            &["doctor", "--database", &database, "--secrets-file", secrets.to_str().unwrap()],
            more,
        ]
        .concat();
        let printed = program(&all);
        (printed.code, printed.out)
    }

    /// Starts the service with the system clock. `before` is a wrapper command such as `prlimit`.
    fn serve(&self, before: &[&str]) -> Serving {
        let program = [before, &[env!("CARGO_BIN_EXE_yepiao")]].concat();
        let mut command = Command::new(program[0]);
        command.args(&program[1..]).args([
            "--lang",
            "en",
            "serve",
            "--listen",
            "127.0.0.1:0",
            "--database",
            &self.database(),
        ]);
        command.arg("--secrets-file").arg(self.file("secrets.toml"));
        let mut child = command.stdin(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();

        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines().map(Result::unwrap);
        let mut printed = Vec::new();
        let address = loop {
            let line = lines.next().unwrap_or_else(|| panic!("{printed:?}"));
            match line.strip_prefix("listening on http://") {
                Some(address) => break address.to_owned(),
                None => printed.push(line),
            }
        };
        // Keep draining the pipe so that the service never blocks on it.
        std::thread::spawn(move || lines.for_each(drop));
        Serving { child, address, printed: printed.join("\n") }
    }
}

struct Serving {
    child: Child,
    address: String,
    printed: String,
}

impl Serving {
    fn ready(&self) -> String {
        send_raw(
            &self.address,
            "GET /health/ready HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
        )
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Sends a raw request and reads until the server closes the connection.
fn send_raw(address: &str, request: &str) -> String {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(HANG_LIMIT)).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    let mut answer = Vec::new();
    let _ = stream.read_to_end(&mut answer);
    String::from_utf8_lossy(&answer).into_owned()
}

/// The names in a folder.
fn names(folder: &Path) -> Vec<String> {
    let mut names: Vec<String> = std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    names.sort();
    names
}

#[test]
fn a_moved_database_is_not_recreated_and_keeps_its_journal_entries() {
    let machine = Machine::new();
    // Simulate a crash that leaves the newest change only in the WAL.
    let path = machine.file("a.db");
    let mut connection = SqliteConnection::establish(path.to_str().unwrap()).unwrap();
    connection
        .batch_execute(
            "PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0; CREATE TABLE newest (n BIGINT)"
        )
        .unwrap();

    let away = machine.file("away");
    std::fs::create_dir(&away).unwrap();
    for end in ["", "-wal"] {
        std::fs::copy(machine.file(&format!("a.db{end}")), away.join(format!("a.db{end}")))
            .unwrap();
    }
    drop(connection);
    std::fs::remove_file(&path).unwrap();

    let before = names(machine.0.path());
    let (code, printed) = machine.doctor(&[]);
    assert!(
        code == Some(1)
            && printed.contains("BAD   database")
            && printed.contains("no such database"),
        "{printed}"
    );
    let backup = program(&[
        "backup",
        "--database",
        &machine.database(),
        machine.file("copy.db").to_str().unwrap(),
    ]);
    assert!(backup.expect_error().contains("no such database"));
    assert_eq!(names(machine.0.path()), before, "nothing was made");

    // If only the database file was moved, no command may delete its WAL.
    let journal = machine.file("a.db-wal");
    std::fs::copy(away.join("a.db-wal"), &journal).unwrap();
    let bytes = std::fs::read(&journal).unwrap();
    let (_, printed) = machine.doctor(&[]);
    assert!(printed.contains("its newest entries are in"), "{printed}");

    let secrets = machine.file("secrets.toml");
    for command in [
        &["migrate"][..],
        &["serve", "--secrets-file", secrets.to_str().unwrap(), "--listen", "127.0.0.1:0"],
    ] {
        let printed =
            program(&[command, &["--database", &machine.database()]].concat()).expect_error();
        assert!(printed.contains("its newest entries are in"), "{printed}");
    }

    let moved = away.join("a.db");
    let restore =
        || program(&["restore", "--database", &machine.database(), moved.to_str().unwrap()]);
    assert!(restore().expect_error().contains("cannot replace your data"));
    assert_eq!(std::fs::read(&journal).unwrap(), bytes);

    // Restoring works when the database and its WAL were moved together.
    std::fs::remove_file(&journal).unwrap();
    assert!(restore().ok().contains("yepiao admin resume"));
    let mut restored = SqliteConnection::establish(path.to_str().unwrap()).unwrap();
    restored.batch_execute("INSERT INTO newest (n) VALUES (1)").unwrap();
    assert_eq!(names(&away), ["a.db", "a.db-wal"], "the old files stay");
}

#[test]
fn an_implausible_clock_pauses_polls_until_it_is_confirmed() {
    let machine = Machine::new();
    let set_last_seen = |millis: i64| {
        let mut connection =
            SqliteConnection::establish(machine.file("a.db").to_str().unwrap()).unwrap();
        connection
            .batch_execute(&format!(
                "DELETE FROM clock; INSERT INTO clock (id, seen_at) VALUES (1, {millis})"
            ))
            .unwrap();
    };

    // Set the last recorded time to 2001, so that the clock seems to have jumped by decades.
    set_last_seen(1_000_000_000_000);
    let (code, printed) = machine.doctor(&[]);
    assert!(
        code == Some(1) && printed.contains("BAD   clock") && printed.contains("confirm-clock"),
        "{printed}"
    );

    let serving = machine.serve(&[]);
    assert!(serving.printed.contains("the clock may be wrong"), "{}", serving.printed);
    let ready = serving.ready();
    assert!(ready.starts_with("HTTP/1.1 503") && ready.contains("clock_doubted"), "{ready}");

    let secrets = machine.file("secrets.toml");
    let confirm = [
        "admin",
        "confirm-clock",
        "--database",
        &machine.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
    ];
    program(&confirm).ok();
    assert!(serving.ready().starts_with("HTTP/1.1 200"), "{}", serving.ready());
    assert!(machine.doctor(&[]).1.contains("good  clock"));
    drop(serving);

    // A week of downtime is plausible.
    let now =
        std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_millis();
    set_last_seen(i64::try_from(now).unwrap() - 7 * 24 * 3_600_000);
    assert!(machine.serve(&[]).ready().starts_with("HTTP/1.1 200"));
}

#[test]
#[ignore = "needs root"]
fn the_service_and_doctor_report_a_full_disk() {
    let machine = Machine::new();
    let folder = machine.0.path().to_str().unwrap().to_owned();
    let full = format!(
        "cp -a {folder} {folder}.kept && mount -t tmpfs -o size=24m none {folder} && cp -a {folder}.kept/. {folder} && rm -r {folder}.kept && exec \"$@\""
    );
    let within = ["unshare", "--mount", "sh", "-c", &full, "sh"];
    let ready = machine.serve(&within).ready();
    assert!(ready.starts_with("HTTP/1.1 507") && ready.contains("disk_full"), "{ready}");

    let mut doctor = Command::new(within[0]);
    doctor.args(&within[1..]).args([
        env!("CARGO_BIN_EXE_yepiao"),
        "--lang",
        "en",
        "doctor",
        "--database",
        &machine.database(),
    ]);
    let printed = String::from_utf8(doctor.output().unwrap().stdout).unwrap();
    assert!(
        printed.contains("BAD   disk of the database") && printed.contains("free up space in"),
        "{printed}"
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn a_low_open_file_limit_is_raised_or_reported() {
    let machine = Machine::new();
    let serving = machine.serve(&["prlimit", "--nofile=64:1024"]);
    assert!(
        serving.printed.contains("raise LimitNOFILE") && serving.printed.contains("limit=1024"),
        "{}",
        serving.printed
    );
    let _idle: Vec<TcpStream> =
        (0..100).map(|_| TcpStream::connect(&serving.address).unwrap()).collect();
    assert!(serving.ready().starts_with("HTTP/1.1 200"));
}

#[test]
fn doctor_uses_the_services_clock_and_proxy_settings() {
    let machine = Machine::new();
    let (_, printed) =
        machine.doctor(&["--test-clock", "--test-clock-from", "2031-02-03T04:05:06Z"]);
    assert!(printed.contains("good  clock: 2031-02-03T04:05:"), "{printed}");
    let public = ["--public-url", "https://vote.example.cn"];
    assert!(machine.doctor(&public).1.contains("NOTE  proxy: --proxies is 0"));
    assert!(
        !machine.doctor(&[&public[..], &["--proxies", "1"]].concat()).1.contains("NOTE  proxy")
    );
}

fn an_idle_connection_stays_open_longer_than_five_seconds(server: &Server) {
    let mut stream = TcpStream::connect(server.address()).unwrap();
    stream.set_read_timeout(Some(HANG_LIMIT)).unwrap();
    let mut assert_answers = || {
        stream.write_all(b"GET /health/live HTTP/1.1\r\nHost: a\r\n\r\n").unwrap();
        let mut answer = [0; 4096];
        let read = stream.read(&mut answer).unwrap();
        assert!(answer[..read].starts_with(b"HTTP/1.1 200"));
    };

    assert_answers();
    // By default, actix closes a connection after five idle seconds. The test clock does not move
    // that timer.
    std::thread::sleep(Duration::from_millis(6500));
    assert_answers();
}

fn a_head_request_matches_get_but_has_no_body(server: &Server) {
    let head = |path: &str| {
        send_raw(
            server.address(),
            &format!("HEAD {path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"),
        )
    };

    for path in ["/api/v1/public/polls", "/health/ready", "/metrics", "/.well-known/jwks.json"] {
        let answer = head(path);
        assert!(
            answer.starts_with("HTTP/1.1 200") && answer.ends_with("\r\n\r\n"),
            "{path}: {answer}"
        );
        assert!(!answer.contains("content-length: 0"), "{path}: {answer}");
    }
    assert!(head("/api/v1/me").starts_with("HTTP/1.1 401"));
    assert!(head("/api/v1/sessions").starts_with("HTTP/1.1 405"));
}

fn a_truncated_body_returns_400(server: &Server) {
    let head = "HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n";
    let community = server.operator().create_community("湖光小区");
    for path in [
        "/api/v1/sessions",
        "/api/v1/communities",
        &format!("/api/v1/public/communities/{community}/claims"),
    ] {
        let answer =
            send_raw(server.address(), &format!("POST {path} {head}5\r\n{{\"a\":\r\nXX\r\n"));
        assert!(
            answer.starts_with("HTTP/1.1 400") && answer.contains("bad_request"),
            "{path}: {answer}"
        );
    }
}

stories!(
    an_idle_connection_stays_open_longer_than_five_seconds,
    a_head_request_matches_get_but_has_no_body,
    a_truncated_body_returns_400
);

/// The operator may not know that the service is behind a proxy.
#[test]
fn an_unconfigured_proxy_is_logged_once() {
    let server = Server::spawn(None);
    for _ in 0..2 {
        server
            .request("GET", "/health/live")
            .header("X-Forwarded-For", "203.0.113.7")
            .send()
            .ok(200);
    }

    let printed = server.stop_and_read_log();
    assert_eq!(printed.matches("requests come through a proxy").count(), 1, "{printed}");
}
