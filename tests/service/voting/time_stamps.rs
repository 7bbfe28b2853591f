//! Tests of a poll's timestamps. See `governance/time_stamps.rs` for posts and consultations.

use std::net::TcpListener;

use yepiao::crypto::hash::Digest;

use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::operator::{find_commands, find_doctors_line, run_doctor};
use crate::support::stamp_authority::{Behavior, StampAuthority};

const LOGIN: &str = "[tsa]\nuser = 'Aladdin'\npassword = 'open sesame'\n";

fn add_to_secrets(server: &Server, lines: &str) {
    let path = server.folder().join("secrets.toml");
    let secrets = std::fs::read_to_string(&path).unwrap();

    std::fs::write(path, secrets + lines).unwrap();
}

fn a_poll_is_timestamped_without_changing_its_record(postgres: Option<Database>) {
    let authority = StampAuthority::new();
    authority.set_behavior(Behavior::IsDown);
    let server = Server::spawn_with(postgres, &["--tsa-url", &authority.url]);
    add_to_secrets(&server, LOGIN);
    let server = server.restarted();
    let mut open = Open::new(&server, 3);

    let doctor_reports = |words: &str| {
        find_doctors_line(&server, &authority.url).is_some_and(|line| line.starts_with(words))
    };
    wait_for("the failure is told", || {
        doctor_reports("NOTE  time stamps: the authority gave none (HTTP 503), 1 waiting")
    });

    // People vote and the count goes on without the authority. After a day the operator is alerted.
    open.votes(&open.poll.appoints("teller"), 0, 0, 1);
    open.ends(None);
    assert!(doctor_reports("BAD   time stamps: the authority gave none (HTTP 503)"));
    open.opens();
    assert_eq!(server.get(&open.path("time-stamps")).ok(200), json!({}));
    server.get(&open.path("opening.tsr")).problem(404, "not_found");
    let record = server.get(&open.path("record")).bytes;

    authority.set_behavior(Behavior::WantsPassword);
    wait_for("both are stamped", || {
        server.wait(301);
        server.get(&open.path("time-stamps")).ok(200).as_object().unwrap().len() == 2
    });
    assert!(doctor_reports("good  time stamps: no request has failed, 0 waiting"));
    assert!(server.get(&open.path("record")).bytes == record, "the record keeps its bytes");

    let listed = server.get(&open.path("time-stamps")).ok(200);
    let stamps = [("opening", "opening/opening.json"), ("certificate", "certificate.jws")].map(
        |(name, file)| {
            let stamp = server.get(&open.path(&format!("{name}.tsr")));
            let stamped = server.get(&open.path(file)).bytes;
            assert_eq!(stamp.header("content-type"), Some("application/timestamp-reply"));
            assert_eq!(listed[name]["digest"], Digest::of(&stamped).to_string());
            let path = authority.keep(&format!("{name}.tsr"), &stamp.bytes);
            authority.keep("stamped", &stamped);
            assert!(
                authority.verifies(&format!(
                    "openssl ts -verify -in {name}.tsr -data stamped -CAfile ROOT.pem"
                )),
                "{name}"
            );
            path
        },
    );

    // The verifier compares the digests, and its commands check the signatures.
    let record = authority.keep("record.zip", &record);
    let printed = program(&["verify", &record, "--stamp", &stamps[0], "--stamp", &stamps[1]]).ok();
    let commands = find_commands(&printed);
    assert!(
        commands.len() == 2 && commands.iter().all(|command| authority.verifies(command)),
        "{printed}"
    );

    let mut forged = std::fs::read(&stamps[0]).unwrap();
    let digest = hex::decode(listed["opening"]["digest"].as_str().unwrap()).unwrap();
    let start = forged.windows(32).position(|window| window == digest).unwrap();
    forged[start] ^= 1;
    let refused = program(&["verify", &record, "--stamp", &authority.keep("forged.tsr", &forged)]);
    assert!(refused.code == Some(1) && refused.out.contains("another digest"), "{refused:?}");

    let log = server.stop_and_read_log();
    for secret in ["customer-key", "sesame", "QWxhZGRpbj"] {
        assert!(!log.contains(secret), "{secret}");
    }
}

#[test]
#[ignore = "needs openssl"]
fn a_poll_is_timestamped_without_changing_its_record_sqlite() {
    a_poll_is_timestamped_without_changing_its_record(None);
}

#[test]
#[ignore = "needs PostgreSQL; needs openssl"]
fn a_poll_is_timestamped_without_changing_its_record_postgres() {
    a_poll_is_timestamped_without_changing_its_record(Some(Database::new()));
}

#[test]
fn timestamps_are_off_by_default_and_an_invalid_url_is_reported() {
    let server = Server::spawn(None);
    assert_eq!(find_doctors_line(&server, ""), None);
    let line = find_doctors_line(&server, "ftp://127.0.0.1/").unwrap();
    assert!(
        line.starts_with("BAD ") && line.contains("(--tsa-url) must begin with https://"),
        "{line}"
    );
}

#[test]
fn a_password_goes_over_http_only_when_the_operator_allows_it() {
    // Only 127.0.0.1 and localhost count as local, so this stands in for a remote authority.
    let listener =
        TcpListener::bind("[::1]:0").or_else(|_| TcpListener::bind("127.0.0.2:0")).unwrap();
    let address = listener.local_addr().unwrap();
    let url = format!("http://{address}/");
    let warning = "NOTE  timestamp password: it is sent unencrypted";
    let server = Server::spawn(None);
    assert!(find_doctors_line(&server, &url).unwrap().starts_with("good"));

    let line = find_doctors_line(&server, &format!("https://Aladdin:sesame@{address}/")).unwrap();
    assert!(line.contains("under [tsa]") && !line.contains("sesame"), "{line}");

    add_to_secrets(&server, LOGIN);
    let line = find_doctors_line(&server, &url).unwrap();
    assert!(line.starts_with("BAD") && line.contains("allow_http = true"), "{line}");
    let printed = run_doctor(&server, &format!("https://{address}/"));
    assert!(printed.contains("good  time stamps") && !printed.contains(warning), "{printed}");

    add_to_secrets(&server, "allow_http = true\n");
    let printed = run_doctor(&server, &url);
    assert!(printed.contains("good  time stamps") && printed.contains(warning), "{printed}");
}
