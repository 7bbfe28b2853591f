//! Continues an election with signed paper ballots, in which two candidates tie for the last seat.
//! An authority later annulled it.

use serde_json::{Value, json};

use crate::json_output::check_output;
use crate::paper_counts::FLAT_AREA;
use crate::poll::Poll;
use crate::service::{LIKE_A_LAPTOP, Person, waits};
use crate::stored::Stored;
use crate::upgrade::opened_with;

const TURNOUT: u64 = 18;
const VOTES: [u64; 6] = [16, 16, 16, 16, 13, 13];

fn weigh(people: u64) -> Value {
    json!({ "people": people, "area": people * FLAT_AREA })
}

fn read_term(poll: &Poll<'_>) -> Value {
    poll.chair.get(&poll.community_path("terms"))["items"][0].take()
}

#[track_caller]
fn assert_record_is_unchanged(stored: &Stored, poll: &Poll<'_>, name: &str) {
    assert!(poll.public("record") == stored.release.files[name], "the record has changed");
}

/// The second teller has submitted her totals.
pub(crate) fn a_count_of_signed_ballots_can_be_finished(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());
    assert_eq!(poll.chair.get(&poll.path(""))["ballot"], "signed");

    let question = json!({
        "options": VOTES.map(weigh),
        "valid": weigh(TURNOUT),
        "blank": weigh(0),
        "invalid": weigh(0)
    });
    let pile = json!({ "unused": 0, "valid": TURNOUT, "void": 0, "duplicate": 0 });
    let totals = json!({ "pile": pile, "questions": [question] });
    poll.tellers[0].post(&poll.path("papers/tally"), &totals);
    poll.seal_sheet(poll.tellers.each_ref());
    poll.comes_to("counted");

    let item = &poll.json("result")["certified"]["items"][0];
    assert_eq!(item["readings"]["by_rule"]["ties"][0]["seats"], 1, "{item}");
    poll.verify_record();
}

pub(crate) fn a_tied_seat_can_be_put_to_a_new_vote(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());

    // The chair shortened the objection period, which the record states in a supplement.
    assert_record_is_unchanged(stored, &poll, "ties/supplemented.zip");
    let verify = "verify ties/supplemented.zip";
    check_output(stored.release, stored.folder(), verify, 0, "verify-supplement.json");

    let term = read_term(&poll);
    assert_eq!(term["members"].as_array().unwrap().len(), 4, "{term}");

    let (revote, _) = poll.chair.request("POST", &poll.path("revote"), &[], b"");
    assert_eq!(revote["items"][0]["seats"], 1, "{revote}");
}

pub(crate) fn an_annulment_still_holds_and_can_be_revoked(stored: &Stored) {
    let service = opened_with(stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());
    assert_record_is_unchanged(stored, &poll, "ties/annulled.zip");
    assert_eq!(read_term(&poll)["annulled"], true);

    let revocation = json!({ "kind": "revoke", "reason": "原决定已被撤销", "revokes": 1 });
    poll.chair.post(&poll.path("rulings"), &revocation);
    Person::new(&service, "yunwei").send("POST", &poll.path("rulings/2/confirm"), &[], b"");

    waits("the term", || read_term(&poll)["annulled"].is_null().then_some(()));
    poll.verify_record();
}
