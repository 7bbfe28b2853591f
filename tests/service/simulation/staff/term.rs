//! Seats the committee, hands over to it and records changes of its members.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::simulation::client::{Actor, fragment, items, names, number, text};
use crate::simulation::plan::Occasion;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::{News, Person, address};

impl Run<'_> {
    pub(crate) fn read_term(&self) -> Value {
        self.read_community("/terms")["items"][0].clone()
    }

    pub(super) fn term_path(&self, rest: &str) -> String {
        self.community_path(&format!("/terms/{}{rest}", text(&self.read_term()["id"])))
    }

    pub(crate) fn recognise_all<T: FromIterator<Person>>(&self, list: &Value) -> T {
        names(list).iter().map(|name| self.world.recognise(name).expect("a known name")).collect()
    }

    /// The committee according to the service.
    pub(crate) fn list_sitting(&self) -> BTreeSet<Person> {
        let term = self.read_term();
        let is_sitting = |one: &&Value| one["standing"] == "sitting" && term["has_ended"] == false;

        self.recognise_all(&items(&term["members"]).iter().filter(is_sitting).cloned().collect())
    }

    /// The seats that the service keeps for the winners of a tie.
    pub(crate) fn count_reserved_seats(term: &Value) -> usize {
        let sitting = items(&term["members"]).iter().filter(|one| one["standing"] == "sitting");

        number(&term["seats"])
            .saturating_sub(sitting.count() + number(&term["outlook"]["vacancies"]))
    }

    /// Somebody who was elected twice can have two entries, of which this prefers the current one.
    pub(super) fn find_person(&self, person: Person) -> Option<Value> {
        let term = self.read_term();
        let is_hers = |member: &&Value| self.world.recognise(text(&member["name"])) == Some(person);

        items(&term["members"])
            .iter()
            .filter(is_hers)
            .min_by_key(|one| one["standing"] == "left")
            .cloned()
    }

    fn find_member(&self, is_wanted: impl Fn(&Value) -> bool) -> Option<Value> {
        items(&self.read_term()["members"]).iter().find(|member| is_wanted(member)).cloned()
    }

    pub(super) fn enter_incumbents(&mut self) -> Option<()> {
        let rooms = [105, 106, 107, 108, 109];
        self.world.incumbents = rooms.map(|room| self.world.owner_of(room)).to_vec();

        let name = |room| self.world.name(self.world.owner_of(room));
        let mut members = rooms.map(|room| json!({ "name": name(room), "unit": address(room) }));
        members[0]["office"] = json!("director");
        let body = json!({
            "starts_on": "2025-06-01",
            "ends_on": "2029-05-31",
            "seats": 5,
            "members": members
        });
        self.client.post(Actor::Chair, &self.community_path("/terms"), &body).done()?;

        if self.setting.occasion == Occasion::ByElection {
            self.world.news.push(News::Resignation(self.world.owner_of(108)));
        }
        Some(())
    }

    /// The people whom the result names meet and sign the list of members.
    pub(super) fn upload_members(&mut self) -> Option<()> {
        let winners = self.list_seated(&self.read_public("/result"));
        let path = self.poll_path("/documents/members");
        self.client.request(Actor::Chair, "POST", &path).photo().send().done()?;

        self.entered_mut().signed_list = Some(winners);
        Some(())
    }

    pub(super) fn choose_director(&self) -> Option<()> {
        let is_director = |one: &Value| one["office"] == "director" && one["standing"] == "sitting";
        if self.find_member(is_director).is_some() {
            return None;
        }

        let term = self.read_term();
        let director = self.find_member(|member| member["standing"] == "sitting")?;
        let body = json!({
            "starts_on": term["starts_on"],
            "ends_on": term["ends_on"],
            "director": director["id"]
        });

        let request = self.client.request(Actor::Chair, "PUT", &self.term_path(""));
        request.version(&format!("\"{}\"", term["version"])).json(&body).send().done()?;
        self.approve_term_changes();
        Some(())
    }

    pub(super) fn invite_director(&mut self, task: &Value) -> Option<()> {
        self.require_finality()?;

        let director = self.find_member(|member| member["id"] == task["member"])?;
        let body = json!({ "member": director["id"] });
        let created =
            self.client.post(Actor::Chair, &self.term_path("/invitations"), &body).accepted()?;
        self.join(Actor::Director, fragment(created["link"].as_str()?), director["name"].as_str())
    }

    pub(super) fn hand_over(&mut self) -> Option<()> {
        self.require_finality()?;
        self.before(Step::HandOver)?;

        let director = self.client.login(Actor::Director)?;
        self.client.press(Actor::Chair, &self.term_path("/hand-over")).done()?;
        self.client.forget_last_write();

        self.client.vacate(Actor::Member);
        self.client.vacate(Actor::OtherMember);
        self.client.sign_in(Actor::Chair, &director)
    }

    pub(super) fn record_departure(&self, person: Person, kind: &str) -> Option<()> {
        self.record_event(&self.find_person(person)?["id"], kind)
    }

    pub(super) fn record_event(&self, member: &Value, kind: &str) -> Option<()> {
        let body = json!({ "member": member, "kind": kind });
        self.client.post(Actor::Chair, &self.term_path("/events"), &body).done()?;

        self.approve_term_changes();
        Some(())
    }

    /// Asks a doubted member for their deed.
    pub(super) fn settle_doubted_member(&self, task: &Value) -> Option<()> {
        let member = self.find_member(|member| member["id"] == task["member"])?;
        let person = self.world.recognise(text(&member["name"]))?;
        let Some(&room) = self.world.rooms_of(person).first() else {
            return self.record_departure(person, "sold_flat");
        };

        let path = self.term_path(&format!("/members/{}", text(&member["id"])));
        let body = json!({ "name": self.world.name(person), "unit": address(room) });
        let version = format!("\"{}\"", self.read_term()["version"]);
        let request = self.client.request(Actor::Chair, "PUT", &path);
        request.version(&version).json(&body).send().done()?;

        self.approve_term_changes();
        Some(())
    }

    pub(super) fn reinstate_member(&self, task: &Value) -> Option<()> {
        let path = self.term_path(&format!("/events/{}", text(&task["subject"])));
        self.client.request(Actor::Chair, "DELETE", &path).send().done()?;

        self.approve_term_changes();
        Some(())
    }

    pub(super) fn approve_term_changes(&self) -> Option<()> {
        let listed = self.read_community("/term-proposals");
        let proposal = items(&listed["proposals"]).first()?;
        let path =
            self.community_path(&format!("/term-proposals/{}/confirm", text(&proposal["id"])));

        let approvers = [Actor::Supervisor, Actor::Director, Actor::Operator];
        approvers.into_iter().find_map(|actor| self.client.press(actor, &path).done())
    }
}
