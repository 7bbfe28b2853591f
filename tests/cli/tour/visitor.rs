//! Starts `yepiao tour`, and takes its steps through the API.

use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;

/// Twelve rows without ID or phone numbers, with a title, a total, a couple, a company and gaps.
pub(super) const MESSY_ROLL: &[u8] = include_bytes!("../../data/tour-roll.csv");

const PHOTO: &[u8] = include_bytes!("../../../src/cli/demo/assets/id-card.png");

pub(super) struct Tour {
    pub(super) child: Child,
    /// The place for temporary files.
    pub(super) folder: TempDir,
    pub(super) origin: String,
}

pub(super) struct Answer {
    pub(super) status: i32,
    pub(super) etag: String,
    pub(super) body: Value,
}

impl Answer {
    #[track_caller]
    pub(super) fn ok(self) -> Value {
        assert!(self.status < 300, "{}", self.body);
        self.body
    }
}

pub(super) fn yepiao(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en"]).args(arguments).env_clear();
    command
}

/// Starts a tour with its temporary files in `folder`, and returns it with its origin.
pub(super) fn spawn(folder: &Path, options: &[&str]) -> (Child, String) {
    let mut child = yepiao(&["tour", "--attached"])
        .args(options)
        .env("TMPDIR", folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();

    let link = BufReader::new(child.stdout.take().unwrap()).lines().next().unwrap().unwrap();
    (child, link.trim_end_matches('/').to_owned())
}

pub(super) fn wait_for<T>(mut check: impl FnMut() -> Option<T>) -> T {
    loop {
        if let Some(found) = check() {
            return found;
        }
        std::thread::sleep(Duration::from_millis(50));
    }
}

pub(super) fn form() -> Value {
    let statements = json!({
        "serves_property_company": false,
        "owes_property_fee": false,
        "owes_maintenance_fund": false,
        "illegal_building": false,
        "dishonest_or_convicted": false,
    });
    json!({
        "sex": "female",
        "birth": { "year": 1980, "month": 6 },
        "resume": "I live here.",
        "statements": statements,
        "pledged": true,
        "publishable": true,
    })
}

fn read(response: &minreq::Response) -> Answer {
    Answer {
        status: response.status_code.into(),
        etag: response.header("etag").unwrap_or_default().to_owned(),
        body: serde_json::from_slice(response.as_bytes()).unwrap_or_default(),
    }
}

impl Tour {
    pub(super) fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let (child, origin) = spawn(folder.path(), &["--port", "0"]);
        Self { child, folder, origin }
    }

    /// `None` makes the request a GET, and a null body a POST without a body.
    fn send(&self, path: &str, body: Option<&Value>, headers: &[(&str, &str)]) -> Answer {
        let url = format!("{}/api/{path}", self.origin);
        let request = match body {
            None => minreq::get(url),
            Some(Value::Null) => minreq::post(url),
            Some(body) => minreq::post(url)
                .with_header("Content-Type", "application/json")
                .with_body(body.to_string()),
        };

        let headers = headers.iter().copied().chain([("Accept-Language", "en")]);
        read(&request.with_headers(headers).send().unwrap())
    }

    pub(super) fn get(&self, path: &str) -> Answer {
        self.send(path, None, &[])
    }

    pub(super) fn post(&self, path: &str, body: &Value) -> Answer {
        self.send(path, Some(body), &[])
    }

    /// `path` is relative to the community.
    fn as_staff(&self, login: &str, path: &str, body: Option<&Value>, etag: &str) -> Answer {
        let session = self.post("demo/sessions", &json!({ "login": login })).ok();
        let bearer = format!("Bearer {}", session["access_token"].as_str().unwrap());

        let path = format!("v1/communities/{}{path}", self.id("community"));
        let mut headers = vec![("Authorization", bearer.as_str())];
        headers.extend((!etag.is_empty()).then_some(("If-Match", etag)));
        self.send(&path, body, &headers)
    }

    /// Acts as the chair. `path` is relative to the poll.
    pub(super) fn as_chair(&self, path: &str, body: Option<&Value>, etag: &str) -> Answer {
        self.as_staff("zuzhang", &format!("/polls/{}{path}", self.id("poll")), body, etag)
    }

    pub(super) fn upload(&self, file: &[u8]) -> Answer {
        let request = minreq::post(format!("{}/api/tour/roll", self.origin));
        read(&request.with_header("Accept-Language", "en").with_body(file).send().unwrap())
    }

    pub(super) fn report(&self) -> Value {
        self.get("tour").ok()
    }

    pub(super) fn id(&self, name: &str) -> String {
        self.report()["election"][name].as_str().unwrap().to_owned()
    }

    pub(super) fn visitor(&self) -> Value {
        self.report()["election"]["visitor"].take()
    }

    /// Sends an order, and returns the report once the order has been carried out.
    pub(super) fn order(&self, order: &Value) -> Value {
        self.post("tour/orders", order).ok();

        // Requests fail while the tour starts over.
        let report = wait_for(|| {
            let report = read(&minreq::get(format!("{}/api/tour", self.origin)).send().ok()?).body;
            (report["is_busy"] == false).then_some(report)
        });

        // This is the README's example, which must work at every step.
        assert!(self.get("v1/public/polls").ok()["items"].is_array());
        report
    }

    /// Lets the simulated people work, and checks where that leaves the visitor.
    #[track_caller]
    pub(super) fn advance_to(&self, position: &str) {
        let report = self.order(&json!({ "order": "advance" }));
        assert_eq!([&report["position"], &report["failure"]], [&json!(position), &Value::Null]);
    }

    /// Files a claim, and returns the response.
    pub(super) fn register(&self, changes: &Value) -> Value {
        let mut claim = self.visitor();
        claim.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());

        self.post(&format!("v1/public/communities/{}/claims", self.id("community")), &claim).ok()
    }

    pub(super) fn send_photo(&self, registration: &Value) {
        let number = registration["number"].as_str().unwrap();
        let url = format!("{}/api/v1/public/claims/{number}/photo?consent=true", self.origin);
        let key = registration["key"].as_str().unwrap();

        let request = minreq::put(url).with_header("Yepiao-Secret", key).with_body(PHOTO);
        read(&request.send().unwrap()).ok();
    }

    /// Acts as the tour's reviewer on the only claim in her queue.
    pub(super) fn decide_photo(&self, decision: &str, body: &Value) {
        let queue = self.as_staff("chengyuan2", "/claim-queue", None, "").ok();
        assert_eq!(queue["in_review"]["count"], 1, "{queue}");

        let claim = &queue["in_review"]["items"][0]["claim"];
        let path = format!("/claims/{}/{decision}", claim["id"].as_str().unwrap());
        self.as_staff("chengyuan2", &path, Some(body), &format!("\"{}\"", claim["version"])).ok();
    }

    /// Returns where a registration stands, as its owner sees it.
    pub(super) fn stage(&self, registration: &Value) -> Value {
        let path = format!("v1/public/claims/{}", registration["number"].as_str().unwrap());
        let key = registration["key"].as_str().unwrap();
        self.send(&path, None, &[("Yepiao-Secret", key)]).ok()["enrolment"]["stage"].take()
    }

    /// Runs `request`, and returns the code that it sends.
    fn receive_code(&self, request: impl FnOnce()) -> String {
        let earlier = self.get("demo/sms").ok();
        request();

        let sms = wait_for(|| Some(self.get("demo/sms").ok()).filter(|sms| *sms != earlier));
        sms["code"].as_str().unwrap().to_owned()
    }

    /// Nominates the visitor with an SMS code, and returns the nomination's id.
    pub(super) fn nominate(&self) -> String {
        let nominations = format!("v1/public/polls/{}/nominations", self.id("poll"));
        let mut body = self.visitor();

        let mut sent = Value::Null;
        let code =
            self.receive_code(|| sent = self.post(&format!("{nominations}/code"), &body).ok());
        body["challenge"] = sent["challenge"].take();
        body["code"] = code.into();
        body["form"] = form();

        self.post(&nominations, &body).ok()["id"].as_str().unwrap().to_owned()
    }

    pub(super) fn review(&self, nomination: &str, review: &Value) {
        let path = format!("/nominations/{nomination}");
        let etag = self.as_chair(&format!("{path}/look"), Some(&Value::Null), "").etag;
        self.as_chair(&format!("{path}/reviews"), Some(review), &etag).ok();
    }

    /// Publishes the candidates, and returns their names.
    pub(super) fn publish(&self) -> Vec<String> {
        let proposal = self.as_chair("/candidates", None, "").ok();
        let groups = proposal["groups"].as_array().unwrap();
        let members = groups.iter().flat_map(|group| group["members"].as_array().unwrap());
        let order: Vec<&Value> = members.map(|member| &member["number"]).collect();

        let body = if order.len() == groups.len() {
            json!({ "rule": "strokes" })
        } else {
            json!({ "rule": "strokes", "order": order, "reason": "Ties are in order of arrival" })
        };
        let etag = self.as_chair("", None, "").etag;
        let poll = self.as_chair("/publish-candidates", Some(&body), &etag).ok();

        let candidates = poll["items"][0]["candidates"].as_array().unwrap();
        candidates.iter().map(|it| it["name"].as_str().unwrap().to_owned()).collect()
    }

    /// Votes for the first candidate from the visitor's slip, with an SMS code.
    pub(super) fn vote(&self) {
        let link = self.report()["election"]["slip"]["url"].take();
        let mut voter = yepiao(&["vote", link.as_str().unwrap()])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();

        let mut input = voter.stdin.take().unwrap();
        let code = self.receive_code(|| writeln!(input, "1").unwrap());
        writeln!(input, "{code}").unwrap();
        assert!(voter.wait().unwrap().success());
    }

    /// Returns what `yepiao verify` prints about the published record.
    pub(super) fn verify(&self) -> String {
        let url = format!("{}/api/v1/public/polls/{}/record", self.origin, self.id("poll"));
        let record = self.folder.path().join("record.zip");
        std::fs::write(&record, minreq::get(url).send().unwrap().as_bytes()).unwrap();

        let output = yepiao(&["verify", record.to_str().unwrap()]).output().unwrap();
        assert!(output.status.success());

        // The report is wrapped, and the tests look for whole phrases.
        String::from_utf8(output.stdout).unwrap().split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

impl Drop for Tour {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
