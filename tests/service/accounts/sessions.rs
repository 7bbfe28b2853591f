//! Tests of sign-in, session renewal and the handling of stolen credentials.

use crate::prelude::*;
use crate::support::server::secret;

const OTHER_PASSWORD: &str = "秋天的湖光也好看2021";

fn a_wrong_password_and_an_unknown_login_look_the_same(server: &Server) {
    let operator = server.operator();
    let wrong =
        server.try_sign_in(&operator.login, "wrong password").problem(401, "sign_in_failed");
    let unknown =
        server.try_sign_in("nobody-of-this-name", "wrong password").problem(401, "sign_in_failed");
    assert_eq!(wrong["title"], unknown["title"]);
    server.try_sign_in(&"x".repeat(101), PASSWORD).problem(401, "sign_in_failed");
    server.sign_in(&operator.login.to_uppercase(), PASSWORD);
}

fn repeated_wrong_passwords_lock_a_login_for_increasing_periods(server: &Server) {
    let operator = server.operator();
    for login in [operator.login.as_str(), "nobody-of-this-name"] {
        for _ in 0..5 {
            server.try_sign_in(login, "wrong password").problem(401, "sign_in_failed");
        }
        // While the login is locked, even the correct password is rejected.
        let locked = server.try_sign_in(login, PASSWORD);
        locked.problem(429, "locked");
        let seconds: u64 = locked.header("retry-after").unwrap().parse().unwrap();
        assert!((25..=30).contains(&seconds), "{seconds}");
    }

    server.wait(31);
    server.try_sign_in(&operator.login, "wrong password").problem(401, "sign_in_failed");
    server.wait(31);
    server.try_sign_in(&operator.login, PASSWORD).problem(429, "locked");
    server.wait(31);
    server.sign_in(&operator.login, PASSWORD);

    // A successful sign-in resets the failure count.
    server.try_sign_in(&operator.login, "wrong password").problem(401, "sign_in_failed");
    server.sign_in(&operator.login, PASSWORD);
}

fn an_access_token_lasts_fifteen_minutes_and_can_be_renewed(server: &Server) {
    let operator = server.operator();
    server.wait(14 * 60);
    operator.get("/api/v1/me").ok(200);
    server.wait(2 * 60);
    operator.get("/api/v1/me").problem(401, "not_signed_in");

    let renewed = server.refresh(&operator.cookie);
    let token = renewed.ok(201)["access_token"].as_str().unwrap().to_owned();
    server
        .request("GET", "/api/v1/me")
        .header("Authorization", &format!("Bearer {token}"))
        .send()
        .ok(200);

    let cookie = renewed.header("set-cookie").unwrap();
    for attribute in ["HttpOnly", "SameSite=Strict", "Secure", "Path=/api/v1/sessions"] {
        assert!(cookie.contains(attribute), "{attribute} is missing");
    }
}

fn reusing_a_refresh_cookie_ends_the_session_for_both_holders(server: &Server) {
    let operator = server.operator();
    let renewed = server.refresh(&operator.cookie);
    renewed.ok(201);
    let newer = renewed.header("set-cookie").unwrap().split(';').next().unwrap().to_owned();

    server.refresh(&operator.cookie).problem(401, "session_ended");
    server.refresh(&newer).problem(401, "session_ended");
    operator.get("/api/v1/me").problem(401, "session_ended");

    // Other sessions of the same account are not affected.
    server.sign_in(&operator.login, PASSWORD).get("/api/v1/me").ok(200);
}

fn only_the_original_caller_can_repeat_a_renewal_whose_response_was_lost(server: &Server) {
    let renew = |cookie: &str, key: &str| {
        let request =
            server.request("POST", "/api/v1/sessions/refresh").header("Yepiao-Session", "refresh");
        request.header("Cookie", cookie).header("Yepiao-Attempt", key).send()
    };
    let cookie_of = |answer: Answer| {
        answer.ok(201);
        answer.header("set-cookie").unwrap().split(';').next().unwrap().to_owned()
    };

    let first = server.operator().cookie;
    let lost = cookie_of(renew(&first, "one"));
    server.wait(3600);
    assert_eq!(cookie_of(renew(&first, "one")), lost);
    let third = cookie_of(renew(&lost, "two"));

    // A delayed copy of the first request finally arrives.
    renew(&first, "one").problem(401, "session_ended");
    let fourth = cookie_of(renew(&third, "three"));
    renew(&third, "a thief's").problem(401, "session_ended");
    renew(&third, "three").problem(401, "session_ended");
    renew(&fourth, "four").problem(401, "session_ended");
}

fn concurrent_renewals_with_one_cookie_yield_at_most_one_session(server: &Server) {
    let operator = server.operator();
    let statuses: Vec<u16> = std::thread::scope(|scope| {
        let both: Vec<_> =
            (0..4).map(|_| scope.spawn(|| server.refresh(&operator.cookie).status)).collect();
        both.into_iter().map(|one| one.join().unwrap()).collect()
    });

    assert!(statuses.iter().filter(|status| **status == 201).count() <= 1, "{statuses:?}");
    assert!(statuses.iter().all(|status| matches!(status, 201 | 401)), "{statuses:?}");
}

fn another_site_cannot_renew_a_session(server: &Server) {
    let operator = server.operator();
    let without = server
        .request("POST", "/api/v1/sessions/refresh")
        .header("Cookie", &operator.cookie)
        .send();
    without.problem(403, "header_required");

    // The CORS preflight request for the header is rejected.
    let preflight = server
        .request("OPTIONS", "/api/v1/sessions/refresh")
        .header("Origin", "https://evil.example")
        .header("Access-Control-Request-Method", "POST")
        .header("Access-Control-Request-Headers", "yepiao-session")
        .send();
    preflight.problem(405, "method_not_allowed");
    assert!(
        !preflight
            .headers
            .iter()
            .any(|(name, _)| name.to_lowercase().starts_with("access-control"))
    );

    // The cookie alone does not authenticate a request.
    server
        .request("GET", "/api/v1/me")
        .header("Cookie", &operator.cookie)
        .send()
        .problem(401, "not_signed_in");
    server.refresh(&operator.cookie).ok(201);
}

fn signing_out_ends_the_session_at_once(server: &Server) {
    let operator = server.operator();
    let out = operator.request("DELETE", "/api/v1/sessions/current").send();
    out.ok(204);
    assert!(out.header("set-cookie").unwrap().contains("1970"), "the cookie is taken back");
    operator.get("/api/v1/me").problem(401, "session_ended");
    server.refresh(&operator.cookie).problem(401, "session_ended");
    server.refresh("yepiao_refresh=never-made").problem(401, "session_ended");
    server.refresh("other=1").problem(401, "session_ended");
}

fn a_session_expires_when_idle_and_after_two_weeks_at_most(server: &Server) {
    let operator = server.operator();
    let other = server.sign_in(&operator.login, PASSWORD);
    server.wait(12 * 3600);
    server.refresh(&other.cookie).problem(401, "session_ended");

    let mut cookie = server.sign_in(&operator.login, PASSWORD).cookie;
    let mut hours = 0;
    let ended = loop {
        let answer = server.refresh(&cookie);
        if answer.status != 201 {
            break answer;
        }
        cookie = answer.header("set-cookie").unwrap().split(';').next().unwrap().to_owned();
        server.wait(11 * 3600);
        hours += 11;
        assert!(hours < 400);
    };

    ended.problem(401, "session_ended");
    assert!(hours >= 14 * 24 - 11, "{hours}");
}

fn a_new_password_ends_all_other_sessions(server: &Server) {
    let operator = server.operator();
    let elsewhere = server.sign_in(&operator.login, PASSWORD);
    let change = |old: &str, new: &str| {
        operator
            .request("PUT", "/api/v1/me/password")
            .json(&json!({ "old": old, "password": new }))
            .send()
    };

    change("wrong password", OTHER_PASSWORD).problem(401, "sign_in_failed");
    change(PASSWORD, "short").problem(422, "field_invalid");
    change(PASSWORD, OTHER_PASSWORD).ok(204);

    operator.get("/api/v1/me").ok(200);
    elsewhere.get("/api/v1/me").problem(401, "session_ended");
    server.try_sign_in(&operator.login, PASSWORD).problem(401, "sign_in_failed");
    server.sign_in(&operator.login, OTHER_PASSWORD);
}

fn a_lost_password_is_reset_by_a_superior_only(server: &Server) {
    let operator = server.operator();
    let ours = operator.create_community("湖光小区");
    let theirs = operator.create_community("南湖小区");
    let chair = operator.add_staff(&ours, "chair");
    let member = chair.add_staff(&ours, "member");
    let reset = |community: &str, account: &str| {
        format!("/api/v1/communities/{community}/staff/{account}/reset")
    };

    member.request("POST", &reset(&ours, &chair.id)).send().problem(403, "forbidden");
    chair.request("POST", &reset(&ours, &chair.id)).send().problem(403, "not_superior");

    let older = chair.request("POST", &reset(&ours, &member.id)).send().ok(201);
    let link = chair.request("POST", &reset(&ours, &member.id)).send().ok(201);
    let reset_with = |link: &Value, password: &str| {
        let secret = secret(link["link"].as_str().unwrap());
        server.post("/api/v1/invitations/reset", &json!({ "secret": secret, "password": password }))
    };

    reset_with(&older, OTHER_PASSWORD).problem(410, "invitation_worthless");
    reset_with(&link, "short").problem(422, "field_invalid");
    reset_with(&link, OTHER_PASSWORD).ok(204);
    reset_with(&link, OTHER_PASSWORD).problem(410, "invitation_worthless");
    member.get("/api/v1/me").problem(401, "session_ended");
    let member = server.sign_in(&member.login, OTHER_PASSWORD);

    // A chair cannot reset an account that has a higher role in another community.
    let elsewhere = operator.invite(&theirs, "chair");
    member.post("/api/v1/invitations/join", &json!({ "secret": elsewhere })).ok(204);
    chair.request("POST", &reset(&ours, &member.id)).send().problem(403, "not_superior");
    operator.request("POST", &reset(&ours, &member.id)).send().ok(201);

    // A reset link cannot create an account, and an invitation cannot reset a password.
    let link = operator.request("POST", &reset(&ours, &chair.id)).send().ok(201);
    let reset_secret = secret(link["link"].as_str().unwrap());
    let accept = json!({ "secret": reset_secret, "login": "newcomer", "name": "李四", "password": PASSWORD });
    server.post("/api/v1/invitations/accept", &accept).problem(422, "invitation_of_other_kind");
    let invited = chair.invite(&ours, "auditor");
    server
        .post(
            "/api/v1/invitations/reset",
            &json!({ "secret": invited, "password": OTHER_PASSWORD }),
        )
        .problem(422, "invitation_of_other_kind");
    chair
        .post("/api/v1/invitations/join", &json!({ "secret": reset_secret }))
        .problem(422, "invitation_of_other_kind");
}

stories!(
    a_wrong_password_and_an_unknown_login_look_the_same,
    repeated_wrong_passwords_lock_a_login_for_increasing_periods,
    an_access_token_lasts_fifteen_minutes_and_can_be_renewed,
    reusing_a_refresh_cookie_ends_the_session_for_both_holders,
    only_the_original_caller_can_repeat_a_renewal_whose_response_was_lost,
    concurrent_renewals_with_one_cookie_yield_at_most_one_session,
    another_site_cannot_renew_a_session,
    signing_out_ends_the_session_at_once,
    a_session_expires_when_idle_and_after_two_weeks_at_most,
    a_new_password_ends_all_other_sessions,
    a_lost_password_is_reset_by_a_superior_only
);

/// The in-process test server uses cheap password hashing. The binary must not, even with test
/// secrets and a test clock.
#[test]
fn the_binary_hashes_passwords_at_full_cost() {
    let server = Server::spawn(None);
    server.operator();
    assert!(server.raw_database().unwrap().contains("$argon2id$v=19$m=19456,t=2,p=1$"));
}
