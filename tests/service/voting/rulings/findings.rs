//! Which answers admit a miscount.

use super::{count_phone_votes, publish_miscount, wait};
use crate::builders::rulings::ruling;
use crate::builders::verify_record;
use crate::prelude::*;

fn dispute(decision: &str, people: u64) -> Value {
    json!({ "decision": decision, "disputed": { "people": people, "area_centi_m2": people * 8000 } })
}

fn an_answer_that_disputes_no_votes_admits_no_miscount(server: &Server) {
    let (mut desk, _) = publish_miscount(server);
    let open = &desk.open;
    for (about, answer) in [
        ("result", dispute("partly", 0)),
        ("result", dispute("upheld", 0)),
        ("result", json!({ "decision": "partly", "miscount": false })),
        ("ballot", dispute("partly", 0)),
    ] {
        open.answer_with(open.raise_objection(about), &answer).ok(200);
        assert_eq!(open.public_result()["awaiting"], Value::Null, "{about}: {answer}");
    }
    assert_eq!(open.public_result()["disclosure"]["level"], "note");

    wait(&mut desk, 45 * DAY);
    desk.open.poll.comes_to("final");
    verify_record(&desk.open);
}

fn upholding_an_objection_to_a_paper_count_must_say_whether_it_was_wrong(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let objection = open.raise_objection("result");

    for answer in [json!({ "decision": "partly" }), json!({}), dispute("upheld", 2)] {
        let refusal = open.answer_with(objection, &answer).problem(422, "field_invalid");
        assert_eq!(refusal["errors"][0]["pointer"], "/miscount", "{answer}");
    }
}

fn the_response_says_that_an_admitted_miscount_still_needs_a_ruling(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let objection = open.raise_objection("result");
    assert_eq!(open.answer_with(objection, &dispute("partly", 0)).ok(200)["miscount"], false);

    for answer in [json!({ "miscount": true }), json!({ "miscount": false }), dispute("partly", 0)]
    {
        let response = open.answer_with(objection, &answer).ok(200);
        assert_eq!(response["miscount"], true, "{answer}");
        assert_eq!(response["awaiting"], "ruling", "{answer}");
    }
    open.try_finalize().problem(409, "ruling_needed");

    open.rule(desk.tellers.each_ref(), &ruling("stands"));
    open.try_finalize().ok(200);
    verify_record(open);
}

fn answering_again_does_not_erase_a_disputed_figure(server: &Server) {
    let desk = count_phone_votes(server, &[0; 6], 0);
    let open = &desk.open;
    let objection = open.raise_objection("notice");
    open.answer_with(objection, &dispute("upheld", 4)).ok(200);
    open.answer_with(objection, &dispute("rejected", 0)).problem(409, "finding_stands");

    for answer in [json!({}), dispute("partly", 0), json!({ "voters": [1] })] {
        let response = open.answer_with(objection, &answer).ok(200);
        assert_eq!(response["answer"]["disputed"]["people"], 4, "{answer}");
        assert_eq!(verify_record(open)["level"], "warning", "{answer}");
    }
}

stories!(
    upholding_an_objection_to_a_paper_count_must_say_whether_it_was_wrong,
    answering_again_does_not_erase_a_disputed_figure,
    an_answer_that_disputes_no_votes_admits_no_miscount,
    the_response_says_that_an_admitted_miscount_still_needs_a_ruling
);
