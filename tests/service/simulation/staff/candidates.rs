//! Takes nominations, reviews them and publishes the candidates.

use serde_json::{Value, json};

use crate::builders::nominations::form;
use crate::simulation::client::{Actor, items, text};
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::{News, Person, address};

impl Run<'_> {
    pub(super) fn open_nomination(&mut self) -> Option<()> {
        self.before(Step::OpenNomination)?;
        self.conduct("/open-nomination", &json!({})).done()?;

        self.check_roll_display();
        Some(())
    }

    /// Goes back a step, or cancels a re-vote, after every candidate has dropped out.
    pub(super) fn give_up_empty_list(&mut self) -> Option<()> {
        let poll = self.read_public("");
        let reason = "没有候选人了";

        if poll["revote_of"].is_string() {
            self.entered_mut().is_abandoned = true;
            self.conduct("/cancel", &json!({ "reason": reason })).done()
        } else if poll["state"] == "candidates_published" {
            self.conduct("/go-back", &json!({ "to": "nominating", "reason": reason })).done()
        } else {
            None
        }
    }

    fn list_nominations(&self) -> Vec<Value> {
        items(&self.read(Actor::Chair, "/nominations?names=true")["items"]).to_vec()
    }

    pub(crate) fn find_nomination(&self, person: Person) -> Option<Value> {
        let mut nominations = self.list_nominations().into_iter();

        nominations.find(|one| self.world.recognise(text(&one["name"])) == Some(person))
    }

    /// Enough owners stand for the seats and the alternates, and always more than there are seats.
    pub(super) fn enter_nominations(&mut self) -> Option<()> {
        let poll = self.read_public("");
        if poll["state"] != "nominating" || poll["revote_of"].is_string() {
            return None;
        }

        let seats = usize::try_from(poll["items"][0]["seats"].as_u64()?).unwrap();
        if !self.round().nominees.iter().any(|person| self.world.can_serve(*person)) {
            let sitting = self.list_sitting();
            let volunteers = self.world.list_volunteers().filter(|one| !sitting.contains(one));
            let surplus = self.setting.count_alternates().max(1);
            self.round_mut().nominees = volunteers.take(seats + surplus).collect();
        }

        let nominees = self.round().nominees.clone();
        let entered = nominees.into_iter().filter_map(|person| self.enter_nomination(person));
        (entered.count() > 0).then_some(())
    }

    fn enter_nomination(&mut self, person: Person) -> Option<()> {
        if self.entered().nominated.contains(&person) || !self.world.can_serve(person) {
            return None;
        }

        let body = json!({
            "origin": { "type": "self_nominated" },
            "unit": address(self.world.rooms_of(person)[0]),
            "name": self.world.name(person),
            "form": form()
        });
        self.post(Actor::Chair, "/nominations", &body).done()?;
        self.entered_mut().nominated.insert(person);
        Some(())
    }

    pub(crate) fn act_on_nomination(
        &self,
        actor: Actor,
        id: &Value,
        action: &str,
        body: &Value,
    ) -> Option<()> {
        let path = self.poll_path(&format!("/nominations/{}", text(id)));
        let seen = self.client.press(actor, &format!("{path}/look"));

        let request = self.client.request(actor, "POST", &format!("{path}/{action}"));
        request.version(&seen.etag).json(body).send().done()
    }

    pub(super) fn review_nominations(&mut self) -> Option<()> {
        let verdict = json!({ "verdict": "accept", "saw_document": true });
        let mut outcome = None;
        // A stand-in who arrives during the nominations has no members yet.
        if self.client.account(Actor::Member).is_none() {
            self.complete_team();
        }

        for (step, reviewer) in
            [(Step::Review, Actor::Member), (Step::SecondReview, Actor::OtherMember)]
        {
            self.before(step)?;

            for waiting in
                self.list_nominations().iter().filter(|one| one["standing"] == "in_review")
            {
                let reviewed =
                    self.act_on_nomination(reviewer, &waiting["id"], "reviews", &verdict);
                outcome = outcome.or(reviewed);
            }
        }
        outcome
    }

    /// Asks each doubted candidate for their deed.
    pub(super) fn settle_doubted_candidate(&mut self) -> Option<()> {
        self.list_nominations().iter().find_map(|nomination| {
            let path = self.poll_path(&format!("/nominations/{}/look", text(&nomination["id"])));
            let seen = self.client.press(Actor::Chair, &path).body;
            let doubt = seen["doubt"].as_str()?;

            let person = self.world.recognise(text(&nomination["name"]))?;
            let id = &nomination["id"];

            if let Some(room) = self.world.rooms_of(person).first().filter(|_| doubt != "sitting") {
                let body = json!({ "unit": address(*room), "name": self.world.name(person) });
                // If the match is refused, the service says to correct the roll first.
                self.act_on_nomination(Actor::Chair, id, "match", &body)
                    .or_else(|| self.enter_deed(*room))
            } else if self.round().announced_at.is_some() {
                self.strike(person, "ineligible")
            } else {
                self.act_on_nomination(Actor::Chair, id, "remove", &json!({ "cause": doubt }))
            }
        })
    }

    pub(super) fn record_withdrawal(&self, person: Person) -> Option<()> {
        if self.round().announced_at.is_some() {
            return self.strike(person, "withdrew");
        }

        let nomination = self.find_nomination(person)?;
        self.act_on_nomination(Actor::Chair, &nomination["id"], "withdraw", &json!({}))
    }

    fn strike(&self, person: Person, cause: &str) -> Option<()> {
        let poll = self.read_public("");
        let mut candidates = items(&poll["items"][0]["candidates"]).iter().enumerate();
        let (position, candidate) =
            candidates.find(|(_, one)| self.world.recognise(text(&one["name"])) == Some(person))?;

        let body = json!({ "name": candidate["name"], "cause": cause, "reason": "已经当面核实" });
        self.post(Actor::Chair, &format!("/candidates/{position}/strike"), &body).done()
    }

    /// A repeat copies the nominations, and its task says to ask who is still willing to stand.
    fn ask_carried_nominees(&self) {
        for nomination in self.list_nominations() {
            let person = self.world.recognise(text(&nomination["name"]));
            if person.is_some_and(|one| self.world.news.contains(&News::Resignation(one))) {
                self.act_on_nomination(Actor::Chair, &nomination["id"], "withdraw", &json!({}));
            }
        }
    }

    pub(super) fn publish_candidates(&mut self) -> Option<()> {
        self.before(Step::PublishCandidates)?;
        if self.focus > 0 {
            self.ask_carried_nominees();
        }

        let reply = self.conduct("/publish-candidates", &json!({ "rule": "strokes" }));
        if reply.code() == "nominations_undecided" {
            return self.review_nominations();
        }
        reply.done()
    }
}
