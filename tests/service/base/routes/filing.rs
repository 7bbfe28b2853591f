//! The routes for proxy authorisations, ballot boxes and filing.

use serde_json::json;

use super::table::Who::Roles;
use super::table::{RouteCase, none};
use crate::support::pictures::PAPER;

const TELLER: &[&str] = &["teller"];
const DOORS: &[&str] = &["teller", "canvasser"];
const GROUP: &[&str] = &["chair", "member"];
const SEE: &[&str] = &["chair", "member", "supervisor"];
const PAST: &str = "2020-01-01T00:00:00Z";

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/mandates",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/mandates",
        who: Roles(DOORS),
        body: |_| {
            json!({
                "kind": "help",
                "number": 1,
                "witnesses": ["甲", "乙"],
                "property_staff": false
            })
        },
        status: 403,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/polls/{poll}/mandates/{mandate}",
        who: Roles(DOORS),
        body: none,
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/boxes",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/boxes",
        who: Roles(&["chair", "teller"]),
        body: |_| {
            json!({ "opened_at": PAST, "place": "门厅", "boxes": "1", "witnesses": ["甲", "乙"],
            "seals_intact": true, "remark": "" })
        },
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/boxes/seals",
        who: Roles(&["chair", "teller"]),
        body: |_| json!({ "box": "北门", "sealed_at": PAST, "envelopes": 3 }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/areas",
        who: Roles(TELLER),
        body: none,
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/documents/{folder}",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/documents/{folder}",
        who: Roles(GROUP),
        body: |_| json!(PAPER),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/documents/{folder}/{file}",
        who: Roles(SEE),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/polls/{poll}/documents/{folder}/{file}",
        who: Roles(GROUP),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/sheets/{sheet}",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/filing",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/filing/bundle",
        who: Roles(SEE),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/filing/minutes",
        who: Roles(GROUP),
        body: |_| json!({ "host": "甲", "recorder": "乙", "guests": "", "remarks": "" }),
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/filing/dealings",
        who: Roles(GROUP),
        body: |_| json!({ "event": "asked", "at": PAST, "office": "街道", "text": "用房证明" }),
        status: 204,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/polls/{poll}/filing/dealings/{dealing}",
        who: Roles(GROUP),
        body: none,
        status: 404,
    },
];
