//! A rejected request says which field is wrong and what was expected, without repeating values.

use crate::prelude::*;
use crate::support::server::Request;

const COMMUNITIES: &str = "/api/v1/communities";
/// Stands for personal data that was sent in the wrong place.
const PHONE: &str = "13904317788";

/// Sends a request that must be rejected, and returns each error as `POINTER: DETAIL`.
fn list_errors(request: Request<'_>, code: &str) -> Vec<String> {
    let answer = request.header("Accept-Language", "en").send();
    let problem = answer.problem(400, code);
    assert!(!answer.text.contains(PHONE), "{}", answer.text);

    let describe = |error: &Value| {
        assert_eq!(error["code"], "malformed");
        format!("{}: {}", error["pointer"].as_str().unwrap(), error["detail"].as_str().unwrap())
    };
    problem["errors"].as_array().unwrap().iter().map(describe).collect()
}

#[track_caller]
fn assert_errors_start_with(errors: &[String], expected: &[&str]) {
    assert_eq!(errors.len(), expected.len(), "{errors:?}");
    for (error, start) in errors.iter().zip(expected) {
        assert!(error.starts_with(start), "expected {start}, got {error}");
    }
}

fn body_errors_name_the_field_and_what_was_expected(server: &Server) {
    let operator = server.operator();
    let create = |body: &str| {
        let request = operator.request("POST", COMMUNITIES);
        list_errors(request.raw("application/json", body.as_bytes()), "bad_body")
    };

    let cases: [(&str, &[&str]); 8] = [
        (r#"{"address":"a","rules":"national"}"#, &["/name: Missing field. Expected a string"]),
        (
            r#"{"nmae":"13904317788","address":"a","rules":"national"}"#,
            &["/nmae: Unknown field. Expected one of: address, ", "/name: Missing field"],
        ),
        (r#"{"name":"a","address":"a","rules":"national","13904317788":1}"#, &[": Unknown field"]),
        (
            r#"{"name":13904317788,"address":null,"rules":"national"}"#,
            &["/address: Expected a string", "/name: Expected a string"],
        ),
        (
            r#"{"name":"a","name":"b","address":"a","rules":"national"}"#,
            &[": This contains a duplicate field"],
        ),
        ("{\n\"name\" 1}", &[": Expected valid UTF-8 JSON at line 2, column 8"]),
        ("[]", &[": Expected a JSON object"]),
        (r#"{"name":"\u0000"}"#, &[": Text cannot contain null characters"]),
    ];
    for (body, expected) in cases {
        assert_errors_start_with(&create(body), expected);
    }

    let in_chinese = operator.post(COMMUNITIES, &json!({ "address": "a", "rules": "national" }));
    assert_eq!(
        in_chinese.problem(400, "bad_body")["errors"][0]["detail"],
        "缺少这个字段；应为字符串"
    );
}

fn body_errors_identify_fields_inside_agenda_items(server: &Server) {
    let (community, chair) = create_community(server);
    let draft = |items: Vec<Value>| {
        let request = chair.request("POST", &format!("{COMMUNITIES}/{community}/polls"));
        list_errors(request.json(&json!({ "title": "业主大会", "items": items })), "bad_body")
    };

    let election = json!({ "type": "committee", "title": "选举", "scope": "whole", "seats": 5 });
    let proposal = json!({ "type": "matter", "title": "续聘", "subject": "property_company" });
    for (valid, field, value, expected) in [
        (&election, "seats", json!("5"), "Expected an integer of at least 1"),
        (&election, "seats", json!(-5), "Expected an integer of at least 1"),
        (&election, "scope", json!(PHONE), "Expected one of: whole, "),
        (&election, "type", json!(PHONE), "Expected one of: committee, matter, choice"),
        (&election, "seat", json!(5), "Unknown field. Expected one of: alternates, "),
        (&proposal, "subject", json!(PHONE), "Expected one of: rules_of_procedure, "),
    ] {
        let mut item = valid.clone();
        item[field] = value;

        let errors = draft(vec![proposal.clone(), item]);
        assert_errors_start_with(&errors, &[&format!("/items/1/{field}: {expected}")]);
    }

    assert_eq!(draft(vec![json!({}); 1000]).len(), 20);
}

fn query_and_header_errors_say_what_to_send(server: &Server) {
    let operator = server.operator();
    let community = format!("{COMMUNITIES}/{}", operator.create_community("湖光小区"));

    let proof = format!("/api/v1/public/polls/any/log/inclusion?size=1&index=x{PHONE}");
    let errors = list_errors(server.request("GET", &proof), "bad_page");
    assert_eq!(errors, ["/index: Expected an integer of at least 0"]);

    let body = json!({ "name": "湖光小区", "address": "湖光路2号", "rules": "national" });
    for (version, is_unsupported) in [("*", true), ("1", true), ("\"99\"", false)] {
        let problem = operator.put(&community, version, &body).problem(412, "stale");
        let title = problem["title"].as_str().unwrap();
        assert_eq!(title.contains("If-Match"), is_unsupported, "{version}: {title}");
    }

    let with_api_token =
        server.request("GET", "/api/v1/me").header("Authorization", "Bearer yepiao_token");
    let problem = with_api_token.send().problem(401, "not_signed_in");
    assert!(problem["title"].as_str().unwrap().contains("POST /api/v1/sessions"), "{problem}");
}

fn malformed_dates_and_times_get_an_example(server: &Server) {
    let operator = server.operator();
    let community =
        json!({ "name": "a", "address": "a", "rules": "national", "group_formed_on": "1/2/2027" });
    let token = json!({ "name": "a", "password": PASSWORD, "expires_at": "2027-02-01" });

    for (path, body, code, example) in [
        (COMMUNITIES, community, "not_date", "2027-03-01"),
        ("/api/v1/me/tokens", token, "not_timestamp", "2027-03-01T09:00:00+08:00"),
    ] {
        let problem = operator.post(path, &body).problem(422, "field_invalid");
        let error = &problem["errors"][0];
        assert_eq!(error["code"], code);
        assert!(error["detail"].as_str().unwrap().ends_with(example), "{problem}");
    }
}

fn permission_errors_name_the_roles_needed(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);

    let by_chair = chair.get("/api/v1/system/tokens");
    let draft = json!({ "title": "业主大会", "items": [] });
    let by_operator = operator.post(&format!("{COMMUNITIES}/{community}/polls"), &draft);

    for (answer, needed, held) in
        [(by_chair, "`operator`", "`chair`"), (by_operator, "`chair`", "`operator`")]
    {
        let problem = answer.problem(403, "forbidden");
        let hint = problem["hint"].as_str().unwrap();
        assert!(hint.contains(needed) && !hint.contains(held), "{hint}");
    }
}

fn an_invalid_value_points_to_the_operations_description(server: &Server) {
    let community = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "china" });
    let problem = server.operator().post(COMMUNITIES, &community).problem(422, "field_invalid");

    assert!(problem["hint"].as_str().unwrap().contains("`communities_found`"), "{problem}");
    assert!(!problem["hint"].as_str().unwrap().contains("?all"), "{problem}");

    // The viewer opens on the election API, which lacks this operation.
    let office = json!({ "kind": "street", "name": "" });
    let problem = server.operator().post("/api/v1/offices", &office).problem(422, "field_invalid");
    assert!(problem["hint"].as_str().unwrap().contains("/api/docs?all"), "{problem}");
}

fn every_problem_type_resolves_to_its_description(server: &Server) {
    let problem = server.get("/api/v1/me").problem(401, "not_signed_in");
    let page = server.get(problem["type"].as_str().unwrap());
    assert_eq!(page.header("content-type"), Some("text/html; charset=utf-8"));
    for text in ["HTTP 401", "请先登录", "Sign in first", "An API token"] {
        assert!(page.text.contains(text), "{text}: {}", page.text);
    }

    let index = server.get("/problems").text;
    let snapshot = include_str!("../../data/snapshots/refusals.tsv");
    for row in snapshot.lines().filter(|row| row.starts_with("title")) {
        let code = row.split('\t').nth(2).unwrap();
        assert!(index.contains(&format!("\"/problems/{code}\"")), "{code}");
    }

    assert!(server.get("/problems/period_runs").text.contains("For example"));
    assert!(server.get("/problems/too_late").text.contains("/cancel</code>"));
    server.get("/problems/unheard_of").problem(404, "not_found");
}

#[test]
fn hints_name_only_calls_and_fields_that_exist() {
    let server = Server::spawn_with(None, &[]);
    let document = server.get("/api/openapi.json").ok(200);
    let paths = document["paths"].as_object().unwrap();
    let schemas = document["components"]["schemas"].to_string();

    let page = server.get("/problems").text;
    assert!(page.contains("<code>override_reasons</code>"));

    for rest in page.split("<code>").skip(1) {
        let (name, _) = rest.split_once("</code>").unwrap();
        if let Some((method, suffix)) = name.split_once(" …") {
            let operations = paths.iter().filter(|(path, item)| {
                path.ends_with(suffix) && item.get(method.to_lowercase()).is_some()
            });
            let matches: Vec<&String> = operations.map(|(path, _)| path).collect();
            assert_eq!(matches.len(), 1, "{name}");
            assert_eq!(matches[0].contains("/public/"), suffix.starts_with("/public/"), "{name}");
        } else {
            for field in name.split('.') {
                assert!(schemas.contains(&format!("\"{field}\"")), "{name}");
            }
        }
    }
}

stories!(
    body_errors_name_the_field_and_what_was_expected,
    body_errors_identify_fields_inside_agenda_items,
    query_and_header_errors_say_what_to_send,
    malformed_dates_and_times_get_an_example,
    permission_errors_name_the_roles_needed,
    an_invalid_value_points_to_the_operations_description,
    every_problem_type_resolves_to_its_description,
);
