//! Tests of rulings on a result, and the helpers that they share.

mod absence;
mod counters;
mod finality;
mod findings;
mod lock_outs;
mod lost_entries;
mod orders;
mod people;
mod recounts;
mod restored;
mod supplements;

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;

use crate::governance::terms::step;
use crate::support::pictures::{PAPER, photo};
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::support::wait::wait_for;
use crate::upkeep::tasks::{find_task, list_kinds, read_list};
use crate::voting::casting::world::{Open, roll};
use crate::voting::opening::Announced;
use crate::voting::paper::{Desk, tally, weight};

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
    pub(crate) fn rulings(&self, reader: &Person<'_>) -> Value {
        reader.get(&format!("{}/rulings", self.poll.path)).ok(200)
    }

    pub(crate) fn ruling_options(&self, reader: &Person<'_>) -> Vec<String> {
        let rulings = self.rulings(reader);
        let options = rulings["options"].as_array().unwrap();
        options.iter().map(|option| option["kind"].as_str().unwrap().to_owned()).collect()
    }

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

    /// Has `witness` confirm that a colleague chose their own password.
    #[track_caller]
    fn confirm_colleague(&self, witness: &Person<'_>, colleague: &Person<'_>) {
        let path = format!("{}/staff-questions", self.poll.path);
        let listed = witness.get(&path).ok(200);
        let mut questions = listed["questions"].as_array().unwrap().iter();
        let question = questions.find(|question| question["account"] == colleague.id).unwrap();
        witness.post(&format!("{path}/confirm"), &json!({ "question": question["id"] })).ok(200);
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

    /// Returns the details of one of a person's own tasks, as JSON text.
    #[track_caller]
    fn read_advice(&self, person: &Person<'_>, kind: &str) -> String {
        assert!(self.has_own_task(person, kind), "no task {kind}");
        find_task(&read_list(person, &self.poll.community), kind)["details"].to_string()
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
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let chair = operator.add_staff(&community, "chair");
    let logins = ["teller"; 2].map(|role| chair.add_staff(&community, role).login);
    let version = chair.import_roll(&community, roll(voters).as_bytes())["id"].take();

    let items =
        json!([{ "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" }]);
    let poll = Announced::of(server, chair, community, version.as_str().unwrap(), 0, &items, &[]);
    let open = Open::of(server, poll);

    let tellers = logins.map(|login| server.sign_in(&login, PASSWORD));
    for teller in &tellers {
        open.poll.office("PUT", teller, "teller").ok(204);
    }
    Desk { server, open, tellers }
}

fn wait(desk: &mut Desk<'_>, seconds: u32) {
    desk.open.poll.wait(desk.server, seconds);
    desk.tellers =
        desk.tellers.each_ref().map(|teller| desk.server.sign_in(&teller.login, PASSWORD));
}

fn decrypt(desk: &mut Desk<'_>) {
    desk.open.count_comes_to("signing");
    desk.open.opens();
}

/// Returns a published poll in which one vote for and three against were counted as three to one,
/// and the totals that the tellers should have entered.
fn publish_miscount(server: &Server) -> (Desk<'_>, Value) {
    let mut desk = open_with_team(server, 4);
    desk.does(0, "", &json!({ "count": 4 })).ok(201);
    for voter in 0..4 {
        desk.votes(voter);
    }
    let all = weight(4, desk.area(&[0, 1, 2, 3]));
    let wrong = tally([0, 4, 0, 0], &weight(3, desk.area(&[0, 1, 2])), &all);
    let right = tally([0, 4, 0, 0], &weight(1, desk.area(&[1])), &all);

    desk.closes();
    desk.open.count_papers(desk.tellers.each_ref(), &wrong);
    decrypt(&mut desk);
    desk.open.step("publish-result").ok(200);
    (desk, right)
}

/// Returns a counted poll with these phone votes, of which the chair voided the last `voided`.
fn count_phone_votes<'s>(server: &'s Server, choices: &[usize], voided: usize) -> Desk<'s> {
    let mut desk = open_with_team(server, u32::try_from(choices.len()).unwrap());
    for (voter, choice) in choices.iter().enumerate() {
        desk.open.votes(&desk.tellers[0], voter, *choice, 1);
    }
    for voter in desk.open.voters.iter().rev().take(voided) {
        let path = format!("{}/voters/{}/void-ballot", desk.open.poll.path, voter.number);
        desk.open.poll.chair.post(&path, &json!({ "reason": "不是本人投的" })).ok(200);
    }

    desk.closes();
    decrypt(&mut desk);
    desk
}

/// Returns a published poll in which a voided ballot turned 2 to 2 into 2 to 1.
fn publish_decisive_void(server: &Server) -> Desk<'_> {
    let desk = count_phone_votes(server, &[0, 0, 1, 1], 1);
    desk.open.step("publish-result").ok(200);
    desk
}

fn verdict(result: &Value) -> &str {
    result["certified"]["items"][0]["readings"]["by_rule"]["verdict"].as_str().unwrap()
}
