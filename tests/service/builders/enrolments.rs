//! Registrations that enrol an owner's phone, and the staff who approve them.

use serde_json::{Value, json};

use super::identity_checks::write_roll;
use super::{Announced, Open, Voter};
use crate::support::pictures::{PAPER, photo};
use crate::support::server::{Answer, PASSWORD, Person, Request, Server};
use crate::support::values::{merge, text};

/// An agenda that is not about the property company, so its poll accepts photos and calls.
pub(crate) fn repair_agenda() -> Value {
    json!([{ "type": "matter", "subject": "other_major", "title": "是否修水泵" }])
}

/// A registration as one phone holds it.
#[derive(Clone)]
pub(crate) struct Registration<'s> {
    server: &'s Server,
    community: String,
    pub(crate) number: String,
    pub(crate) receipt: String,
    pub(crate) key: String,
    /// The six digits for the handwritten note.
    pub(crate) code: String,
}

/// Sends the form. `owner` has `unit`, `name` and perhaps `phone`.
pub(crate) fn try_register(server: &Server, community: &str, owner: &Value, way: &str) -> Answer {
    let form = merge(owner.clone(), &json!({ "way": way }));
    server.post(&format!("/api/v1/public/communities/{community}/claims"), &form)
}

impl<'s> Registration<'s> {
    #[track_caller]
    pub(crate) fn new(server: &'s Server, community: &str, owner: &Value, way: &str) -> Self {
        Self::of(server, community, &try_register(server, community, owner, way))
    }

    /// Reads the answer to the form.
    #[track_caller]
    pub(crate) fn of(server: &'s Server, community: &str, answer: &Answer) -> Self {
        let made = answer.ok(201);
        let [number, receipt, key, code] =
            ["number", "secret", "key", "code"].map(|field| text(&made[field]).to_owned());
        Self { server, community: community.to_owned(), number, receipt, key, code }
    }

    /// Registers and sends a photo, which then waits for a reviewer.
    #[track_caller]
    pub(crate) fn with_photo(server: &'s Server, community: &str, owner: &Value) -> Self {
        let registration = Self::new(server, community, owner, "photo");
        registration.send_photo().ok(200);
        registration
    }

    /// The same registration for somebody who sends this secret in place of the key.
    pub(crate) fn with_secret(&self, secret: &str) -> Self {
        Self { key: secret.to_owned(), ..self.clone() }
    }

    /// A request below the claim's public path, with the key.
    pub(crate) fn request(&self, method: &str, rest: &str) -> Request<'s> {
        let path = format!("/api/v1/public/claims/{}{rest}", self.number);
        self.server.request(method, &path).header("Yepiao-Secret", &self.key)
    }

    fn owner_path(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}/owner/{rest}", self.community)
    }

    pub(crate) fn send_photo(&self) -> Answer {
        self.request("PUT", "/photo?consent=true").raw("image/jpeg", &photo(48, 32)).send()
    }

    /// Adds proof of ownership.
    pub(crate) fn add_proof(&self) -> Answer {
        self.request("POST", "/files").raw("application/pdf", PAPER.as_bytes()).send()
    }

    pub(crate) fn change_way(&self, way: &str) -> Answer {
        self.request("PUT", "/way").json(&json!({ "way": way })).send()
    }

    pub(crate) fn withdraw(&self) -> Answer {
        self.request("DELETE", "").send()
    }

    #[track_caller]
    pub(crate) fn read(&self) -> Value {
        self.request("GET", "").send().ok(200)
    }

    #[track_caller]
    pub(crate) fn read_stage(&self) -> String {
        text(&self.read()["enrolment"]["stage"]).to_owned()
    }

    pub(crate) fn try_move(&self, code: &str) -> Answer {
        let request = self.with_secret(&self.receipt).request("POST", "/move");
        request.json(&json!({ "code": code })).send()
    }

    /// Returns the registration as the new phone holds it.
    #[track_caller]
    pub(crate) fn move_to_new_phone(&self) -> Self {
        self.with_secret(text(&self.try_move(&self.code).ok(200)["key"]))
    }

    /// Asks for the twelve digits that the owner reads out in a live check.
    pub(crate) fn request_check(&self) -> Answer {
        self.server.post(&self.owner_path("check-requests"), &json!({ "key": self.key }))
    }

    /// Asks for a pass to My Home.
    pub(crate) fn sign_in(&self) -> Answer {
        let request = self.server.request("POST", &self.owner_path("registered-pass"));
        request.header("Yepiao-Secret", &self.key).send()
    }

    /// Finds the claim's id among the first 200.
    #[track_caller]
    pub(crate) fn find_id(&self, staff: &Person<'_>) -> String {
        let number = self.with_secret(&self.receipt).read()["number"].take();
        let path = format!("/api/v1/communities/{}/claims?limit=200", self.community);
        let listed = staff.get(&path).ok(200);
        let mut claims = listed["items"].as_array().unwrap().iter();
        text(&claims.find(|claim| claim["number"] == number).unwrap()["id"]).to_owned()
    }

    #[track_caller]
    pub(crate) fn staff_path(&self, staff: &Person<'_>) -> String {
        format!("/api/v1/communities/{}/claims/{}", self.community, self.find_id(staff))
    }

    #[track_caller]
    pub(crate) fn look(&self, staff: &Person<'_>) -> Answer {
        staff.request("POST", &format!("{}/look", self.staff_path(staff))).send()
    }

    /// `verb` is `confirm` or `reject`. A change of the roll is based on the version that is shown.
    #[track_caller]
    pub(crate) fn decide(&self, staff: &Person<'_>, verb: &str, body: &Value) -> Answer {
        let path = self.staff_path(staff);
        let shown = staff.request("POST", &format!("{path}/look")).send();
        let mut body = body.clone();
        if body.get("becomes").is_some() {
            body["base"] = shown.ok(200)["base"].take();
        }

        let request = staff.request("POST", &format!("{path}/{verb}"));
        request.header("If-Match", &shown.etag()).json(&body).send()
    }

    /// Approves a listed owner's photo.
    #[track_caller]
    pub(crate) fn approve(&self, reviewer: &Person<'_>) -> Answer {
        self.decide(reviewer, "confirm", &json!({}))
    }

    #[track_caller]
    pub(crate) fn reject(&self, reviewer: &Person<'_>) -> Answer {
        self.decide(reviewer, "reject", &json!({ "reason": "unreadable" }))
    }

    /// Has the owner read out new digits, which the staff member confirms.
    #[track_caller]
    pub(crate) fn approve_live(&self, staff: &Person<'_>, method: &str) -> Answer {
        self.confirm_digits(staff, &self.request_check().ok(201), method)
    }

    pub(crate) fn confirm_digits(
        &self,
        staff: &Person<'_>,
        request: &Value,
        method: &str,
    ) -> Answer {
        let path = format!("/api/v1/communities/{}/check-requests/confirm", self.community);
        staff.post(&path, &json!({ "serial": request["serial"], "method": method }))
    }
}

/// An open poll with two reviewers. Its chair has printed the slips.
pub(crate) struct PhoneVote<'s> {
    pub(crate) open: Open<'s>,
    pub(crate) member: Person<'s>,
    pub(crate) supervisor: Person<'s>,
}

impl<'s> PhoneVote<'s> {
    pub(crate) const MEMBER: &'static str = "刘成员";
    pub(crate) const SUPERVISOR: &'static str = "陈监督";

    /// The owners are those of [`write_roll`], in the order of their slips.
    pub(crate) fn new(server: &'s Server, flats: usize) -> Self {
        Self::of(Open::of(server, Announced::asking(server, &write_roll(flats), &repair_agenda())))
    }

    pub(crate) fn of(open: Open<'s>) -> Self {
        let add = |inviter: &Person<'_>, role: &str, name: &str| {
            open.server.accept_invitation_as(&inviter.invite(&open.poll.community, role), name)
        };
        let member = add(&open.poll.chair, "member", Self::MEMBER);
        let supervisor = add(&open.sign_in_operator(), "supervisor", Self::SUPERVISOR);
        Self { open, member, supervisor }
    }

    /// Advances the clock, and signs the staff in again.
    pub(crate) fn wait(&mut self, seconds: u32) {
        let server = self.open.server;
        let until = self.open.poll.waited + seconds;
        server.catch_up(until);
        self.open.poll.waited = until;

        for person in [&mut self.open.poll.chair, &mut self.member, &mut self.supervisor] {
            *person = server.sign_in(&person.login, PASSWORD);
        }
    }

    #[track_caller]
    pub(crate) fn register(&self, owner: &Value, way: &str) -> Registration<'s> {
        Registration::new(self.open.server, &self.open.poll.community, owner, way)
    }

    #[track_caller]
    pub(crate) fn register_with_photo(&self, owner: &Value) -> Registration<'s> {
        Registration::with_photo(self.open.server, &self.open.poll.community, owner)
    }

    /// Registers with a photo, which the member approves.
    #[track_caller]
    pub(crate) fn enrol(&self, owner: &Value) -> Registration<'s> {
        let registration = self.register_with_photo(owner);
        registration.approve(&self.member).ok(200);
        registration
    }

    /// Registers without a slip, and has both reviewers approve it in one video call.
    #[track_caller]
    pub(crate) fn enrol_without_slip(&self, owner: &Value) -> Registration<'s> {
        let registration = self.register(owner, "no_slip");
        let digits = registration.request_check().ok(201);
        for staff in [&self.member, &self.supervisor] {
            registration.confirm_digits(staff, &digits, "video").ok(200);
        }
        registration
    }

    /// Records that a staff member has delivered this voter's slip.
    #[track_caller]
    pub(crate) fn deliver_slip(&self, staff: &Person<'_>, voter: usize) {
        let serial = &self.open.voters[voter].serial;
        let delivery = json!({ "serial": serial, "how": "in_person", "by": staff.id });
        let path = format!("{}/slips/deliveries", self.open.poll.path);
        self.open.poll.chair.post(&path, &delivery).ok(201);
    }

    /// Scans this voter's slip on the phone that holds the registration.
    #[track_caller]
    pub(crate) fn scan(&self, voter: usize, registration: &Registration<'_>) -> Answer {
        self.open.open_ballot(&self.open.voters[voter], registration)
    }

    #[track_caller]
    pub(crate) fn revoke_newest_approval(&self, staff: &Person<'_>) {
        let checks = format!("/api/v1/communities/{}/identity-checks", self.open.poll.community);
        let revocation = json!({ "check": staff.get(&checks).ok(200)["items"][0]["check"]["id"] });
        staff.post(&format!("{checks}/revoke"), &revocation).ok(200);
    }

    #[track_caller]
    pub(crate) fn read_queue(&self, staff: &Person<'_>) -> Value {
        staff.get(&format!("/api/v1/communities/{}/claim-queue", self.open.poll.community)).ok(200)
    }

    /// Lists the entries with this action among the first 200 of the audit log.
    #[track_caller]
    pub(crate) fn list_logged(&self, action: &str) -> Vec<Value> {
        let log = self.open.poll.read_audit().ok(200);
        assert!(log["next"].is_null(), "the log has a second page");
        let entries = log["items"].as_array().unwrap().iter();
        entries.filter(|entry| entry["action"] == action).cloned().collect()
    }
}

/// Lists the room numbers in one part of the queue, such as `in_review`.
pub(crate) fn list_rooms<'q>(queue: &'q Value, part: &str) -> Vec<&'q str> {
    let entries = queue[part]["items"].as_array().unwrap().iter();
    entries.map(|entry| text(&entry["claim"]["unit"]["room"])).collect()
}

impl Open<'_> {
    pub(crate) fn request_links(&self, registration: &Registration<'_>) -> Answer {
        self.server.post(&self.path("ballot-links"), &json!({ "key": registration.key }))
    }

    /// Returns the voter of the first link that the service gives, with no voter's number.
    #[track_caller]
    pub(crate) fn fetch_link(&self, registration: &Registration<'_>) -> Voter {
        let links = self.request_links(registration).ok(200);
        Voter::with(text(&links["items"][0]["link"]), 0, &self.poll.poll)
    }

    /// Opens a voter's link on the phone that holds the registration, and asks for a voting token.
    #[track_caller]
    pub(crate) fn open_ballot(&self, voter: &Voter, registration: &Registration<'_>) -> Answer {
        self.use_check(&self.page(voter), &[&registration.key])
    }

    /// Votes for the first option, and returns the ID method.
    #[track_caller]
    pub(crate) fn vote_by_phone(&self, voter: &Voter, registration: &Registration<'_>) -> String {
        let token = self.open_ballot(voter, registration).ok(200);
        self.cast(text(&token["access_token"]), &self.ballot(voter, 0, 1), None).ok(201);
        text(&token["level"]).to_owned()
    }
}
