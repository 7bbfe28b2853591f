//! Simulates a community's first election and the committee's five-year term. The staff only ever
//! perform the first task on their list.
//!
//! The test supplies the external events: owners stand and vote, a meeting is called, a recall is
//! requested and a member resigns.

mod dates;
mod doing;
mod polls;

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::accounts::holiday_years::{HOLIDAYS, fictional_holidays, wait_until};
use crate::accounts::offices::{Office, supervise};
use crate::governance::meetings::plan;
use crate::governance::terms::{current, day, member, names};
use crate::stories;
use crate::support::server::{PASSWORD, Person, Server};
use crate::voting::casting::world::Open;
use crate::voting::opening::Program;

/// The owners of the flats 101 to 109.
const OWNERS: [&str; 9] =
    ["丁一", "张三", "李四", "欧阳春", "孙七", "钱八", "陈九", "冯十", "褚林"];
/// The longest single step by which the clock advances.
const LONGEST_WAIT: SignedDuration = SignedDuration::from_hours(55 * 24);

/// External events, in the order in which they occur.
#[derive(Clone, Copy)]
enum Event {
    /// The current property company's contract is posted, and its staff are invited.
    Contract,
    Meeting,
    Recall,
}

const EVENTS: [(&str, Event); 3] = [
    ("2026-08-01", Event::Contract),
    ("2027-03-01", Event::Meeting),
    ("2029-02-01", Event::Recall),
];

struct Simulation<'s> {
    server: &'s Server,
    community: String,
    path: String,
    operator: String,
    /// The current chair, who is first the head of the preparatory group and then each director.
    chair: Person<'s>,
    /// The login of a director who has joined and has not taken over yet.
    successor: Option<String>,
    /// The login of a staff account with the `member` role.
    colleague: Option<String>,
    tellers: Vec<Person<'s>>,
    /// An employee of the subdistrict office.
    clerk: Person<'s>,
    overview: String,
    /// The path of each notice, keyed by poll and kind.
    notices: BTreeMap<(String, String), String>,
    /// The ids of the nominations awaiting review.
    nominations: Vec<String>,
    /// The polls that have received nominations.
    nominated_in: BTreeSet<String>,
    trustees: Vec<Program>,
    voting: Option<Open<'s>>,
    /// Whether the owners scatter their votes, so that nobody is elected.
    is_divided: bool,
    /// The day on which the newest result was counted.
    counted_on: String,
    /// The kinds of task completed so far.
    done: BTreeSet<String>,
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

impl<'s> Simulation<'s> {
    fn new(server: &'s Server) -> Self {
        let operator = server.operator();
        let community = operator.create_community("湖光小区");
        let chair = operator.add_staff(&community, "chair");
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

    fn sign_in(&self, login: &str) -> Person<'s> {
        self.server.sign_in(login, PASSWORD)
    }

    fn term(&self) -> Value {
        current(&self.chair, &self.community)
    }

    fn term_path(&self, rest: &str) -> String {
        format!("{}/terms/{}{rest}", self.path, text(&self.term()["id"]))
    }

    /// Repeatedly performs the first task until only optional ones remain. Returns the final list.
    fn work(&mut self) -> Value {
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
    fn wait(&mut self) {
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

    fn apply_event(&mut self, event: Event) {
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
    fn resign_after_recall(&self) {
        let term = self.term();
        if !term.is_null() && names(&term, "left") == [OWNERS[3]] {
            let event = json!({ "kind": "resigned", "member": member(&term, OWNERS[4])["id"] });
            self.chair.post(&self.term_path("/events"), &event).ok(201);
        }
    }
}

fn following_the_first_task_completes_a_five_year_term(server: &Server) {
    let mut community = Simulation::new(server);
    let mut events = EVENTS.into_iter().peekable();
    loop {
        let today = day(server, 0);
        assert!(today.as_str() < "2031-07", "the term ended without a successor");
        if let Some((_, event)) = events.next_if(|(from, _)| *from <= today.as_str()) {
            community.apply_event(event);
        }
        community.resign_after_recall();
        let list = community.work();
        if community.stand_for_election(&list) {
            community.work();
        }
        if community.term()["number"] == 2 {
            break;
        }
        community.wait();
    }

    assert!(day(server, 0).starts_with("2031") && community.successor.is_none());
    for kind in [
        "first_meeting",
        "enter_offices",
        "invite_director",
        "hand_over",
        "file_result",
        "report_decision",
        "post_agenda",
        "tell_residents",
        "post_resolutions",
        "post_accounts",
        "vote_on_contract",
        "sign_contract",
        "change_company_account",
        "return_papers",
        "file_change",
        "fill_seat",
        "begin_renewal",
    ] {
        assert!(community.done.contains(kind), "{kind} never came first: {:?}", community.done);
    }
}

fn the_term_length_follows_the_adopted_rules_of_procedure(server: &Server) {
    let mut community = Simulation::new(server);
    let rules = include_str!("../../../../src/web/src/desk/items/models/rules_of_procedure.txt");
    let article = rules.lines().find(|line| line.contains("每届任期三年")).unwrap();
    let items_of_poll = json!([
        {
            "type": "committee",
            "title": "选举业主委员会委员",
            "scope": "whole",
            "seats": 5,
            "alternates": 0
        },
        {
            "type": "matter",
            "subject": "rules_of_procedure",
            "title": "是否通过议事规则",
            "text": article
        },
    ]);
    let poll = json!({ "title": "首次业主大会", "items": items_of_poll });
    community.chair.post(&format!("{}/polls", community.path), &poll).ok(201);

    let list = loop {
        let list = community.work();
        if community.done.contains("hand_over") {
            break list;
        }
        assert!(day(server, 0).as_str() < "2027-06", "no committee took over: {list}");
        if community.stand_for_election(&list) {
            community.work();
        }
        community.wait();
    };

    let term = community.term();
    let [starts_on, ends_on] =
        ["starts_on", "ends_on"].map(|end| text(&term[end]).parse::<jiff::civil::Date>().unwrap());
    assert_eq!(ends_on, starts_on + jiff::Span::new().years(3));
    assert!(
        items(&list["tasks"])
            .iter()
            .any(|task| task["kind"] == "invite_members" && task["count"] == 4),
        "{list}"
    );
}

fn a_failed_by_election_is_repeated_with_the_vacancy_deadline(server: &Server) {
    let mut community = Simulation::new(server);
    while !community.done.contains("elect_again") {
        assert!(
            day(server, 0).as_str() < "2027-09",
            "no task led back to the election: {:?}",
            community.done
        );
        if community.done.contains("hand_over") && !community.is_divided {
            community.is_divided = true;
            let event =
                json!({ "kind": "resigned", "member": member(&community.term(), OWNERS[4])["id"] });
            community.chair.post(&community.term_path("/events"), &event).ok(201);
        }
        let list = community.work();
        if !community.done.contains("elect_again") && community.stand_for_election(&list) {
            community.work();
        }
        community.wait();
    }

    let list = community.chair.get(&format!("{}/tasks", community.path)).ok(200);
    assert!(
        items(&list["tasks"])
            .iter()
            .all(|task| task["kind"] != "fill_seat" && task["kind"] != "elect_again"),
        "{list}"
    );
}

stories!(
    following_the_first_task_completes_a_five_year_term,
    the_term_length_follows_the_adopted_rules_of_procedure,
    a_failed_by_election_is_repeated_with_the_vacancy_deadline
);
