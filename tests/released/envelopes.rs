//! In a poll from 0.5.0, tellers replace lost paper ballots, or find that nobody voted.

use serde_json::{Value, json};

use crate::poll::{Poll, Trustee};
use crate::releases::CA8683CD;
use crate::service::{DAY, Service};
use crate::stored::Stored;
use crate::upgrade::opened;

fn begin_voting(service: &Service, poll: &Poll<'_>) {
    service.wait(17 * DAY + 60);
    poll.comes_to("open");
    poll.tellers[0].post(&poll.path("papers"), &json!({ "count": 24 }));
}

/// Decrypts the result, and returns the disclosure in its verified record.
fn finish(poll: &Poll<'_>) -> Value {
    poll.opens_sums(&[1, 3].map(|place| Trustee { place, key: format!("keys/trustee{place}") }));
    poll.verify_record()["disclosure"].clone()
}

#[test]
fn a_replacement_wins_over_the_lost_ballot() {
    let stored = Stored::on_sqlite(&CA8683CD, "announced");
    let service = opened(&stored);
    let poll = Poll::new(&service, stored.folder());
    begin_voting(&service, &poll);

    let [issuer, receiver] = &poll.tellers;
    let issue =
        json!({ "voters": [{ "number": 1 }, { "number": 2 }], "again": true, "handed": true });
    let lost = &issuer.post(&poll.path("papers/issue"), &issue)["papers"];
    let replacements = &issuer.post(&poll.path("papers/issue"), &issue)["papers"];
    for paper in [&lost[0], &lost[1], &replacements[0]] {
        let envelope = json!({ "serial": paper["serial"], "envelope": "sound" });
        let received = receiver.post(&poll.path("papers/return"), &envelope);
        assert_eq!(received["fate"], "valid");
        assert!(received["said"]["zh"].as_str().unwrap().contains("补发"), "{received}");
    }
    assert_eq!(issuer.get(&poll.path("papers"))["reasons"], json!({ "replaced": 1 }));

    poll.closes();
    poll.counts_papers(2, lost[0]["area"].as_u64().unwrap() + lost[1]["area"].as_u64().unwrap());
    let addenda = &finish(&poll)["addenda"];
    assert_eq!(addenda[0]["kind"], "replacement_counted");
    assert_eq!(addenda[1]["kind"], "original_counted");
}

#[test]
fn a_poll_with_boxes_is_counted_although_nobody_voted() {
    let stored = Stored::on_sqlite(&CA8683CD, "announced");
    let service = opened(&stored);
    let poll = Poll::new(&service, stored.folder());
    begin_voting(&service, &poll);

    let issue = json!({ "building": "1", "handed": true, "boxes": true });
    poll.tellers[0].post(&poll.path("papers/issue"), &issue);
    poll.closes();

    assert!(!finish(&poll).to_string().contains("boxes_unchecked"));
    assert_eq!(poll.state(), "counted");
}
