//! Tests of flats that were missing from the frozen roll.

use super::{cast_before, uphold};
use crate::builders::disclosure::weight;
use crate::builders::rulings::ruling;
use crate::builders::{
    Desk, assert_disclosed, claims, open_with_team, papers, read_disclosure, roll, verify_record,
};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

fn admit_omitted_flat(open: &Open<'_>, number: usize) {
    register_omitted_flat(open, number);
    uphold(open, &json!(number));
}

/// Confirms the registration of an omitted flat, which raises an objection.
fn register_omitted_flat(open: &Open<'_>, number: usize) {
    let chair = &open.poll.chair;
    let name = ["钱七", "孙八", "周九"][number - 1];
    let claim = claims::of(&format!("1-1-90{number}"), name, &format!("1390000000{number}"));
    let held = claims::submit(open.server, &open.poll.community, &claim);
    let is_left_out = || held.asks(open.server).ok(200)["left_out"] == true;
    assert!(!is_left_out());

    let path = format!("/api/v1/communities/{}/claims", open.poll.community);
    let listed = chair.get(&path).ok(200);
    let mut items = listed["items"].as_array().unwrap().iter();
    let waiting = items.find(|item| item["state"] != "confirmed").unwrap();
    let path = format!("{path}/{}", waiting["id"].as_str().unwrap());

    let details = chair.request("POST", &format!("{path}/look")).send();
    let body = json!({
        "base": details.ok(200)["base"],
        "becomes": "new_unit",
        "answer": "已登记",
        "unit": { "use": "residential", "area_centi_m2": 8000, "area_basis": "register" }
    });
    let confirmation = chair.request("POST", &format!("{path}/confirm"));
    confirmation.header("If-Match", &details.etag()).json(&body).send().ok(200);

    let is_final = chair.get(&open.poll.path).ok(200)["state"] == "final";
    assert_eq!(is_left_out(), !is_final, "the owner is told while they can still object");
}

/// Counts a poll in which nine of the twelve listed owners vote in favour.
fn count_with_omissions(server: &Server, omitted: usize) -> Open<'_> {
    let Desk { mut open, tellers, .. } = open_with_team(server, 12);
    cast_before(&open, &tellers[0], &[0; 9]);
    for number in 1..=omitted {
        admit_omitted_flat(&open, number);
    }

    open.ends(None);
    open.opens();
    open
}

fn omitted_owners_who_could_cost_the_quorum_need_a_ruling(server: &Server) {
    let open = count_with_omissions(server, 2);
    let sentences = ["最多涉及 2 人", "名册的遗漏可能改变结果"];
    assert_disclosed(&open, &sentences);
    assert_contains(&verify_record(&open).to_string(), &sentences);

    open.step("publish-result").ok(200);
    open.try_finalize().problem(409, "ruling_needed");

    // The chair cannot dismiss the doubt alone.
    for number in [1, 2] {
        open.answer_with(number, &json!({ "decision": "rejected" })).problem(409, "finding_stands");
        open.answer_with(number, &json!({})).ok(200);
    }
    open.try_finalize().problem(409, "ruling_needed");

    // A ruling covers only the owners that it knew about.
    let supervisor = open.add_supervisor();
    open.rule([&open.poll.chair, &supervisor], &ruling("stands"));
    admit_omitted_flat(&open, 3);
    open.try_finalize().problem(409, "ruling_needed");

    open.rule([&open.poll.chair, &supervisor], &ruling("stands"));
    open.try_finalize().ok(200);
}

fn an_omitted_owner_who_cannot_matter_is_one_note(server: &Server) {
    let open = count_with_omissions(server, 1);
    let disclosure = read_disclosure(&open);
    let lines = disclosure["lines"].as_array().unwrap();
    assert_eq!(disclosure["level"], "note");
    assert_eq!(lines.iter().filter(|line| line["level"] == "note").count(), 1);

    // The upheld objection does not turn a mistaken import into a lasting doubt.
    for flats in [20, 12] {
        open.poll.chair.import_roll(&open.poll.community, roll(flats).as_bytes());
    }
    assert_eq!(read_disclosure(&open)["level"], "note");

    open.step("publish-result").ok(200);
    open.try_finalize().ok(200);
}

fn the_disclosure_follows_the_roll_until_the_result_is_final(server: &Server) {
    let open = count_with_omissions(server, 0);
    open.step("publish-result").ok(200);
    let import = |file: String| {
        open.poll.chair.import_roll(&open.poll.community, file.as_bytes());
        read_disclosure(&open)
    };

    assert_eq!(import(roll(14))["level"], "warning");
    assert_eq!(import(roll(12))["clean"], true);
    assert_eq!(import(roll(12).replace("1,1,106", "1,1,206"))["clean"], true);

    // Without an objection, nothing holds up the result.
    import(roll(14));
    open.try_finalize().ok(200);
    let settled = read_disclosure(&open);
    assert_eq!(import(roll(15)), settled);
}

fn one_objection_for_several_omitted_owners_is_weighed_once(server: &Server) {
    let open = count_with_omissions(server, 0);
    open.poll.chair.import_roll(&open.poll.community, roll(14).as_bytes());
    let objection = open.raise_objection("roll");
    let dispute = |people: u64, area: u64| {
        let disputed = json!({ "people": people, "area_centi_m2": area });
        open.answer_with(objection, &json!({ "disputed": disputed })).ok(200);
        verify_record(&open)["addenda"].take()
    };

    // The two new flats have 92 and 93 m².
    let area = 9200 + 9300;
    let flats = papers::weight(2, area);
    let omitted = json!({ "kind": "owners_omitted", "omitted": flats, "upheld": flats });
    assert_eq!(dispute(2, area), json!([omitted]));

    let rest = json!({ "kind": "objections_upheld", "count": 1, "weight": weight(1) });
    assert_eq!(dispute(3, area + 8000), json!([omitted, rest]));
}

fn the_chair_cannot_dismiss_an_omission_while_the_papers_are_counted(server: &Server) {
    let mut desk = open_with_team(server, 3);
    desk.does(0, "", &json!({ "count": 2 })).ok(201);
    for voter in 0..2 {
        desk.votes(voter);
    }
    let all = papers::weight(2, desk.area(&[0, 1]));

    // During voting, a wrong answer can still be corrected.
    let open = &desk.open;
    open.poll.chair.import_roll(&open.poll.community, roll(4).as_bytes());
    let objection = open.raise_objection("roll");
    for decision in ["upheld", "rejected", "upheld"] {
        open.answer_with(objection, &json!({ "decision": decision })).ok(200);
    }

    desk.closes();
    let open = &mut desk.open;
    open.poll.chair.import_roll(&open.poll.community, roll(3).as_bytes());
    open.answer_with(objection, &json!({ "decision": "rejected" })).problem(409, "finding_stands");

    open.count_papers(desk.tellers.each_ref(), &papers::tally([0, 2, 0, 0], &all, &all));
    open.count_comes_to("signing");
    open.opens();
    open.step("publish-result").ok(200);
    open.try_finalize().problem(409, "ruling_needed");
    assert_eq!(verify_record(open)["items"][0]["contested"], true);
}

stories!(
    one_objection_for_several_omitted_owners_is_weighed_once,
    the_chair_cannot_dismiss_an_omission_while_the_papers_are_counted,
    omitted_owners_who_could_cost_the_quorum_need_a_ruling,
    an_omitted_owner_who_cannot_matter_is_one_note,
    the_disclosure_follows_the_roll_until_the_result_is_final,
);
