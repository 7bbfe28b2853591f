//! The ways in which one person could act as two in version 0.5.0.

use super::{
    TELLERS, confirm, hand_out, invite_teller, make_chair_a_teller, open_proposal, publish,
    receive, rename, reset_teller, warns_about,
};
use crate::builders::identity_checks::owner;
use crate::builders::nominations::{form, unit};
use crate::builders::papers::{tally, weight};
use crate::builders::{Browser, Nominee, take_over};
use crate::prelude::*;

fn a_chair_cannot_receive_or_count_her_own_papers_through_a_reset(server: &Server) {
    let mut desk = open_proposal(server);
    make_chair_a_teller(&desk.open.poll);
    reset_teller(&mut desk, 0);

    let serial = hand_out(&desk.open, &desk.open.poll.chair, 0);
    receive(&desk.open, &desk.tellers[0], &serial).problem(409, "accounts_linked");
    receive(&desk.open, &desk.tellers[1], &serial).ok(200);

    desk.closes();
    let totals = tally([0, 1, 0, 0], &weight(1, 8000), &weight(1, 8000));
    desk.open.enter_totals(&desk.open.poll.chair, &totals).ok(200);
    desk.open.enter_totals(&desk.tellers[0], &totals).problem(409, "accounts_linked");
}

fn a_chair_cannot_be_both_reviewers_of_a_nomination(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    let taken = take_over(server, &election.community, &election.chair, &election.members[0]);

    let review = json!({ "verdict": "accept" });
    election.does(&election.chair, &nominee, "reviews", &review).ok(200);
    election.does(&taken, &nominee, "reviews", &review).problem(409, "accounts_linked");
    election.does(&election.members[1], &nominee, "reviews", &review).ok(200);

    // Entering a paper form counts as the first of the two identity checks.
    let origin = json!({ "type": "self_nominated" });
    let body = json!({ "unit": unit("107"), "name": "孙七", "form": form(), "origin": origin });
    let entered = election.chair.post(&format!("{}/nominations", election.path()), &body).ok(201);
    let review = json!({ "verdict": "accept", "saw_document": true });
    election
        .does(&taken, &Nominee::of(&entered), "reviews", &review)
        .problem(409, "accounts_linked");
}

fn a_restarted_poll_keeps_its_team(server: &Server) {
    let poll = open_proposal(server).open.poll;
    poll.step("cancel", &json!({ "reason": "日期定错了" }));

    let restarted = poll.chair.request("POST", &format!("{}/begin-again", poll.path)).send();
    let read_team = |path: &str| poll.chair.get(&format!("{path}/team")).ok(200);
    assert_eq!(read_team(restarted.header("location").unwrap()), read_team(&poll.path));
}

fn the_result_names_a_late_account_that_borrows_a_tellers_name(server: &Server) {
    let mut desk = open_proposal(server);
    let borrower = invite_teller(&desk.open, TELLERS[0]);
    desk.open.votes(&borrower, 0, 0, 1);

    desk.closes();
    let notice = publish(&mut desk.open);
    assert!(warns_about(&notice, "刘敏（增补）"), "{notice}");
    assert!(!warns_about(&notice, TELLERS[1]), "{notice}");
}

fn a_new_name_changes_neither_earlier_checks_nor_the_posted_name(server: &Server) {
    let mut desk = open_proposal(server);
    let poll = &desk.open.poll;
    Browser::new(server, &poll.community).get_checked(poll, &desk.tellers[0], &owner(0));
    rename(&desk.tellers[0], "赵青");

    let checks = format!("/api/v1/communities/{}/identity-checks", poll.community);
    let listed = poll.chair.get(&checks).ok(200).to_string();
    assert!(listed.contains(TELLERS[0]) && !listed.contains("赵青"), "{listed}");

    receive(&desk.open, &desk.tellers[1], &hand_out(&desk.open, &desk.tellers[0], 0)).ok(200);
    desk.closes();
    let totals = tally([0, 1, 0, 0], &weight(1, 8000), &weight(1, 8000));
    desk.open.count_papers(desk.tellers.each_ref(), &totals);
    let state = desk.open.poll.chair.get(&format!("{}/papers", desk.open.poll.path)).text;
    assert!(state.contains(TELLERS[0]) && !state.contains("赵青"), "{state}");
}

fn staff_with_a_nominees_name_wait_for_a_colleagues_confirmation(server: &Server) {
    let election = Election::nominating(server);
    let path = election.path();
    let [namesake, colleague] = &election.members;
    rename(namesake, "孙七");
    let link = election.chair.invite(&election.community, "teller");
    namesake.post("/api/v1/invitations/join", &json!({ "secret": link })).ok(204);
    let appointment = format!("{path}/staff/{}/roles/teller", namesake.id);
    election.chair.request("PUT", &appointment).send().ok(204);

    let body = json!({ "unit": unit("107"), "name": "孙七", "form": form() });
    let nominee = Nominee::of(&server.post(&election.public("nominations/forms"), &body).ok(201));
    let review = json!({ "verdict": "accept", "saw_document": true });
    election.does(namesake, &nominee, "reviews", &review).problem(409, "staff_namesake");
    election.does(colleague, &nominee, "reviews", &review).ok(200);

    // Taking another name does not settle the question, and neither does his own word.
    rename(namesake, "老孙");
    namesake.post(&format!("{path}/papers"), &json!({ "count": 1 })).problem(409, "staff_namesake");
    confirm(namesake, &path, "namesake", namesake).problem(409, "same_person");

    confirm(colleague, &path, "namesake", namesake).ok(200);
    election.does(namesake, &nominee, "reviews", &review).ok(200);
}

stories!(
    a_chair_cannot_receive_or_count_her_own_papers_through_a_reset,
    a_chair_cannot_be_both_reviewers_of_a_nomination,
    a_restarted_poll_keeps_its_team,
    the_result_names_a_late_account_that_borrows_a_tellers_name,
    a_new_name_changes_neither_earlier_checks_nor_the_posted_name,
    staff_with_a_nominees_name_wait_for_a_colleagues_confirmation,
);
