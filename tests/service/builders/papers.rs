//! Paper ballots, from printing to the tally sheet.

use serde_json::{Value, json};

use super::{Open, agenda};
use crate::support::database::count_rows;
use crate::support::server::{Answer, PASSWORD, Person, Server};

/// An open poll with two tellers and a stock of paper ballots.
pub(crate) struct Desk<'s> {
    pub(crate) server: &'s Server,
    pub(crate) open: Open<'s>,
    pub(crate) tellers: [Person<'s>; 2],
}

impl<'s> Desk<'s> {
    pub(crate) fn new(server: &'s Server, voters: u32, rules: &[Value], stock: u32) -> Self {
        Self::asking(server, voters, &agenda(), rules, stock)
    }

    pub(crate) fn asking(
        server: &'s Server,
        voters: u32,
        items: &Value,
        rules: &[Value],
        stock: u32,
    ) -> Self {
        let desk = Self::of(Open::ruled(server, voters, items, rules));
        let printed = desk.does(0, "", &json!({ "count": stock })).ok(201);
        assert_eq!(printed["serials"].as_array().unwrap().len(), usize::try_from(stock).unwrap());
        desk
    }

    /// Appoints two tellers, without printing any ballots.
    pub(crate) fn of(open: Open<'s>) -> Self {
        let tellers = [0, 1].map(|_| open.poll.chair.add_staff(&open.poll.community, "teller"));
        let desk = Self { server: open.server, open, tellers };
        for teller in &desk.tellers {
            desk.appoint(teller, "teller").ok(204);
        }
        desk
    }

    pub(crate) fn appoint(&self, person: &Person<'_>, office: &str) -> Answer {
        let path = format!("{}/staff/{}/roles/{office}", self.open.poll.path, person.id);
        self.open.poll.chair.request("PUT", &path).send()
    }

    pub(crate) fn path(&self, rest: &str) -> String {
        let path = format!("{}/papers/{rest}", self.open.poll.path);
        path.trim_end_matches('/').to_owned()
    }

    /// Posts to a paper ballot endpoint as the given teller.
    pub(crate) fn does(&self, teller: usize, what: &str, body: &Value) -> Answer {
        self.tellers[teller].post(&self.path(what), body)
    }

    /// Has the first teller issue a paper ballot to a voter, and returns its serial.
    #[track_caller]
    pub(crate) fn gives(&self, voter: usize) -> String {
        let voters = json!([{ "number": self.open.voters[voter].number }]);
        let issued = self.does(0, "issue", &json!({ "voters": voters, "handed": true })).ok(200);
        issued["papers"][0]["serial"].as_str().unwrap().to_owned()
    }

    /// Has the second teller record a returned envelope.
    pub(crate) fn takes(&self, serial: &str, envelope: &str) -> Answer {
        self.does(1, "return", &json!({ "serial": serial, "envelope": envelope }))
    }

    /// Issues a paper ballot to a voter and records its return.
    #[track_caller]
    pub(crate) fn votes(&self, voter: usize) -> Value {
        self.takes(&self.gives(voter), "sound").ok(200)
    }

    /// Returns the voters' total area, in units of 0.01 m².
    pub(crate) fn area(&self, voters: &[usize]) -> u64 {
        let printed = self
            .open
            .poll
            .chair
            .post(&format!("{}/slips/print", self.open.poll.path), &json!({}))
            .ok(200);
        let of = |voter: &usize| {
            let number = self.open.voters[*voter].number;
            let slips = printed["slips"].as_array().unwrap();
            slips.iter().find(|slip| slip["number"] == number).unwrap()["area"].as_u64().unwrap()
        };
        voters.iter().map(of).sum()
    }

    pub(crate) fn state(&self) -> Value {
        self.open.poll.chair.get(&self.path("")).ok(200)
    }

    /// Advances past the close of voting and signs the staff in again. Any ballot box is empty.
    pub(crate) fn closes(&mut self) {
        self.close_after(12 * 24 * 3600);
        open_empty_box(&self.open, &self.tellers);
    }

    pub(crate) fn close_after(&mut self, seconds: u32) {
        self.open.poll.wait(self.server, seconds);
        self.open.poll.comes_to("closed");
        self.tellers =
            self.tellers.each_ref().map(|teller| self.server.sign_in(&teller.login, PASSWORD));
    }

    pub(crate) fn scans(&self, teller: usize, bytes: &[u8]) -> Answer {
        self.tellers[teller]
            .request("PUT", &self.path("scan"))
            .raw("application/octet-stream", bytes)
            .send()
    }

    /// Issues a paper ballot that may be returned through a ballot box, and returns its serial.
    pub(crate) fn issue_for_box(&self, voter: usize) -> String {
        let issue = json!({
            "voters": [{ "number": self.open.voters[voter].number }],
            "handed": true,
            "box_names": ["北门"]
        });
        self.does(0, "issue", &issue).ok(200)["papers"][0]["serial"].as_str().unwrap().to_owned()
    }
}

/// If the count waits for ballots that have not come back, has the tellers find the box empty.
pub(crate) fn open_empty_box(open: &Open<'_>, tellers: &[Person<'_>; 2]) {
    let boxes = format!("{}/papers/boxes", open.poll.path);
    if open.poll.chair.get(&boxes).ok(200)["takes_entries"] == false {
        return;
    }

    let poll = open.poll.chair.get(&open.poll.path).ok(200);
    let seal = json!({ "box": "北门", "sealed_at": poll["meeting"]["closes"], "envelopes": 0 });
    for teller in tellers {
        teller.post(&format!("{boxes}/seals"), &seal).ok(204);
    }

    let opening = json!({
        "opened_at": open.server.now().to_string(),
        "place": "活动室",
        "boxes": "北门",
        "witnesses": ["见证甲", "见证乙"],
        "seals_intact": true,
        "remark": ""
    });
    tellers[0].post(&boxes, &opening).ok(204);
}

pub(crate) fn weight(people: u64, area: u64) -> Value {
    json!({ "people": people, "area": area })
}

/// Builds a tally for one proposal, in which every ballot that is not in favour is against.
pub(crate) fn tally(pile: [u64; 4], favour: &Value, all: &Value) -> Value {
    let [unused, valid, void, duplicate] = pile;
    let none = weight(0, 0);
    json!({
        "pile": { "unused": unused, "valid": valid, "void": void, "duplicate": duplicate },
        "questions": [{
            "options": [favour, weight(all["people"].as_u64().unwrap() - favour["people"].as_u64().unwrap(),
                all["area"].as_u64().unwrap() - favour["area"].as_u64().unwrap()), none],
            "valid": all, "blank": none, "invalid": none,
        }],
    })
}

pub(crate) fn count_stored_totals(server: &Server) -> i64 {
    count_rows(server, "paper_tallies WHERE content LIKE '%area%'")
}

pub(crate) fn count_draft_keys(server: &Server) -> i64 {
    count_rows(server, "memos WHERE kind = 'draft_key'")
}

pub(crate) fn request_key(desk: &Desk<'_>, person: &Person<'_>) -> Answer {
    person.request("POST", &format!("{}/papers/draft-key", desk.open.poll.path)).send()
}
