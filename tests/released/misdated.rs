//! Finishes the counts that 0.6.0 dated before the end of voting. `make-misdated` created them.

use serde_json::{Value, json};

use super::paper_counts::{AGAINST, enter_totals};
use super::poll::{Poll, Trustee};
use super::service::{DAY, Service, yepiao};
use super::stored::Stored;

pub(crate) fn is_declared_misdated(report: &Value) -> bool {
    report["disclosure"]["lines"].to_string().contains("the tally sheet is dated before")
}

/// The released verifier knows no declaration, so it goes on rejecting these records.
#[track_caller]
fn assert_valid_with_note(stored: &Stored, poll: &Poll<'_>) {
    poll.downloads_record("result.zip");
    let report = yepiao(stored.folder(), &["verify", "result.zip", "--json"]);

    assert!(is_declared_misdated(&report.parse().unwrap()), "{report}");
    assert!(is_declared_misdated(&poll.json("result")));
}

/// Has the chair of the poll from `paper_only` use her key.
pub(crate) fn decrypt_as_chair(service: &Service, poll: &Poll<'_>) {
    service.run_jobs_after(0);

    let chair = Trustee { place: 1, key: "paper_only/trustee1".to_owned() };
    poll.submit_decryptions(&[chair], &[poll.own_trustee_secret(&poll.chair)]);
    service.run_jobs_after(0);
}

#[track_caller]
pub(crate) fn assert_becomes_final(service: &Service, poll: &Poll<'_>) {
    if poll.state() == "counted" {
        poll.chair.change("POST", &poll.path("publish-result"), &json!({}));
    }
    poll.post_notice("result");

    service.run_jobs_after(DAY);
    assert_eq!(poll.state(), "published");
    service.run_jobs_after(45 * DAY);
    assert_eq!(poll.state(), "final");
}

pub(crate) fn trustees_can_decrypt_a_stuck_count(stored: &Stored) {
    let service = Service::start_paused(stored);
    let poll = Poll::new(&service, stored.folder());
    let undeclared = poll.chair.try_get(&format!("/api/v1/public/polls/{}/record", poll.id));
    assert!(undeclared.as_str().unwrap().contains("record_not_ready"));

    decrypt_as_chair(&service, &poll);

    assert_valid_with_note(stored, &poll);
    assert_eq!(poll.turnout(), 10);
}

pub(crate) fn a_stuck_log_only_grows(stored: &Stored) {
    let query = "SELECT leaf AS text FROM log_leaves ORDER BY idx";
    let before = stored.engine().texts(query).unwrap();

    let service = Service::start_paused(stored);
    service.run_jobs_after(0);

    assert_valid_with_note(stored, &Poll::new(&service, stored.folder()));
    assert!(stored.engine().texts(query).unwrap().starts_with(&before));
}

pub(crate) fn a_stuck_count_finishes_and_can_be_recounted(stored: &Stored) {
    let service = Service::start_paused(stored);
    let poll = Poll::new(&service, stored.folder());
    service.run_jobs_after(0);
    assert_valid_with_note(stored, &poll);

    let recount =
        json!({ "kind": "recount", "reason": "票数抄反了", "witnesses": ["见证甲", "见证乙"] });
    poll.tellers[0].post(&poll.path("rulings"), &recount);
    poll.tellers[1].send("POST", &poll.path("rulings/1/confirm"), &[], b"");
    let counters = [&poll.tellers[0], &*poll.chair];
    for counter in counters {
        enter_totals(&poll, counter, AGAINST);
    }
    poll.seal_sheet(counters);

    assert_valid_with_note(stored, &poll);
    assert_becomes_final(&service, &poll);
}

pub(crate) fn misdated_totals_can_be_sealed(stored: &Stored) {
    let service = Service::start_paused(stored);
    let poll = Poll::new(&service, stored.folder());

    poll.seal_sheet(poll.tellers.each_ref());
    service.run_jobs_after(0);

    assert!(!is_declared_misdated(&poll.verify_record()));
}

pub(crate) fn a_misdated_recount_gets_a_valid_record(stored: &Stored) {
    let service = Service::start_paused(stored);
    let poll = Poll::new(&service, stored.folder());
    let certificate = poll.json("result")["certificate_digest"].take();

    service.run_jobs_after(0);

    assert_valid_with_note(stored, &poll);
    assert_eq!(poll.json("result")["certificate_digest"], certificate.as_str().unwrap());
    assert_becomes_final(&service, &poll);
}

pub(crate) fn a_final_result_with_a_misdated_recount_stays_final(stored: &Stored) {
    let service = Service::start_paused(stored);
    let poll = Poll::new(&service, stored.folder());

    service.run_jobs_after(0);

    assert_eq!(poll.state(), "final");
    assert_valid_with_note(stored, &poll);
}
