//! Checks requests whose headers a proxy has rewritten, or that carry another site's cookies.

use crate::prelude::*;

#[test]
fn an_etag_still_matches_after_a_proxy_has_compressed_the_response() {
    let server = Server::spawn(None);
    let operator = server.operator();
    let path = format!("/api/v1/communities/{}", operator.create_community("湖光小区"));

    for pattern in ["W/\"N\"", "\"N-gzip\"", "\"N-br\"", "W/\"N-zstd\""] {
        let etag = pattern.replace('N', operator.get(&path).etag().trim_matches('"'));
        let read = || operator.request("GET", &path).header("If-None-Match", &etag).send();
        let change = json!({ "name": "湖光小区", "address": pattern, "rules": "jilin-changchun" });
        let save = || operator.request("PUT", &path).header("If-Match", &etag).json(&change).send();

        assert_eq!(read().status, 304, "{etag}");
        save().ok(200);

        assert_eq!(read().status, 200, "{etag}");
        save().problem(412, "stale");
    }
}

#[test]
fn staff_stay_signed_in_beside_the_cookies_of_other_sites() {
    let server = Server::spawn(None);
    let cookie = server.operator().cookie;

    let refreshed = server.refresh(&format!("city=长春; gbk=%B3%A4%B4%BA; nameless; {cookie}"));

    assert!(refreshed.ok(201)["access_token"].is_string());
}
