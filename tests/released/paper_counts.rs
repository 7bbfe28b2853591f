//! Continues a paper count and its recount from wherever a release left them. The service holds the
//! poll's key. Every voter was against the proposal, but the first count has them all in favour.

use serde_json::{Value, json};

use crate::poll::Poll;
use crate::service::{DAY, LIKE_A_LAPTOP, Person, Service};
use crate::stored::Stored;
use crate::upgrade::opened_with;

const TURNOUT: u64 = 18;
/// The area of every flat, in hundredths of a square metre.
pub(crate) const FLAT_AREA: u64 = 7050;
pub(crate) const IN_FAVOUR: usize = 0;
pub(crate) const AGAINST: usize = 1;

/// Submits totals in which every ballot has this answer.
pub(crate) fn enter_totals(poll: &Poll<'_>, counter: &Person<'_>, answer: usize) {
    let all = json!({ "people": TURNOUT, "area": TURNOUT * FLAT_AREA });
    let none = json!({ "people": 0, "area": 0 });
    let mut options = [&none; 3];
    options[answer] = &all;

    let totals = json!({
        "pile": { "unused": 0, "valid": TURNOUT, "void": 0, "duplicate": 0 },
        "questions": [{ "options": options, "valid": all, "blank": none, "invalid": none }]
    });
    counter.post(&poll.path("papers/tally"), &totals);
}

#[track_caller]
pub(crate) fn assert_verdict(poll: &Poll<'_>, verdict: &str) {
    let item = &poll.json("result")["certified"]["items"][0];
    assert_eq!(item["readings"]["by_rule"]["verdict"], verdict, "{item}");
    poll.verify_record();
}

/// The second teller has submitted her totals, and the first is still typing.
pub(crate) fn finish_count(poll: &Poll<'_>) {
    enter_totals(poll, &poll.tellers[0], IN_FAVOUR);
    poll.seal_sheet(poll.tellers.each_ref());
    poll.comes_to("counted");

    assert_verdict(poll, "carried");
}

fn hold_proposed_recount(service: &Service, poll: &Poll<'_>) {
    poll.tellers[1].send("POST", &poll.path("rulings/1/confirm"), &[], b"");
    enter_totals(poll, &poll.tellers[0], AGAINST);
    finish_recount(service, poll);
}

fn finish_recount(service: &Service, poll: &Poll<'_>) {
    enter_totals(poll, &poll.chair, AGAINST);
    poll.seal_sheet([&poll.tellers[0], &*poll.chair]);

    assert_correction_becomes_final(service, poll);
}

fn assert_correction_becomes_final(service: &Service, poll: &Poll<'_>) {
    let original = poll.json("result?original=true");
    assert_eq!(poll.json("result")["supersedes"], original["certificate_digest"].as_str().unwrap());
    assert_verdict(poll, "rejected");

    poll.post_notice("result");
    service.wait(45 * DAY);
    poll.comes_to("final");
}

pub(crate) fn a_half_typed_paper_count_can_be_finished(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());

    // Without the same key, the teller's browser could not decrypt what she has typed.
    let released: Value = serde_json::from_str(&stored.text("counts/draft-key.json")).unwrap();
    let (current, _) = poll.tellers[0].request("POST", &poll.path("papers/draft-key"), &[], b"");
    assert_eq!(current["key"], released["key"].as_str().unwrap());
    assert_eq!(current["method"], "independent");

    finish_count(&poll);
    poll.chair.change("POST", &poll.path("publish-result"), &json!({}));
    let recount =
        json!({ "kind": "recount", "reason": "票数抄反了", "witnesses": ["见证甲", "见证乙"] });
    poll.tellers[0].post(&poll.path("rulings"), &recount);

    hold_proposed_recount(&service, &poll);
    poll.assert_public_edition("public");
}

pub(crate) fn a_proposed_recount_can_be_confirmed_and_held(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());

    // The release logged the miscount, but its record did not carry it.
    assert_eq!(poll.verify_record()["disclosure"]["facts"]["miscount"], true);

    hold_proposed_recount(&service, &poll);
    poll.assert_public_edition("full");
}

pub(crate) fn a_running_recount_keeps_the_first_counters_totals(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);

    finish_recount(&service, &Poll::new(&service, stored.folder()));
}

pub(crate) fn a_corrected_result_keeps_its_record_and_becomes_final(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());
    assert_correction_becomes_final(&service, &poll);

    let released_record = &stored.release.files["counts/recounted.zip"];
    assert!(poll.public("record") == *released_record, "the record has changed");
}
