//! The attachment routes.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use super::world::ROLES;
use crate::support::pictures::PAPER;

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/annexes",
        who: Roles(&["chair", "member"]),
        body: |_| json!(PAPER),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/annexes/{sha256}",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/annexes/{sha256}",
        who: Anybody,
        body: none,
        status: 404,
    },
];
