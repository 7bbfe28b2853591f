//! In-person checks made in advance.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/check-offer",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/owner/check-requests",
        who: Anybody,
        body: |_| json!({ "unit": { "building": "1", "room": "101" }, "name": "张三" }),
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/owner/check-requests/collect",
        who: Anybody,
        body: |_| json!({ "secret": "unknown" }),
        status: 410,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions/check",
        who: Anybody,
        body: |_| json!({ "session": "unknown", "passes": [] }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/identity-checks",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/identity-checks/revoke",
        who: Roles(&["chair", "supervisor"]),
        body: |_| json!({ "check": "unknown" }),
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/check-requests/look",
        who: Roles(&["teller", "canvasser", "chair", "member", "supervisor"]),
        body: |_| json!({ "serial": "582047193366" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/check-requests/confirm",
        who: Roles(&["teller", "canvasser", "chair", "member", "supervisor"]),
        body: |_| json!({ "serial": "582047193366" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/check-requests/decline",
        who: Roles(&["teller", "canvasser", "chair", "member", "supervisor"]),
        body: |_| json!({ "serial": "582047193366" }),
        status: 403,
    },
];
