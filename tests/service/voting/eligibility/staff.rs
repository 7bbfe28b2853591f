//! Staff actions for the eligibility tests. All flats are in building 6, stairwell 2.

use std::collections::BTreeMap;

use crate::builders::nominations::{field_values, form};
use crate::builders::{Nominee, claims, import_without_ids};
use crate::prelude::*;

fn address(room: &str) -> Value {
    json!({ "building": "6", "stair": "2", "room": room })
}

impl<'s> Election<'s> {
    fn community_path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.community)
    }

    pub(super) fn import(&self, roll: &str) {
        import_without_ids(&self.chair, &self.community, roll.as_bytes());
    }

    pub(super) fn set_owner(&self, room: &str, name: &str, id_number: Option<&str>) {
        let path = self.community_path("roll/units");
        let page = self.chair.get(&path).ok(200);
        let mut units = page["items"].as_array().unwrap().iter();
        let unit = units.find(|unit| unit.to_string().contains(&format!("\"{room}\""))).unwrap();

        let body =
            json!({ "owners": [{ "name": name, "id_number": id_number }], "reason": "核对产权证" });
        self.chair.post(&format!("{path}/{}/correct", unit["id"].as_str().unwrap()), &body).ok(200);
    }

    pub(super) fn register_buyer(&self, room: &str, name: &str, id_number: &str) {
        let claim = claims::of(&format!("6栋2单元{room}"), name, "19900010099");
        claims::submit(self.server, &self.community, &claim);

        let path = self.community_path("claims");
        let id = field_values(&self.chair.get(&path).ok(200)["items"], "id").pop().unwrap();
        let details = self.chair.request("POST", &format!("{path}/{id}/look")).send();
        let body = json!({
            "base": details.ok(200)["base"],
            "becomes": "replaces",
            "id_number": id_number,
            "answer": "已登记。"
        });
        let request = self.chair.request("POST", &format!("{path}/{id}/confirm"));
        request.header("If-Match", &details.etag()).json(&body).send().ok(200);
    }

    /// Answers all open questions about namesakes. `owner_of` identifies a room's true owner.
    pub(super) fn answer_namesakes(&self, owner_of: impl Fn(&str) -> usize) {
        let path = self.community_path("roll/namesakes");
        let page = self.chair.request("POST", &format!("{path}/look")).send().ok(200);

        let answer = |question: &Value| {
            let mut people: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
            for (position, entry) in question["owners"].as_array().unwrap().iter().enumerate() {
                let room = entry["units"][0]["room"].as_str().unwrap();
                people.entry(owner_of(room)).or_default().push(position);
            }

            let id = &question["id"];
            let groups: Vec<_> = people.values().filter(|group| group.len() > 1).collect();
            if people.len() == 1 {
                json!({ "question": id, "verdict": "same" })
            } else if groups.is_empty() {
                json!({ "question": id, "verdict": "different" })
            } else {
                json!({ "question": id, "verdict": "partly", "groups": groups })
            }
        };
        let questions = page["items"].as_array().unwrap().iter();
        let answers: Vec<Value> =
            questions.filter(|question| question["is_answered"] == false).map(answer).collect();

        if !answers.is_empty() {
            let body = json!({ "base": page["base"], "answers": answers });
            self.chair.post(&format!("{path}/answers"), &body).ok(200);
        }
    }

    pub(super) fn enter_form(&self, room: &str, name: &str) -> Answer {
        let origin = json!({ "type": "self_nominated" });
        let body = json!({ "origin": origin, "unit": address(room), "name": name, "form": form() });
        self.members[0].post(&format!("{}/nominations", self.path()), &body)
    }

    pub(super) fn identify_and_accept(&self, nominee: &Nominee) {
        self.does(&self.members[1], nominee, "identify", &json!({})).ok(200);
        self.accept(nominee);
    }

    pub(super) fn remove(&self, nominee: &Nominee, cause: &str) -> Answer {
        self.does(&self.chair, nominee, "remove", &json!({ "cause": cause }))
    }

    pub(super) fn match_to_roll(&self, nominee: &Nominee, room: &str, name: &str) -> Answer {
        self.does(&self.chair, nominee, "match", &json!({ "unit": address(room), "name": name }))
    }

    pub(super) fn open_voting(self) -> Open<'s> {
        let path = self.path();
        let Self { server, chair, community, poll, .. } = self;
        Open::of(server, Announced { chair, community, poll, path, waited: 0 })
    }
}
