//! JSON rows that are sent with `take` become the roll in one call.

use crate::builders::api_tokens::create_client;
use crate::builders::drafts::{ROLL, Stage};
use crate::builders::rolls::{ZHANG, name, number, phone};
use crate::prelude::*;

fn row(room: &str, name: &str) -> Value {
    json!({ "building": "1", "stair": "1", "room": room, "area_centi_m2": 8900, "name": name })
}

fn row_with_id(room: &str, name: &str, id_number: &str) -> Value {
    let mut row = row(room, name);
    row["id_number"] = json!(id_number);
    row
}

fn send(person: &Person<'_>, community: &str, body: &Value) -> Answer {
    person.post(&format!("/api/v1/communities/{community}/roll/import-rows"), body)
}

fn take(person: &Person<'_>, community: &str, rows: &[Value]) -> Answer {
    send(person, community, &json!({ "rows": rows, "take": true }))
}

fn list_import_states(chair: &Person<'_>, community: &str) -> Value {
    let page = chair.get(&format!("/api/v1/communities/{community}/roll/imports")).ok(200);
    page["items"].as_array().unwrap().iter().map(|import| import["state"].clone()).collect()
}

fn blank_id_numbers_need_no_decision_and_remove_none(server: &Server) {
    let (community, chair) = create_community(server);
    let other = row_with_id("102", "李四", "990104196705178472");
    let with_id = [row_with_id("101", "张三", ZHANG), other.clone(), row("103", "王五")];

    let first = take(&chair, &community, &with_id).ok(201);
    assert_eq!(first["state"], "taken");
    assert_eq!(first["roll"], first["result"]["version"]["id"]);
    assert_eq!(first["result"]["version"]["without_parking"]["people"], 3);

    let second = take(&chair, &community, &[row("101", "张三"), other, row("103", "王五")]).ok(201);
    assert_eq!(second["result"]["changed"], false);
    assert_eq!(second["roll"], first["roll"]);
}

fn rows_that_need_review_stay_in_an_open_import(server: &Server) {
    const MISTYPED: &str = "990104197812168831";
    let (community, chair) = create_community(server);

    let refused =
        take(&chair, &community, &[row("101", "张三"), row_with_id("102", "王五", MISTYPED)]);

    let problem = refused.problem(409, "rows_wait");
    assert_eq!(problem["errors"].as_array().unwrap().len(), 1);
    assert_eq!(problem["errors"][0]["pointer"], "/rows/1/id_number");
    assert_eq!(problem["errors"][0]["code"], "id_check_digit");
    assert!(!refused.text.contains(MISTYPED) && !refused.text.contains("王五"));

    let import = refused.header("location").unwrap();
    let post = |rest: &str, etag: &str, body: &Value| {
        chair
            .request("POST", &format!("{import}/{rest}"))
            .header("If-Match", etag)
            .json(body)
            .send()
    };
    let causes = chair.get(&format!("{import}/causes"));
    let confirm = json!({ "action": "confirm", "code": "id_check_digit" });
    let decision = json!({ "cause": causes.ok(200)["causes"][0]["id"], "actions": [confirm] });
    let decided = post("causes/decisions", &chair.get(import).etag(), &decision);
    let taken = post("take", &decided.etag(), &json!({})).ok(201);
    assert_eq!(taken["version"]["without_parking"]["people"], 2);
}

fn omitted_flats_are_removed_only_on_request(server: &Server) {
    let (community, chair) = create_community(server);
    take(&chair, &community, &[row("101", "张三"), row("102", "李四")]).ok(201);
    let rows = [row("101", "张三")];
    let count_people = |mut body: Value| {
        body["rows"] = json!(rows);
        send(&chair, &community, &body).ok(201)["result"]["version"]["without_parking"]["people"]
            .clone()
    };

    take(&chair, &community, &rows).problem(409, "units_vanish");
    assert_eq!(list_import_states(&chair, &community), json!(["taken", "discarded"]));
    send(&chair, &community, &json!({ "rows": rows, "most_removed": 1 })).problem(400, "bad_body");

    assert_eq!(count_people(json!({ "take": true, "keep_others": true })), 2);
    assert_eq!(count_people(json!({ "take": true, "most_removed": 1 })), 1);
}

fn a_limited_token_cannot_take_rows_while_a_poll_is_running(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let community = stage.community.rsplit('/').next().unwrap();
    let client = create_client(&stage.chair, json!({ "scopes": ["roll"] }));
    let rows = [row_with_id("101", "张三", ZHANG)];

    take(&client, community, &rows).ok(201);
    stage.publishes(ROLL);
    let body = json!({ "rows": rows, "take": true, "most_removed": 2 });
    send(&client, community, &body).problem(409, "roll_in_use");

    assert_eq!(list_import_states(&stage.chair, community), json!(["taken", "taken"]));
}

fn a_large_roll_is_taken_once_if_the_request_is_retried(server: &Server) {
    let (community, chair) = create_community(server);
    let to_row = |flat: u32| {
        let mut row = row(&(flat % 9 + 101).to_string(), &format!("业主{}", name(flat)));
        row["building"] = json!((flat / 9 + 1).to_string());
        row["id_number"] = json!(number(flat));
        row["phone"] = json!(phone(flat));
        row
    };
    let body = json!({ "rows": (0..2001).map(to_row).collect::<Vec<_>>(), "take": true });
    let path = format!("/api/v1/communities/{community}/roll/import-rows");
    let post = || chair.request("POST", &path).header("Idempotency-Key", "roll").json(&body).send();

    let first = post().ok(201);

    assert_eq!(first["result"]["version"]["without_parking"]["people"], 2001);
    assert_eq!(post().ok(201), first);
    assert_eq!(list_import_states(&chair, &community), json!(["taken"]));
}

stories!(
    blank_id_numbers_need_no_decision_and_remove_none,
    rows_that_need_review_stay_in_an_open_import,
    omitted_flats_are_removed_only_on_request,
    a_limited_token_cannot_take_rows_while_a_poll_is_running,
    a_large_roll_is_taken_once_if_the_request_is_retried,
);
