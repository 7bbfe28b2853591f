//! Tests of what the service keeps while paper ballots are counted, and of who may finish a count.

use crate::builders::papers::{count_draft_keys, count_stored_totals, request_key, tally, weight};
use crate::builders::{Desk, reset_password};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::database::count_rows;
use crate::support::pictures::photo;

/// Returns a closed poll with three paper ballots, and two counts that differ by one ballot.
fn close_with_papers(server: &Server) -> (Desk<'_>, [Value; 2]) {
    let mut desk = Desk::new(server, 3, &[], 3);
    for voter in 0..3 {
        desk.votes(voter);
    }

    let all = weight(3, desk.area(&[0, 1, 2]));
    let in_favour = [weight(2, desk.area(&[0, 1])), weight(1, desk.area(&[0]))];
    desk.closes();
    (desk, in_favour.map(|favour| tally([0, 3, 0, 0], &favour, &all)))
}

/// The chair resets both tellers' passwords and uses the links herself.
fn take_over_tellers(desk: &mut Desk<'_>) {
    for teller in &mut desk.tellers {
        *teller = reset_password(&desk.open, &desk.open.poll.chair, teller);
    }
}

fn superseded_totals_are_not_kept(server: &Server) {
    let (desk, [right, wrong]) = close_with_papers(server);
    desk.does(0, "tally", &right).ok(200);
    assert_eq!(count_stored_totals(server), 1);
    assert_eq!(desk.does(1, "tally", &wrong).ok(200)["round"], 2);
    assert_eq!(count_stored_totals(server), 0, "their difference reveals a ballot");

    for teller in [0, 1] {
        desk.does(teller, "tally", &wrong).ok(200);
    }
    assert_eq!(count_stored_totals(server), 2);
    desk.does(0, "begin-anew", &json!({ "reason": "住院" })).ok(200);
    assert_eq!(count_stored_totals(server), 0);

    let mut connection = yepiao_store::Connection::open(server.database()).unwrap();
    assert!(yepiao_store::missing_guards(&mut connection).unwrap().is_empty());
}

fn each_teller_has_a_draft_key_until_the_sheet_is_sealed(server: &Server) {
    let (desk, [right, _]) = close_with_papers(server);
    let [first, second] = &desk.tellers;
    let key = request_key(&desk, first).ok(200);
    let text = key["key"].as_str().unwrap();
    assert_eq!(text.len(), 64);
    assert_ne!(request_key(&desk, second).ok(200), key);
    assert_eq!(count_draft_keys(server), 2);
    if let Some(database) = server.raw_database() {
        assert_not_leaked("the database", &database, &[("draft key", text)]);
    }

    let signed_in_again = server.sign_in(&first.login, PASSWORD);
    assert_eq!(request_key(&desk, &signed_in_again).ok(200), key);

    desk.open.count_papers([first, second], &right);
    assert_eq!(request_key(&desk, first).status, 409);
    assert_eq!(count_draft_keys(server), 0);
}

fn read_aloud(totals: &Value) -> Value {
    let mut body = totals.clone();
    body["method"] = json!("read_aloud");
    body
}

fn the_reader_gets_the_typists_key_only_to_confirm_a_count_read_aloud(server: &Server) {
    let (desk, [right, _]) = close_with_papers(server);
    let [typist, reader] = &desk.tellers;
    let find_typist = || request_key(&desk, reader).ok(200)["typist"].clone();
    let key = request_key(&desk, typist).ok(200)["key"].clone();

    let draft = json!({ "method": "read_aloud", "address": "http://localhost:8080" });
    assert_eq!(desk.does(0, "draft", &draft).status, 204);
    assert_eq!(find_typist()["address"], draft["address"]);
    assert!(find_typist()["key"].is_null(), "nothing has been submitted");

    desk.does(0, "tally", &right).ok(200);
    assert!(find_typist().is_null(), "these totals are independent");

    desk.does(1, "begin-anew", &json!({ "reason": "改为唱票" })).ok(200);
    desk.does(0, "tally", &read_aloud(&right)).ok(200);
    assert_eq!(find_typist()["key"], key);
    assert!(request_key(&desk, typist).ok(200)["typist"].is_null());
    assert_eq!(count_rows(server, "audit_entries WHERE action = 'looked.paper_draft'"), 1);

    desk.does(1, "tally", &read_aloud(&right)).ok(200);
    assert!(find_typist().is_null(), "the totals are confirmed");
}

fn a_linked_account_does_not_get_the_typists_key(server: &Server) {
    let (mut desk, [right, _]) = close_with_papers(server);
    request_key(&desk, &desk.tellers[0]).ok(200);
    take_over_tellers(&mut desk);

    desk.does(0, "tally", &read_aloud(&right)).ok(200);
    request_key(&desk, &desk.tellers[1]).problem(409, "accounts_linked");
}

fn a_first_count_is_read_aloud_unless_a_teller_chooses_otherwise(server: &Server) {
    let (desk, _) = close_with_papers(server);
    let [first, second] = &desk.tellers;
    let before = request_key(&desk, first).ok(200);
    assert_eq!(before["method"], "read_aloud");

    assert_eq!(desk.does(0, "draft", &json!({ "method": "independent" })).status, 204);
    assert_eq!(request_key(&desk, first).ok(200)["key"], before["key"]);
    assert_eq!(request_key(&desk, second).ok(200)["method"], "independent");
}

fn printouts_claim_two_entries_only_if_both_tellers_do(server: &Server) {
    let (desk, [right, _]) = close_with_papers(server);
    let aloud = read_aloud(&right);

    for (first, second, is_independent) in
        [(&right, &right, true), (&aloud, &right, false), (&right, &aloud, false)]
    {
        desk.does(0, "tally", first).ok(200);
        desk.does(1, "tally", second).ok(200);
        for path in ["papers/sheet", "sheets/boxes"] {
            let page = desk.tellers[0].get(&format!("{}/{path}", desk.open.poll.path)).text;
            assert_eq!(page.contains("分别录入"), is_independent, "{path}");
            assert_eq!(page.contains("唱票"), !is_independent, "{path}");
        }
        desk.does(0, "begin-anew", &json!({ "reason": "再数一遍" })).ok(200);
    }
}

fn cancelling_a_poll_deletes_its_draft_keys(server: &Server) {
    let (desk, _) = close_with_papers(server);
    request_key(&desk, &desk.tellers[0]).ok(200);

    desk.open.cancel_with_supervisor();
    assert_eq!(count_draft_keys(server), 0);
}

fn one_person_cannot_enter_both_counts(server: &Server) {
    let (mut desk, [right, _]) = close_with_papers(server);
    take_over_tellers(&mut desk);

    desk.does(0, "tally", &right).ok(200);
    desk.does(1, "tally", &right).problem(409, "accounts_linked");
}

fn one_person_cannot_upload_and_seal_the_sheet(server: &Server) {
    let (mut desk, [right, _]) = close_with_papers(server);
    for teller in [0, 1] {
        desk.does(teller, "tally", &right).ok(200);
    }
    take_over_tellers(&mut desk);

    let scan = desk.scans(0, &photo(60, 40)).ok(200);
    desk.does(1, "seal", &scan).problem(409, "accounts_linked");
}

stories!(
    superseded_totals_are_not_kept,
    each_teller_has_a_draft_key_until_the_sheet_is_sealed,
    the_reader_gets_the_typists_key_only_to_confirm_a_count_read_aloud,
    a_linked_account_does_not_get_the_typists_key,
    a_first_count_is_read_aloud_unless_a_teller_chooses_otherwise,
    printouts_claim_two_entries_only_if_both_tellers_do,
    cancelling_a_poll_deletes_its_draft_keys,
    one_person_cannot_enter_both_counts,
    one_person_cannot_upload_and_seal_the_sheet
);
