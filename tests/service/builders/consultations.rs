//! Surveys and other consultations, and the owners' responses to them.

use std::cell::Cell;

use serde_json::{Value, json};

use super::{Community, CommunityBuilder, received_messages, wait_days, with_check_digit};
use crate::support::pictures::PAPER;
use crate::support::server::{Answer, Person, Server};
use crate::support::values::merge;
use crate::support::wait::wait_for;

pub(crate) const SIGNATURE: &str = "M20 150L580 160";

/// A community without a poll. Building 3, Stairwell 1 has 24 flats, half of 58.10 m² and half of
/// 73.25 m². The owner of 3-1-604 also has a flat in Building 5.
pub(crate) struct ListCommunity<'s> {
    pub(crate) server: &'s Server,
    pub(crate) chair: Person<'s>,
    pub(crate) id: String,
    /// A counter for generating response ids.
    serial: Cell<u32>,
}

pub(crate) fn name_of(room: u32) -> String {
    let digit = |digit: u32| "零一二三四五六".chars().nth(usize::try_from(digit).unwrap()).unwrap();
    format!("欧阳{}{}", digit(room / 100), digit(room % 100))
}

pub(crate) fn phone_of(room: u32) -> String {
    format!("13904310{room}")
}

/// An ID number with its check digit.
pub(crate) fn id_number(serial: u32) -> String {
    let digits = format!("99010419470218{serial:03}");
    with_check_digit(&digits)
}

pub(crate) fn rooms() -> impl Iterator<Item = u32> {
    (1..=6).flat_map(|floor| (1..=4).map(move |door| floor * 100 + door))
}

pub(crate) fn roll() -> String {
    let row = |building: u32, room: u32, area: &str, owner: u32| {
        format!(
            "{building},1,{room},{area},{},{},{}\n",
            name_of(owner),
            id_number(owner),
            phone_of(owner)
        )
    };
    let stair: String = rooms()
        .map(|room| row(3, room, if matches!(room % 100, 1 | 4) { "58.10" } else { "73.25" }, room))
        .collect();
    let others = [row(5, 101, "140.00", 105), row(5, 201, "140.00", 604)].concat();
    format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{stair}{others}")
}

pub(crate) fn counted(people: u64, area: u64) -> Value {
    json!({ "people": people, "area": area })
}

pub(crate) fn survey() -> Value {
    let questions = [
        json!({ "text": "先办哪件？", "options": ["电梯", "停车"] }),
        json!({ "text": "愿意帮忙吗？", "options": ["是", "否"] }),
    ];
    json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions })
}

impl<'s> ListCommunity<'s> {
    pub(crate) fn new(server: &'s Server) -> Self {
        Self::with_roll(server, &roll())
    }

    pub(crate) fn with_roll(server: &'s Server, roll: &str) -> Self {
        let Community { chair, id: community, .. } =
            CommunityBuilder::new(server).place("national").build();
        chair.import_roll(&community, roll.as_bytes());
        Self { server, chair, id: community, serial: Cell::new(0) }
    }

    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.id)
    }

    pub(crate) fn public(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}/{rest}", self.id)
    }

    /// Creates a draft and returns its relative path, `lists/ID`.
    pub(crate) fn draft(&self, body: &Value) -> String {
        format!(
            "lists/{}",
            self.chair.post(&self.path("lists"), body).ok(201)["id"].as_str().unwrap()
        )
    }

    pub(crate) fn step(&self, list: &str, step: &str) -> Answer {
        self.chair.request("POST", &self.path(&format!("{list}/{step}"))).send()
    }

    pub(crate) fn read(&self, list: &str, part: &str) -> Value {
        self.chair.get(&self.path(&format!("{list}/{part}"))).ok(200)
    }

    fn new_id(&self) -> String {
        self.serial.set(self.serial.get() + 1);
        format!("{:032x}", self.serial.get())
    }

    fn list_codes(&self, phone: &str) -> Vec<String> {
        received_messages(self.server, phone, "otp_estate")
    }

    /// Signs an owner in with this flat and returns the owner token.
    pub(crate) fn pass(&self, building: &str, room: u32, owner: u32) -> String {
        self.pass_by_phone(building, room, &name_of(owner), &phone_of(owner))
    }

    /// Signs in as `name` using a code sent to `phone`, and returns the owner token.
    pub(crate) fn pass_by_phone(
        &self,
        building: &str,
        room: u32,
        name: &str,
        phone: &str,
    ) -> String {
        let who = json!({
            "unit": { "building": building, "stair": "1单元", "room": room.to_string() },
            "name": name
        });

        let before = self.list_codes(phone).len();
        let challenge =
            self.server.post(&self.public("owner/code"), &who).ok(202)["challenge"].clone();
        wait_for("the code", || self.list_codes(phone).len() > before);
        let text = self.list_codes(phone).pop().unwrap();
        assert!(text.contains("用于业主签名、表决或提意见"), "{text}");

        let code: String = text.chars().filter(char::is_ascii_digit).take(6).collect();
        let proof = merge(who, &json!({ "challenge": challenge, "code": code }));
        self.server.post(&self.public("owner/pass"), &proof).ok(201)["secret"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    pub(crate) fn answer(&self, list: &str, pass: &str, line: &Value) -> Answer {
        let request = self
            .server
            .request("POST", &self.public(&format!("{list}/own")))
            .header("Yepiao-Secret", pass);
        request.json(&merge(json!({ "id": self.new_id() }), line)).send()
    }

    pub(crate) fn own(&self, list: &str, pass: &str) -> Answer {
        self.server
            .request("GET", &self.public(&format!("{list}/own")))
            .header("Yepiao-Secret", pass)
            .send()
    }

    /// Builds a response collected at a flat's door. `more` adds or overrides fields.
    pub(crate) fn line(&self, list: &str, building: &str, room: u32, more: &Value) -> Value {
        let households = self.read(list, "households");
        let is_match =
            |home: &&Value| home["building"] == building && home["room"] == json!(room.to_string());
        let voter =
            &households["items"].as_array().unwrap().iter().find(is_match).unwrap()["voter"];
        merge(
            json!({ "id": self.new_id(), "voter": voter, "way": "door", "signature": SIGNATURE }),
            more,
        )
    }

    pub(crate) fn enter(&self, person: &Person<'_>, list: &str, line: &Value) -> Answer {
        person.post(&self.path(&format!("{list}/lines")), line)
    }

    pub(crate) fn scan(&self, list: &str) -> Value {
        let request = self.chair.request("POST", &self.path(&format!("{list}/scans")));
        request.raw("application/octet-stream", PAPER.as_bytes()).send().ok(201)["id"].clone()
    }

    /// Answers a survey with a remark, first as an owner and then by proxy. Returns the owner token
    /// and the views that need no permission to read names.
    pub(crate) fn sign_survey(&self, agent: &str, remark: &str) -> (String, [String; 3]) {
        let list = self.draft(&survey());
        self.step(&list, "publish").ok(200);
        let pass = self.pass("3", 101, 101);
        let response = json!({ "answers": [0], "comment": { "text": remark } });
        self.answer(&list, &pass, &response).ok(200);
        let at = self.server.now().to_string();
        let proof = json!({ "way": "mandate", "scan": self.scan(&list), "agent": agent, "at": at });
        let mandate = merge(response, &proof);
        self.enter(&self.chair, &list, &self.line(&list, "3", 101, &mandate)).ok(200);
        self.step(&list, "close").ok(200);
        let shown = [
            self.path("audit?limit=200"),
            self.path(&format!("{list}/households")),
            self.public("lists"),
        ];
        (pass, shown.map(|path| self.chair.get(&path).text))
    }

    pub(crate) fn count_task(&self, kind: &str) -> u64 {
        let work = self.chair.get("/api/v1/work").ok(200);
        let tasks = work["communities"][0]["tasks"].as_array().unwrap();
        tasks
            .iter()
            .find(|task| task["kind"] == kind)
            .map_or(0, |task| task["count"].as_u64().unwrap())
    }

    pub(crate) fn wait_days(&mut self, days: u32) {
        wait_days(self.server, &mut self.chair, days);
    }
}

/// Publishes a consultation and returns its relative path, `lists/ID`.
pub(crate) fn publish(community: &ListCommunity<'_>, body: &Value) -> String {
    let list = community.draft(body);
    community.step(&list, "publish").ok(200);
    list
}
