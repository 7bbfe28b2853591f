//! Tests that no envelope is lost between the printer and the count.

mod balance;
mod disputes;
mod hand_out;
mod late_notice;
mod late_seals;
mod printouts;
mod replacements;
mod review;
mod signed;
mod ticks;

use yepiao::election::log::opening::Opening;
use yepiao::election::parameters::Election;
use yepiao::election::record::RecordStage;

use crate::builders::disclosure::weight;
use crate::builders::drafts::time;
use crate::builders::identity_checks::write_roll;
use crate::builders::papers::tally;
use crate::builders::{assert_disclosed, make_key, publish_paper_poll, rfc3339, verify_record};
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::pictures::PAPER;

const BOX: &str = "北门";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Who {
    /// The teller who prints and hands out the papers.
    Issuer,
    /// The teller who scans the envelopes.
    Scanner,
    Chair,
}

/// A team of three that runs a paper-only poll in one stairwell. Each flat has 80 m².
struct Team<'s> {
    open: Open<'s>,
    tellers: [Person<'s>; 2],
    /// The serial of each voter's first paper.
    serials: Vec<Value>,
    /// When voting ends.
    end: i64,
}

impl<'s> Team<'s> {
    /// Announces a poll and issues its papers, with these further fields in the request.
    fn announce(server: &'s Server, flats: usize, issue: Value) -> Self {
        Self::announce_with(server, flats, issue, |poll| poll.prepares())
    }

    /// Like [`Self::announce`], but leaves the notice and the opening to `prepare`.
    fn announce_with(
        server: &'s Server,
        flats: usize,
        issue: Value,
        prepare: impl FnOnce(&mut Announced<'s>) -> Value,
    ) -> Self {
        Self::announce_for_roll(server, &write_roll(flats), issue, prepare)
    }

    /// Like [`Self::announce_with`], for any roll of building 1.
    fn announce_for_roll(
        server: &'s Server,
        roll: &str,
        issue: Value,
        prepare: impl FnOnce(&mut Announced<'s>) -> Value,
    ) -> Self {
        let flats = roll.lines().skip(1).count();
        Self::announce_poll(server, publish_paper_poll(server, roll), flats, issue, prepare)
    }

    /// Like [`Self::announce_with`], for a poll whose roll has just been published.
    fn announce_poll(
        server: &'s Server,
        mut poll: Announced<'s>,
        flats: usize,
        mut issue: Value,
        prepare: impl FnOnce(&mut Announced<'s>) -> Value,
    ) -> Self {
        poll.wait(server, 13 * DAY);
        let tellers = [0, 1].map(|_| poll.appoints("teller"));
        let end = time(poll.announce()["meeting"]["closes"].as_str().unwrap());

        poll.create_voters("没有制作方");
        let trustees = make_key(server, &poll);
        prepare(&mut poll);
        let tellers = tellers.map(|teller| server.sign_in(&teller.login, PASSWORD));
        let election = Election::parse(poll.files(server, "election.json").as_bytes()).unwrap();
        let opening = Opening::parse(poll.files(server, "opening.json").as_bytes()).unwrap();

        issue["building"] = json!("1");
        tellers[0].post(&format!("{}/papers", poll.path), &json!({ "count": 3 * flats })).ok(201);
        let issued = tellers[0].post(&format!("{}/papers/issue", poll.path), &issue).ok(200);
        let papers = issued["papers"].as_array().unwrap();
        let serials = papers.iter().map(|paper| paper["serial"].clone()).collect();

        let open = Open { server, poll, election, opening, voters: Vec::new(), trustees };
        Self { open, tellers, serials, end }
    }

    /// Opens a poll with one named box, in which every paper has been handed out.
    fn start(server: &'s Server, flats: usize) -> Self {
        let mut team = Self::announce(server, flats, json!({ "box_names": [BOX], "handed": true }));
        team.begin_voting();
        team
    }

    fn begin_voting(&mut self) {
        self.advance(21 * DAY + 600, "open");
    }

    /// Moves the clock to this many hours after the end of voting, as if the laptop had been off.
    fn end_voting(&mut self, hours: u32) {
        self.pass_end(hours, "closed");
    }

    fn pass_end(&mut self, hours: u32, state: &str) {
        let remaining = (self.end - self.open.server.now().as_millisecond()) / 1000;
        self.advance(u32::try_from(remaining).unwrap() + hours * 3600 + 60, state);
    }

    fn advance(&mut self, seconds: u32, state: &str) {
        let server = self.open.server;
        self.open.poll.wait(server, seconds);
        self.open.poll.comes_to(state);
        self.tellers =
            self.tellers.each_ref().map(|teller| server.sign_in(&teller.login, PASSWORD));
    }

    fn person(&self, who: Who) -> &Person<'s> {
        match who {
            Who::Issuer => &self.tellers[0],
            Who::Scanner => &self.tellers[1],
            Who::Chair => &self.open.poll.chair,
        }
    }

    fn path(&self, rest: &str) -> String {
        format!("{}/{rest}", self.open.poll.path)
    }

    fn get(&self, rest: &str) -> Value {
        self.person(Who::Issuer).get(&self.path(rest)).ok(200)
    }

    fn post(&self, who: Who, step: &str, body: &Value) -> Answer {
        self.person(who).post(&self.path(&format!("papers/{step}")), body)
    }

    /// Prints a replacement without handing it out, and returns its serial.
    fn reissue(&self, voter: usize) -> Value {
        let body = json!({ "voters": [{ "number": voter + 1 }], "again": true });
        self.post(Who::Issuer, "issue", &body).ok(200)["papers"][0]["serial"].clone()
    }

    fn receive(&self, serial: &Value, envelope: &str) -> Answer {
        self.post(Who::Scanner, "return", &json!({ "serial": serial, "envelope": envelope }))
    }

    fn scan(&self, name: &str, serial: &Value, envelope: &str) -> Answer {
        let body = json!({ "serial": serial, "envelope": envelope, "box": name });
        self.post(Who::Scanner, "return", &body)
    }

    fn reverse(&self, who: Who, serial: &Value) -> Answer {
        self.post(who, "reversals", &json!({ "serial": serial, "envelope": "sound" }))
    }

    fn choose(&self, who: Who, serial: &Value) -> Answer {
        self.post(who, "settlements", &json!({ "serial": serial }))
    }

    /// Describes a box that was sealed on time.
    fn seal(&self, name: &str, envelopes: usize) -> Value {
        json!({ "box": name, "sealed_at": rfc3339(self.end), "envelopes": envelopes })
    }

    #[track_caller]
    fn confirm(&self, seal: &Value) {
        for who in [Who::Issuer, Who::Scanner] {
            self.post(who, "boxes/seals", seal).ok(204);
        }
    }

    /// Confirms the box and scans every voter's first paper from it.
    #[track_caller]
    fn empty_full_box(&self) {
        self.confirm(&self.seal(BOX, self.serials.len()));
        for serial in &self.serials {
            assert_eq!(self.scan(BOX, serial, "sound").ok(200)["fate"], "valid");
        }
    }

    fn record_opening(&self, who: Who) -> Answer {
        let opening = json!({
            "opened_at": rfc3339(self.end),
            "place": "活动室",
            "boxes": BOX,
            "witnesses": ["见证甲", "见证乙"],
            "seals_intact": true,
            "remark": ""
        });
        self.post(who, "boxes", &opening)
    }

    /// Completes the count, and checks that the record has a paper from this many voters. The
    /// result and the verifier must contain the sentences. Returns the verifier's disclosure.
    #[track_caller]
    fn finish(&mut self, voters: u64, sentences: &[&str]) -> Value {
        self.record_opening(Who::Issuer).ok(204);
        let balance = &self.get("papers")["balance"];
        let pile =
            ["unused", "valid", "void", "duplicate"].map(|key| balance[key].as_u64().unwrap());
        for who in [Who::Issuer, Who::Scanner] {
            self.post(who, "tally", &tally(pile, &weight(voters), &weight(voters))).ok(200);
        }

        let upload = self.person(Who::Issuer).request("PUT", &self.path("papers/scan"));
        let scan = upload.raw("application/pdf", PAPER.as_bytes()).send().ok(200);
        self.post(Who::Scanner, "seal", &json!({ "scan": scan["scan"] })).ok(200);
        self.open.count_comes_to("signing");
        self.open.opens();

        assert_eq!(json!(self.open.record(RecordStage::Counted).report.log.papers), voters);
        assert_disclosed(&self.open, sentences);
        let disclosure = verify_record(&self.open);
        assert_contains(&disclosure.to_string(), sentences);
        disclosure
    }

    /// Takes one of the chair's steps, which may be refused.
    fn try_step(&self, step: &str, body: &Value) -> Answer {
        let chair = self.person(Who::Chair);
        let etag = chair.get(&self.open.poll.path).etag();
        chair.request("POST", &self.path(step)).header("If-Match", &etag).json(body).send()
    }

    fn try_finalize(&self) -> Answer {
        self.open.step("publish-result").ok(200);
        self.try_step("make-final", &json!({ "override_reason": "街道同意" }))
    }
}

#[track_caller]
fn find_line<'d>(disclosure: &'d Value, words: &str) -> &'d Value {
    let mut lines = disclosure["lines"].as_array().unwrap().iter();
    let found = lines.find(|line| line["zh"].as_str().unwrap().contains(words));
    found.unwrap_or_else(|| panic!("{words} is missing from {disclosure}"))
}

/// Lists the levels of all notes and warnings.
fn list_levels(disclosure: &Value) -> Vec<&str> {
    let lines = disclosure["lines"].as_array().unwrap();
    lines
        .iter()
        .map(|line| line["level"].as_str().unwrap())
        .filter(|level| *level != "fact")
        .collect()
}
