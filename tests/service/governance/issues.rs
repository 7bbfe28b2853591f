//! Tests of community issues (议事厅), property company accounts, and objections to a consultation.
//! `routes/issues.rs` checks the company's access to every route.

use crate::builders::issues::{NAME, PHONE, ROOM, assign};
use crate::builders::{Raised, leak, wait_days};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::database::count_tables;
use crate::support::pictures::{GPS, contains};
use crate::support::server::secret;

fn with_field(mut body: Value, field: &str, value: Value) -> Value {
    body[field] = value;
    body
}

/// Returns the numbers of overdue, new and open issues on the Today page.
fn count_tasks(person: &Person<'_>) -> [i64; 3] {
    let work = person.get("/api/v1/work").ok(200);
    let tasks = work["communities"][0]["tasks"].as_array().unwrap();
    ["issues_overdue", "issues_new", "issues_open"].map(|kind| {
        tasks
            .iter()
            .find(|task| task["kind"] == kind)
            .map_or(0, |task| task["count"].as_i64().unwrap())
    })
}

fn an_issue_is_tracked_from_submission_to_its_closing_reply(server: &Server) {
    let (community, mut chair) = create_community(server);
    let mut company = chair.add_staff(&community, "property_company");
    let all = format!("/api/v1/public/communities/{community}/issues");
    let refused =
        server.post(&all, &with_field(with_field(leak(), "text", json!(" ")), "name", json!("")));
    assert!(
        refused.status == 422 && refused.text.contains("/text") && refused.text.contains("/name"),
        "{}",
        refused.text
    );
    server
        .post(&all, &with_field(leak(), "shares", json!(["everything"])))
        .problem(422, "field_invalid");

    let body = with_field(leak(), "shares", json!(["room"]));
    let first = Raised::new(server, &community, &body);
    let issue = Raised::new(server, &community, &body);
    assert_eq!(first.path, issue.path, "sent twice");
    first.add_photo(server, 60).problem(404, "not_found");

    for width in [60, 60, 70, 80] {
        issue.add_photo(server, width).ok(204);
    }
    assert!(issue.add_photo(server, 90).text.contains("files_full"));

    let today =
        server.now().to_zoned_datetime(jiff::tz::TimeZone::fixed(jiff::tz::offset(8))).date();
    let shown = server.get(&issue.public).ok(200);
    assert_eq!(
        (&shown["state"], &shown["due"]),
        (&json!("new"), &json!((today + jiff::Span::new().days(10)).to_string()))
    );
    assert_eq!(
        server.get(&all).ok(200),
        json!({ "items": [], "count": { "open": 1, "waiting": 1, "closed": 0 } })
    );
    assert_eq!(count_tasks(&chair), [0, 1, 0]);
    issue.reply(&chair, &json!({ "text": "收到" })).problem(409, "issue_not_assigned");
    issue.look(&company).problem(404, "not_found");

    let late = json!({ "summary": "漏水", "party": "property_company", "due": "2001-01-01" });
    assert_eq!(chair.put(&format!("{}/assignment", issue.path), "\"1\"", &late).status, 422);
    assert_eq!(assign(&chair, &issue, "property_company").ok(200)["name"], "慕**");
    let whole = issue.look(&chair).ok(200);
    assert_eq!(whole["contact"], PHONE);
    assert_eq!(whole["disclosure_due"]["day"], (today + jiff::Span::new().days(7)).to_string());

    let seen = issue.look(&company).ok(200);
    let expected = ["", ROOM, "", "我是***，卧室顶上一下雨就滴水，电话***"];
    assert_eq!(
        ["name", "room", "contact", "text"].map(|field| seen[field].as_str().unwrap()),
        expected
    );
    let picture = format!("{}/photos/{}", issue.path, seen["photos"][2].as_str().unwrap());
    let stored = company.get(&picture);
    assert!(stored.status == 200 && !contains(&stored.bytes, GPS.as_bytes()));

    issue
        .reply(&company, &json!({ "text": "不归我们管", "party": "owners_committee" }))
        .problem(403, "forbidden");
    issue.reply(&company, &json!({ "text": "已去过顶楼东户" })).ok(200);
    issue.take_down_reply(&chair, 1).ok(200);
    issue.take_down_reply(&chair, 2).problem(404, "not_found");
    issue.reply(&chair, &json!({ "text": "材料已订" })).ok(200);

    // The issue is not yet overdue on the tenth day.
    wait_days(server, &mut chair, 10);
    assert_eq!(
        (count_tasks(&chair), &server.get(&issue.public).ok(200)["overdue"]),
        ([0, 0, 1], &json!(false))
    );
    wait_days(server, &mut chair, 1);
    assert_eq!(
        (count_tasks(&chair), &server.get(&issue.public).ok(200)["overdue"]),
        ([1, 0, 1], &json!(true))
    );

    company = server.sign_in(&company.login, PASSWORD);
    issue.reply(&company, &json!({ "text": "已修好", "closes": true })).ok(200);
    issue.approve(&chair, 3).ok(204);
    for answer in [
        issue.look(&company),
        company.get(&picture),
        issue.reply(&company, &json!({ "text": "再说一句" })),
    ] {
        answer.problem(409, "issue_closed");
    }

    let listed = server.get(&all);
    let shown = &listed.ok(200)["items"][0];
    assert_eq!(
        (&shown["state"], &shown["overdue"], count_tasks(&chair)),
        (&json!("closed"), &json!(false), [0; 3])
    );
    let replies: Vec<_> = shown["replies"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| json!([one["text"], one["relayed"]]))
        .collect();
    assert_eq!(json!(replies), json!([[null, false], ["材料已订", true], ["已修好", false]]));

    let private = [
        ("name", NAME),
        ("room", ROOM),
        ("phone", PHONE),
        ("text", "卧室顶上"),
        ("secret", issue.secret.as_str()),
    ];
    assert_not_leaked("the public list", &listed.text, &private);
    assert_not_leaked("the public list", &listed.text, &[("surname", "慕")]);
    let audit = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).text;
    assert_eq!(audit.matches("\"looked.issue\"").count(), 3);
    assert_not_leaked("the audit log", &audit, &private);
    assert_not_leaked("the database", &server.raw_database().unwrap_or_default(), &private);

    let reopened = issue
        .reply(&chair, &json!({ "text": "又漏了，请物业再看", "party": "owners_committee" }))
        .ok(200);
    assert_eq!(reopened["state"], "open");
    issue.look(&company).ok(200);
}

fn the_chair_appoints_and_removes_the_company(server: &Server) {
    let operator = server.operator();
    let [community, other] = ["湖光小区", "南湖小区"].map(|name| operator.create_community(name));
    let chair = operator.add_staff(&community, "chair");
    let community_path = format!("/api/v1/communities/{community}");

    let link = chair.invite(&community, "property_company");
    assert_eq!(
        server.post("/api/v1/invitations/look", &json!({ "secret": link })).ok(200)["role"],
        "property_company"
    );
    let company = server.accept_invitation(&link);
    let me = company.get("/api/v1/me").ok(200);
    assert_eq!(
        (&me["roles"], &me["company_of"]),
        (&json!([]), &json!([{ "community": community, "name": "湖光小区" }]))
    );
    assert_eq!(
        chair.get(&format!("{community_path}/company-staff")).ok(200)["items"][0]["account"],
        json!(company.id)
    );

    let join = |person: &Person<'_>, link: String| {
        person.post("/api/v1/invitations/join", &json!({ "secret": link }))
    };
    assert!(
        join(&company, chair.invite(&community, "property_company")).text.contains("role_held")
    );

    let canvasser = chair.add_staff(&community, "canvasser");
    for (person, role) in [(&company, "canvasser"), (&canvasser, "property_company")] {
        assert!(
            join(person, chair.invite(&community, role)).text.contains("conflict_of_interest"),
            "{role}"
        );
    }

    // Once the account also serves another community, a password reset link would let the chair
    // read that community's issues.
    let reset =
        || chair.request("POST", &format!("{community_path}/staff/{}/reset", company.id)).send();
    let earlier = secret(reset().ok(201)["link"].as_str().unwrap());
    join(&company, operator.invite(&other, "property_company")).ok(204);
    reset().problem(403, "not_superior");
    assert_eq!(
        server.post("/api/v1/invitations/look", &json!({ "secret": earlier })).ok(200)["state"],
        "withdrawn"
    );

    let issue = Raised::new(server, &community, &leak());
    assign(&chair, &issue, "property_company").ok(200);
    let look = || {
        company
            .request("POST", &format!("{}/look", issue.path))
            .header("Idempotency-Key", "again")
            .send()
    };
    look().ok(200);

    chair
        .request("DELETE", &format!("{community_path}/company-staff/{}", company.id))
        .send()
        .ok(204);
    look().problem(404, "not_found");
    company.get(&format!("{community_path}/issues")).problem(404, "not_found");
}

fn an_issue_can_link_to_a_survey_that_anyone_can_object_to(server: &Server) {
    let (community, mut chair) = create_community(server);
    chair.import_roll(
        &community,
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,89.56,张三,990104194702218134\n"
            .as_bytes(),
    );
    let community_path = format!("/api/v1/communities/{community}");
    let all = format!("/api/v1/public/communities/{community}/issues");

    let issue = Raised::new(server, &community, &leak());
    let survey = json!({
        "purpose": "opinion",
        "title": "屋顶怎么修",
        "questions": [{ "text": "怎么修", "options": ["补", "翻新"] }]
    });
    let list = chair.post(&format!("{community_path}/lists"), &survey).created();

    let link = |kind: &str| {
        chair.post(&format!("{}/links", issue.path), &json!({ "kind": kind, "id": list }))
    };
    link("list").problem(409, "issue_not_assigned");
    assign(&chair, &issue, "owners_committee").ok(200);
    assert_eq!(
        [link("poll").status, link("meeting").status, link("list").status, link("list").status],
        [422, 422, 200, 200]
    );
    let links = || server.get(&issue.public).ok(200)["links"].clone();
    assert_eq!(links(), json!([{ "kind": "list", "id": list, "stage": "preparing" }]));
    let objecting = with_field(leak(), "list", json!(list));
    server.post(&all, &objecting).problem(404, "not_found");

    let path = format!("{community_path}/lists/{list}");
    chair
        .request("POST", &format!("{path}/publish"))
        .header("If-Match", &chair.get(&path).etag())
        .send()
        .ok(200);
    assert_eq!(links()[0]["stage"], "running");

    // The objector's flat is not even on the roll.
    let objection = Raised::new(server, &community, &objecting);
    let count = |query: &str| server.get(&format!("{all}{query}")).ok(200)["count"].clone();
    let of_list = format!("?list={list}");
    assert_eq!(count(&of_list), json!({ "open": 1, "waiting": 1, "closed": 0 }));
    assert_eq!(count(""), json!({ "open": 1, "waiting": 0, "closed": 0 }));
    assert_eq!(server.get(&format!("{all}?list=%00")).status / 100, 4);

    assert_eq!(assign(&chair, &objection, "property_company").status, 422);
    assign(&chair, &objection, "residents_committee").ok(200);
    objection.reply(&chair, &json!({ "text": "下周调解" })).ok(200);
    wait_days(server, &mut chair, 11);
    assert_eq!(
        (count_tasks(&chair), &count(&of_list)["open"]),
        ([1, 0, 1], &json!(1)),
        "answered, and still unresolved"
    );

    objection.reply(&chair, &json!({ "text": "双方已达成一致", "closes": true })).ok(200);
    assert_eq!(count(&of_list), json!({ "open": 0, "waiting": 0, "closed": 1 }));

    let first = chair.get(&format!("{community_path}/issues?limit=1")).ok(200);
    let second = chair
        .get(&format!("{community_path}/issues?limit=1&cursor={}", first["next"].as_str().unwrap()))
        .ok(200);
    assert_eq!([&first["items"][0]["number"], &second["items"][0]["number"]], [2, 1]);
}

fn the_encrypted_details_of_an_issue_are_erased_after_three_years(server: &Server) {
    let (community, mut chair) = create_community(server);
    let issue = Raised::new(server, &community, &leak());
    issue.add_photo(server, 60).ok(204);
    assign(&chair, &issue, "owners_committee").ok(200);
    issue.reply(&chair, &json!({ "text": "已修好", "closes": true })).ok(200);

    wait_days(server, &mut chair, 3 * 365 - 10);
    let upcoming =
        chair.get(&format!("/api/v1/communities/{community}/retention")).ok(200)["upcoming"]
            .clone();
    assert_eq!(
        (&upcoming[0]["kind"], &issue.look(&chair).ok(200)["name"]),
        (&json!("issue"), &json!(NAME))
    );

    let hold = format!("/api/v1/communities/{community}/retention/hold");
    chair.post(&hold, &json!({ "reason": "业主已起诉" })).ok(204);
    wait_days(server, &mut chair, 60);
    chair.request("DELETE", &hold).send().ok(204);
    assert_eq!(issue.look(&chair).ok(200)["name"], NAME, "a dispute keeps it, and 30 days more");
    assert_eq!(count_tables(server, ["raisers"]), [1]);

    wait_days(server, &mut chair, 32);
    wait_for("the issue is erased", || chair.get(&issue.path).ok(200)["name"] == "**");
    assert_eq!(count_tables(server, ["raisers"]), [0], "nothing says any more whose it was");
    let left = issue.look(&chair);
    assert_not_leaked(
        "what is left",
        &left.text,
        &[("name", NAME), ("room", ROOM), ("phone", PHONE), ("text", "卧室顶上")],
    );
    assert_eq!(left.ok(200)["photos"], json!([]));
    assert_eq!(server.get(&issue.public).ok(200)["replies"][0]["text"], "已修好");
}

stories!(
    an_issue_is_tracked_from_submission_to_its_closing_reply,
    the_chair_appoints_and_removes_the_company,
    an_issue_can_link_to_a_survey_that_anyone_can_object_to,
    the_encrypted_details_of_an_issue_are_erased_after_three_years
);
