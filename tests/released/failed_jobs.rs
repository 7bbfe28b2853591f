//! Damages stored polls, and checks that staff are told and that nothing invalid is published.

use serde_json::{Value, json};

use super::paper_counts::{AGAINST, IN_FAVOUR, assert_verdict, enter_totals};
use super::poll::{PHOTO, Poll};
use super::releases::{B8D6329, D4BFE4E6, D4BFE4E6_MISDATED};
use super::service::{DAY, Person, Service};
use super::stored::Stored;

fn execute(stored: &Stored, statement: &str) {
    stored.engine().texts(statement).unwrap();
}

/// Returns the English titles of a person's tasks about failed jobs.
fn list_failures(poll: &Poll<'_>, person: &Person<'_>) -> Value {
    let today = person.get(&poll.community_path("tasks"));
    let tasks = today["tasks"].as_array().unwrap().iter();

    tasks
        .filter(|task| task["kind"] == "job_failed")
        .map(|task| task["title"]["en"].clone())
        .collect()
}

/// Makes writes to a table fail for this many seconds, and expects a task until they work again.
#[track_caller]
fn assert_task_during_fault(
    stored: &Stored,
    service: &Service,
    table: &str,
    seconds: i64,
    title: &str,
) {
    let poll = Poll::new(service, stored.folder());
    let body = "BEGIN SELECT RAISE(ABORT, 'disk error'); END";
    execute(stored, &format!("CREATE TRIGGER fault BEFORE INSERT ON {table} {body}"));

    assert_ne!(service.try_jobs_after(seconds), json!([]));
    assert_eq!(list_failures(&poll, &poll.chair), json!([title]));
    assert_eq!(list_failures(&poll, &poll.tellers[0]), json!([title]));

    execute(stored, "DROP TRIGGER fault");
    service.run_jobs_after(600);
    assert_eq!(list_failures(&poll, &poll.chair), json!([]));
}

#[test]
fn a_failed_count_is_a_task_until_it_succeeds() {
    let stored = Stored::on_sqlite(&D4BFE4E6, "counting");
    let service = Service::start_paused(&stored);
    let poll = Poll::new(&service, stored.folder());
    enter_totals(&poll, &poll.tellers[0], IN_FAVOUR);
    poll.seal_sheet(poll.tellers.each_ref());

    assert_task_during_fault(
        &stored,
        &service,
        "results",
        0,
        "Yepiao could not compute the result",
    );

    assert_verdict(&poll, "carried");
}

#[test]
fn a_failed_timer_is_a_task_until_it_succeeds() {
    let stored = Stored::on_sqlite(&D4BFE4E6, "paper_only");
    let service = Service::start_paused(&stored);

    let title = "Yepiao could not close voting";
    assert_task_during_fault(&stored, &service, "poll_steps", 8 * DAY, title);

    assert_eq!(Poll::new(&service, stored.folder()).state(), "closed");
}

#[test]
fn a_term_that_cannot_be_started_is_a_task_until_it_is() {
    let stored = Stored::on_sqlite(&B8D6329, "filed");
    let service = Service::start_paused(&stored);

    let title = "Yepiao could not update the committee after a poll";
    assert_task_during_fault(&stored, &service, "terms", 0, title);
}

#[test]
fn an_invalid_recount_is_not_sealed_and_can_be_submitted_again() {
    let stored = Stored::on_sqlite(&D4BFE4E6, "recounting");
    let service = Service::start_paused(&stored);
    let poll = Poll::new(&service, stored.folder());
    let counters = [&poll.tellers[0], &*poll.chair];
    enter_totals(&poll, &poll.chair, AGAINST);
    execute(&stored, "DROP TRIGGER paper_tallies_no_update");
    execute(&stored, "UPDATE paper_tallies SET name = '' WHERE round = 2");

    let (scan, _) = poll.tellers[0].request("PUT", &poll.path("papers/scan"), &[], PHOTO);
    let refusal =
        poll.chair.try_send("POST", &poll.path("papers/seal"), &[], scan.to_string().as_bytes());
    assert!(refusal.as_str().unwrap().contains("没有封存"), "{}", refusal.status_code);
    assert_verdict(&poll, "carried");

    poll.chair.post(&poll.path("papers/begin-anew"), &json!({ "reason": "没有封存成" }));
    for counter in counters {
        enter_totals(&poll, counter, AGAINST);
    }
    poll.seal_sheet(counters);
    assert_verdict(&poll, "rejected");
}

#[test]
fn a_corrected_record_that_fails_its_audit_is_not_published() {
    let stored = Stored::on_sqlite(&D4BFE4E6_MISDATED, "misdated_recount");
    // The service no longer notices the misdated sheet, so it does not declare it.
    execute(&stored, "UPDATE logs SET closed_at = 0");
    execute(&stored, "UPDATE results SET corrected_record = NULL");
    let service = Service::start_paused(&stored);
    let poll = Poll::new(&service, stored.folder());

    let failures = service.try_jobs_after(0).to_string();

    assert!(failures.contains("entered before voting closed"), "{failures}");
    assert_eq!(list_failures(&poll, &poll.chair), json!(["Yepiao could not update the record"]));
    let record = poll.chair.try_get(&format!("/api/v1/public/polls/{}/record", poll.id));
    assert_eq!(record.status_code, 500);
}
