//! Tests of the sign-in log and of ending other sessions.

use crate::prelude::*;

fn entries(reader: &Person<'_>, path: &str) -> Vec<Value> {
    reader.get(path).ok(200)["items"].as_array().unwrap().clone()
}

fn sign_ins_failures_and_lock_outs_are_kept_for_six_months(server: &Server) {
    let Community { operator, chair, .. } = Community::new(server);

    for login in [
        "typed-password-here",
        &chair.login,
        &chair.login,
        &chair.login,
        &chair.login,
        &chair.login,
    ] {
        server.wait(1);
        let body = json!({ "login": login, "password": "wrong password" });
        let request = server
            .request("POST", "/api/v1/sessions")
            .header("User-Agent", "Mozilla/5.0 (Guesser)");
        request.json(&body).send().problem(401, "sign_in_failed");
    }

    let own = entries(&chair, "/api/v1/me/sign-ins");
    let events: Vec<&str> = own.iter().map(|entry| entry["event"].as_str().unwrap()).collect();
    assert_eq!(
        events,
        [
            "locked",
            "wrong_password",
            "wrong_password",
            "wrong_password",
            "wrong_password",
            "password"
        ]
    );
    assert!(own.iter().all(|entry| entry["address"] == "127.0.0.1"
        && entry["current"] == (entry["event"] == "password")));
    assert_eq!(own[0]["client"], "Mozilla/5.0 (Guesser)");
    assert!(
        server
            .raw_database()
            .is_none_or(|disk| !disk.contains("Guesser") && !disk.contains("typed-password-here"))
    );

    let next =
        chair.get("/api/v1/me/sign-ins?limit=4").ok(200)["next"].as_str().unwrap().to_owned();
    assert_eq!(entries(&chair, &format!("/api/v1/me/sign-ins?cursor={next}")), own[4..]);

    let all = entries(&operator, "/api/v1/system/sign-ins");
    assert_eq!((all.len(), all.iter().filter(|entry| entry["login"].is_null()).count()), (8, 1));

    let of_chair = format!("/api/v1/system/sign-ins?q={}", chair.login);
    (0..6).for_each(|_| server.wait(183 * 86_400 / 6));
    assert_eq!(entries(&server.sign_in(&operator.login, PASSWORD), &of_chair).len(), 6);

    server.wait(2 * 86_400);
    let operator = server.sign_in(&operator.login, PASSWORD);
    wait_for("old entries are erased", || entries(&operator, &of_chair).is_empty());
    assert_eq!(entries(&operator, "/api/v1/me/sign-ins").len(), 2);
}

fn ending_other_sessions_affects_only_the_callers_account(server: &Server) {
    let Community { operator, chair, .. } = Community::new(server);
    let elsewhere = server.sign_in(&chair.login, PASSWORD);
    assert_eq!(
        chair.get("/api/v1/me/security").ok(200),
        json!({ "needs_code": false, "other_sessions": 1 })
    );

    let token = operator
        .post("/api/v1/me/tokens", &json!({ "name": "报表", "password": PASSWORD }))
        .ok(201);
    chair
        .request("DELETE", &format!("/api/v1/tokens/{}", token["id"].as_str().unwrap()))
        .send()
        .problem(404, "not_found");

    chair.request("DELETE", "/api/v1/me/other-sessions").send().ok(204);
    elsewhere.get("/api/v1/me").problem(401, "session_ended");
    server.refresh(&elsewhere.cookie).problem(401, "session_ended");
    assert_eq!(chair.get("/api/v1/me/security").ok(200)["other_sessions"], 0);
    operator.get("/api/v1/me").ok(200);
}

stories!(
    sign_ins_failures_and_lock_outs_are_kept_for_six_months,
    ending_other_sessions_affects_only_the_callers_account
);
