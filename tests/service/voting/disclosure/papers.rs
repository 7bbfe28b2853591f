//! Tests of disowned, rejected, unreturned and invalid paper ballots.

use super::{open_poll, raise_objection, uphold, uphold_objection};
use crate::builders::disclosure::weight;
use crate::builders::tellers::Desk;
use crate::builders::{assert_disclosed, read_disclosure, read_sheet, verify_record};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

fn an_owner_replaces_a_disowned_envelope(server: &Server) {
    let mut open = open_poll(server, 3);
    let mut desk = Desk::new(&open);
    let forged = desk.hand_out(0);
    desk.receive(1, &forged, "sound").ok(200);
    assert!(desk.vote(1));
    assert!(!desk.vote(0), "a replacement needs an upheld objection");

    uphold_objection(&open, 0);
    assert!(!desk.vote(1), "the objection is about another flat");
    let replacement = desk.hand_out(0);
    desk.receive(0, &replacement, "sound").problem(403, "paper_same_hand");
    assert_eq!(desk.receive(1, &replacement, "sound").ok(200)["fate"], "valid");

    let state = desk.read_state();
    assert_eq!(state["set_aside"], json!([forged]));
    assert_eq!(state["balance"]["valid"], 2);
    assert_eq!(state["balance"]["void"], 1);
    assert_contains(&open.begin(&open.voters[0]).text, &["改计补投的一张"]);

    desk.count(&mut open, &[2, 0, 0], 0);
    desk.seal_and_decrypt(&mut open);
    assert_disclosed(&open, &["已换票重投：1 人"]);
    assert_eq!(
        verify_record(&open)["facts"]["doubts"],
        json!({ "replaced": weight(1), "doubled": weight(1) })
    );
    assert_eq!(read_disclosure(&open)["items_in_doubt"], json!([]));
    assert_contains(&read_sheet(&open, "boxes"), &[forged.as_str().unwrap()]);
}

fn a_quorum_that_rests_on_a_disowned_envelope_is_in_doubt(server: &Server) {
    let mut open = open_poll(server, 6);
    let mut desk = Desk::new(&open);

    // The second flat's envelope is still in a box when its owner objects.
    let early_objection = raise_objection(&open, "ballot", 1);
    assert!((0..4).all(|voter| desk.vote(voter)));
    uphold(&open, &early_objection);

    uphold_objection(&open, 0);
    assert!(desk.vote(0));
    uphold_objection(&open, 0);
    assert!(!desk.vote(0), "an envelope can be replaced only once");

    desk.count(&mut open, &[4, 0, 0], 0);
    desk.seal_and_decrypt(&mut open);
    assert_disclosed(&open, &["仍然计入：2 人", "选票可能改变结果"]);
    assert_eq!(read_disclosure(&open)["items_in_doubt"], json!([0]));
}

fn rejected_and_unreturned_papers_are_disclosed_but_delay_nothing(server: &Server) {
    let mut open = open_poll(server, 6);
    let mut desk = Desk::new(&open);
    for voter in [0, 4, 4] {
        desk.receive(1, &desk.hand_out(voter), "unsigned").ok(200);
    }
    assert!((0..4).all(|voter| desk.vote(voter)));
    desk.hand_out(5);

    desk.count(&mut open, &[3, 1, 0], 0);
    desk.seal_and_decrypt(&mut open);
    assert_disclosed(&open, &["没有计入：1 人", "没有交回：1 人", "选票可能改变结果"]);
    assert_eq!(
        verify_record(&open)["facts"]["doubts"],
        json!({ "rejected": weight(1), "unreturned": weight(1) })
    );

    open.step("publish-result").ok(200);
    open.poll.step("make-final", &json!({ "override_reason": "街道同意" }));
}

fn the_chair_is_told_that_the_quorum_rests_on_an_invalid_ballot(server: &Server) {
    let mut open = open_poll(server, 6);
    let mut desk = Desk::new(&open);
    assert!((0..4).all(|voter| desk.vote(voter)));
    desk.count(&mut open, &[3, 0, 0], 1);
    desk.seal_and_decrypt(&mut open);

    let sentences = ["结果取决于空白票、无效票算不算参与"];
    assert_disclosed(&open, &sentences);
    assert_contains(&verify_record(&open).to_string(), &sentences);
    assert_eq!(read_disclosure(&open)["could_change"], true);
}

fn the_comparison_does_not_call_a_doubtful_result_valid(server: &Server) {
    let mut open = open_poll(server, 6);
    let mut desk = Desk::new(&open);
    assert!((0..5).all(|voter| desk.vote(voter)));
    uphold_objection(&open, 0);
    desk.count(&mut open, &[3, 1, 0], 1);
    desk.seal_and_decrypt(&mut open);

    let summary = read_sheet(&open, "summary");
    let (_, comparison) = summary.split_once("只作对照").unwrap();
    assert_contains(comparison, &["计入参加表决）：参加表决的业主", "按已计入的票达到参与比例"]);
    assert!(!summary.contains("表决有效"), "{summary}");
}

stories!(
    the_comparison_does_not_call_a_doubtful_result_valid,
    an_owner_replaces_a_disowned_envelope,
    a_quorum_that_rests_on_a_disowned_envelope_is_in_doubt,
    rejected_and_unreturned_papers_are_disclosed_but_delay_nothing,
    the_chair_is_told_that_the_quorum_rests_on_an_invalid_ballot,
);
