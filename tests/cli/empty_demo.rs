//! Tests edge cases of `yepiao demo --empty`. `tests/checks/released-programs` holds an election.

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};

use minreq::{Method, Request};
use serde_json::{Value, json};
use tempfile::TempDir;

struct EmptyDemo {
    child: Child,
    /// The working directory, and the place for temporary files.
    #[cfg_attr(windows, expect(dead_code, reason = "only a Unix test looks inside"))]
    folder: TempDir,
    api: String,
}

fn yepiao(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en"]).args(arguments).env_clear().stdin(Stdio::null());
    command
}

fn send(request: Request, body: &Value) -> Value {
    let request = request.with_header("Content-Type", "application/json");
    let request = if body.is_null() { request } else { request.with_body(body.to_string()) };
    serde_json::from_slice(request.send().unwrap().as_bytes()).unwrap_or_default()
}

#[track_caller]
fn text<'v>(response: &'v Value, pointer: &str) -> &'v str {
    response.pointer(pointer).and_then(Value::as_str).unwrap_or_else(|| panic!("{response}"))
}

impl EmptyDemo {
    fn spawn(port: u16) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let child = yepiao(&["demo", "--empty", "--port", &port.to_string()])
            .current_dir(folder.path())
            .env("TMPDIR", folder.path())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();

        Self { child, folder, api: format!("http://127.0.0.1:{port}/api") }
    }

    fn start() -> Self {
        let mut demo = Self::spawn(0);
        demo.api = BufReader::new(demo.child.stdout.as_mut().unwrap())
            .lines()
            .find_map(|line| line.unwrap().trim().strip_prefix("API=").map(str::to_owned))
            .unwrap();
        demo
    }

    /// Calls the API as the chair. A null body makes it a GET.
    fn call(&self, path: &str, body: &Value) -> Value {
        self.call_as("zuzhang", if body.is_null() { Method::Get } else { Method::Post }, path, body)
    }

    fn call_as(&self, login: &str, method: Method, path: &str, body: &Value) -> Value {
        let sign_in = minreq::post(format!("{}/demo/sessions", self.api));
        let session = send(sign_in, &json!({ "login": login }));
        let bearer = format!("Bearer {}", text(&session, "/access_token"));

        let request = Request::new(method, format!("{}/{path}", self.api));
        send(request.with_header("Authorization", bearer).with_header("If-Match", "\"1\""), body)
    }

    /// Returns the path of the community.
    fn import_one_owner(&self) -> String {
        let communities = self.call("v1/communities", &Value::Null);
        let community = format!("v1/communities/{}", text(&communities, "/items/0/id"));

        let row = json!({
            "building": "1", "room": "101", "area_centi_m2": 7050, "name": "张三",
            "id_number": "990104194702218134"
        });
        let import = self.call(&format!("{community}/roll/import-rows"), &json!({ "rows": [row] }));
        self.call(&format!("{community}/roll/imports/{}/take", text(&import, "/id")), &json!({}));
        community
    }

    fn skip(&self, to: &str) -> Value {
        self.call("demo/skip", &json!({ "to": to, "neighbours": true }))
    }
}

impl Drop for EmptyDemo {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn vote_as_json(link: &str) -> (Option<i32>, Value) {
    let output = yepiao(&["vote", link, "--json"]).output().unwrap();
    (output.status.code(), serde_json::from_slice(&output.stdout).unwrap())
}

#[test]
fn demo_shortcut_reports_missing_steps_and_then_finishes_a_poll_without_candidates() {
    let demo = EmptyDemo::start();
    let communities = demo.call("v1/communities", &Value::Null);
    let community = format!("v1/communities/{}", text(&communities, "/items/0/id"));

    let refused = demo.skip("open");
    assert_eq!(refused["code"], "demo_skip_failed");
    assert!(refused.to_string().contains("Create one first"), "{refused}");

    let item =
        json!({ "type": "matter", "subject": "management_rules", "title": "是否通过管理规约" });
    let poll =
        demo.call(&format!("{community}/polls"), &json!({ "title": "表决", "items": [item] }));
    let poll = text(&poll, "/id");
    let refused = demo.skip("open");
    assert!(refused.to_string().contains("Import the owners first"), "{refused}");

    let rows = [("101", "张三", "990104194702218134"), ("102", "李四", "990104196705178472")].map(
        |(room, name, id)| {
            json!({ "building": "1", "room": room, "area_centi_m2": 7050, "name": name, "id_number": id })
        },
    );
    let import = demo.call(&format!("{community}/roll/import-rows"), &json!({ "rows": rows }));
    demo.call(&format!("{community}/roll/imports/{}/take", text(&import, "/id")), &json!({}));
    assert_eq!(text(&demo.skip("open"), "/state"), "open");
    assert_eq!(demo.skip("open")["did"], json!([]));

    let keys = format!("v1/public/polls/{poll}/jwks.json");
    let keys_before = demo.call(&keys, &Value::Null);
    assert_eq!(text(&keys_before, "/keys/0/crv"), "Ed25519");

    assert_eq!(text(&demo.skip("published"), "/state"), "published");
    let result = demo.call(&format!("v1/public/polls/{poll}/result"), &Value::Null);
    assert_eq!(result["certified"]["items"][0]["options"][0]["both"]["people"], 2);
    assert_eq!(demo.call(&keys, &Value::Null), keys_before);
}

#[test]
fn demo_shortcut_waits_for_the_deadline_in_a_call_for_candidates() {
    let demo = EmptyDemo::start();
    let community = demo.import_one_owner();
    let item = json!({ "type": "committee", "title": "选举委员", "scope": "whole", "seats": 5 });
    let poll =
        demo.call(&format!("{community}/polls"), &json!({ "title": "选举", "items": [item] }));
    let poll = format!("{community}/polls/{}", text(&poll, "/id"));
    demo.skip("nominating");

    let call = demo.call(&format!("{poll}/notices"), &json!({ "kind": "call_for_candidates" }));
    demo.call(&format!("{poll}/notices/{}/freeze", text(&call, "/id")), &json!({}));
    let is_blocked = || {
        demo.call(&format!("{poll}/road"), &Value::Null).to_string().contains("nominations_open")
    };
    assert!(is_blocked(), "{call}");

    assert_eq!(text(&demo.skip("reviewed"), "/state"), "nominating");
    assert!(!is_blocked());
}

#[test]
fn demo_shortcut_counts_the_paper_ballots_that_the_caller_has_left() {
    let demo = EmptyDemo::start();
    let community = demo.import_one_owner();
    let item =
        json!({ "type": "matter", "subject": "management_rules", "title": "是否通过管理规约" });
    let poll =
        demo.call(&format!("{community}/polls"), &json!({ "title": "表决", "items": [item] }));
    let poll = text(&poll, "/id");
    demo.skip("open");

    let as_teller = |login: &str, action: &str, body: &Value| {
        let account = demo.call_as(login, Method::Get, "v1/me", &Value::Null);
        let role = format!("{community}/polls/{poll}/staff/{}/roles/teller", text(&account, "/id"));
        demo.call_as("zuzhang", Method::Put, &role, &Value::Null);

        demo.call_as(login, Method::Post, &format!("{community}/polls/{poll}/{action}"), body)
    };
    as_teller("jianpiao1", "papers", &json!({ "count": 2 }));
    let voters = json!({ "voters": [{ "number": 1 }], "handed": true });
    let issued = as_teller("jianpiao1", "papers/issue", &voters);
    let envelope = json!({ "serial": text(&issued, "/papers/0/serial"), "envelope": "sound" });
    assert_eq!(text(&as_teller("jianpiao2", "papers/return", &envelope), "/fate"), "valid");

    assert_eq!(text(&demo.skip("published"), "/state"), "published");
    let result = demo.call(&format!("v1/public/polls/{poll}/result"), &Value::Null);
    assert_eq!(result["certified"]["participation"]["paper"]["people"], 1, "{result}");
}

#[test]
fn vote_includes_the_api_error_code_in_json_output() {
    let demo = EmptyDemo::start();
    let origin = demo.api.strip_suffix("/api").unwrap();
    let unknown_poll =
        format!("{origin}/v/oX3JHbEwRLoXJh1oX3JHbE#My9nJ-ruuhJC-Dt8gP-ZhGg1C.K7P492XD");

    for (link, code) in [(unknown_poll.as_str(), json!("not_found")), ("nonsense", Value::Null)] {
        let (exit_code, report) = vote_as_json(link);

        assert_eq!(exit_code, Some(2));
        assert_eq!(report["status"], "error");
        assert_eq!(report["code"], code);
    }
}

#[test]
fn chair_can_sign_in_as_soon_as_the_port_is_open() {
    let address = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let mut demo = EmptyDemo::spawn(address.port());

    while minreq::get(format!("{}/demo/people", demo.api)).send().is_err() {
        assert_eq!(demo.child.try_wait().unwrap(), None);
        std::thread::yield_now();
    }

    let communities = demo.call("v1/communities", &Value::Null);
    assert_eq!(text(&communities, "/items/0/name"), "湖光示范小区");
}

#[cfg(unix)]
#[test]
fn empty_demo_leaves_no_files_when_it_is_stopped() {
    use rustix::process::{Pid, Signal, kill_process};

    let mut demo = EmptyDemo::start();
    assert_ne!(demo.folder.path().read_dir().unwrap().count(), 0);

    kill_process(Pid::from_child(&demo.child), Signal::INT).unwrap();

    assert!(demo.child.wait().unwrap().success());
    assert_eq!(demo.folder.path().read_dir().unwrap().count(), 0);
}
