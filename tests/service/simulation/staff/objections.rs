//! Takes objections and answers them truthfully.

use serde_json::json;

use crate::simulation::client::{Actor, Stage, items};
use crate::simulation::disturbances::Quirk;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::{BYSTANDER, Grievance};

impl Run<'_> {
    pub(crate) fn raise_objection(&mut self, grievance: Grievance) -> Option<()> {
        let has_watched =
            self.quirks.contains(&Quirk::Watchful) && self.read_stage() == Stage::Counted;
        let has_result = has_watched || self.round().result_published_at.is_some();
        let (about, room) = match grievance {
            Grievance::Groundless if !has_result => ("roll", BYSTANDER),
            _ if !has_result => return None,
            Grievance::Groundless | Grievance::Miscount => ("result", BYSTANDER),
            Grievance::Ballot(room) => ("ballot", room),
        };

        let body = json!({
            "about": about,
            "name": self.world.name(self.world.owner_of(room)),
            "room": format!("1-1-{room}"),
            "contact": "0431-00000001",
            "text": format!("请核对（第 {} 次）", self.entered().objections.len() + 1)
        });
        let taken =
            self.client.post(Actor::Visitor, &self.public_path("/objections"), &body).accepted()?;

        self.entered_mut().objections.insert(taken["number"].as_u64()?, grievance);
        Some(())
    }

    pub(super) fn answer_objection(&mut self) -> Option<()> {
        let listed = self.read(Actor::Chair, "/objections");
        let objection = items(&listed["items"])
            .iter()
            .find(|one| one["answer"].is_null() && one["withdrawn_at"].is_null())?;
        self.before(Step::AnswerObjection)?;

        let number = objection["number"].as_u64()?;
        let mut body =
            json!({ "decision": "upheld", "summary": "业主要求核对", "answer": "已经核对" });
        match self.entered().objections.get(&number) {
            Some(Grievance::Miscount) if self.entered().is_miscounted => {
                body["miscount"] = json!(true);
            }
            Some(Grievance::Ballot(_)) => {}
            // The service itself objects on behalf of an owner who registers too late.
            None if !self.round().omitted.is_empty() => {}
            _ => body["decision"] = json!("rejected"),
        }

        let path = self.poll_path(&format!("/objections/{number}/answer"));
        let request = self.client.request(Actor::Chair, "PUT", &path);
        request.version(&format!("\"{}\"", objection["version"])).json(&body).send().done()
    }
}
