//! Removing colleagues, or resetting their passwords, after the result is published.

use super::{count_phone_votes, publish_miscount, wait};
use crate::builders::rulings::{recount, ruling};
use crate::builders::staff::{remove, request_reset};
use crate::builders::{reset_password, verify_record};
use crate::prelude::*;

#[track_caller]
fn reject(open: &Open<'_>, objection: i64) {
    open.answer_with(objection, &json!({ "decision": "rejected" })).ok(200);
}

fn has_warning(open: &Open<'_>) -> bool {
    open.public_result()["disclosure"]["level"] == "warning"
}

fn colleagues_are_protected_until_publication_and_during_a_dispute(server: &Server) {
    let mut desk = count_phone_votes(server, &[0; 3], 0);
    let open = &desk.open;
    let remove_first = || remove(open, &open.poll.chair, &desk.tellers[0], "teller");
    remove_first().problem(409, "needed_for_ruling");

    open.step("publish-result").ok(200);
    let objection = open.raise_objection("result");
    remove_first().problem(409, "needed_for_ruling");
    reject(open, objection);
    remove_first().ok(204);

    // The second teller has time to look at both rejections.
    reject(open, open.raise_objection("result"));
    wait(&mut desk, 3 * DAY + 60);
    let open = &desk.open;
    reset_password(open, &open.poll.chair, &desk.tellers[1]);
    assert_eq!(open.poll.state(), "published");
    assert!(!has_warning(open));
    verify_record(open);
}

fn a_rejection_that_nobody_can_review_gets_a_warning(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    remove(open, chair, &desk.tellers[0], "teller").ok(204);
    reset_password(open, chair, &desk.tellers[1]);
    chair.add_staff(&open.poll.community, "member");

    let objection = open.raise_objection("result");
    assert!(!has_warning(open));
    assert_eq!(open.rulings(chair)["chair_alone"], true);
    assert!(open.read_advice(chair, "review_rejections").contains("监督人"));
    reject(open, objection);
    assert!(has_warning(open));
    verify_record(open);

    open.add_supervisor();
    assert!(open.read_advice(chair, "review_rejections").contains("再答复一次"));
    reject(open, objection);
    assert!(!has_warning(open));
    assert!(!open.has_own_task(chair, "review_rejections"));
}

fn rejecting_just_before_the_last_colleague_goes_gets_a_warning_too(server: &Server) {
    let (mut desk, _) = publish_miscount(server);
    let open = &desk.open;
    let objection = open.raise_objection("result");
    reject(open, objection);
    remove(open, &open.poll.chair, &desk.tellers[0], "teller").ok(204);
    assert!(!has_warning(open));
    reset_password(open, &open.poll.chair, &desk.tellers[1]);
    assert!(has_warning(open));

    wait(&mut desk, 45 * DAY);
    let open = &desk.open;
    open.poll.comes_to("final");
    open.add_supervisor();
    reject(open, objection);
    assert!(has_warning(open), "a final result can no longer be reviewed");
    verify_record(open);
}

fn a_chair_who_is_left_alone_needs_a_supervisor_to_rule(server: &Server) {
    let (desk, right) = publish_miscount(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let taken = desk.tellers.each_ref().map(|teller| reset_password(open, chair, teller));
    reject(open, open.raise_objection("result"));
    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    assert!(open.read_advice(chair, "propose_ruling").contains("输入 6"));

    let number = open.propose(&taken[0], &ruling("stands"));
    for confirmer in [chair, &taken[1]] {
        open.confirm_ruling(confirmer, number).problem(409, "same_person");
    }

    let supervisor = open.add_supervisor();
    open.rule([chair, &supervisor], &recount());
    open.count_papers([chair, &supervisor], &right);
    assert!(!open.has_own_task(chair, "review_rejections"));
    open.corrected_result();
    let disclosure = verify_record(open).to_string();
    assert!(!disclosure.contains("rejected_alone"), "{disclosure}");
}

/// On a laptop, the chair is also the operator and so can remove a supervisor.
fn removing_the_supervisor_does_not_let_the_others_rule(server: &Server) {
    let (mut desk, _) = publish_miscount(server);
    let open = &desk.open;
    let chair = open.sign_in_operator();
    let supervisor = open.add_supervisor();
    open.confirm_colleague(&desk.tellers[0], &supervisor);
    let invitation = json!({ "secret": chair.invite(&open.poll.community, "chair") });
    chair.post("/api/v1/invitations/join", &invitation).ok(204);

    remove(open, &chair, &supervisor, "supervisor").ok(204);
    let number = open.propose(&desk.tellers[0], &recount());
    request_reset(open, &chair, &desk.tellers[1]).problem(409, "needed_for_ruling");
    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);

    wait(&mut desk, 8 * DAY);
    let open = &desk.open;
    open.confirm_ruling(&open.sign_in_operator(), number).problem(409, "supervisor_must_rule");
    assert!(open.read_advice(&desk.tellers[0], "confirm_ruling").contains("输入 6"));

    let successor = open.add_supervisor();
    open.confirm_colleague(&desk.tellers[1], &successor);
    open.confirm_ruling(&successor, number).ok(200);
}

stories!(
    colleagues_are_protected_until_publication_and_during_a_dispute,
    a_rejection_that_nobody_can_review_gets_a_warning,
    rejecting_just_before_the_last_colleague_goes_gets_a_warning_too,
    a_chair_who_is_left_alone_needs_a_supervisor_to_rule,
    removing_the_supervisor_does_not_let_the_others_rule
);
