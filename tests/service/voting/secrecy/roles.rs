//! Which staff may read the exact figures.

use crate::builders::papers::{tally, weight};
use crate::builders::rulings::{add_members, recount, sign_in_members};
use crate::builders::{Desk, create_client, open_with_team, supervise};
use crate::prelude::*;

const PAPER_ROUTES: [&str; 3] = ["totals", "sheet", "scan"];

/// Returns a published poll with three paper ballots, two of them in favour, and its totals.
fn publish_papers(server: &Server) -> (Desk<'_>, Value) {
    let mut desk = open_with_team(server, 3);
    add_members(server, &desk.open.poll);
    desk.does(0, "", &json!({ "count": 3 })).ok(201);
    for voter in 0..3 {
        desk.votes(voter);
    }
    let [favour, all] = [weight(2, desk.area(&[0, 1])), weight(3, desk.area(&[0, 1, 2]))];
    let totals = tally([0, 3, 0, 0], &favour, &all);

    desk.closes();
    desk.open.count_papers(desk.tellers.each_ref(), &totals);
    desk.open.count_comes_to("signing");
    desk.open.opens();
    desk.open.step("publish-result").ok(200);
    (desk, totals)
}

fn count_looks(open: &Open<'_>, person: &Person<'_>) -> usize {
    let audit = open.poll.read_audit().ok(200);
    let is_look =
        |entry: &&Value| entry["action"] == "looked.exact_result" && entry["account"] == person.id;
    audit["items"].as_array().unwrap().iter().filter(is_look).count()
}

#[track_caller]
fn assert_sees_paper_totals(desk: &Desk<'_>, person: &Person<'_>, is_allowed: bool) {
    assert_eq!(person.get(&desk.path("")).ok(200)["may_see_totals"], is_allowed);
    for route in PAPER_ROUTES {
        let answer = person.get(&desk.path(route));
        assert_eq!(answer.status, if is_allowed { 200 } else { 403 }, "{route}: {}", answer.text);
    }
}

fn only_those_who_check_the_count_read_the_exact_result(server: &Server) {
    let (desk, totals) = publish_papers(server);
    let open = &desk.open;
    let Announced { chair, community, path, .. } = &open.poll;
    let path = format!("{path}/result");

    let auditor = chair.add_staff(community, "auditor");
    let office = server.sign_in(&supervise(server, community).login, PASSWORD);
    let token = create_client(&auditor, json!({}));
    for reader in [chair, &open.add_supervisor(), &office, &auditor, &token] {
        let answer = reader.get(&path);
        assert_eq!(answer.header("cache-control"), Some("no-store"));

        let result = answer.ok(200);
        assert_eq!(result["edition"], "full");
        let favour = &result["certified"]["items"][0]["options"][0];
        assert_eq!(favour["paper"], totals["questions"][0]["options"][0]);
    }

    let [member, _] = sign_in_members(server);
    let canvasser = chair.add_staff(community, "canvasser");
    for other in [&member, &canvasser, &desk.tellers[0], &open.sign_in_operator()] {
        other.get(&path).problem(403, "forbidden");
    }
    assert_eq!(server.get(&path).status, 401);
}

fn a_look_at_the_exact_result_is_logged_once_an_hour_for_each_person(server: &Server) {
    let (mut desk, _) = publish_papers(server);
    let open = &mut desk.open;
    let supervisor = open.add_supervisor();
    assert_eq!(count_looks(open, &open.poll.chair), 0);

    for _ in 0..3 {
        open.exact_result();
    }
    supervisor.get(&format!("{}/result", open.poll.path)).ok(200);
    assert_eq!([&open.poll.chair, &supervisor].map(|person| count_looks(open, person)), [1, 1]);

    open.poll.wait(server, 3601);
    open.exact_result();
    assert_eq!(count_looks(open, &open.poll.chair), 2);
}

fn tellers_see_the_paper_totals_until_the_result_is_final(server: &Server) {
    let (desk, _) = publish_papers(server);
    let [member, _] = sign_in_members(server);
    assert_sees_paper_totals(&desk, &desk.tellers[0], true);
    assert_sees_paper_totals(&desk, &member, false);

    desk.open.try_finalize().ok(200);
    assert_sees_paper_totals(&desk, &desk.tellers[0], false);
    assert_sees_paper_totals(&desk, &desk.open.poll.chair, true);
}

fn a_member_sees_the_paper_totals_only_of_her_own_running_recount(server: &Server) {
    let (desk, totals) = publish_papers(server);
    let open = &desk.open;
    let [counter, bystander] = sign_in_members(server);
    open.rule(desk.tellers.each_ref(), &recount());
    counter.get(&desk.path("totals")).problem(403, "forbidden");

    open.enter_totals(&desk.tellers[0], &totals).ok(200);
    assert_eq!(open.enter_totals(&counter, &totals).ok(200)["may_see_totals"], true);
    assert_eq!(counter.get(&desk.path("totals")).ok(200)["questions"], totals["questions"]);
    assert_sees_paper_totals(&desk, &bystander, false);

    open.seal_sheet([&desk.tellers[0], &counter]);
    assert_sees_paper_totals(&desk, &counter, false);
}

fn members_and_the_public_do_not_learn_the_area_that_an_objection_disputes(server: &Server) {
    let (desk, _) = publish_papers(server);
    let open = &desk.open;
    let number = open.raise_objection("ballot");
    let answered = open.answer_with(number, &json!({})).ok(200);
    assert_eq!(answered["answer"]["disputed"], json!({ "people": 1, "area_centi_m2": 8000 }));

    let [member, _] = sign_in_members(server);
    let path = format!("{}/objections", open.poll.path);
    let body = json!({ "decision": "upheld", "summary": "不是本人投的", "answer": "再次核对" });
    let etag = format!("\"{}\"", answered["version"]);
    let views = [
        member.put(&format!("{path}/{number}/answer"), &etag, &body).ok(200),
        member.get(&path).ok(200)["items"][0].take(),
        server.get(&open.path("objections")).ok(200)["items"][0].take(),
    ];
    for view in views {
        assert_eq!(view["answer"]["disputed"], json!({ "people": 1 }));
    }
}

stories!(
    only_those_who_check_the_count_read_the_exact_result,
    a_look_at_the_exact_result_is_logged_once_an_hour_for_each_person,
    tellers_see_the_paper_totals_until_the_result_is_final,
    a_member_sees_the_paper_totals_only_of_her_own_running_recount,
    members_and_the_public_do_not_learn_the_area_that_an_objection_disputes,
);
