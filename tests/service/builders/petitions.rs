//! Petitions and their signatures.

use serde_json::{Value, json};

use super::consultations::id_number;
use super::{Community, CommunityBuilder, wait_days, with_code};
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::support::values::merge;

pub(crate) const CHAIRS_PHONE: &str = "13904319999";

pub(crate) fn name_of(room: u32) -> String {
    format!(
        "慕容{}",
        "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉"
            .chars()
            .nth(usize::try_from(room - 101).unwrap())
            .unwrap()
    )
}

pub(crate) fn phone_of(room: u32) -> String {
    format!("13904310{room}")
}

pub(crate) fn owner(room: u32) -> Value {
    json!({
        "unit": { "building": "3栋", "stair": "1单元", "room": room.to_string() },
        "name": name_of(room)
    })
}

/// Builds a roll of twenty owners and 1,200 m², of which flat 101 has 250 m². One fifth is four
/// people and 240 m².
pub(crate) fn roll(building: &str, phone: impl Fn(u32) -> String) -> String {
    let row = |room| {
        format!(
            "{building},1,{room},{},{},{},{}\n",
            if room == 101 { 250 } else { 50 },
            name_of(room),
            id_number(room),
            phone(room)
        )
    };
    format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{}",
        (101..=120).map(row).collect::<String>()
    )
}

/// A community in Jilin. A petition there needs a fifth of both owners and area, or a twentieth of
/// either to request a first assembly.
pub(crate) struct PetitionCommunity<'s> {
    server: &'s Server,
    pub(crate) operator: Person<'s>,
    pub(crate) chair: Person<'s>,
    pub(crate) supervisor: Person<'s>,
    pub(crate) id: String,
}

/// A petition's id and its initiator's token.
pub(crate) struct Opened {
    pub(crate) id: String,
    pub(crate) pass: String,
}

pub(crate) fn secret(pass: &Value) -> String {
    pass["secret"].as_str().unwrap().to_owned()
}

impl<'s> PetitionCommunity<'s> {
    pub(crate) fn new(server: &'s Server) -> Self {
        Self::under(server, "jilin-changchun")
    }

    pub(crate) fn under(server: &'s Server, place: &str) -> Self {
        server.wait_until(9);
        let Community { operator, chair, id: community, .. } =
            CommunityBuilder::new(server).place(place).build();
        let supervisor = operator.add_staff(&community, "supervisor");
        Self { server, operator, chair, supervisor, id: community }
    }

    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.id)
    }

    pub(crate) fn public(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}/{rest}", self.id)
    }

    /// Lets days pass, and signs the staff in again.
    pub(crate) fn wait_days(&mut self, days: u32) {
        wait_days(self.server, &mut self.chair, days);
        self.supervisor = self.server.sign_in(&self.supervisor.login, PASSWORD);
    }

    /// Triggers the erasure notices by placing and lifting a hold, then waits out their 30 days.
    pub(crate) fn announce_erasures(&mut self) {
        self.chair.post(&self.path("retention/hold"), &json!({ "reason": "诉讼" })).ok(204);
        self.chair.request("DELETE", &self.path("retention/hold")).send().ok(204);
        self.wait_days(30);
    }

    pub(crate) fn call(&self, method: &str, rest: &str, pass: &str) -> Answer {
        self.server.request(method, &self.public(rest)).header("Yepiao-Secret", pass).send()
    }

    pub(crate) fn try_open(&self, who: &Value, phone: &str, petition: &Value) -> Answer {
        let body = with_code(
            self.server,
            &self.public("petition-code"),
            who,
            phone,
            merge(json!({ "owner": who }), petition),
        );
        self.server.post(&self.public("petitions"), &body)
    }

    pub(crate) fn open(&self, who: &Value, phone: &str, petition: &Value) -> Opened {
        let opened = self.try_open(who, phone, petition).ok(201);
        Opened { id: opened["id"].as_str().unwrap().to_owned(), pass: secret(&opened["pass"]) }
    }

    /// Returns a signer's token, using a code sent to `phone`.
    pub(crate) fn pass(&self, petition: &Opened, who: &Value, phone: &str) -> String {
        let path = self.public(&format!("petitions/{}", petition.id));
        let body =
            with_code(self.server, &format!("{path}/code"), who, phone, json!({ "owner": who }));
        secret(&self.server.post(&format!("{path}/pass"), &body).ok(201))
    }

    /// `PUT` signs, `DELETE` withdraws.
    pub(crate) fn signature(&self, method: &str, petition: &Opened, pass: &str) -> Answer {
        self.call(method, &format!("petitions/{}/signature", petition.id), pass)
    }

    pub(crate) fn as_initiator(&self, method: &str, petition: &Opened, rest: &str) -> Answer {
        self.call(method, &format!("initiator/petitions/{}{rest}", petition.id), &petition.pass)
    }

    pub(crate) fn enter(&self, petition: &Opened, body: &Value) -> Answer {
        let path = self.public(&format!("initiator/petitions/{}/signatures", petition.id));
        self.server.request("POST", &path).header("Yepiao-Secret", &petition.pass).json(body).send()
    }

    /// Returns every view in which the chair might find a trace of a petition.
    pub(crate) fn list_chairs_views(&self) -> Vec<Value> {
        let staff = ["audit?limit=200", "messages", "lists", "petitions", "retention"]
            .map(|rest| self.path(rest));
        let public = ["lists", "petitions", "board"].map(|rest| self.public(rest));
        let mut views: Vec<Value> =
            staff.iter().chain(&public).map(|path| self.chair.get(path).ok(200)).collect();
        views.push(self.chair.get("/api/v1/work").ok(200)["communities"][0].clone());
        views
    }
}
