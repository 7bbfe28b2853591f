//! Tests the operator's health checks and users' own profiles.

use std::fs;
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

use crate::prelude::*;

const CHECKS: &str = "/api/v1/system/checks";

/// The first finding about this subject.
#[track_caller]
fn find<'r>(report: &'r Value, subject: &str) -> &'r Value {
    let finding = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .find(|finding| finding["subject"]["en"] == subject);
    finding.unwrap_or_else(|| panic!("{subject}: {report}"))
}

#[test]
fn people_get_sentences_while_scripts_keep_their_values() {
    let server = Server::spawn(None);
    let report = server.operator().get(CHECKS).ok(200);
    for finding in report["findings"].as_array().unwrap() {
        let [zh, en] = ["zh", "en"].map(|lang| finding["summary"][lang].as_str().unwrap());
        assert!(zh.ends_with('。') && zh.chars().count() > 5, "{finding}");
        assert!(en.starts_with(char::is_uppercase) && en.ends_with('.'), "{finding}");
        assert!(en.split(' ').count() > 3, "{finding}");
    }

    let guards = find(&report, "guards of the log");
    assert_eq!(guards["state"]["en"], "there");
    assert_eq!(guards["title"]["en"], "Log protection");

    let doctor = ["doctor", "--database", server.database()];
    assert!(program(&doctor).out.contains("good  guards of the log: there\n"));
    let sentences = program(&[&doctor[..], &["--format", "sentences"]].concat()).out;
    assert!(sentences.contains("good  Log protection: The database rejects"), "{sentences}");
}

#[test]
fn doctor_suggests_setup_only_where_it_manages_the_service() {
    let folder = tempfile::tempdir().unwrap();
    let secrets = folder.path().join("secrets.toml");
    program(&["secrets", "--out", secrets.to_str().unwrap()]).ok();
    let database = crate::support::sqlite::create_sqlite_database(folder.path());

    for (admin_command, advice) in [
        ("", "yepiao serve"),
        ("docker compose exec yepiao-1 yepiao", "docker compose up"),
        ("sudo yepiaoctl", "sudo yepiao setup"),
    ] {
        for lang in ["zh", "en"] {
            let mut doctor = Command::new(env!("CARGO_BIN_EXE_yepiao"));
            doctor.args(["--lang", lang, "doctor", "--format=sentences", "--database", &database]);
            doctor.env_clear().env("YEPIAO_ADMIN_COMMAND", admin_command);
            let text = String::from_utf8(doctor.output().unwrap().stdout).unwrap();

            assert!(text.contains("YEPIAO_SMS_PROVIDER") && text.contains(advice), "{text}");
            assert_eq!(text.contains("sudo"), admin_command.starts_with("sudo"), "{text}");
        }
    }
}

#[test]
fn the_system_page_matches_doctor_and_gives_advice() {
    let folder = tempfile::tempdir().unwrap();
    let backup_dir = ["--backup-dir", folder.path().to_str().unwrap()];
    let server = Server::spawn_with(None, &backup_dir);
    let operator = server.operator();
    let report = operator.get(CHECKS).ok(200);
    let findings = report["findings"].as_array().unwrap();
    assert_eq!(
        format!("yepiao {}\n", report["version"].as_str().unwrap()),
        program(&["--version"]).ok()
    );

    let secrets = server.folder().join("secrets.toml");
    let now = server.now().to_string();
    let command = [
        "doctor",
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
        "--online",
    ];
    let settings =
        ["--public-url", "https://vote.example.cn", "--test-clock", "--test-clock-from", &now];
    let printed = program(&[&command[..], &settings, &backup_dir].concat()).out;

    assert_eq!(printed.lines().count(), findings.len(), "{printed}");
    for (line, finding) in printed.lines().zip(findings) {
        let level = finding["level"].as_str().unwrap();
        let subject = finding["subject"]["en"].as_str().unwrap();
        assert!(
            line.to_lowercase().starts_with(&format!("{level:4}  {}: ", subject.to_lowercase())),
            "{line}: {finding}"
        );
        assert_eq!(
            finding["advice"]["zh"].as_str().is_some_and(|advice| !advice.is_ascii()),
            level != "good",
            "{finding}"
        );
    }

    assert!(
        find(&report, "certificate")["state"]["en"]
            .as_str()
            .unwrap()
            .contains("no other machine is asked")
    );
    assert_eq!(find(&report, "automatic backups")["level"], "bad");

    let name = format!("yepiao-auto-{}.db", server.now().strftime("%Y%m%dT%H%M%SZ"));
    let backups = |query: &str| {
        find(&operator.get(&format!("{CHECKS}{query}")).ok(200), "automatic backups")["level"]
            .clone()
    };
    fs::write(folder.path().join(&name), "a backup").unwrap();
    assert_eq!([backups(""), backups("?fresh=true"), backups("")], ["bad", "good", "good"]);
    fs::remove_file(folder.path().join(&name)).unwrap();
    server.wait(301);
    assert_eq!(backups(""), "bad", "an answer is reused for five minutes");

    let report = operator.get(&format!("{CHECKS}?fresh=true")).ok(200);
    let time = jiff::tz::offset(8).to_datetime(server.now());
    let clock = find(&report, "clock")["state"]["zh"].as_str().unwrap();
    assert!(
        clock.starts_with(&format!(
            "北京时间 {}年{}月{}日 {:02}:",
            time.year(),
            time.month(),
            time.day(),
            time.hour()
        )),
        "{clock}"
    );
}

#[test]
fn only_the_latest_operator_setup_link_works() {
    let server = Server::spawn(None);
    let secrets = server.folder().join("secrets.toml");
    let now = server.now().to_string();
    let options = [
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
        "--test-clock",
        "--test-clock-from",
        &now,
    ];
    let invite = || {
        program(&[&["admin", "invite", "--role", "operator", "--first"], &options[..]].concat())
            .ok()
    };
    let secret_of = |link: &str| link.trim().split_once('#').unwrap().1.to_owned();

    let earlier = invite();
    let last = invite();
    let body = json!({
        "secret": secret_of(&earlier),
        "login": "early",
        "name": "王工",
        "phone": "13804312345",
        "password": PASSWORD
    });
    server.post("/api/v1/invitations/accept", &body).problem(410, "invitation_worthless");
    server.accept_invitation(&secret_of(&last));
    assert_eq!(invite(), "");
}

/// `site.crt` is for `localhost` and lasts for 90 days; `ca.crt` has signed it.
const MAKE_CERTIFICATES: &str = "set -e; key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
openssl req -x509 $key -days 200 -subj /CN=authority -keyout ca.key -out ca.crt
openssl req $key -subj /CN=localhost -keyout site.key -out site.csr
echo subjectAltName=DNS:localhost > names
openssl x509 -req -days 90 -in site.csr -CA ca.crt -CAkey ca.key -CAcreateserial -extfile names -out site.crt";

/// Answers TLS handshakes on loopback until the tests end. Returns its port.
fn serve_handshakes(folder: &Path) -> u16 {
    let chain = vec![CertificateDer::from_pem_file(folder.join("site.crt")).unwrap()];
    let key = PrivateKeyDer::from_pem_file(folder.join("site.key")).unwrap();
    let builder =
        rustls::ServerConfig::builder_with_provider(Arc::new(yepiao_store::tls_provider()));
    let builder = builder.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let config = Arc::new(builder.with_single_cert(chain, key).unwrap());

    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || {
        for mut socket in listener.incoming().flatten() {
            // A client that refuses the certificate ends the handshake with an error.
            let _ = rustls::ServerConnection::new(config.clone()).unwrap().complete_io(&mut socket);
        }
    });
    port
}

#[test]
#[ignore = "needs openssl"]
fn the_tls_certificate_is_validated_only_on_request() {
    let folder = tempfile::tempdir().unwrap();
    let made =
        Command::new("sh").args(["-c", MAKE_CERTIFICATES]).current_dir(&folder).output().unwrap();
    assert!(made.status.success(), "{made:?}");
    let port = serve_handshakes(folder.path());
    let [secrets, database, authority] = ["secrets.toml", "none.db", "ca.crt"]
        .map(|name| folder.path().join(name).to_str().unwrap().to_owned());
    program(&["secrets", "--test", "--out", &secrets]).ok();

    let check = |url: &str, days_later: i64, more: &[&str]| {
        let now = i64::try_from(std::time::UNIX_EPOCH.elapsed().unwrap().as_secs()).unwrap();
        let time =
            jiff::Timestamp::from_second(now + days_later * 86_400 + 3600).unwrap().to_string();
        let command = [
            "doctor",
            "--database",
            &format!("sqlite:{database}"),
            "--secrets-file",
            &secrets,
            "--public-url",
            url,
        ];
        let printed =
            program(&[&command[..], &["--test-clock", "--test-clock-from", &time], more].concat())
                .out;
        printed.lines().find(|line| line.contains("  certificate: ")).unwrap().to_owned()
    };

    let site = format!("https://localhost:{port}");
    let trusting = ["--online", "--https-ca-file", &authority];
    for (line, beginning) in [
        (check(&site, 0, &trusting), "good  certificate: trusted, 89 days left"),
        (check(&site, 75, &trusting), "NOTE  certificate: only 14 days left"),
        (check(&site, 87, &trusting), "BAD   certificate: only 2 days left"),
        (check(&site, 91, &trusting), "BAD   certificate: it has expired"),
        (check(&site, -2, &trusting), "BAD   certificate: it is not valid yet"),
        (check(&site, 0, &["--online"]), "BAD   certificate: it is not trusted"),
        (
            check(&format!("https://127.0.0.1:{port}"), 0, &trusting),
            "BAD   certificate: it is not for",
        ),
        (check("http://localhost:8080", 0, &trusting), "NOTE  certificate: none"),
    ] {
        assert!(line.starts_with(beginning), "{line}");
    }

    let mute = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("https://{}", mute.local_addr().unwrap());
    assert!(check(&url, 0, &[]).starts_with("NOTE  certificate: not checked; add --online"));
    mute.set_nonblocking(true).unwrap();
    assert!(mute.accept().is_err(), "nobody has connected");

    mute.set_nonblocking(false).unwrap();
    let hangs_up = std::thread::spawn(move || drop(mute.accept()));
    assert!(
        check(&url, 0, &trusting)
            .starts_with("NOTE  certificate: not checked: this server cannot reach")
    );
    hangs_up.join().unwrap();
}

fn users_can_change_their_name_and_phone_and_changes_are_audited(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let [chair, teller] = ["chair", "teller"].map(|role| operator.add_staff(&community, role));

    let path = "/api/v1/me/profile";
    let before = teller.get(path);
    assert_eq!(before.ok(200), json!({ "name": "高志强", "phone": "13804312345" }));
    let refused = teller.put(path, &before.etag(), &json!({ "name": " ", "phone": "12345" }));
    assert!(
        refused.status == 422 && refused.text.contains("/name") && refused.text.contains("/phone"),
        "{}",
        refused.text
    );

    let changed = teller.put(
        path,
        &before.etag(),
        &json!({ "name": " 王晓明 ", "phone": "+86 139-0431-0002" }),
    );
    assert_eq!(changed.ok(200), json!({ "name": "王晓明", "phone": "13904310002" }));
    assert_eq!(teller.get("/api/v1/me").ok(200)["name"], "王晓明");
    assert_eq!(chair.get(path).ok(200)["name"], "高志强");
    let contact = format!("/api/v1/communities/{community}/staff/{}/contact", teller.id);
    assert_eq!(chair.post(&contact, &json!({ "purpose": "call" })).ok(200)["phone"], "13904310002");
    assert!(!server.raw_database().unwrap_or_default().contains("13904310002"));

    assert_eq!(
        teller.put(path, &changed.etag(), &json!({ "name": "王晓明" })).ok(200),
        json!({ "name": "王晓明" })
    );
    let log = chair.get(&format!("/api/v1/communities/{community}/audit")).text;
    assert_eq!(
        ["account.name_changed", "account.phone_changed"].map(|action| log.matches(action).count()),
        [1, 2],
        "{log}"
    );
    assert!(!log.contains("13904310002"));
}

fn test_messages_are_sent_immediately_rate_limited_and_logged(server: &Server) {
    let operator = server.operator();
    let send = |phone: &str, key: &str| {
        let request =
            operator.request("POST", "/api/v1/system/test-messages").header("Idempotency-Key", key);
        request.json(&json!({ "phone": phone })).send()
    };
    let count_entries = || {
        let report = operator.get(&format!("{CHECKS}?fresh=true")).ok(200);
        find(&report, "audit log service")["state"]["en"]
            .as_str()
            .unwrap()
            .split(' ')
            .next()
            .unwrap()
            .parse::<u32>()
            .unwrap()
    };
    let entries_before = count_entries();

    for phone in ["12345", ""] {
        let refusal = send(phone, &format!("bad{phone}")).problem(422, "field_invalid").to_string();
        assert!(refusal.contains("/phone") && refusal.contains("11 "), "{refusal}");
    }

    let sent = send("139 0431 0002", "first").ok(200);
    assert_eq!(send("139 0431 0002", "first").ok(200), sent);
    let outbox = server.get("/api/test-outbox").ok(200);
    assert_eq!((outbox.as_array().unwrap().len(), &outbox[0]["phone"]), (1, &json!("13904310002")));
    assert!(
        outbox[0]["text"].as_str().unwrap().contains(sent["code"].as_str().unwrap()),
        "{outbox}"
    );

    for key in ["2", "3", "4", "5"] {
        send("13904310002", key).ok(200);
    }
    send("13904310003", "6").problem(429, "too_many_requests");
    assert_eq!(count_entries(), entries_before + 5);
    assert!(!server.raw_database().unwrap_or_default().contains("13904310002"));
}

#[test]
fn a_test_message_that_is_not_sent_says_why() {
    let gateway = TcpListener::bind("127.0.0.1:0").unwrap();
    let server = Server::with_gateway(None, &format!("http://{}/", gateway.local_addr().unwrap()));
    std::thread::spawn(move || gateway.incoming().for_each(drop));
    let result = server
        .operator()
        .post("/api/v1/system/test-messages", &json!({ "phone": "13904310002" }))
        .ok(200);
    assert!(
        result["code"].is_null() && !result["failure"]["zh"].as_str().unwrap().is_ascii(),
        "{result}"
    );
}

stories!(
    users_can_change_their_name_and_phone_and_changes_are_audited,
    test_messages_are_sent_immediately_rate_limited_and_logged
);

#[test]
fn intact_audit_logs_are_summarised_in_one_health_check() {
    let server = Server::on_sqlite();
    let operator = server.operator();
    (0..20).for_each(|_| drop(operator.create_community("湖光小区")));
    let report = operator.get(CHECKS).ok(200);
    assert_eq!(find(&report, "audit logs")["state"]["en"], "21 are intact");
    assert_eq!(
        report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|finding| finding["topic"] == "audit_log")
            .count(),
        1
    );
}
