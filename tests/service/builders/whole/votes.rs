//! Helpers for each method of electronic voting in the end-to-end tests.

use serde_json::{Value, json};
use yepiao::crypto::seed::Seed;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::json::to_canonical;

use super::community::Owner;
use crate::builders::nominations::codes;
use crate::builders::sms_slips::{
    asks, extract_serial, release_credential, start_released_session,
};
use crate::builders::{Open, Voter, received_messages, rng, send_sms_slip};
use crate::support::server::{Answer, Person, Server};
use crate::support::wait::wait_for_some;

/// An open poll with its candidates and printed slips.
pub(crate) struct Voting<'s> {
    pub(crate) open: Open<'s>,
    /// The candidates' names, in ballot order.
    pub(crate) candidates: Vec<String>,
    slips: Vec<Value>,
}

/// A voter's intended choices.
#[derive(Clone, Copy)]
pub(crate) struct Choice<'c> {
    /// The names of the chosen candidates.
    pub(crate) elects: &'c [&'c str],
    /// Whether the voter supports hiring the property company.
    pub(crate) favours: bool,
}

/// Waits for a new message from either instance. `before` gives their earlier message counts.
#[track_caller]
fn wait_for_message(
    instances: [&Server; 2],
    before: [usize; 2],
    read_messages: impl Fn(&Server) -> Vec<String>,
) -> String {
    wait_for_some("a message", || {
        instances
            .into_iter()
            .zip(before)
            .find_map(|(instance, before)| read_messages(instance).get(before).cloned())
    })
}

impl<'s> Voting<'s> {
    pub(crate) fn new(open: Open<'s>, candidates: Vec<String>) -> Self {
        let printed =
            open.poll.chair.post(&format!("{}/slips/print", open.poll.path), &json!({})).ok(200);
        let slips = printed["slips"].as_array().unwrap().clone();
        Self { open, candidates, slips }
    }

    /// Finds an owner's slip by their first flat.
    #[track_caller]
    pub(crate) fn slip(&self, owner: &Owner) -> &Value {
        let place = format!("{}-1-{}", owner.building, owner.room);
        let is_owners = |slip: &&Value| slip["room"] == place.as_str();
        self.slips
            .iter()
            .find(is_owners)
            .unwrap_or_else(|| panic!("no slip: {owner:?} {:?}", self.slips))
    }

    #[track_caller]
    pub(crate) fn voter(&self, owner: &Owner) -> &Voter {
        let number = self.slip(owner)["number"].as_i64().unwrap();
        self.open.voters.iter().find(|voter| voter.number == number).unwrap()
    }

    /// Replaces a lost slip and updates the voter's serial.
    pub(crate) fn replace_slip(&mut self, owner: &Owner) {
        let number = self.slip(owner)["number"].clone();
        let path = &self.open.poll.path;
        self.open
            .poll
            .chair
            .post(&format!("{path}/voters/{number}/slip"), &json!({ "because": "lost" }))
            .ok(204);
        self.open.begin(self.voter(owner)).problem(410, "slip_void");

        let printed = self
            .open
            .poll
            .chair
            .post(&format!("{path}/slips/print"), &json!({ "number": number }))
            .ok(200);
        let serial = printed["slips"][0]["serial"].as_str().unwrap().to_owned();
        let voter =
            self.open.voters.iter_mut().find(|voter| json!(voter.number) == number).unwrap();
        assert_ne!(voter.serial, serial);
        voter.serial = serial;
    }

    pub(crate) fn ballot(&self, owner: &Owner, choice: Choice<'_>, seed: u8) -> String {
        let elects: Vec<bool> =
            self.candidates.iter().map(|name| choice.elects.contains(&name.as_str())).collect();
        assert_eq!(elects.iter().filter(|chosen| **chosen).count(), choice.elects.len());

        // Without candidates, the proposal is the only question.
        let mut selections =
            if elects.is_empty() { Vec::new() } else { vec![Selection::Answers(elects)] };
        if self.open.election.parameters().questions.len() > selections.len() {
            selections.push(Selection::Answers(vec![choice.favours, !choice.favours, false]));
        }

        let voter = self.voter(owner);
        let point = voter.credential.decode().unwrap();
        let sealed = Sealer::new(&self.open.election)
            .seal(&point, &selections, Seed::new([seed; 32]))
            .unwrap();
        String::from_utf8(to_canonical(&sealed.sign(&voter.secret, &mut rng()).unwrap()).unwrap())
            .unwrap()
    }

    /// Casts a ballot on the given instance and checks its receipt against the log.
    #[track_caller]
    pub(crate) fn cast_and_verify(
        &self,
        server: &Server,
        token: &str,
        owner: &Owner,
        choice: Choice<'_>,
    ) {
        let ballot = self.ballot(owner, choice, 1);
        let receipt =
            self.open.cast_at(server, token, &ballot, Some(&self.open.hints(&ballot))).ok(201);
        self.open.keeps(&self.open.promise(&receipt));
    }

    /// Gets a casting token by having a witness check the owner's ID.
    #[track_caller]
    pub(crate) fn token_by_witness(&self, witness: &Person<'_>, owner: &Owner) -> String {
        self.open.token(witness, self.voter(owner))
    }

    /// Gets a casting token with an SMS code, which either instance may send.
    #[track_caller]
    pub(crate) fn token_by_sms_code(&self, beside: &Server, owner: &Owner) -> String {
        let server = self.open.server;
        let page = self.open.page(self.voter(owner));
        let before = [server, beside].map(|instance| codes(instance, owner.phone).len());
        let sent = server
            .post(&self.open.path("cast-sessions/code"), &json!({ "session": page.session }))
            .ok(201);
        assert!(sent["phone"].as_str().unwrap().contains("****"), "{sent}");
        let code =
            wait_for_message([server, beside], before, |instance| codes(instance, owner.phone));

        let enter_code = |code: &str| {
            let factor = json!({
                "session": page.session,
                "level": "sms",
                "challenge": sent["challenge"],
                "typed": code
            });
            server.post(&self.open.path("cast-sessions/confirm"), &factor)
        };
        enter_code(if code == "000000" { "000001" } else { "000000" }).problem(422, "code_wrong");
        let token = enter_code(&code).ok(200);
        assert_eq!(token["level"], "sms");
        token["access_token"].as_str().unwrap().to_owned()
    }

    /// Gets a casting token with an SMS slip, a code and the last four characters of the ID number.
    #[track_caller]
    pub(crate) fn token_by_sms_slip(
        &mut self,
        beside: &Server,
        owner: &Owner,
        id_number: &str,
    ) -> String {
        let server = self.open.server;
        let phone = owner.phone;
        let slips = |instance: &Server| received_messages(instance, phone, "slip_with_link");
        let before = [server, beside].map(|instance| slips(instance).len());
        send_sms_slip(&self.open.poll.chair, &self.open.poll.path, self.voter(owner).number)
            .ok(202);
        let serial = extract_serial(&wait_for_message([server, beside], before, slips));

        let before = [server, beside].map(|instance| codes(instance, phone).len());
        let sent = asks(beside, &serial).ok(201);
        let code = wait_for_message([server, beside], before, |instance| codes(instance, phone));
        let challenge = sent["challenge"].as_str().unwrap();
        let four = &id_number[14..];
        let released = release_credential(server, &serial, challenge, &code, four).ok(200);

        let number = self.voter(owner).number;
        let link = format!("#{}.{serial}", released["credential"].as_str().unwrap());
        let remote_voter = Voter::with(&link, number, &self.open.poll.poll);
        assert_eq!(remote_voter.credential, self.voter(owner).credential);
        let page = start_released_session(&self.open, &remote_voter, &released["release"]);
        let token = self.open.renew(&remote_voter, &page).ok(200);
        assert_eq!(token["level"], "sms");
        *self.open.voters.iter_mut().find(|voter| voter.number == number).unwrap() = remote_voter;
        token["access_token"].as_str().unwrap().to_owned()
    }

    /// Extends voting as the chair, using the current ETag.
    pub(crate) fn extend_until(&self, until: &str) -> Answer {
        let etag = self.open.poll.chair.get(&self.open.poll.path).etag();
        let request =
            self.open.poll.chair.request("POST", &format!("{}/extend", self.open.poll.path));
        request.header("If-Match", &etag).json(&json!({ "until": until })).send()
    }
}
