//! The routes for consultations and owner tokens.

use super::table::Who::{self, Anybody, Roles};
use super::table::{RouteCase, none, route};
use super::world::ROLES;
use crate::prelude::*;
use crate::support::pictures::PAPER;

const WRITE: Who = Roles(&["chair", "member"]);
const READ: Who = Roles(&["chair", "member", "supervisor"]);
const ENTER: Who = Roles(&["chair", "member", "canvasser"]);

/// A separate list for each route that changes a list's state, and an open list for the rest.
pub(super) struct Lists {
    draft: String,
    to_publish: String,
    to_cancel: String,
    to_close: String,
    lift: String,
    open: String,
    voter: Value,
    scan: String,
}

fn survey() -> Value {
    json!({
        "purpose": "opinion",
        "title": "先问问大家",
        "questions": [{ "text": "先办哪件？", "options": ["电梯", "停车"] }]
    })
}

fn shares() -> Value {
    json!({ "amount": 100, "payers": [{ "unit": owner(&[])["unit"], "weight": 100 }] })
}

fn comment(id: char, voter: &Value) -> Value {
    json!({
        "id": id.to_string().repeat(32),
        "voter": voter,
        "way": "door",
        "signature": "M1 1L2 2",
        "comment": { "text": "好" }
    })
}

fn owner(more: &[&str]) -> Value {
    let mut body =
        json!({ "unit": { "building": "1", "stair": "1", "room": "101" }, "name": "张三" });
    for field in more {
        body[*field] = json!("000000");
    }
    body
}

impl Lists {
    pub(super) fn new(chair: &Person<'_>, community: &str) -> Self {
        let id = |made: Value| made["id"].as_str().unwrap().to_owned();
        let draft = |body: &Value| id(chair.post(&format!("{community}/lists"), body).ok(201));
        let publish = |body: &Value| {
            id(chair
                .request("POST", &format!("{community}/lists/{}/publish", draft(body)))
                .send()
                .ok(200))
        };

        let open =
            publish(&json!({ "purpose": "comments", "title": "管理规约", "text": "第一条" }));
        let path = format!("{community}/lists/{open}");
        let voter = chair.get(&format!("{path}/households")).ok(200)["items"][0]["voter"].clone();
        chair.post(&format!("{path}/lines"), &comment('0', &voter)).ok(200);
        let scan = id(chair
            .request("POST", &format!("{path}/scans"))
            .raw("application/octet-stream", PAPER.as_bytes())
            .send()
            .ok(201));

        let lift =
            publish(&json!({ "purpose": "signed_vote", "title": "加装电梯", "text": "见方案" }));
        chair.post(&format!("{community}/lists/{lift}/shares"), &shares()).ok(200);

        let body = survey();
        Self {
            draft: draft(&body),
            to_publish: draft(&body),
            to_cancel: publish(&body),
            to_close: publish(&body),
            lift,
            open,
            voter,
            scan,
        }
    }

    pub(super) fn fill(&self, template: &str) -> String {
        let list = match template.split_once("/lists/{list}").map(|(_, rest)| rest) {
            Some("") if !template.contains("/public/") => &self.draft,
            Some("/publish") => &self.to_publish,
            Some("/cancel") => &self.to_cancel,
            Some("/close" | "/table" | "/table.csv" | "/table.xlsx" | "/evidence.zip") => {
                &self.to_close
            }
            Some("/shares") => &self.lift,
            Some(_) => &self.open,
            None => return template.to_owned(),
        };
        template
            .replace("{list}", list)
            .replace("{sheet}", "notice")
            .replace("{scan}", &self.scan)
            .replace("{comment}", "1")
    }
}

macro_rules! staff {
    ($rest:literal) => {
        concat!("/api/v1/communities/{community}/lists", $rest)
    };
}

macro_rules! public {
    ($rest:literal) => {
        concat!("/api/v1/public/communities/{community}/", $rest)
    };
}

pub(super) const TABLE: &[RouteCase] = &[
    route("GET", staff!(""), Roles(&ROLES), none, 200),
    route("POST", staff!(""), WRITE, |_| survey(), 201),
    route("GET", staff!("/{list}"), Roles(&ROLES), none, 200),
    route("PUT", staff!("/{list}"), WRITE, |_| survey(), 200),
    route("DELETE", staff!("/{list}"), WRITE, none, 204),
    route("POST", staff!("/{list}/publish"), WRITE, none, 200),
    route("POST", staff!("/{list}/cancel"), WRITE, |_| json!({ "reason": "重写" }), 200),
    route("POST", staff!("/{list}/close"), WRITE, none, 200),
    route("GET", staff!("/{list}/table"), READ, none, 200),
    route("GET", staff!("/{list}/table.csv"), READ, none, 200),
    route("GET", staff!("/{list}/table.xlsx"), READ, none, 200),
    route("GET", staff!("/{list}/evidence.zip"), READ, none, 200),
    route("GET", staff!("/{list}/sheets/{sheet}"), Roles(&ROLES), none, 200),
    route("GET", staff!("/{list}/shares"), READ, none, 200),
    route("POST", staff!("/{list}/shares"), WRITE, |_| shares(), 200),
    route("GET", staff!("/{list}/progress"), READ, none, 200),
    route(
        "GET",
        staff!("/{list}/households"),
        Roles(&["chair", "member", "supervisor", "canvasser"]),
        none,
        200,
    ),
    route("POST", staff!("/{list}/lines"), ENTER, |world| comment('1', &world.lists.voter), 200),
    route("GET", staff!("/{list}/lines"), READ, none, 200),
    route("POST", staff!("/{list}/scans"), ENTER, |_| json!(PAPER), 201),
    route("GET", staff!("/{list}/scans"), READ, none, 200),
    route("GET", staff!("/{list}/scans/{scan}"), READ, none, 200),
    route("GET", staff!("/{list}/comments"), READ, none, 200),
    route(
        "POST",
        staff!("/{list}/comments/{comment}/answer"),
        WRITE,
        |_| json!({ "adopted": false, "reason": "另议" }),
        200,
    ),
    route("GET", public!("lists"), Anybody, none, 200),
    route("GET", public!("lists/{list}"), Anybody, none, 200),
    route("GET", public!("lists/{list}/evidence.zip"), Anybody, none, 200),
    route("GET", public!("receipt-status"), Anybody, none, 422),
    route("GET", public!("lists/{list}/shares"), Anybody, none, 200),
    route("GET", public!("lists/{list}/comments"), Anybody, none, 200),
    route("GET", public!("lists/{list}/annexes/{sha256}"), Anybody, none, 404),
    route("GET", public!("lists/{list}/own"), Anybody, none, 401),
    route("POST", public!("lists/{list}/own"), Anybody, |_| json!({ "id": "2".repeat(32) }), 401),
    route("GET", public!("owner/home"), Anybody, none, 401),
    route("DELETE", public!("owner/phone"), Anybody, none, 401),
    route("GET", public!("flats"), Anybody, none, 200),
    route("GET", public!("owner/resume"), Anybody, none, 200),
    route("POST", public!("owner/leave"), Anybody, |_| json!({}), 204),
    route("POST", public!("owner/code"), Anybody, |_| owner(&[]), 202),
    route("POST", public!("owner/code/again"), Anybody, |_| owner(&["challenge"]), 410),
    route("POST", public!("owner/pass"), Anybody, |_| owner(&["challenge", "code"]), 410),
];
