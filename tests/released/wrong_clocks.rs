//! Continues stored paper counts while the laptop's clock is wrong or has just been corrected.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::misdated::{assert_becomes_final, decrypt_as_chair, is_declared_misdated};
use super::paper_counts::{AGAINST, FLAT_AREA, IN_FAVOUR, assert_verdict, enter_totals};
use super::poll::Poll;
use super::releases::D4BFE4E6;
use super::service::{DAY, Person, Service};
use super::stored::Stored;

const FLAT_BATTERY: &str = "2021-01-01T00:00:00Z";

/// Starts the service, and confirms whatever time it asks about.
fn start_and_confirm(stored: &Stored, now: Timestamp) -> Service {
    let service = Service::start_at(stored, now);
    let confirmation = json!({ "now": now.to_string() });
    Person::new(&service, "yunwei").post("/api/v1/system/clock/confirm", &confirmation);

    service.run_jobs_after(0);
    service
}

fn parse_time(value: &Value) -> Timestamp {
    value.as_str().unwrap().parse().unwrap()
}

#[track_caller]
fn assert_in_order(poll: &Poll<'_>) {
    let steps = poll.json("steps");
    let times = steps["items"].as_array().unwrap().iter().map(|step| parse_time(&step["at"]));

    assert!(times.is_sorted(), "{steps}");
    assert!(!is_declared_misdated(&poll.verify_record()));
}

/// Restarts with the right time, and checks that owners still get their objection period.
fn assert_final_after_correction(stored: &Stored) {
    let service = start_and_confirm(stored, stored.time.parse().unwrap());
    let poll = Poll::new(&service, stored.folder());

    assert_in_order(&poll);
    assert_becomes_final(&service, &poll);
}

#[test]
fn a_poll_that_closed_by_a_fast_clock_is_published_on_the_same_evening() {
    let stored = Stored::on_sqlite(&D4BFE4E6, "paper_only");
    let evening = stored.time.parse::<Timestamp>().unwrap() + SignedDuration::from_secs(8 * DAY);
    drop(start_and_confirm(&stored, evening + SignedDuration::from_hours(15)));

    let service = start_and_confirm(&stored, evening);
    let poll = Poll::new(&service, stored.folder());
    poll.open_empty_box();
    poll.counts_papers(10, 10 * FLAT_AREA);
    decrypt_as_chair(&service, &poll);

    assert_eq!(poll.chair.get(&poll.path("road"))["next"]["blockers"], json!([]));
    let tasks = poll.chair.get(&poll.community_path("tasks"));
    assert!(tasks.to_string().contains("publish_result"), "{tasks}");

    poll.chair.change("POST", &poll.path("publish-result"), &json!({}));
    poll.post_notice("result");
    assert_in_order(&poll);
}

fn count_and_publish_at(now: Timestamp) {
    let stored = Stored::on_sqlite(&D4BFE4E6, "counting");
    let service = start_and_confirm(&stored, now);
    let poll = Poll::new(&service, stored.folder());

    enter_totals(&poll, &poll.tellers[0], IN_FAVOUR);
    poll.seal_sheet(poll.tellers.each_ref());
    service.run_jobs_after(0);
    poll.chair.change("POST", &poll.path("publish-result"), &json!({}));
    assert_verdict(&poll, "carried");

    drop(service);
    assert_final_after_correction(&stored);
}

#[test]
fn a_count_survives_a_clock_that_is_put_back() {
    let opened_at: Timestamp = D4BFE4E6.time("counting").parse().unwrap();

    count_and_publish_at(opened_at - SignedDuration::from_mins(40));
}

#[test]
fn a_count_survives_a_flat_battery() {
    count_and_publish_at(FLAT_BATTERY.parse().unwrap());
}

#[test]
fn a_notice_announces_a_ruling_that_is_dated_ahead_of_the_clock() {
    let stored = Stored::on_sqlite(&D4BFE4E6, "recounting");
    let ruled_at: Timestamp = stored.time.parse().unwrap();
    let service = start_and_confirm(&stored, ruled_at - SignedDuration::from_hours(15));
    let poll = Poll::new(&service, stored.folder());

    enter_totals(&poll, &poll.chair, AGAINST);
    poll.seal_sheet([&poll.tellers[0], &*poll.chair]);
    poll.post_notice("result");

    let tasks = poll.chair.get(&poll.community_path("tasks"));
    assert!(!tasks.to_string().contains("notices/write/correction"), "{tasks}");
    assert_in_order(&poll);
}

#[test]
fn a_recount_survives_a_flat_battery() {
    let stored = Stored::on_sqlite(&D4BFE4E6, "recounting");
    let service = start_and_confirm(&stored, FLAT_BATTERY.parse().unwrap());
    let poll = Poll::new(&service, stored.folder());

    enter_totals(&poll, &poll.chair, AGAINST);
    poll.seal_sheet([&poll.tellers[0], &*poll.chair]);
    assert_verdict(&poll, "rejected");

    drop(service);
    assert_final_after_correction(&stored);
}
