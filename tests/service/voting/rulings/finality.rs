//! Which doubts keep a result from becoming final, and how rulings settle them.

use yepiao::election::record::RecordStage;

use super::{count_phone_votes, decrypt, publish_decisive_void, verdict, wait};
use crate::builders::papers::{tally, weight};
use crate::builders::polls::step;
use crate::builders::rulings::{annul, revoke, ruling};
use crate::builders::{open_with_team, verify_record};
use crate::prelude::*;
use crate::support::wait::{Job, wait_for_round};

fn a_result_that_voided_ballots_decided_waits_until_two_people_let_it_stand(server: &Server) {
    let mut desk = publish_decisive_void(server);
    wait(&mut desk, 45 * DAY);
    wait_for_round(&[server], &[Job::Scheduler]);
    let open = &desk.open;
    let [first, second] = &desk.tellers;

    assert_eq!(open.poll.state(), "published");
    let before = open.public_result();
    assert_eq!((verdict(&before), &before["awaiting"]), ("carried", &json!("ruling")));
    open.try_finalize().problem(409, "ruling_needed");
    assert!(open.has_own_task(first, "propose_ruling"));
    assert_eq!(open.ruling_options(first), ["stands", "annul", "order"]);

    let number = open.propose(first, &ruling("stands"));
    assert!(open.has_own_task(second, "confirm_ruling"));
    assert!(!open.has_own_task(first, "confirm_ruling"));
    assert_eq!(open.public_result()["rulings"], json!([]));

    open.confirm_ruling(second, number).ok(200);
    open.poll.comes_to("final");
    let after = open.result();
    assert_eq!(after["rulings"][0]["confirmed_by"], "高志强");
    assert_eq!(after["certificate_digest"], before["certificate_digest"]);
    assert_eq!(verify_record(open)["facts"]["stands"]["reason"], "已经当面核实");
    open.try_propose(first, &revoke(number)).problem(409, "ruling_not_possible");
    open.try_propose(first, &annul(0)).problem(409, "ruling_not_possible");
}

fn an_annulled_item_is_undecided_and_can_be_repeated(server: &Server) {
    let desk = publish_decisive_void(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let tellers = desk.tellers.each_ref();
    let repeat = || chair.request("POST", &format!("{}/begin-again", open.poll.path)).send();
    repeat().problem(409, "wrong_state");

    open.try_propose(chair, &annul(0)).problem(409, "own_doubt");
    open.try_propose(tellers[0], &annul(1)).problem(409, "ruling_not_possible");
    let number = open.propose(tellers[0], &annul(0));
    open.confirm_ruling(chair, number).problem(409, "own_doubt");
    open.confirm_ruling(tellers[1], number).ok(200);
    open.confirm_ruling(tellers[1], number).problem(409, "ruling_not_possible");

    // Revoking the annulment brings back both the result and the doubt.
    open.rule(tellers, &revoke(number));
    let restored = open.corrected_result();
    assert_eq!((&restored["annulled"], &restored["awaiting"]), (&json!([]), &json!("ruling")));

    open.rule(tellers, &annul(0));
    assert_eq!(open.corrected_result()["annulled"], json!([0]));
    assert_eq!(open.try_finalize().ok(200)["decided_nothing"], true);
    assert_eq!(repeat().ok(201)["items"][0]["title"], "是否选聘绿园物业");
}

fn only_named_voters_who_could_change_the_outcome_hold_up_a_result(server: &Server) {
    let desk = count_phone_votes(server, &[0; 6], 0);
    let open = &desk.open;
    let tellers = desk.tellers.each_ref();
    let awaiting = || open.public_result()["awaiting"].take();
    open.step("publish-result").ok(200);

    let objection = open.raise_objection("result");
    assert_eq!(open.ruling_options(tellers[0]), ["order"]);
    let typed = json!({ "disputed": { "people": 6, "area_centi_m2": 48_000 } });
    open.answer_with(objection, &typed).ok(200);
    let denial = open.answer_with(open.raise_objection("ballot"), &json!({})).ok(200);
    assert_eq!(denial["answer"]["disputed"]["people"], 1);
    assert!(awaiting().is_null());
    open.try_propose(tellers[0], &annul(0)).problem(409, "ruling_not_possible");

    for invalid in [
        json!({ "voters": [7] }),
        json!({ "miscount": true }),
        json!({ "decision": "rejected", "voters": [2] }),
    ] {
        open.answer_with(objection, &invalid).problem(422, "field_invalid");
    }
    open.answer_with(objection, &json!({ "voters": [2, 3, 4] })).ok(200);

    // The chair cannot take the doubt back alone.
    open.answer_with(objection, &json!({ "decision": "rejected" })).problem(409, "finding_stands");
    open.answer_with(objection, &json!({ "voters": [] })).ok(200);
    assert_eq!(awaiting(), "ruling");

    // A proposal does not cover doubts that its author never saw.
    let outdated = open.propose(tellers[0], &ruling("stands"));
    open.answer_with(objection, &json!({ "voters": [5] })).ok(200);
    open.confirm_ruling(tellers[1], outdated).problem(409, "ruling_not_possible");

    // Once her colleagues have overruled her, she cannot reopen the same objection.
    open.rule(tellers, &ruling("stands"));
    open.answer_with(objection, &json!({ "voters": [6] })).problem(409, "finding_stands");
    assert!(awaiting().is_null());

    open.answer_with(open.raise_objection("result"), &json!({ "voters": [6] })).ok(200);
    assert_eq!(awaiting(), "ruling");
}

fn two_colleagues_can_publish_a_withheld_result_but_not_cut_its_period_short(server: &Server) {
    let mut desk = count_phone_votes(server, &[0; 3], 0);
    desk.open.rule(desk.tellers.each_ref(), &ruling("publish"));
    assert_eq!(desk.open.poll.state(), "published");
    desk.open
        .try_propose(&desk.tellers[0], &ruling("finalize"))
        .problem(409, "ruling_not_possible");

    wait(&mut desk, 45 * DAY);
    desk.open.poll.comes_to("final");
}

fn the_chair_cannot_cancel_alone_once_voting_has_ended(server: &Server) {
    let mut desk = open_with_team(server, 3);
    desk.closes();
    let open = &desk.open;
    let chair = &open.poll.chair;
    step(chair, &open.poll.path, "cancel", &json!({ "reason": "不办了" }))
        .problem(409, "ruling_needed");

    open.rule([chair, &desk.tellers[0]], &ruling("cancel"));
    let poll = server.get(open.path("").trim_end_matches('/'));
    assert!(poll.text.contains("高志强、高志强（二）共同决定"), "{}", poll.text);
    open.record(RecordStage::Cancelled);
}

fn a_member_invited_by_the_operator_answers_what_the_chair_ignores(server: &Server) {
    let mut desk = count_phone_votes(server, &[0; 3], 0);
    desk.open.step("publish-result").ok(200);
    let objection = desk.open.raise_objection("result");
    wait(&mut desk, 45 * DAY);
    wait_for_round(&[server], &[Job::Scheduler]);
    let open = &desk.open;
    assert_eq!(open.poll.state(), "published");

    let member = open.sign_in_operator().add_staff(&open.poll.community, "member");
    let path = format!("{}/objections/{objection}/answer", open.poll.path);
    let answer = json!({ "decision": "rejected", "summary": "对结果有异议", "answer": "已核对" });
    member.put(&path, "\"1\"", &answer).ok(200);
    open.poll.comes_to("final");
}

fn the_tellers_who_excluded_a_decisive_box_can_annul_the_result(server: &Server) {
    let mut desk = open_with_team(server, 4);
    for (voter, choice) in [0, 0, 1].into_iter().enumerate() {
        desk.open.votes(&desk.tellers[0], voter, choice, 1);
    }
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    let voters = json!([{ "number": desk.open.voters[3].number }]);
    let issue = json!({ "voters": voters, "handed": true, "box_names": ["北门"] });
    let serial = desk.does(0, "issue", &issue).ok(200)["papers"][0]["serial"].take();
    desk.close_after(12 * DAY);

    let now = server.now().to_string();
    let seal = json!({ "box": "北门", "sealed_at": now, "envelopes": 1, "late": true });
    for teller in [0, 1] {
        desk.does(teller, "boxes/seals", &seal).ok(204);
    }
    desk.does(1, "return", &json!({ "serial": serial, "envelope": "sound", "box": "北门" }))
        .ok(200);
    let opening = json!({
        "opened_at": now,
        "place": "活动室",
        "boxes": "北门",
        "witnesses": ["周五", "吴六"],
        "seals_intact": true,
        "remark": ""
    });
    desk.does(0, "boxes", &opening).ok(204);
    let none = weight(0, 0);
    desk.open.count_papers(desk.tellers.each_ref(), &tally([0, 0, 1, 0], &none, &none));
    decrypt(&mut desk);

    let open = &desk.open;
    let tellers = desk.tellers.each_ref();
    open.step("publish-result").ok(200);
    open.try_finalize().problem(409, "ruling_needed");
    assert!(open.has_own_task(tellers[0], "propose_ruling"));

    let stands = open.rule(tellers, &ruling("stands"));
    assert!(open.public_result()["awaiting"].is_null());
    open.rule(tellers, &revoke(stands));
    open.rule(tellers, &annul(0));
    assert_eq!(open.corrected_result()["annulled"], json!([0]));
    verify_record(open);
}

stories!(
    the_tellers_who_excluded_a_decisive_box_can_annul_the_result,
    a_member_invited_by_the_operator_answers_what_the_chair_ignores,
    a_result_that_voided_ballots_decided_waits_until_two_people_let_it_stand,
    an_annulled_item_is_undecided_and_can_be_repeated,
    only_named_voters_who_could_change_the_outcome_hold_up_a_result,
    two_colleagues_can_publish_a_withheld_result_but_not_cut_its_period_short,
    the_chair_cannot_cancel_alone_once_voting_has_ended
);
