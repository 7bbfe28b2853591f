//! Tests that rulings reach the notice boards and the filing with both names.

use super::{cast_all, void_ballot};
use crate::builders::identity_checks::write_roll;
use crate::builders::notices::{begun, filled};
use crate::builders::polls::publish_roll;
use crate::builders::rulings::{add_members, order, revoke, rule};
use crate::builders::{
    freeze_notice, later, read_list, read_sheet, record_posting, request_freeze,
};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

/// Posts a result that one voided ballot decided. Returns the poll and the notice's path.
fn post_doubtful_result(server: &Server) -> (Open<'_>, String) {
    let item = matter("续聘");
    let mut poll = publish_roll(server, &write_roll(4), &item);
    add_members(server, &poll);

    poll.wait(server, 13 * DAY);
    let [opens, closes] = [21, 31].map(|days| later(poll.waited, days));
    poll.step("announce", &json!({ "opens": opens, "closes": closes }));

    let mut open = Open::of(server, poll);
    cast_all(&open, &[1, 1, 0, 0]);
    void_ballot(&open, 0);
    open.count_and_publish();
    let notice = freeze_notice(&open.poll.chair, &open.poll.path, "result");
    record_posting(&open.poll.chair, &notice);
    (open, notice)
}

fn has_task(open: &Open<'_>, screen: &str) -> bool {
    read_list(&open.poll.chair, &open.poll.community).to_string().contains(screen)
}

fn a_ruling_that_the_result_stands_is_posted_as_a_correction(server: &Server) {
    let (open, result_notice) = post_doubtful_result(server);
    let chair = &open.poll.chair;
    assert!(!has_task(&open, "notices/write/correction"));

    rule(&open, &json!({ "kind": "stands", "reason": "本人确认【请填写】没有投过" }));
    assert!(has_task(&open, "notices/write/correction"));

    let (path, _) = begun(chair, &open.poll.path, &json!({ "kind": "correction" }));
    let correction = request_freeze(chair, &path, "\"1\"").ok(200);
    assert_eq!(correction["corrects"], chair.get(&result_notice).ok(200)["digest"]);
    for text in [correction.to_string(), read_sheet(&open, "minutes")] {
        assert_contains(&text, &["杜强、董丽华决定维持结果", "本人确认", "选票可能改变结果"]);
        assert!(!text.contains("不生效"), "{text}");
    }

    let screen = format!("notices/{}", correction["id"].as_str().unwrap());
    assert!(!has_task(&open, "notices/write/correction"));
    assert!(has_task(&open, &screen));
    record_posting(chair, &path);
    assert!(!has_task(&open, &screen));
}

fn a_correction_is_not_posted_once_a_later_ruling_has_outdated_it(server: &Server) {
    let (open, _) = post_doubtful_result(server);
    let chair = &open.poll.chair;
    rule(&open, &json!({ "kind": "stands", "reason": "本人确认没有投过" }));
    open.try_finalize().ok(200);

    let people = [chair, &open.sign_in_operator()];
    let freeze_correction = || {
        let (path, _) = begun(chair, &open.poll.path, &json!({ "kind": "correction" }));
        request_freeze(chair, &path, "\"1\"").ok(200)
    };
    let is_due =
        |notice: &Value| has_task(&open, &format!("notices/{}", notice["id"].as_str().unwrap()));

    let number = open.rule(people, &order(0));
    let annulment = freeze_correction();
    assert!(is_due(&annulment));

    open.rule(people, &revoke(number));
    assert!(!is_due(&annulment));

    let revocation = freeze_correction();
    assert!(is_due(&revocation));
    assert_contains(&revocation.to_string(), &["其余内容不变：\\n此前更正结果的一项决定已经收回"]);
}

fn an_annulled_item_is_not_printed_as_carried(server: &Server) {
    let (mut open, old_notice) = post_doubtful_result(server);
    open.poll.wait(server, 5 * DAY);
    let chair = &open.poll.chair;
    let (old_draft, draft) = begun(chair, &open.poll.path, &json!({ "kind": "result" }));
    chair.put(&old_draft, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);

    rule(&open, &json!({ "kind": "annul", "items": [0], "reason": "作废没有依据" }));
    let refused = request_freeze(chair, &old_draft, "\"2\"").problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "superseded");

    let list = read_list(chair, &open.poll.community);
    let mut tasks = list["tasks"].as_array().unwrap().iter();
    let task = tasks.find(|task| task.to_string().contains("notices/write/result")).unwrap();
    assert!(task["due"].as_str().unwrap() >= list["today"].as_str().unwrap(), "{task}");

    let print = |notice: &str| {
        let digest = chair.get(notice).ok(200)["digest"].as_str().unwrap().to_owned();
        server.get(&format!("/api/v1/public/notices/{digest}/print")).text
    };
    assert_contains(&print(&old_notice), &["后来有更正"]);
    let notice = print(&freeze_notice(chair, &open.poll.path, "result"));
    assert_contains(&notice, &["（更正）", "表决已撤销", "第 1 项的结果已撤销。"]);
    assert!(!notice.contains("后来有更正"), "{notice}");
    assert!(!has_task(&open, "notices/write/correction"));

    for text in [notice, read_sheet(&open, "summary")] {
        assert_contains(&text, &["杜强、董丽华决定撤销第 1 项", "已撤销，未形成有效决定"]);
    }
}

stories!(
    a_ruling_that_the_result_stands_is_posted_as_a_correction,
    a_correction_is_not_posted_once_a_later_ruling_has_outdated_it,
    an_annulled_item_is_not_printed_as_carried,
);
