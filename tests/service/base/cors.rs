//! `--cors-origins` opens casting and a poll's public data to the listed origins, and nothing else.

use crate::support::server::{Answer, Server, program};

const APP: &str = "https://app.example.cn";
const POLL: &str = "/api/v1/public/polls/111111111111111111111a";

/// Sends a preflight request, and then the request itself.
fn send_from(server: &Server, origin: &str, method: &str, path: &str) -> [Answer; 2] {
    let preflight = server.request("OPTIONS", path).header("Access-Control-Request-Method", method);
    [preflight, server.request(method, path)].map(|request| request.header("Origin", origin).send())
}

#[track_caller]
fn assert_closed(server: &Server, origin: &str, method: &str, path: &str) {
    for answer in send_from(server, origin, method, path) {
        let has_cors = answer
            .headers
            .iter()
            .any(|(name, _)| name.to_lowercase().starts_with("access-control"));
        assert!(!has_cors, "{method} {path} from {origin}");
    }
}

#[test]
fn casting_has_no_cors_headers_by_default() {
    let server = Server::on_sqlite();

    assert_closed(&server, APP, "POST", &format!("{POLL}/ballots"));
    assert_closed(&server, APP, "GET", &format!("{POLL}/turnout"));
}

#[test]
fn only_listed_origins_get_cors_headers_and_only_for_casting_and_public_data() {
    let list = "http://localhost:5173, https://App.example.cn:443/";
    let server = Server::spawn_with(None, &["--cors-origins", list]);

    // The poll does not exist, which also shows that an app can read errors.
    for (method, rest) in [("GET", ""), ("GET", "/turnout"), ("POST", "/ballots")] {
        let path = format!("{POLL}{rest}");
        let answers = send_from(&server, APP, method, &path);
        assert_eq!(answers[0].status, 204);
        for answer in answers {
            assert_eq!(answer.header("access-control-allow-origin"), Some(APP));
            assert_eq!(answer.header("access-control-allow-credentials"), None);
        }

        for other in [
            "null",
            "http://app.example.cn",
            "https://app.example.cn:8443",
            "https://app.example.cn.example.org",
            "https://www.app.example.cn",
        ] {
            assert_closed(&server, other, method, &path);
        }
    }

    for (method, path) in [
        ("POST", "/api/v1/sessions/refresh"),
        ("GET", "/api/v1/me"),
        ("GET", "/api/v1/communities/1/polls/1/turnout"),
        ("GET", format!("{POLL}/nominations/own").as_str()),
        ("GET", format!("{POLL}/voters/1/extract").as_str()),
        ("POST", format!("{POLL}/objections").as_str()),
        ("DELETE", format!("{POLL}/ballots").as_str()),
    ] {
        assert_closed(&server, APP, method, path);
    }

    let without_origin = server.get(&format!("{POLL}/turnout"));
    assert!(without_origin.header("vary").unwrap().contains("Origin"));
}

#[test]
fn cors_option_is_refused_unless_every_entry_is_an_origin() {
    for entry in [
        "*",
        "null",
        "app.example.cn",
        "https://*.example.cn",
        "https://app.example.cn/vote",
        "https://app.example.cn:99999",
        "https://me@app.example.cn",
    ] {
        let list = format!("{APP},{entry}");
        let error =
            program(&["demo", "--empty", "--port", "0", "--cors-origins", &list]).expect_error();
        assert!(error.contains(&format!("--cors-origins: {entry}:")), "{error}");
    }
}
