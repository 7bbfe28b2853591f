//! Does what the registration page does on a phone.

use serde_json::{Value, json};

use super::client::{Actor, Request, items, text};
use super::disturbances::Quirk;
use super::failure::Invariant::ViewsAgree;
use super::ledger::{Photo, Registration};
use super::run::Run;
use super::staff::TEAM;
use super::world::round::Marks;
use super::world::{Room, address};

impl Run<'_> {
    fn public_community_path(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}{rest}", self.community)
    }

    fn request_claim(&self, method: &str, number: &str, rest: &str, secret: &str) -> Request<'_> {
        let path = format!("/api/v1/public/claims/{number}{rest}");

        self.client.request(Actor::Visitor, method, &path).header("Yepiao-Secret", secret)
    }

    /// Registers a phone in the name of the flat's owner. This and the following methods identify
    /// a registration by its position in the ledger.
    pub(super) fn register(&mut self, room: Room, way: &str) -> Option<usize> {
        let owner = self.world.owner_of(room);
        let body = json!({ "unit": address(room), "name": self.world.name(owner), "way": way });
        let path = self.public_community_path("/claims");
        let created = self.client.post(Actor::Visitor, &path, &body).accepted()?;

        self.ledger.registrations.push(Registration {
            room,
            applicant: Some(owner),
            number: text(&created["number"]).replace('-', ""),
            receipt: text(&created["secret"]).to_owned(),
            code: text(&created["code"]).to_owned(),
            key: text(&created["key"]).to_owned(),
            photo: None,
        });
        Some(self.ledger.registrations.len() - 1)
    }

    /// The page offers a live check instead if it takes no photos.
    pub(super) fn register_with_photo(&mut self, room: Room, photo: Photo) -> Option<usize> {
        let offer = self.client.get(Actor::Visitor, &self.public_community_path("/check-offer"));
        if offer.body["takes_photos"] != true {
            return self.register(room, "live");
        }

        let position = self.register(room, "photo")?;
        self.send_photo(position, photo);
        Some(position)
    }

    /// Finds the newest registration that the flat's owner has made herself.
    pub(super) fn find_registration(&self, room: Room) -> Option<usize> {
        let owner = Some(self.world.owner_of(room));

        self.ledger.registrations.iter().rposition(|one| one.room == room && one.applicant == owner)
    }

    pub(super) fn send_photo(&mut self, position: usize, photo: Photo) -> Option<()> {
        let Registration { number, key, .. } = &self.ledger.registrations[position];
        self.request_claim("PUT", number, "/photo?consent=true", key).photo().send().done()?;

        self.ledger.registrations[position].photo = Some(photo);
        Some(())
    }

    pub(super) fn ask_to_vote_without_slip(&self, position: usize) -> Option<()> {
        let Registration { number, key, .. } = &self.ledger.registrations[position];
        let request = self.request_claim("PUT", number, "/way", key);

        request.json(&json!({ "way": "no_slip" })).send().done()
    }

    /// Enters the receipt and a code on another phone, and returns that phone's key.
    pub(super) fn move_registration(&self, position: usize, code: &str) -> Option<String> {
        let Registration { number, receipt, .. } = &self.ledger.registrations[position];
        let request = self.request_claim("POST", number, "/move", receipt);
        let moved = request.json(&json!({ "code": code })).send().accepted()?;

        let stage = self.read_enrolment(position)["stage"].take();
        ViewsAgree.compare("the old phone is not told of a move", text(&stage), "moved");
        Some(text(&moved["key"]).to_owned())
    }

    fn read_enrolment(&self, position: usize) -> Value {
        let Registration { number, key, .. } = &self.ledger.registrations[position];

        self.request_claim("GET", number, "", key).send().body["enrolment"].clone()
    }

    /// Returns the digits that the phone shows for a live check.
    pub(super) fn request_live_check(&self, key: &str) -> Option<Value> {
        let path = self.public_community_path("/owner/check-requests");
        let request = self.client.post(Actor::Visitor, &path, &json!({ "key": key })).accepted()?;

        Some(request["serial"].clone())
    }

    /// The owner turns to one staff member after another, for as long as her page asks for a check.
    pub(super) fn get_live_checks(&self, position: usize) -> Option<()> {
        let Registration { room, key, .. } = &self.ledger.registrations[position];
        let is_waiting = || self.read_enrolment(position)["stage"] == "needs_live_check";
        if !is_waiting() {
            return None;
        }

        let mut body = json!({ "serial": self.request_live_check(key)? });
        if self.quirks.contains(&Quirk::Absent(*room)) {
            body["method"] = json!("video");
        }

        let path = self.community_path("/check-requests/confirm");
        let mut present = TEAM.into_iter().filter(|one| self.client.account(*one).is_some());
        present.find(|one| self.client.post(*one, &path, &body).is_ok() && !is_waiting()).map(drop)
    }

    /// Asks the service for the link that is on a flat's slip.
    pub(super) fn fetch_link(&self, room: Room, key: &str) -> Option<String> {
        let path = self.public_path("/ballot-links");
        let links = self.client.post(Actor::Visitor, &path, &json!({ "key": key })).accepted()?;
        let is_for_flat = |one: &&Value| text(&one["unit"]["room"]).ends_with(&room.to_string());

        items(&links["items"]).iter().find(is_for_flat).map(|one| text(&one["link"]).to_owned())
    }

    /// Whether the page tells the owner that she can vote in this poll.
    fn promises_ballot(&self, enrolment: &Value) -> bool {
        let checks = items(&enrolment["own"]["checks"]).iter();
        let mut ballots = checks.flat_map(|check| items(&check["ballots"]));

        enrolment["stage"] == "enrolled"
            && ballots.any(|one| one["poll"] == self.entered().id && one["hindrance"].is_null())
    }

    /// If her registration opens no ballot, the owner fetches her slip and votes like the others.
    pub(super) fn cast_as_registered(&mut self, position: usize, marks: &Marks) -> Option<()> {
        self.get_live_checks(position);
        let enrolment = self.read_enrolment(position);
        let Registration { room, key, .. } = self.ledger.registrations[position].clone();

        let link = if self.quirks.contains(&Quirk::Absent(room)) && enrolment["way"] == "no_slip" {
            self.fetch_link(room, &key)
        } else {
            self.round().slips.get(&room).cloned()
        };
        if link.and_then(|link| self.cast_with_key(room, &link, &key, marks)).is_some() {
            return Some(());
        }

        // If this fails too, the registration was not to blame.
        self.cast_by_phone(room, marks, &TEAM)?;
        let was_promised = self.promises_ballot(&enrolment);
        ViewsAgree.require(!was_promised, "an enrolled phone could not vote", enrolment);
        Some(())
    }
}
