//! The routes for rulings. This poll has no result, so the tests of rulings cover the success cases.

use serde_json::json;

use super::table::Who::Roles;
use super::table::{RouteCase, none};
use crate::support::pictures::PAPER;

const PANEL: &[&str] = &["operator", "chair", "member", "supervisor", "teller"];

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/staff-questions",
        who: Roles(PANEL),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/staff-questions/confirm",
        who: Roles(PANEL),
        body: |_| json!({ "question": "unknown" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/rulings",
        who: Roles(PANEL),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/rulings",
        who: Roles(PANEL),
        body: |_| json!({ "kind": "stands", "reason": "已核实" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/confirm",
        who: Roles(PANEL),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/withdraw",
        who: Roles(PANEL),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/scan",
        who: Roles(PANEL),
        body: |_| json!(PAPER),
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/scan",
        who: Roles(PANEL),
        body: none,
        status: 404,
    },
];
