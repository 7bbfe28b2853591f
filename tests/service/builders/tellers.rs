//! Two tellers who handle the paper ballots of a poll.

use serde_json::{Value, json};

use super::disclosure::weight;
use super::papers::open_empty_box;
use super::{DAY, Open};
use crate::support::pictures::photo;
use crate::support::server::{Answer, PASSWORD, Person};

pub(crate) struct Desk<'s> {
    pub(crate) tellers: [Person<'s>; 2],
    pub(crate) path: String,
}

impl<'s> Desk<'s> {
    pub(crate) fn new(open: &Open<'s>) -> Self {
        let tellers = [0, 1].map(|_| open.poll.appoints("teller"));
        Self::with_tellers(open, tellers)
    }

    pub(crate) fn with_tellers(open: &Open<'s>, tellers: [Person<'s>; 2]) -> Self {
        let path = format!("{}/papers", open.poll.path);
        tellers[0].post(&path, &json!({ "count": 15 })).ok(201);
        Self { tellers, path }
    }

    /// Has the first teller hand out a paper, and returns its serial.
    pub(crate) fn hand_out(&self, voter: usize) -> Value {
        let body = json!({ "voters": [{ "number": voter + 1 }], "handed": true, "again": true });
        self.post(0, "issue", &body).ok(200)["papers"][0]["serial"].clone()
    }

    pub(crate) fn receive(&self, teller: usize, serial: &Value, envelope: &str) -> Answer {
        self.post(teller, "return", &json!({ "serial": serial, "envelope": envelope }))
    }

    /// Hands out and receives a paper, and returns whether it counts.
    pub(crate) fn vote(&self, voter: usize) -> bool {
        self.receive(1, &self.hand_out(voter), "sound").ok(200)["fate"] == "valid"
    }

    pub(crate) fn read_state(&self) -> Value {
        self.tellers[0].get(&self.path).ok(200)
    }

    /// Ends the voting and has both tellers enter the same totals.
    pub(crate) fn count(&mut self, open: &mut Open<'s>, votes: &[u64], invalid: u64) {
        self.end_voting(open);
        self.enter_totals(votes, invalid);
    }

    /// Like [`Self::count`], for several items and without invalid ballots.
    pub(crate) fn count_items(&mut self, open: &mut Open<'s>, items: &[&[u64]]) {
        self.end_voting(open);
        self.enter_items(items, 0);
    }

    fn end_voting(&mut self, open: &mut Open<'s>) {
        open.poll.wait(open.server, 10 * DAY);
        open.poll.comes_to("closed");
        self.tellers =
            self.tellers.each_ref().map(|teller| open.server.sign_in(&teller.login, PASSWORD));
        open_empty_box(open, &self.tellers);
    }

    /// Has two other people count again after a ruling.
    pub(crate) fn recount(&mut self, counters: [Person<'s>; 2], votes: &[u64]) {
        self.tellers = counters;
        self.enter_totals(votes, 0);
        self.seal(&photo(60, 50));
    }

    pub(crate) fn enter_totals(&self, votes: &[u64], invalid: u64) {
        self.enter_items(&[votes], invalid);
    }

    fn enter_items(&self, items: &[&[u64]], invalid: u64) {
        let balance = &self.read_state()["balance"];
        let pile = ["unused", "valid", "void", "duplicate"].map(|key| (key, balance[key].clone()));
        let questions = items.iter().map(|votes| {
            json!({
                "options": Value::from_iter(votes.iter().copied().map(weight)),
                "valid": weight(balance["valid"].as_u64().unwrap() - invalid),
                "blank": weight(0),
                "invalid": weight(invalid)
            })
        });
        let tally =
            json!({ "pile": Value::from_iter(pile), "questions": Value::from_iter(questions) });
        for teller in [0, 1] {
            self.post(teller, "tally", &tally).ok(200);
        }
    }

    fn seal(&self, scan: &[u8]) {
        let upload = self.tellers[1].request("PUT", &format!("{}/scan", self.path));
        let uploaded = upload.raw("application/octet-stream", scan).send().ok(200);
        self.post(0, "seal", &json!({ "scan": uploaded["scan"] })).ok(200);
    }

    pub(crate) fn seal_and_decrypt(&self, open: &mut Open<'s>) {
        self.seal(&photo(60, 40));
        open.count_comes_to("signing");
        open.opens();
    }

    fn post(&self, teller: usize, step: &str, body: &Value) -> Answer {
        self.tellers[teller].post(&format!("{}/{step}", self.path), body)
    }
}
