//! Whole elections in which eight candidates win, under different rules for forming a committee.

use std::path::{Path, PathBuf};

use crate::builders::nominations::{form, id_number};
use crate::builders::terms::day;
use crate::builders::{Nominee, later, next_code};
use crate::prelude::*;

/// The candidates in stroke order, followed by the other owners.
const OWNERS: [&str; 12] = [
    "丁一", "王二", "石三", "刘四", "李五", "周六", "赵七", "钱八", "黄九", "韩十", "郑兰", "冯梅",
];
const CANDIDATES: usize = 10;
const WINNERS: usize = 8;

const VECTORS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors");

fn phone(owner: usize) -> String {
    format!("139000000{owner:02}")
}

fn publish_roll<'s>(
    server: &'s Server,
    place: &str,
    seats: u16,
    changes: &[Value],
) -> Announced<'s> {
    let mut roll = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for (index, name) in OWNERS.iter().enumerate() {
        let room = 101 + index;
        roll.push_str(&format!("1,1,{room},80.00,{name},{},{}\n", id_number(room), phone(index)));
    }

    let Community { chair, id: community, .. } = CommunityBuilder::new(server).place(place).build();
    let version = chair.import_roll(&community, roll.as_bytes());

    let item = json!({
        "type": "committee", "title": "选举委员", "scope": "whole", "seats": seats, "alternates": 0
    });
    let body = json!({ "title": "业主大会", "items": [item] });
    let poll = Announced::draft(chair, community, &body);
    let etag = poll.chair.get(&poll.path).etag();
    poll.chair.put(&format!("{}/rules", poll.path), &etag, &json!({ "changes": changes })).ok(200);

    poll.step("publish-roll", &json!({ "roll_version": version["id"] }));
    poll
}

fn publish_candidates<'s>(server: &'s Server, poll: &Announced<'s>) {
    let election = Election {
        server,
        community: poll.community.clone(),
        chair: server.sign_in(&poll.chair.login, PASSWORD),
        members: [(); 2].map(|()| poll.chair.add_staff(&poll.community, "member")),
        poll: poll.poll.clone(),
    };
    poll.step("open-nomination", &json!({}));

    for (owner, name) in OWNERS.iter().enumerate().take(CANDIDATES) {
        let room = (101 + owner).to_string();
        let sent = election.request_code(&room, name).ok(202);
        let code = next_code(server, &phone(owner), 0);
        let answer = election.try_nominate(&room, name, &sent["challenge"], &code, &form());
        election.accept(&Nominee::of(&answer.ok(201)));
    }
    poll.step("publish-candidates", &json!({ "rule": "strokes" }));
}

/// Returns the path of the full record, which has passed `yepiao verify` and `belenios-tool`.
fn hold_election(server: &Server, place: &str, seats: u16, changes: &[Value]) -> PathBuf {
    let mut poll = publish_roll(server, place, seats, changes);
    poll.wait(server, 16 * DAY);
    publish_candidates(server, &poll);
    poll.wait(server, 16 * DAY);
    let [opens, closes] = [21, 31].map(|days| later(poll.waited, days));
    poll.step("announce", &json!({ "opens": opens, "closes": closes }));

    let mut open = Open::of(server, poll);
    let teller = open.poll.appoints("teller");
    let marks: Vec<usize> = (0..WINNERS).collect();
    for voter in &open.voters {
        open.cast(&open.token(&teller, voter), &open.mark(voter, &marks, 1), None).ok(201);
    }
    open.ends(None);
    open.opens();
    open.result();

    let record = server.folder().join("record.zip");
    std::fs::write(&record, open.download_full_record()).unwrap();
    record
}

fn verify(record: &Path) -> Value {
    serde_json::from_str(&program(&["verify", "--json", record.to_str().unwrap()]).ok()).unwrap()
}

#[track_caller]
fn assert_committee(report: &Value, least: usize, verdict: &str) {
    let item = &report["items"][0];
    let reading = &item["readings"]["by_rule"];

    assert_eq!(report["verdict"], "valid");
    assert_eq!((&item["least"], &reading["verdict"]), (&json!(least), &json!(verdict)));
    assert_eq!(reading["elected"], json!((0..WINNERS).collect::<Vec<_>>()));
}

fn eight_of_nine_form_a_committee_by_default(server: &Server) {
    let record = hold_election(server, "national", 9, &[]);

    assert_committee(&verify(&record), 5, "seats_empty");
}

fn over_half_of_nine_is_five(server: &Server) {
    let record = hold_election(server, "zhejiang-hangzhou", 9, &[]);

    assert_committee(&verify(&record), 5, "seats_empty");
}

fn over_half_of_eleven_is_six(server: &Server) {
    let record = hold_election(server, "zhejiang-hangzhou", 11, &[]);

    assert_committee(&verify(&record), 6, "seats_empty");
}

fn eight_of_nine_form_no_committee_if_all_seats_are_needed(server: &Server) {
    let rule =
        json!({ "key": "formation", "value": "all_seats", "basis": "A", "source": "会议决定" });
    let record = hold_election(server, "national", 9, &[rule]);

    let report = verify(&record);
    assert_committee(&report, 9, "too_few_elected");
    let assumed = report["remarks"]["rules"]["assumed"].as_array().unwrap();
    assert!(assumed.contains(&json!("formation")), "{assumed:?}");

    // The browser's verifier must give the same report.
    let stored = Path::new(VECTORS).join("record-formation.zip");
    let stored_report = stored.with_extension("json");
    let verify_stored = || {
        let mut report = verify(&stored);
        report["file"] = json!("record-formation.zip");
        report
    };
    if std::env::var("YEPIAO_VECTORS").as_deref() == Ok("write") {
        std::fs::copy(&record, &stored).unwrap();
        std::fs::write(&stored_report, format!("{}\n", verify_stored())).unwrap();
    }
    let expected: Value = serde_json::from_slice(&std::fs::read(stored_report).unwrap()).unwrap();
    assert_eq!(verify_stored(), expected);
}

fn a_new_poll_is_offered_the_seats_of_its_place(server: &Server) {
    let Community { chair, id: community, .. } =
        CommunityBuilder::new(server).place("tianjin").build();
    let path = format!("/api/v1/communities/{community}/rules");

    let effective = chair.get(&path).ok(200)["effective"].clone();
    let rules = effective["rules"].as_array().unwrap();
    let seats = rules.iter().find(|rule| rule["key"] == "seats").unwrap();
    assert_eq!((&effective["id"], &seats["value"]["max"]), (&json!("tianjin"), &json!(15)));
}

/// Enters a committee in Tianjin, where it can have 15 seats. Returns the chair, and the paths of
/// the community and the term.
fn enter_committee(server: &Server, seats: usize) -> (Person<'_>, String, String) {
    let Community { chair, id: community, .. } =
        CommunityBuilder::new(server).place("tianjin").build();

    let members: Value = OWNERS.iter().take(seats).map(|name| json!({ "name": name })).collect();
    let body = json!({
        "starts_on": day(server, -400), "ends_on": day(server, 100), "seats": seats, "members": members
    });
    let path = format!("/api/v1/communities/{community}");
    let term = chair.post(&format!("{path}/terms"), &body).ok(201);
    let term = format!("{path}/terms/{}", term["id"].as_str().unwrap());
    (chair, path, term)
}

fn a_renewal_keeps_more_than_eleven_seats(server: &Server) {
    let (chair, community, term) = enter_committee(server, 13);

    chair.post(&format!("{term}/polls"), &json!({ "purpose": "renewal" })).ok(201);

    let polls = chair.get(&format!("{community}/polls")).ok(200);
    let poll = format!("{community}/polls/{}", polls["items"][0]["id"].as_str().unwrap());
    assert_eq!(chair.get(&poll).ok(200)["items"][0]["seats"], 13);
}

fn a_by_election_may_enlarge_a_committee_to_the_local_maximum(server: &Server) {
    let (chair, community, _) = enter_committee(server, 11);

    let is_warned = |seats: u16| {
        let item = json!({
            "type": "committee", "title": "增选", "scope": "vacancies", "seats": seats, "alternates": 0
        });
        let body = json!({ "title": format!("增选 {seats} 人"), "items": [item] });
        let poll = chair.post(&format!("{community}/polls"), &body).ok(201);
        let road = chair.get(&format!("{community}/polls/{}/road", poll["id"].as_str().unwrap()));
        road.ok(200).to_string().contains("committee_size")
    };

    assert_eq!([4, 6].map(is_warned), [false, true]);
}

stories!(
    a_renewal_keeps_more_than_eleven_seats,
    a_by_election_may_enlarge_a_committee_to_the_local_maximum,
    eight_of_nine_form_a_committee_by_default,
    over_half_of_nine_is_five,
    over_half_of_eleven_is_six,
    eight_of_nine_form_no_committee_if_all_seats_are_needed,
    a_new_poll_is_offered_the_seats_of_its_place
);
