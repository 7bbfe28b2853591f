//! A committee election that tests advance to the stage they need.

use serde_json::{Value, json};

use super::drafts::election;
use super::polls::step;
use super::{create_community, import_without_ids, later};
use crate::support::server::{Answer, Person, Request, Server};
use crate::support::wait::wait_for_some;

/// Owners: room, name, phone.
pub(crate) const OWNERS: [(&str, &str, &str); 7] = [
    ("101", "张三", "13900000001"),
    ("102", "李四", "13900000002"),
    ("103", "王小明", "13900000003"),
    ("104", "欧阳春", "13900000004"),
    ("105", "丁一", "13900000005"),
    // `Server::accept_invitation` gives this phone number to every staff account.
    ("106", "赵六", "13804312345"),
    ("107", "孙七", ""),
];

/// A fictitious ID number with a valid check digit.
pub(crate) fn id_number(serial: usize) -> String {
    let digits =
        format!("990104{}01{:02}{:03}", 1960 + serial / 1000, serial % 28 + 1, serial % 1000);
    with_check_digit(&digits)
}

/// Appends the check digit (GB 11643) to the first 17 digits of an ID number.
pub(crate) fn with_check_digit(digits: &str) -> String {
    let sum = digits.bytes().fold(0, |sum, digit| (sum + usize::from(digit - b'0')) * 2 % 11);
    format!("{digits}{}", char::from(b"10X98765432"[sum]))
}

/// The roll of these owners.
pub(crate) fn roll() -> String {
    let mut text = "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n".to_owned();
    for (at, (room, name, phone)) in OWNERS.iter().enumerate() {
        text.push_str(&format!("1,1,{room},8{at}.50,{name},{},{phone}\n", id_number(at + 1)));
    }
    text
}

/// A community with its preparatory group and a poll.
pub(crate) struct Election<'s> {
    pub(crate) server: &'s Server,
    pub(crate) community: String,
    pub(crate) chair: Person<'s>,
    pub(crate) members: [Person<'s>; 2],
    /// The poll's id.
    pub(crate) poll: String,
}

/// A nomination's identifiers and secret.
#[derive(Clone)]
pub(crate) struct Nominee {
    pub(crate) id: String,
    pub(crate) number: String,
    pub(crate) secret: String,
}

/// A complete nomination form.
pub(crate) fn form() -> Value {
    json!({
        "sex": "female",
        "birth": { "year": 1960, "month": 5 },
        "political_status": "中共党员",
        "occupation": "退休教师",
        "resume": "在湖光住了二十年。",
        "plans": "先修水泵，\n再谈物业费。",
        "pledged": true,
        "publishable": true,
        "statements": { "serves_property_company": false, "owes_property_fee": false, "owes_maintenance_fund": false,
            "illegal_building": false, "dishonest_or_convicted": false },
    })
}

pub(crate) fn unit(room: &str) -> Value {
    // `201` is in the first building, `2-201` in the second.
    let (building, room) = room.split_once('-').unwrap_or(("1", room));
    json!({ "building": format!("{building}号楼"), "stair": "1单元", "room": format!("{room}室") })
}

impl<'s> Election<'s> {
    /// Creates an election that is open for nominations.
    pub(crate) fn nominating(server: &'s Server) -> Self {
        Self::nominating_on(server, &roll())
    }

    /// Opens nominations with a custom roll, in which ID numbers are optional.
    pub(crate) fn nominating_on(server: &'s Server, roll: &str) -> Self {
        let election = Self::with_published_roll(server, roll);
        election.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);
        election
    }

    /// Creates an election whose roll has been published.
    pub(crate) fn with_published_roll(server: &'s Server, roll: &str) -> Self {
        let (community, chair) = create_community(server);
        let members =
            [chair.add_staff(&community, "member"), chair.add_staff(&community, "member")];
        let version = import_without_ids(&chair, &community, roll.as_bytes());
        let path = format!("/api/v1/communities/{community}");
        if super::rolls::list_questions(&chair, &path)["items"] != json!([]) {
            let answer = json!({ "verdict": "different" });
            super::rolls::answer_first_question(&chair, &path, answer).ok(200);
        }

        let item = election();
        let polls = format!("/api/v1/communities/{community}/polls");
        let poll = chair.post(&polls, &json!({ "title": "首次业主大会", "items": [item] })).ok(201);

        let election =
            Self { server, community, chair, members, poll: poll["id"].as_str().unwrap().into() };
        election.step("publish-roll", &json!({ "roll_version": version })).ok(200);
        election
    }

    pub(crate) fn path(&self) -> String {
        format!("/api/v1/communities/{}/polls/{}", self.community, self.poll)
    }

    /// Performs a poll transition as the chair.
    #[track_caller]
    pub(crate) fn step(&self, name: &str, body: &Value) -> Answer {
        step(&self.chair, &self.path(), name, body)
    }

    pub(crate) fn public(&self, rest: &str) -> String {
        format!("/api/v1/public/polls/{}/{rest}", self.poll)
    }

    pub(crate) fn request_code(&self, room: &str, name: &str) -> Answer {
        self.server
            .post(&self.public("nominations/code"), &json!({ "unit": unit(room), "name": name }))
    }

    pub(crate) fn try_nominate(
        &self,
        room: &str,
        name: &str,
        challenge: &Value,
        code: &str,
        form: &Value,
    ) -> Answer {
        let body = json!({
            "unit": unit(room),
            "name": name,
            "challenge": challenge,
            "code": code,
            "form": form
        });
        self.server.post(&self.public("nominations"), &body)
    }

    /// Somebody on the roll nominates themselves.
    #[track_caller]
    pub(crate) fn nominate(&self, room: &str, form: &Value) -> Nominee {
        let (_, name, phone) = OWNERS.iter().find(|(known, ..)| *known == room).unwrap();
        let before = codes(self.server, phone).len();
        let sent = self.request_code(room, name).ok(202);
        let code = next_code(self.server, phone, before);
        Nominee::of(&self.try_nominate(room, name, &sent["challenge"], &code, form).ok(201))
    }

    /// Returns a nomination's current ETag.
    #[track_caller]
    pub(crate) fn etag(&self, nominee: &Nominee) -> String {
        self.chair
            .request("POST", &format!("{}/nominations/{}/look", self.path(), nominee.id))
            .send()
            .etag()
    }

    /// Performs a staff action on a nomination.
    #[track_caller]
    pub(crate) fn does(
        &self,
        person: &Person<'s>,
        nominee: &Nominee,
        action: &str,
        body: &Value,
    ) -> Answer {
        let request =
            person.request("POST", &format!("{}/nominations/{}/{action}", self.path(), nominee.id));
        request.header("If-Match", &self.etag(nominee)).json(body).send()
    }

    /// Has both members approve the nomination.
    #[track_caller]
    pub(crate) fn accept(&self, nominee: &Nominee) {
        for member in &self.members {
            self.does(member, nominee, "reviews", &json!({ "verdict": "accept" })).ok(200);
        }
    }

    pub(crate) fn candidates(&self) -> Answer {
        self.server.get(&self.public("candidates"))
    }

    /// Names of the candidates as published.
    #[track_caller]
    pub(crate) fn names(&self) -> Vec<String> {
        let list = self.candidates().ok(200);
        list["candidates"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["name"].as_str().unwrap().to_owned())
            .collect()
    }

    pub(crate) fn proposal(&self) -> Value {
        self.chair.get(&format!("{}/candidates", self.path())).ok(200)
    }

    pub(crate) fn publish(&self) -> Answer {
        let proposal = self.proposal();
        let groups = proposal["groups"].as_array().unwrap().iter();
        let order: Vec<String> =
            groups.flat_map(|group| field_values(&group["members"], "number")).collect();
        let body = json!({ "rule": "strokes", "order": order, "reason": "笔画相同的，按报名先后" });
        self.step("publish-candidates", &body)
    }

    pub(crate) fn announce(&self) -> Answer {
        let body =
            json!({ "opens": later(0, 21), "closes": later(0, 31), "override_reason": "街道同意" });
        self.step("announce", &body)
    }
}

impl Nominee {
    #[track_caller]
    pub(crate) fn of(made: &Value) -> Self {
        let text = |name: &str| made[name].as_str().unwrap().to_owned();
        Self { id: text("id"), number: text("number"), secret: text("secret") }
    }

    pub(crate) fn path(&self) -> String {
        format!("/api/v1/public/nominations/{}", self.number)
    }

    pub(crate) fn asks<'s>(&self, server: &'s Server, method: &str, rest: &str) -> Request<'s> {
        server
            .request(method, &format!("{}{rest}", self.path()))
            .header("Yepiao-Secret", &self.secret)
    }

    #[track_caller]
    pub(crate) fn sees(&self, server: &Server) -> Value {
        self.asks(server, "GET", "").send().ok(200)
    }
}

/// Returns the verification codes sent to a phone, oldest first.
pub(crate) fn codes(server: &Server, phone: &str) -> Vec<String> {
    let outbox = server.get("/api/test-outbox").ok(200);
    let is_code = |message: &Value| message["template"].as_str().unwrap().starts_with("otp_");
    let messages = outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["phone"] == phone && is_code(message));

    let digits = |message: &Value| {
        let text = message["text"].as_str().unwrap();
        text.split(|c: char| !c.is_ascii_digit()).find(|part| part.len() == 6).unwrap().to_owned()
    };
    messages.map(digits).collect()
}

/// Waits until the phone has received more than `before` codes and returns the next one.
#[track_caller]
pub(crate) fn next_code(server: &Server, phone: &str, before: usize) -> String {
    wait_for_some(&format!("a code for {phone}"), || {
        server.run_jobs_if_simulated();
        codes(server, phone).get(before).cloned()
    })
}

/// Returns one text field of each object in an array.
pub(crate) fn field_values(items: &Value, field: &str) -> Vec<String> {
    items.as_array().unwrap().iter().map(|item| item[field].as_str().unwrap().to_owned()).collect()
}
