//! The computer that runs the service: its process, its files and its command line.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use jiff::Timestamp;
use tempfile::TempDir;

use super::failure::Invariant;
use super::plan::{Host, Setting};
use crate::support::cluster::Database;
use crate::support::server::{binary, program};
use crate::support::sqlite::create_sqlite_database;

pub(super) const PUBLIC_URL: &str = "https://vote.example.cn";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Engine {
    Sqlite,
    Postgres,
}

pub(super) struct Machine {
    process: Option<Child>,
    folder: TempDir,
    database: String,
    setting: Setting,
    starts: u32,
    _postgres: Option<Database>,
}

impl Machine {
    pub(super) fn new(setting: Setting, engine: Engine) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let postgres = (engine == Engine::Postgres).then(Database::migrated);
        let database = match &postgres {
            Some(database) => database.url().to_owned(),
            None => create_sqlite_database(folder.path()),
        };

        let machine =
            Self { process: None, folder, database, setting, starts: 0, _postgres: postgres };
        program(&["secrets", "--test", "--out", &machine.locate("secrets.toml")]).ok();
        machine
    }

    fn locate(&self, name: &str) -> String {
        self.folder.path().join(name).to_str().unwrap().to_owned()
    }

    /// Writes a file and returns its path.
    pub(super) fn save(&self, name: &str, bytes: impl AsRef<[u8]>) -> String {
        let path = self.locate(name);
        fs::write(&path, bytes).unwrap();
        path
    }

    /// Prepares a command that opens the service while the clock shows this time.
    fn prepare(&self, arguments: &[&str], clock: Timestamp) -> Command {
        let clock_file = self.save("clock", clock.as_millisecond().to_string());

        let mut command = Command::new(binary());
        command.args(["--lang", "en"]).args(arguments).stdin(Stdio::null());
        command.args(["--database", &self.database]);
        command.args(["--secrets-file", &self.locate("secrets.toml")]);
        command.args(["--test-simulation", &clock_file]);
        command
    }

    /// Starts or restarts the service, and returns its address.
    pub(super) fn start(&mut self, clock: Timestamp) -> String {
        self.stop();
        self.starts += 1;

        let mut command = self.prepare(&["serve", "--listen", "127.0.0.1:0"], clock);
        command.args(["--public-url", PUBLIC_URL, "--test-seed", &self.starts.to_string()]);
        command.args(match (self.setting.host, self.setting.has_sms()) {
            (Host::Server, true) => None,
            (Host::Server, false) => Some("--test-without=sms"),
            (Host::Laptop, true) => Some("--test-without=public-url"),
            (Host::Laptop, false) => Some("--test-without=sms,public-url"),
        });
        for rate in ["--rate-address", "--rate-attempts", "--rate-account"] {
            command.args([rate, "1000000"]);
        }
        command.env("YEPIAO_LOG", "error").stderr(Stdio::piped());
        let process = self.process.insert(command.spawn().unwrap());

        let mut lines =
            BufReader::new(process.stderr.take().unwrap()).lines().map_while(Result::ok);
        let mut output = Vec::new();
        while let Some(line) = lines.next() {
            if let Some(url) = line.strip_prefix("listening on ") {
                std::thread::spawn(|| lines.for_each(|line| super::trace(format_args!("{line}"))));
                return url.to_owned();
            }
            output.push(line);
        }

        Invariant::StaffCanFinish.fail("the service does not start", output.join("\n"))
    }

    fn stop(&mut self) {
        if let Some(mut process) = self.process.take() {
            process.kill().unwrap();
            process.wait().unwrap();
        }
    }

    /// Runs a command that must succeed, and returns its output.
    fn execute(&self, arguments: &[&str], clock: Timestamp) -> String {
        let output = self.prepare(arguments, clock).output().unwrap();

        let errors = String::from_utf8_lossy(&output.stderr);
        Invariant::StaffCanFinish.require(output.status.success(), "a command fails", errors);
        String::from_utf8(output.stdout).unwrap()
    }

    pub(super) fn administer(&self, arguments: &[&str], clock: Timestamp) -> String {
        self.execute(&[&["admin"], arguments, &["--public-url", PUBLIC_URL]].concat(), clock)
    }

    pub(super) fn back_up(&self, clock: Timestamp) {
        // Only one backup is kept, because with a wrong clock an older one could look newer.
        let folder = self.locate("backups");
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir(&folder).unwrap();

        self.execute(&["backup", "--rotate", "--backup-dir", &folder], clock);
    }

    /// Leaves the service stopped.
    pub(super) fn restore(&mut self, clock: Timestamp) {
        self.stop();
        self.execute(&["restore", &self.locate("backups"), "--replace"], clock);
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        self.stop();
    }
}
