//! Completes a paper-only poll on a laptop that has neither SMS nor a public address.

use serde_json::{Value, json};

use super::poll::{Poll, Trustee};
use super::stages::run_until_filed;
use super::stored::Stored;
use super::upgrade::opened_with;

/// The area of every flat, in hundredths of a square metre.
const FLAT_AREA: u64 = 7050;
/// Exactly two thirds of the 24 voters, so that losing any stored ballot would miss the quorum.
const TURNOUT: u64 = 16;

/// The last flat's owner was unknown at the announcement, and needs a second reviewer's approval.
fn admit_late_owner(poll: &Poll<'_>) {
    let claims = poll.community_path("claims");
    let claim = &poll.chair.get(&claims)["items"][0];
    let review = format!("{claims}/{}/second-review", claim["id"].as_str().unwrap());
    poll.tellers[0].post(&review, &json!({ "verdict": "approve" }));

    poll.returns_papers(&[(&json!({ "number": 24 }), "valid")]);
}

/// The release received ten ballots, and handed out five more that have not been returned.
pub(crate) fn a_running_paper_only_poll_can_be_completed(stored: &Stored) {
    let service = opened_with(stored, &["--test-without", "sms,public-url"]);
    let poll = Poll::new(&service, stored.folder());
    assert_eq!((poll.state().as_str(), poll.turnout()), ("open", 10));

    let refusal = poll.chair.try_send("POST", &poll.path("slips/print"), &[], b"{}");
    let refusal: Value = serde_json::from_slice(refusal.as_bytes()).unwrap();
    assert_eq!(refusal["code"], "paper_only");

    let (namesakes, _) =
        poll.chair.request("POST", &poll.community_path("roll/namesakes/look"), &[], b"");
    assert_eq!(namesakes["items"][0]["is_answered"], true, "{namesakes}");

    for serial in stored.text("paper_only/unreturned").lines() {
        let envelope = json!({ "serial": serial, "envelope": "sound" });
        assert_eq!(poll.tellers[1].post(&poll.path("papers/return"), &envelope)["fate"], "valid");
    }
    admit_late_owner(&poll);

    poll.closes();
    poll.counts_papers(TURNOUT, TURNOUT * FLAT_AREA);
    let chair = Trustee { place: 1, key: "paper_only/trustee1".to_owned() };
    poll.decrypt(&[chair], &[poll.own_trustee_secret(&poll.chair)]);
    run_until_filed(&service, &poll, TURNOUT);

    assert_eq!(poll.verify_record()["participation"]["paper"]["people"], TURNOUT);

    let item = &poll.json("result")["certified"]["items"][0];
    assert_eq!(item["readings"]["by_rule"]["verdict"], "carried", "{item}");
}
