//! The simulated community, and the loop in which its staff perform their tasks.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use super::dates;
use crate::builders::clock::wait_until;
use crate::builders::holidays::HOLIDAYS;
use crate::builders::meetings::plan;
use crate::builders::offices::Office;
use crate::builders::terms::{current, day, member, names};
use crate::builders::trustees::Program;
use crate::builders::{fictional_holidays, supervise};
use crate::prelude::*;

/// The owners of the flats 101 to 109.
pub(super) const OWNERS: [&str; 9] =
    ["丁一", "张三", "李四", "欧阳春", "孙七", "钱八", "陈九", "冯十", "褚林"];
/// The longest single step by which the clock advances.
const LONGEST_WAIT: SignedDuration = SignedDuration::from_hours(55 * 24);

/// External events, in the order in which they occur.
#[derive(Clone, Copy)]
pub(super) enum Event {
    /// The current property company's contract is posted, and its staff are invited.
    Contract,
    Meeting,
    Recall,
}

pub(super) struct Simulation<'s> {
    pub(super) server: &'s Server,
    pub(super) community: String,
    pub(super) path: String,
    operator: String,
    /// The current chair, who is first the head of the preparatory group and then each director.
    pub(super) chair: Person<'s>,
    /// The login of a director who has joined and has not taken over yet.
    pub(super) successor: Option<String>,
    /// The login of a staff account with the `member` role.
    pub(super) colleague: Option<String>,
    pub(super) tellers: Vec<Person<'s>>,
    /// An employee of the subdistrict office.
    pub(super) clerk: Person<'s>,
    pub(super) overview: String,
    /// The path of each notice, keyed by poll and kind.
    pub(super) notices: BTreeMap<(String, String), String>,
    /// The ids of the nominations awaiting review.
    pub(super) nominations: Vec<String>,
    /// The polls that have received nominations.
    pub(super) nominated_in: BTreeSet<String>,
    pub(super) trustees: Vec<Program>,
    pub(super) voting: Option<Open<'s>>,
    /// Whether the owners scatter their votes, so that nobody is elected.
    pub(super) is_divided: bool,
    /// The day on which the newest result was counted.
    pub(super) counted_on: String,
    /// The kinds of task completed so far.
    pub(super) done: BTreeSet<String>,
}

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

pub(super) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

impl<'s> Simulation<'s> {
    pub(super) fn new(server: &'s Server) -> Self {
        let Community { operator, chair, id: community, .. } = Community::new(server);
        let Office { overview, login: clerk } = supervise(server, &community);
        Self {
            server,
            path: format!("/api/v1/communities/{community}"),
            community,
            operator: operator.login,
            chair,
            successor: None,
            colleague: None,
            tellers: Vec::new(),
            clerk: server.sign_in(&clerk, PASSWORD),
            overview,
            notices: BTreeMap::new(),
            nominations: Vec::new(),
            nominated_in: BTreeSet::new(),
            trustees: Vec::new(),
            voting: None,
            is_divided: false,
            counted_on: String::new(),
            done: BTreeSet::new(),
        }
    }

    pub(super) fn sign_in(&self, login: &str) -> Person<'s> {
        self.server.sign_in(login, PASSWORD)
    }

    pub(super) fn term(&self) -> Value {
        current(&self.chair, &self.community)
    }

    pub(super) fn term_path(&self, rest: &str) -> String {
        format!("{}/terms/{}{rest}", self.path, text(&self.term()["id"]))
    }

    /// Repeatedly performs the first task until only optional ones remain. Returns the final list.
    pub(super) fn work(&mut self) -> Value {
        let mut last_key = Value::Null;
        loop {
            let list = self.chair.get(&format!("{}/tasks", self.path)).ok(200);
            dates::assert_no_duplicates(&list);
            dates::assert_same_dates(self, &list);
            let Some(task) =
                items(&list["tasks"]).iter().find(|task| task["urgency"] != "optional")
            else {
                return list;
            };
            println!("{} {} {}", list["today"], task["key"], task["due"]);
            assert_ne!(task["key"], last_key, "it was done, and is still first: {task}");
            // The chair also sees the tellers' tasks, marked as belonging to the tellers.
            assert_eq!(task["mine"], task["roles"] != json!(["teller"]), "{task}");
            self.perform(task);
            self.done.insert(text(&task["kind"]).to_owned());
            last_key = task["key"].clone();
        }
    }

    /// Advances the clock to the next poll or meeting date, by at most `LONGEST_WAIT`, and then on
    /// to 10:00.
    pub(super) fn wait(&mut self) {
        let server = self.server;
        let now = self.server.now();
        let work = self.chair.get("/api/v1/work").ok(200);
        let mut instants = Vec::new();
        let mut polls = Vec::new();
        for poll in
            items(&work["communities"][0]["polls"]).iter().filter(|poll| poll["state"] != "final")
        {
            let meeting = self
                .chair
                .get(&format!("{}/polls/{}", self.path, text(&poll["poll"])))
                .ok(200)["meeting"]
                .take();
            let read =
                |value: &Value| value.as_str().map(|instant| instant.parse::<Timestamp>().unwrap());
            let (end, next_state) = match text(&poll["state"]) {
                "announced" => (read(&meeting["opens"]), Some("open")),
                "open" => (read(&meeting["closes"]), Some("closed")),
                "published" => (read(&poll["until"]), Some("final")),
                _ => (read(&poll["until"]), None),
            };
            let end =
                end.unwrap_or_else(|| panic!("a poll has no task, and waits for nothing: {poll}"));
            instants.push(end.max(now));
            polls.push((text(&poll["poll"]).to_owned(), end, next_state));
        }

        let meetings = self.chair.get(&format!("{}/meetings", self.path)).ok(200);
        let called =
            items(&meetings["items"]).iter().filter(|meeting| meeting["state"] == "called");
        instants.extend(called.map(|meeting| {
            format!("{}T00:00:00Z", text(&meeting["day"])).parse::<Timestamp>().unwrap()
        }));
        wait_until(
            server,
            instants.into_iter().fold(now + LONGEST_WAIT, Timestamp::min)
                + SignedDuration::from_secs(60),
        );
        server.wait_until(10);

        self.chair = self.sign_in(&self.chair.login);
        self.clerk = self.sign_in(&self.clerk.login);
        for (id, end, next_state) in polls {
            if let Some(state) = next_state.filter(|_| end <= server.now()) {
                self.announced(&id).comes_to(state);
            }
        }
        if day(server, 0)[5..7] >= *"11" {
            let operator = self.sign_in(&self.operator);
            let years = operator.get(HOLIDAYS).ok(200);
            if years["is_due"] == true {
                operator
                    .post(HOLIDAYS, &fictional_holidays(years["missing_year"].as_i64().unwrap()))
                    .ok(204);
            }
        }
    }

    pub(super) fn apply_event(&mut self, event: Event) {
        match event {
            Event::Contract => {
                self.post_contract("2023-10-01", "2028-09-30");
                self.chair.add_staff(&self.community, "property_company");
            }
            Event::Meeting => {
                self.chair
                    .post(&format!("{}/meetings", self.path), &plan(&json!(day(self.server, 10))))
                    .ok(201);
            }
            Event::Recall => {
                let recall = json!({
                    "member": member(&self.term(), OWNERS[3])["id"],
                    "grounds": "一年内缺席会议过半。"
                });
                self.chair
                    .post(
                        &self.term_path("/polls"),
                        &json!({ "purpose": "recall", "recalls": [recall] }),
                    )
                    .ok(201);
            }
        }
    }

    /// The recalled member's friend resigns on the same day, so that one by-election fills both
    /// seats.
    pub(super) fn resign_after_recall(&self) {
        let term = self.term();
        if !term.is_null() && names(&term, "left") == [OWNERS[3]] {
            let event = json!({ "kind": "resigned", "member": member(&term, OWNERS[4])["id"] });
            self.chair.post(&self.term_path("/events"), &event).ok(201);
        }
    }
}
