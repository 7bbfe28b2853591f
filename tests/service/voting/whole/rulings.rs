//! Tests that the committee follows a recount and a court's order.

use crate::builders::notices::begun;
use crate::builders::rulings::{annul, order, revoke};
use crate::builders::whole::results::{SWAPPED, elect_after_recount};
use crate::builders::{freeze_notice, terms};
use crate::prelude::*;
use crate::support::pictures::PAPER;

fn the_committee_follows_a_recount_an_order_and_its_revocation(server: &Server) {
    let (open, members) = elect_after_recount(server, SWAPPED, |_| {});
    open.try_finalize().ok(200);
    let [first, second] = &members;
    let read_term = || -> Value { terms::current(first, &open.poll.community) };
    let elected = read_term();
    let sitting = terms::names(&elected, "sitting");
    assert!(sitting.contains(&"丁一") && !sitting.contains(&"钱八"), "{elected}");

    open.step("file").ok(200);
    open.try_propose(first, &annul(0)).problem(409, "ruling_not_possible");
    let operator = open.sign_in_operator();
    let number = open.propose(first, &order(0));
    open.confirm_ruling(&operator, number).problem(409, "order_scan_missing");
    open.scan_order(second, number).problem(409, "not_own_proposal");
    open.scan_order(first, number).ok(200);
    assert_eq!(operator.get(&format!("{}/rulings/{number}/scan", open.poll.path)).text, PAPER);

    // Until the operator confirms it, the order is only a warning.
    open.confirm_ruling(second, number).problem(409, "supervisor_must_rule");
    assert_eq!(open.public_result()["rulings"][1]["state"], "proposed");
    assert_eq!(read_term()["ends_on"], elected["ends_on"]);

    open.confirm_ruling(&operator, number).ok(200);
    assert_eq!(open.corrected_result()["annulled"], json!([0]));
    assert_eq!(read_term()["ends_on"], terms::day(server, -1));
    let board = server.get(&format!("/api/v1/public/communities/{}/board", open.poll.community));
    assert!(board.text.contains("业主委员会变动公告"), "{}", board.text);

    let supervisor = open.add_supervisor();
    let term = read_term();
    let path = format!(
        "/api/v1/communities/{}/terms/{}",
        open.poll.community,
        term["id"].as_str().unwrap()
    );
    let dates = json!({ "starts_on": elected["starts_on"], "ends_on": elected["ends_on"] });
    let refused = supervisor.put(&path, &format!("\"{}\"", term["version"]), &dates);
    refused.problem(409, "term_ended");

    // Only the election is repeated. A mere draft does not stand in the way of an appeal.
    let repeat = open.poll.chair.request("POST", &format!("{}/begin-again", open.poll.path)).send();
    assert_eq!(repeat.ok(201)["items"].as_array().unwrap().len(), 1);
    let revocation = open.propose(first, &revoke(number));
    assert!(open.has_own_task(&supervisor, "confirm_ruling"));
    open.confirm_ruling(&supervisor, revocation).ok(200);
    assert_eq!(open.corrected_result()["annulled"], json!([]));
    assert_eq!(read_term()["ends_on"], elected["ends_on"]);

    let false_order = open.propose(first, &order(1));
    assert_eq!(open.withdraw_ruling(&supervisor, false_order).ok(200)["proposals"], json!([]));
}

fn a_recount_that_decides_an_item_cancels_its_repeat(server: &Server) {
    let mut repeat = Value::Null;
    let (open, _) = elect_after_recount(server, &["张三"], |open| {
        let path = format!("{}/begin-again", open.poll.path);
        repeat = open.poll.chair.request("POST", &path).send().ok(201);
    });

    let id = repeat["id"].as_str().unwrap();
    let path = format!("/api/v1/communities/{}/polls/{id}", open.poll.community);
    assert_eq!(open.poll.chair.get(&path).ok(200)["state"], "cancelled");
}

fn the_corrected_notice_names_who_gained_and_lost_a_seat(server: &Server) {
    let (open, _) = elect_after_recount(server, SWAPPED, |_| {});
    let chair = &open.poll.chair;

    let notice = chair.get(&freeze_notice(chair, &open.poll.path, "result")).text;
    assert!(notice.contains("第 1 项：丁一改为当选；钱八不再当选。"), "{notice}");
    assert!(!notice.contains("相比，第 2 项"), "{notice}");
}

fn each_notice_of_an_order_corrects_the_one_before(server: &Server) {
    let (open, [member, _]) = elect_after_recount(server, SWAPPED, |_| {});
    let chair = &open.poll.chair;
    let publish = |kind| freeze_notice(chair, &open.poll.path, kind);
    let count_corrections =
        |notice: &String| chair.get(notice).ok(200)["corrected_by"].as_array().unwrap().len();
    let result = publish("result");
    open.try_finalize().ok(200);

    let panel = [&member, &open.sign_in_operator()];
    let number = open.rule(panel, &order(0));
    let annulment = publish("correction");
    let text = chair.get(&annulment).text;
    assert!(text.contains("第 1 项的结果已撤销，无人当选。"), "{text}");
    assert!(!text.contains("不再当选"), "the first count's winners are not singled out: {text}");

    open.rule(panel, &revoke(number));
    let digest = &chair.get(&result).ok(200)["digest"];
    let by_hand = json!({ "kind": "correction", "corrects": digest });
    let (_, draft) = begun(chair, &open.poll.path, &by_hand);
    assert!(draft.to_string().contains("丁一改为当选"), "{draft}");

    let reinstatement = publish("correction");
    assert_eq!([&result, &annulment, &reinstatement].map(count_corrections), [1, 1, 0]);

    let board = server.get(&format!("/api/v1/public/communities/{}/board", open.poll.community));
    let board = board.ok(200);
    let items = board["items"].as_array().unwrap().iter();
    let changes = items.filter(|item| item["title"] == "业主委员会变动公告");
    assert_eq!(changes.filter(|item| item["corrected"] == true).count(), 1, "{board}");
}

stories!(
    each_notice_of_an_order_corrects_the_one_before,
    the_corrected_notice_names_who_gained_and_lost_a_seat,
    the_committee_follows_a_recount_an_order_and_its_revocation,
    a_recount_that_decides_an_item_cancels_its_repeat,
);
