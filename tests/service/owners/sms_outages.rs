//! A gateway that is slow, down or refuses everything: what the operator, the chair and the owners
//! learn, and how codes get out.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, Barrier};

use serde_json::{Value, json};

use crate::owners::messages::reports;
use crate::owners::sms_providers::count_rows;
use crate::support::cluster::Database;
use crate::support::gateway::{Gateway, Reply};
use crate::support::server::{Person, Server};
use crate::support::wait::wait_for;

pub(super) fn show_state(server: &Server) -> Value {
    server.get("/api/v1/public/sms").ok(200)
}

/// The kinds of the tasks in somebody's only estate.
pub(super) fn list_tasks(person: &Person<'_>) -> Vec<String> {
    let work = person.get("/api/v1/work").ok(200);
    work["communities"][0]["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|task| task["kind"].as_str().unwrap().to_owned())
        .collect()
}

/// An estate without a roll, whose petitioners type their numbers.
struct Estate<'s> {
    server: &'s Server,
    operator: Person<'s>,
    chair: Person<'s>,
    id: String,
}

impl<'s> Estate<'s> {
    fn new(server: &'s Server) -> Self {
        server.wait_until(12);
        let operator = server.operator();
        let id = operator.founds("湖光小区");
        Self { server, chair: operator.brings(&id, "chair"), operator, id }
    }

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

    /// The level and the English state of a finding on the page 系统; empty if there is none.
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

    /// Whether owners are told that SMS are out, and whether the chair is.
    fn who_is_told(&self) -> (bool, bool) {
        (
            show_state(self.server)["estate_codes_out"] == true,
            list_tasks(&self.chair).contains(&"sms_out".to_owned()),
        )
    }

    /// The sum of the metrics whose names and labels begin like this.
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

fn refused_codes_are_shown_until_a_test_message_goes_out(estate: &Estate<'_>, gateway: &Gateway) {
    gateway.answers([422; 8].map(Reply::Status));
    assert_eq!(estate.who_is_told(), (false, false));
    estate.ask_for_codes(0..8);
    estate.wait_for_finding("bad the provider refused 8 of the last 8 messages (HTTP 422)");
    assert_eq!(estate.who_is_told(), (true, true));
    assert_eq!(estate.read_finding("messages to phones"), "", "nothing calls SMS good meanwhile");
    let tried = estate
        .operator
        .post("/api/v1/system/test-messages", &json!({ "phone": "13804312345" }))
        .ok(200);
    assert!(tried["code"].is_string(), "{tried}");
    assert_eq!(
        (estate.who_is_told(), estate.read_finding("recent messages")),
        ((false, false), String::new())
    );
    assert_eq!(estate.read_finding("messages to phones"), "good to the gateway");
    estate.ask_for_codes(8..9);
    estate.wait_for_finding("good one has just been sent");
}

#[test]
fn the_end_of_an_outage_withdraws_its_advice_and_is_posted() {
    let gateway = Gateway::new();
    let robot = Gateway::new();
    let server = Server::of_the_program_with(
        None,
        &["--sms-url", &gateway.url, "--sms-templates", "4", "--alert-url", &robot.url],
    );
    let estate = Estate::new(&server);
    // Eight codes and the alert.
    gateway.answers([422; 9].map(Reply::Status));
    estate.ask_for_codes(0..8);
    estate.wait_for_finding("bad the provider refused 8 of the last 8");
    server.wait(61);
    wait_for("the failed alert", || {
        estate.read_finding("alerts by SMS").starts_with("note the last one did not")
    });
    estate
        .operator
        .post("/api/v1/system/test-messages", &json!({ "phone": "13804312345" }))
        .ok(200);
    let finding = estate.read_finding("alerts by SMS");
    assert!(finding.starts_with("good"), "{finding}");
    server.wait(61);
    while !robot.next().json()["text"]["content"]
        .as_str()
        .unwrap()
        .contains("短信的故障已经不再出现")
    {}
}

fn dead_numbers_that_a_visitor_types_alarm_no_owner(estate: &Estate<'_>, gateway: &Gateway) {
    estate.ask_for_codes(0..8);
    let ids: Vec<String> = (0..8).map(|_| gateway.next().id()).collect();
    estate.wait_for_attempts("taken", 8);
    wait_for("an empty queue", || estate.read_finding("messages waiting") == "good 0");
    for id in &ids {
        reports(estate.server, id, "failed").ok(204);
    }
    estate.wait_for_finding("bad 8 of the last 8 reported messages were not delivered");
    assert_eq!(estate.who_is_told(), (false, false));
}

fn late_reports_on_earlier_messages_are_no_outage(estate: &Estate<'_>, gateway: &Gateway) {
    let send = |petitioners: Range<u32>| -> Vec<String> {
        estate.ask_for_codes(petitioners.clone());
        let ids = petitioners.map(|_| gateway.next().id()).collect();
        wait_for("an empty queue", || {
            count_rows(estate.server, "messages WHERE state <> 'accepted'") == 0
        });
        estate.server.wait(60);
        ids
    };
    let earlier = send(0..11);
    let later = send(11..26);
    // A carrier gives up on a phone that is switched off long after it has reported the others.
    for (ids, state) in [(later, "delivered"), (earlier, "failed")] {
        for id in &ids {
            reports(estate.server, id, state).ok(204);
        }
        estate.server.wait(60);
    }
    let finding = estate.read_finding("recent messages");
    assert!(finding.starts_with("good"), "{finding}");
}

fn a_code_is_tried_twice_a_minute_while_the_gateway_is_down(
    estate: &Estate<'_>,
    gateway: &Gateway,
) {
    // More than the six attempts of a notice.
    gateway.answers([502; 8].map(Reply::Status));
    estate.ask_for_codes(0..1);
    let first = gateway.next();
    for attempts in 1..=8 {
        let is_recorded = format!("messages WHERE state = 'waiting' AND failures = {attempts}");
        wait_for(&is_recorded, || count_rows(estate.server, &is_recorded) == 1);
        if attempts == 8 {
            estate.wait_for_finding(
                "bad 8 attempts in a row did not reach the provider, or it has a fault (HTTP 502)",
            );
            assert_eq!(estate.who_is_told(), (true, true));
            assert!(!estate.read_finding("messages waiting").starts_with("good"));
            wait_for("the metric", || estate.read_metric("yepiao_messages_overdue_seconds") >= 200);
        }
        estate.server.wait(30);
        assert_eq!(gateway.next().id(), first.id());
    }
    estate.wait_for_finding("good");
    assert_eq!(estate.who_is_told(), (false, false));
}

fn many_codes_are_with_the_gateway_at_once(estate: &Estate<'_>, gateway: &Gateway) {
    // No call is answered before all have come.
    let barrier = Arc::new(Barrier::new(12));
    gateway.answers((0..12).map(|_| Reply::Together(Arc::clone(&barrier))));
    estate.ask_for_codes(0..12);
    assert_eq!((0..12).map(|_| gateway.next().id()).collect::<BTreeSet<_>>().len(), 12);
    estate.wait_for_attempts("taken", 12);
    assert_eq!(estate.read_metric("yepiao_messages_total"), 12);
}

/// Runs each story with a gateway of its own, on both engines.
macro_rules! estate_stories {
    ($($name:ident),+ $(,)?) => {$(
        mod $name {
            use super::{Database, Estate, Gateway, Server};

            fn run(database: Option<Database>) {
                let gateway = Gateway::new();
                super::$name(&Estate::new(&Server::with_gateway(database, &gateway.url)), &gateway);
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

estate_stories!(
    refused_codes_are_shown_until_a_test_message_goes_out,
    dead_numbers_that_a_visitor_types_alarm_no_owner,
    late_reports_on_earlier_messages_are_no_outage,
    a_code_is_tried_twice_a_minute_while_the_gateway_is_down,
    many_codes_are_with_the_gateway_at_once,
);

#[test]
fn notices_leave_room_for_a_code_among_the_calls_that_the_operator_allows() {
    let gateway = Gateway::new();
    let server =
        Server::of_the_program_with(None, &["--sms-url", &gateway.url, "--sms-calls", "2"]);
    let estate = Estate::new(&server);
    let barrier = Arc::new(Barrier::new(2));
    gateway.answers([Reply::Together(Arc::clone(&barrier)), Reply::Together(barrier)]);
    for _ in 0..3 {
        estate
            .chair
            .request("POST", &format!("/api/v1/communities/{}/messages/trial", estate.id))
            .send()
            .ok(202);
    }
    assert_eq!(gateway.next().json()["template"], "trial");
    estate.ask_for_codes(0..1);
    assert_eq!(
        [(); 3].map(|()| gateway.next().json()["template"].clone()),
        ["code", "trial", "trial"]
    );
}
