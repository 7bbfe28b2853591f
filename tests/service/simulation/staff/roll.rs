//! Keeps the roll in step with the title deeds.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::simulation::client::{Actor, items, text};
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::{News, Person, Room, address, room_at};

impl Run<'_> {
    pub(crate) fn import_company_file(&self) -> Option<()> {
        let file = self.world.write_company_file(self.setting.has_sms());
        let imports = self.community_path("/roll/imports");
        let upload = self.client.request(Actor::Chair, "POST", &imports);
        let created = upload.raw("application/octet-stream", file.as_bytes()).send().accepted()?;

        let import = format!("{imports}/{}", text(&created["id"]));
        let post = |rest: &str, body: Value| {
            let request = self.client.request(Actor::Chair, "POST", &format!("{import}{rest}"));
            request.version_of(&import).json(&body).send().done()
        };

        let listed = self.client.get(Actor::Chair, &format!("{import}/causes")).body;
        for cause in items(&listed["causes"]) {
            let action = json!({ "action": "confirm", "code": cause["code"] });
            post("/causes/decisions", json!({ "cause": cause["id"], "actions": [action] }))?;
        }

        post("/take", json!({}))
    }

    pub(crate) fn find_unit(&self, room: Room) -> Option<Value> {
        let units = self.read_community("/roll/units");

        items(&units["items"]).iter().find(|unit| room_at(unit) == room).cloned()
    }

    pub(crate) fn enter_deed(&self, room: Room) -> Option<()> {
        self.enter_owners(room, &self.world.flats[&room].list_owners())
    }

    pub(crate) fn enter_owners(&self, room: Room, people: &[Person]) -> Option<()> {
        let mut owners: Vec<Value> =
            people.iter().map(|person| json!({ "name": self.world.name(*person) })).collect();
        if self.setting.has_sms() {
            for (owner, person) in owners.iter_mut().zip(people) {
                owner["id_number"] = json!(person.id_number());
            }
            owners[0]["phone"] = json!(people[0].phone());
        }

        let unit = self.find_unit(room)?;
        let path = self.community_path(&format!("/roll/units/{}/correct", text(&unit["id"])));
        let mut body = json!({ "owners": owners, "reason": "核对产权证" });
        let reply = self.client.post(Actor::Chair, &path, &body);

        // The owner's other flats still have the old spelling.
        if reply.code() == "roll_contradicts" {
            body["owners"][0]["id_number"].take();
            return self.client.post(Actor::Chair, &path, &body).done();
        }
        reply.done()
    }

    pub(super) fn submit_registration(&self, room: Room) -> Option<()> {
        let owner = self.world.owner_of(room);
        let body = json!({
            "unit": address(room),
            "name": self.world.name(owner),
            "phone": owner.phone(),
            "basis": "certificate"
        });
        let path = format!("/api/v1/public/communities/{}/claims", self.community);
        let claim = self.client.post(Actor::Visitor, &path, &body).accepted()?;

        let path = format!("/api/v1/public/claims/{}/files", text(&claim["number"]));
        let upload = self.client.request(Actor::Visitor, "POST", &path);
        upload.header("Yepiao-Secret", text(&claim["secret"])).photo().send().done()
    }

    pub(super) fn confirm_registration(&mut self) -> Option<()> {
        let claims = self.read_community("/claims?state=open");
        let is_new_owner = |claim: &&Value| {
            self.world.news.contains(&News::Registration(room_at(&claim["unit"])))
                && self.ledger.find_registration(claim).is_none()
        };
        let claim = items(&claims["items"]).iter().find(is_new_owner)?;
        self.before(Step::ConfirmClaim)?;

        let room = room_at(&claim["unit"]);
        let flat = &self.world.flats[&room];
        let path = self.community_path(&format!("/claims/{}", text(&claim["id"])));
        let seen = self.client.press(Actor::Chair, &format!("{path}/look"));

        let mut body =
            json!({ "base": seen.body["base"], "becomes": "replaces", "answer": "已登记。" });
        if self.setting.has_sms() {
            body["id_number"] = json!(flat.owner.id_number());
        }
        if items(&seen.body["on_roll"]).is_empty() {
            body["becomes"] = json!("new_unit");
            body["unit"] = json!({
                "area_centi_m2": flat.area,
                "area_basis": "register",
                "use": "residential"
            });
        }

        let request = self.client.request(Actor::Chair, "POST", &format!("{path}/confirm"));
        request.version(&seen.etag).json(&body).send().done()?;

        let approval = json!({ "verdict": "approve" });
        let review = self.client.press(Actor::Member, &format!("{path}/look")).body;
        if review["second_review"]["state"] == "waiting" {
            self.client.post(Actor::Member, &format!("{path}/second-review"), &approval);
        }
        Some(())
    }

    /// A second person approves a change only if the deed bears it out.
    pub(super) fn approve_new_owner(&self) -> Option<()> {
        let listed = self.client.press(Actor::Member, &self.poll_path("/owner-changes/look")).body;
        let change = items(&listed["changes"]).iter().find(|change| {
            let owner = self.world.name(self.world.owner_of(room_at(&change["unit"])));
            change["review"]["state"] == "waiting" && change["review"]["added"] == json!([owner])
        })?;

        let body = json!({ "change": change["id"], "verdict": "approve" });
        self.post(Actor::Member, "/owner-changes/review", &body).done()
    }

    pub(super) fn answer_namesakes(&self) -> Option<()> {
        let path = self.community_path("/roll/namesakes");
        let page = self.client.press(Actor::Chair, &format!("{path}/look")).accepted()?;
        let open = items(&page["items"]).iter().filter(|question| question["is_answered"] == false);
        let answers: Vec<Value> = open.map(|question| self.compare_deeds(question)).collect();
        if answers.is_empty() {
            return None;
        }

        let body = json!({ "base": page["base"], "answers": answers });
        self.client.post(Actor::Chair, &format!("{path}/answers"), &body).done()
    }

    fn compare_deeds(&self, question: &Value) -> Value {
        let mut entries: BTreeMap<Person, Vec<usize>> = BTreeMap::new();
        for (position, entry) in items(&question["owners"]).iter().enumerate() {
            let owner = self.world.owner_of(room_at(&entry["units"][0]));
            entries.entry(owner).or_default().push(position);
        }

        let groups: Vec<_> = entries.values().filter(|group| group.len() > 1).collect();
        match (entries.len(), groups.len()) {
            (1, _) => json!({ "question": question["id"], "verdict": "same" }),
            (_, 0) => json!({ "question": question["id"], "verdict": "different" }),
            _ => json!({ "question": question["id"], "verdict": "partly", "groups": groups }),
        }
    }

    pub(super) fn publish_roll(&mut self) -> Option<()> {
        self.before(Step::PublishRoll)?;
        self.answer_namesakes();

        let versions = self.read_community("/roll/versions");
        let newest = text(&versions["items"][0]["id"]);
        self.conduct("/publish-roll", &json!({ "roll_version": newest })).done()?;

        self.entered_mut().roll = newest.to_owned();
        self.ledger.has_new_file = false;
        self.round_mut().roll_published_at = Some(self.world.now);
        Some(())
    }
}
