//! Tests of what follows a final result: the filing deadline and posting the adopted rules.

use crate::builders::{find_task, read_first_row, read_list, supervise};
use crate::prelude::*;
use crate::support::pictures::PAPER;

/// Runs a poll to its final result, with all three owners adopting both sets of rules.
fn adopt_rules(server: &Server) -> Announced<'_> {
    let calendar = json!({
        "utc_offset_minutes": 480,
        "years": (2020..2100).collect::<Vec<i16>>(),
        "holidays": [],
        "working_weekends": []
    });
    let calendar = json!({ "key": "calendar", "value": calendar, "basis": "A", "source": "试用" });
    let items = json!([
        {
            "type": "matter",
            "subject": "management_rules",
            "title": "是否通过管理规约",
            "text": "管理规约（草案）\n第一条 爱护公物。"
        },
        {
            "type": "matter",
            "subject": "rules_of_procedure",
            "title": "是否通过议事规则",
            "text": "第一条 每届任期三年。"
        },
    ]);
    let mut open = Open::ruled(server, 3, &items, &[calendar]);
    let teller = open.poll.appoints("teller");
    (0..3).for_each(|voter| open.votes(&teller, voter, 0, 1));
    open.count_and_publish();
    open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    open.poll
}

fn record_filing_event(server: &Server, poll: &Announced<'_>, event: &str) {
    let dealing = json!({
        "event": event,
        "at": server.now().to_string(),
        "office": "南湖街道",
        "text": "见回执"
    });
    poll.chair.post(&format!("{}/filing/dealings", poll.path), &dealing).ok(204);
}

/// The kind and the urgency of each task about the filing.
fn list_filing_tasks(list: &Value) -> Vec<String> {
    let kinds = ["report_decision", "record_answer", "correct_filing", "record_filing"];
    let tasks = list["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|task| kinds.iter().any(|kind| task["kind"] == *kind));
    tasks
        .map(|task| {
            format!("{} {}", task["kind"].as_str().unwrap(), task["urgency"].as_str().unwrap())
        })
        .collect()
}

fn a_filing_that_was_handed_in_on_time_is_never_late(server: &Server) {
    let mut poll = adopt_rules(server);
    record_filing_event(server, &poll, "handed_in");
    poll.wait(server, 40 * DAY);
    let read = || list_filing_tasks(&read_list(&poll.chair, &poll.community));
    assert_eq!(read(), ["record_answer optional"]);

    // Both of the subdistrict office's screens show that it must respond.
    let office = supervise(server, &poll.community);
    assert_eq!(list_filing_tasks(&read_first_row(server, &office)), ["record_answer soon"]);
    assert_eq!(
        list_filing_tasks(&read_list(&server.sign_in(&office.login, PASSWORD), &poll.community)),
        ["record_answer soon"]
    );

    // The office must respond again once the document it requested has been uploaded.
    record_filing_event(server, &poll, "asked");
    assert_eq!(list_filing_tasks(&read_first_row(server, &office)), [""; 0]);
    let request =
        poll.chair.get(&format!("{}/filing", poll.path)).ok(200)["dealings"][1]["id"].take();
    let upload = poll
        .chair
        .request("POST", &format!("{}/documents/{}", poll.path, request.as_str().unwrap()));
    upload.raw("application/octet-stream", PAPER.as_bytes()).send().ok(201);
    assert_eq!(read(), ["record_answer optional"]);
    assert_eq!(list_filing_tasks(&read_first_row(server, &office)), ["record_answer soon"]);

    record_filing_event(server, &poll, "returned");
    assert_eq!(list_filing_tasks(&read_first_row(server, &office)), [""; 0]);
    assert_eq!(read(), ["correct_filing soon"]);

    record_filing_event(server, &poll, "accepted");
    assert_eq!(read(), ["record_filing soon"]);
    poll.step("file", &json!({}));
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200)["late"],
        json!([])
    );
}

fn a_refused_filing_is_late_if_resubmitted_after_the_deadline(server: &Server) {
    let mut poll = adopt_rules(server);
    record_filing_event(server, &poll, "handed_in");
    record_filing_event(server, &poll, "refused");
    poll.wait(server, 40 * DAY);
    assert_eq!(
        list_filing_tasks(&read_list(&poll.chair, &poll.community)),
        ["report_decision overdue"]
    );

    record_filing_event(server, &poll, "handed_in");
    assert_eq!(poll.step("file", &json!({}))["late"][0]["period"], "filing");
}

fn a_filing_dated_before_the_count_is_marked_and_completes_no_duty(server: &Server) {
    let poll = adopt_rules(server);
    let at = server.now().checked_sub(jiff::SignedDuration::from_hours(72)).unwrap().to_string();
    let dealing = json!({ "event": "handed_in", "at": at, "office": "南湖街道", "text": "" });
    poll.chair.post(&format!("{}/filing/dealings", poll.path), &dealing).ok(204);
    find_task(&read_list(&poll.chair, &poll.community), "report_decision");

    record_filing_event(server, &poll, "handed_in");
    let dealings = poll.chair.get(&format!("{}/filing", poll.path)).ok(200)["dealings"].take();
    assert_eq!(
        (&dealings[0]["before_count"], &dealings[1]["before_count"]),
        (&json!(true), &Value::Null)
    );
}

fn the_adopted_rules_are_ready_to_be_posted(server: &Server) {
    let poll = adopt_rules(server);
    find_task(&read_list(&poll.chair, &poll.community), "post_rules");
    let board = format!("/api/v1/communities/{}/board", poll.community);
    let read = || poll.chair.get(&format!("{board}/defaults")).ok(200)["adopted_rules"].take();
    let mut entry = read();
    let text = "第一条 每届任期三年。\n\n管理规约\n第一条 爱护公物。";
    assert_eq!(entry, json!({ "title": "业主大会议事规则、管理规约", "text": text }));

    entry["kind"] = json!("rules");
    poll.chair.post(&board, &entry).ok(201);
    assert!(read().is_null());
}

fn the_checklist_leaves_out_rules_that_were_voted_down(server: &Server) {
    let item =
        json!({ "type": "matter", "subject": "management_rules", "title": "是否通过管理规约" });
    let mut open = Open::ruled(server, 3, &json!([item]), &[]);
    let asks_for_rules = |poll: &Announced<'_>| {
        let filing = poll.chair.get(&format!("{}/filing", poll.path)).ok(200);
        filing["checklist"].to_string().contains("covenant")
    };
    assert!(asks_for_rules(&open.poll));

    let teller = open.poll.appoints("teller");
    (0..3).for_each(|voter| open.votes(&teller, voter, 1, 1));
    open.ends(None);
    open.opens();

    assert!(!asks_for_rules(&open.poll));
}

stories!(
    the_checklist_leaves_out_rules_that_were_voted_down,
    a_filing_that_was_handed_in_on_time_is_never_late,
    a_refused_filing_is_late_if_resubmitted_after_the_deadline,
    a_filing_dated_before_the_count_is_marked_and_completes_no_duty,
    the_adopted_rules_are_ready_to_be_posted
);
