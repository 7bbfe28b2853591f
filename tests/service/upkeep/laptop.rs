//! A service without SMS or a public address, and a computer that sleeps.

use crate::builders::notices::begun;
use crate::builders::polls::{ROLL, edit_poll};
use crate::builders::tasks::count_undelivered;
use crate::builders::{ListCommunity, list_kinds, make_key, publish_paper_poll, read_list};
use crate::prelude::*;
use crate::support::database::execute;

fn start_laptop() -> Server {
    Server::spawn_with(None, &["--test-without", "sms,public-url"])
}

fn freeze_voters(poll: &Announced<'_>) {
    poll.create_voters("没有制作方");
}

#[track_caller]
fn assert_omits(answer: &Answer, words: &[&str]) {
    assert_eq!(answer.status, 200, "{}", answer.text);

    for word in words {
        assert!(!answer.text.contains(word), "found {word} in {}", answer.text);
    }
}

#[test]
fn the_paper_only_setting_survives_edits_and_is_locked_once_the_roll_is_published() {
    let server = Server::on_sqlite();
    let poll = publish_paper_poll(&server, ROLL);

    assert_eq!(edit_poll(&poll, None).ok(200)["paper_only"], true);
    assert_eq!(edit_poll(&poll, Some(true)).ok(200)["paper_only"], true);

    let refused = edit_poll(&poll, Some(false));
    assert_eq!(refused.status, 422);
    assert!(refused.text.contains("/paper_only"), "{}", refused.text);
}

#[test]
fn a_paper_only_poll_gives_out_no_slips_and_starts_no_ballot_sessions() {
    let server = Server::on_sqlite();
    let mut poll = publish_paper_poll(&server, ROLL);
    poll.wait(&server, 13 * DAY);
    poll.announce();

    let by_authority = json!({ "made_by": "authority" });
    poll.chair.post(&format!("{}/voters", poll.path), &by_authority).problem(409, "paper_only");
    freeze_voters(&poll);

    for (route, body) in [
        ("slips/print", json!({})),
        ("slips/sheet", json!({})),
        ("slips/deliveries", json!({ "serial": "K7P4-92XD", "how": "in_person" })),
        ("voters/1/slip", json!({ "because": "other" })),
        ("voters/1/slip/send", json!({})),
    ] {
        poll.chair.post(&format!("{}/{route}", poll.path), &body).problem(409, "paper_only");
    }

    let public = format!("/api/v1/public/polls/{}", poll.poll);
    let request = json!({ "building": "1", "stair": "1", "room": "101", "wants": "slip" });
    server.post(&format!("{public}/voter-requests"), &request).problem(409, "paper_only");

    make_key(&server, &poll);
    poll.prepares();
    poll.wait(&server, 22 * DAY);
    poll.comes_to("open");
    assert_eq!(server.get(&format!("{public}/package.json")).ok(200)["paper_only"], true);

    let credentials: Vec<String> =
        serde_json::from_str(&poll.files(&server, "people.json")).unwrap();
    let session = json!({
        "credential": &credentials[0][..64],
        "serial": "K7P4-92XD",
        "nonce": "1",
        "proof": { "challenge": "1", "response": "1" }
    });
    server.post(&format!("{public}/cast-sessions"), &session).problem(409, "paper_only");
}

#[test]
fn paper_deliveries_are_due_until_only_unknown_owners_are_left() {
    let server = Server::on_sqlite();
    let roll = "楼栋,单元,房号,专有面积,权利人姓名\n1,1,101,56.80,不详\n1,1,102,72.35,李秀英\n";
    let mut poll = publish_paper_poll(&server, roll);
    poll.wait(&server, 13 * DAY);
    poll.announce();
    freeze_voters(&poll);
    assert_eq!(count_undelivered(&poll.chair, &poll.community), 1);
    assert_eq!(poll.list_numbers(&poll.chair, "mark=undelivered"), [2]);
    assert_omits(&poll.chair.get(&format!("{}/doors/register", poll.path)), &["通知单编号"]);

    let teller = poll.appoints("teller");
    teller.post(&format!("{}/papers", poll.path), &json!({ "count": 1 })).ok(201);
    let handover = json!({ "voters": [{ "number": 2 }], "handed": true });
    teller.post(&format!("{}/papers/issue", poll.path), &handover).ok(200);

    assert!(!list_kinds(&read_list(&poll.chair, &poll.community)).contains(&"deliveries"));
}

#[test]
fn canvassers_see_which_paper_ballots_have_been_delivered() {
    let server = Server::on_sqlite();
    let roll = "楼栋,单元,房号,专有面积,权利人姓名\n1,1,101,56.80,王建国\n1,1,102,72.35,李秀英\n";
    let mut poll = publish_paper_poll(&server, roll);
    poll.wait(&server, 13 * DAY);
    poll.announce();
    freeze_voters(&poll);

    let teller = poll.appoints("teller");
    teller.post(&format!("{}/papers", poll.path), &json!({ "count": 2 })).ok(201);
    for (number, is_handed) in [(1, false), (2, true)] {
        let issue = json!({ "voters": [{ "number": number }], "handed": is_handed });
        teller.post(&format!("{}/papers/issue", poll.path), &issue).ok(200);
    }

    let list = poll.list_homes(&poll.chair, "");
    assert_eq!(list[0]["delivery"], "waiting");
    assert_eq!(list[1]["delivery"], "handed_over");

    // A slip's serial would not match the one on the paper ballot.
    assert_eq!(list[0].get("serial"), None);
    assert_omits(&poll.chair.get(&format!("{}/doors/lists", poll.path)), &["□信箱", "签收人"]);
}

#[test]
fn notices_and_slips_ask_for_an_id_card_when_there_is_no_sms() {
    let server = Server::spawn_with(None, &["--test-without", "sms"]);
    let poll = Announced::new(&server);
    freeze_voters(&poll);

    let (_, notice) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
    assert!(notice["parts"].to_string().contains("本次不发短信，请备好身份证"), "{notice}");

    for size in ["quarter", "whole"] {
        let sheet =
            poll.chair.post(&format!("{}/slips/sheet", poll.path), &json!({ "size": size }));
        assert!(sheet.text.contains("看身份证"), "{}", sheet.text);
    }

    let public = server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200);
    assert_eq!(public["takes_requests"], true);
    assert_ne!(public["slip_by_sms"], true);
}

#[test]
fn code_requests_succeed_but_say_that_there_is_no_sms() {
    let server = Server::spawn_with(None, &["--test-without", "sms"]);
    let election = Election::nominating_on(&server, ROLL);
    assert_eq!(election.request_code("101", "无此人").ok(202)["sms_unavailable"], "no_provider");

    let unit = json!({ "building": "1", "stair": "1", "room": "101" });
    let owner = json!({ "unit": unit, "name": "无此人" });
    let phone = json!({ "phone": "19900000001" });
    for (route, body) in [("owner", &owner), ("claims", &phone), ("initiator", &phone)] {
        let path = format!("/api/v1/public/communities/{}/{route}/code", election.community);
        assert_eq!(server.post(&path, body).ok(202)["sms_unavailable"], "no_provider", "{route}");
    }
}

#[test]
fn consultations_offer_phone_responses_only_when_available() {
    let question = json!({ "text": "先办哪件？", "options": ["电梯", "停车"] });
    let survey = json!({ "purpose": "opinion", "title": "问问大家", "questions": [question] });
    let vote = json!({
        "purpose": "signed_vote",
        "title": "加装电梯",
        "text": "见方案",
        "extent": [{ "building": "3" }],
        "days": 30
    });

    for (missing, is_online) in [("sms", true), ("sms,public-url", false)] {
        let server = Server::spawn_with(None, &["--test-without", missing]);
        let community = ListCommunity::new(&server);

        for body in [&survey, &vote] {
            let list = community.draft(body);
            assert_eq!(community.step(&list, "publish").ok(200)["takes_phone"], is_online);

            let notice = community.chair.get(&community.path(&format!("{list}/sheets/notice")));
            assert_omits(&notice, &["验证码", "短信"]);
            assert_eq!(notice.text.contains('扫'), is_online, "{}", notice.text);
        }

        let poster = community.chair.get(&community.path("board/poster"));
        assert_eq!(poster.text.contains("<svg"), is_online, "{}", poster.text);
    }
}

/// Simulates the service having last run `minutes` ago.
fn record_sleep(server: &Server, minutes: i64) {
    let seen_at = server.now().as_millisecond() - minutes * 60_000;
    execute(
        server,
        &format!("DELETE FROM clock; INSERT INTO clock (id, seen_at) VALUES (1, {seen_at});"),
    );
}

#[test]
fn staff_can_confirm_the_clock_after_a_short_suspend_but_a_long_one_needs_the_operator() {
    const CONFIRM: &str = "/api/v1/system/clock/confirm";

    let server = start_laptop();
    let Community { operator, chair, .. } = Community::new(&server);
    let now = || json!({ "now": server.now().to_string() });
    let is_doubted = || chair.get("/api/v1/system/clock").ok(200)["doubted"] == true;

    record_sleep(&server, 90);
    assert_eq!(chair.post(CONFIRM, &json!({ "now": "2020-01-01T00:00:00Z" })).status, 422);
    assert!(is_doubted());
    chair.post(CONFIRM, &now()).ok(204);
    assert!(!is_doubted());

    record_sleep(&server, 9 * 24 * 60);
    chair.post(CONFIRM, &now()).problem(403, "forbidden");
    server.get("/health/ready").problem(503, "clock_doubted");
    operator.post(CONFIRM, &now()).ok(204);
    assert!(!is_doubted());
}
