//! Orders outlast the team's proposals, while proposals lapse with their authors.

use super::{count_phone_votes, publish_decisive_void, publish_miscount};
use crate::builders::rulings::{annul, order, recount, revoke, ruling};
use crate::builders::staff::remove;
use crate::builders::verify_record;
use crate::prelude::*;

fn record_order(open: &Open<'_>, person: &Person<'_>) -> i64 {
    let number = open.propose(person, &order(0));
    open.scan_order(person, number).ok(200);
    number
}

fn list_public_warnings(open: &Open<'_>) -> Vec<Value> {
    let result = open.public_result();
    let rulings = result["rulings"].as_array().unwrap().iter();
    rulings.filter(|one| one["state"] == "proposed").map(|one| one["number"].clone()).collect()
}

/// The operator is the only one who can remove a colleague during a dispute without consent.
fn dismiss(open: &Open<'_>, teller: &Person<'_>) {
    remove(open, &open.sign_in_operator(), teller, "teller").ok(204);
}

fn an_order_stays_until_it_is_withdrawn_or_recorded_again(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let teller = &desk.tellers[0];

    let first = record_order(open, teller);
    open.propose(teller, &recount());
    assert_eq!(list_public_warnings(open), [first]);

    let second = open.propose(teller, &order(0));
    assert_eq!(list_public_warnings(open), [first]);
    open.scan_order(teller, second).ok(200);
    assert_eq!(list_public_warnings(open), [second]);

    open.withdraw_ruling(teller, second).ok(200);
    assert!(list_public_warnings(open).is_empty());
    verify_record(open);
}

fn the_team_cannot_remove_an_order_by_annulling_and_revoking(server: &Server) {
    let desk = publish_decisive_void(server);
    let open = &desk.open;
    let tellers = desk.tellers.each_ref();

    let recorded = record_order(open, &open.poll.chair);
    let annulment = open.rule(tellers, &annul(0));
    open.confirm_ruling(&open.sign_in_operator(), recorded).ok(200);
    open.rule(tellers, &revoke(annulment));

    assert_eq!(open.corrected_result()["annulled"], json!([0]));
    verify_record(open);
}

fn an_order_from_the_objection_period_can_be_revoked_after_finality(server: &Server) {
    let desk = count_phone_votes(server, &[0; 3], 0);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let people = [&desk.tellers[0], &open.sign_in_operator()];
    open.step("publish-result").ok(200);
    let number = open.rule(people, &order(0));
    open.try_finalize().ok(200);

    // The repeat stays linked although its question is reworded.
    let repeat = chair.request("POST", &format!("{}/begin-again", open.poll.path)).send().ok(201);
    let path = open.poll.path.replace(&open.poll.poll, repeat["id"].as_str().unwrap());
    let item = matter("是否聘请绿园");
    let draft = json!({ "title": repeat["title"], "items": [item] });
    chair.put(&path, &chair.get(&path).etag(), &draft).ok(200);

    open.rule(people, &revoke(number));
    assert_eq!(
        open.corrected_result()["items"],
        json!([{ "status": "carried", "winners": [], "area_check": "implied" }])
    );
    assert_eq!(chair.get(&path).ok(200)["state"], "cancelled");
    chair.request("POST", &format!("{path}/begin-again")).send().problem(409, "repeat_needless");
    verify_record(open);
}

fn a_proposal_lapses_when_its_author_leaves(server: &Server) {
    let desk = publish_decisive_void(server);
    let open = &desk.open;
    let [first, second] = &desk.tellers;
    let number = open.propose(first, &ruling("stands"));
    dismiss(open, first);

    open.confirm_ruling(second, number).problem(409, "ruling_not_possible");
    assert!(open.has_own_task(second, "propose_ruling"));
    open.rule([second, &open.poll.chair], &ruling("stands"));
    verify_record(open);
}

fn an_annulment_lapses_when_its_author_upholds_an_objection(server: &Server) {
    let desk = publish_decisive_void(server);
    let open = &desk.open;
    let member = open.sign_in_operator().add_staff(&open.poll.community, "member");
    let number = open.propose(&member, &annul(0));

    let path = format!("{}/objections/{}/answer", open.poll.path, open.raise_objection("result"));
    let answer =
        json!({ "decision": "upheld", "summary": "有异议", "answer": "属实", "voters": [1] });
    member.put(&path, "\"1\"", &answer).ok(200);

    open.confirm_ruling(&desk.tellers[0], number).problem(409, "ruling_not_possible");
    open.rule(desk.tellers.each_ref(), &annul(0));
    verify_record(open);
}

fn an_order_whose_author_has_left_warns_until_a_colleague_records_it(server: &Server) {
    let desk = count_phone_votes(server, &[0; 3], 0);
    let open = &desk.open;
    let operator = open.sign_in_operator();
    open.step("publish-result").ok(200);
    let number = record_order(open, &desk.tellers[0]);
    dismiss(open, &desk.tellers[0]);

    open.confirm_ruling(&operator, number).problem(409, "ruling_not_possible");
    assert_eq!(list_public_warnings(open), [number]);
    let advice = open.read_advice(&open.poll.chair, "confirm_ruling");
    assert!(advice.contains("再登记一次") && !advice.contains("凑不齐"), "{advice}");

    open.rule([&open.poll.chair, &operator], &order(0));
    assert!(list_public_warnings(open).is_empty());
    verify_record(open);
}

stories!(
    an_order_stays_until_it_is_withdrawn_or_recorded_again,
    the_team_cannot_remove_an_order_by_annulling_and_revoking,
    an_order_from_the_objection_period_can_be_revoked_after_finality,
    a_proposal_lapses_when_its_author_leaves,
    an_annulment_lapses_when_its_author_upholds_an_objection,
    an_order_whose_author_has_left_warns_until_a_colleague_records_it,
);
