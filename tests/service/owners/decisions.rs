//! Owners are notified by SMS of the decision on their registration, nomination or objection.

use crate::builders::claims::{of, submit};
use crate::builders::nominations::form;
use crate::builders::{is_told_of, received_messages};
use crate::prelude::*;

/// Decides two nominations, two registrations and three objections. Returns the templates of all
/// notices that were queued.
fn decide_everything(server: &Server) -> Vec<String> {
    server.wait_until(12);
    let election = Election::nominating(server);
    let chair = &election.chair;
    let community = &election.community;

    election.accept(&election.nominate("101", &form()));
    let rejected = election.nominate("102", &form());
    for member in &election.members {
        election
            .does(
                member,
                &rejected,
                "reviews",
                &json!({ "verdict": "reject", "reasons": ["owes_property_fee"] }),
            )
            .ok(200);
    }

    submit(server, community, &of("1-1-103", "王大明", "13904310001"));
    submit(server, community, &of("1-1-104", "欧阳夏", "139 0431 0002"));
    let claims = format!("/api/v1/communities/{community}/claims");
    let base = chair.get(&format!(
        "/api/v1/communities/{community}/roll/versions"
    )).ok(200)["items"][0]["id"].clone();
    for claim in chair.get(&claims).ok(200)["items"].as_array().unwrap() {
        let (act, body) = if claim["unit"]["room"] == "103" {
            ("confirm", json!({ "base": base, "becomes": "joins", "answer": "已登记" }))
        } else {
            ("reject", json!({ "reason": "not_proven", "answer": "请带原件" }))
        };
        let request =
            chair.request("POST", &format!("{claims}/{}/{act}", claim["id"].as_str().unwrap()));
        request.header("If-Match", "\"1\"").json(&body).send().ok(200);
    }

    let answer = |number: &Value, etag: &str, text: &str| {
        let body = json!({ "decision": "upheld", "summary": "面积不符", "answer": text });
        chair.put(&format!("{}/objections/{number}/answer", election.path()), etag, &body).ok(200);
    };
    for contact in ["手机 +86 139-0431-0003，晚上打", "0431-88123456", "微信 laowang"] {
        let objection = json!({
            "about": "roll",
            "name": "赵六",
            "room": "1栋106",
            "contact": contact,
            "text": "面积不对"
        });
        let number =
            server.post(&election.public("objections"), &objection).ok(201)["number"].clone();
        answer(&number, "\"1\"", "已改止");
        // Correcting a typo in the answer does not send a second message.
        answer(&number, "\"2\"", "已改正");
    }

    let listed = chair.get(&format!("/api/v1/communities/{community}/messages")).ok(200);
    let templates = listed["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|message| message["template"].as_str().unwrap().to_owned());
    let mut notices: Vec<String> = templates.filter(|template| template != "code").collect();
    notices.sort();
    notices
}

#[test]
fn each_decision_sends_one_notice() {
    let server = Server::spawn_with(None, &["--sms-signature", "湖光社区"]);
    let expected = [
        ("13904310001", "claim_confirmed"),
        ("13904310002", "claim_rejected"),
        ("13900000001", "nomination_accepted"),
        ("13900000002", "nomination_rejected"),
        ("13904310003", "objection_answered"),
    ];

    assert_eq!(decide_everything(&server), expected.map(|(_, template)| template));
    for (phone, template) in expected {
        is_told_of(&server, phone, template);
    }
    assert_eq!(
        received_messages(&server, "13904310003", "objection_answered"),
        ["【湖光社区】您提出的第 1 号异议已有答复，请到业主大会的公开页查看。"]
    );
    assert!(received_messages(&server, "13900000001", "otp_owner")[0].contains("用于候选人报名"));
}
