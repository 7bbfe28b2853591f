//! Rulings while the supervisor is away.

use super::{publish_miscount, verdict, wait};
use crate::builders::rulings::{recount, ruling};
use crate::builders::verify_record;
use crate::prelude::*;

fn two_colleagues_order_a_recount_after_seven_days_without_an_answer(server: &Server) {
    let (mut desk, right) = publish_miscount(server);
    let open = &desk.open;
    open.add_supervisor();
    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    let number = open.propose(&desk.tellers[0], &recount());
    let stands = open.propose(&open.poll.chair, &ruling("stands"));

    wait(&mut desk, 7 * DAY - 3600);
    desk.open.confirm_ruling(&desk.tellers[1], number).problem(409, "supervisor_must_rule");
    assert!(!desk.open.has_own_task(&desk.tellers[1], "confirm_ruling"));

    wait(&mut desk, 3600);
    let open = &desk.open;
    let [first, second] = &desk.tellers;
    assert!(open.has_own_task(second, "confirm_ruling"));
    open.confirm_ruling(second, stands).problem(409, "supervisor_must_rule");
    open.confirm_ruling(first, number).problem(409, "same_person");
    open.confirm_ruling(second, number).ok(200);

    open.count_papers([&open.poll.chair, first], &right);
    assert_eq!(verdict(&open.corrected_result()), "rejected");
    verify_record(open);
}

fn a_supervisor_who_has_answered_can_only_be_joined_by_another(server: &Server) {
    let (mut desk, _) = publish_miscount(server);
    let open = &desk.open;
    let supervisor = open.add_supervisor();
    let number = open.propose(&desk.tellers[0], &recount());
    let advice = open.read_advice(&desk.tellers[0], "confirm_ruling");
    assert!(advice.contains("还没有答复的") && advice.contains("到期仍会生效"), "{advice}");

    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    open.propose(&supervisor, &ruling("stands"));
    wait(&mut desk, 60 * DAY);
    let open = &desk.open;
    open.confirm_ruling(&desk.tellers[1], number).problem(409, "supervisor_must_rule");

    let advice = open.read_advice(&open.poll.chair, "confirm_ruling");
    assert!(advice.contains("另请一位") && !advice.contains("还没有答复的"), "{advice}");
    open.confirm_ruling(&open.add_supervisor(), number).ok(200);
}

stories!(
    two_colleagues_order_a_recount_after_seven_days_without_an_answer,
    a_supervisor_who_has_answered_can_only_be_joined_by_another
);
