//! The steps of an in-person check made in advance.

use serde_json::{Value, json};

use super::rolls::number;
use super::{Announced, Browser, Open, Page, matter};
use crate::support::server::{Answer, Person, Server};

pub(crate) const FIRST_OWNERS_PHONE: &str = "13804310000";

/// The flat and name of the owner at this position in [`write_roll`].
pub(crate) fn owner(index: usize) -> Value {
    let given_name = char::from_u32(0x4e59 + u32::try_from(index).unwrap()).unwrap();
    let unit = json!({ "building": "1", "stair": "1", "room": (101 + index).to_string() });
    json!({ "unit": unit, "name": format!("王{given_name}") })
}

/// A roll in which only the first owner has a phone number.
pub(crate) fn write_roll(flats: usize) -> String {
    let mut roll = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for index in 0..flats {
        let person = owner(index);
        let name = person["name"].as_str().unwrap();
        let id_number = number(u32::try_from(index).unwrap());
        let phone = if index == 0 { FIRST_OWNERS_PHONE } else { "" };
        roll.push_str(&format!("1,1,{},80.00,{name},{id_number},{phone}\n", 101 + index));
    }
    roll
}

pub(crate) fn announce(server: &Server, flats: usize) -> Announced<'_> {
    Announced::asking(server, &write_roll(flats), &json!([matter("是否续聘物业")]))
}

impl Browser<'_> {
    pub(crate) fn request_check(&self, owner: &Value) -> Value {
        self.request("POST", "check-requests").json(owner).send().ok(201)
    }

    pub(crate) fn collect_check(&self, request: &Value) -> Answer {
        let body = json!({ "secret": request["secret"] });
        self.send(self.request("POST", "check-requests/collect").json(&body))
    }

    /// Goes through a whole check and returns the owner's pass.
    pub(crate) fn get_checked(
        &self,
        poll: &Announced<'_>,
        witness: &Person<'_>,
        owner: &Value,
    ) -> String {
        let request = self.request_check(owner);
        poll.handle_check(witness, "confirm", &request).ok(200);
        self.collect_check(&request).ok(200);
        self.resume()
    }
}

impl Announced<'_> {
    /// `step` is `look`, `confirm` or `decline`.
    pub(crate) fn handle_check(&self, witness: &Person<'_>, step: &str, request: &Value) -> Answer {
        let body = json!({ "serial": request["serial"] });
        let path = format!("/api/v1/communities/{}/check-requests/{step}", self.community);
        witness.post(&path, &body)
    }
}

impl Open<'_> {
    pub(crate) fn use_check(&self, page: &Page, passes: &[&str]) -> Answer {
        let body = json!({ "session": page.session, "passes": passes });
        self.server.post(&self.path("cast-sessions/check"), &body)
    }
}
