//! Tests of a gateway that is slow, down or refusing messages. They check who is warned and whether
//! codes are still sent.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, Barrier};

use crate::builders::sms::{reports, show_state};
use crate::builders::tasks::list_tasks;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::database::{alter, count_rows};
use crate::support::gateway::{Gateway, Reply};
use crate::support::operator::stop_sms_alerts;

/// Creates a community without a roll, where petitioners enter their own phone numbers.
fn set_up(server: &Server) -> Community<'_> {
    server.wait_until(12);
    Community::new(server)
}

impl Community<'_> {
    fn ask_for_codes(&self, petitioners: Range<u32>) {
        for number in petitioners {
            let unit = json!({ "building": "1", "stair": "1", "room": format!("1{number:02}") });
            let body = json!({
                "unit": unit,
                "name": "王伟",
                "phone": format!("139000000{number:02}"),
                "area": 9000
            });
            self.server
                .post(&format!("/api/v1/public/communities/{}/petition-code", self.id), &body)
                .ok(202);
        }
    }

    /// Returns the level and English state of a check on the System page, or an empty string if it
    /// is not listed.
    fn read_finding(&self, subject: &str) -> String {
        let report = self.operator.get("/api/v1/system/checks?fresh=true").ok(200);
        let found = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|finding| finding["subject"]["en"] == subject);
        found.map_or_else(String::new, |found| {
            format!(
                "{} {}",
                found["level"].as_str().unwrap(),
                found["state"]["en"].as_str().unwrap()
            )
        })
    }

    #[track_caller]
    fn wait_for_finding(&self, start: &str) {
        wait_for(start, || self.read_finding("recent messages").starts_with(start));
    }

    /// Returns whether the owners and the chair, respectively, are warned of an SMS outage.
    fn outage_warnings(&self) -> (bool, bool) {
        (
            show_state(self.server)["estate_codes_out"] == true,
            list_tasks(&self.chair).contains(&"sms_out".to_owned()),
        )
    }

    /// Returns the sum of the metrics whose lines begin with `start`.
    fn read_metric(&self, start: &str) -> u32 {
        let metrics = self.server.get("/metrics").text;
        metrics
            .lines()
            .filter(|line| line.starts_with(start))
            .map(|line| line.rsplit(' ').next().unwrap().parse::<u32>().unwrap())
            .sum()
    }

    #[track_caller]
    fn wait_for_attempts(&self, outcome: &str, count: u32) {
        let name = format!("yepiao_messages_total{{outcome=\"{outcome}\"");
        wait_for(&name, || self.read_metric(&name) >= count);
    }
}

fn refused_codes_are_reported_as_an_outage_until_a_test_message_succeeds(
    fixture: &Community<'_>,
    gateway: &Gateway,
) {
    stop_sms_alerts(fixture.server);
    gateway.answers([422; 8].map(Reply::Status));
    assert_eq!(fixture.outage_warnings(), (false, false));

    fixture.ask_for_codes(0..8);
    fixture.wait_for_finding("bad the provider refused 8 of the last 8 messages (HTTP 422)");
    assert_eq!(fixture.outage_warnings(), (true, true));
    assert_eq!(fixture.read_finding("messages to phones"), "", "nothing calls SMS good meanwhile");

    let tried = fixture
        .operator
        .post("/api/v1/system/test-messages", &json!({ "phone": "13804312345" }))
        .ok(200);
    assert!(tried["code"].is_string(), "{tried}");
    assert_eq!(
        (fixture.outage_warnings(), fixture.read_finding("recent messages")),
        ((false, false), String::new())
    );
    assert_eq!(fixture.read_finding("messages to phones"), "good to the gateway");

    fixture.ask_for_codes(8..9);
    fixture.wait_for_finding("good one has just been sent");
}

#[test]
fn recovery_from_an_outage_clears_the_warning_and_notifies_the_webhook() {
    let gateway = Gateway::new();
    let webhook = Gateway::new();
    let server =
        Server::spawn_with(None, &["--sms-url", &gateway.url, "--alert-url", &webhook.url]);
    let fixture = set_up(&server);

    // The gateway refuses eight codes and the alert.
    gateway.answers([422; 9].map(Reply::Status));
    fixture.ask_for_codes(0..8);
    fixture.wait_for_finding("bad the provider refused 8 of the last 8");
    server.wait(61);
    wait_for("the failed alert", || {
        fixture.read_finding("alerts by SMS").starts_with("note the last one did not")
    });

    fixture
        .operator
        .post("/api/v1/system/test-messages", &json!({ "phone": "13804312345" }))
        .ok(200);
    let finding = fixture.read_finding("alerts by SMS");
    assert!(finding.starts_with("good"), "{finding}");

    server.wait(61);
    while !webhook.next().json()["text"]["content"]
        .as_str()
        .unwrap()
        .contains("短信的故障已经不再出现")
    {}
}

fn undeliverable_numbers_entered_by_a_visitor_do_not_trigger_an_outage_warning(
    fixture: &Community<'_>,
    gateway: &Gateway,
) {
    fixture.ask_for_codes(0..8);
    let ids: Vec<String> = (0..8).map(|_| gateway.next().id()).collect();
    fixture.wait_for_attempts("taken", 8);
    wait_for("an empty queue", || fixture.read_finding("messages waiting") == "good 0");

    for id in &ids {
        reports(fixture.server, id, "failed").ok(204);
    }
    fixture.wait_for_finding("bad 8 of the last 8 reported messages were not delivered");
    assert_eq!(fixture.outage_warnings(), (false, false));
}

fn late_failure_reports_for_earlier_messages_do_not_count_as_an_outage(
    fixture: &Community<'_>,
    gateway: &Gateway,
) {
    stop_sms_alerts(fixture.server);
    let send = |petitioners: Range<u32>| -> Vec<String> {
        fixture.ask_for_codes(petitioners.clone());
        let ids = petitioners.map(|_| gateway.next().id()).collect();
        wait_for("an empty queue", || {
            count_rows(fixture.server, "messages WHERE state <> 'accepted'") == 0
        });
        fixture.server.wait(60);
        ids
    };

    let earlier = send(0..11);
    let later = send(11..26);
    // A carrier gives up on a phone that is switched off long after it has reported the others.
    for (ids, state) in [(later, "delivered"), (earlier, "failed")] {
        for id in &ids {
            reports(fixture.server, id, state).ok(204);
        }
        fixture.server.wait(60);
    }

    let finding = fixture.read_finding("recent messages");
    assert!(finding.starts_with("good"), "{finding}");
}

fn a_code_is_tried_twice_a_minute_while_the_gateway_is_down(
    fixture: &Community<'_>,
    gateway: &Gateway,
) {
    stop_sms_alerts(fixture.server);

    // Fail more often than the six attempts that a notice is allowed.
    gateway.answers([502; 8].map(Reply::Status));
    fixture.ask_for_codes(0..1);
    let first = gateway.next();

    for attempts in 1..=8 {
        let is_recorded = format!("messages WHERE state = 'waiting' AND failures = {attempts}");
        wait_for(&is_recorded, || count_rows(fixture.server, &is_recorded) == 1);
        if attempts == 8 {
            fixture.wait_for_finding(
                "bad 8 attempts in a row did not reach the provider, or it has a fault (HTTP 502)",
            );
            assert_eq!(fixture.outage_warnings(), (true, true));
            assert!(!fixture.read_finding("messages waiting").starts_with("good"));
            wait_for("the metric", || {
                fixture.read_metric("yepiao_messages_overdue_seconds") >= 200
            });
        }
        fixture.server.wait(30);
        assert_eq!(gateway.next().id(), first.id());
    }

    fixture.wait_for_finding("good");
    assert_eq!(fixture.outage_warnings(), (false, false));
}

fn codes_are_sent_to_the_gateway_concurrently(fixture: &Community<'_>, gateway: &Gateway) {
    // The gateway does not respond until all twelve requests have arrived.
    let barrier = Arc::new(Barrier::new(12));
    gateway.answers((0..12).map(|_| Reply::Together(Arc::clone(&barrier))));
    fixture.ask_for_codes(0..12);
    assert_eq!((0..12).map(|_| gateway.next().id()).collect::<BTreeSet<_>>().len(), 12);
    fixture.wait_for_attempts("taken", 12);
    assert_eq!(fixture.read_metric("yepiao_messages_total"), 12);
}

/// Starts a service as a process, with an owner 王伟 in flat 101 who can ask for a code.
fn start_with_owner(gateway: &Gateway) -> (Server, String) {
    let server = Server::spawn_with(None, &["--sms-url", &gateway.url]);
    let roll = "楼栋,单元,房号,业主姓名,建筑面积,手机号\n1,1,101,王伟,90,13900000101\n";
    let path = Election::nominating_on(&server, roll).public("nominations/code");
    stop_sms_alerts(&server);
    (server, path)
}

/// Returns what a visitor who asks for a code for flat 101 is told about an outage.
fn ask_by_name(server: &Server, path: &str, name: &str) -> Value {
    let unit = json!({ "building": "1", "stair": "1", "room": "101" });
    server.post(path, &json!({ "unit": unit, "name": name })).ok(202)["sms_unavailable"].clone()
}

#[test]
fn a_failing_code_does_not_reveal_that_its_owner_is_on_the_roll() {
    let gateway = Gateway::new();
    let (server, path) = start_with_owner(&gateway);
    let before = show_state(&server);

    gateway.answers([502; 9].map(Reply::Status));
    ask_by_name(&server, &path, "王伟");
    for attempts in 1..=4 {
        let is_recorded = format!("messages WHERE state = 'waiting' AND failures >= {attempts}");
        wait_for(&is_recorded, || count_rows(&server, &is_recorded) == 1);
        server.wait(30);
    }

    assert_eq!(show_state(&server), before);
    assert_eq!(ask_by_name(&server, &path, "无此人"), Value::Null);
}

fn hold_all_messages(server: &Server) {
    let columns = "template, topic, reason, code, since, retry_at";
    let hold = "'', NULL, 'balance', '', 0, 9000000000000";
    alter(server, &format!("INSERT INTO sms_holds ({columns}) VALUES ({hold})"));
}

#[test]
fn a_hold_does_not_reveal_that_an_owner_is_on_the_roll() {
    let gateway = Gateway::new();
    let (server, path) = start_with_owner(&gateway);
    let before = show_state(&server);

    hold_all_messages(&server);
    assert_eq!(ask_by_name(&server, &path, "王伟"), Value::Null);
    assert_eq!((count_rows(&server, "messages"), show_state(&server)), (1, before));

    set_up(&server).ask_for_codes(0..1);
    assert_eq!(ask_by_name(&server, &path, "无此人"), "outage");
}

fn a_hold_becomes_public_once_a_typed_number_waits(fixture: &Community<'_>, _: &Gateway) {
    hold_all_messages(fixture.server);
    assert_eq!(fixture.outage_warnings(), (false, true));

    fixture.ask_for_codes(0..1);
    assert_eq!(fixture.outage_warnings(), (true, true));
}

/// Runs each test with its own gateway on both database engines.
macro_rules! outage_tests {
    ($($name:ident),+ $(,)?) => {$(
        mod $name {
            use super::{Database, Gateway, Server, set_up};

            fn run(database: Option<Database>) {
                let gateway = Gateway::new();
                super::$name(&set_up(&Server::with_gateway(database, &gateway.url)), &gateway);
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
    )+};
}

outage_tests!(
    refused_codes_are_reported_as_an_outage_until_a_test_message_succeeds,
    undeliverable_numbers_entered_by_a_visitor_do_not_trigger_an_outage_warning,
    late_failure_reports_for_earlier_messages_do_not_count_as_an_outage,
    a_code_is_tried_twice_a_minute_while_the_gateway_is_down,
    codes_are_sent_to_the_gateway_concurrently,
    a_hold_becomes_public_once_a_typed_number_waits,
);

#[test]
fn one_concurrent_gateway_call_is_reserved_for_codes() {
    let gateway = Gateway::new();
    let server = Server::spawn_with(None, &["--sms-url", &gateway.url, "--sms-calls", "2"]);
    let fixture = set_up(&server);

    let barrier = Arc::new(Barrier::new(2));
    gateway.answers([Reply::Together(Arc::clone(&barrier)), Reply::Together(barrier)]);
    for _ in 0..3 {
        fixture
            .chair
            .request("POST", &format!("/api/v1/communities/{}/messages/trial", fixture.id))
            .send()
            .ok(202);
    }
    assert_eq!(gateway.next().json()["template"], "phone_reached");

    fixture.ask_for_codes(0..1);
    assert_eq!(
        [(); 3].map(|()| gateway.next().json()["template"].clone()),
        ["otp_estate", "phone_reached", "phone_reached"]
    );
}
