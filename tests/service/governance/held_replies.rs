//! The property company's replies wait for approval if the reporter withheld any details from it.

use crate::builders::issues::{NAME, PHONE, ROOM, assign};
use crate::builders::{Raised, leak, list_kinds, read_list, wait_days};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::values::{merge, text};

fn a_reply_that_names_the_reporter_is_shown_only_to_her_and_to_staff(server: &Server) {
    let (community, chair) = create_community(server);
    let company = chair.add_staff(&community, "property_company");
    let issue = Raised::new(server, &community, &leak());
    assign(&chair, &issue, "property_company").ok(200);
    let reply = format!("已到{ROOM}{NAME}家修好，电话{PHONE}");
    issue.reply(&company, &json!({ "text": reply, "closes": true })).ok(200);

    let staff = format!("/api/v1/communities/{community}");
    let public = format!("/api/v1/public/communities/{community}");
    let read_with =
        |secret: &str| server.request("GET", &issue.public).header("Yepiao-Secret", secret).send();
    let assert_private = || {
        let mut texts = Vec::from(
            ["", "/issues", "/issues/1", "/board"]
                .map(|rest| server.get(&format!("{public}{rest}")).ok(200).to_string()),
        );
        texts.push(read_with("another secret").ok(200).to_string());
        texts.push(chair.get(&format!("{staff}/audit?limit=200")).text);
        texts.extend(server.raw_database());
        for text in texts {
            assert_not_leaked("a view", &text, &[("name", NAME), ("room", ROOM), ("phone", PHONE)]);
        }
    };
    assert_private();

    let held = json!([{ "reply": 1, "text": reply }]);
    assert_eq!(read_with(&issue.secret).ok(200)["held_replies"], held);
    assert_eq!(issue.look(&chair).ok(200)["held_replies"], held);

    // The issue is closed, but stays among the staff's work.
    let is_waiting = || {
        let has_task = list_kinds(&read_list(&chair, &community)).contains(&"issue_replies");
        let listed = chair.get(&format!("{staff}/issues?closed=false")).ok(200);
        assert_eq!(listed["items"][0]["replies"][0]["awaits_approval"] == true, has_task);
        has_task
    };
    assert!(is_waiting());
    issue.approve(&company, 1).problem(404, "not_found");
    issue.approve(&chair, 1).problem(409, "reply_names_reporter");
    issue.approve(&chair, 2).problem(404, "not_found");

    let request = json!({ "subject": "issue", "id": "1", "number": 1, "ground": "personal_data" });
    chair.post(&format!("{staff}/take-downs"), &request).ok(200);
    issue.approve(&chair, 1).ok(204);
    assert!(!is_waiting());
    assert_private();

    // Undoing the take-down does not publish the reply.
    let mark = server.get(&issue.public).ok(200)["replies"][0]["taken_down"].take();
    chair.request("POST", &format!("{staff}/take-downs/{}/undo", text(&mark["id"]))).send().ok(204);
    assert!(is_waiting());
    assert_private();
}

fn a_reply_needs_approval_unless_the_reporter_shared_everything(server: &Server) {
    let (community, chair) = create_community(server);
    let company = chair.add_staff(&community, "property_company");
    let answer = |shares: Value| {
        let issue = Raised::new(server, &community, &merge(leak(), &json!({ "shares": shares })));
        assign(&chair, &issue, "property_company").ok(200);
        issue.reply(&company, &json!({ "text": "已修好" })).ok(200);
        issue
    };
    let read = |issue: &Raised| server.get(&issue.public).ok(200)["replies"][0]["text"].take();

    assert_eq!(read(&answer(json!(["name", "room", "contact"]))), "已修好");

    let issue = answer(json!(["name", "room"]));
    assert_eq!(read(&issue), Value::Null);
    issue.approve(&chair, 1).ok(204);
    assert_eq!(read(&issue), "已修好");
    assert!(!list_kinds(&read_list(&chair, &community)).contains(&"issue_replies"));
}

fn an_unapproved_reply_is_erased_with_the_reporters_details(server: &Server) {
    let (community, mut chair) = create_community(server);
    let company = chair.add_staff(&community, "property_company");
    let issue = Raised::new(server, &community, &leak());
    assign(&chair, &issue, "property_company").ok(200);
    issue.reply(&company, &json!({ "text": format!("已联系{NAME}") })).ok(200);

    for days in [3 * 365 - 10, 60] {
        wait_days(server, &mut chair, days);
    }
    wait_for("the issue is erased", || chair.get(&issue.path).ok(200)["name"] == "**");
    assert!(!list_kinds(&read_list(&chair, &community)).contains(&"issue_replies"));
    issue.approve(&chair, 1).ok(204);
    for view in [issue.look(&chair), server.get(&issue.public)] {
        assert_not_leaked("what is left", &view.text, &[("name", NAME)]);
    }
}

stories!(
    a_reply_that_names_the_reporter_is_shown_only_to_her_and_to_staff,
    a_reply_needs_approval_unless_the_reporter_shared_everything,
    an_unapproved_reply_is_erased_with_the_reporters_details,
);
