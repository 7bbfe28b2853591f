//! Helpers for running the current binary's commands and calling its service.

use std::cell::RefCell;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::stored::{ORIGIN, Stored};

/// The password of every stored account.
pub(crate) const PASSWORD: &str = "four-words-nobody-guesses";

/// Ends a test that hangs. It is far longer than any step takes on a busy machine.
const HANG_SECONDS: u64 = 600;

/// The path of the binary under test, which `YEPIAO_PROGRAM` can override.
fn binary() -> OsString {
    std::env::var_os("YEPIAO_PROGRAM").unwrap_or_else(|| env!("CARGO_BIN_EXE_yepiao").into())
}

/// Builds a command that runs in `folder`, in English, with an empty environment.
pub(crate) fn program(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(binary());
    command
        .current_dir(folder)
        .args(["--lang", "en"])
        .args(arguments)
        .env_clear()
        .stdin(Stdio::null());
    command
}

/// Runs a command, asserts that it succeeds and returns its standard output.
#[track_caller]
pub(crate) fn yepiao(folder: &Path, arguments: &[&str]) -> String {
    let out = program(folder, arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    let said = text(out.stdout);
    let complained = text(out.stderr);
    assert!(out.status.success(), "yepiao {}: {said}{complained}", arguments.join(" "));
    said
}

/// Polls until `look` returns a value.
#[track_caller]
pub(crate) fn waits<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    let begun = Instant::now();
    while begun.elapsed() < Duration::from_secs(HANG_SECONDS) {
        if let Some(found) = look() {
            return found;
        }
        std::thread::sleep(Duration::from_millis(50));
    }
    panic!("{what} did not come in {HANG_SECONDS} seconds");
}

/// A running service. It stops when dropped.
pub(crate) struct Service {
    child: Child,
    url: String,
}

impl Service {
    /// Starts the service with the release's flags and resumes the clock at the snapshot's time.
    pub(crate) fn start(stored: &Stored, flags: &[&str]) -> Self {
        Self::serve(stored, &[&["--test-clock", "--test-clock-from", stored.time], flags].concat())
    }

    /// Starts a laptop's service with a clock that stands at `now` and is watched like a real one.
    /// Its background jobs run only on request.
    pub(crate) fn start_at(stored: &Stored, now: jiff::Timestamp) -> Self {
        fs::write(stored.folder().join("clock"), now.as_millisecond().to_string()).unwrap();

        Self::serve(stored, &[&["--test-simulation", "clock"], LIKE_A_LAPTOP].concat())
    }

    /// Like [`Self::start_at`], with the snapshot's time.
    pub(crate) fn start_paused(stored: &Stored) -> Self {
        Self::start_at(stored, stored.time.parse().unwrap())
    }

    /// Lets time pass on a standing clock, runs the jobs that are due and returns their failures.
    pub(crate) fn try_jobs_after(&self, seconds: i64) -> Value {
        let now = self.now() + jiff::SignedDuration::from_secs(seconds);
        let body = json!({ "now": now.to_string(), "elapsed": true });

        self.post("/api/test-simulation", &body)["failures"].take()
    }

    #[track_caller]
    pub(crate) fn run_jobs_after(&self, seconds: i64) {
        assert_eq!(self.try_jobs_after(seconds), json!([]));
    }

    fn serve(stored: &Stored, flags: &[&str]) -> Self {
        let mut command =
            program(stored.folder(), &["serve", "--listen", "127.0.0.1:0", "--public-url", ORIGIN]);
        command.args(["--database", stored.database(), "--secrets-file", "secrets.toml"]);
        command.args(flags);
        for rate in ["--rate-address", "--rate-attempts", "--rate-account"] {
            command.args([rate, "1000000"]);
        }

        let log = stored.folder().join("service.log");
        let mut child = command.stderr(File::create(&log).unwrap()).spawn().unwrap();
        let url = waits("the service", || {
            let said = fs::read_to_string(&log).unwrap();
            assert!(child.try_wait().unwrap().is_none(), "it did not start: {said}");
            let (_, url) = said.split_once("listening on ")?;
            Some(url.split_once('\n')?.0.to_owned())
        });
        Self { child, url }
    }

    /// Starts `yepiao desktop` without data, and accepts its offer of the backup in `drives`.
    pub(crate) fn restore_on_laptop(folder: &Path) -> Self {
        let mut command = program(folder, &["desktop", "--no-browser", "--port", "0"]);
        command.args(["--folder", "laptop", "--drives", "drives"]);

        let log = folder.join("window.log");
        let window = File::create(&log).unwrap();
        command.stdin(Stdio::piped()).stdout(window.try_clone().unwrap()).stderr(window);
        let mut child = command.spawn().unwrap();
        child.stdin.as_mut().unwrap().write_all(b"\n").unwrap();

        // The first prompt offers the backup, and the second is the main menu's.
        let screen = waits("the menu", || {
            let text = fs::read_to_string(&log).ok()?;
            assert!(child.try_wait().unwrap().is_none(), "the window closed: {text}");
            (text.matches(")> ").count() >= 2).then_some(text)
        });
        assert!(screen.contains("The backup has been restored"), "{screen}");

        let (_, link) = screen.rsplit_once("http://localhost:").unwrap();
        let (port, _) = link.split_once('/').unwrap();
        Self { child, url: format!("http://127.0.0.1:{port}") }
    }

    pub(crate) fn url(&self) -> &str {
        &self.url
    }

    pub(crate) fn send(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> minreq::Response {
        let method = minreq::Method::Custom(method.into());
        let request = minreq::Request::new(method, format!("{}{path}", self.url))
            .with_timeout(HANG_SECONDS)
            .with_body(body);
        headers
            .iter()
            .fold(request, |request, (name, value)| request.with_header(*name, *value))
            .send()
            .unwrap()
    }

    /// Fetches a public resource.
    #[track_caller]
    pub(crate) fn get(&self, path: &str) -> Vec<u8> {
        let answer = self.send("GET", path, &[], b"");
        assert_eq!(
            answer.status_code,
            200,
            "{path}: {}",
            String::from_utf8_lossy(answer.as_bytes())
        );
        answer.into_bytes()
    }

    /// Posts JSON anonymously and returns the JSON response.
    #[track_caller]
    pub(crate) fn post(&self, path: &str, body: &Value) -> Value {
        let answer = self.send(
            "POST",
            path,
            &[("Content-Type", "application/json")],
            body.to_string().as_bytes(),
        );
        let said = String::from_utf8_lossy(answer.as_bytes());
        assert!((200..300).contains(&answer.status_code), "{path}: {said}");
        serde_json::from_str(&said).unwrap_or_default()
    }

    pub(crate) fn now(&self) -> jiff::Timestamp {
        let seen: Value = serde_json::from_slice(&self.get("/api/v1/public/service")).unwrap();
        seen["now"].as_str().unwrap().parse().unwrap()
    }

    /// Advances the test clock.
    pub(crate) fn wait(&self, seconds: i64) {
        self.post("/api/test-clock", &json!({ "seconds": seconds }));
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// A user who signs in again automatically when the session expires.
pub(crate) struct Person<'s> {
    service: &'s Service,
    login: &'s str,
    token: RefCell<String>,
}

impl<'s> Person<'s> {
    pub(crate) fn new(service: &'s Service, login: &'s str) -> Self {
        Self { service, login, token: RefCell::default() }
    }

    fn signs_in(&self) {
        let session = self
            .service
            .post("/api/v1/sessions", &json!({ "login": self.login, "password": PASSWORD }));
        *self.token.borrow_mut() = session["access_token"].as_str().unwrap().to_owned();
    }

    /// A request that may fail.
    pub(crate) fn try_send(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> minreq::Response {
        let once = || {
            let bearer = format!("Bearer {}", self.token.borrow());
            // The service detects a file's type from its content.
            let kind = if body.starts_with(b"{") {
                "application/json"
            } else {
                "application/octet-stream"
            };
            let own = [("Authorization", bearer.as_str()), ("Content-Type", kind)];
            self.service.send(
                method,
                path,
                &[if body.is_empty() { &own[..1] } else { &own }, headers].concat(),
                body,
            )
        };

        let mut answer = once();
        if answer.status_code == 401 {
            self.signs_in();
            answer = once();
        }
        answer
    }

    /// A request that has to succeed.
    #[track_caller]
    pub(crate) fn send(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> minreq::Response {
        let answer = self.try_send(method, path, headers, body);
        let said = String::from_utf8_lossy(answer.as_bytes());
        assert!((200..300).contains(&answer.status_code), "{method} {path}: {said}");
        answer
    }

    /// Sends a `GET` without checking the status. The user must already be signed in.
    pub(crate) fn try_get(&self, path: &str) -> minreq::Response {
        self.service.send(
            "GET",
            path,
            &[("Authorization", &format!("Bearer {}", self.token.borrow()))],
            b"",
        )
    }

    /// Returns the JSON response and its ETag.
    #[track_caller]
    pub(crate) fn request(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> (Value, Option<String>) {
        let answer = self.send(method, path, headers, body);
        let etag = answer.headers.iter().find(|(name, _)| name.eq_ignore_ascii_case("etag"));
        (
            serde_json::from_slice(answer.as_bytes()).unwrap_or_default(),
            etag.map(|(_, etag)| etag.clone()),
        )
    }

    #[track_caller]
    pub(crate) fn download(&self, path: &str) -> Vec<u8> {
        self.send("GET", path, &[], b"").into_bytes()
    }

    #[track_caller]
    pub(crate) fn get(&self, path: &str) -> Value {
        self.request("GET", path, &[], b"").0
    }

    #[track_caller]
    pub(crate) fn post(&self, path: &str, body: &Value) -> Value {
        self.request("POST", path, &[], body.to_string().as_bytes()).0
    }
}

pub(crate) const DAY: i64 = 24 * 3600;
pub(crate) const LIKE_A_LAPTOP: &[&str] = &["--test-without", "sms,public-url"];
