//! The routes for the list of homes, door visits and reminders. This poll has no slips, so the
//! voting tests cover the success cases.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};

const SEE: &[&str] = &["chair", "member", "supervisor", "teller", "canvasser"];
const LOOK: &[&str] = &["chair", "member", "supervisor", "canvasser"];
const VISIT: &[&str] = &["chair", "member", "teller", "canvasser"];

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/ticks",
        who: Roles(VISIT),
        body: |_| json!({ "building": "1", "stair": "1", "tick": [1] }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/ticks/sheet",
        who: Roles(SEE),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/ticks/unmatched",
        who: Roles(&["chair", "teller"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/homes",
        who: Roles(SEE),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/homes/summary",
        who: Roles(SEE),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/homes/deliveries",
        who: Roles(VISIT),
        body: |_| json!({ "voters": [1], "how": "letterbox" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/homes/{number}/call",
        who: Roles(SEE),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/doors/lists",
        who: Roles(&["chair", "member", "supervisor", "teller"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/doors/register",
        who: Roles(LOOK),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/doors/photo-rule",
        who: Roles(&["chair"]),
        body: |_| json!({ "photo_rule": "always" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/doors/notice",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/visits",
        who: Roles(VISIT),
        body: |_| {
            json!({
                "id": "0".repeat(32),
                "number": 1,
                "outcome": "refused",
                "at": "2026-05-01T10:00:00Z"
            })
        },
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/visits/{visit}/take-back",
        who: Roles(VISIT),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/visits/{visit}/photo",
        who: Roles(LOOK),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/reminders",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/reminders",
        who: Roles(&["chair"]),
        body: |_| json!({ "building": "1", "stair": "1" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions/reminder",
        who: Anybody,
        body: |_| json!({ "session": "nobody has this" }),
        status: 409,
    },
];
