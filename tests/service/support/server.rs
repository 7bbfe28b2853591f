//! A test server, with helpers for sending requests as its users.

use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::{Keys, Rates, Running, Service, Settings, Sms, Time};

use crate::support::cluster::Database;
use crate::support::gateway::GatewayKey;
use crate::support::lock_order;
use crate::support::process::{self, isolated_command, limitable_command};
use crate::support::sqlite::create_sqlite_database;
use crate::support::wait::HANG_LIMIT;

/// A password that meets the password rules.
pub(crate) const PASSWORD: &str = "春天的湖光很好看2020";

/// How the service is run.
enum Runtime {
    /// In this process.
    InProcess {
        running: Option<Running>,
        /// The secret of an operator's invitation that nobody has used yet. It saves opening the
        /// service a second time.
        invitation: Mutex<Option<String>>,
    },
    /// As a child process whose standard error is captured.
    Program {
        child: Child,
        output: Arc<Mutex<String>>,
        reader: Option<std::thread::JoinHandle<()>>,
    },
}

/// A running service with its own database. It stops when dropped.
pub(crate) struct Server {
    runtime: Runtime,
    url: String,
    database: String,
    people: AtomicU32,
    /// The number of seconds by which the clock has been advanced.
    skipped: AtomicU32,
    /// Every requested path, so that tests can check URLs for leaked data.
    asked: Mutex<Vec<String>>,
    folder: Option<TempDir>,
    /// Extra command-line arguments for the child process.
    extra_args: Vec<String>,
    postgres: Option<Database>,
}

/// The bridge to a real-name service.
pub(crate) const REAL_NAMES: &str = "https://id.example.cn/yepiao?reference={reference}";

/// Rate limits that are too high for any test to reach.
const UNLIMITED_RATES: Rates =
    Rates { address: 1_000_000, attempts: 1_000_000, account: 1_000_000 };

/// An HTTP response.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) text: String,
    /// The raw body, for binary downloads.
    pub(crate) bytes: Vec<u8>,
}

impl Answer {
    /// Asserts the status and returns the JSON body.
    #[track_caller]
    pub(crate) fn ok(&self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.text);
        if self.text.is_empty() { Value::Null } else { serde_json::from_str(&self.text).unwrap() }
    }

    /// Asserts the status and error code, and returns the problem details.
    #[track_caller]
    pub(crate) fn problem(&self, status: u16, code: &str) -> Value {
        let body: Value = serde_json::from_str(&self.text)
            .unwrap_or_else(|_| panic!("{} {}", self.status, self.text));
        assert_eq!((self.status, body["code"].as_str()), (status, Some(code)), "{}", self.text);
        assert_eq!(self.header("content-type"), Some("application/problem+json"));
        assert_eq!(body["status"], status);
        body
    }

    /// Asserts status 201 and returns the ID of the new resource.
    #[track_caller]
    pub(crate) fn created(&self) -> String {
        self.ok(201)["id"].as_str().unwrap().to_owned()
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers
            .iter()
            .find(|(known, _)| known.eq_ignore_ascii_case(name))
            .map(|(_, value)| value.as_str())
    }

    #[track_caller]
    pub(crate) fn etag(&self) -> String {
        self.header("etag").expect("an ETag").to_owned()
    }
}

/// A request builder.
pub(crate) struct Request<'s> {
    server: &'s Server,
    method: String,
    path: String,
    headers: Vec<(String, String)>,
    body: Option<Vec<u8>>,
    signer: Option<GatewayKey>,
}

impl Request<'_> {
    /// Signs the request with this key when it is sent.
    pub(crate) fn signed(mut self, key: &GatewayKey) -> Self {
        self.signer = Some(key.clone());
        self
    }

    pub(crate) fn header(mut self, name: &str, value: &str) -> Self {
        self.headers.push((name.to_owned(), value.to_owned()));
        self
    }

    pub(crate) fn json(self, body: &Value) -> Self {
        self.raw("application/json", body.to_string().as_bytes())
    }

    pub(crate) fn raw(mut self, kind: &str, body: &[u8]) -> Self {
        self.body = Some(body.to_vec());
        self.header("Content-Type", kind)
    }

    pub(crate) fn send(self) -> Answer {
        self.try_send().expect("an answer")
    }

    /// Returns `None` if the server does not respond.
    pub(crate) fn try_send(mut self) -> Option<Answer> {
        if let Some(key) = self.signer.take() {
            let seconds = self.server.now().as_second();
            let signature = key.says(seconds, self.body.as_deref().unwrap_or_default());
            self = self.header("Yepiao-Timestamp", &seconds.to_string());
            self = self.header("Yepiao-Key", &key.name).header("Yepiao-Signature", &signature);
        }

        self.server.asked.lock().unwrap().push(self.path.clone());
        // After a HEAD request, minreq waits for `Content-Length` bytes of body until the
        // connection closes.
        if self.method == "HEAD" {
            self = self.header("Connection", "close");
        }

        let method = minreq::Method::Custom(self.method);
        let mut request = minreq::Request::new(method, format!("{}{}", self.server.url, self.path))
            .with_timeout(HANG_LIMIT.as_secs());
        for (name, value) in self.headers {
            request = request.with_header(name, value);
        }
        if let Some(body) = self.body {
            request = request.with_body(body);
        }

        let answer = request.send().ok()?;
        let bytes = answer.as_bytes().to_vec();
        let text = String::from_utf8_lossy(&bytes).into_owned();
        let answer =
            Answer { status: answer.status_code, headers: answer.headers.clone(), text, bytes };
        crate::support::sheets::assert_framed(&self.path, &answer);
        Some(answer)
    }
}

/// A signed-in user.
#[derive(Clone)]
pub(crate) struct Person<'s> {
    server: &'s Server,
    pub(crate) id: String,
    pub(crate) login: String,
    pub(crate) token: String,
    /// The refresh cookie, as it is sent back.
    pub(crate) cookie: String,
}

impl Server {
    /// With `YEPIAO_SPAWN` set, this runs [`binary`], so that a test can be tried on a release.
    pub(crate) fn on_sqlite() -> Self {
        if std::env::var_os("YEPIAO_SPAWN").is_some() {
            return Self::spawn(None);
        }
        Self::with(None, UNLIMITED_RATES)
    }

    pub(crate) fn on_postgres() -> Self {
        Self::with(Some(Database::migrated()), UNLIMITED_RATES)
    }

    pub(crate) fn with(postgres: Option<Database>, rates: Rates) -> Self {
        Self::set_up(postgres, |database| settings(database, rates, None))
    }

    /// Starts a server that uses an SMS gateway.
    pub(crate) fn with_gateway(postgres: Option<Database>, gateway: &str) -> Self {
        Self::set_up(postgres, |database| settings(database, UNLIMITED_RATES, Some(gateway)))
    }

    /// Starts a server that has no public address, but is not a laptop. This needs real secrets.
    pub(crate) fn on_localhost() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let secrets = folder.path().join("secrets.toml");
        program(&["secrets", "--out", secrets.to_str().unwrap()]).ok();

        Self::set_up(None, |database| Settings {
            public_url: "http://localhost".into(),
            keys: Keys::Text(std::fs::read_to_string(secrets).unwrap().into()),
            time: Time::Machine,
            identity_url: None,
            ..settings(database, UNLIMITED_RATES, None)
        })
    }

    fn set_up(postgres: Option<Database>, configure: impl FnOnce(&str) -> Settings) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let database = match &postgres {
            Some(database) => database.url().to_owned(),
            None => create_sqlite_database(folder.path()),
        };

        lock_order::watch();
        let service = open_service(configure(&database));
        let invitation = secret(&service.invite_operator().unwrap());

        let (running, url) = start(service);
        let runtime =
            Runtime::InProcess { running: Some(running), invitation: Mutex::new(Some(invitation)) };
        Self {
            runtime,
            url,
            database,
            people: AtomicU32::new(0),
            skipped: AtomicU32::new(0),
            asked: Mutex::default(),
            folder: Some(folder),
            extra_args: Vec::new(),
            postgres,
        }
    }

    /// Another instance on the same database.
    pub(crate) fn peer(&self) -> Self {
        self.start_peer(settings(&self.database, UNLIMITED_RATES, None))
    }

    /// Starts another instance that uses an SMS gateway.
    pub(crate) fn peer_with_gateway(&self, gateway: &str) -> Self {
        self.start_peer(settings(&self.database, UNLIMITED_RATES, Some(gateway)))
    }

    /// Starts another instance with a different public URL and the same clock.
    pub(crate) fn peer_at(&self, public_url: &str) -> Self {
        let public_url = public_url.to_owned();
        let other = self
            .start_peer(Settings { public_url, ..settings(&self.database, UNLIMITED_RATES, None) });
        other.catch_up(self.skipped.load(Ordering::Relaxed));
        other
    }

    /// Starts another instance without a real-name service.
    pub(crate) fn peer_without_real_names(&self) -> Self {
        self.start_peer(Settings {
            identity_url: None,
            ..settings(&self.database, UNLIMITED_RATES, None)
        })
    }

    /// Starts another instance that uses the system clock, as in production.
    pub(crate) fn peer_with_real_clock(&self) -> Self {
        self.start_peer(Settings {
            time: Time::Machine,
            ..settings(&self.database, UNLIMITED_RATES, None)
        })
    }

    /// Starts another instance with the given cache size.
    pub(crate) fn peer_with_cache(&self, bytes: u64) -> Self {
        self.start_peer_service(
            open_service(settings(&self.database, UNLIMITED_RATES, None)).with_cache_bytes(bytes),
        )
    }

    fn start_peer(&self, settings: Settings) -> Self {
        self.start_peer_service(open_service(settings))
    }

    fn start_peer_service(&self, service: Service) -> Self {
        let (running, url) = start(service);
        let runtime = Runtime::InProcess { running: Some(running), invitation: Mutex::default() };
        let database = self.database.clone();
        // Logins are numbered from 1000 to avoid clashing with the first instance's.
        Self {
            runtime,
            url,
            database,
            people: AtomicU32::new(1000),
            skipped: AtomicU32::new(0),
            asked: Mutex::default(),
            folder: None,
            extra_args: Vec::new(),
            postgres: None,
        }
    }

    /// Runs the binary with trace logging. Uses SQLite unless a database is given.
    pub(crate) fn spawn(postgres: Option<Database>) -> Self {
        Self::spawn_with(postgres, &[])
    }

    /// Runs the binary with extra arguments.
    pub(crate) fn spawn_with(postgres: Option<Database>, extra_args: &[&str]) -> Self {
        Self::spawn_in(tempfile::tempdir().unwrap(), postgres, extra_args)
    }

    fn spawn_in(folder: TempDir, postgres: Option<Database>, extra_args: &[&str]) -> Self {
        let extra_args: Vec<String> =
            extra_args.iter().map(|&argument| argument.to_owned()).collect();
        let secrets = folder.path().join("secrets.toml");
        program(&["secrets", "--test", "--out", secrets.to_str().unwrap()]).ok();
        let database = match &postgres {
            Some(database) => database.url().to_owned(),
            None => create_sqlite_database(folder.path()),
        };

        let (runtime, url) = run(&database, &secrets, &extra_args, 0);
        Self {
            runtime,
            url,
            database,
            people: AtomicU32::new(0),
            skipped: AtomicU32::new(0),
            asked: Mutex::default(),
            folder: Some(folder),
            extra_args,
            postgres,
        }
    }

    /// Returns the process's peak memory use since the previous call, in MiB.
    pub(crate) fn memory(&self) -> u64 {
        let Runtime::Program { child, .. } = &self.runtime else {
            panic!("only the program has memory of its own")
        };
        let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap();
        // Writing 5 resets the peak. See proc(5).
        std::fs::write(format!("/proc/{}/clear_refs", child.id()), "5").unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
        line.split_whitespace().next().unwrap().parse::<u64>().unwrap() / 1024
    }

    /// Returns the CPU time of the threads that are still running.
    pub(crate) fn cpu_time(&self) -> Duration {
        let Runtime::Program { child, .. } = &self.runtime else {
            panic!("only the program has time of its own")
        };
        let threads = std::fs::read_dir(format!("/proc/{}/task", child.id())).unwrap();
        // Linux's sched-stats: the first number is the time spent on the processor, in nanoseconds.
        let of_thread = |thread: std::io::Result<std::fs::DirEntry>| {
            let times = std::fs::read_to_string(thread.unwrap().path().join("schedstat"))
                .unwrap_or_default();
            times.split_whitespace().next().map_or(0, |time| time.parse::<u64>().unwrap())
        };
        Duration::from_nanos(threads.map(of_thread).sum())
    }

    /// Returns the CPU time including finished threads, with a resolution of 10 ms.
    pub(crate) fn total_cpu_time(&self) -> Duration {
        let Runtime::Program { child, .. } = &self.runtime else {
            panic!("only the program has time of its own")
        };
        let stat = std::fs::read_to_string(format!("/proc/{}/stat", child.id())).unwrap();
        // Linux's proc(5): utime and stime.
        Duration::from_millis(
            stat.split(' ').skip(13).take(2).map(|ticks| 10 * ticks.parse::<u64>().unwrap()).sum(),
        )
    }

    /// Starts a second process with the same database, secrets and clock.
    pub(crate) fn spawn_peer(&self) -> Self {
        let skipped = self.skipped.load(Ordering::Relaxed);
        let (runtime, url) =
            run(&self.database, &self.folder().join("secrets.toml"), &self.extra_args, skipped);
        let database = self.database.clone();
        let extra_args = self.extra_args.clone();
        Self {
            runtime,
            url,
            database,
            people: AtomicU32::new(1000),
            skipped: skipped.into(),
            asked: Mutex::default(),
            folder: None,
            extra_args,
            postgres: None,
        }
    }

    /// Ends the program at once, as a power cut would.
    pub(crate) fn kill(&self) {
        let Runtime::Program { child, .. } = &self.runtime else {
            panic!("only the program can be killed")
        };
        process::kill(child);
    }

    /// Simulates a full disk by limiting file sizes to `at` bytes. `None` lifts the limit.
    pub(crate) fn full_disk(&self, at: Option<u64>) {
        let Runtime::Program { child, .. } = &self.runtime else {
            panic!("only the program has limits of its own")
        };
        let most = at.map_or("unlimited".to_owned(), |bytes| bytes.to_string());
        // Only the soft limit, which can be lifted.
        let arguments = ["--pid".to_owned(), child.id().to_string(), format!("--fsize={most}:")];
        assert!(Command::new("prlimit").args(arguments).status().unwrap().success());
    }

    /// Restarts the program with the time that it had. Use this if a step may be due: the service
    /// refuses steps while its clock is behind the poll's last step, and waits a minute before it
    /// tries a count again.
    pub(crate) fn resumed(self) -> Self {
        let database = self.database.clone();
        let skipped = self.skipped.load(Ordering::Relaxed);

        self.restart(&database, skipped)
    }

    /// Restarts the process on the same database, discarding any skipped time.
    pub(crate) fn restarted(self) -> Self {
        let database = self.database.clone();
        self.restarted_on(&database)
    }

    /// Restarts the process with different extra arguments.
    pub(crate) fn restarted_with(mut self, extra_args: &[&str]) -> Self {
        self.extra_args = extra_args.iter().map(|&argument| argument.to_owned()).collect();
        self.restarted()
    }

    /// Restarts the process on another database.
    pub(crate) fn restarted_on(self, database: &str) -> Self {
        self.restart(database, 0)
    }

    /// Restarts the process with the machine's clock and the default rate limits.
    pub(crate) fn restarted_as_in_production(mut self, extra_args: &[&str]) -> Self {
        self.end_program();
        let secrets = self.folder().join("secrets.toml");
        let mut command = build_serve_command(&self.database, &secrets);
        (self.runtime, self.url) = launch(command.args(extra_args));
        self
    }

    fn end_program(&mut self) {
        if let Runtime::Program { child, .. } = &mut self.runtime {
            let _ = child.kill();
            child.wait().unwrap();
        }
    }

    fn restart(mut self, database: &str, skipped: u32) -> Self {
        self.end_program();
        let (runtime, url) =
            run(database, &self.folder().join("secrets.toml"), &self.extra_args, skipped);
        self.skipped = skipped.into();
        self.runtime = runtime;
        self.url = url;
        self.database = database.to_owned();
        self
    }

    /// Sends SIGTERM without waiting for the process to exit.
    pub(crate) fn request_stop(&self) {
        let Runtime::Program { child, .. } = &self.runtime else {
            panic!("only the program can be told")
        };
        process::request_stop(child);
    }

    /// The listening address, as `HOST:PORT`.
    pub(crate) fn address(&self) -> &str {
        self.url.strip_prefix("http://").unwrap()
    }

    /// Stops the process gracefully and returns its standard error.
    pub(crate) fn stop_and_read_log(self) -> String {
        self.request_stop();
        self.ended()
    }

    /// Waits for the process to exit and returns its standard error.
    pub(crate) fn ended(mut self) -> String {
        let Runtime::Program { child, output, reader } = &mut self.runtime else {
            panic!("only the program says something")
        };
        process::wait_for_stop(child);
        reader.take().unwrap().join().unwrap();
        remove_durations(&output.lock().unwrap())
    }

    /// Every path that has been requested.
    pub(crate) fn asked(&self) -> Vec<String> {
        self.asked.lock().unwrap().clone()
    }

    /// The server's base URL.
    pub(crate) fn url(&self) -> &str {
        &self.url
    }

    /// The server's data folder.
    pub(crate) fn folder(&self) -> &Path {
        self.folder.as_ref().unwrap().path()
    }

    /// The database URL, for direct access.
    pub(crate) fn database(&self) -> &str {
        &self.database
    }

    /// Returns the raw contents of the SQLite files, as someone who stole the disk would see them.
    /// Returns `None` on PostgreSQL.
    pub(crate) fn database_bytes(&self) -> Option<Vec<u8>> {
        let path = self.database.strip_prefix("sqlite:")?;
        // The log comes first, or a checkpoint between the two reads could hide its pages. It may
        // not exist.
        let mut bytes = std::fs::read(format!("{path}-wal")).unwrap_or_default();
        bytes.extend(std::fs::read(path).unwrap());
        Some(bytes)
    }

    /// Like [`Self::database_bytes`], as text.
    pub(crate) fn raw_database(&self) -> Option<String> {
        Some(String::from_utf8_lossy(&self.database_bytes()?).into_owned())
    }

    /// The PostgreSQL database, for simulating outages.
    pub(crate) fn postgres(&self) -> &Database {
        self.postgres.as_ref().unwrap()
    }

    pub(crate) fn request(&self, method: &str, path: &str) -> Request<'_> {
        Request {
            server: self,
            method: method.into(),
            path: path.into(),
            headers: Vec::new(),
            body: None,
            signer: None,
        }
    }

    pub(crate) fn get(&self, path: &str) -> Answer {
        self.request("GET", path).send()
    }

    pub(crate) fn post(&self, path: &str, body: &Value) -> Answer {
        self.request("POST", path).json(body).send()
    }

    /// Runs the binary with a watched clock that stands still. Jobs run only when the clock is moved
    /// or [`Self::run_jobs`] is called.
    pub(crate) fn simulated(extra_args: &[&str]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let clock = folder.path().join("clock");
        let start: jiff::Timestamp = START_TIME.parse().unwrap();
        std::fs::write(&clock, start.as_millisecond().to_string()).unwrap();

        // Even a brief start with timers would leave the database in an unpredictable state.
        let arguments = [extra_args, &["--test-simulation", clock.to_str().unwrap()]].concat();
        let server = Self::spawn_in(folder, None, &arguments);
        server.run_jobs();
        server
    }

    /// Restarts the process as a [simulated](Self::simulated) one, with its clock at this time.
    pub(crate) fn restarted_at(mut self, now: jiff::Timestamp) -> Self {
        let file = self.folder().join("clock");
        std::fs::write(&file, now.as_millisecond().to_string()).unwrap();
        if !is_simulated(&self.extra_args) {
            self.extra_args.extend(["--test-simulation".to_owned(), file.display().to_string()]);
        }

        let server = self.resumed();
        server.run_jobs();
        server
    }

    /// Runs a command on a simulated server's database, at this time.
    pub(crate) fn command_at(&self, now: jiff::Timestamp, arguments: &[&str]) -> CommandOutput {
        let [clock, secrets] =
            ["clock", "secrets.toml"].map(|name| self.folder().join(name).display().to_string());
        std::fs::write(&clock, now.as_millisecond().to_string()).unwrap();

        let options =
            ["--database", &self.database, "--secrets-file", &secrets, "--test-simulation", &clock];
        program(&[arguments, &options].concat())
    }

    /// Makes a simulated clock jump.
    #[track_caller]
    pub(crate) fn set_clock(&self, now: jiff::Timestamp) {
        self.simulate(&json!({ "now": now.to_string() }));
    }

    #[track_caller]
    pub(crate) fn run_jobs(&self) {
        self.simulate(&json!({}));
    }

    /// A simulated server has no timers, so a test that waits for a job has to run it.
    #[track_caller]
    pub(crate) fn run_jobs_if_simulated(&self) {
        if is_simulated(&self.extra_args) {
            self.run_jobs();
        }
    }

    /// Moves a simulated clock on by a second. Acts of the same instant would be listed in the
    /// order of their random ids.
    pub(crate) fn tick_if_simulated(&self) {
        if is_simulated(&self.extra_args) {
            self.wait(1);
        }
    }

    #[track_caller]
    fn simulate(&self, step: &Value) {
        assert_eq!(self.post("/api/test-simulation", step).ok(200)["failures"], json!([]));
    }

    /// Advances the test clock.
    pub(crate) fn wait(&self, seconds: u32) {
        if is_simulated(&self.extra_args) {
            let now = self.now() + Duration::from_secs(seconds.into());
            self.simulate(&json!({ "now": now.to_string(), "elapsed": true }));
        } else {
            self.post("/api/test-clock", &json!({ "seconds": seconds })).ok(204);
        }
        self.skipped.fetch_add(seconds, Ordering::Relaxed);
    }

    /// Advances the clock until `total` seconds have been skipped.
    pub(crate) fn catch_up(&self, total: u32) {
        // One request moves the clock by 49 days at most.
        const LONGEST_STEP: u32 = 40 * 86_400;

        while let missing @ 1.. = total.saturating_sub(self.skipped.load(Ordering::Relaxed)) {
            self.wait(missing.min(LONGEST_STEP));
        }
    }

    /// The current time on the service's clock.
    pub(crate) fn now(&self) -> jiff::Timestamp {
        self.get("/health/live")
            .header("yepiao-test-clock")
            .expect("a clock that can be set")
            .parse()
            .unwrap()
    }

    /// Advances the clock to this hour, China time.
    pub(crate) fn wait_until(&self, hour: i64) {
        let of_day = (self.now().as_second() + 8 * 3600).rem_euclid(86_400);
        let wait = (hour * 3600 - of_day).rem_euclid(86_400);
        self.wait(u32::try_from(wait).unwrap());
    }

    /// Returns the secret of an unused operator invitation.
    fn operator_secret(&self) -> String {
        if let Runtime::InProcess { invitation, .. } = &self.runtime
            && let Some(secret) = invitation.lock().unwrap().take()
        {
            return secret;
        }

        if matches!(self.runtime, Runtime::Program { .. }) {
            let secrets = self.folder().join("secrets.toml");
            let secrets = secrets.to_str().unwrap();
            let arguments = [
                "admin",
                "invite",
                "--role",
                "operator",
                "--database",
                &self.database,
                "--secrets-file",
                secrets,
                "--public-url",
            ];
            let output =
                program(&[arguments.as_slice(), &["https://vote.example.cn"]].concat()).ok();
            return secret(output.trim());
        }
        secret(
            &open_service(settings(&self.database, UNLIMITED_RATES, None))
                .invite_operator()
                .unwrap(),
        )
    }

    /// An operator who is signed in.
    pub(crate) fn operator(&self) -> Person<'_> {
        self.accept_invitation(&self.operator_secret())
    }

    /// Accepts an invitation with a new account and signs in.
    pub(crate) fn accept_invitation(&self, secret: &str) -> Person<'_> {
        self.accept_invitation_as(secret, "高志强")
    }

    #[track_caller]
    pub(crate) fn accept_invitation_as(&self, secret: &str, name: &str) -> Person<'_> {
        let login = format!("person-{}", self.people.fetch_add(1, Ordering::Relaxed));
        let body = json!({
            "secret": secret,
            "login": login,
            "name": name,
            "phone": "13804312345",
            "password": PASSWORD
        });
        self.post("/api/v1/invitations/accept", &body).ok(201);
        self.sign_in(&login, PASSWORD)
    }

    #[track_caller]
    pub(crate) fn sign_in(&self, login: &str, password: &str) -> Person<'_> {
        let answer = self.try_sign_in(login, password);
        self.person(login, &answer)
    }

    pub(crate) fn try_sign_in(&self, login: &str, password: &str) -> Answer {
        self.post("/api/v1/sessions", &json!({ "login": login, "password": password }))
    }

    #[track_caller]
    fn person(&self, login: &str, answer: &Answer) -> Person<'_> {
        let body = answer.ok(201);
        let cookie =
            answer.header("set-cookie").expect("a cookie").split(';').next().unwrap().to_owned();
        Person {
            server: self,
            id: body["account"].as_str().unwrap().into(),
            login: login.into(),
            token: body["access_token"].as_str().unwrap().into(),
            cookie,
        }
    }

    /// Refreshes a session with its cookie.
    pub(crate) fn refresh(&self, cookie: &str) -> Answer {
        self.request("POST", "/api/v1/sessions/refresh")
            .header("Cookie", cookie)
            .header("Yepiao-Session", "refresh")
            .send()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        match &mut self.runtime {
            Runtime::InProcess { running, .. } => {
                let stopped = running.take().map(Running::stop);
                if !std::thread::panicking() {
                    stopped.unwrap().unwrap();
                    lock_order::assert_no_violations();
                }
            }
            Runtime::Program { child, .. } => {
                let _ = child.kill();
                let _ = child.wait();
            }
        }
    }
}

/// The start time of every test. It is a working day in a year with known holidays, so results do
/// not depend on today's date.
const START_TIME: &str = "2026-03-02T01:00:00Z";

fn system_time_ms() -> i64 {
    i64::try_from(
        std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_millis(),
    )
    .unwrap()
}

/// The initial offset of the test clock in milliseconds. It is computed once, so that parallel and
/// restarted instances agree on the time.
fn clock_offset_ms() -> i64 {
    static AHEAD: std::sync::OnceLock<i64> = std::sync::OnceLock::new();
    *AHEAD.get_or_init(|| {
        START_TIME.parse::<jiff::Timestamp>().unwrap().as_millisecond() - system_time_ms()
    })
}

/// The time on a test clock that has not been advanced.
pub(crate) fn unset_clock() -> jiff::Timestamp {
    jiff::Timestamp::from_millisecond(system_time_ms() + clock_offset_ms()).unwrap()
}

fn settings(database: &str, rates: Rates, gateway: Option<&str>) -> Settings {
    Settings {
        database: database.into(),
        connections: 6,
        public_url: "https://vote.example.cn".into(),
        keys: Keys::Demo,
        time: Time::Movable(clock_offset_ms()),
        holidays: None,
        proxies: 0,
        rates,
        sms: Sms { url: gateway.map(str::to_owned), ..Sms::default() },
        identity_url: Some(REAL_NAMES.into()),
        workers: 1,
        signals: false,
    }
}

fn open_service(settings: Settings) -> Service {
    Service::open(settings, Replication::Unknown, yepiao::pages::PAGES).unwrap()
}

fn start(mut service: Service) -> (Running, String) {
    service.program = env!("CARGO_BIN_EXE_yepiao").into();
    let running = service.start("127.0.0.1:0", yepiao_api::ROUTES).unwrap();
    let url = format!("http://{}", running.address());
    (running, url)
}

fn is_simulated(extra_args: &[String]) -> bool {
    extra_args.iter().any(|argument| argument == "--test-simulation")
}

fn build_serve_command(database: &str, secrets: &Path) -> Command {
    // `Server::full_disk` limits the size of its files.
    let mut command = limitable_command(binary());
    command.args(["--lang", "en", "serve", "--listen", "127.0.0.1:0", "--log-format", "json"]);
    command
        .args(["--public-url", "https://vote.example.cn", "--database", database, "--secrets-file"])
        .arg(secrets);
    command
}

fn run(database: &str, secrets: &Path, extra_args: &[String], skipped: u32) -> (Runtime, String) {
    let mut command = build_serve_command(database, secrets);
    // Log everything, unless `extra_args` sets another level.
    command.env("YEPIAO_LOG", "trace");
    if !is_simulated(extra_args) {
        let now = unset_clock() + Duration::from_secs(skipped.into());
        command.args(["--test-clock", "--test-clock-from", &now.to_string()]);
    }
    for rate in ["--rate-address", "--rate-attempts", "--rate-account"] {
        if !extra_args.iter().any(|argument| argument == rate) {
            command.args([rate, "1000000"]);
        }
    }
    launch(command.args(extra_args))
}

fn launch(command: &mut Command) -> (Runtime, String) {
    let mut child = command.stdin(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
    let output = Arc::new(Mutex::new(String::new()));
    let mut url = None;
    for line in lines.by_ref() {
        let line = line.unwrap();
        if let Some(found) = line.strip_prefix("listening on ") {
            url = Some(found.to_owned());
            break;
        }
        output.lock().unwrap().push_str(&(line + "\n"));
    }

    let captured = output.clone();
    let reader = std::thread::spawn(move || {
        for line in lines.map_while(Result::ok) {
            captured.lock().unwrap().push_str(&(line + "\n"));
        }
    });

    let url = url.unwrap_or_else(|| panic!("it did not start: {}", output.lock().unwrap()));
    (Runtime::Program { child, output, reader: Some(reader) }, url)
}

/// A command's exit code and output.
#[derive(Debug)]
pub(crate) struct CommandOutput {
    pub(crate) code: Option<i32>,
    pub(crate) out: String,
    pub(crate) err: String,
}

impl CommandOutput {
    /// Asserts that the command succeeded and returns its standard output.
    #[track_caller]
    pub(crate) fn ok(&self) -> String {
        assert_eq!(self.code, Some(0), "{self:?}");
        self.out.clone()
    }

    /// Asserts exit code 2 and returns the standard error.
    #[track_caller]
    pub(crate) fn expect_error(&self) -> String {
        assert_eq!(self.code, Some(2), "{self:?}");
        self.err.clone()
    }
}

/// The path of the binary under test, which `YEPIAO_PROGRAM` can override.
pub(crate) fn binary() -> std::ffi::OsString {
    std::env::var_os("YEPIAO_PROGRAM").unwrap_or_else(|| env!("CARGO_BIN_EXE_yepiao").into())
}

/// Runs the binary in English with an empty environment.
pub(crate) fn program(arguments: &[&str]) -> CommandOutput {
    let mut command = isolated_command(binary());
    let out = command.args(["--lang", "en"]).args(arguments).stdin(Stdio::null()).output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    CommandOutput { code: out.status.code(), out: text(out.stdout), err: text(out.stderr) }
}

/// Extracts the secret from an invitation link.
#[track_caller]
pub(crate) fn secret(link: &str) -> String {
    let (page, secret) = link.split_once('#').expect("a link with a secret");
    assert!(matches!(page, "https://vote.example.cn/invite" | "http://localhost/invite"), "{page}");
    secret.to_owned()
}

impl<'s> Person<'s> {
    pub(crate) fn request(&self, method: &str, path: &str) -> Request<'s> {
        self.server.request(method, path).header("Authorization", &format!("Bearer {}", self.token))
    }

    pub(crate) fn get(&self, path: &str) -> Answer {
        self.request("GET", path).send()
    }

    pub(crate) fn post(&self, path: &str, body: &Value) -> Answer {
        self.request("POST", path).json(body).send()
    }

    pub(crate) fn put(&self, path: &str, etag: &str, body: &Value) -> Answer {
        self.request("PUT", path).header("If-Match", etag).json(body).send()
    }

    /// Creates a community and returns its ID.
    pub(crate) fn create_community(&self, name: &str) -> String {
        self.create_community_with_rules(name, "jilin")
    }

    /// Creates a community with the given rule set.
    pub(crate) fn create_community_with_rules(&self, name: &str, rules: &str) -> String {
        let body = json!({ "name": name, "address": "长春市朝阳区湖光路", "rules": rules });
        self.post("/api/v1/communities", &body).created()
    }

    /// Uploads a roll file and returns the path of the import.
    #[track_caller]
    pub(crate) fn upload_roll(&self, community: &str, file: &[u8]) -> String {
        let path = format!("/api/v1/communities/{community}/roll/imports");
        let answer = self.request("POST", &path).raw("application/octet-stream", file).send();
        format!("{path}/{}", answer.ok(201)["id"].as_str().unwrap())
    }

    /// Imports a roll file that needs no review and returns the new roll version.
    #[track_caller]
    pub(crate) fn import_roll(&self, community: &str, file: &[u8]) -> Value {
        let import = self.upload_roll(community, file);
        let taken = self
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(&json!({ "most_removed": 10 }))
            .send();
        assert!(matches!(taken.status, 200 | 201), "{}", taken.text);
        serde_json::from_str::<Value>(&taken.text).unwrap()["version"].clone()
    }

    /// Like [`Self::import_roll`], but returns only the version's ID.
    #[track_caller]
    pub(crate) fn import_version(&self, community: &str, file: &str) -> String {
        self.import_roll(community, file.as_bytes())["id"].as_str().unwrap().to_owned()
    }

    /// Posts to all paths concurrently with version 1 and asserts that exactly one succeeds.
    /// Removes that path from `waiting` and returns its response body.
    #[track_caller]
    pub(crate) fn race_posts(
        &self,
        waiting: &mut Vec<String>,
        body: &Value,
        done: u16,
        status: u16,
        code: &str,
    ) -> Value {
        let answers: Vec<Answer> = std::thread::scope(|scope| {
            let sent = waiting
                .iter()
                .map(|path| self.request("POST", path).header("If-Match", "\"1\"").json(body));
            let all: Vec<_> = sent.map(|request| scope.spawn(|| request.send())).collect();
            all.into_iter().map(|one| one.join().unwrap()).collect()
        });

        let first = answers.iter().position(|answer| answer.status == done).expect("one is done");
        for (_, other) in answers.iter().enumerate().filter(|(position, _)| *position != first) {
            other.problem(status, code);
        }
        waiting.remove(first);
        answers[first].ok(done)
    }

    /// Creates an invitation for a role and returns its secret.
    #[track_caller]
    pub(crate) fn invite(&self, community: &str, role: &str) -> String {
        let answer = self.post(
            &format!("/api/v1/communities/{community}/invitations"),
            &json!({ "role": role }),
        );
        secret(answer.ok(201)["link"].as_str().unwrap())
    }

    /// Creates a signed-in user with the given role.
    #[track_caller]
    pub(crate) fn add_staff(&self, community: &str, role: &str) -> Person<'s> {
        let secret = self.invite(community, role);
        self.server.accept_invitation(&secret)
    }
}

/// Tests search the log for areas and codes, which a request's duration could match by chance.
fn remove_durations(log: &str) -> String {
    let mut parts = log.split(r#""took_us":"#);
    let start = parts.next().unwrap_or_default().to_owned();

    parts.fold(start, |text, part| {
        text + r#""took_us":0"# + part.trim_start_matches(|c: char| c.is_ascii_digit())
    })
}

#[test]
fn durations_are_removed_from_the_log() {
    let log = r#"{"took_us":80004,"area":8000} {"took_us":7}"#;

    assert_eq!(remove_durations(log), r#"{"took_us":0,"area":8000} {"took_us":0}"#);
}
