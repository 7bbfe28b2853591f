//! Checking and changing the two people who count.

use super::decrypt;
use crate::builders::papers::{count_stored_totals, request_key, tally, weight};
use crate::builders::rulings::recount;
use crate::builders::staff::request_reset;
use crate::builders::{Desk, open_with_team, reset_password, verify_record};
use crate::prelude::*;

/// Returns a closed poll with one paper ballot, and its totals.
fn close_with_paper(server: &Server) -> (Desk<'_>, Value) {
    let mut desk = open_with_team(server, 3);
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    desk.votes(0);
    let all = weight(1, desk.area(&[0]));
    desk.closes();
    (desk, tally([0, 1, 0, 0], &all, &all))
}

/// Lists what keeps each colleague from counting with this person, in alphabetical order.
fn list_obstacles(desk: &Desk<'_>, person: &Person<'_>) -> Vec<String> {
    let papers = person.get(&format!("{}/papers", desk.open.poll.path)).ok(200);
    let read_code =
        |partner: &Value| partner["obstacle"]["code"].as_str().unwrap_or("none").to_owned();

    let mut codes: Vec<_> = papers["partners"].as_array().unwrap().iter().map(read_code).collect();
    codes.sort();
    codes
}

fn change_counters(desk: &Desk<'_>, person: &Person<'_>) -> Answer {
    person.post(&format!("{}/papers/begin-anew", desk.open.poll.path), &json!({ "reason": "换人" }))
}

fn a_recount_with_a_substitute_is_checked_first_and_can_change_hands(server: &Server) {
    let (mut desk, totals) = close_with_paper(server);
    desk.open.poll.office("DELETE", &desk.tellers[1], "teller").ok(204);
    desk.tellers[1] = desk.open.poll.appoints("teller");
    desk.open.count_papers(desk.tellers.each_ref(), &totals);
    decrypt(&mut desk);

    let open = &desk.open;
    let chair = &open.poll.chair;
    let [teller, substitute] = &desk.tellers;
    open.rule([chair, teller], &recount());
    request_key(&desk, substitute).problem(409, "same_person");
    assert_eq!(list_obstacles(&desk, substitute), ["new_counter_needed", "same_person"]);
    assert_eq!(list_obstacles(&desk, teller), ["new_counter_needed", "none"]);
    let key = request_key(&desk, teller).ok(200);

    // A client that does not ask first can still submit.
    open.enter_totals(substitute, &totals).ok(200);
    request_key(&desk, teller).problem(409, "new_counter_needed");
    assert!(open.read_advice(chair, "recount_papers").contains("换人计票"));

    change_counters(&desk, chair).ok(200);
    assert_eq!(count_stored_totals(server), 2, "only the first count remains");
    assert_eq!(request_key(&desk, teller).ok(200), key);

    open.confirm_colleague(teller, substitute);
    assert_eq!(list_obstacles(&desk, chair), ["none", "none"]);
    open.count_papers([substitute, chair], &totals);
    open.corrected_result();
    verify_record(open);
}

fn a_teller_can_be_added_for_a_recount(server: &Server) {
    let (mut desk, totals) = close_with_paper(server);
    desk.open.count_papers(desk.tellers.each_ref(), &totals);
    decrypt(&mut desk);

    let open = &desk.open;
    let [teller, absent] = &desk.tellers;
    let substitute = open.poll.chair.add_staff(&open.poll.community, "teller");
    open.poll.office("PUT", &substitute, "teller").problem(409, "wrong_state");

    let list_prompted = || {
        [&open.poll.chair, &substitute, teller]
            .map(|person| open.has_own_task(person, "name_tellers"))
    };
    assert_eq!(list_prompted(), [false; 3]);
    open.rule([&open.poll.chair, teller], &recount());
    assert_eq!(list_prompted(), [true, true, false]);

    open.poll.office("PUT", &substitute, "teller").ok(204);
    assert_eq!(list_prompted(), [false; 3]);
    assert!(open.has_own_task(&substitute, "recount_papers"));
    open.poll.office("DELETE", absent, "teller").problem(409, "wrong_state");
    open.count_papers([&substitute, teller], &totals);
    open.corrected_result();
    verify_record(open);

    let poster = open.poll.chair.get(&format!("{}/sheets/poster", open.poll.path));
    assert!(poster.text.contains("各项的结论没有变"), "{}", poster.text);
}

fn a_first_count_is_checked_first_and_can_change_hands(server: &Server) {
    let (mut desk, totals) = close_with_paper(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let [first, second] = desk.tellers.each_ref().map(|teller| reset_password(open, chair, teller));
    request_key(&desk, &first).problem(409, "accounts_linked");
    assert_eq!(list_obstacles(&desk, &first), ["accounts_linked"]);

    // A confirmation does not cover totals that were entered before it.
    open.enter_totals(&first, &totals).ok(200);
    open.confirm_colleague(&open.add_supervisor(), &first);
    assert!(open.read_advice(&second, "change_counters").contains("换人计票"));
    change_counters(&desk, chair).problem(403, "forbidden");
    change_counters(&desk, &second).ok(200);
    change_counters(&desk, &second).problem(409, "papers_not_agreed");
    assert!(!open.has_own_task(&second, "change_counters"));

    // Nobody could read those totals, so the chair can still help with a forgotten password.
    request_reset(open, chair, &first).ok(201);
    open.count_papers([&first, &second], &totals);
    decrypt(&mut desk);
    verify_record(&desk.open);
}

stories!(
    a_teller_can_be_added_for_a_recount,
    a_recount_with_a_substitute_is_checked_first_and_can_change_hands,
    a_first_count_is_checked_first_and_can_change_hands
);
