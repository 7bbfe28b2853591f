//! Tests how the web app is served.

use std::path::Path;

use crate::builders::agenda;
use crate::prelude::*;
use crate::support::assertions::assert_security_headers;

/// Whether the program contains this page. It has none if it was built with `YEPIAO_PAGES=none`.
fn built(page: &str) -> bool {
    Path::new(env!("YEPIAO_BUILT_PAGES")).join(page).exists()
}

fn pages_send_their_security_policy_or_report_that_they_were_not_built(server: &Server) {
    for (address, file) in [
        ("/v/111111111111111111111a", "vote.html"),
        ("/r", "vote.html"),
        ("/p/111111111111111111111a", "public.html"),
        ("/verify", "verify.html"),
        ("/trustee", "trustee.html"),
    ] {
        let answer = server.get(address);
        assert_security_headers(&answer);
        assert!(answer.header("content-type").unwrap().starts_with("text/html"), "{address}");
        if built(file) {
            assert_eq!(answer.status, 200, "{address}");
            assert_eq!(answer.header("cache-control"), Some("no-cache"), "{address}");
            let policy = answer.header("content-security-policy").unwrap();
            assert!(
                policy.contains("script-src 'self'") && policy.contains("connect-src 'self'"),
                "{policy}"
            );
            // Safari before 15.5 does not support `worker-src`.
            assert!(policy.contains("child-src 'self'"), "{policy}");

            // Search engines must not index a page that shows the roll.
            assert!(
                file == "verify.html" || answer.text.contains("noindex, nofollow, noarchive"),
                "{}",
                answer.text
            );

            let tag = answer.header("etag").unwrap();
            assert_eq!(
                server.request("GET", address).header("If-None-Match", tag).send().status,
                304,
                "{address}"
            );

            // The page has no external resources or inline code. The icon's XML namespace is never
            // fetched.
            let text = answer.text.replace("xmlns='http://www.w3.org/2000/svg'", "");
            assert!(!text.contains("http://") && !text.contains("https://"), "{text}");
            assert!(
                !answer.text.contains("<script>") && !answer.text.contains("<style"),
                "{}",
                answer.text
            );
        } else {
            assert_eq!(answer.status, 503, "{address}");
            assert!(answer.text.contains("YEPIAO_PAGES=none"), "{}", answer.text);
        }
        server.request("POST", address).send().problem(405, "method_not_allowed");
    }

    if !built("public.html") {
        server.get("/favicon.ico").problem(404, "not_found");
    }
}

fn a_public_page_has_a_link_preview_of_its_poll(server: &Server) {
    let election = Election::nominating(server);
    let address = format!("/p/{}", election.poll);
    let unknown = server.get("/p/111111111111111111111a");
    let poll = election.chair.get(&election.path()).ok(200);
    let title = format!("湖光小区 · {}", poll["title"].as_str().unwrap());

    let page = server.get(&address);
    assert_security_headers(&page);
    for tag in [
        format!("<title>{title}</title>"),
        format!("<meta property=\"og:title\" content=\"{title}\">"),
    ] {
        assert!(page.text.contains(&tag), "{}", page.text);
    }

    let again =
        |etag: &str| server.request("GET", &address).header("If-None-Match", etag).send().status;
    assert_eq!((again(&page.etag()), again(&unknown.etag())), (304, 200));

    let community = server.get(&format!("/e/{}", election.community));
    assert_security_headers(&community);
    assert!(
        community.text.contains("<meta property=\"og:title\" content=\"湖光小区\">")
            && community.text.contains("og:image")
    );

    let (_, image) = page.text.split_once("og:image\" content=\"https://vote.example.cn").unwrap();
    let picture = server.get(image.split('"').next().unwrap());
    let decoded = image::load_from_memory(&picture.bytes).unwrap();
    assert!(decoded.width() >= 300 && decoded.height() >= 300);
    let icon = server.request("GET", "/favicon.ico").header("Accept", "text/html,*/*").send();
    assert_eq!((icon.header("content-type"), &icon.bytes), (Some("image/png"), &picture.bytes));

    let items = agenda();
    let polls = format!("/api/v1/communities/{}/polls", election.community);
    let draft =
        election.chair.post(&polls, &json!({ "title": "还没有公开", "items": items })).ok(201);
    assert_eq!(server.get(&format!("/p/{}", draft["id"].as_str().unwrap())).text, unknown.text);
}

fn the_camera_is_allowed_on_staff_pages_but_not_the_receipt_page(server: &Server) {
    for (address, camera) in [
        ("/doors", "camera=(self),"),
        ("/desk", "camera=(self),"),
        ("/trustee", "camera=(self),"),
        ("/r", "camera=(),"),
    ] {
        assert!(
            server.get(address).header("permissions-policy").unwrap().starts_with(camera),
            "{address}"
        );
    }
}

fn urls_entered_by_hand_return_an_html_page(server: &Server) {
    for address in [
        "/",
        "/p",
        "/p/",
        "/v",
        "/v/",
        "/r/",
        "/verify/",
        "/desk/",
        "/p/111111111111111111111a/",
        "/v/111111111111111111111a/",
    ] {
        let answer = server.get(address);
        assert_eq!(answer.status, if built("start.html") { 200 } else { 503 }, "{address}");
        assert!(answer.header("content-type").unwrap().starts_with("text/html"), "{address}");
    }

    // Browsers get a helpful page, and API clients get problem details.
    for address in ["/vote%EF%BC%8C", "/vote", "/p/1/2", "//example.cn"] {
        server.get(address).problem(404, "not_found");
        let answer = server.request("GET", address).header("Accept", "text/html,*/*;q=0.8").send();
        assert_security_headers(&answer);
        assert_eq!(answer.status, if built("start.html") { 404 } else { 503 }, "{address}");
        assert!(answer.header("content-type").unwrap().starts_with("text/html"), "{address}");
    }

    server
        .request("GET", "/api/v1/nothing")
        .header("Accept", "text/html")
        .send()
        .problem(404, "not_found");
    server.request("POST", "/vote").header("Accept", "text/html").send().problem(404, "not_found");
}

#[test]
fn a_link_with_trailing_text_redirects_to_its_page() {
    let server = Server::on_sqlite();
    let client: ureq::Agent = ureq::Agent::config_builder().max_redirects(0).build().into();

    for page in ["/", "/r", "/desk", "/help/owners", "/privacy", "/p/1111a", "/e/01-ab"] {
        for suffix in ["%E3%80%82", "%EF%BC%8C%E8%AF%B7", ").", "&from=timeline", "/%20"] {
            let link = format!("{}{page}{suffix}", server.url());
            let response = client.get(&link).header("Accept", "text/html").call().unwrap();

            assert_eq!(response.status(), 302, "{link}");
            assert_eq!(response.headers()["location"], page, "{link}");
        }
    }
}

fn hashed_assets_are_cached_as_immutable(server: &Server) {
    server.get("/assets/nothing-0123abcd.js").problem(404, "not_found");
    server.get("/assets/..%2Fvote.html").problem(404, "not_found");

    let page = server.get("/v/111111111111111111111a");
    let named: Vec<&str> =
        page.text.split('"').filter(|part| part.starts_with("/assets/")).collect();
    assert!(named.len() > 1, "{}", page.text);
    for name in named {
        let answer = server.get(name);
        assert_eq!(
            (answer.status, answer.header("cache-control")),
            (200, Some("public, max-age=31536000, immutable")),
            "{name}"
        );
        let media = if name.ends_with(".css") {
            "text/css; charset=utf-8"
        } else {
            "text/javascript; charset=utf-8"
        };
        assert_eq!(answer.header("content-type"), Some(media), "{name}");
        assert_security_headers(&answer);
    }
}

fn each_part_of_the_manual_is_served_with_its_pictures(server: &Server) {
    let mut pictures = 0;
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/manual")).unwrap() {
        let path = entry.unwrap().path();
        let Some(part) = path.file_name().unwrap().to_str().unwrap().strip_suffix(".md") else {
            continue;
        };
        let page = server.get(&format!("/help/{}", part.replace("README", "")));
        assert_security_headers(&page);
        let source = std::fs::read_to_string(&path).unwrap();
        let title = source.lines().next().unwrap().trim_start_matches("# ");
        assert!(
            page.text.contains(&format!("<h1>{title}</h1>")) && !page.text.contains("<script"),
            "{part}"
        );
        for rest in page.text.split(" src=\"").skip(1) {
            assert_eq!(
                server.get(rest.split('"').next().unwrap()).header("content-type"),
                Some("image/webp"),
                "{part}"
            );
            pictures += 1;
        }
    }
    assert!(pictures > 10);
}

fn the_service_serves_its_openapi_document(server: &Server) {
    let yaml = server.get("/api/openapi.yaml");
    let json = server.get("/api/openapi.json");
    assert_eq!((yaml.status, yaml.header("content-type")), (200, Some("application/yaml")));
    assert!(yaml.bytes == yepiao_api::openapi().unwrap().as_bytes());
    assert_eq!((json.status, json.header("content-type")), (200, Some("application/json")));
    assert!(
        serde_json::from_slice::<Value>(&json.bytes).unwrap()
            == crate::support::document::document()
    );
    for (address, answer) in [("/api/openapi.yaml", yaml), ("/api/openapi.json", json)] {
        assert_security_headers(&answer);
        assert_eq!(
            server.request("GET", address).header("If-None-Match", &answer.etag()).send().status,
            304,
            "{address}"
        );
        server.request("POST", address).send().problem(405, "method_not_allowed");
    }
}

fn the_api_viewer_is_served_with_its_licences_and_may_only_add_style_attributes(server: &Server) {
    let page = server.get("/api/docs");
    assert_eq!(page.status, 200);
    let policy = page.header("content-security-policy").unwrap();
    let unsafe_parts: Vec<&str> =
        policy.split("; ").filter(|part| part.contains("unsafe")).collect();
    assert_eq!(unsafe_parts, ["style-src-attr 'unsafe-inline'"]);
    assert!(
        policy.starts_with("default-src 'none'; script-src 'self';") && !policy.contains("://"),
        "{policy}"
    );
    let named: Vec<&str> =
        page.text.split('"').filter(|part| part.starts_with("/assets/")).collect();
    for name in &named {
        let answer = server.get(name);
        assert_eq!(answer.status, 200, "{name}");
        assert_security_headers(&answer);
    }
    let licences = server.get(named.iter().find(|name| name.ends_with(".txt")).unwrap());
    assert_eq!(licences.header("content-type"), Some("text/plain; charset=utf-8"));
    assert!(
        licences.text.contains("Mrinmoy Majumdar")
            && licences.text.contains("BSD 3-Clause License")
    );
}

stories!(
    the_service_serves_its_openapi_document,
    pages_send_their_security_policy_or_report_that_they_were_not_built,
    the_camera_is_allowed_on_staff_pages_but_not_the_receipt_page,
    urls_entered_by_hand_return_an_html_page,
);

stories!(
    with pages:
    the_api_viewer_is_served_with_its_licences_and_may_only_add_style_attributes,
    each_part_of_the_manual_is_served_with_its_pictures,
    a_public_page_has_a_link_preview_of_its_poll,
    hashed_assets_are_cached_as_immutable,
);
