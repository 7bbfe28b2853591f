//! Tests of what the service keeps while paper ballots are counted, and of who may finish a count.

use serde_json::{Value, json};

use crate::base::privacy::assert_not_leaked;
use crate::owners::sms_providers::count_rows;
use crate::stories;
use crate::support::pictures::photo;
use crate::support::server::{Answer, PASSWORD, Person, Server, secret};
use crate::voting::paper::{Desk, tally, weight};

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

pub(crate) fn count_stored_totals(server: &Server) -> i64 {
    count_rows(server, "paper_tallies WHERE content LIKE '%area%'")
}

pub(crate) fn count_draft_keys(server: &Server) -> i64 {
    count_rows(server, "memos WHERE kind = 'draft_key'")
}

pub(crate) fn request_key(desk: &Desk<'_>, person: &Person<'_>) -> Answer {
    person.request("POST", &format!("{}/papers/draft-key", desk.open.poll.path)).send()
}

/// The chair resets both tellers' passwords and uses the links herself.
fn take_over_tellers(desk: &mut Desk<'_>) {
    let poll = &desk.open.poll;
    for teller in &mut desk.tellers {
        let path = format!("/api/v1/communities/{}/staff/{}/reset", poll.community, teller.id);
        let reset = poll.chair.request("POST", &path).send().ok(201);
        let body =
            json!({ "secret": secret(reset["link"].as_str().unwrap()), "password": PASSWORD });
        desk.server.post("/api/v1/invitations/reset", &body).ok(204);
        *teller = desk.server.sign_in(&teller.login, PASSWORD);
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
    cancelling_a_poll_deletes_its_draft_keys,
    one_person_cannot_enter_both_counts,
    one_person_cannot_upload_and_seal_the_sheet
);
