//! Tests of the second tally, which adds silent owners to the majority (从多).

use super::local::{
    open_with_desk, proposal, publish_in, read_printouts, read_report, read_result,
};
use super::{cast_before, void_ballot};
use crate::builders::committee_elections::{election, publish_candidates, write_owners};
use crate::builders::identity_checks::write_roll;
use crate::builders::tellers::Desk;
use crate::prelude::*;
use crate::support::assertions::assert_contains;

fn publish<'s>(server: &'s Server, place: &str, roll: &str, items: &[Value]) -> Announced<'s> {
    let rule = json!({
        "key": "non_response", "value": "follows_majority", "basis": "S", "source": "议事规则第九条"
    });
    let body = json!({ "title": "业主大会", "items": items, "paper_only": false });
    publish_in(server, place, roll, &body, &[rule])
}

/// Opens a poll on one proposal among twelve owners.
fn open_proposal<'s>(server: &'s Server, place: &str) -> (Open<'s>, Desk<'s>) {
    let items = [proposal("property_company", "续聘")];
    open_with_desk(server, publish(server, place, &write_roll(12), &items))
}

/// Counts three paper ballots in favour, after this many other owners were handed one.
fn count_three_votes<'s>(server: &'s Server, place: &str, delivered: usize) -> Open<'s> {
    let (mut open, mut desk) = open_proposal(server, place);
    assert!((0..3).all(|voter| desk.vote(voter)));
    for voter in 3..3 + delivered {
        desk.hand_out(voter);
    }

    desk.count(&mut open, &[3, 0, 0], 0);
    desk.seal_and_decrypt(&mut open);
    open
}

fn the_result_and_its_notice_show_a_second_tally_that_decides_nothing(server: &Server) {
    let open = count_three_votes(server, "national", 5);
    open.step("publish-result").ok(200);

    let result = read_result(&open);
    assert_eq!(result["items"][0]["status"], "too_few_took_part");
    assert_eq!(result["second_tally"]["silent"], json!({ "people": 5 }));

    let public_sentences = [
        "有送达记录而没有投票的 5 人计入多数意见",
        "这项统计不改变表决结果",
        "参与 8 人；同意 8 人；反对 0 人。这样算，同意的达到所需比例。",
    ];
    let exact_sentences = [
        "有送达记录而没有投票的 5 人、400.00 ㎡",
        "这项统计不改变表决结果",
        "参与 8 人、640.00 ㎡；同意 8 人、640.00 ㎡；反对 0 人、0.00 ㎡。这样算，同意的达到所需比例。",
    ];
    assert_contains(&result["second_tally"].to_string(), &public_sentences);
    assert_contains(&open.exact_result()["second_tally"].to_string(), &exact_sentences);

    for text in read_printouts(&open) {
        assert_contains(
            &text,
            if text.contains("不得张贴") { &exact_sentences } else { &public_sentences },
        );
        assert_contains(&text, &["另行统计（不是表决结果）"]);
    }

    let report = read_report(&open);
    assert_contains(&report, &["that tally cannot be checked here"]);
    assert!(!report.contains("Counted apart"), "{report}");
}

fn owners_without_a_delivery_are_not_added(server: &Server) {
    let tally = &read_result(&count_three_votes(server, "national", 0))["second_tally"];

    assert_eq!(tally["silent"]["people"], 0);
    assert_eq!(tally["lines"], json!([]));
}

fn owners_whose_ballots_were_not_counted_are_not_silent(server: &Server) {
    let (mut open, mut desk) = open_proposal(server, "national");
    desk.hand_out(0);
    cast_before(&open, &desk.tellers[0], &[1]);
    void_ballot(&open, 0);
    desk.receive(1, &desk.hand_out(1), "unsigned").ok(200);
    desk.hand_out(2);
    assert!((3..6).all(|voter| desk.vote(voter)));

    desk.count(&mut open, &[3, 0, 0], 0);
    desk.seal_and_decrypt(&mut open);

    let tally = &read_result(&open)["second_tally"];
    assert_eq!(tally["silent"]["people"], 1);
    assert_contains(&tally.to_string(), &["参与 4 人", "参与的仍不到三分之二"]);
}

fn only_a_side_with_a_majority_gains_the_silent_owners(server: &Server) {
    let items = [election(), proposal("property_company", "续聘")];
    let mut poll = publish(server, "national", &write_owners(), &items);
    publish_candidates(server, &mut poll);

    let (mut open, mut desk) = open_with_desk(server, poll);
    assert!((0..6).all(|voter| desk.vote(voter)));
    for voter in 6..9 {
        desk.hand_out(voter);
    }
    desk.count_items(&mut open, &[&[6, 5, 5, 4, 4, 3, 0], &[3, 3, 0]]);
    desk.seal_and_decrypt(&mut open);

    let lines = &read_result(&open)["second_tally"]["lines"];
    let candidates = lines[0]["zh"].as_str().unwrap();
    assert_contains(candidates, &["参与 9 人", "丁一 9 人", "李五 7 人", "票数过半"]);
    assert!(!candidates.contains("周六"), "{candidates}");
    assert_contains(&lines[1].to_string(), &["第 2 项：", "无从计入"]);
}

fn owners_who_may_have_voted_on_the_platform_are_not_added(server: &Server) {
    let tally = &read_result(&count_three_votes(server, "beijing", 5))["second_tally"];

    assert_eq!(tally["lines"], json!([]));
    assert_contains(&tally.to_string(), &["不知道谁在政府平台上投了票"]);
}

stories!(
    the_result_and_its_notice_show_a_second_tally_that_decides_nothing,
    owners_without_a_delivery_are_not_added,
    owners_whose_ballots_were_not_counted_are_not_silent,
    only_a_side_with_a_majority_gains_the_silent_owners,
    owners_who_may_have_voted_on_the_platform_are_not_added,
);
