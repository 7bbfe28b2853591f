//! The routes of messages.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/messages",
        who: Roles(&["operator", "chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/messages/trial",
        who: Roles(&["operator", "chair"]),
        body: none,
        status: 202,
    },
    RouteCase { method: "GET", path: "/api/v1/public/sms", who: Anybody, body: none, status: 200 },
    RouteCase {
        method: "POST",
        path: "/api/v1/messages/reports",
        who: Anybody,
        body: |_| json!({ "reports": [{ "id": "none-of-ours", "state": "delivered" }] }),
        status: 204,
    },
];
