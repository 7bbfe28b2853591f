//! Agenda items, and draft polls whose preparation a test takes step by step.

use serde_json::{Value, json};

use super::create_community;
use crate::support::server::{Answer, PASSWORD, Person, Server};

/// A roll with three flats and two voters.
pub(crate) const ROLL: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n\
    1,1,101,89.56,张三,990104194702218134\n1,1,102,70.10,李四,990104196705178472\n1,1,103,50.00,李四,990104196705178472\n";
pub(crate) const DAY: i64 = 86_400_000;

pub(crate) fn matter(title: &str) -> Value {
    json!({ "type": "matter", "subject": "property_company", "title": title })
}

/// The default agenda, which has one proposal.
pub(crate) fn agenda() -> Value {
    json!([matter("是否选聘绿园物业")])
}

pub(crate) fn election() -> Value {
    json!({
        "type": "committee",
        "title": "选举业主委员会委员",
        "scope": "whole",
        "seats": 5,
        "alternates": 2
    })
}

/// A rule change that lets a poll run into years whose holidays are not known yet.
pub(crate) fn endless_calendar() -> Value {
    let years: Vec<i16> = (2020..2060).collect();
    let calendar = json!({ "utc_offset_minutes": 480, "years": years, "holidays": [], "working_weekends": [] });
    json!({ "key": "calendar", "value": calendar, "basis": "A", "source": "试用" })
}

/// Creates a draft in the community at this path.
pub(crate) fn create_draft(chair: &Person<'_>, community: &str, items: &[Value]) -> Value {
    let body = json!({ "title": "业主大会", "items": items });
    chair.post(&format!("{community}/polls"), &body).ok(201)
}

/// A poll in preparation, together with its chair.
pub(crate) struct Stage<'s> {
    pub(crate) server: &'s Server,
    /// The community's API path.
    pub(crate) community: String,
    pub(crate) chair: Person<'s>,
    pub(crate) id: String,
    pub(crate) poll: String,
}

impl<'s> Stage<'s> {
    /// Creates a draft with these items. Its calendar covers decades, so tests can run on any date.
    pub(crate) fn new(server: &'s Server, items: &[Value]) -> Self {
        let (id, chair) = create_community(server);
        let community = format!("/api/v1/communities/{id}");
        let made = create_draft(&chair, &community, items);
        let id = made["id"].as_str().unwrap().to_owned();
        let poll = format!("{community}/polls/{id}");
        let stage = Self { server, community, chair, id, poll };
        stage.choose_rules(&[]).ok(200);
        stage
    }

    /// Applies rule changes as the chair.
    pub(crate) fn choose_rules(&self, more: &[Value]) -> Answer {
        let mut changes = vec![endless_calendar()];
        changes.extend_from_slice(more);
        self.chair.put(
            &format!("{}/rules", self.poll),
            &self.etag(),
            &json!({ "changes": changes }),
        )
    }

    pub(crate) fn etag(&self) -> String {
        self.chair.get(&self.poll).etag()
    }

    pub(crate) fn seen(&self) -> Value {
        self.chair.get(&self.poll).ok(200)
    }

    /// Performs a step as the chair, using the current ETag.
    pub(crate) fn step(&self, step: &str, body: &Value) -> Answer {
        self.chair
            .request("POST", &format!("{}/{step}", self.poll))
            .header("If-Match", &self.etag())
            .json(body)
            .send()
    }

    /// Imports and publishes a roll, and returns its version.
    pub(crate) fn publishes(&self, roll: &str) -> String {
        let community = self.community.rsplit('/').next().unwrap();
        let version = self.chair.import_version(community, roll);
        self.step("publish-roll", &json!({ "roll_version": version })).ok(200);
        version
    }

    pub(crate) fn public(&self, rest: &str) -> Answer {
        self.server.get(&format!("/api/v1/public/polls/{}{rest}", self.id))
    }

    /// Returns the server's time in milliseconds.
    pub(crate) fn now(&self) -> i64 {
        time(self.server.get("/health/live").header("yepiao-test-clock").unwrap())
    }

    /// Advances the clock to `then` and signs the chair in again.
    pub(crate) fn wait_until(&mut self, then: i64) {
        let seconds = (then - self.now()).max(0) / 1000 + 1;
        let mut left = u32::try_from(seconds).unwrap();
        while left > 0 {
            let some = left.min(4_000_000);
            self.server.wait(some);
            left -= some;
        }
        self.chair = self.server.sign_in(&self.chair.login, PASSWORD);
    }

    /// Advances the clock to the end of a legal period.
    pub(crate) fn wait_for(&mut self, period: &str) {
        let ends = self.period(period)["ends"].as_str().map(time).unwrap();
        self.wait_until(ends);
    }

    pub(crate) fn period(&self, period: &str) -> Value {
        let seen = self.seen();
        let periods = seen["periods"].as_array().unwrap();
        periods.iter().find(|known| known["period"] == period).unwrap().clone()
    }

    pub(crate) fn next_step(&self) -> Value {
        self.chair.get(&format!("{}/road", self.poll)).ok(200)["next"].clone()
    }

    /// Returns valid voting dates for an announcement.
    pub(crate) fn voting_dates(&self) -> Value {
        let now = self.now();
        json!({ "opens": rfc3339(now + 30 * DAY), "closes": rfc3339(now + 40 * DAY) })
    }

    pub(crate) fn objects(&self, about: &str, name: &str) -> Answer {
        let text = "我家的面积与房产证不符，见 13904317788";
        let body = json!({
            "about": about,
            "name": name,
            "room": "1栋101",
            "contact": "13904317788",
            "text": text
        });
        let path = format!("/api/v1/public/polls/{}/objections", self.id);
        static KEY: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
        let key = KEY.fetch_add(1, std::sync::atomic::Ordering::Relaxed).to_string();
        let send = || {
            self.server.request("POST", &path).header("Idempotency-Key", &key).json(&body).send()
        };
        let answer = send();
        // A retry after a dropped connection must not create a second objection.
        if answer.status == 201 {
            assert_eq!(send().ok(201), answer.ok(201));
        }
        answer
    }

    pub(crate) fn answers(&self, number: i64, etag: &str, body: &Value) -> Answer {
        self.chair.put(&format!("{}/objections/{number}/answer", self.poll), etag, body)
    }
}

pub(crate) fn time(text: &str) -> i64 {
    text.parse::<jiff::Timestamp>().unwrap().as_millisecond()
}

pub(crate) fn rfc3339(millis: i64) -> String {
    jiff::Timestamp::from_millisecond(millis).unwrap().to_string()
}

pub(crate) fn renewal(title: &str) -> Value {
    let item = json!({
        "type": "matter",
        "subject": "property_company",
        "title": "是否续聘绿园物业",
        "text": "续聘三年。"
    });
    json!({ "title": title, "items": [item] })
}
