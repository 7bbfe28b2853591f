//! API tokens as bearer tokens. `base/routes/api_tokens.rs` tries them on every route.

use yepiao_server::Rates;

use crate::builders::api_tokens::{TOKENS, expiring_in, token_request};
use crate::builders::{OVERLAPPING, create_client};
use crate::prelude::*;
use crate::support::exports::WORKBOOK;
use crate::support::values::escaped;

const ME: &str = "/api/v1/me";

/// Returns the operator, a community's path and its chair.
fn set_up(server: &Server) -> (Person<'_>, String, Person<'_>) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    chair.import_roll(&community, OVERLAPPING.as_bytes());
    (operator, format!("/api/v1/communities/{community}"), chair)
}

fn first_token(owner: &Person<'_>) -> Value {
    owner.get(TOKENS).ok(200)["items"][0].take()
}

fn revoke_first_token(owner: &Person<'_>) {
    let path = format!("/api/v1/tokens/{}", first_token(owner)["id"].as_str().unwrap());
    owner.request("DELETE", &path).send().ok(204);
}

fn a_token_works_as_a_bearer_token_until_it_is_revoked(server: &Server) {
    let (_, community, chair) = set_up(server);
    let client = create_client(&chair, json!({}));

    client.post(&format!("{community}/invitations"), &json!({ "role": "member" })).ok(201);
    client.request("DELETE", "/api/v1/sessions/current").send().problem(404, "not_found");
    assert!(!client.get(TOKENS).ok(200).to_string().contains(&client.token));

    let without_password = json!({ "name": "备用", "password": client.token });
    client.post(TOKENS, &without_password).problem(401, "sign_in_failed");

    revoke_first_token(&chair);
    client.get(ME).problem(401, "token_revoked");
}

fn a_token_loses_a_role_with_its_account(server: &Server) {
    let operator = server.operator();
    let id = operator.create_community("湖光小区");
    let community = format!("/api/v1/communities/{id}");
    let member = operator.add_staff(&id, "member");
    let client = create_client(&member, json!({ "read_only": true }));
    client.get(&community).ok(200);

    let role = format!("{community}/staff/{}/roles/member", member.id);
    operator.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    client.get(&community).problem(404, "not_found");
}

fn a_token_and_its_sessions_expire_together(server: &Server) {
    let operator = server.operator();
    for settings in [expiring_in(server, -1), json!({ "expires_at": "tomorrow" })] {
        operator.post(TOKENS, &token_request(settings)).problem(422, "field_invalid");
    }

    let settings = expiring_in(server, 400);
    let client = create_client(&operator, settings.clone());
    let session = server.sign_in(&operator.login, &client.token);
    assert_eq!(first_token(&client)["expires_at"], settings["expires_at"]);
    session.get(ME).ok(200);

    server.wait(400);
    client.get(ME).problem(401, "token_expired");
    session.get(ME).problem(401, "session_ended");
    server.refresh(&session.cookie).problem(401, "session_ended");
    server.try_sign_in(&operator.login, &client.token).problem(401, "token_expired");
    assert_eq!(operator.get(TOKENS).ok(200)["items"], json!([]));
}

fn a_read_only_token_cannot_be_exchanged_for_anything_stronger(server: &Server) {
    let (_, community, chair) = set_up(server);
    let client = create_client(&chair, json!({ "read_only": true }));
    assert_eq!(first_token(&chair)["read_only"], true);

    server.try_sign_in(&chair.login, &client.token).problem(403, "token_read_only");
    client.post(TOKENS, &token_request(json!({}))).problem(403, "token_read_only");

    // The reply that is stored for the chair contains an invitation link.
    let invite = |person: &Person<'_>| {
        let request = person.request("POST", &format!("{community}/invitations"));
        request.header("Idempotency-Key", "one").json(&json!({ "role": "member" })).send()
    };
    invite(&chair).ok(201);
    invite(&client).problem(403, "token_read_only");
}

fn a_read_only_token_cannot_export_a_list_or_search_it_by_name(server: &Server) {
    let (_, community, chair) = set_up(server);
    let client = create_client(&chair, json!({ "read_only": true }));
    let units = format!("{community}/roll/units");

    client.get(&units).ok(200);
    client.request("GET", &units).header("Accept", WORKBOOK).send().problem(403, "token_read_only");
    // The response must not reveal that only the first name is on the roll.
    for name in ["张三", "赵六"] {
        client.get(&format!("{units}?q={}", escaped(name))).problem(403, "token_read_only");
    }
}

fn replaying_the_creation_of_a_token_needs_the_password(server: &Server) {
    let operator = server.operator();
    let create = |person: &Person<'_>, settings: Value| {
        let request = person.request("POST", TOKENS).header("Idempotency-Key", "one");
        request.json(&token_request(settings)).send()
    };
    let created = create(&operator, json!({})).ok(201);
    assert_eq!(create(&operator, json!({})).ok(201), created);

    let other_session = server.sign_in(&operator.login, PASSWORD);
    assert_eq!(create(&other_session, json!({})).ok(201), created);

    let other_token = create_client(&operator, json!({}));
    let guess = json!({ "name": "每周报表", "password": "not the password" });
    let replay = other_token.request("POST", TOKENS).header("Idempotency-Key", "one");
    replay.json(&guess).send().problem(401, "sign_in_failed");

    for refused in [
        create(&operator, json!({ "read_only": true })),
        create(&operator, expiring_in(server, 3600)),
    ] {
        refused.problem(422, "idempotency_key_reused");
    }
}

fn the_audit_log_names_the_account_and_the_token(server: &Server) {
    let (_, community, chair) = set_up(server);
    let client = create_client(&chair, json!({}));
    let session = server.sign_in(&chair.login, &client.token);
    let id = first_token(&chair)["id"].take();

    for (person, expected) in [(&client, &id), (&chair, &Value::Null), (&session, &id)] {
        person.post(&format!("{community}/invitations"), &json!({ "role": "member" })).ok(201);

        let log = chair.get(&format!("{community}/audit?limit=200")).ok(200);
        let entries = log["items"].as_array().unwrap();
        let latest = entries.iter().max_by_key(|entry| entry["seq"].as_i64()).unwrap();
        assert_eq!(latest["account"], chair.id);
        assert_eq!(&latest["details"]["api_token"], expected);
    }
}

fn the_sign_in_history_shows_a_bearer_token_once_an_hour(server: &Server) {
    let client = create_client(&server.operator(), json!({}));
    let count_uses = || {
        let history = client.get("/api/v1/me/sign-ins").ok(200);
        let entries = history["items"].as_array().unwrap();
        entries.iter().filter(|entry| entry["event"] == "token").count()
    };

    assert_eq!([count_uses(), count_uses()], [1, 1]);
    assert!(first_token(&client)["used_at"].is_string());

    server.wait(3600);
    assert_eq!(count_uses(), 2);
}

#[test]
fn a_token_that_reaches_its_rate_limit_can_still_be_revoked() {
    let server = Server::with(None, Rates { address: 1000, attempts: 100, account: 8 });
    let operator = server.operator();
    let client = create_client(&operator, json!({ "read_only": true }));

    assert!((0..100).any(|_| client.get(ME).status == 429));
    revoke_first_token(&operator);
    client.get(ME).problem(401, "token_revoked");
}

stories!(
    a_token_works_as_a_bearer_token_until_it_is_revoked,
    a_token_loses_a_role_with_its_account,
    a_token_and_its_sessions_expire_together,
    a_read_only_token_cannot_be_exchanged_for_anything_stronger,
    a_read_only_token_cannot_export_a_list_or_search_it_by_name,
    replaying_the_creation_of_a_token_needs_the_password,
    the_audit_log_names_the_account_and_the_token,
    the_sign_in_history_shows_a_bearer_token_once_an_hour
);
