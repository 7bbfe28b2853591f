//! Changes that need a second approver.

use serde_json::{Value, json};

use super::terms::{current, file, term_body};
use super::{Community, DAY, SEVEN, TermCommunity};
use crate::support::server::{Answer, PASSWORD, Person, Server, secret};

/// A committee of five, in office since last year. Its director and one member have staff accounts.
pub(crate) struct Working<'s> {
    pub(crate) server: &'s Server,
    pub(crate) community: TermCommunity<'s>,
    pub(crate) operator: Person<'s>,
    pub(crate) director: Person<'s>,
    pub(crate) member: Person<'s>,
    pub(crate) supervisor: Person<'s>,
    /// The id of the roll's version.
    pub(crate) roll: Value,
}

impl<'s> Working<'s> {
    /// Records the term and waits a day, so that it can no longer be corrected. It then has
    /// `days_left` days to run.
    pub(crate) fn new(server: &'s Server, days_left: i64) -> Self {
        let Community { operator, chair: leader, id: community_id, .. } = Community::new(server);
        let supervisor = operator.add_staff(&community_id, "supervisor");
        let roll = leader.import_roll(&community_id, file(&[]).as_bytes())["id"].clone();
        let community =
            TermCommunity::new(server, &leader, &community_id, &SEVEN[..5], &[], days_left + 1);
        let [director, member] =
            ["张三", "李四"].map(|name| server.accept_invitation(&community.invite(&leader, name)));
        community.hand_over(&director).ok(204);
        let mut working = Self { server, community, operator, director, member, supervisor, roll };
        working.wait(1);
        working
    }

    pub(crate) fn wait(&mut self, days: u32) {
        let server = self.server;
        server.wait(days * DAY);
        for person in
            [&mut self.operator, &mut self.director, &mut self.member, &mut self.supervisor]
        {
            *person = server.sign_in(&person.login, PASSWORD);
        }
    }

    pub(crate) fn term(&self) -> Value {
        current(&self.supervisor, &self.community.id)
    }

    pub(crate) fn enter(&self, by: &Person<'_>, starts_in: i64, ends_in: i64) -> Answer {
        enter(self.server, by, &self.community.path, starts_in, ends_in)
    }

    /// Changes one of the current term's settings.
    pub(crate) fn set(&self, by: &Person<'_>, field: &str, value: Value) -> Answer {
        set(by, &self.community.id, field, value)
    }

    /// Confirms or rejects the newest proposal.
    pub(crate) fn decide(&self, by: &Person<'_>, verb: &str) -> Answer {
        decide(by, &self.community.path, verb)
    }

    pub(crate) fn invite_caretaker(&self) -> Answer {
        self.supervisor.post(&format!("{}/invitations", self.community.term), &json!({}))
    }

    pub(crate) fn bring_caretaker(&self) -> Person<'s> {
        self.server
            .accept_invitation(&secret(self.invite_caretaker().ok(201)["link"].as_str().unwrap()))
    }
}

pub(crate) fn enter(
    server: &Server,
    by: &Person<'_>,
    community: &str,
    starts_in: i64,
    ends_in: i64,
) -> Answer {
    let members =
        json!([{ "name": "冯十", "office": "director" }, { "name": "褚林" }, { "name": "钱八" }]);
    let term = term_body(server, starts_in..ends_in, 3, &members);
    by.post(&format!("{community}/terms"), &term)
}

pub(crate) fn set(by: &Person<'_>, community: &str, field: &str, value: Value) -> Answer {
    let term = current(by, community);
    let mut body = json!({
        "starts_on": term["starts_on"],
        "ends_on": term["ends_on"],
        "director": term["members"][0]["id"]
    });
    body[field] = value;
    let path = format!("/api/v1/communities/{community}/terms/{}", term["id"].as_str().unwrap());
    by.put(&path, &format!("\"{}\"", term["version"]), &body)
}

pub(crate) fn proposals(reader: &Person<'_>, community: &str) -> Vec<Value> {
    reader.get(&format!("{community}/term-proposals")).ok(200)["proposals"]
        .as_array()
        .unwrap()
        .clone()
}

pub(crate) fn decide(by: &Person<'_>, community: &str, verb: &str) -> Answer {
    let newest = proposals(by, community).pop().unwrap();
    by.request(
        "POST",
        &format!("{community}/term-proposals/{}/{verb}", newest["id"].as_str().unwrap()),
    )
    .send()
}
