//! What a client of 0.5.0 does between publishing a result and its becoming final.

use serde_json::json;

use crate::poll::Poll;
use crate::releases::CA8683CD;
use crate::service::{DAY, PASSWORD};
use crate::stored::Stored;
use crate::upgrade::opened;

#[test]
fn the_chair_removes_a_teller_and_resets_a_password() {
    let stored = Stored::on_sqlite(&CA8683CD, "counted");
    let service = opened(&stored);
    let poll = Poll::new(&service, stored.folder());
    poll.chair.change("POST", &poll.path("publish-result"), &json!({}));

    let [first, second] = poll.tellers.each_ref().map(|teller| {
        let account = teller.get("/api/v1/me");
        poll.community_path(&format!("staff/{}", account["id"].as_str().unwrap()))
    });

    poll.chair.send("DELETE", &format!("{first}/roles/teller"), &[("If-Match", "\"1\"")], b"");
    let (reset, _) = poll.chair.request("POST", &format!("{second}/reset"), &[], b"");
    let (_, secret) = reset["link"].as_str().unwrap().split_once('#').unwrap();
    let body = json!({ "secret": secret, "password": PASSWORD }).to_string();
    let headers = [("Content-Type", "application/json")];
    let response = service.send("POST", "/api/v1/invitations/reset", &headers, body.as_bytes());
    assert_eq!(response.status_code, 204);

    service.wait(45 * DAY);
    poll.comes_to("final");
    poll.verify_record();
}

#[test]
fn an_answer_about_a_mistyped_date_does_not_hold_up_the_result() {
    let stored = Stored::on_sqlite(&CA8683CD, "counted");
    let service = opened(&stored);
    let poll = Poll::new(&service, stored.folder());
    poll.chair.change("POST", &poll.path("publish-result"), &json!({}));

    let objection = json!({
        "about": "result",
        "name": "郑十一",
        "room": "1-1-101",
        "contact": "0431-00000001",
        "text": "公告上的日期写错了"
    });
    let raised = service.post(&format!("/api/v1/public/polls/{}/objections", poll.id), &objection);

    let answer = json!({
        "decision": "partly",
        "summary": "公告日期有误",
        "answer": "已经更正，不影响票数",
        "disputed": { "people": 0, "area_centi_m2": 0 }
    });
    let path = poll.path(&format!("objections/{}/answer", raised["number"]));
    poll.chair.send("PUT", &path, &[("If-Match", "\"1\"")], answer.to_string().as_bytes());
    assert!(!poll.json("result").to_string().contains("数错了"));

    service.wait(45 * DAY);
    poll.comes_to("final");
    poll.verify_record();
}
