//! Tests the HTTP behaviour that all routes share.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;

use yepiao_server::Rates;

use crate::builders::claims;
use crate::prelude::*;
use crate::support::values::text;
use crate::support::wait::HANG_LIMIT;

fn liveness_readiness_and_metrics_endpoints_respond(server: &Server) {
    assert_eq!(server.get("/health/live").ok(200)["status"], "up");
    assert_eq!(server.get("/health/ready").ok(200)["status"], "up");
    server.get("/api/v1/me").problem(401, "not_signed_in");
    let metrics = server.get("/metrics");
    assert_eq!(metrics.header("content-type"), Some("text/plain; version=0.0.4"));
    for line in [
        "yepiao_requests_total{method=\"GET\",route=\"/api/v1/me\",status=\"401\"} 1",
        "yepiao_refusals_total{code=\"not_signed_in\"} 1",
    ] {
        assert!(metrics.text.contains(line), "{line}\n{}", metrics.text);
    }
}

fn responses_have_security_headers_a_request_id_and_the_requested_language(server: &Server) {
    let answer = server.get("/api/v1/me");
    let problem = answer.problem(401, "not_signed_in");
    for (name, value) in [
        (
            "content-security-policy",
            "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
        ),
        ("x-content-type-options", "nosniff"),
        ("referrer-policy", "no-referrer"),
        ("cross-origin-resource-policy", "same-origin"),
        ("cache-control", "no-store"),
        ("strict-transport-security", "max-age=31536000"),
        ("www-authenticate", r#"Bearer realm="yepiao""#),
        ("content-language", "zh-CN"),
    ] {
        assert_eq!(answer.header(name), Some(value), "{name}");
    }

    let number = answer.header("yepiao-request").unwrap();
    assert_eq!(problem["instance"], format!("urn:uuid:{number}"));
    assert_eq!(problem["title"], "请先登录");

    let english =
        server.request("GET", "/api/v1/me").header("Accept-Language", "en-GB,en;q=0.9").send();
    assert_eq!(english.problem(401, "not_signed_in")["title"], "Sign in first");
    assert!(answer.header("yepiao-test-clock").is_some(), "a clock that can be set says so");

    let description = server.get("/api/v1/public/service").ok(200);
    assert_eq!((&description["demo"], &description["test_clock"]), (&json!(false), &json!(true)));
    let now: jiff::Timestamp = description["now"].as_str().unwrap().parse().unwrap();
    assert!((server.now() - now).as_secs().abs() < 30);
}

#[test]
fn the_challenge_says_when_a_token_was_refused() {
    let server = Server::on_sqlite();
    let operator = server.operator();

    let wrong_password = json!({ "login": operator.login, "password": "not the password" });
    let answer = operator.post("/api/v1/sessions", &wrong_password);
    answer.problem(401, "sign_in_failed");
    assert_eq!(answer.header("www-authenticate"), Some(r#"Bearer realm="yepiao""#));

    server.wait(24 * 3600);
    let answer = operator.get("/api/v1/me");
    answer.problem(401, "not_signed_in");
    assert_eq!(
        answer.header("www-authenticate"),
        Some(r#"Bearer realm="yepiao", error="invalid_token""#)
    );
}

fn cross_site_requests_are_not_allowed(server: &Server) {
    let assert_no_cors = |answer: &Answer| {
        let open = answer
            .headers
            .iter()
            .find(|(name, _)| name.to_ascii_lowercase().starts_with("access-control-"));
        assert_eq!(open, None, "CORS is closed");
    };
    let foreign = |method: &str, path: &str| {
        server.request(method, path).header("Origin", "https://evil.example")
    };

    let asked = foreign("OPTIONS", "/api/v1/sessions")
        .header("Access-Control-Request-Method", "POST")
        .send();
    asked.problem(405, "method_not_allowed");
    assert_no_cors(&asked);
    assert_no_cors(&foreign("GET", "/api/v1/communities").send());

    // No route accepts a content type that a cross-site form can send.
    let form = foreign("POST", "/api/v1/sessions")
        .raw("text/plain", b"{\"login\":\"a\",\"password\":\"b\"}")
        .send();
    form.problem(415, "not_json");
    assert_no_cors(&form);
}

fn unknown_paths_return_404_and_wrong_methods_405(server: &Server) {
    server.get("/api/v1/nothing").problem(404, "not_found");
    server.get("/nothing").problem(404, "not_found");
    let wrong = server.request("DELETE", "/api/v1/me").send();
    wrong.problem(405, "method_not_allowed");
    assert_eq!(wrong.header("allow"), Some("GET, HEAD"));
}

fn a_repeated_idempotency_key_replays_the_response_without_acting_twice(server: &Server) {
    let operator = server.operator();
    let about = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "national" });
    let create = |key: &str, about: &Value| {
        operator
            .request("POST", "/api/v1/communities")
            .header("Idempotency-Key", key)
            .json(about)
            .send()
    };

    let first = create("k1", &about);
    let again = create("k1", &about);
    assert_eq!(
        (first.ok(201), first.etag(), first.header("location")),
        (again.ok(201), again.etag(), again.header("location"))
    );
    assert_eq!(
        (first.header("idempotent-replayed"), again.header("idempotent-replayed")),
        (None, Some("true"))
    );

    create("k2", &about).ok(201);
    let other = json!({ "name": "南湖小区", "address": "湖光路1号", "rules": "national" });
    create("k1", &other).problem(422, "idempotency_key_reused");
    for bad in ["", "a b", &"x".repeat(101)] {
        create(bad, &about).problem(400, "bad_idempotency_key");
    }
    assert_eq!(operator.get("/api/v1/communities").ok(200)["items"].as_array().unwrap().len(), 2);

    // Errors are not stored, so the corrected request can reuse the key.
    let unknown = json!({ "name": "x", "address": "y", "rules": "nowhere" });
    create("k3", &unknown).problem(422, "field_invalid");
    create("k3", &about).ok(201);

    // Keys are scoped to the account.
    server
        .operator()
        .request("POST", "/api/v1/communities")
        .header("Idempotency-Key", "k1")
        .json(&other)
        .send()
        .ok(201);

    // Keys expire after a day.
    server.wait(24 * 3600);
    let operator = server.sign_in(&operator.login, PASSWORD);
    let later = operator
        .request("POST", "/api/v1/communities")
        .header("Idempotency-Key", "k1")
        .json(&other)
        .send();
    assert_eq!((later.status, later.header("idempotent-replayed")), (201, None));
}

fn a_visitor_can_retry_with_an_idempotency_key(server: &Server) {
    let community = server.operator().create_community("湖光小区");
    let path = format!("/api/v1/public/communities/{community}/claims");
    let claim = |name: &str| claims::of("3-2-501", name, "13904310001");
    let send = |body: &Value| {
        server.request("POST", &path).header("Idempotency-Key", "1").json(body).send()
    };

    let first = send(&claim("王小明"));
    let again = send(&claim("王小明"));
    assert_eq!(first.ok(201), again.ok(201));
    assert_eq!(
        (first.header("idempotent-replayed"), again.header("idempotent-replayed")),
        (None, Some("true"))
    );

    // Two visitors who pick the same key do not affect each other.
    let other = send(&claim("李小红"));
    assert_ne!(other.ok(201)["secret"], first.ok(201)["secret"]);
    assert_eq!(other.header("idempotent-replayed"), None);
}

fn concurrent_requests_with_one_idempotency_key_act_once(server: &Server) {
    let operator = server.operator();
    let about = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "national" });
    let ids: Vec<Value> = std::thread::scope(|scope| {
        let all: Vec<_> = (0..6)
            .map(|_| {
                scope.spawn(|| {
                    let request = operator
                        .request("POST", "/api/v1/communities")
                        .header("Idempotency-Key", "same");
                    request.json(&about).send().ok(201)["id"].clone()
                })
            })
            .collect();
        all.into_iter().map(|one| one.join().unwrap()).collect()
    });

    assert!(ids.iter().all(|id| *id == ids[0]), "{ids:?}");
    assert_eq!(operator.get("/api/v1/communities").ok(200)["items"].as_array().unwrap().len(), 1);
}

fn concurrent_writes_all_succeed(server: &Server) {
    let (community, chair) = create_community(server);
    let path = format!("/api/v1/communities/{community}/invitations");

    std::thread::scope(|scope| {
        for _ in 0..8 {
            scope.spawn(|| {
                for _ in 0..10 {
                    chair.post(&path, &json!({ "role": "member" })).ok(201);
                }
            });
        }
    });

    let log = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let entries = log["items"].as_array().unwrap();
    // The community's creation, the chair's invitation and its acceptance precede the 80
    // invitations.
    assert_eq!(entries.len(), 83);
    for pair in entries.windows(2) {
        assert_eq!(pair[0]["digest"], pair[1]["previous"]);
    }
}

fn pagination_is_stable_while_items_are_added(server: &Server) {
    let operator = server.operator();
    let ids: Vec<String> = (0..5).map(|n| operator.create_community(&format!("小区{n}"))).collect();
    let first = operator.get("/api/v1/communities?limit=2").ok(200);
    operator.create_community("后来的");

    let mut seen: Vec<String> = Vec::new();
    let mut page = first;
    loop {
        seen.extend(
            page["items"]
                .as_array()
                .unwrap()
                .iter()
                .map(|item| item["id"].as_str().unwrap().to_owned()),
        );
        let Some(cursor) = page["next"].as_str() else { break };
        page = operator.get(&format!("/api/v1/communities?limit=2&cursor={cursor}")).ok(200);
    }

    assert_eq!(seen[..5], ids);
    assert_eq!(seen.len(), 6);
    for bad in ["cursor=%25%25", "limit=0", "limit=x", "cursor=AAAA", "other=1", "limit=1&limit=2"]
    {
        operator.get(&format!("/api/v1/communities?{bad}")).problem(400, "bad_page");
    }
}

stories!(
    liveness_readiness_and_metrics_endpoints_respond,
    responses_have_security_headers_a_request_id_and_the_requested_language,
    cross_site_requests_are_not_allowed,
    unknown_paths_return_404_and_wrong_methods_405,
    a_repeated_idempotency_key_replays_the_response_without_acting_twice,
    a_visitor_can_retry_with_an_idempotency_key,
    concurrent_requests_with_one_idempotency_key_act_once,
    concurrent_writes_all_succeed,
    pagination_is_stable_while_items_are_added
);

/// New connections are refused while the request is finishing.
#[test]
fn a_graceful_shutdown_finishes_requests_in_flight() {
    let server = Server::spawn(None);
    let mut stream = TcpStream::connect(server.address()).unwrap();
    stream.set_read_timeout(Some(HANG_LIMIT)).unwrap();
    let body = json!({ "login": "nobody", "password": "wrong password" }).to_string();
    let (first, rest) = body.split_at(10);
    let head = "POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nConnection: close\r\n";

    // Wait for `100 Continue`, because a request that has not been read yet may be dropped on
    // shutdown.
    stream
        .write_all(
            format!("{head}Expect: 100-continue\r\nContent-Length: {}\r\n\r\n", body.len())
                .as_bytes(),
        )
        .unwrap();
    let mut interim = [0; "HTTP/1.1 100 Continue\r\n\r\n".len()];
    stream.read_exact(&mut interim).unwrap();
    assert_eq!(&interim, b"HTTP/1.1 100 Continue\r\n\r\n");
    stream.write_all(first.as_bytes()).unwrap();
    server.get("/health/live").ok(200);

    server.request_stop();
    wait_for("it takes no more connections", || TcpStream::connect(server.address()).is_err());

    stream.write_all(rest.as_bytes()).unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    assert!(answer.starts_with("HTTP/1.1 401 ") && answer.contains("sign_in_failed"), "{answer}");
    server.ended();
}

/// The HTTP server rejects these requests before routing, without problem details. The OpenAPI
/// document must tell clients so.
#[test]
fn malformed_http_is_answered_as_documented() {
    let server = Server::on_sqlite();
    let send_raw = |request: &[u8]| {
        let mut stream = TcpStream::connect(server.address()).unwrap();
        stream.set_read_timeout(Some(HANG_LIMIT)).unwrap();
        stream.write_all(request).unwrap();
        let mut answer = String::new();
        // The server closes the connection.
        stream.read_to_string(&mut answer).unwrap();
        let (head, body) = answer.split_once("\r\n\r\n").unwrap();
        assert_eq!(body, "", "{head}");
        head.split(' ').nth(1).unwrap().parse::<u16>().unwrap()
    };

    let many = format!("GET /health/live HTTP/1.1\r\nHost: a\r\n{}\r\n", "X-A: b\r\n".repeat(97));
    // Not a byte more, so that none is left unread when the connection closes.
    let head = "GET /health/live HTTP/1.1\r\nHost: a\r\nX-A: ";
    let large = format!("{head}{}", "b".repeat(128 * 1024 - head.len()));
    for (request, status) in [
        (b"GET /health/live HTTP/1.1\r\nHost: a\r\nX-A: b\x01c\r\n\r\n".as_slice(), 400),
        (b"nonsense\r\n\r\n".as_slice(), 400),
        (many.as_bytes(), 431),
        (large.as_bytes(), 431),
    ] {
        assert_eq!(
            send_raw(request),
            status,
            "{}",
            String::from_utf8_lossy(&request[..request.len().min(60)])
        );
    }

    let document = crate::support::document::document();
    let description = document["info"]["description"].as_str().unwrap();
    for what in
        ["answered without a body", "400 ", "431 ", "408 ", "128 KiB", "96 fields", "15 seconds"]
    {
        assert!(description.contains(what), "{what}: {description}");
    }
    server.get("/health/live").ok(200);
}

#[test]
fn too_many_requests_are_refused_with_retry_after() {
    let rates = |address, attempts, account| Rates { address, attempts, account };
    let server = Server::with(None, rates(3, 100, 100));
    for _ in 0..3 {
        server.get("/health/live").ok(200);
    }
    let refused = server.get("/health/live");
    refused.problem(429, "too_many_requests");
    assert!(
        refused.header("retry-after").is_some()
            && refused.header("content-security-policy").is_some()
    );

    let server = Server::with(None, rates(1000, 2, 100));
    for _ in 0..2 {
        server.try_sign_in("nobody", "wrong password").problem(401, "sign_in_failed");
    }
    server.try_sign_in("nobody", "wrong password").problem(429, "too_many_requests");
    server.get("/health/live").ok(200);

    let server = Server::with(None, rates(1000, 100, 2));
    let operator = server.operator();
    operator.get("/api/v1/me").ok(200);
    operator.get("/api/v1/me").ok(200);
    operator.get("/api/v1/me").problem(429, "too_many_requests");
}

#[test]
fn a_wrong_path_or_method_names_the_nearest_route_without_repeating_the_request() {
    const SECRET: &str = "Zq7xK2mW9fT4bN8vR3sL6d";
    let server = Server::on_sqlite();
    let ask = |request: &str, language: &str| {
        let (method, path) = request.split_once(' ').unwrap();
        let request = server.request(method, &path.replace("ID", SECRET));
        let answer = request.header("Accept-Language", language).send();
        assert!(!answer.text.contains(SECRET), "{}", answer.text);

        let problem: Value = serde_json::from_str(&answer.text).unwrap();
        (answer.status, text(&problem["hint"]).to_owned())
    };

    let long = format!("GET /api/v1/communities/{}", "ID/".repeat(100));
    for (request, status, nearest) in [
        ("GET /api/v1/comunities", 404, "GET /api/v1/communities"),
        ("GET /communities/", 404, "GET /api/v1/communities"),
        ("POST /api/v1/session", 404, "POST /api/v1/sessions"),
        ("GET /api/v1/communities/ID/poll", 404, "GET /api/v1/communities/{community}/polls"),
        ("GET /api/v1/communities//polls", 404, "GET /api/v1/communities/{community}/polls"),
        ("GET /api/v1/polls/ID/result", 404, "GET /api/v1/public/polls/{poll}/result"),
        ("GET /api/v1/public/polls/ID/results", 404, "GET /api/v1/public/polls/{poll}/result"),
        (
            "GET /api/v1/public/polls/ID/road",
            404,
            "GET /api/v1/communities/{community}/polls/{poll}/road",
        ),
        (
            "POST /api/v1/communities/ID/polls/ID/cast-sessions",
            404,
            "POST /api/v1/public/polls/{poll}/cast-sessions",
        ),
        (
            "POST /api/v1/communities/ID/claims/ID/approve",
            404,
            "POST /api/v1/communities/{community}/claims/{claim}/confirm",
        ),
        (
            "GET /api/v1/communities/ID/claims/ID/look",
            405,
            "POST /api/v1/communities/{community}/claims/{claim}/look",
        ),
        (
            "POST /api/v1/communities/ID/claims",
            405,
            "POST /api/v1/public/communities/{community}/claims",
        ),
        (
            "POST /api/v1/communities/ID/polls/ID/open-voting",
            404,
            "POST /api/v1/communities/{community}/polls/{poll}/open",
        ),
        ("POST /api/v1/login", 404, "POST /api/v1/sessions"),
        ("POST /api/v1/public/polls/ID/votes", 404, "POST /api/v1/public/polls/{poll}/ballots"),
        ("GET /api/v1/public/polls/ID/tally", 404, "GET /api/v1/public/polls/{poll}/result"),
        (
            "POST /api/v1/communities/ID/owners",
            404,
            "POST /api/v1/communities/{community}/roll/import-rows",
        ),
        (
            "POST /api/v1/communities/ID/polls/ID/tally",
            404,
            "POST /api/v1/communities/{community}/polls/{poll}/papers/tally",
        ),
        (
            "GET /api/v1/communities/ID/polls/ID/papers/tally",
            405,
            "POST /api/v1/communities/{community}/polls/{poll}/papers/tally",
        ),
        (&long, 404, "GET /api/v1/communities/{community}"),
    ] {
        for language in ["zh", "en"] {
            let (actual, hint) = ask(request, language);
            assert_eq!(actual, status, "{request}");
            assert!(hint.contains(&format!("`{nearest}`")), "{request}: {hint}");
        }
    }
    assert_eq!(ask("GET /ID", "en").1, "The routes are in /api/docs.");
    assert!(ask("POST /api/v1/communities/ID/polls/ID/close", "en").1.contains("by itself"));
    assert!(ask("GET /api/v1/public/polls/ID", "en").1.contains("publish-roll"));

    // A route that exists must not say whether its resource does.
    let missing = server.operator().get(&format!("/api/v1/communities/{SECRET}/claims/{SECRET}"));
    assert_eq!(missing.problem(404, "not_found")["hint"], Value::Null);
}
