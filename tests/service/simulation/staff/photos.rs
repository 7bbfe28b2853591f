//! Reviews the photos with which owners register.

use serde_json::{Value, json};

use crate::simulation::client::{Actor, items, text};
use crate::simulation::ledger::Photo;
use crate::simulation::run::Run;

const REVIEWERS: [Actor; 4] = [Actor::Member, Actor::OtherMember, Actor::Supervisor, Actor::Chair];

impl Run<'_> {
    /// Decides on the oldest photo that the queue offers to anybody.
    pub(crate) fn review_photo(&self) -> Option<()> {
        let mut present = REVIEWERS.into_iter().filter(|one| self.client.account(*one).is_some());

        present.find_map(|reviewer| {
            let queue = self.client.get(reviewer, &self.community_path("/claim-queue")).body;
            items(&queue["in_review"]["items"]).iter().find_map(|one| self.decide_on(reviewer, one))
        })
    }

    fn decide_on(&self, reviewer: Actor, entry: &Value) -> Option<()> {
        let photo = self.ledger.find_registration(&entry["claim"])?.photo?;
        let path = self.community_path(&format!("/claims/{}", text(&entry["claim"]["id"])));
        let seen = self.client.press(reviewer, &format!("{path}/look"));
        let file = seen.body["enrolment"]["photo"]["id"].as_str()?;
        self.client.get(reviewer, &format!("{path}/files/{file}")).done()?;

        let (verdict, body) = match photo {
            Photo::Blurred => ("reject", json!({ "reason": "unreadable" })),
            Photo::Doctored => ("reject", json!({ "reason": "not_proven" })),
            Photo::Convincing if entry["is_listed"] == true => ("confirm", json!({})),
            Photo::Convincing => ("reject", json!({ "reason": "other_holder" })),
        };
        let request = self.client.request(reviewer, "POST", &format!("{path}/{verdict}"));
        request.version(&seen.etag).json(&body).send().done()
    }
}
