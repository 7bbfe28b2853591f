//! Tests how problems reach the operator: alerts, metrics, logs and backup errors.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpListener;

use crate::prelude::*;
use crate::support::backups::rotate;
use crate::support::cluster::Database;
use crate::support::gateway::{Gateway, Reply};
use crate::support::operator::read_metric;

fn next_webhook_message(webhook: &Gateway) -> String {
    let body = webhook.next().json();
    assert_eq!(body["msgtype"], "text");
    body["text"]["content"].as_str().unwrap().to_owned()
}

fn find(report: &Value, subject: &str) -> Value {
    report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .find(|finding| finding["subject"]["en"] == subject)
        .unwrap()
        .clone()
}

fn count_alerts(server: &Server) -> usize {
    let outbox = server.get("/api/test-outbox").ok(200);
    outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|sms| sms["template"] == "service_trouble" && sms["phone"] == "13804312345")
        .count()
}

fn an_alert_is_sent_once_a_day(postgres: Option<Database>) {
    let webhook = Gateway::new();
    let folder = tempfile::tempdir().unwrap();
    let server = Server::spawn_with(
        postgres,
        &["--alert-url", &webhook.url, "--backup-dir", folder.path().to_str().unwrap()],
    );
    server.operator();

    server.wait(61);
    let text = next_webhook_message(&webhook);
    assert!(
        text.starts_with("【业票】")
            && text.contains("还没有备份")
            && text.contains("yepiao backup --rotate"),
        "{text}"
    );

    // A second instance finds the same problem and a new one. The new one is checked later, so a
    // duplicate alert would arrive first.
    let second = server.spawn_peer();
    let backup = folder.path().join("yepiao-auto-20200101T000000Z.db");
    fs::write(&backup, "old").unwrap();
    fs::write(folder.path().join("database-id.txt"), "another").unwrap();
    second.wait(61);
    assert!(next_webhook_message(&webhook).contains("另一个数据库"));

    drop(second);
    fs::remove_file(backup).unwrap();
    webhook.assert_no_requests();
    server.wait(86_500);
    assert!(next_webhook_message(&webhook).contains("还没有备份"));
}

#[test]
fn an_alert_is_sent_once_a_day_sqlite() {
    an_alert_is_sent_once_a_day(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn an_alert_is_sent_once_a_day_postgres() {
    an_alert_is_sent_once_a_day(Some(Database::new()));
}

#[test]
fn a_failed_webhook_is_reported_and_retried_without_repeating_the_sms() {
    let webhook = Gateway::new();
    let folder = tempfile::tempdir().unwrap();
    let settings = ["--alert-url", &webhook.url, "--backup-dir", folder.path().to_str().unwrap()];
    let server = Server::spawn_with(None, &settings);
    let operator = server.operator();

    webhook.answers([Reply::Status(500)]);
    server.wait(61);
    next_webhook_message(&webhook);
    wait_for("the SMS", || count_alerts(&server) == 1);

    let report = operator.get("/api/v1/system/checks?fresh=true").ok(200);
    assert_eq!(find(&report, "alerts by SMS")["level"], "good");
    assert!(
        find(&report, "alerts by webhook")["state"]["zh"].as_str().unwrap().contains("HTTP 500"),
        "{report}"
    );

    server.wait(16 * 60);
    assert!(next_webhook_message(&webhook).contains("还没有备份"));
    assert_eq!(count_alerts(&server), 1);
}

#[test]
fn the_operator_is_told_when_no_alert_can_arrive() {
    let server = Server::spawn_with(None, &["--test-without", "sms"]);
    let report = server.operator().get("/api/v1/system/checks").ok(200);
    let [by_sms, by_webhook] =
        ["alerts by SMS", "alerts by webhook"].map(|subject| find(&report, subject));
    assert!(
        by_sms["level"] == "note"
            && by_sms["advice"]["en"].as_str().unwrap().contains("YEPIAO_SMS_PROVIDER"),
        "{by_sms}"
    );
    assert!(
        by_webhook["level"] == "note"
            && by_webhook["state"]["zh"].as_str().unwrap().contains("没有人会通知您"),
        "{by_webhook}"
    );
}

#[test]
fn chat_webhooks_use_the_providers_format_and_detect_errors_in_200_responses() {
    for (path, field, reply, code) in [
        (
            "robot/send?access_token=SECRET",
            r#""msgtype":"text""#,
            r#"{"errcode":310000}"#,
            Some("310000"),
        ),
        ("cgi-bin/webhook/send?key=SECRET", r#""msgtype":"text""#, r#"{"errcode":0}"#, None),
        ("open-apis/bot/v2/hook/SECRET", r#""msg_type":"text""#, r#"{"code":9499}"#, Some("9499")),
    ] {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/{path}", listener.local_addr().unwrap());
        let webhook = std::thread::spawn(move || {
            let mut stream = listener.accept().unwrap().0;
            let mut request = Vec::new();
            let mut piece = [0; 4096];
            while request.iter().filter(|byte| **byte == b'}').count() < 2 {
                let length = stream.read(&mut piece).unwrap();
                assert!(length > 0);
                request.extend_from_slice(&piece[..length]);
            }
            write!(stream, "HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{reply}", reply.len())
                .unwrap();
            String::from_utf8(request).unwrap()
        });

        let output = program(&["admin", "alert-test", "--alert-url", &url]);
        match code {
            Some(code) => assert!(
                output.expect_error().contains(code) && !output.err.contains("SECRET"),
                "{output:?}"
            ),
            None => assert!(output.ok().contains("message sent")),
        }
        assert!(webhook.join().unwrap().contains(field));
    }

    assert!(
        program(&["admin", "alert-test", "--alert-url", "ftp://127.0.0.1/"])
            .expect_error()
            .contains("https://")
    );
}

#[test]
fn an_empty_database_with_existing_backups_fails_readiness_and_alerts() {
    let webhook = Gateway::new();
    let folder = tempfile::tempdir().unwrap();
    let server = Server::spawn_with(
        None,
        &["--alert-url", &webhook.url, "--backup-dir", folder.path().to_str().unwrap()],
    );
    server.get("/health/ready").ok(200);
    server.operator();
    rotate(server.database(), folder.path(), "", folder.path()).ok();

    let empty = format!("sqlite:{}", server.folder().join("empty.db").display());
    let server = server.restarted_on(&empty);
    server.get("/health/ready").problem(503, "database_empty");
    server.wait(61);
    while !next_webhook_message(&webhook).contains("另一个数据库") {}
    let log = server.stop_and_read_log();
    assert!(log.contains("the database is empty") && log.contains("/health/ready"), "{log}");
}

#[test]
fn alert_rules_use_existing_metrics_and_successful_probes_are_not_logged() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::spawn_with(None, &["--backup-dir", folder.path().to_str().unwrap()]);
    let text = server.get("/metrics").text;
    let rules = include_str!("../../../packaging/prometheus/rules.yml");
    for name in rules
        .split(|c: char| !c.is_ascii_lowercase() && c != '_')
        .filter(|word| word.starts_with("yepiao_"))
    {
        assert!(text.contains(&format!("# TYPE {name} ")), "{name}");
    }

    let version = program(&["--version"]).ok().replace("yepiao ", "");
    assert_eq!(
        read_metric(&server, &format!("yepiao_build_info{{version=\"{}\"}}", version.trim())),
        Some(1)
    );
    assert!(read_metric(&server, "yepiao_disk_free_bytes{disk=\"database\"}").unwrap() > 0);
    assert!(read_metric(&server, "yepiao_backup_age_seconds").unwrap() > 365 * 86_400);

    fs::write(
        folder.path().join(format!("yepiao-auto-{}.db", server.now().strftime("%Y%m%dT%H%M%SZ"))),
        "a backup",
    )
    .unwrap();
    server.wait(7200);
    assert!((7200..10_800).contains(&read_metric(&server, "yepiao_backup_age_seconds").unwrap()));

    server.get("/health/ready").ok(200);
    let log = server.stop_and_read_log();
    let mut answered = log.lines().filter(|line| line.contains("\"answered\""));
    assert!(
        answered.next().is_some_and(|line| line.contains("/api/test-clock"))
            && answered.next().is_none(),
        "{log}"
    );
}

#[cfg(unix)]
#[test]
fn a_backup_that_cannot_fit_writes_nothing() {
    use std::os::unix::fs::FileExt as _;

    let disk = tempfile::tempdir().unwrap();
    let path = disk.path().join("yepiao.db");
    let folder = disk.path().join("backups");
    let database = format!("sqlite:{}", path.display());
    program(&["migrate", "--database", &database]).ok();
    fs::create_dir(&folder).unwrap();
    rotate(&database, &folder, "1", &folder).ok();

    // A sparse file makes the database larger than its disk. SQLite's header stores the page size
    // at offset 16 and the page count at offset 28.
    let file = fs::File::options().read(true).write(true).open(&path).unwrap();
    let mut page_size = [0; 2];
    file.read_exact_at(&mut page_size, 16).unwrap();
    let stats = rustix::fs::statvfs(&folder).unwrap();
    let page_size = u64::from(u16::from_be_bytes(page_size));
    let page_count = stats.f_blocks * stats.f_frsize / page_size + 1000;
    file.write_all_at(&u32::try_from(page_count).unwrap().to_be_bytes(), 28).unwrap();
    file.set_len(page_count * page_size).unwrap();

    assert!(rotate(&database, &folder, "1", &folder).expect_error().contains("does not fit"));
    let by_hand =
        program(&["backup", "--database", &database, folder.join("by-hand.db").to_str().unwrap()]);
    assert!(by_hand.expect_error().contains("does not fit"));
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 1, "the old backup stays");
}
