//! Tests secrets that do not match the database.

use std::fs;
use std::net::TcpListener;

use diesel::Connection as _;
use diesel::connection::SimpleConnection as _;

use crate::builders::{ListCommunity, Raised, leak};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::operator::{read_key, reseal, rotate_vault_key};
use crate::support::server::CommandOutput;
use crate::support::sqlite::connect_sqlite;

fn run(server: &Server, command: &[&str], secrets: &str) -> CommandOutput {
    let secrets = server.folder().join(secrets);
    program(
        &[
            command,
            &[
                "--database",
                server.database(),
                "--secrets-file",
                secrets.to_str().unwrap(),
                "--test-clock",
            ],
        ]
        .concat(),
    )
}

/// Returns the error that stops `serve`. Its port is in use, so it exits even if it accepts the
/// secrets.
fn try_to_serve(server: &Server, secrets: &str) -> String {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    run(server, &["serve", "--listen", &taken.local_addr().unwrap().to_string()], secrets)
        .expect_error()
}

/// Simulates a database from a release that did not record its keys.
fn forget_keys(server: &Server) {
    let sql = "DELETE FROM known_keys";
    match server.database().strip_prefix("sqlite:") {
        Some(path) => connect_sqlite(path).batch_execute(sql).unwrap(),
        None => {
            diesel::PgConnection::establish(server.database()).unwrap().batch_execute(sql).unwrap();
        }
    }
}

fn read_finding(server: &Server, login: &str) -> Value {
    let report = server.sign_in(login, PASSWORD).get("/api/v1/system/checks").ok(200);
    report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .find(|finding| finding["topic"] == "secrets")
        .unwrap()
        .clone()
}

fn other_secrets_are_refused(postgres: Option<Database>) {
    let server = Server::spawn(postgres);
    let other = server.folder().join("other.toml");
    program(&["secrets", "--test", "--out", other.to_str().unwrap()]).ok();
    assert!(
        try_to_serve(&server, "other.toml").contains("cannot listen"),
        "a database without data takes any secrets"
    );

    let server = server.restarted();
    let login = server.operator().login;
    server.kill();

    let (name, _) = read_key(&server, "secrets.toml", "vault");
    let (other_name, _) = read_key(&server, "other.toml", "vault");
    let text = fs::read_to_string(&other).unwrap();
    // Files created on the same day have the same key names.
    for new_name in [name.as_str(), "2020-01-01"] {
        fs::write(&other, text.replace(&other_name, new_name)).unwrap();
        let refusal = try_to_serve(&server, "other.toml");
        assert!(
            refusal.contains("do not open this database") && refusal.contains(&name),
            "{refusal}"
        );

        let output = run(&server, &["admin", "reset-password", &login], "other.toml");
        assert!(
            output.code == Some(2) && output.out.is_empty(),
            "it would seal its line of the log with the wrong key: {output:?}"
        );

        let output = run(&server, &["doctor"], "other.toml");
        let line = output.out.lines().find(|line| line.contains("  secrets: ")).unwrap();
        assert!(
            output.code == Some(1) && line.starts_with("BAD") && line.contains(&name),
            "{output:?}"
        );
        forget_keys(&server);
    }

    assert!(run(&server, &["doctor"], "secrets.toml").ok().contains("good  secrets"));
    server.restarted();
}

#[test]
fn other_secrets_are_refused_sqlite() {
    other_secrets_are_refused(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn other_secrets_are_refused_postgres() {
    other_secrets_are_refused(Some(Database::new()));
}

#[test]
fn a_missing_old_key_is_reported_but_does_not_prevent_startup() {
    let server = Server::spawn(None);
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let login = operator.login;

    let (name, _) = read_key(&server, "secrets.toml", "vault");
    let file = server.folder().join("secrets.toml");
    let remove_old_key = rotate_vault_key(&server);
    let both = fs::read_to_string(&file).unwrap();
    remove_old_key();
    let without = fs::read_to_string(&file).unwrap();

    let assert_named = |server: &Server| {
        let finding = read_finding(server, &login);
        assert!(
            finding["level"] == "bad" && finding["state"]["zh"].as_str().unwrap().contains(&name),
            "{finding}"
        );
        assert!(
            run(server, &["doctor"], "secrets.toml")
                .out
                .contains(&format!("BAD   secrets: the secrets lack [vault.keys] \"{name}\""))
        );
    };

    let server = server.restarted();
    assert_named(&server);
    Raised::new(&server, &community, &leak());

    server.kill();
    forget_keys(&server);
    let server = server.restarted();
    assert_named(&server);

    fs::write(&file, both).unwrap();
    reseal(&server);
    fs::write(&file, without).unwrap();
    assert_eq!(read_finding(&server.restarted(), &login)["level"], "good");
}

#[test]
fn a_changed_lookup_key_is_reported() {
    let server = Server::spawn(None);
    let login = server.operator().login;
    ListCommunity::new(&server);

    let file = server.folder().join("secrets.toml");
    let other = server.folder().join("other.toml");
    program(&["secrets", "--test", "--out", other.to_str().unwrap()]).ok();
    let [(_, own_key), (_, other_key)] =
        ["secrets.toml", "other.toml"].map(|file| read_key(&server, file, "lookup"));
    fs::write(&file, fs::read_to_string(&file).unwrap().replace(&own_key, &other_key)).unwrap();

    let finding = read_finding(&server.restarted(), &login);
    assert!(
        finding["level"] == "bad"
            && finding["state"]["en"].as_str().unwrap().contains("[lookup.keys]"),
        "{finding}"
    );
}
