//! From an empty folder to the first account, with real secrets.

use std::fs;
use std::io::{BufRead as _, BufReader, PipeReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use tempfile::tempdir;

use crate::prelude::*;
use crate::support::assertions::assert_private;
use crate::support::server::{CommandOutput, binary};

const SERVE: [&str; 3] = ["serve", "--listen", "127.0.0.1:0"];
const INVITE: [&str; 4] = ["admin", "invite", "--role", "operator"];

fn yepiao(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(binary());
    command.args(arguments).current_dir(folder).env_clear().env("YEPIAO_LANG", "en");
    command
}

fn run(folder: &Path, arguments: &[&str]) -> CommandOutput {
    let output = yepiao(folder, arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();

    CommandOutput { code: output.status.code(), out: text(output.stdout), err: text(output.stderr) }
}

/// A process that is killed when it is dropped.
struct Process {
    child: Child,
    output: BufReader<PipeReader>,
    /// The output that has been read so far.
    log: String,
}

impl Process {
    fn spawn(mut command: Command) -> Self {
        let (reader, writer) = std::io::pipe().unwrap();
        command.stdin(Stdio::piped()).stdout(writer.try_clone().unwrap()).stderr(writer);

        Self { child: command.spawn().unwrap(), output: BufReader::new(reader), log: String::new() }
    }

    fn serve(folder: &Path, options: &[&str]) -> Self {
        Self::spawn(yepiao(folder, &[&SERVE, options].concat()))
    }

    /// Returns the next line that contains `text`, or `None` if the process ends first.
    fn find_line(&mut self, text: &str) -> Option<String> {
        for line in (&mut self.output).lines() {
            let line = line.unwrap();
            self.log.push_str(&format!("{line}\n"));
            if line.contains(text) {
                return Some(line.trim().to_owned());
            }
        }
        None
    }

    #[track_caller]
    fn wait_for_line(&mut self, text: &str) -> String {
        self.find_line(text).unwrap_or_else(|| panic!("no {text:?} in:\n{}", self.log))
    }

    fn wait_for_port(&mut self) -> u16 {
        self.wait_for_line("listening on http").rsplit(':').next().unwrap().parse().unwrap()
    }

    /// Asserts that the service does not start, and returns its explanation.
    #[track_caller]
    fn refusal(mut self) -> String {
        assert_eq!(self.find_line("listening on http"), None);
        assert_eq!(self.child.wait().unwrap().code(), Some(2));
        self.log.clone()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn post(port: u16, path: &str, body: &Value) -> u16 {
    let request = minreq::post(format!("http://127.0.0.1:{port}/api/v1/{path}"))
        .with_header("Content-Type", "application/json")
        .with_body(body.to_string());

    request.send().unwrap().status_code
}

/// Checks that the link leads to this port, and returns the status of accepting it.
#[track_caller]
fn accept(port: u16, link: &str, login: &str) -> u16 {
    let (page, secret) = link.trim().split_once('#').unwrap();
    assert_eq!(page, format!("http://localhost:{port}/invite"));

    let body = json!({ "secret": secret, "login": login, "name": "王立", "password": PASSWORD });
    post(port, "invitations/accept", &body)
}

fn needs_first_account(port: u16) -> bool {
    let response = minreq::get(format!("http://127.0.0.1:{port}/api/v1/public/service")).send();
    let info: Value = serde_json::from_slice(response.unwrap().as_bytes()).unwrap();

    info["needs_first_account"].as_bool().unwrap()
}

#[test]
fn an_empty_folder_becomes_a_private_installation_that_survives_a_restart() {
    // The logged command has to quote this name.
    let folder = tempfile::Builder::new().prefix("王's vote").tempdir().unwrap();
    let folder = folder.path();
    let mut service = Process::serve(folder, &[]);
    let port = service.wait_for_port();
    let command = service.wait_for_line("admin invite");

    assert!(service.log.contains("Keep a copy"), "{}", service.log);
    assert_eq!(service.log.matches("migration").count(), 1, "{}", service.log);
    for name in ["secrets.toml", "yepiao.db", "yepiao.db-wal"] {
        assert_private(&folder.join(name));
    }
    let report = run(folder, &["doctor"]).out;
    assert!(report.contains("secrets: for production"), "{report}");
    assert!(report.contains(&format!("http://localhost:{port}")), "{report}");
    assert!(needs_first_account(port));

    let elsewhere = tempdir().unwrap();
    let output = Command::new("sh").args(["-c", &command]).current_dir(&elsewhere).output();
    let link = String::from_utf8(output.unwrap().stdout).unwrap();
    assert_eq!(accept(port, &link, "wangli"), 201);
    assert!(!needs_first_account(port));

    service.child.kill().unwrap();
    assert_eq!(service.find_line("/invite#"), None);
    assert!(!service.log.contains("/invite#"), "{}", service.log);

    let secrets = fs::read(folder.join("secrets.toml")).unwrap();
    let mut service = Process::serve(folder, &[]);
    let port = service.wait_for_port();
    assert_eq!(post(port, "sessions", &json!({ "login": "wangli", "password": PASSWORD })), 201);
    assert_eq!(fs::read(folder.join("secrets.toml")).unwrap(), secrets);

    let link = run(folder, &["admin", "reset-password", "wangli"]).ok();
    assert!(link.starts_with(&format!("http://localhost:{port}/")), "{link}");

    service.child.kill().unwrap();
    assert_eq!(service.find_line("no accounts yet"), None);
}

// Other systems have a `script` with different options.
#[cfg(target_os = "linux")]
#[test]
fn the_first_start_prints_a_single_use_link_in_the_terminal() {
    use std::io::Write as _;

    let folder = tempdir().unwrap();
    let line = format!("exec \"$PROGRAM\" --lang en {}", SERVE.join(" "));
    let mut command = Command::new("script");
    command.args(["--quiet", "--command", &line, "/dev/null"]);
    command.current_dir(&folder).env_clear().env("PROGRAM", binary());

    let mut terminal = Process::spawn(command);
    let port = terminal.wait_for_port();
    let link = terminal.wait_for_line("invite");

    assert_eq!(accept(port, &link, "first"), 201);
    assert_eq!(accept(port, &link, "second"), 410);

    // Ctrl-C.
    terminal.child.stdin.as_mut().unwrap().write_all(b"\x03").unwrap();
    terminal.child.wait().unwrap();
}

#[test]
fn simultaneous_starts_share_one_set_of_secrets() {
    let folder = tempdir().unwrap();
    let mut services = [(); 3].map(|()| Process::serve(folder.path(), &[]));
    for service in &mut services {
        service.wait_for_port();
    }

    let creators = services.iter().filter(|service| service.log.contains("Created new secrets"));
    assert_eq!(creators.count(), 1);
}

#[test]
fn no_secrets_are_created_where_data_exists() {
    for (file, explanation) in [("yepiao.db", "no secrets"), ("yepiao.db-wal", "keep that")] {
        let folder = tempdir().unwrap();
        fs::write(folder.path().join(file), "data").unwrap();

        let refusal = Process::serve(folder.path(), &[]).refusal();

        assert!(refusal.contains(explanation), "{refusal}");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
    }
}

#[test]
fn nothing_is_created_if_a_configured_file_is_missing_or_backups_would_include_the_secrets() {
    for (options, explanation) in [
        (["--secrets-file", "secrets.toml"], "no such file"),
        (["--backup-dir", "."], "inside the backup folder"),
    ] {
        let folder = tempdir().unwrap();

        let refusal = Process::serve(folder.path(), &options).refusal();

        assert!(refusal.contains(explanation), "{refusal}");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 0);
    }
}

#[test]
fn leftover_test_secrets_are_not_used_by_accident() {
    let folder = tempdir().unwrap();
    run(folder.path(), &["secrets", "--test", "--out", "secrets.toml"]).ok();

    let refusal = Process::serve(folder.path(), &[]).refusal();

    assert!(refusal.contains("these are test secrets"), "{refusal}");
    assert!(!folder.path().join("yepiao.db").exists());
}

#[test]
fn an_admin_command_in_the_wrong_folder_reports_an_error() {
    let folder = tempdir().unwrap();
    let folder = &folder.path().canonicalize().unwrap();
    assert!(run(folder, &INVITE).expect_error().contains("same folder as yepiao serve"));
    assert_eq!(fs::read_dir(folder).unwrap().count(), 0);

    run(folder, &["secrets", "--out", "keys.toml"]).ok();
    let invite = || run(folder, &[INVITE.as_slice(), &["--secrets-file", "keys.toml"]].concat());
    let first = invite();

    let warning = format!("created a new, empty database: {}", folder.join("yepiao.db").display());
    assert!(first.err.contains(&warning), "{first:?}");
    assert_eq!(first.ok().lines().count(), 1, "scripts read only the link");
    assert_eq!(invite().err, "");
}

#[test]
fn a_public_url_may_end_with_a_slash_and_admin_commands_remember_it() {
    let folder = tempdir().unwrap();
    let invite = |options: &[&str]| run(folder.path(), &[&INVITE, options].concat());
    let mut service = Process::serve(folder.path(), &["--public-url", "https://localhost:9/"]);
    service.wait_for_port();
    drop(service);

    assert!(invite(&[]).ok().starts_with("https://localhost:9/invite#"));

    let link = invite(&["--public-url", "https://example.org/"]).ok();
    assert!(link.starts_with("https://example.org/invite#"), "{link}");

    let refusal = invite(&["--lang", "zh", "--public-url", "https://example.org/a"]).expect_error();
    assert!(refusal.contains("请写成") && !refusal.contains("path"), "{refusal}");
}

#[test]
fn the_port_option_replaces_the_port_of_the_address_and_of_links() {
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap();
    let folder = tempdir().unwrap();

    let mut command = yepiao(folder.path(), &["serve", "--port", "0"]);
    command.env("YEPIAO_LISTEN", address.to_string());
    let mut service = Process::spawn(command);
    let port = service.wait_for_port();
    service.wait_for_line("admin invite");
    assert_eq!(accept(port, &run(folder.path(), &INVITE).ok(), "wangli"), 201);
    drop(service);

    let command = yepiao(folder.path(), &["serve", "--port", &address.port().to_string()]);
    let refusal = Process::spawn(command).refusal();
    assert!(refusal.contains("the port is taken") && refusal.contains("--port"), "{refusal}");
}
