//! What an operator uses besides the API: commands, the secrets file and metrics.

use std::fs;
use std::io::Write as _;
use std::process::Stdio;

use crate::support::database::alter;
use crate::support::process::isolated_command;
use crate::support::server::{CommandOutput, Server, program};

/// Removes the operators' phone numbers, so that no alert gets among the messages under test.
pub(crate) fn stop_sms_alerts(server: &Server) {
    alter(server, "UPDATE accounts SET phone = NULL WHERE operator");
}

/// Runs `yepiao admin` against the server's database. Returns the exit code and all output.
pub(crate) fn admin(server: &Server, arguments: &[&str], input: &str) -> (i32, String) {
    let mut command = isolated_command(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en", "admin"]).args(arguments);
    command.args([
        "--database",
        server.database(),
        "--public-url",
        "https://vote.example.cn",
        "--secrets-file",
    ]);
    command
        .arg(server.folder().join("secrets.toml"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());

    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
    )
}

pub(crate) fn read_metric(server: &Server, name: &str) -> Option<i64> {
    let text = server.get("/metrics").text;
    text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok())
}

/// Adds a new current vault key to the secrets file, as an operator would. Returns a function that
/// removes the old key.
pub(crate) fn rotate_vault_key(server: &Server) -> impl FnOnce() + use<> {
    let file = server.folder().join("secrets.toml");
    let old = fs::read_to_string(&file).unwrap();
    let more = server.folder().join("more.toml");
    program(&["secrets", "--test", "--out", more.to_str().unwrap()]).ok();
    let more = fs::read_to_string(more).unwrap();

    let value = |text: &str| {
        text.split("[vault.keys]\n").nth(1).unwrap().split('"').nth(3).unwrap().to_owned()
    };
    let today = old.split("current = \"").nth(1).unwrap().split('"').next().unwrap().to_owned();
    let both = old.replacen(&format!("current = \"{today}\""), "current = \"next\"", 1).replacen(
        "[vault.keys]\n",
        &format!("[vault.keys]\n\"next\" = \"{}\"\n", value(&more)),
        1,
    );
    fs::write(&file, &both).unwrap();

    let without = both.replacen(&format!("\"{today}\" = \"{}\"\n", value(&old)), "", 1);
    move || fs::write(&file, without).unwrap()
}

/// Runs `yepiao admin reseal` and returns its output.
pub(crate) fn reseal(server: &Server) -> String {
    let file = server.folder().join("secrets.toml");
    program(&[
        "admin",
        "reseal",
        "--database",
        server.database(),
        "--secrets-file",
        file.to_str().unwrap(),
    ])
    .ok()
}

/// The name and the value of the first key of a section.
pub(crate) fn read_key(server: &Server, file: &str, ring: &str) -> (String, String) {
    let text = fs::read_to_string(server.folder().join(file)).unwrap();
    let parts: Vec<&str> =
        text.split(&format!("[{ring}.keys]\n")).nth(1).unwrap().split('"').collect();
    (parts[1].to_owned(), parts[3].to_owned())
}

/// Runs an operator command against the service's database.
pub(crate) fn run_command(server: &Server, command: &[&str]) -> CommandOutput {
    let secrets = server.folder().join("secrets.toml");
    let now = server.now().to_string();
    let service = ["--database", server.database(), "--secrets-file", secrets.to_str().unwrap()];
    program(&[command, &service, &["--test-clock", "--test-clock-from", &now]].concat())
}

/// Returns the line about timestamps in the output of `yepiao doctor`, if any.
pub(crate) fn find_doctors_line(server: &Server, tsa_url: &str) -> Option<String> {
    let printed = run_doctor(server, tsa_url);

    printed.lines().find(|line| line.contains("  time stamps: ")).map(str::to_owned)
}

/// `doctor` never contacts the authority.
pub(crate) fn run_doctor(server: &Server, tsa_url: &str) -> String {
    let secrets = server.folder().join("secrets.toml");
    let now = server.now().to_string();
    let command = [
        "doctor",
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
        "--tsa-url",
        tsa_url,
    ];
    program(&[&command[..], &["--test-clock", "--test-clock-from", &now]].concat()).out
}

/// The `openssl` commands in the output of `yepiao verify`.
pub(crate) fn find_commands(printed: &str) -> Vec<&str> {
    printed
        .lines()
        .filter_map(|line| line.find("openssl ts -verify").map(|start| &line[start..]))
        .collect()
}
