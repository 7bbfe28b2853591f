//! Tests detours and unusable files in `yepiao tour`. The browser tests cover its main path.

mod privacy;
mod visitor;

use serde_json::{Value, json};
use visitor::{MESSY_ROLL, Tour, form};

/// Seven flats, which is as few as the tour accepts. Sun Lixin has a reviewer's name.
const SMALLEST_ROLL: &str = "Flat,Owner,Area\n101,Alice Marlow,80\n102,Ben Okafor,95.5\n\
    201,Carla Diaz,80.25\n202,Sun Lixin,95\n301,Eva Novak,300\n302,Finn Hale,61\n401,Gita Rao,77\n";

fn begin_with(file: &[u8]) -> Tour {
    let tour = Tour::start();
    tour.upload(file).ok();

    let report = tour.order(&json!({ "order": "own", "owner": 0 }));
    assert_eq!(report["position"], "register", "{report}");
    tour
}

/// Takes the steps that follow the publication, and returns the verifier's report.
fn vote_and_verify(tour: &Tour) -> String {
    tour.advance_to("vote");
    tour.vote();
    assert_eq!(tour.report()["position"], "voted");
    tour.advance_to("verify");

    let report = tour.verify();
    assert!(report.contains("5 elected for 5 seats"), "{report}");
    assert!(report.contains("no ballots were left out or disputed"), "{report}");
    assert!(!report.contains("! "), "{report}");
    report
}

#[test]
fn an_unusable_file_is_explained_and_another_can_follow() {
    let tour = Tour::start();
    let explain = |file: &[u8]| {
        let problem = tour.upload(file).body;
        assert_eq!(tour.report()["position"], "start");
        problem["detail"].as_str().unwrap().to_owned()
    };

    assert!(explain(b"").contains("empty"));
    assert!(explain(b"%PDF-1.7\n\0\0\0").contains("Excel"));
    assert!(explain("房号,业主\n101,张三\n".as_bytes()).contains("area"));

    let too_few = explain(SMALLEST_ROLL.replace("Gita Rao,77", "Gita Rao,").as_bytes());
    assert!(too_few.contains("at least 7") && too_few.contains("Row 8"), "{too_few}");

    tour.upload(MESSY_ROLL).ok();
    let roll = tour.get("tour/roll").ok();
    let column = |list: &str, field: &str| -> Value {
        roll[list].as_array().unwrap().iter().map(|row| row[field].clone()).collect()
    };
    assert_eq!([&roll["flats"], &roll["area_centi_m2"]], [9, 95_453]);
    assert_eq!(column("left_out", "line"), json!([8, 12, 14]));
    assert_eq!(
        column("owners", "name"),
        json!(["张建国", "李秀兰", "王强", "赵敏", "陈志远", "杨光", "张建国", "周涛", "吴桂英"])
    );

    tour.order(&json!({ "order": "own", "owner": 0 }));
    assert!(tour.upload(MESSY_ROLL).body["detail"].as_str().unwrap().contains("Start over"));
}

#[test]
fn a_visitor_who_gives_no_number_and_rejects_herself_still_reaches_a_result() {
    let tour = begin_with(SMALLEST_ROLL.as_bytes());
    tour.register(&json!({}));
    tour.advance_to("nominate");

    let nomination = tour.nominate();
    tour.advance_to("review");
    let rejection = json!({ "verdict": "reject", "reasons": ["owes_property_fee"], "note": "No" });
    tour.review(&nomination, &rejection);
    assert_eq!(tour.report()["position"], "nominated");
    tour.advance_to("review");

    let candidates = tour.publish();
    assert_eq!(candidates.len(), 6);
    assert!(!candidates.contains(&"Alice Marlow".to_owned()));
    vote_and_verify(&tour);
}

#[test]
fn a_visitor_who_is_not_on_the_roll_and_rejects_her_first_photo_is_enrolled_on_voting_day() {
    let tour = begin_with(SMALLEST_ROLL.as_bytes());
    let registration = tour.register(&json!({ "name": "Hana Sato", "way": "photo" }));
    assert_eq!(tour.report()["position"], "register");

    tour.send_photo(&registration);
    tour.advance_to("approve");
    tour.decide_photo("reject", &json!({ "reason": "unreadable" }));
    assert_eq!(tour.report()["position"], "register");

    tour.send_photo(&registration);
    assert_eq!(tour.report()["position"], "approve");
    tour.decide_photo("confirm", &json!({}));
    assert_eq!(tour.report()["position"], "nominate");
    assert_eq!(tour.visitor()["name"], "Hana Sato");

    let nomination = tour.nominate();
    tour.advance_to("review");
    tour.review(&nomination, &json!({ "verdict": "accept" }));
    tour.publish();
    tour.advance_to("vote");
    assert_eq!(tour.stage(&registration), "enrolled");
}

#[test]
fn a_visitor_who_refuses_the_photo_votes_with_a_code() {
    let tour = begin_with(SMALLEST_ROLL.as_bytes());
    tour.register(&json!({ "way": "live" }));
    tour.advance_to("nominate");

    let nomination = tour.nominate();
    tour.advance_to("review");
    tour.review(&nomination, &json!({ "verdict": "accept" }));
    tour.publish();
    vote_and_verify(&tour);
}

#[test]
fn a_visitor_who_skips_registering_and_sends_forms_without_a_code_is_elected() {
    let tour = begin_with(MESSY_ROLL);
    let send_form = |name: &str| {
        let body = json!({ "unit": tour.visitor()["unit"], "name": name, "form": form() });
        let path = format!("v1/public/polls/{}/nominations/forms", tour.id("poll"));
        tour.post(&path, &body).ok()["id"].as_str().unwrap().to_owned()
    };

    send_form("路人甲");
    let report = tour.order(&json!({ "order": "advance" }));
    assert_eq!(report["position"], "nominate");
    assert!(report["failure"].as_str().unwrap().contains("returned your form"), "{report}");

    let nomination = send_form("张建国");
    tour.advance_to("review");
    tour.review(&nomination, &json!({ "verdict": "accept", "saw_document": true }));
    assert_eq!(tour.publish().len(), 7);

    let report = vote_and_verify(&tour);
    let own_line = report.split("→ 张建国").nth(1).unwrap().split('→').next().unwrap();
    assert!(!own_line.contains("not"), "{report}");
}

#[test]
fn the_tour_goes_on_if_a_visitor_registers_a_room_without_its_building() {
    let roll = SMALLEST_ROLL.replace("Flat,", "Building,Flat,").replace('\n', "\n1,");
    let roll = format!("{roll}402,Omar Haddad,70\n2,101,Ivy Chen,88\n");
    let tour = begin_with(roll.as_bytes());
    let visitor = tour.visitor();
    let mut claim = json!({ "unit": { "room": "101" }, "name": "Hana Sato", "way": "photo" });

    let registration = tour.register(&claim);
    tour.send_photo(&registration);
    tour.advance_to("register");
    assert_eq!(tour.stage(&registration), "rejected");

    let tour = begin_with(roll.as_bytes());
    claim["way"] = Value::Null;
    tour.register(&claim);
    tour.advance_to("nominate");
    assert_eq!(tour.visitor()["name"], visitor["name"]);
}

#[test]
fn a_visitor_who_registers_a_new_flat_and_replaces_her_slip_can_vote() {
    let tour = begin_with(SMALLEST_ROLL.as_bytes());
    let claim =
        json!({ "unit": { "room": "909" }, "name": "Hana Sato", "phone": "+852 0000 0000" });
    tour.register(&claim);
    tour.advance_to("nominate");
    assert_eq!(tour.visitor()["name"], "Hana Sato");

    let nomination = tour.nominate();
    tour.advance_to("review");
    tour.review(&nomination, &json!({ "verdict": "accept" }));
    tour.publish();
    tour.advance_to("vote");

    let slip = tour.report()["election"]["slip"].take();
    assert_eq!(slip["room"], "909");
    let path = format!("/voters/{}/slip", slip["number"]);
    tour.as_chair(&path, Some(&json!({ "because": "lost" })), "").ok();

    tour.advance_to("vote");
    assert_ne!(tour.report()["election"]["slip"]["url"], slip["url"]);
    tour.vote();
    tour.advance_to("verify");
}

#[test]
fn a_visitor_who_reopens_and_rejects_a_rival_can_publish() {
    let tour = begin_with(SMALLEST_ROLL.as_bytes());
    tour.register(&json!({ "phone": "13900000001" }));
    tour.advance_to("nominate");
    let nomination = tour.nominate();
    tour.advance_to("review");

    let rival = tour.as_chair("/nominations", None, "").ok()["items"][1].take();
    let (id, etag) = (rival["id"].as_str().unwrap(), format!("\"{}\"", rival["version"]));
    tour.as_chair(&format!("/nominations/{id}/reopen"), Some(&Value::Null), &etag).ok();
    tour.review(id, &json!({ "verdict": "reject", "reasons": ["local_rule"], "note": "No" }));
    tour.review(&nomination, &json!({ "verdict": "accept" }));

    tour.advance_to("review");
    assert_eq!(tour.publish().len(), 6);
}

#[test]
fn a_company_counts_once_and_namesakes_count_twice() {
    let more = "501,翠湖置业有限公司,90\n502,翠湖置业有限公司,90\n601,Gita Rao,70\n";
    let tour = begin_with(format!("{SMALLEST_ROLL}{more}").as_bytes());

    tour.register(&json!({}));
    tour.advance_to("nominate");
    let nomination = tour.nominate();
    tour.advance_to("review");
    tour.review(&nomination, &json!({ "verdict": "accept" }));
    tour.publish();

    let report = vote_and_verify(&tour);
    assert!(report.contains("took part of 9 owners"), "{report}");
}

#[test]
fn a_cancelled_election_stops_the_tour_until_it_starts_over() {
    let tour = Tour::start();
    tour.order(&json!({ "order": "sample" }));
    let first_poll = tour.id("poll");

    let etag = tour.as_chair("", None, "").etag;
    tour.as_chair("/cancel", Some(&json!({ "reason": "Just curious" })), &etag).ok();
    assert_eq!(tour.report()["position"], "stopped");

    assert_eq!(tour.order(&json!({ "order": "restart" }))["position"], "start");
    assert_eq!(tour.get(&format!("v1/public/polls/{first_poll}")).status, 404);
    assert_eq!(tour.order(&json!({ "order": "sample" }))["position"], "register");
}

#[test]
fn the_tour_skips_the_wait_for_a_public_draw() {
    let tour = begin_with(SMALLEST_ROLL.as_bytes());
    tour.register(&json!({}));
    tour.advance_to("nominate");
    let nomination = tour.nominate();
    tour.advance_to("review");
    tour.review(&nomination, &json!({ "verdict": "accept" }));

    let now = tour.get("v1/public/service").ok()["now"].take();
    let now: jiff::Timestamp = now.as_str().unwrap().parse().unwrap();
    let seed_from = now + jiff::SignedDuration::from_hours(35);
    let draw = json!({ "source": "Lottery", "seed_from": seed_from.to_string() });
    tour.as_chair("/candidates/lots", Some(&draw), "").ok();
    assert_eq!(tour.report()["position"], "drawing");
    tour.advance_to("review");

    let etag = tour.as_chair("", None, "").etag;
    tour.as_chair("/publish-candidates", Some(&json!({ "rule": "draw" })), &etag).ok();
    tour.advance_to("vote");
}

#[test]
fn a_visitor_with_the_name_of_the_chair_or_a_reviewer_can_accept_her_nomination() {
    for name in ["Zhou Shuhua", "Sun Lixin"] {
        let tour = Tour::start();
        tour.order(&json!({ "order": "sample" }));
        tour.register(&json!({ "name": name }));
        tour.advance_to("nominate");

        let nomination = tour.nominate();
        tour.advance_to("review");
        tour.review(&nomination, &json!({ "verdict": "accept" }));
        assert!(tour.publish().contains(&name.to_owned()));
    }
}
