//! An uploaded roll stays on the tour's computer, and is deleted afterwards.

use std::collections::BTreeSet;
use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::Path;

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use socket2::{Domain, Socket, Type};

use super::visitor::{MESSY_ROLL, Tour, spawn};

/// Linux routes all of 127.0.0.0/8 to itself, so this address can stand in for a phone.
const PHONE: &str = "127.0.0.2";
const LAPTOP: &str = "127.0.0.1";

/// The pages, and the routes and file names that the OpenAPI document leaves out.
const OTHER_ROUTES: &str =
    "GET / /desk /doors /doors-worker.js /e/{community} /p/{poll} /v/{poll} \
    /v /r /verify /trustee /invite /help /metrics /problems /favicon.ico /assets/{file} /api/docs \
    /api/openapi.json /api/ballot.mjs /yepiao-verify.html /api/tour /api/tour/roll \
    /api/demo/people /api/demo/sms /api/test-outbox \
    /api/v1/public/polls/{poll}/opening/election.json \
    /api/v1/public/polls/{poll}/opening/opening.json
    POST /api/tour/orders /api/tour/roll /api/demo/sessions /api/test-clock";

/// Sends a request from the address `from`, and returns the whole response.
fn send(server: &str, from: &str, request_line: &str, headers: &str, body: &[u8]) -> String {
    let socket = Socket::new(Domain::IPV4, Type::STREAM, None).unwrap();
    socket.bind(&SocketAddr::new(from.parse().unwrap(), 0).into()).unwrap();
    socket.connect(&server.parse::<SocketAddr>().unwrap().into()).unwrap();

    let length = body.len();
    let head = format!(
        "{request_line} HTTP/1.1\r\n{headers}\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n"
    );
    let mut stream = TcpStream::from(socket);
    stream.write_all(&[head.as_bytes(), body].concat()).unwrap();

    let mut response = Vec::new();
    stream.read_to_end(&mut response).unwrap();
    String::from_utf8_lossy(&response).into_owned()
}

fn host(tour: &Tour) -> &str {
    tour.origin.trim_start_matches("http://")
}

fn is_kept_out(response: &str) -> bool {
    response.starts_with("HTTP/1.1 403")
        && (response.contains("tour_is_private") || response.contains("Continue on the computer"))
}

/// Every method and path, as in `GET /v/{poll}`.
fn list_routes() -> Vec<String> {
    let document: Value =
        serde_norway::from_str(include_str!("../../../crates/api/all-operations.yaml")).unwrap();
    let documented = document["paths"].as_object().unwrap().iter().flat_map(|(path, item)| {
        let methods = item.as_object().unwrap().keys();
        methods.map(move |method| format!("{} {path}", method.to_uppercase()))
    });

    let others = OTHER_ROUTES.lines().flat_map(|line| {
        let (method, paths) = line.trim().split_once(' ').unwrap();
        paths.split_whitespace().map(move |path| format!("{method} {path}"))
    });
    documented.filter(|route| !route.starts_with("HEAD")).chain(others).collect()
}

/// Lists the routes that let a phone in.
fn walk_as_phone(tour: &Tour, community: &str, poll: &str) -> BTreeSet<String> {
    let is_open = |route: &String| {
        let request = route.replace("{poll}", poll).replace("{community}", community);
        let request = request.replace(['{', '}'], "");
        let headers = format!("Host: {}", host(tour));
        !is_kept_out(&send(host(tour), PHONE, &request, &headers, b""))
    };

    let routes = list_routes();
    assert!(routes.len() > 300, "{}", routes.len());
    routes.into_iter().filter(is_open).collect()
}

#[test]
fn after_an_upload_another_device_reaches_only_the_ballot() {
    let tour = Tour::start();
    let as_phone = |request: &str, body: &[u8]| {
        send(host(&tour), PHONE, request, &format!("Host: {}", host(&tour)), body)
    };
    let without_poll = ["GET /api/v1/public/service", "GET /assets/{file}", "GET /favicon.ico"];

    // Until there is a roll to protect, a phone may do everything except upload one.
    assert!(as_phone("GET /api/tour", b"").contains(r#""can_upload":false"#));
    assert!(as_phone("POST /api/tour/roll", MESSY_ROLL).contains("tour_roll_unusable"));
    assert_eq!(tour.report()["position"], "start");

    tour.upload(MESSY_ROLL).ok();
    assert_eq!(Vec::from_iter(walk_as_phone(&tour, "none", "none")), without_poll);

    tour.order(&json!({ "order": "own", "owner": 0 }));
    let (community, poll) = (tour.id("community"), tour.id("poll"));
    let casting = [
        "GET ",
        "GET /candidates/photos/{photo}",
        "GET /log/checkpoint",
        "GET /log/inclusion",
        "GET /opening/election.json",
        "GET /opening/opening.json",
        "GET /receipts/{tracker}",
        "POST /ballots",
        "POST /cast-sessions",
        "POST /cast-sessions/code",
        "POST /cast-sessions/confirm",
        "POST /cast-sessions/token",
        "POST /challenges",
    ]
    .map(|route| route.replace(' ', " /api/v1/public/polls/{poll}"));
    let pages = without_poll.into_iter().chain(["GET /v/{poll}"]).map(str::to_owned);
    assert_eq!(walk_as_phone(&tour, &community, &poll), pages.chain(casting).collect());
    assert_eq!(Vec::from_iter(walk_as_phone(&tour, &community, "another")), without_poll);

    tour.order(&json!({ "order": "restart" }));
    assert!(as_phone("GET /api/tour", b"").contains(r#""position":"start""#));
}

#[test]
fn a_roll_that_is_imported_in_the_console_is_private_too() {
    let tour = Tour::start();
    tour.order(&json!({ "order": "sample" }));
    let import = format!("POST /api/v1/communities/{}/roll/imports", tour.id("community"));

    let session = tour.post("demo/sessions", &json!({ "login": "zuzhang" })).ok();
    let token = session["access_token"].as_str().unwrap();
    let headers = format!("Host: {}\r\nAuthorization: Bearer {token}", host(&tour));
    let send_from = |from, request: &str, body| send(host(&tour), from, request, &headers, body);

    assert!(is_kept_out(&send_from(PHONE, &import, b"")));
    assert!(!is_kept_out(&send_from(PHONE, "GET /api/demo/people", b"")));

    assert!(send_from(LAPTOP, &import, MESSY_ROLL).starts_with("HTTP/1.1 201"));
    assert!(is_kept_out(&send_from(PHONE, "GET /api/demo/people", b"")));
}

#[test]
fn another_website_in_the_same_browser_cannot_read_the_roll() {
    let tour = Tour::start();
    tour.upload(MESSY_ROLL).ok();
    let host = host(&tour);
    let read = |headers: String| send(host, LAPTOP, "GET /api/tour/roll", &headers, b"");

    assert!(read(format!("Host: {host}\r\nOrigin: http://{host}")).contains("张建国"));
    assert!(read(format!("Host: {}", host.replace(LAPTOP, "localhost"))).contains("张建国"));
    assert!(is_kept_out(&read(format!("Host: {host}\r\nOrigin: http://other.example"))));
    assert!(is_kept_out(&read("Host: other.example".into())));
}

#[test]
fn a_tour_behind_a_proxy_takes_no_uploads() {
    let folder = tempfile::tempdir().unwrap();
    let server = TcpListener::bind((LAPTOP, 0)).unwrap().local_addr().unwrap().to_string();
    let options = ["--listen", &server, "--public-url", "http://tour.example"];
    let (child, origin) = spawn(folder.path(), &options);
    let _tour = Tour { child, folder, origin };

    let response = send(&server, LAPTOP, "POST /api/tour/roll", "Host: tour.example", MESSY_ROLL);
    assert!(response.contains("--public-url"), "{response}");
}

fn count_entries(folder: &Path) -> usize {
    std::fs::read_dir(folder).unwrap().count()
}

#[test]
fn the_data_is_deleted_however_the_tour_ends() {
    // `None` closes the tour's input, as the laptop's menu does.
    for signal in [Some(Signal::INT), Some(Signal::TERM), Some(Signal::HUP), None] {
        let mut tour = Tour::start();
        tour.upload(MESSY_ROLL).ok();
        tour.post("tour/orders", &json!({ "order": "own", "owner": 0 })).ok();
        assert_eq!(count_entries(tour.folder.path()), 1);

        let input = tour.child.stdin.take();
        match signal {
            Some(signal) => kill_process(Pid::from_child(&tour.child), signal).unwrap(),
            None => drop(input),
        }
        assert!(tour.child.wait().unwrap().success(), "{signal:?}");
        assert_eq!(count_entries(tour.folder.path()), 0, "{signal:?}");
    }
}

#[test]
fn the_next_tour_deletes_the_data_of_a_killed_one_but_not_of_a_running_one() {
    let running = Tour::start();
    let folder = running.folder.path();

    let (mut killed, _) = spawn(folder, &["--port", "0"]);
    killed.kill().unwrap();
    killed.wait().unwrap();
    assert_eq!(count_entries(folder), 2);

    let (mut next, _) = spawn(folder, &["--port", "0"]);
    assert!(next.wait().unwrap().success());
    assert_eq!(count_entries(folder), 1);
    assert_eq!(running.order(&json!({ "order": "sample" }))["position"], "register");
}
