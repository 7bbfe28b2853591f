//! Rulings on a result, and the recounts that they order.

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;

use super::polls::step;
use super::{Announced, Desk, Open, agenda, list_kinds, read_list, roll};
use crate::support::pictures::{PAPER, photo};
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::support::wait::wait_for;

/// The logins and names of the two members who rule.
const MEMBERS: [(&str, &str); 2] = [("du-qiang", "杜强"), ("dong-lihua", "董丽华")];

pub(crate) fn ruling(kind: &str) -> Value {
    json!({ "kind": kind, "reason": "已经当面核实" })
}

pub(crate) fn recount() -> Value {
    json!({ "kind": "recount", "reason": "票数抄反了", "witnesses": ["周五", "吴六"] })
}

pub(crate) fn annul(item: usize) -> Value {
    json!({ "kind": "annul", "reason": "有争议的票影响结果", "items": [item] })
}

pub(crate) fn order(item: usize) -> Value {
    let document = json!({ "issuer": "朝阳区人民法院", "number": "民初 12 号" });
    json!({ "kind": "order", "reason": "程序违法", "items": [item], "order": document })
}

pub(crate) fn revoke(number: i64) -> Value {
    json!({ "kind": "revoke", "reason": "原决定有误", "revokes": number })
}

impl<'s> Open<'s> {
    pub(crate) fn try_propose(&self, proposer: &Person<'_>, body: &Value) -> Answer {
        proposer.post(&format!("{}/rulings", self.poll.path), body)
    }

    /// Proposes a ruling and returns its number.
    #[track_caller]
    pub(crate) fn propose(&self, proposer: &Person<'_>, body: &Value) -> i64 {
        let rulings = self.try_propose(proposer, body).ok(200);
        rulings["proposals"].as_array().unwrap().last().unwrap()["number"].as_i64().unwrap()
    }

    pub(crate) fn confirm_ruling(&self, person: &Person<'_>, number: i64) -> Answer {
        person.request("POST", &format!("{}/rulings/{number}/confirm", self.poll.path)).send()
    }

    pub(crate) fn withdraw_ruling(&self, person: &Person<'_>, number: i64) -> Answer {
        person.request("POST", &format!("{}/rulings/{number}/withdraw", self.poll.path)).send()
    }

    pub(crate) fn scan_order(&self, person: &Person<'_>, number: i64) -> Answer {
        let path = format!("{}/rulings/{number}/scan", self.poll.path);
        person.request("PUT", &path).raw("application/octet-stream", PAPER.as_bytes()).send()
    }

    /// Has the first person propose a ruling and the second confirm it. Returns its number.
    #[track_caller]
    pub(crate) fn rule(&self, [first, second]: [&Person<'_>; 2], body: &Value) -> i64 {
        let number = self.propose(first, body);
        if body["kind"] == "order" {
            self.scan_order(first, number).ok(200);
        }
        self.confirm_ruling(second, number).ok(200);
        number
    }

    /// Signs in the operator who created the community.
    pub(crate) fn sign_in_operator(&self) -> Person<'s> {
        self.server.sign_in("person-0", PASSWORD)
    }

    pub(crate) fn add_supervisor(&self) -> Person<'s> {
        self.sign_in_operator().add_staff(&self.poll.community, "supervisor")
    }

    /// Cancels a closed poll, which the chair cannot do alone.
    pub(crate) fn cancel_with_supervisor(&self) {
        self.rule([&self.poll.chair, &self.add_supervisor()], &ruling("cancel"));
    }

    /// Objects on behalf of the first voter's flat, and returns the objection's number.
    pub(crate) fn raise_objection(&self, about: &str) -> i64 {
        let body = json!({
            "about": about,
            "name": "郑十一",
            "room": "1-1-101",
            "contact": "0431-00000001",
            "text": "请核对"
        });
        self.server.post(&self.path("objections"), &body).ok(201)["number"].as_i64().unwrap()
    }

    /// Has the chair answer an objection. It is upheld unless `fields` has another decision.
    pub(crate) fn answer_with(&self, number: i64, fields: &Value) -> Answer {
        let mut body =
            json!({ "decision": "upheld", "summary": "对结果有异议", "answer": "已核对" });
        body.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());

        let path = format!("{}/objections", self.poll.path);
        let listed = self.poll.chair.get(&path).ok(200);
        let mut objections = listed["items"].as_array().unwrap().iter();
        let version = &objections.find(|item| item["number"] == number).unwrap()["version"];
        self.poll.chair.put(&format!("{path}/{number}/answer"), &format!("\"{version}\""), &body)
    }

    pub(crate) fn try_finalize(&self) -> Answer {
        let reason = json!({ "override_reason": "全体业主都已确认结果" });
        step(&self.poll.chair, &self.poll.path, "make-final", &reason)
    }

    pub(crate) fn public_result(&self) -> Value {
        self.server.get(&self.path("result")).ok(200)
    }

    /// Waits until the corrected record is written, and then checks it with every verifier.
    pub(crate) fn corrected_result(&self) -> Value {
        let digest = Digest::of(&self.server.get(&self.path("record")).bytes).to_string();
        wait_for("the record's digest", || self.public_result()["record_digest"] == digest);
        self.result()
    }

    pub(crate) fn has_own_task(&self, person: &Person<'_>, kind: &str) -> bool {
        list_kinds(&read_list(person, &self.poll.community)).contains(&kind)
    }

    pub(crate) fn enter_totals(&self, counter: &Person<'_>, totals: &Value) -> Answer {
        counter.post(&format!("{}/papers/tally", self.poll.path), totals)
    }

    #[track_caller]
    pub(crate) fn seal_sheet(&self, [first, second]: [&Person<'_>; 2]) {
        let papers = format!("{}/papers", self.poll.path);
        let upload = first.request("PUT", &format!("{papers}/scan"));
        let scan = upload.raw("application/octet-stream", &photo(60, 40)).send().ok(200);
        second.post(&format!("{papers}/seal"), &scan).ok(200);
    }

    #[track_caller]
    pub(crate) fn count_papers(&self, counters: [&Person<'_>; 2], totals: &Value) {
        for counter in counters {
            self.enter_totals(counter, totals).ok(200);
        }
        self.seal_sheet(counters);
    }
}

/// Opens a poll on one proposal, with two tellers who joined before the meeting notice.
pub(crate) fn open_with_team(server: &Server, voters: u32) -> Desk<'_> {
    let (open, tellers) = Open::with_early_tellers(server, &roll(voters), &agenda());
    Desk { server, open, tellers }
}

pub(crate) fn add_members(server: &Server, poll: &Announced<'_>) {
    for (login, name) in MEMBERS {
        server.tick_if_simulated();
        let secret = poll.chair.invite(&poll.community, "member");
        let account =
            json!({ "secret": secret, "login": login, "name": name, "password": PASSWORD });
        server.post("/api/v1/invitations/accept", &account).ok(201);
    }
}

pub(crate) fn sign_in_members(server: &Server) -> [Person<'_>; 2] {
    MEMBERS.map(|(login, _)| server.sign_in(login, PASSWORD))
}

pub(crate) fn rule(open: &Open<'_>, proposal: &Value) {
    let [first, second] = sign_in_members(open.server);
    let path = format!("{}/rulings", open.poll.path);
    let number = &first.post(&path, proposal).ok(200)["proposals"][0]["number"];
    second.request("POST", &format!("{path}/{number}/confirm")).send().ok(200);
}
