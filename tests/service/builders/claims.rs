//! Owner registrations and their review.

use serde_json::{Value, json};

use super::nominations::unit;
use super::{Election, Open, with_code};
use crate::support::server::{Answer, Person, Server};

/// A phone number that belongs to a staff member rather than an owner.
pub(crate) const STAFF_PHONE: &str = "13900009999";

/// The reference number and secret that a claimant receives.
pub(crate) struct Held {
    pub(crate) number: String,
    pub(crate) secret: String,
}

pub(crate) fn of(unit: &str, name: &str, phone: &str) -> Value {
    json!({
        "unit": { "room": unit },
        "name": name,
        "phone": phone,
        "basis": "certificate",
        "note": "2021年买的二手房"
    })
}

pub(crate) fn submit(server: &Server, community: &str, claim: &Value) -> Held {
    let made =
        server.post(&format!("/api/v1/public/communities/{community}/claims"), claim).ok(201);
    Held {
        number: made["number"].as_str().unwrap().into(),
        secret: made["secret"].as_str().unwrap().into(),
    }
}

impl Held {
    fn path(&self) -> String {
        format!("/api/v1/public/claims/{}", self.number)
    }

    pub(crate) fn asks(&self, server: &Server) -> Answer {
        server.request("GET", &self.path()).header("Yepiao-Secret", &self.secret).send()
    }

    pub(crate) fn attaches(&self, server: &Server, kind: &str, bytes: &[u8]) -> Answer {
        let path = format!("{}/files", self.path());
        server.request("POST", &path).header("Yepiao-Secret", &self.secret).raw(kind, bytes).send()
    }

    pub(crate) fn remove_file(&self, server: &Server, file: &str) -> Answer {
        let path = format!("{}/files/{file}", self.path());
        server.request("DELETE", &path).header("Yepiao-Secret", &self.secret).send()
    }

    pub(crate) fn withdraw(&self, server: &Server) -> Answer {
        server.request("DELETE", &self.path()).header("Yepiao-Secret", &self.secret).send()
    }
}

pub(crate) fn public_path(election: &Election<'_>, rest: &str) -> String {
    format!("/api/v1/public/communities/{}/{rest}", election.community)
}

pub(crate) fn sign_in(
    server: &Server,
    election: &Election<'_>,
    room: &str,
    name: &str,
    phone: &str,
) -> String {
    server.wait(61);
    let owner = json!({ "unit": unit(room), "name": name });
    let proof =
        with_code(server, &public_path(election, "owner/code"), &owner, phone, owner.clone());
    server.post(&public_path(election, "owner/pass"), &proof).ok(201)["secret"]
        .as_str()
        .unwrap()
        .to_owned()
}

/// Confirms the newest claim as a change of number, and returns what the staff saw.
pub(crate) fn confirm_phone_change(election: &Election<'_>) -> Value {
    confirm_newest(&election.chair, &election.community, "contact")
}

/// Confirms the newest claim as this kind of change, and returns what the staff saw.
pub(crate) fn confirm_newest(chair: &Person<'_>, community: &str, becomes: &str) -> Value {
    let claims = format!("/api/v1/communities/{community}/claims");
    let listed = chair.get(&claims).ok(200);
    let path = format!(
        "{claims}/{}",
        listed["items"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap()
    );

    let looked = chair.request("POST", &format!("{path}/look")).send();
    let body =
        json!({ "base": looked.ok(200)["base"], "becomes": becomes, "answer": "已经核对。" });
    chair
        .request("POST", &format!("{path}/confirm"))
        .header("If-Match", &looked.etag())
        .json(&body)
        .send()
        .ok(200);
    looked.ok(200)
}

/// Forges and approves a registration with the staff member's phone number.
#[track_caller]
pub(crate) fn register_staff_phone(open: &Open<'_>, room: &str, name: &str) {
    submit(open.server, &open.poll.community, &of(room, name, STAFF_PHONE));
    let community = format!("/api/v1/communities/{}", open.poll.community);
    let listed = open.poll.chair.get(&format!("{community}/claims")).ok(200);
    let id = listed["items"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap().to_owned();
    let path = format!("{community}/claims/{id}");
    let looked = open.poll.chair.request("POST", &format!("{path}/look")).send();
    let body = json!({ "base": looked.ok(200)["base"], "answer": "已登记", "becomes": "contact" });
    open.poll
        .chair
        .request("POST", &format!("{path}/confirm"))
        .header("If-Match", &looked.etag())
        .json(&body)
        .send()
        .ok(200);
}
