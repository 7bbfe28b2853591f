//! Tests what an annulment means for an election's winners and for the polls that followed it.

use crate::builders::rulings::{order, revoke};
use crate::builders::terms::current;
use crate::builders::verify_record;
use crate::builders::whole::community::MessyCommunity;
use crate::builders::whole::results::{annul_and_reinstate, hold_election};
use crate::builders::whole::timeline::NOMINEES;
use crate::prelude::*;

/// Creates a draft without saying which poll it follows.
fn draft(chair: &Person<'_>, community: &str, scope: &str, seats: u16) -> Value {
    let item = json!({ "type": "committee", "title": "选举委员", "scope": scope, "seats": seats, "alternates": 0 });
    let body = json!({ "title": "业主大会", "items": [item] });
    chair.post(&format!("/api/v1/communities/{community}/polls"), &body).ok(201)
}

/// Asserts that the API and the verifier give this status and number of winners.
#[track_caller]
fn assert_standing(open: &Open<'_>, status: &str, winners: usize) {
    verify_record(open);
    let file = open.server.folder().join("record.zip");
    let report = program(&["verify", "--json", file.to_str().unwrap()]).ok();
    let report: Value = serde_json::from_str(&report).unwrap();
    let result = open.public_result();

    for (view, item) in
        [(&report, &report["items"][0]), (&result, &result["certified"]["items"][0])]
    {
        assert_eq!(view["items"][0]["status"], status);
        assert_eq!(view["items"][0]["winners"].as_array().unwrap().len(), winners);
        assert_eq!(item["elected"], view["items"][0]["winners"]);

        if status == "annulled" {
            assert_eq!(item["readings"]["by_rule"]["elected"], json!([]));
            assert!(!item.to_string().contains("当选"), "{item}");
        }
    }
}

fn an_election_that_forms_no_committee_has_no_winners(server: &Server) {
    let community = MessyCommunity::new(server);
    let poll = draft(&community.chair, &community.id, "whole", 5);
    let open = hold_election(server, &community, &poll, &NOMINEES, &NOMINEES[..2], 0);
    assert_standing(&open, "too_few_elected", 0);
}

fn a_by_election_depends_on_the_annulled_election_and_does_not_repeat_it(server: &Server) {
    let community = MessyCommunity::new(server);
    let poll = draft(&community.chair, &community.id, "whole", 5);
    let first = hold_election(server, &community, &poll, &NOMINEES, &NOMINEES[..5], 0);

    let poll = draft(&first.poll.chair, &community.id, "vacancies", 2);
    server.wait(3 * DAY);
    let waited = first.poll.waited + 3 * DAY;
    let nominees = ["钱八", "冯十", "褚林"];
    let later = hold_election(server, &community, &poll, &nominees, &nominees[..2], waited);
    annul_and_reinstate(&first, &later);
}

fn an_order_can_be_revoked_after_a_handmade_repeat_is_final(server: &Server) {
    let community = MessyCommunity::new(server);
    let poll = draft(&community.chair, &community.id, "whole", 5);
    let first = hold_election(server, &community, &poll, &NOMINEES, &NOMINEES[..5], 0);
    assert_standing(&first, "complete", 5);

    let chair = &first.poll.chair;
    let number = first.rule([chair, &first.sign_in_operator()], &order(0));
    assert_standing(&first, "annulled", 0);

    let poll = draft(chair, &community.id, "whole", 5);
    assert_eq!(chair.get(&format!("{}/road", first.poll.path)).ok(200)["repeated_by"], poll["id"]);
    server.wait(3 * DAY);
    let waited = first.poll.waited + 3 * DAY;
    let repeat = hold_election(server, &community, &poll, &NOMINEES, &NOMINEES[1..], waited);
    assert!(repeat.public_result()["undermined_by"].is_null());

    let chair = server.sign_in(&chair.login, PASSWORD);
    first.rule([&chair, &first.sign_in_operator()], &revoke(number));
    assert_eq!(repeat.public_result()["undermined_by"], first.poll.poll);
    assert_eq!(current(&chair, &community.id)["poll"], poll["id"]);
    verify_record(&repeat);
}

stories!(
    an_election_that_forms_no_committee_has_no_winners,
    a_by_election_depends_on_the_annulled_election_and_does_not_repeat_it,
    an_order_can_be_revoked_after_a_handmade_repeat_is_final,
);
