//! Tests of authenticator apps and their recovery codes.

use std::process::Command;

use jiff::SignedDuration;

use crate::prelude::*;
use crate::support::operator::{admin, reseal, rotate_vault_key};
use crate::support::server::secret;
use crate::support::totp;

const PATH: &str = "/api/v1/me/authenticator";
/// The key of [`totp`], in Base32.
const KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const WRONG: &str = "authenticator_code_wrong";
const REQUIRED: &str = "authenticator_code_required";

fn current_code(server: &Server) -> String {
    totp::compute_code(server.now())
}

fn next_code(server: &Server) -> String {
    server.wait(30);
    current_code(server)
}

fn new_app(key: &str, app_code: &str) -> Value {
    json!({ "key": key, "app_code": app_code, "password": PASSWORD })
}

/// Returns the recovery codes.
fn add_app(server: &Server, person: &Person<'_>) -> Vec<String> {
    let added = person.post(PATH, &new_app(KEY, &current_code(server))).ok(201);
    serde_json::from_value(added["recovery_codes"].clone()).unwrap()
}

fn sign_in(server: &Server, login: &str, code: &str) -> Answer {
    server.post("/api/v1/sessions", &json!({ "login": login, "password": PASSWORD, "code": code }))
}

fn adding_and_removing_an_app_need_the_password_and_a_code(server: &Server) {
    let user = server.operator();
    let other_session = server.sign_in(&user.login, PASSWORD);

    user.post(PATH, &new_app(KEY, "12345")).problem(422, WRONG);
    assert_eq!(user.post(PATH, &new_app("SHORT", "123456")).status, 422);
    let mut without_password = new_app(KEY, &current_code(server));
    without_password["password"] = json!("not the password");
    user.post(PATH, &without_password).problem(401, "sign_in_failed");
    server.try_sign_in(&user.login, PASSWORD).ok(201);

    add_app(server, &user);
    assert_eq!(other_session.get("/api/v1/me").status, 401);
    server.try_sign_in(&user.login, PASSWORD).problem(403, REQUIRED);
    user.post(PATH, &new_app(KEY, &next_code(server))).problem(409, "authenticator_exists");

    let mut token = json!({ "name": "报表", "password": PASSWORD });
    user.post("/api/v1/me/tokens", &token).problem(403, REQUIRED);
    token["code"] = json!(next_code(server));
    user.post("/api/v1/me/tokens", &token).ok(201);

    let remove = |password: &str, code: &str| {
        user.post(&format!("{PATH}/remove"), &json!({ "password": password, "code": code }))
    };
    remove(PASSWORD, "").problem(422, WRONG);
    remove("not the password", &next_code(server)).problem(401, "sign_in_failed");
    remove(PASSWORD, &next_code(server)).ok(204);
    server.try_sign_in(&user.login, PASSWORD).ok(201);
}

fn each_code_works_once_even_in_parallel(server: &Server) {
    let user = server.operator();
    let recovery_codes = add_app(server, &user);

    for code in [next_code(server), recovery_codes[0].replace(' ', "-")] {
        let mut statuses = std::thread::scope(|scope| {
            let attempts = [(); 3].map(|()| scope.spawn(|| sign_in(server, &user.login, &code)));
            attempts.map(|attempt| attempt.join().unwrap().status)
        });
        statuses.sort_unstable();
        assert_eq!(statuses, [201, 422, 422]);
    }

    assert_eq!(user.get("/api/v1/me/security").ok(200)["recovery_codes_left"], 7);
}

fn a_password_reset_neither_removes_the_app_nor_allows_more_guesses(server: &Server) {
    let (community, chair) = create_community(server);
    let member = chair.add_staff(&community, "member");
    let recovery_codes = add_app(server, &member);

    // The tenth wrong code locks the app's codes for 16 minutes.
    for seconds in [1, 1, 1, 1, 1, 30, 60, 120, 240, 480] {
        server.wait(seconds);
        sign_in(server, &member.login, "12345").problem(422, WRONG);
    }

    let chair = server.sign_in(&chair.login, PASSWORD);
    let path = format!("/api/v1/communities/{community}/staff/{}/reset", member.id);
    let made = chair.request("POST", &path).send().ok(201);
    let reset = json!({ "secret": secret(made["link"].as_str().unwrap()), "password": PASSWORD });
    server.post("/api/v1/invitations/reset", &reset).ok(204);

    server.try_sign_in(&member.login, PASSWORD).problem(403, REQUIRED);
    server.wait(480);
    sign_in(server, &member.login, &next_code(server)).problem(429, "locked");
    sign_in(server, &member.login, &recovery_codes[0]).ok(201);
    sign_in(server, &member.login, &next_code(server)).ok(201);
}

stories!(
    adding_and_removing_an_app_need_the_password_and_a_code,
    each_code_works_once_even_in_parallel,
    a_password_reset_neither_removes_the_app_nor_allows_more_guesses
);

#[test]
fn a_wrong_code_shows_the_time_of_the_service() {
    let server = Server::simulated(&[]);
    server.set_clock("2026-03-02T01:58:00Z".parse().unwrap());

    let code_on_phone = totp::compute_code("2026-03-02T02:00:00Z".parse().unwrap());
    let refused = server.operator().post(PATH, &new_app(KEY, &code_on_phone));

    refused.problem(422, WRONG);
    assert!(refused.text.contains("3月2日 09:58，请和手机比一比"), "{}", refused.text);
}

#[test]
fn locks_end_when_a_clock_that_was_ahead_is_corrected() {
    let server = Server::simulated(&[]);
    let user = server.operator();
    let chair = user.add_staff(&user.create_community("湖光小区"), "chair");
    add_app(&server, &user);
    let true_time = server.now() + SignedDuration::from_mins(5);

    server.set_clock(true_time + SignedDuration::from_hours(16));
    sign_in(&server, &user.login, &current_code(&server)).ok(201);
    for _ in 0..5 {
        sign_in(&server, &user.login, "12345").problem(422, WRONG);
        server.try_sign_in(&chair.login, "not the password").problem(401, "sign_in_failed");
    }
    sign_in(&server, &user.login, "12345").problem(429, "locked");
    server.try_sign_in(&chair.login, PASSWORD).problem(429, "locked");

    server.set_clock(true_time);
    sign_in(&server, &user.login, &current_code(&server)).ok(201);
    sign_in(&server, &user.login, &current_code(&server)).problem(422, WRONG);
    server.try_sign_in(&chair.login, PASSWORD).ok(201);
}

#[test]
fn an_app_replaces_sms_codes_until_the_operator_removes_it() {
    let server = Server::spawn(None);
    let user = server.operator();
    let issue_code = || {
        let (_, printed) = admin(&server, &["sign-in-code", &user.login], "");
        printed.lines().next().unwrap().to_owned()
    };
    assert_eq!(admin(&server, &["second-factor", "on"], "").0, 0);

    user.post(PATH, &new_app(KEY, &current_code(&server))).problem(403, "sign_in_code_required");
    let code = issue_code();
    let mut confirmed = new_app(KEY, &current_code(&server));
    confirmed["code"] = json!(code);
    user.post(PATH, &confirmed).ok(201);

    let credentials = json!({ "login": user.login, "password": PASSWORD });
    server.post("/api/v1/sessions/codes", &credentials).problem(403, REQUIRED);
    sign_in(&server, &user.login, &issue_code()).problem(422, WRONG);

    assert_eq!(admin(&server, &["remove-authenticator", &user.login], "").0, 0);
    assert_eq!(admin(&server, &["remove-authenticator", &user.login], "").0, 2);
    assert_eq!(user.get("/api/v1/me").status, 401);
    sign_in(&server, &user.login, &issue_code()).ok(201);
}

#[test]
fn an_apps_key_is_encrypted_and_survives_key_rotation() {
    let server = Server::spawn(None);
    let user = server.operator();
    let recovery_codes = add_app(&server, &user);
    let login = user.login;

    let stored = server.raw_database().unwrap();
    for text in [KEY, "49,50,51,52", "recovery_digests", recovery_codes[0].as_str()] {
        assert!(!stored.contains(text), "{text}");
    }

    let remove_old_key = rotate_vault_key(&server);
    reseal(&server);
    remove_old_key();
    let server = server.restarted();
    server.wait(60);
    sign_in(&server, &login, &next_code(&server)).ok(201);
}

#[test]
#[ignore = "needs oathtool"]
fn codes_from_oathtool_are_accepted() {
    const EVERY_CHARACTER: &str = "765432ZYXWVUTSRQPONMLKJIHGFEDCBA";

    let server = Server::on_sqlite();
    let user = server.operator();
    let run_oathtool = || {
        let now = format!("--now=@{}", server.now().as_second());
        let arguments = ["--totp", "--base32", now.as_str(), EVERY_CHARACTER];
        String::from_utf8(Command::new("oathtool").args(arguments).output().unwrap().stdout)
            .unwrap()
    };

    let first_code = run_oathtool();
    user.post(PATH, &new_app(EVERY_CHARACTER, &first_code)).ok(201);
    sign_in(&server, &user.login, &first_code).problem(422, WRONG);
    for seconds in [30, 3_600, 86_400] {
        server.wait(seconds);
        sign_in(&server, &user.login, &run_oathtool()).ok(201);
    }
}
