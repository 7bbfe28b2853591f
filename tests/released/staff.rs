//! A client of 0.5.0 knows nothing about colleague confirmations, and still completes its poll.

use serde_json::{Value, json};

use crate::poll::Poll;
use crate::releases::CA8683CD;
use crate::service::{PASSWORD, Person, Service};
use crate::stages::assert_elects_committee;
use crate::stored::Stored;
use crate::upgrade::opened;

/// Changes the staff before the meeting notice, finishes the election and inspects its result.
fn run_election(prepare: impl FnOnce(&Service, &Poll<'_>), inspect: impl FnOnce(&Poll<'_>)) {
    let stored = Stored::on_sqlite(&CA8683CD, "candidates_published");
    let service = opened(&stored);
    let poll = Poll::new(&service, stored.folder());

    prepare(&service, &poll);
    assert_elects_committee(&stored, &service, &poll);
    inspect(&poll);
}

fn reset_tellers(service: &Service, poll: &Poll<'_>) {
    for teller in &poll.tellers {
        let id = teller.get("/api/v1/me")["id"].take();
        let path = poll.community_path(&format!("staff/{}/reset", id.as_str().unwrap()));
        let (created, _) = poll.chair.request("POST", &path, &[], b"");

        let (_, secret) = created["link"].as_str().unwrap().split_once('#').unwrap();
        service
            .post("/api/v1/invitations/reset", &json!({ "secret": secret, "password": PASSWORD }));
    }
}

/// Sets a name, together with a phone number that no owner has.
fn rename(person: &Person<'_>, name: &str) {
    let path = "/api/v1/me/profile";
    let (_, etag) = person.request("GET", path, &[], b"");
    let body = json!({ "name": name, "phone": "13804312345" }).to_string();
    person.send("PUT", path, &[("If-Match", &etag.unwrap())], body.as_bytes());
}

/// Lists the levels of the verified record's remarks that contain `words`.
fn list_levels(poll: &Poll<'_>, words: &str) -> Vec<Value> {
    let report = poll.verify_record();
    let lines = report["disclosure"]["lines"].as_array().unwrap().iter();
    lines
        .filter(|line| line["zh"].as_str().unwrap().contains(words))
        .map(|line| line["level"].clone())
        .collect()
}

#[test]
fn tellers_whose_passwords_were_reset_before_the_notice_can_count() {
    run_election(reset_tellers, |poll| assert_eq!(list_levels(poll, "有 18 张选票"), ["warning"]));
}

#[test]
fn a_losers_namesake_can_count_without_a_warning() {
    run_election(
        |_, poll| rename(&poll.tellers[0], "陈文华"),
        |poll| assert_eq!(list_levels(poll, "同名"), ["fact"]),
    );
}

#[test]
fn a_winners_namesake_can_count_under_a_warning() {
    run_election(
        |_, poll| rename(&poll.tellers[0], "丁文华"),
        |poll| assert_eq!(list_levels(poll, "同名"), ["warning"]),
    );
}

#[test]
fn a_confirmation_in_the_console_avoids_the_warning() {
    let prepare = |_: &Service, poll: &Poll<'_>| {
        rename(&poll.tellers[0], "丁文华");
        let question = poll.chair.get(&poll.path("staff-questions"))["questions"][0]["id"].take();
        poll.chair.post(&poll.path("staff-questions/confirm"), &json!({ "question": question }));
    };
    run_election(prepare, |poll| assert!(list_levels(poll, "同名").is_empty()));
}
