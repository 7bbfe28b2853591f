//! Starts the demo, and drives it through its API.

use std::ffi::OsString;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use minreq::{Method, Request};
#[cfg(unix)]
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};

/// A running demo process.
pub(super) struct Demo {
    pub(super) child: Child,
    /// The demo's standard output so far.
    pub(super) transcript: String,
    /// The demo's base URL.
    pub(super) origin: String,
    /// The printed slip's link. Empty after voting has closed.
    pub(super) link: String,
}

/// The timeout for a hung test. It is far longer than any step takes, even on a busy machine.
pub(super) const HANG_LIMIT: Duration = Duration::from_secs(900);

pub(super) fn yepiao(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en"]).args(arguments).env_clear();
    command
}

pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

/// Sends a request and returns the response's status and body. A null `body` is omitted.
fn answer(request: Request, body: &Value) -> (i32, Value) {
    let request = request.with_timeout(HANG_LIMIT.as_secs());
    let request = if body.is_null() {
        request
    } else {
        request.with_header("Content-Type", "application/json").with_body(body.to_string())
    };
    let answer = request.send().unwrap();
    (answer.status_code.into(), serde_json::from_slice(answer.as_bytes()).unwrap_or_default())
}

impl Demo {
    /// Starts the demo and reads its output until it is ready.
    pub(super) fn start(folder: &Path, more: &[&str]) -> Self {
        let mut command = yepiao(&["demo", "--data", folder.to_str().unwrap()]);
        let mut child =
            command.args(more).stdin(Stdio::null()).stdout(Stdio::piped()).spawn().unwrap();

        let mut transcript = String::new();
        for line in BufReader::new(child.stdout.take().unwrap()).lines() {
            let line = line.unwrap() + "\n";
            transcript.push_str(&line);
            if line.contains("Ctrl-C") {
                break;
            }
        }

        let word = |sought: &str| {
            transcript
                .split_whitespace()
                .find(|word| word.contains(sought))
                .unwrap_or_default()
                .to_owned()
        };
        let link = word("/v/");
        let page = word("/verify");
        let origin =
            page.strip_suffix("/verify").unwrap_or_else(|| panic!("{transcript}")).to_owned();
        Self { child, transcript, origin, link }
    }

    pub(super) fn get(&self, path: &str) -> minreq::Response {
        minreq::get(format!("{}/{path}", self.origin))
            .with_timeout(HANG_LIMIT.as_secs())
            .send()
            .unwrap()
    }

    pub(super) fn json(&self, path: &str) -> Value {
        serde_json::from_slice(self.get(path).as_bytes()).unwrap()
    }

    /// The poll's ID, taken from the printed URL.
    pub(super) fn poll(&self) -> &str {
        self.transcript.split_once("/p/").unwrap().1.split_whitespace().next().unwrap()
    }

    pub(super) fn took_part(&self) -> u64 {
        self.json(&format!(
            "api/v1/public/polls/{}/turnout",
            self.tour("poll")
        ))["turnout"]["took_part"]["people"]
            .as_u64()
            .unwrap()
    }

    pub(super) fn codes(&self) -> Vec<String> {
        let messages = self.json("api/test-outbox");
        let codes = messages
            .as_array()
            .unwrap()
            .iter()
            .filter(|message| message["template"].as_str().unwrap().starts_with("otp_"));
        codes.map(|message| message["text"].as_str().unwrap().to_owned()).collect()
    }

    /// Waits for a newer message than `earlier`, and returns its code.
    pub(super) fn wait_for_code(&self, earlier: Option<&str>) -> String {
        let started = Instant::now();
        loop {
            assert!(started.elapsed() < HANG_LIMIT, "no code came");
            if let Some(text) = self.codes().pop().filter(|text| Some(text.as_str()) != earlier) {
                let code = text.split(|c: char| !c.is_ascii_digit()).find(|part| part.len() == 6);
                return code.unwrap().to_owned();
            }
            std::thread::sleep(Duration::from_millis(50));
        }
    }

    /// Votes with `yepiao vote`, following the demo's instructions.
    pub(super) fn votes(&self, link: &str) {
        let before = self.codes().pop();
        let mut command = yepiao(&["vote", link]);
        let mut voter = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut input = voter.stdin.take().unwrap();
        input.write_all("1 3 5\n1\n2\n3\n".as_bytes()).unwrap();

        let code = self.wait_for_code(before.as_deref());
        let sms = self.json("api/demo/sms");
        assert!(sms["code"] == code && sms["text"].as_str().unwrap().contains(&code), "{sms}");
        input.write_all(format!("{code}\n").as_bytes()).unwrap();
        drop(input);

        let out = voter.wait_with_output().unwrap();
        assert!(out.status.success(), "{}", String::from_utf8_lossy(&out.stderr));
        assert!(String::from_utf8(out.stdout).unwrap().contains("matches the public log"));
    }

    pub(super) fn post(&self, path: &str, body: &Value) -> (i32, Value) {
        answer(minreq::post(format!("{}/{path}", self.origin)), body)
    }

    /// A string field of the tour's state.
    pub(super) fn tour(&self, field: &str) -> String {
        self.json("api/demo/tour")[field].as_str().unwrap().to_owned()
    }

    /// Clicks twice on one of the tour's buttons and waits. Returns the tour's state.
    pub(super) fn job(&self, name: &str) -> Value {
        assert_eq!(self.post(&format!("api/demo/{name}"), &Value::Null).0, 202);
        match minreq::post(format!("{}/api/demo/{name}", self.origin))
            .with_timeout(HANG_LIMIT.as_secs())
            .send()
        {
            Ok(second) => assert_eq!(second.status_code, 202),
            // The first click may already be restarting the service.
            Err(error) => assert_eq!(name, "restart", "{error}"),
        }

        let started = Instant::now();
        loop {
            // Requests fail while the service restarts.
            let asked = minreq::get(format!("{}/api/demo/tour", self.origin))
                .with_timeout(HANG_LIMIT.as_secs())
                .send();
            let tour: Value = asked
                .ok()
                .and_then(|answer| serde_json::from_slice(answer.as_bytes()).ok())
                .unwrap_or_default();
            if tour["busy"] == false {
                return tour;
            }
            assert!(started.elapsed() < HANG_LIMIT, "{name}: {tour}");
            std::thread::sleep(Duration::from_millis(250));
        }
    }

    /// Runs a job and checks that the tour reaches this stage.
    pub(super) fn reaches(&self, name: &str, stage: &str) {
        let tour = self.job(name);
        assert!(tour["stage"] == stage && tour["failed"].is_null(), "{name}: {tour}");
    }

    /// Sends a staff request to a path under the community, and checks that it succeeds.
    pub(super) fn in_community(
        &self,
        login: &str,
        method: Method,
        path: &str,
        body: &Value,
    ) -> Value {
        let (_, session) = self.post("api/demo/sessions", &json!({ "login": login }));
        let bearer = format!("Bearer {}", session["access_token"].as_str().unwrap());
        let community = format!("{}/api/v1/communities/{}", self.origin, self.tour("community"));
        let request = |method, path: &str| {
            Request::new(method, format!("{community}/{path}"))
                .with_header("Authorization", &bearer)
        };

        let poll = request(Method::Get, &format!("polls/{}", self.tour("poll"))).send().unwrap();
        let version = poll
            .headers
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case("etag"))
            .map(|(_, tag)| tag.clone());
        // Roles are versioned separately, and all are still at version 1.
        let version = if path.starts_with("staff/") { Some("\"1\"".to_owned()) } else { version };

        let (status, answer) = answer(
            request(method, path).with_header("If-Match", version.unwrap_or_default()),
            body,
        );
        assert!(status < 300, "{login} {path}: {answer}");
        answer
    }

    /// Like `in_community`, for a path under the poll.
    pub(super) fn in_poll(&self, login: &str, method: Method, path: &str, body: &Value) -> Value {
        self.in_community(login, method, &format!("polls/{}/{path}", self.tour("poll")), body)
    }

    pub(super) fn get_in_poll(&self, login: &str, path: &str) -> Value {
        self.in_poll(login, Method::Get, path, &Value::Null)
    }

    pub(super) fn public(&self, path: &str) -> Value {
        self.json(&format!("api/v1/public/polls/{}/{path}", self.tour("poll")))
    }

    /// The paper ballots in this state, from all pages of the list.
    pub(super) fn papers(&self, state: &str) -> Vec<Value> {
        let mut papers = Vec::new();
        let mut cursor = Some(String::new());
        while let Some(from) = cursor {
            let page = self.get_in_poll("jianpiao2", &format!("papers/list?limit=200{from}"));
            papers
                .extend(items(&page["items"]).iter().filter(|row| row["state"] == state).cloned());
            cursor = page["next"].as_str().map(|next| format!("&cursor={next}"));
        }

        papers
    }

    /// Lists the paper ballots that have not been returned.
    pub(super) fn outstanding(&self) -> Vec<Value> {
        self.papers("handed_over")
    }

    /// Records a returned envelope as a teller, and returns its resulting status.
    pub(super) fn return_envelope(&self, paper: &Value, envelope: &str) -> Value {
        self.in_poll(
            "jianpiao2",
            Method::Post,
            "papers/return",
            &json!({ "serial": paper["serial"], "envelope": envelope }),
        )["fate"]
            .take()
    }

    /// Windows cannot send Ctrl-C to a single process, so the demo is killed.
    #[cfg(windows)]
    pub(super) fn stop(self) {
        drop(self);
    }

    /// Stops the demo as Ctrl-C would.
    #[cfg(unix)]
    pub(super) fn stop(mut self) {
        kill_process(Pid::from_child(&self.child), Signal::INT).unwrap();
        assert!(self.child.wait().unwrap().success(), "a graceful stop");
    }
}

impl Drop for Demo {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The files and output of the demo's first run. The tests share them, because that run casts
/// hundreds of ballots.
pub(super) struct FirstRun {
    pub(super) folder: String,
    pub(super) transcript: String,
    files: Vec<(OsString, Vec<u8>)>,
}

impl FirstRun {
    fn new() -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let folder = temp_dir.path().join("demo");

        let demo = Demo::start(&folder, &["--port", "0"]);
        let transcript = demo.transcript.clone();
        demo.stop();

        let entries = std::fs::read_dir(&folder).unwrap().map(Result::unwrap);
        let files = entries
            .map(|entry| (entry.file_name(), std::fs::read(entry.path()).unwrap()))
            .collect();

        Self { folder: folder.display().to_string(), transcript, files }
    }

    pub(super) fn shared() -> &'static Self {
        static SHARED: LazyLock<FirstRun> = LazyLock::new(FirstRun::new);

        &SHARED
    }

    pub(super) fn copy_to(&self, folder: &Path) {
        std::fs::create_dir_all(folder).unwrap();
        for (name, content) in &self.files {
            std::fs::write(folder.join(name), content).unwrap();
        }
    }

    /// Only one test may resume on the first run's port. All others pass `--listen`.
    pub(super) fn start_copy(&self, folder: &Path, options: &[&str]) -> Demo {
        self.copy_to(folder);

        Demo::start(folder, options)
    }
}

pub(super) const ANY_PORT: &[&str] = &["--listen", "127.0.0.1:0"];

/// Runs a command that must exit with 2, and returns its error message.
pub(super) fn expect_failure(arguments: &[&str]) -> String {
    let out = yepiao(arguments).stdin(Stdio::null()).output().unwrap();
    assert_eq!(out.status.code(), Some(2));
    String::from_utf8(out.stderr).unwrap()
}
