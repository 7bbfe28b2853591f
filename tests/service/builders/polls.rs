//! Polls from their draft to their announcement.

use serde_json::{Value, json};

use super::notices::{begun, filled, seen};
use super::{
    Community, CommunityBuilder, DAY, TRUSTEES, agenda, create_community, import_without_ids,
    request_freeze,
};
use crate::support::server::{Answer, PASSWORD, Person, Server, unset_clock};
use crate::support::values::escaped;
use crate::support::wait::retry;

pub(crate) const ROLL: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n\
    1,1,101,89.56,张三,990104194702218134\n1,1,102,70.10,李四,990104196705178472\n2,1,101,120.00,李四,990104196705178472\n";
pub(crate) const BOARDS: [&str; 2] = ["1号楼公告栏", "2号楼公告栏"];

/// Returns the time `days` from now, on a server whose clock is `waited` seconds ahead.
pub(crate) fn later(waited: u32, days: u32) -> String {
    let then = unset_clock().as_second() + i64::from(waited) + i64::from(days * DAY);
    jiff::Timestamp::from_second(then).unwrap().to_string()
}

/// Builds a poll in a new community.
pub(crate) struct PollBuilder<'s> {
    community: CommunityBuilder<'s>,
    roll: String,
    body: Value,
    changes: Vec<Value>,
}

impl<'s> PollBuilder<'s> {
    /// Starts with [`ROLL`] and the default agenda.
    pub(crate) fn new(server: &'s Server) -> Self {
        let community = CommunityBuilder::new(server);
        let body = json!({ "title": "业主大会", "items": agenda() });
        Self { community, roll: ROLL.to_owned(), body, changes: Vec::new() }
    }

    pub(crate) fn place(self, place: &str) -> Self {
        Self { community: self.community.place(place), ..self }
    }

    pub(crate) fn roll(self, roll: &str) -> Self {
        Self { roll: roll.to_owned(), ..self }
    }

    /// Replaces the request that creates the draft.
    pub(crate) fn body(self, body: &Value) -> Self {
        Self { body: body.clone(), ..self }
    }

    pub(crate) fn rule_changes(self, changes: &[Value]) -> Self {
        Self { changes: changes.to_vec(), ..self }
    }

    pub(crate) fn draft(self) -> Announced<'s> {
        self.build().0
    }

    /// Creates the draft and puts its roll on display.
    pub(crate) fn publish_roll(self) -> Announced<'s> {
        let (poll, version) = self.build();
        poll.step("publish-roll", &json!({ "roll_version": version }));
        poll
    }

    fn build(self) -> (Announced<'s>, String) {
        let Community { chair, id, .. } = self.community.build();
        let version = chair.import_version(&id, &self.roll);
        let poll = Announced::draft(chair, id, &self.body);
        poll.change_rules(&self.changes);
        (poll, version)
    }
}

/// A poll and its chair. Most constructors take it as far as its announcement.
pub(crate) struct Announced<'s> {
    pub(crate) chair: Person<'s>,
    pub(crate) community: String,
    pub(crate) poll: String,
    pub(crate) path: String,
    /// How far the server's clock has been advanced, in seconds.
    pub(crate) waited: u32,
}

impl<'s> Announced<'s> {
    /// Creates a teller or canvasser and appoints them to this poll.
    pub(crate) fn appoints(&self, role: &str) -> Person<'s> {
        let person = self.chair.add_staff(&self.community, role);
        self.office("PUT", &person, role).ok(204);
        person
    }

    /// Appoints someone to this poll (`PUT`) or dismisses them (`DELETE`).
    pub(crate) fn office(&self, method: &str, person: &Person<'_>, role: &str) -> Answer {
        self.chair
            .request(method, &format!("{}/staff/{}/roles/{role}", self.path, person.id))
            .send()
    }

    /// Announces a poll that opens in 21 days and closes 10 days later.
    pub(crate) fn new(server: &'s Server) -> Self {
        Self::asking(server, ROLL, &agenda())
    }

    /// Announces a poll with the given roll and agenda items.
    pub(crate) fn asking(server: &'s Server, roll: &str, items: &Value) -> Self {
        Self::ruled(server, roll, items, &[])
    }

    /// Announces a poll with the given roll, agenda items and rule changes.
    pub(crate) fn ruled(server: &'s Server, roll: &str, items: &Value, changes: &[Value]) -> Self {
        Self::by(server, &server.operator(), 0, roll, items, changes)
    }

    /// Announces a poll in a new community of an existing operator. The server's clock is already
    /// `waited` seconds ahead.
    pub(crate) fn by(
        server: &'s Server,
        operator: &Person<'s>,
        waited: u32,
        roll: &str,
        items: &Value,
        changes: &[Value],
    ) -> Self {
        let community = operator.create_community("湖光小区");
        let chair = operator.add_staff(&community, "chair");
        let version = chair.import_version(&community, roll);
        Self::of(server, chair, community, &version, waited, items, changes)
    }

    /// Announces a poll that uses an existing version of a community's roll.
    pub(crate) fn of(
        server: &'s Server,
        chair: Person<'s>,
        community: String,
        version: &str,
        waited: u32,
        items: &Value,
        changes: &[Value],
    ) -> Self {
        let body = json!({ "title": "业主大会", "items": items });
        let mut poll = Self { waited, ..Self::draft(chair, community, &body) };
        poll.change_rules(changes);

        poll.step("publish-roll", &json!({ "roll_version": version }));
        poll.wait(server, 13 * DAY);
        poll.announce();
        poll
    }

    /// Creates a draft in an existing community.
    pub(crate) fn draft(chair: Person<'s>, community: String, body: &Value) -> Self {
        let polls = format!("/api/v1/communities/{community}/polls");
        let poll = chair.post(&polls, body).created();
        Self { chair, community, path: format!("{polls}/{poll}"), poll, waited: 0 }
    }

    fn change_rules(&self, changes: &[Value]) {
        if !changes.is_empty() {
            let etag = self.chair.get(&self.path).etag();
            let body = json!({ "changes": changes });
            self.chair.put(&format!("{}/rules", self.path), &etag, &body).ok(200);
        }
    }

    /// Announces that voting opens in 21 days and closes 10 days later.
    pub(crate) fn announce(&self) -> Value {
        let dates = json!({ "opens": later(self.waited, 21), "closes": later(self.waited, 31) });
        self.step("announce", &dates)
    }

    /// Has the service make the voter list and the credentials.
    pub(crate) fn create_voters(&self, reason: &str) -> Value {
        let body = json!({ "made_by": "service", "because": reason });
        self.chair.post(&format!("{}/voters", self.path), &body).ok(201)
    }

    pub(crate) fn step(&self, name: &str, body: &Value) -> Value {
        step(&self.chair, &self.path, name, body).ok(200)
    }

    /// Advances the clock and signs the chair in again.
    pub(crate) fn wait(&mut self, server: &'s Server, seconds: u32) {
        server.wait(seconds);
        self.waited += seconds;
        self.chair = server.sign_in(&self.chair.login, PASSWORD);
    }

    pub(crate) fn read_audit(&self) -> Answer {
        self.chair.get(&format!("/api/v1/communities/{}/audit?limit=200", self.community))
    }

    pub(crate) fn state(&self) -> String {
        self.chair.get(&self.path).ok(200)["state"].as_str().unwrap().to_owned()
    }

    /// Waits until the poll is in this state.
    #[track_caller]
    pub(crate) fn comes_to(&self, state: &str) {
        retry(|| {
            let actual = self.state();
            if actual == state {
                Ok(())
            } else {
                Err(format!("the poll is {actual} and not {state}"))
            }
        });
    }

    /// Appoints three trustees with a threshold of two, and returns the secrets of their links.
    pub(crate) fn appoint_trustees(&self) -> Vec<String> {
        let named = json!({ "members": TRUSTEES, "threshold": 2 });
        let made = self.chair.post(&format!("{}/trustees", self.path), &named).ok(201);
        let secret = |link: &Value| {
            link["link"]
                .as_str()
                .unwrap()
                .strip_prefix("https://vote.example.cn/trustee#")
                .unwrap()
                .to_owned()
        };
        made["links"].as_array().unwrap().iter().map(secret).collect()
    }

    pub(crate) fn files(&self, server: &Server, file: &str) -> String {
        let answer = server.get(&format!("/api/v1/public/polls/{}/opening/{file}", self.poll));
        answer.ok(200);
        answer.text
    }

    pub(crate) fn prepares(&self) -> Value {
        self.prepare_with(&json!({}))
    }

    /// Posts the meeting notice and prepares the opening with the given settings.
    pub(crate) fn prepare_with(&self, plan: &Value) -> Value {
        self.post_meeting_notice();
        self.chair.post(&format!("{}/opening", self.path), plan).ok(201)
    }

    /// Freezes the meeting notice and returns its path and content.
    pub(crate) fn notice(&self) -> (String, Value) {
        let (notice, draft) = begun(&self.chair, &self.path, &json!({ "kind": "meeting" }));
        self.chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);
        let frozen = request_freeze(&self.chair, &notice, "\"2\"").ok(200);
        (notice, frozen)
    }

    /// Posts the meeting notice on every board, with photos.
    fn post_meeting_notice(&self) {
        let (notice, _) = self.notice();
        self.post_on_boards(&notice);
    }

    pub(crate) fn post_on_boards(&self, notice: &str) {
        for place in BOARDS {
            seen(&self.chair, notice, &format!("place={}&seen=hangs", escaped(place))).ok(201);
        }
    }
}

pub(crate) fn step(chair: &Person<'_>, poll: &str, step: &str, body: &Value) -> Answer {
    chair
        .request("POST", &format!("{poll}/{step}"))
        .header("If-Match", &chair.get(poll).etag())
        .json(body)
        .send()
}

fn poll_body() -> Value {
    let item = json!({ "type": "matter", "subject": "other_major", "title": "是否修水泵" });
    json!({ "title": "业主大会", "items": [item] })
}

pub(crate) fn edit_poll(poll: &Announced<'_>, paper_only: Option<bool>) -> Answer {
    let mut body = poll_body();
    body["paper_only"] = json!(paper_only);

    poll.chair.put(&poll.path, &poll.chair.get(&poll.path).etag(), &body)
}

/// Returns a paper-only poll whose roll is on display.
pub(crate) fn publish_paper_poll<'s>(server: &'s Server, roll: &str) -> Announced<'s> {
    let (community, chair) = create_community(server);
    let version = import_without_ids(&chair, &community, roll.as_bytes());

    let poll = Announced::draft(chair, community, &poll_body());

    edit_poll(&poll, Some(true)).ok(200);
    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll
}

/// Creates a poll under the national rules and publishes its roll.
pub(crate) fn publish_roll<'s>(server: &'s Server, roll: &str, item: &Value) -> Announced<'s> {
    publish_poll(server, roll, &json!({ "title": "业主大会", "items": [item] }))
}

pub(crate) fn publish_poll<'s>(server: &'s Server, roll: &str, body: &Value) -> Announced<'s> {
    PollBuilder::new(server).place("national").roll(roll).body(body).publish_roll()
}
