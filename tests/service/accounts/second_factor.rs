//! Tests of two-factor sign-in by SMS, covering when a code is required and how lockouts are
//! prevented.

use crate::prelude::*;
use crate::support::gateway::Gateway;
use crate::support::operator::{admin, rotate_vault_key};
use crate::support::server::secret;
use crate::support::sms_mock::add_keys;

/// The phone number of every account created by [`Server::accept_invitation`].
const PHONE: &str = "13804312345";
const NEW_PHONE: &str = "13904310002";
const OTHER_PASSWORD: &str = "秋天的湖光也好看2021";
const SWITCH: &str = "/api/v1/system/second-factor";

/// Returns the phone number and text of each message sent with this template, oldest first.
fn sent_messages(server: &Server, template: &str) -> Vec<(String, String)> {
    let outbox = server.get("/api/test-outbox").ok(200);
    let messages =
        outbox.as_array().unwrap().iter().filter(|message| message["template"] == template);
    messages
        .map(|message| {
            (message["phone"].as_str().unwrap().into(), message["text"].as_str().unwrap().into())
        })
        .collect()
}

/// Returns the newest code and asserts that it was sent to `phone`.
#[track_caller]
fn last_code(server: &Server, phone: &str) -> String {
    let (to, text) = sent_messages(server, "otp_staff").pop().unwrap();
    assert_eq!(to, phone);
    text.split(|c: char| !c.is_ascii_digit()).find(|digits| digits.len() == 6).unwrap().to_owned()
}

fn wrong_code(code: &str) -> &'static str {
    if code == "000000" { "000001" } else { "000000" }
}

fn request_staff_code(server: &Server, person: &Person<'_>) -> String {
    server.wait(60);
    person.post("/api/v1/me/codes", &json!({})).ok(201);
    last_code(server, PHONE)
}

fn set_second_factor(operator: &Person<'_>, body: &Value) -> Answer {
    operator.request("PUT", SWITCH).json(body).send()
}

/// Signs in an operator and a chair, then enables the second factor. Also returns their community's
/// id.
fn set_up_second_factor(server: &Server) -> (Person<'_>, String, Person<'_>) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    set_second_factor(
        &operator,
        &json!({ "is_on": true, "code": request_staff_code(server, &operator) }),
    )
    .ok(200);
    (operator, community, chair)
}

fn sign_in_with_code(server: &Server, login: &str, code: &str) -> Answer {
    server.post("/api/v1/sessions", &json!({ "login": login, "password": PASSWORD, "code": code }))
}

fn ask_for_code(server: &Server, login: &str) -> String {
    server.wait(60);
    server.post("/api/v1/sessions/codes", &json!({ "login": login, "password": PASSWORD })).ok(201);
    last_code(server, PHONE)
}

fn browser_cookie(answer: &Answer) -> Option<String> {
    answer.ok(201);
    let cookies = answer.headers.iter().filter(|(name, _)| name.eq_ignore_ascii_case("set-cookie"));
    cookies
        .map(|(_, value)| value.split(';').next().unwrap().to_owned())
        .find(|cookie| cookie.starts_with("yepiao_browser_"))
}

fn sign_in_on(server: &Server, cookie: &str, login: &str, password: &str) -> Answer {
    let body = json!({ "login": login, "password": password });
    server.request("POST", "/api/v1/sessions").header("Cookie", cookie).json(&body).send()
}

fn a_new_browser_needs_a_code_and_is_remembered_for_thirty_days(server: &Server) {
    let (operator, _, chair) = set_up_second_factor(server);

    // Existing sessions stay valid.
    chair.get("/api/v1/me").ok(200);
    server.try_sign_in(&chair.login, PASSWORD).problem(403, "sign_in_code_required");
    server.try_sign_in(&chair.login, "wrong password").problem(401, "sign_in_failed");
    server
        .post("/api/v1/sessions/codes", &json!({ "login": chair.login, "password": "wrong" }))
        .problem(401, "sign_in_failed");
    assert_eq!(sent_messages(server, "otp_staff").len(), 1, "only the operator's");

    // The password alone cannot send the code elsewhere.
    let elsewhere = json!({ "login": chair.login, "password": PASSWORD, "phone": NEW_PHONE });
    assert_eq!(server.post("/api/v1/sessions/codes", &elsewhere).ok(201)["phone_end"], "2345");
    let code = last_code(server, PHONE);
    server.post("/api/v1/sessions/codes", &elsewhere).problem(429, "code_too_soon");
    sign_in_with_code(server, &operator.login, &code).problem(410, "code_worthless");
    sign_in_with_code(server, &chair.login, wrong_code(&code)).problem(422, "code_wrong");
    let cookie = browser_cookie(&sign_in_with_code(server, &chair.login, &code)).unwrap();
    sign_in_with_code(server, &chair.login, &code).problem(410, "code_worthless");
    // As the staff console explains, the one-minute wait applies even after a code has been used.
    server.post("/api/v1/sessions/codes", &elsewhere).problem(429, "code_too_soon");

    let code = ask_for_code(server, &chair.login);
    for _ in 0..5 {
        sign_in_with_code(server, &chair.login, wrong_code(&code)).problem(422, "code_wrong");
    }
    sign_in_with_code(server, &chair.login, &code).problem(410, "code_worthless");

    let shared = json!({
        "login": operator.login,
        "password": PASSWORD,
        "code": ask_for_code(server, &operator.login),
        "remember": false
    });
    assert_eq!(browser_cookie(&server.post("/api/v1/sessions", &shared)), None);

    // One account's cookie does not work for another, even under that account's cookie name.
    let operators = browser_cookie(&sign_in_with_code(
        server,
        &operator.login,
        &ask_for_code(server, &operator.login),
    ))
    .unwrap();
    let borrowed =
        format!("{}={}", operators.split_once('=').unwrap().0, cookie.split_once('=').unwrap().1);
    sign_in_on(server, &borrowed, &operator.login, PASSWORD).problem(403, "sign_in_code_required");

    server.wait(29 * 86_400);
    sign_in_on(server, &cookie, &chair.login, "wrong password").problem(401, "sign_in_failed");
    sign_in_on(server, &cookie, &chair.login, PASSWORD).ok(201);
    server.wait(86_400);
    sign_in_on(server, &cookie, &chair.login, PASSWORD).problem(403, "sign_in_code_required");
}

fn links_do_not_bypass_the_code_and_the_member_is_notified_of_a_reset(server: &Server) {
    let (_, community, chair) = set_up_second_factor(server);
    let link = chair.invite(&community, "member");
    assert_eq!(
        server.post("/api/v1/invitations/look", &json!({ "secret": link })).ok(200)["needs_code"],
        true
    );
    let newcomer =
        json!({ "secret": link, "login": "li.si", "name": "李四", "password": PASSWORD });
    let member = server.post("/api/v1/invitations/accept", &newcomer).ok(201)["account"]
        .as_str()
        .unwrap()
        .to_owned();

    // An account without a phone number must supply one, and it must be the one that received the
    // code.
    server.try_sign_in("li.si", PASSWORD).problem(403, "phone_required");
    server
        .post(
            "/api/v1/sessions/codes",
            &json!({ "login": "li.si", "password": PASSWORD, "phone": NEW_PHONE }),
        )
        .ok(201);

    let with = |phone| {
        json!({
            "login": "li.si",
            "password": PASSWORD,
            "phone": phone,
            "code": last_code(server, NEW_PHONE)
        })
    };
    server.post("/api/v1/sessions", &with(PHONE)).problem(410, "code_worthless");
    let cookie = browser_cookie(&server.post("/api/v1/sessions", &with(NEW_PHONE))).unwrap();
    server.try_sign_in("li.si", PASSWORD).problem(403, "sign_in_code_required");

    let path = format!("/api/v1/communities/{community}/staff/{member}/reset");
    let make_link =
        || chair.request("POST", &path).header("Idempotency-Key", "once").send().ok(201);
    let made = make_link();
    // Replaying the request must not send a second notice.
    make_link();
    let notices = sent_messages(server, "reset_link_made");
    assert!(matches!(notices.as_slice(), [(phone, _)] if phone == NEW_PHONE), "{notices:?}");

    let reset =
        json!({ "secret": secret(made["link"].as_str().unwrap()), "password": OTHER_PASSWORD });
    server.post("/api/v1/invitations/reset", &reset).ok(204);
    // After the reset, a code is required even on a computer that the member has used before.
    sign_in_on(server, &cookie, "li.si", OTHER_PASSWORD).problem(403, "sign_in_code_required");
}

fn changing_a_phone_number_requires_codes_from_the_old_and_new_numbers(server: &Server) {
    let (_, _, chair) = set_up_second_factor(server);
    let save = |body: Value| {
        chair.put("/api/v1/me/profile", &chair.get("/api/v1/me/profile").etag(), &body)
    };
    save(json!({ "name": "王大明", "phone": PHONE })).ok(200);
    save(json!({ "name": "王大明" })).problem(403, "phone_required");
    save(json!({ "name": "王大明", "phone": NEW_PHONE })).problem(403, "sign_in_code_required");

    chair.post("/api/v1/me/codes", &json!({ "phone": NEW_PHONE })).ok(201);
    let new = last_code(server, NEW_PHONE);
    let with = |old: &str, new: &str| {
        json!({
            "name": "王大明",
            "phone": NEW_PHONE,
            "code": old,
            "new_phone_code": new
        })
    };

    save(with(&new, &new)).problem(410, "code_worthless");
    let old = request_staff_code(server, &chair);
    save(with(&old, wrong_code(&new))).problem(422, "code_wrong");
    assert_eq!(save(with(&old, &new)).ok(200), json!({ "name": "王大明", "phone": NEW_PHONE }));
}

fn an_api_client_can_sign_in_with_a_token_until_it_is_revoked(server: &Server) {
    let (operator, community, chair) = set_up_second_factor(server);
    // The test client counts as an API client that signs in with passwords.
    assert_eq!(operator.get(SWITCH).ok(200)["programs"], json!([operator.login, chair.login]));

    let make = |password: &str, code: Option<String>| {
        chair.post(
            "/api/v1/me/tokens",
            &json!({ "name": "每周报表", "password": password, "code": code }),
        )
    };
    make(PASSWORD, None).problem(403, "sign_in_code_required");
    let code = request_staff_code(server, &chair);
    make("wrong password", Some(code.clone())).problem(401, "sign_in_failed");

    let made = make(PASSWORD, Some(code)).ok(201);
    let token = made["token"].as_str().unwrap();
    let path = format!("/api/v1/tokens/{}", made["id"].as_str().unwrap());
    assert_eq!(operator.get(SWITCH).ok(200)["programs"], json!([operator.login]));
    assert!(server.raw_database().is_none_or(|disk| !disk.contains(token)));

    let bearer = format!("Bearer {token}");
    server.request("GET", "/api/v1/me").header("Authorization", &bearer).send().ok(200);

    server.try_sign_in(&operator.login, token).problem(401, "sign_in_failed");
    let program = server.sign_in(&chair.login, token);
    program.get(&format!("/api/v1/communities/{community}")).ok(200);
    make(token, Some(request_staff_code(server, &chair))).problem(401, "sign_in_failed");
    let listed = operator.get("/api/v1/system/tokens").ok(200)["items"][0].clone();
    assert_eq!((&listed["login"], listed["used_at"].is_string()), (&json!(chair.login), true));

    operator.request("DELETE", &path).send().ok(204);
    program.get("/api/v1/me").problem(401, "session_ended");
    // A client that keeps retrying a revoked token does not lock the account.
    for _ in 0..6 {
        server.try_sign_in(&chair.login, token).problem(401, "token_revoked");
    }
    server.try_sign_in(&chair.login, PASSWORD).problem(403, "sign_in_code_required");
    assert_eq!(chair.get("/api/v1/me/tokens").ok(200)["items"], json!([]));
}

fn enabling_the_second_factor_cannot_lock_the_operator_out(server: &Server) {
    let operator = server.operator();
    assert_eq!(operator.get(SWITCH).ok(200)["is_on"], false);
    set_second_factor(&operator, &json!({ "is_on": true })).problem(403, "sign_in_code_required");
    let code = request_staff_code(server, &operator);
    set_second_factor(&operator, &json!({ "is_on": true, "code": wrong_code(&code) }))
        .problem(422, "code_wrong");

    let save = |body: Value| {
        operator
            .put("/api/v1/me/profile", &operator.get("/api/v1/me/profile").etag(), &body)
            .ok(200)
    };
    save(json!({ "name": "高志强" }));
    set_second_factor(&operator, &json!({ "is_on": true, "code": code }))
        .problem(403, "phone_required");
    server.sign_in(&operator.login, PASSWORD);

    save(json!({ "name": "高志强", "phone": PHONE }));
    assert_eq!(
        set_second_factor(&operator, &json!({ "is_on": true, "code": code })).ok(200)["is_on"],
        true
    );
    set_second_factor(&operator, &json!({ "is_on": false })).problem(403, "sign_in_code_required");
    set_second_factor(
        &operator,
        &json!({ "is_on": false, "code": request_staff_code(server, &operator) }),
    )
    .ok(200);
    server.sign_in(&operator.login, PASSWORD);
}

stories!(
    a_new_browser_needs_a_code_and_is_remembered_for_thirty_days,
    links_do_not_bypass_the_code_and_the_member_is_notified_of_a_reset,
    changing_a_phone_number_requires_codes_from_the_old_and_new_numbers,
    an_api_client_can_sign_in_with_a_token_until_it_is_revoked,
    enabling_the_second_factor_cannot_lock_the_operator_out
);

#[test]
fn a_cli_sign_in_code_works_when_the_phone_number_cannot_be_decrypted() {
    let server = Server::spawn(None);
    let login = server.operator().login;
    assert_eq!(admin(&server, &["second-factor", "on"], "").0, 0);
    rotate_vault_key(&server)();
    let server = server.restarted();

    server.try_sign_in(&login, PASSWORD).problem(403, "sign_in_code_required");
    let (_, printed) = admin(&server, &["sign-in-code", &login], "");
    let code = printed.lines().next().unwrap();
    sign_in_with_code(&server, &login, wrong_code(code)).problem(422, "code_wrong");
    sign_in_with_code(&server, &login, code).ok(201);
}

#[test]
fn a_powershell_script_is_listed_as_an_api_client() {
    let server = Server::spawn(None);
    let operator = server.operator();
    let link = operator.invite(&operator.create_community("湖光小区"), "chair");
    server
        .post(
            "/api/v1/invitations/accept",
            &json!({ "secret": link, "login": "li.si", "name": "李四", "password": PASSWORD }),
        )
        .ok(201);

    for (client, is_program) in [
        ("Mozilla/5.0 (Windows NT 10.0) Chrome/120.0", false),
        ("Mozilla/5.0 (Windows NT) WindowsPowerShell/5.1", true),
    ] {
        let body = json!({ "login": "li.si", "password": PASSWORD });
        server
            .request("POST", "/api/v1/sessions")
            .header("User-Agent", client)
            .json(&body)
            .send()
            .ok(201);
        assert_eq!(
            operator.get(SWITCH).ok(200)["programs"].as_array().unwrap().contains(&json!("li.si")),
            is_program,
            "{client}"
        );
    }
}

#[test]
fn community_staff_cannot_exhaust_the_code_quota_of_supervisors_and_operators() {
    // This daily quota allows 200 staff codes.
    let server = Server::spawn_with(None, &["--sms-per-day", "1000"]);
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let [chair, supervisor] =
        ["chair", "supervisor"].map(|role| operator.add_staff(&community, role));
    let members: Vec<Person<'_>> = (0..20).map(|_| chair.add_staff(&community, "member")).collect();
    set_second_factor(
        &operator,
        &json!({ "is_on": true, "code": request_staff_code(&server, &operator) }),
    )
    .ok(200);

    for _ in 0..5 {
        server.wait(60);
        for member in &members {
            for body in [json!({}), json!({ "phone": NEW_PHONE })] {
                member.post("/api/v1/me/codes", &body).ok(201);
            }
        }
    }

    let ask = |person: &Person<'_>| person.post("/api/v1/me/codes", &json!({}));
    ask(&chair).problem(429, "code_too_soon");
    // The supervisor is limited only by the service-wide quota, and the operator can still sign in
    // to raise it.
    ask(&supervisor).problem(429, "sms_budget_spent");
    ask(&operator).ok(201);
}

#[test]
fn the_cli_restores_access_when_no_code_can_be_sent() {
    let server = Server::spawn_with(None, &["--test-without", "sms"]);
    let operator = server.operator();
    assert!(operator.get(SWITCH).ok(200)["obstacle"]["zh"].is_string());
    set_second_factor(&operator, &json!({ "is_on": true, "code": "000000" }))
        .problem(409, "staff_code_not_sent");
    // The provider has no id for the template of staff codes.
    add_keys(&server.folder().join("secrets.toml"));
    let provider = Gateway::new();
    let turn_on =
        ["second-factor", "on", "--sms-provider", "aliyun", "--sms-endpoint", provider.origin()];
    let (code, printed) = admin(&server, &turn_on, "");
    assert!(code == 2 && printed.contains("otp_staff"), "{printed}");
    server.sign_in(&operator.login, PASSWORD);

    let (code, printed) = admin(&server, &["second-factor", "on"], "");
    assert!(code == 0 && printed.contains("sign-in-code"), "{printed}");
    let body = json!({ "login": operator.login, "password": PASSWORD });
    server.post("/api/v1/sessions/codes", &body).problem(409, "staff_code_not_sent");

    let checks = operator.get("/api/v1/system/checks?fresh=true").ok(200);
    let finding = checks["findings"]
        .as_array()
        .unwrap()
        .iter()
        .find(|finding| finding["subject"]["zh"] == "登录验证码");
    assert_eq!(finding.map(|finding| &finding["level"]), Some(&json!("bad")), "{checks}");

    assert_eq!(admin(&server, &["sign-in-code", "nobody"], "").0, 2);
    let (_, printed) = admin(&server, &["sign-in-code", &operator.login], "");
    let code = printed.lines().next().unwrap();
    let cookie = browser_cookie(&sign_in_with_code(&server, &operator.login, code)).unwrap();
    sign_in_with_code(&server, &operator.login, code).problem(410, "code_worthless");

    assert_eq!(admin(&server, &["set-phone", &operator.login], "0431-8812345\n").0, 2);
    assert_eq!(admin(&server, &["set-phone", &operator.login], NEW_PHONE).0, 0);
    operator.get("/api/v1/me").problem(401, "session_ended");
    sign_in_on(&server, &cookie, &operator.login, PASSWORD).problem(403, "sign_in_code_required");

    assert_eq!(admin(&server, &["second-factor", "off"], "").0, 0);
    assert_eq!(
        server.sign_in(&operator.login, PASSWORD).get("/api/v1/me/profile").ok(200)["phone"],
        NEW_PHONE
    );
}
