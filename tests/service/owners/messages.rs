//! End-to-end tests of SMS delivery. Each test has its own mock gateway.

use std::collections::BTreeSet;

use crate::builders::sms::reports;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::database::alter;
use crate::support::gateway::{Gateway, GatewayKey, Reply};
use crate::support::operator::stop_sms_alerts;
use crate::support::wait::{Job, retry, wait_for_round};

const PHONE: &str = "13804312345";

/// Defines tests that run a server and its gateway on both database engines.
macro_rules! gateway_tests {
    ($(fn $name:ident($server:ident, $gateway:ident) $body:block)*) => {
        $(
            mod $name {
                use super::*;

                fn run(database: Option<Database>) {
                    let gateway = Gateway::new();
                    let server = Server::with_gateway(database, &gateway.url);
                    let $server = &server;
                    let $gateway = &gateway;
                    $body
                }

                #[test]
                fn sqlite() {
                    run(None);
                }

                #[test]
                #[ignore = "needs PostgreSQL"]
                fn postgres() {
                    run(Some(Database::new()));
                }
            }
        )*
    };
}

/// Creates a community whose operator gets no alerts, which would take the gateway's replies.
fn create_quiet_community(server: &Server) -> (String, Person<'_>) {
    let created = create_community(server);
    stop_sms_alerts(server);
    created
}

#[track_caller]
fn send_test_message(chair: &Person<'_>, community: &str) -> Value {
    chair.request("POST", &format!("/api/v1/communities/{community}/messages/trial")).send().ok(202)
}

fn list_messages(chair: &Person<'_>, community: &str) -> Vec<Value> {
    let page = chair.get(&format!("/api/v1/communities/{community}/messages?limit=200")).ok(200);
    page["items"].as_array().unwrap().clone()
}

/// Waits until the community's only message is in the given state.
#[track_caller]
fn wait_for_state(chair: &Person<'_>, community: &str, state: &str) -> Value {
    retry(|| {
        let mut all = list_messages(chair, community);
        assert_eq!(all.len(), 1);

        let message = all.remove(0);
        if message["state"] == state { Ok(message) } else { Err(format!("not {state}: {message}")) }
    })
}

gateway_tests! {
    fn a_message_is_signed_and_its_delivery_status_is_tracked(server, gateway) {
        server.wait_until(12);
        let (community, chair) = create_quiet_community(server);
        let queued = send_test_message(&chair, &community);
        assert_eq!(
            (&queued["state"], &queued["template"], &queued["recipient"]),
            (&json!("waiting"), &json!("trial"), &json!(chair.id))
        );
        let received = gateway.next();
        received.assert_signed(&GatewayKey::demo());
        assert_eq!(received.head[0], "POST /send?app=hg HTTP/1.1");
        assert_eq!(received.header("content-type"), "application/json");
        assert_eq!(received.id(), queued["id"].as_str().unwrap());
        let text = "【业主大会】您的手机可以收到业主大会的短信通知，不用回复。";
        assert_eq!(
            received.json(),
            json!({
                "id": queued["id"],
                "template": "phone_reached",
                "phone": PHONE,
                "values": {},
                "text": text
            })
        );
        let accepted = wait_for_state(&chair, &community, "accepted");
        assert!(!accepted.to_string().contains(PHONE), "{accepted}");

        // Reports can arrive twice, late or out of order. Unknown message ids are ignored.
        for state in ["delivered", "delivered", "failed"] {
            reports(server, &received.id(), state).ok(204);
            assert_eq!(wait_for_state(&chair, &community, "delivered")["because"], Value::Null);
        }
        reports(server, "none-of-ours", "delivered").ok(204);
        gateway.assert_no_requests();
        let metrics = server.get("/metrics").text;
        assert!(
            metrics.contains("yepiao_messages_total{outcome=\"taken\",template=\"trial\"} 1"),
            "{metrics}"
        );
        assert!(metrics.contains("yepiao_messages_waiting "), "{metrics}");
    }

    fn a_failed_send_is_retried_with_the_same_id(server, gateway) {
        server.wait_until(9);
        let (community, chair) = create_quiet_community(server);

        // Status 409 means that the gateway is still processing an earlier attempt.
        gateway.answers([
            Reply::Status(500),
            Reply::HangUp,
            Reply::Status(302),
            Reply::Status(409)
        ]);
        send_test_message(&chair, &community);
        let first = gateway.next();
        for (failures, pause) in [(1, 30), (2, 120), (3, 480), (4, 1920)] {
            let chair = server.sign_in(&chair.login, PASSWORD);
            let waiting = wait_for_state(&chair, &community, "waiting");
            assert_eq!(waiting["failures"], failures);
            let before = server.now().as_second();
            server.wait(pause);
            let again = gateway.next();
            assert_eq!(again.id(), first.id());
            assert!(again.time() >= before + i64::from(pause) - 5, "not before it is due");
            again.assert_signed(&GatewayKey::demo());
        }
        let chair = server.sign_in(&chair.login, PASSWORD);
        wait_for_state(&chair, &community, "accepted");
        gateway.assert_no_requests();
    }

    fn a_message_counts_as_sent_if_the_gateway_is_still_processing_it_at_the_last_attempt(server, gateway) {
        server.wait_until(9);
        let (community, chair) = create_quiet_community(server);
        gateway.answers([409; 6].map(Reply::Status));
        send_test_message(&chair, &community);
        for pause in [30, 120, 480, 1920, 3600] {
            gateway.next();
            let chair = server.sign_in(&chair.login, PASSWORD);
            wait_for_state(&chair, &community, "waiting");
            server.wait(pause);
        }
        gateway.next();
        let chair = server.sign_in(&chair.login, PASSWORD);
        wait_for_state(&chair, &community, "accepted");
        gateway.assert_no_requests();
    }

    fn a_gateway_can_set_the_retry_delay(server, gateway) {
        server.wait_until(9);
        let (community, chair) = create_quiet_community(server);
        gateway.answers([Reply::TooMany(90)]);
        send_test_message(&chair, &community);
        gateway.next();
        let at: jiff::Timestamp = wait_for_state(
            &chair,
            &community,
            "waiting"
        )["at"].as_str().unwrap().parse().unwrap();
        assert!((80..=90).contains(&(at.as_second() - server.now().as_second())), "{at}");
        server.wait(90);
        gateway.next();
        wait_for_state(&chair, &community, "accepted");
    }

    fn an_unreadable_message_does_not_block_the_next_one(server, gateway) {
        server.wait_until(23);
        let (community, chair) = create_quiet_community(server);
        let corrupted = send_test_message(&chair, &community)["id"].as_str().unwrap().to_owned();
        let intact = send_test_message(&chair, &community)["id"].as_str().unwrap().to_owned();
        alter(server, &format!("UPDATE messages SET phone = 'demo.AAAA' WHERE id = '{corrupted}'"));
        server.wait_until(9);
        assert_eq!(gateway.next().id(), intact);
        let chair = server.sign_in(&chair.login, PASSWORD);
        let listed = list_messages(&chair, &community);
        let stored = listed.iter().find(|message| message["id"] == *corrupted).unwrap();
        assert_eq!(
            (&stored["state"], &stored["failures"]),
            (&json!("waiting"), &json!(1)),
            "it is tried again"
        );
    }

    fn a_message_fails_after_six_attempts(server, gateway) {
        server.wait_until(9);
        let (community, chair) = create_quiet_community(server);
        gateway.answers([503, 404, 401, 500, 429, 500].map(Reply::Status));
        send_test_message(&chair, &community);
        for pause in [30, 120, 480, 1920, 3600] {
            gateway.next();
            // Access tokens expire after 15 minutes.
            let chair = server.sign_in(&chair.login, PASSWORD);
            wait_for_state(&chair, &community, "waiting");
            server.wait(pause);
        }
        gateway.next();
        let chair = server.sign_in(&chair.login, PASSWORD);
        assert_eq!(wait_for_state(&chair, &community, "failed")["because"], "attempts");
        server.wait(24 * 3600);
        wait_for_round(&[server], &[Job::Sms]);
        gateway.assert_no_requests();
    }

    fn a_refused_message_is_not_retried(server, gateway) {
        server.wait_until(9);
        let (community, chair) = create_quiet_community(server);
        gateway.answers([Reply::Status(422)]);
        send_test_message(&chair, &community);
        let id = gateway.next().id();
        assert_eq!(wait_for_state(&chair, &community, "failed")["because"], "refused");
        reports(server, &id, "delivered").ok(204);
        assert_eq!(wait_for_state(&chair, &community, "failed")["because"], "refused");
        server.wait(3600);
        wait_for_round(&[server], &[Job::Sms]);
        gateway.assert_no_requests();
    }

    fn a_notice_queued_at_night_is_not_sent_until_morning(server, gateway) {
        server.wait_until(21);
        let (community, chair) = create_quiet_community(server);
        let queued = send_test_message(&chair, &community);
        assert_eq!(queued["state"], "waiting");
        let morning: jiff::Timestamp = queued["at"].as_str().unwrap().parse().unwrap();
        assert_eq!((morning.as_second() + 8 * 3600).rem_euclid(86_400), 8 * 3600);
        let minutes = (morning.as_second() - server.now().as_second()) / 60;
        assert!((650..=660).contains(&minutes), "{minutes}");
        server.wait_until(7);
        wait_for_round(&[server], &[Job::Sms]);
        gateway.assert_no_requests();
        let chair = server.sign_in(&chair.login, PASSWORD);
        assert_eq!(list_messages(&chair, &community)[0]["state"], "waiting");
        server.wait_until(8);
        assert!(gateway.next().time() >= morning.as_second());
    }

    fn an_expired_message_is_not_sent(server, gateway) {
        server.wait_until(21);
        let (community, chair) = create_quiet_community(server);
        send_test_message(&chair, &community);
        // Simulate three days of downtime.
        server.wait(3 * 24 * 3600);
        let chair = server.sign_in(&chair.login, PASSWORD);
        assert_eq!(wait_for_state(&chair, &community, "failed")["because"], "expired");
        gateway.assert_no_requests();
    }

    fn two_instances_on_one_database_send_each_message_once(server, gateway) {
        server.wait_until(23);
        let (community, chair) = create_quiet_community(server);
        let ids: BTreeSet<String> = (0..40)
            .map(|_| {
                // A community can send only a few test messages an hour.
                alter(server, "DELETE FROM code_limits");
                send_test_message(&chair, &community)["id"].as_str().unwrap().to_owned()
            })
            .collect();

        // All messages become due on both instances at the same time.
        let other = server.peer_with_gateway(&gateway.url);
        other.wait_until(9);
        server.wait_until(9);
        let received: Vec<String> = (0..40).map(|_| gateway.next().id()).collect();
        assert_eq!(received.iter().cloned().collect::<BTreeSet<_>>(), ids, "each once");
        let chair = server.sign_in(&chair.login, PASSWORD);
        wait_for(
            "all are accepted",
            || list_messages(&chair, &community).iter().all(|message| message["state"] == "accepted")
        );
        gateway.assert_no_requests();
    }

    fn delivery_reports_require_a_valid_gateway_signature(server, gateway) {
        server.wait_until(12);
        let (community, chair) = create_quiet_community(server);
        send_test_message(&chair, &community);
        let id = gateway.next().id();
        wait_for_state(&chair, &community, "accepted");
        let body = json!({ "reports": [{ "id": id, "state": "failed" }] });
        let key = GatewayKey::demo();
        let now = server.now().as_second();
        let send_report = |seconds: i64, name: &str, signature: &str| {
            let request = server.request(
                "POST",
                "/api/v1/messages/reports"
            ).json(&body).header("Yepiao-Key", name);
            request.header(
                "Yepiao-Timestamp",
                &seconds.to_string()
            ).header("Yepiao-Signature", signature).send()
        };
        let bytes = body.to_string();
        let good = key.sign("gateway/v1|report", now, bytes.as_bytes());
        for (what, answer) in [
            ("nothing signed", server.post("/api/v1/messages/reports", &body)),
            ("another body", send_report(now, &key.name, &key.sign("gateway/v1|report", now, b"{}"))),
            (
                "the other direction",
                send_report(now, &key.name, &key.sign("gateway/v1|send", now, bytes.as_bytes()))
            ),
            ("another time", send_report(now + 1, &key.name, &good)),
            (
                "too old",
                send_report(
                    now - 400,
                    &key.name,
                    &key.sign("gateway/v1|report", now - 400, bytes.as_bytes())
                )
            ),
            ("another key", send_report(now, "other", &good)),
            ("no hexadecimal", send_report(now, &key.name, "zz")),
        ] {
            assert_eq!(answer.status, 401, "{what}");
            answer.problem(401, "bad_signature");
        }
        assert_eq!(list_messages(&chair, &community)[0]["state"], "accepted");
        send_report(now, &key.name, &good).ok(204);
        assert_eq!(wait_for_state(&chair, &community, "failed")["because"], "undeliverable");
        for reports in [
            json!([]),
            json!([{ "id": id, "state": "read" }]),
            json!(vec![json!({ "id": id, "state": "failed" }); 201])
        ] {
            let request = server.request("POST", "/api/v1/messages/reports").signed(&key);
            request.json(&json!({ "reports": reports })).send().problem(400, "bad_body");
        }
    }

    fn a_test_message_is_refused_for_an_account_without_a_phone(server, gateway) {
        let operator = server.operator();
        let community = operator.create_community("湖光小区");
        let link = operator.invite(&community, "chair");
        let body = json!({
            "secret": link,
            "login": "without-phone",
            "name": "王",
            "password": PASSWORD
        });
        server.post("/api/v1/invitations/accept", &body).ok(201);
        let chair = server.sign_in("without-phone", PASSWORD);
        let answer = chair.request(
            "POST",
            &format!("/api/v1/communities/{community}/messages/trial")
        ).send();
        // A phone number cannot be added to an account, so the error must not ask the user to add
        // one.
        let refused = answer.problem(409, "no_phone");
        assert!(!refused["title"].as_str().unwrap().contains('请'), "{refused}");
        gateway.assert_no_requests();
    }
}

/// The service is killed after the gateway receives the message but before the result is stored.
/// The retry has the same id, so the gateway can detect the duplicate.
fn a_message_is_resent_with_the_same_id_after_a_power_cut(database: Option<Database>) {
    let gateway = Gateway::new();
    let server = Server::spawn_with(database, &["--sms-url", &gateway.url]);
    let key = GatewayKey::from_file(&server.folder().join("secrets.toml"));
    server.wait_until(10);
    let (community, chair) = create_quiet_community(&server);
    let login = chair.login.clone();

    gateway.answers([Reply::Nothing]);
    send_test_message(&chair, &community);
    let first = gateway.next();
    first.assert_signed(&key);
    assert_eq!(list_messages(&chair, &community)[0]["state"], "sending");

    server.kill();
    let server = server.restarted();
    server.wait_until(11);
    let chair = server.sign_in(&login, PASSWORD);
    // The unanswered attempt counts as a failure.
    assert_eq!(wait_for_state(&chair, &community, "waiting")["failures"], 1);

    server.wait(30);
    let again = gateway.next();
    assert_eq!(again.id(), first.id());
    again.assert_signed(&key);
    wait_for_state(&chair, &community, "accepted");

    let secrets = server.folder().join("secrets.toml");
    let doctor = program(&[
        "doctor",
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
    ]);
    assert!(doctor.out.contains("good  messages waiting: 0"), "{}", doctor.out);

    let log = server.stop_and_read_log();
    for what in [PHONE, "app=hg", again.header("yepiao-signature"), "测试短信"] {
        assert!(!log.contains(what), "the log holds {what}");
    }
}

#[test]
fn a_message_is_resent_with_the_same_id_after_a_power_cut_sqlite() {
    a_message_is_resent_with_the_same_id_after_a_power_cut(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_message_is_resent_with_the_same_id_after_a_power_cut_postgres() {
    a_message_is_resent_with_the_same_id_after_a_power_cut(Some(Database::new()));
}

#[test]
fn without_a_gateway_messages_stay_in_a_list_that_only_tests_can_read() {
    let server = Server::on_sqlite();
    server.wait_until(12);
    let (community, chair) = create_quiet_community(&server);
    send_test_message(&chair, &community);
    wait_for_state(&chair, &community, "accepted");
    let stored: Value = server.get("/api/test-outbox").ok(200);
    assert_eq!((stored.as_array().unwrap().len(), &stored[0]["phone"]), (1, &json!(PHONE)));

    let gateway = Gateway::new();
    Server::with_gateway(None, &gateway.url).get("/api/test-outbox").problem(404, "not_found");
}

/// A queued message is stored without its phone number or text in plaintext.
#[test]
fn a_stolen_database_reveals_no_phone_numbers() {
    let gateway = Gateway::new();
    let server = Server::with_gateway(None, &gateway.url);
    server.wait_until(22);
    let (community, chair) = create_quiet_community(&server);
    send_test_message(&chair, &community);
    let text = server.raw_database().unwrap();
    assert!(!text.contains(PHONE) && !text.contains("测试短信"));
}

#[test]
fn a_gateway_that_is_not_safe_or_has_no_key_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let secrets = folder.path().join("secrets.toml");
    program(&["secrets", "--out", secrets.to_str().unwrap()]).ok();
    let database = format!("sqlite:{}", folder.path().join("a.db").display());
    program(&["migrate", "--database", &database]).ok();
    let run_command = |command: &str, more: &[&str]| {
        program(
            &[
                &[command, "--database", &database, "--secrets-file", secrets.to_str().unwrap()],
                more,
            ]
            .concat(),
        )
    };

    assert!(
        run_command("serve", &["--sms-url", "http://sms.example.cn/"])
            .expect_error()
            .contains("https://")
    );
    assert!(
        run_command("serve", &["--sms-signature", "长".repeat(13).as_str()])
            .expect_error()
            .contains("signature")
    );
    let doctor = run_command("doctor", &["--sms-url", "http://sms.example.cn/"]);
    assert!(
        doctor.code == Some(1) && doctor.out.contains("BAD   messages to phones"),
        "{doctor:?}"
    );
    assert!(
        run_command("doctor", &[])
            .ok()
            .contains("good  messages to phones: none are sent (no --sms-url)")
    );

    assert!(
        run_command("doctor", &[])
            .ok()
            .contains("good  real-name service: none (no --identity-url)")
    );
    let with_reference = ["--identity-url", "https://id.example.cn/?reference={reference}"];
    assert!(run_command("doctor", &with_reference).ok().contains("good  real-name service: there"));
    let without_reference = ["--identity-url", "https://id.example.cn/"];
    assert!(run_command("serve", &without_reference).expect_error().contains("{reference}"));
    assert!(run_command("doctor", &without_reference).out.contains("BAD   real-name service"));

    assert!(
        run_command("doctor", &["--sms-url", "https://sms.example.cn/"])
            .ok()
            .contains("good  messages to phones: to the gateway")
    );

    let text = std::fs::read_to_string(&secrets).unwrap();
    std::fs::write(&secrets, text.split("\n[gateway]").next().unwrap()).unwrap();
    assert!(
        run_command("serve", &["--sms-url", "https://sms.example.cn/"])
            .expect_error()
            .contains("gateway: there are no keys")
    );
    run_command("doctor", &[]).ok();

    let templates = program(&[
        "admin",
        "sms-templates",
        "--sms-signature",
        "湖光业主",
        "--public-url",
        "https://vote.example.cn",
    ])
    .ok();
    for line in [
        "otp_vote: 【湖光业主】验证码 {code}，用于业主大会投票",
        "slip_with_link: 【湖光业主】",
        "phone_changed: ",
        "otp_staff: ",
    ] {
        assert!(templates.contains(&format!("\n{line}")), "{templates}");
    }
    assert!(templates.contains("请打开 vote.example.cn/r "), "{templates}");

    let linkless = program(&["admin", "sms-templates", "--sms-templates", "4-no-link"]).ok();
    assert!(
        linkless.contains("\nslip_without_link: ") && !linkless.contains("localhost"),
        "{linkless}"
    );

    let for_console =
        |provider: &str| program(&["admin", "sms-templates", "--sms-provider", provider]);
    for (provider, expected) in [
        ("aliyun", "\nslip_void: 您的投票通知单已作废，编号前四位 ${first}，后四位 ${second}。"),
        ("tencent", "\nslip_void: 您的投票通知单已作废，编号前四位 {1}，后四位 {2}。"),
        ("aliyun-verify", "does not accept custom templates"),
    ] {
        let printed = for_console(provider).ok();
        assert!(printed.contains(expected) && !printed.contains('【'), "{printed}");
    }
    assert!(for_console("aliyun").ok().contains("变量属性 of each variable, choose 其他号码"));
    assert_eq!(for_console("tencent").ok().matches("may not allow variables").count(), 3);
    assert!(for_console("huawei").expect_error().contains("there is no \"huawei\""));
}
