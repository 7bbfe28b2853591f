//! A committee and its term.

use std::ops::Range;

use serde::Serialize;
use serde_json::{Value, json};

use super::rolls::number;
use crate::support::server::{Answer, Person, Server, secret};

pub(crate) const SEVEN: [&str; 7] = ["张三", "李四", "王小明", "赵六", "孙七", "钱八", "陈九"];

/// Returns the date in China `days` days from now.
pub(crate) fn day(server: &Server, days: i64) -> String {
    let then =
        jiff::Timestamp::from_second(server.now().as_second() + 8 * 3600 + days * 86_400).unwrap();
    then.to_string()[..10].to_owned()
}

/// Returns the names of the members with the given standing, in list order.
pub(crate) fn names<'t>(term: &'t Value, standing: &str) -> Vec<&'t str> {
    let members =
        term["members"].as_array().unwrap().iter().filter(|member| member["standing"] == standing);
    members.map(|member| member["name"].as_str().unwrap()).collect()
}

pub(crate) fn current(reader: &Person<'_>, community: &str) -> Value {
    reader.get(&format!("/api/v1/communities/{community}/terms")).ok(200)["items"][0].clone()
}

pub(crate) fn member(term: &Value, name: &str) -> Value {
    term["members"]
        .as_array()
        .unwrap()
        .iter()
        .find(|member| member["name"] == name)
        .unwrap()
        .clone()
}

/// A community whose committee was entered manually.
pub(crate) struct TermCommunity<'s> {
    server: &'s Server,
    pub(crate) id: String,
    pub(crate) path: String,
    /// The term as it was first entered.
    pub(crate) first: Value,
    pub(crate) term: String,
}

impl<'s> TermCommunity<'s> {
    /// The first of `members` is the director. The term ends in `days_left` days.
    pub(crate) fn new(
        server: &'s Server,
        chair: &Person<'_>,
        community: &str,
        members: &[&str],
        alternates: &[&str],
        days_left: i64,
    ) -> Self {
        let entries =
            |names: &[&str]| names.iter().map(|name| json!({ "name": name })).collect::<Value>();
        let mut body = json!({ "starts_on": day(server, -400), "ends_on": day(server, days_left), "seats": members.len(),
            "members": entries(members), "alternates": entries(alternates) });
        body["members"][0]["office"] = json!("director");
        let path = format!("/api/v1/communities/{community}");
        let first = chair.post(&format!("{path}/terms"), &body).ok(201);
        let term = format!("{path}/terms/{}", first["id"].as_str().unwrap());
        Self { server, id: community.to_owned(), path, first, term }
    }

    pub(crate) fn member_id(&self, name: &str) -> Value {
        member(&self.first, name)["id"].clone()
    }

    pub(crate) fn invite(&self, by: &Person<'_>, name: &str) -> String {
        let made = by
            .post(&format!("{}/invitations", self.term), &json!({ "member": self.member_id(name) }))
            .ok(201);
        secret(made["link"].as_str().unwrap())
    }

    pub(crate) fn record(&self, by: &Person<'_>, kind: &str, name: &str) -> Answer {
        by.post(
            &format!("{}/events", self.term),
            &json!({ "kind": kind, "member": self.member_id(name) }),
        )
    }

    pub(crate) fn hand_over(&self, by: &Person<'_>) -> Answer {
        by.request("POST", &format!("{}/hand-over", self.term)).send()
    }

    pub(crate) fn begin(&self, by: &Person<'_>, body: &Value) -> Answer {
        by.post(&format!("{}/polls", self.term), body)
    }

    pub(crate) fn has_access(&self, person: &Person<'_>) -> bool {
        person.get(&self.path).status == 200
    }

    pub(crate) fn correct_owner(&self, by: &Person<'_>, room: &str, owner: &Value) {
        let units = by.get(&format!("{}/roll/units", self.path)).ok(200);
        let unit = units["items"]
            .as_array()
            .unwrap()
            .iter()
            .find(|unit| unit.to_string().contains(&format!("\"{room}\"")))
            .unwrap();
        let path = format!("{}/roll/units/{}/correct", self.path, unit["id"].as_str().unwrap());
        by.post(&path, &json!({ "owners": [owner], "reason": "核对产权证" })).ok(200);
    }

    pub(crate) fn public(&self, rest: &str) -> String {
        let answer = self.server.get(&format!("/api/v1/public/communities/{}/{rest}", self.id));
        answer.ok(200).to_string()
    }
}

/// Builds a roll with the seven members in flats 101 to 107, then two alternates and a second flat
/// for 李四. `replaced` assigns other owners to some rooms.
pub(crate) fn file(replaced: &[(u32, &str)]) -> String {
    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码\n");
    for (room, name) in (101..).zip(SEVEN.into_iter().chain(["冯十", "褚林", "李四"])) {
        let (name, person) = match replaced.iter().find(|(other, _)| *other == room) {
            Some((_, buyer)) => (*buyer, room + 100),
            None => (name, if room == 110 { 102 } else { room }),
        };
        file.push_str(&format!("1,1,{room},80.00,{name},{}\n", number(person)));
    }
    file
}

/// Builds the request that enters a term. `days` counts from today.
pub(crate) fn term_body(
    server: &Server,
    days: Range<i64>,
    seats: u16,
    members: &impl Serialize,
) -> Value {
    let [starts_on, ends_on] = [days.start, days.end].map(|days| day(server, days));
    json!({ "starts_on": starts_on, "ends_on": ends_on, "seats": seats, "members": members })
}

/// Corrects the member at this path, who is in the latest term.
pub(crate) fn update_member(person: &Person<'_>, member: &str, body: &Value) -> Answer {
    let (terms, _) = member.split_once("/terms/").unwrap();
    let version = person.get(&format!("{terms}/terms")).ok(200)["items"][0]["version"].take();
    person.put(member, &format!("\"{version}\""), body)
}
