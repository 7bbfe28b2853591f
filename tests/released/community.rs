//! Checks that a community's committee term, meeting, consultations, petition, accounts and issue
//! survive an upgrade and remain usable.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};
use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;

use super::json_output;
use super::service::{DAY, Person, Service, waits, yepiao};
use super::stored::Stored;
use super::upgrade::opened;

/// The only field whose wording may change. All other texts are compared, including encrypted ones.
const WORDS: [&str; 1] = ["source"];
/// Describes the service and not its data: the releases ran with SMS templates that lacked this one.
const NOW_NOTIFIED: &str = "/tells_owner: was false, is true";

/// An owner on the stored roll, in stairwell 1 of their building.
struct Owner {
    building: &'static str,
    room: &'static str,
    name: &'static str,
    phone: &'static str,
}

/// An owner who has not responded to the recorded vote.
const VOTER: Owner = Owner { building: "1", room: "402", name: "赵文华", phone: "19900000007" };
/// An owner who has not signed the petition.
const SIGNER: Owner = Owner { building: "2", room: "401", name: "林秀兰", phone: "19900000018" };

impl Owner {
    fn to_json(&self) -> Value {
        json!({
            "unit": { "building": self.building, "stair": "1", "room": self.room },
            "name": self.name
        })
    }
}

struct Community<'s> {
    stored: &'s Stored,
    service: &'s Service,
    chair: Person<'s>,
    /// The IDs and recorded responses from `output/estate.json`.
    released: Value,
}

impl<'s> Community<'s> {
    fn new(stored: &'s Stored, service: &'s Service) -> Self {
        let released = serde_json::from_str(&stored.release.output("estate.json")).unwrap();
        Self { stored, service, chair: Person::new(service, "zuzhang"), released }
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.released["community"].as_str().unwrap())
    }

    fn public(&self, rest: &str) -> String {
        self.path(rest).replace("/v1/", "/v1/public/")
    }

    fn id(&self, name: &str) -> &str {
        self.released["ids"][name].as_str().unwrap()
    }

    fn read_public(&self, rest: &str) -> Value {
        serde_json::from_slice(&self.service.get(&self.public(rest))).unwrap()
    }

    /// Sends a request with an owner token and asserts that it succeeds.
    #[track_caller]
    fn send_with_pass(&self, pass: &str, method: &str, path: &str, body: &Value) -> Vec<u8> {
        let headers = [("Yepiao-Secret", pass), ("Content-Type", "application/json")];
        let (headers, body) = if body.is_null() {
            (&headers[..1], String::new())
        } else {
            (&headers[..], body.to_string())
        };
        let answer = self.service.send(method, path, headers, body.as_bytes());
        assert!(
            (200..300).contains(&answer.status_code),
            "{method} {path}: {}",
            String::from_utf8_lossy(answer.as_bytes())
        );
        answer.into_bytes()
    }

    /// Requests a code under `base`, submits it with `body` and returns the owner token.
    fn get_pass(&self, base: &str, owner: &Owner, mut body: Value) -> String {
        let list_codes = || {
            let outbox: Vec<Value> =
                serde_json::from_slice(&self.service.get("/api/test-outbox")).unwrap();
            let texts = outbox
                .iter()
                .filter(|sms| sms["phone"] == owner.phone)
                .map(|sms| sms["text"].as_str().unwrap());
            texts.filter(|text| text.contains("验证码")).map(str::to_owned).collect::<Vec<_>>()
        };

        let before = list_codes().len();
        body["challenge"] =
            self.service.post(&format!("{base}/code"), &owner.to_json())["challenge"].clone();
        let text = waits("the code", || list_codes().into_iter().nth(before));
        body["code"] = text
            .split(|letter: char| !letter.is_ascii_digit())
            .find(|digits| digits.len() == 6)
            .unwrap()
            .into();
        self.service.post(&format!("{base}/pass"), &body)["secret"].as_str().unwrap().to_owned()
    }

    /// Runs `yepiao verify` on an evidence file and asserts that it includes the receipt at
    /// `pointer` in `reply`. Returns the signed tally.
    fn verify_list(&self, file: &[u8], reply: &[u8], pointer: &str) -> Value {
        let folder = self.stored.folder();
        let reply = serde_json::from_slice::<Value>(reply).unwrap();
        std::fs::write(folder.join("evidence.zip"), file).unwrap();
        std::fs::write(
            folder.join("line.txt"),
            reply.pointer(pointer).unwrap()["note"].as_str().unwrap(),
        )
        .unwrap();

        let report = yepiao(folder, &["verify", "evidence.zip", "--receipt", "line.txt", "--json"]);
        let mut report: Value = serde_json::from_str(&report).unwrap();
        assert_eq!(
            json!([report["kept"][0]["outcome"], report["evidence"]["list"]["is_recounted"]]),
            json!(["included", true])
        );
        report["evidence"]["list"]["end"].take()
    }

    /// Checks that today's evidence file includes a receipt or checkpoint that the release signed.
    fn verify_includes(&self, file: &[u8], flag: &str, saved: &str) {
        let folder = self.stored.folder();
        std::fs::write(folder.join("evidence.zip"), file).unwrap();

        let report = yepiao(folder, &["verify", "evidence.zip", flag, saved, "--json"]);
        let report: Value = serde_json::from_str(&report).unwrap();
        assert_eq!(report["kept"][0]["outcome"], "included", "{report}");
    }

    /// Sends the cookie that the release set for `owner` or `initiator`.
    fn resume(&self, who: &str) -> Value {
        let cookie = self.stored.text(&format!("cookies/{who}"));
        let response = self.service.send(
            "GET",
            &self.public(&format!("{who}/resume")),
            &[("Cookie", &cookie)],
            b"",
        );
        assert_eq!(response.status_code, 200, "{}", response.as_str().unwrap());
        serde_json::from_slice(response.as_bytes()).unwrap()
    }

    fn read_with_pass(&self, pass: &str, rest: &str) -> Value {
        serde_json::from_slice(&self.send_with_pass(pass, "GET", &self.public(rest), &Value::Null))
            .unwrap()
    }

    /// The release's cookies and API token sign their holders in without a code.
    fn check_remembered_sign_ins(&self) {
        let owner = &self.resume("owner")["owners"][0];
        let home = self.read_with_pass(owner["secret"].as_str().unwrap(), "owner/home");
        assert_eq!(home["lists"][0]["id"], self.id("survey"), "{home}");
        assert_eq!(home["issues"][0]["text"], "楼道的灯坏了。", "{home}");

        let initiator = &self.resume("initiator")["pass"];
        let petitions =
            self.read_with_pass(initiator["secret"].as_str().unwrap(), "initiator/petitions");
        assert_eq!(petitions["items"][0]["id"], self.id("petition"));

        let token = self.stored.text("passes/program");
        self.service.post("/api/v1/sessions", &json!({ "login": "zuzhang", "password": token }));

        // The upgrade must not turn an older token into a bearer token.
        let status = if self.stored.release.version < (0, 6) { 401 } else { 200 };
        let bearer = format!("Bearer {token}");
        let response = self.service.send("GET", "/api/v1/me", &[("Authorization", &bearer)], b"");
        assert_eq!(response.status_code, status);
    }

    /// The service still knows the release's receipt, and the board's log continues its checkpoint.
    fn check_saved_evidence(&self) {
        let receipt = BASE64_URL_SAFE_NO_PAD.encode(self.stored.text("evidence/survey.txt"));
        let status = self.read_with_pass(&receipt, "receipt-status");
        assert!(status["line"].is_string(), "{status}");

        let survey =
            self.service.get(&self.public(&format!("lists/{}/evidence.zip", self.id("survey"))));
        self.verify_includes(&survey, "--receipt", "evidence/survey.txt");

        let entry =
            self.service.get(&self.public(&format!("board/{}/evidence", self.id("accounts"))));
        self.verify_includes(&entry, "--checkpoint", "evidence/board.txt");
    }

    /// Replays the recorded requests with the release's tokens and compares the responses. Files
    /// must be byte-identical.
    fn check_answers(&self) {
        let answers = self.released["answers"].as_array().unwrap();
        assert!(!answers.is_empty());

        let mut found = Vec::new();
        for old in answers {
            let [who, method, path] =
                ["who", "method", "path"].map(|field| old[field].as_str().unwrap());
            let bytes = match who {
                "anybody" => self.service.get(path),
                "chair" => self.chair.send(method, path, &[], b"").into_bytes(),
                holder => self.send_with_pass(
                    &self.stored.text(&format!("passes/{holder}")),
                    method,
                    path,
                    &Value::Null,
                ),
            };
            let differences = if old["sha256"].is_string() {
                json_output::differences_except(
                    &WORDS,
                    &old["sha256"],
                    &json!(Digest::of(&bytes).to_string()),
                )
            } else {
                json_output::differences_except(
                    &WORDS,
                    &old["json"],
                    &serde_json::from_slice(&bytes).unwrap(),
                )
            };
            found.extend(differences.into_iter().map(|difference| format!("{path} {difference}")));
        }
        found.retain(|difference| !difference.ends_with(NOW_NOTIFIED));
        assert!(found.is_empty(), "{}", found.join("\n"));
    }

    /// The eighth of twelve votes reaches the quorum, but only if every stored response survived.
    fn sign_and_close_vote(&self) {
        let list = format!("lists/{}", self.id("vote"));
        assert_eq!(
            self.chair.get(&self.path(&format!("{list}/progress")))["answered"]["people"],
            7
        );
        assert_eq!(
            self.read_public(&list)["entry_ends_at"],
            "2026-08-22T16:00:00Z",
            "48 hours after its deadline"
        );

        let own_path = self.public(&format!("{list}/own"));
        let stored_line =
            self.send_with_pass(&self.stored.text("passes/owner"), "GET", &own_path, &Value::Null);
        let pass = self.get_pass(&self.public("owner"), &VOTER, VOTER.to_json());
        let line = json!({ "id": "1".repeat(32), "answers": [0] });
        self.send_with_pass(&pass, "POST", &own_path, &line);
        self.service.wait(11 * DAY);
        self.chair.send("POST", &self.path(&format!("{list}/close")), &[], b"");

        let closed = self.read_public(&list);
        assert_eq!(closed["totals"]["verdict"], "carried");
        assert_eq!(
            closed["totals"]["questions"][0]["options"][0],
            json!({ "people": 8, "area": 4 * 7050 + 4 * 7550 })
        );

        let table = self.chair.download(&self.path(&format!("{list}/table.csv")));
        assert_eq!(closed["digest"], Digest::of(&table).to_string());
        let table = String::from_utf8(table).unwrap();
        assert!(table.contains("丁文华") && table.contains(VOTER.name), "{table}");

        let file = self.chair.download(&self.path(&format!("{list}/evidence.zip")));
        let end = self.verify_list(&file, &stored_line, "/receipts/0");
        if self.stored.release.has_evidence {
            assert_eq!(json!([end["joined"], end["size"]]), json!([0, 9]));
            self.verify_includes(&file, "--receipt", "evidence/vote.txt");
            return;
        }

        // The seven stored responses were added to the log, which covers them from the upgrade
        // onwards.
        assert_eq!(json!([end["joined"], end["size"]]), json!([7, 9]));
        let parse = |time: &Value| {
            time.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_millisecond()
        };
        assert_eq!(end["proved_from"], parse(&closed["signed_end"]["proved_from"]));
        assert!(
            parse(&closed["published_at"]) < parse(&closed["signed_end"]["proved_from"]),
            "{closed}"
        );

        let survey = self.public(&format!("lists/{}/evidence.zip", self.id("survey")));
        assert!(
            self.service
                .send("GET", &survey, &[], b"")
                .as_str()
                .unwrap()
                .contains("list_without_evidence")
        );
    }

    /// The fifth signature of 24 reaches the threshold. The code goes to a phone number that the
    /// release encrypted with the petition.
    fn sign_and_hand_in_petition(&self) {
        let petition = format!("petitions/{}", self.id("petition"));
        let pass =
            self.get_pass(&self.public(&petition), &SIGNER, json!({ "owner": SIGNER.to_json() }));
        let signed = self.send_with_pass(
            &pass,
            "PUT",
            &self.public(&format!("{petition}/signature")),
            &Value::Null,
        );
        assert_eq!(self.chair.get(&self.path("petitions"))["items"], json!([]));

        let hand_in = self.public(&format!("initiator/{petition}/hand-in"));
        self.send_with_pass(&self.stored.text("passes/initiator"), "POST", &hand_in, &Value::Null);
        let seen = &self.chair.get(&self.path("petitions"))["items"][0];
        assert_eq!(
            json!([seen["id"], seen["state"], seen["signed"]["people"]]),
            json!([self.id("petition"), "handed_in", 5])
        );

        let evidence = self.public(&format!("initiator/{petition}/evidence.zip"));
        let file = self.send_with_pass(
            &self.stored.text("passes/initiator"),
            "GET",
            &evidence,
            &Value::Null,
        );
        let joined = if self.stored.release.has_evidence { 0 } else { 4 };
        assert_eq!(self.verify_list(&file, &signed, "/receipt")["joined"], joined);
    }

    fn answer_issue(&self) {
        self.chair.post(
            &self.path("issues/1/replies"),
            &json!({ "text": "屋顶已经修好。", "closes": true }),
        );
        let issue = self.read_public("issues/1");
        let replies: Vec<&Value> =
            issue["replies"].as_array().unwrap().iter().map(|reply| &reply["text"]).collect();
        assert_eq!(
            json!([issue["state"], replies]),
            json!(["closed", ["已请人上门查看。", "屋顶已经修好。"]])
        );
    }

    /// The next period begins with the stored closing balance, and names the stored file again.
    fn post_next_accounts(&self) {
        let last = self.read_public(&format!("board/{}", self.id("accounts")));
        let entry = json!({ "kind": "accounts", "title": "七月公共收益", "period": {
            "from": "2026-07-01",
            "until": "2026-07-31"
        },
            "accounts": { "opening": 1_620_000, "income": 5000, "spent": 0, "closing": 1_625_000 },
            "annexes": last["content"]["annexes"] });
        let posted = self.chair.post(&self.path("board"), &entry);
        assert!(posted["number"].as_u64().unwrap() > last["number"].as_u64().unwrap(), "{posted}");

        let annex = last["content"]["annexes"][0]["sha256"].as_str().unwrap();
        let file = self.service.get(
            &self.public(&format!("board/{}/annexes/{annex}", posted["id"].as_str().unwrap())),
        );
        assert_eq!(String::from_utf8(file).unwrap(), "%PDF-1.4\n% 收支明细\n%%EOF\n");
    }

    /// The stored entries are in the signed log, which says that it proves them only from the
    /// upgrade on.
    fn verify_stored_entry(&self) {
        let folder = self.stored.folder();
        let entry = format!("board/{}", self.id("accounts"));
        std::fs::write(
            folder.join("entry.zip"),
            self.service.get(&self.public(&format!("{entry}/evidence"))),
        )
        .unwrap();

        let report: Value =
            serde_json::from_str(&yepiao(folder, &["verify", "entry.zip", "--json"])).unwrap();
        let board = &report["evidence"]["board"];
        assert_eq!(
            json!([board["is_joined"], board["digest"]]),
            json!([true, self.read_public(&entry)["digest"]]),
            "{report}"
        );
        assert!(
            board["posted_at"].as_i64().unwrap() < board["proved_from"].as_i64().unwrap(),
            "{report}"
        );
    }

    /// After a member resigns, the next meeting has four members and the stored one still has five.
    fn change_committee(&self) {
        let read_term = || self.chair.get(&self.path("terms"))["items"][0].clone();
        let resigned = json!({ "kind": "resigned", "member": read_term()["members"][4]["id"] });
        self.chair.post(&self.path(&format!("terms/{}/events", self.id("term"))), &resigned);
        assert_eq!(read_term()["outlook"]["vacancies"], 1);

        let plan = json!({
            "day": "2026-09-15",
            "time": "19:00",
            "place": "北门活动室",
            "agenda": ["补选委员"]
        });
        let next = self.chair.post(&self.path("meetings"), &plan);
        let last = self.chair.get(&self.path(&format!("meetings/{}", self.id("meeting"))));
        assert_eq!(
            [&last, &next].map(|meeting| meeting["members"].as_array().unwrap().len()),
            [5, 4]
        );
    }
}

pub(crate) fn governance_work_continues_after_an_upgrade(stored: &Stored) {
    let service = opened(stored);
    let community = Community::new(stored, &service);
    community.check_answers();
    community.sign_and_hand_in_petition();
    community.answer_issue();
    community.post_next_accounts();

    if stored.release.has_evidence {
        community.check_remembered_sign_ins();
        community.check_saved_evidence();
    } else {
        community.verify_stored_entry();
    }

    community.sign_and_close_vote();
    community.change_committee();
}
