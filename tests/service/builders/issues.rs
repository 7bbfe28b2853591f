//! Issues that owners report.

use serde_json::{Value, json};

use crate::support::pictures::photo;
use crate::support::server::{Answer, Person, Server};

pub(crate) const NAME: &str = "慕容晓月";
pub(crate) const ROOM: &str = "8-1-601";
pub(crate) const PHONE: &str = "13904319911";

pub(crate) fn leak() -> Value {
    json!({
        "name": NAME,
        "room": ROOM,
        "contact": PHONE,
        "text": format!("我是{NAME}，卧室顶上一下雨就滴水，电话{PHONE}")
    })
}

/// A submitted issue with its staff and public paths.
pub(crate) struct Raised {
    pub(crate) path: String,
    pub(crate) public: String,
    pub(crate) secret: String,
}

impl Raised {
    pub(crate) fn new(server: &Server, community: &str, body: &Value) -> Self {
        let made =
            server.post(&format!("/api/v1/public/communities/{community}/issues"), body).ok(201);
        let rest = format!("communities/{community}/issues/{}", made["number"]);
        Self {
            path: format!("/api/v1/{rest}"),
            public: format!("/api/v1/public/{rest}"),
            secret: made["secret"].as_str().unwrap().to_owned(),
        }
    }

    pub(crate) fn add_photo(&self, server: &Server, width: u32) -> Answer {
        let request = server
            .request("POST", &format!("{}/photos", self.public))
            .header("Yepiao-Secret", &self.secret);
        request.raw("application/octet-stream", &photo(width, 40)).send()
    }

    pub(crate) fn approve(&self, person: &Person<'_>, reply: u32) -> Answer {
        person.post(&format!("{}/approvals", self.path), &json!({ "reply": reply }))
    }

    pub(crate) fn look(&self, person: &Person<'_>) -> Answer {
        person.request("POST", &format!("{}/look", self.path)).send()
    }

    pub(crate) fn reply(&self, person: &Person<'_>, body: &Value) -> Answer {
        person.post(&format!("{}/replies", self.path), body)
    }

    pub(crate) fn take_down_reply(&self, person: &Person<'_>, number: u32) -> Answer {
        let (community, id) = self.path.split_once("/issues/").unwrap();
        let request = json!({ "subject": "issue", "id": id, "number": number });
        person.post(&format!("{community}/take-downs"), &request)
    }
}

pub(crate) fn assign(person: &Person<'_>, issue: &Raised, party: &str) -> Answer {
    let body = json!({ "summary": "8 栋屋顶漏水", "party": party });
    person.put(&format!("{}/assignment", issue.path), &person.get(&issue.path).etag(), &body)
}
