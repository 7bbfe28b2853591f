//! Does what the voting page does on an owner's phone.

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::{Value, json};
use yepiao::crypto::group::{Point, Scalar};
use yepiao::crypto::seed::Seed;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::credential::PrivateCredential;
use yepiao::election::json::to_canonical;
use yepiao::election::parameters::Election;
use yepiao::election::possession::Possession;
use zeroize::Zeroizing;

use super::client::{Actor, fragment, text};
use super::machine::PUBLIC_URL;
use super::run::Run;
use super::world::round::Marks;
use super::world::{Room, address};

struct Phone<'r> {
    run: &'r Run<'r>,
    election: Election,
    secret: Zeroizing<Scalar>,
    serial: &'r str,
    rng: ChaCha20Rng,
}

impl<'r> Phone<'r> {
    fn scan_slip(run: &'r Run<'r>, room: Room) -> Option<Self> {
        Self::open_link(run, run.round().slips.get(&room)?)
    }

    fn open_link(run: &'r Run<'r>, link: &'r str) -> Option<Self> {
        let (credential, serial) = fragment(link).split_once('.')?;
        let file = run.client.get(Actor::Visitor, &run.public_path("/opening/election.json"));

        Some(Self {
            run,
            election: Election::parse(&file.bytes).ok()?,
            secret: PrivateCredential::parse(credential).unwrap().secret(&run.entered().id),
            serial,
            rng: run.new_rng(),
        })
    }

    fn post(&self, rest: &str, body: &Value) -> Option<Value> {
        self.run.client.post(Actor::Visitor, &self.run.public_path(rest), body).accepted()
    }

    /// Sends a request with a fresh proof that the phone has the credential.
    fn post_with_proof(&mut self, rest: &str, mut body: Value) -> Option<Value> {
        let run = self.run;
        let challenge =
            run.client.press(Actor::Visitor, &run.public_path("/challenges")).accepted()?;
        let credential = Point::generator_times(&self.secret).encode();
        let possession = Possession {
            weborigin: PUBLIC_URL,
            phi: self.election.phi(),
            credential: &credential,
            nonce: text(&challenge["nonce"]),
        };
        let proof = possession.prove(&self.secret, &Zeroizing::new(Scalar::random(&mut self.rng)));

        body["credential"] = json!(credential.to_string());
        body["nonce"] = challenge["nonce"].clone();
        body["proof"]["challenge"] = json!(proof.challenge.to_string());
        body["proof"]["response"] = json!(proof.response.to_string());
        self.post(rest, &body)
    }

    fn identify_by_code(&self, page: &Value, number: &str) -> Option<Value> {
        self.post("/cast-sessions/code", &json!({ "session": page["session"] }))?;
        let code = self.run.client.last_code(number)?;

        let body = json!({ "session": page["session"], "level": "sms", "typed": code });
        self.post("/cast-sessions/confirm", &body)
    }

    fn identify_in_person(&mut self, page: &Value, witnesses: &[Actor]) -> Option<Value> {
        let body = json!({ "serial": self.serial, "pairing": page["pairing"] });
        self.run.post_as_any(witnesses, "/attestations", &body)?;

        self.post_with_proof("/cast-sessions/token", json!({ "session": page["session"] }))
    }

    /// Uses the check that a witness does once for all polls.
    fn identify_by_check(&self, page: &Value, room: Room, witnesses: &[Actor]) -> Option<Value> {
        let Run { client, community, world, .. } = self.run;
        let path = format!("/api/v1/public/communities/{community}/owner/check-requests");
        let owner = json!({ "unit": address(room), "name": world.name(world.owner_of(room)) });
        let request = client.post(Actor::Visitor, &path, &owner).accepted()?;

        let serial = json!({ "serial": request["serial"] });
        let confirm = self.run.community_path("/check-requests/confirm");
        let mut present = witnesses.iter().filter(|witness| client.account(**witness).is_some());
        present.find_map(|witness| client.post(*witness, &confirm, &serial).accepted())?;

        let secret = json!({ "secret": request["secret"] });
        let check = client.post(Actor::Visitor, &format!("{path}/collect"), &secret).accepted()?;
        let body = json!({ "session": page["session"], "passes": [check["pass"]] });
        self.post("/cast-sessions/check", &body)
    }

    fn cast(&mut self, token: &Value, marks: &Marks) -> Option<Value> {
        let select = |ticks: Vec<bool>| {
            if ticks.contains(&true) { Selection::Answers(ticks) } else { Selection::Blank }
        };
        let questions = self.run.round().questions.iter();
        let selections: Vec<_> = questions.map(|question| select(question.read(marks))).collect();

        let mut seed = [0; 32];
        self.rng.fill_bytes(&mut seed);
        let credential = Point::generator_times(&self.secret);
        let sealed = Sealer::new(&self.election).seal(&credential, &selections, Seed::new(seed));
        let ballot = sealed.unwrap().sign(&self.secret, &mut self.rng).unwrap();
        let ballot = String::from_utf8(to_canonical(&ballot).unwrap()).unwrap();

        let bearer = format!("Bearer {}", text(&token["access_token"]));
        let request =
            self.run.client.request(Actor::Visitor, "POST", &self.run.public_path("/ballots"));
        request
            .header("Authorization", &bearer)
            .json(&json!({ "ballot": ballot }))
            .send()
            .accepted()
    }
}

impl Run<'_> {
    /// Returns randomness that differs after every request, but is the same in a replay.
    pub(super) fn new_rng(&self) -> ChaCha20Rng {
        ChaCha20Rng::seed_from_u64(self.client.calls.borrow().len().try_into().unwrap())
    }

    pub(super) fn open_voting_page(&self, room: Room) -> Option<(&str, Value)> {
        let mut phone = Phone::scan_slip(self, room)?;
        let page = phone.post_with_proof("/cast-sessions", json!({ "serial": phone.serial }))?;

        Some((phone.serial, page))
    }

    /// Votes with a flat's slip. Without an SMS code, one of the witnesses has to vouch.
    pub(super) fn cast_by_phone(
        &mut self,
        room: Room,
        marks: &Marks,
        witnesses: &[Actor],
    ) -> Option<()> {
        let mut phone = Phone::scan_slip(self, room)?;
        let page = phone.post_with_proof("/cast-sessions", json!({ "serial": phone.serial }))?;

        let is_owner = self.round().phone_votes.get(&room) == Some(marks);
        let number =
            (is_owner && self.setting.has_sms()).then(|| self.world.owner_of(room).phone());
        let tries_check = !is_owner && room % 2 == 1;
        let token = number
            .and_then(|number| phone.identify_by_code(&page, &number))
            .or_else(|| tries_check.then(|| phone.identify_by_check(&page, room, witnesses))?)
            .or_else(|| phone.identify_in_person(&page, witnesses))?;
        let cast = phone.cast(&token, marks)?;

        self.note_receipt(room, &cast);
        Some(())
    }

    /// Votes on a registered phone, with a link from the flat's slip or from the service.
    pub(super) fn cast_with_key(
        &mut self,
        room: Room,
        link: &str,
        key: &str,
        marks: &Marks,
    ) -> Option<()> {
        let mut phone = Phone::open_link(self, link)?;
        let page = phone.post_with_proof("/cast-sessions", json!({ "serial": phone.serial }))?;

        let body = json!({ "session": page["session"], "passes": [key] });
        let token = phone.post("/cast-sessions/check", &body)?;
        let cast = phone.cast(&token, marks)?;

        self.note_receipt(room, &cast);
        Some(())
    }

    fn note_receipt(&mut self, room: Room, cast: &Value) {
        self.round_mut().receipts.insert(room, text(&cast["receipt"]).to_owned());
        self.entered_mut().cast.insert(room);
        self.round_mut().forged_phone_votes.remove(&room);
    }
}
