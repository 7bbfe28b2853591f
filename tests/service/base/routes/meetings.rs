//! The routes for committee meetings and duties.

use std::cell::RefCell;

use super::table::Who::{self, Roles};
use super::table::{RouteCase, none};
use super::world::World;
use crate::builders::meetings::{plan, record, scan, step};
use crate::builders::terms::day;
use crate::prelude::*;

const READERS: Who = Roles(&["chair", "member", "supervisor"]);
const WRITERS: Who = Roles(&["chair", "member"]);
const MEETINGS: &str = "/api/v1/communities/{community}/meetings";
const MEETING: &str = "/api/v1/communities/{community}/meetings/{meeting}";
const MINUTES: &str = "/api/v1/communities/{community}/meetings/{meeting}/minutes";
const SCAN: &str = "/api/v1/communities/{community}/meetings/{meeting}/scans/{file}";
const TICK: &str = "/api/v1/communities/{community}/duties/{duty}/{subject}/tick";

/// The meeting under test.
#[derive(Default)]
pub(super) struct Meetings(RefCell<Value>);

fn needs_minutes(template: &str) -> bool {
    ["/minutes", "/notice", "/scans"]
        .iter()
        .any(|part| template.contains(&format!("{{meeting}}{part}")))
}

impl Meetings {
    /// A new meeting in the state that a route needs.
    pub(super) fn refresh(
        &self,
        server: &Server,
        chair: &Person<'_>,
        community: &str,
        template: &str,
    ) {
        if !template.contains("{meeting}") {
            return;
        }
        let all = format!("/api/v1/communities/{community}/meetings");
        let mut meeting = chair.post(&all, &plan(&json!(day(server, 0)))).ok(201);
        let path = format!("{all}/{}", meeting["id"].as_str().unwrap());
        if template.ends_with("/cancel") {
            step(chair, &path, "agenda").ok(200);
        }
        if needs_minutes(template) {
            record(chair, &path, 0, &[]).ok(200);
        }
        if template == SCAN {
            meeting = scan(chair, &path).ok(201);
        }
        self.0.replace(meeting);
    }

    pub(super) fn etag(template: &str) -> Option<&'static str> {
        template.contains("{meeting}").then_some(if needs_minutes(template) {
            "\"2\""
        } else {
            "\"1\""
        })
    }

    pub(super) fn fill(&self, template: &str) -> String {
        let meeting = self.0.borrow();
        let scan = meeting["scans"][0]["id"].as_str().unwrap_or("none");
        let filled =
            template.replace("{meeting}/scans/{file}", &format!("{{meeting}}/scans/{scan}"));
        filled
            .replace("{meeting}", meeting["id"].as_str().unwrap())
            .replace("{duty}/{subject}", "file_change/none")
    }
}

fn today(world: &World<'_>) -> Value {
    plan(&json!(day(world.server, 0)))
}

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase { method: "GET", path: MEETINGS, who: READERS, body: none, status: 200 },
    RouteCase { method: "POST", path: MEETINGS, who: WRITERS, body: today, status: 201 },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/meetings/attendance",
        who: READERS,
        body: none,
        status: 200,
    },
    RouteCase { method: "GET", path: MEETING, who: READERS, body: none, status: 200 },
    RouteCase { method: "PUT", path: MEETING, who: WRITERS, body: today, status: 200 },
    RouteCase { method: "DELETE", path: MEETING, who: WRITERS, body: none, status: 204 },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/meetings/{meeting}/agenda",
        who: WRITERS,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/meetings/{meeting}/cancel",
        who: WRITERS,
        body: |_| json!({ "reason": "改期" }),
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: MINUTES,
        who: WRITERS,
        body: |_| json!({ "present": [], "guests": "王书记", "resolutions": [] }),
        status: 200,
    },
    RouteCase { method: "GET", path: MINUTES, who: READERS, body: none, status: 200 },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/meetings/{meeting}/notice",
        who: WRITERS,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/meetings/{meeting}/scans",
        who: WRITERS,
        body: |_| json!(crate::support::pictures::PAPER),
        status: 201,
    },
    RouteCase { method: "GET", path: SCAN, who: READERS, body: none, status: 200 },
    RouteCase { method: "DELETE", path: SCAN, who: WRITERS, body: none, status: 204 },
    // The resolutions are not posted: `board_log.rs` posts some.
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/meetings/{meeting}/evidence",
        who: READERS,
        body: none,
        status: 409,
    },
    // No member has changed.
    RouteCase { method: "PUT", path: TICK, who: READERS, body: none, status: 404 },
    RouteCase { method: "DELETE", path: TICK, who: READERS, body: none, status: 404 },
];
