//! An open recorded vote, and the changes to its roll.

use serde_json::{Value, json};

use super::consultations::{id_number, name_of, phone_of};
use super::{ListCommunity, assert_evidence_passes};
use crate::support::server::{Answer, Server};
use crate::support::values::merge;

pub(crate) const FAVOUR: u8 = 0;
pub(crate) const AGAINST: u8 = 1;
/// The area of each flat.
pub(crate) const AREA: u64 = 8_000;
pub(crate) const ROOMS: [u32; 12] = [101, 102, 103, 104, 201, 202, 203, 204, 301, 302, 303, 304];

pub(crate) fn write_row(room: u32, owner: u32) -> String {
    format!(
        "3,1,{room},80.00,不动产权第0{room}号,{},{},{}\n",
        name_of(owner),
        id_number(owner),
        phone_of(owner)
    )
}

pub(crate) fn write_roll(rooms: &[u32]) -> String {
    let rows: String = rooms.iter().map(|room| write_row(*room, *room)).collect();
    format!("楼栋,单元,房号,专有面积,权证号,权利人姓名,证件号码,手机号\n{rows}")
}

/// An open recorded vote on installing a lift in one stairwell.
pub(crate) struct Vote<'s> {
    pub(crate) community: ListCommunity<'s>,
    pub(crate) list: String,
}

impl<'s> Vote<'s> {
    pub(crate) fn new(server: &'s Server, roll: &str) -> Self {
        let mut vote =
            Self { community: ListCommunity::with_roll(server, roll), list: String::new() };
        vote.open_next();
        vote
    }

    /// Publishes a new vote, and waits until it has opened.
    pub(crate) fn open_next(&mut self) {
        self.community.server.wait(1);
        self.list = self
            .community
            .draft(&json!({ "purpose": "signed_vote", "title": "加装电梯", "text": "见方案" }));
        self.community.step(&self.list, "publish").ok(200);
        self.wait_past("opens_at", 10);
    }

    pub(crate) fn with_twelve_flats(server: &'s Server) -> Self {
        Self::new(server, &write_roll(&ROOMS))
    }

    pub(crate) fn read_public(&self) -> Value {
        self.community.server.get(&self.community.public(&self.list)).ok(200)
    }

    /// Advances the clock to `hours` after the time in `field`, without reading the list
    /// afterwards.
    pub(crate) fn wait_past(&mut self, field: &str, hours: i64) {
        let at: jiff::Timestamp = self.read_public()[field].as_str().unwrap().parse().unwrap();
        self.community.server.wait(
            u32::try_from(at.as_second() + hours * 3600 - self.community.server.now().as_second())
                .unwrap(),
        );
        self.community.wait_days(0);
    }

    /// The last second in which an owner could sign.
    pub(crate) fn last_second(&self) -> String {
        let closes_at: jiff::Timestamp =
            self.read_public()["closes_at"].as_str().unwrap().parse().unwrap();
        jiff::Timestamp::from_second(closes_at.as_second() - 1).unwrap().to_string()
    }

    pub(crate) fn enter(&self, room: u32, line: &Value) -> Answer {
        self.community.enter(
            &self.community.chair,
            &self.list,
            &self.community.line(&self.list, "3", room, line),
        )
    }

    pub(crate) fn enter_all(&self, rooms: &[u32], option: u8) {
        for room in rooms {
            self.enter(*room, &json!({ "answers": [option] })).ok(200);
        }
    }

    /// Responds using a code sent to `phone`, and returns the owner's view of the list.
    pub(crate) fn answer_from(&self, room: u32, name: &str, phone: &str, option: u8) -> Value {
        let pass = self.community.pass_by_phone("3", room, name, phone);
        self.community.answer(&self.list, &pass, &json!({ "answers": [option] })).ok(200)
    }

    pub(crate) fn answer(&self, room: u32, option: u8) -> Value {
        self.answer_from(room, &name_of(room), &phone_of(room), option)
    }

    pub(crate) fn correct(&self, room: u32, change: &Value) {
        let card = self
            .community
            .chair
            .get(&self.community.path(&format!("roll/card?unit=3-1-{room}")))
            .ok(200);
        let path = self
            .community
            .path(&format!("roll/units/{}/correct", card["unit"]["id"].as_str().unwrap()));
        self.community.chair.post(&path, &merge(json!({ "reason": "核对产权证" }), change)).ok(200);
    }

    /// Changes an owner's phone number, then waits until the owner can request another code.
    pub(crate) fn change_number(&self, room: u32, phone: &str) {
        self.correct(room, &json!({ "owners": [{ "name": name_of(room), "phone": phone }] }));
        self.community.server.wait(61);
    }

    pub(crate) fn import(&self, roll: &str) {
        super::rolls::replace_roll(&self.community.chair, &self.community.id, roll);
    }

    pub(crate) fn close(&self) -> Value {
        let ended = self.community.step(&self.list, "close").ok(200);
        if ended["state"] == "closed" {
            assert_evidence_passes(&self.community, &self.list);
        }
        ended
    }

    /// Returns the id of the newest entry on the notice board.
    pub(crate) fn find_entry(&self) -> Option<String> {
        self.community.server.get(&self.community.public("board")).ok(200)["items"][0]["id"]
            .as_str()
            .map(str::to_owned)
    }

    pub(crate) fn read_entry(&self) -> String {
        self.community
            .server
            .get(&self.community.public(&format!("board/{}", self.find_entry().unwrap())))
            .text
    }

    pub(crate) fn download(&self, part: &str) -> String {
        self.community.chair.get(&self.community.path(&format!("{}/{part}", self.list))).text
    }
}
