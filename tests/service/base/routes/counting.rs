//! The routes for counting and data retention.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use super::world::ROLES;

pub(super) const TABLE: &[RouteCase] = &[
    // Voting has not closed. The counting tests cover the success cases.
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/count",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/record",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/tasks",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/retention",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/retention/hold",
        who: Roles(&["chair", "supervisor"]),
        body: |_| json!({ "reason": "业主已起诉" }),
        status: 204,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/retention/hold",
        who: Roles(&["chair", "supervisor"]),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/people.bel",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/area.bel",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/result",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/result",
        who: Roles(&["chair", "supervisor", "auditor"]),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/certificate.jws",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/participants",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/voters/{number}/extract",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/time-stamps",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/opening.tsr",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/certificate.tsr",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/trustee/signature",
        who: Anybody,
        body: |_| json!({ "secret": "x", "signature": "{}" }),
        status: 410,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/trustee/share",
        who: Anybody,
        body: |_| json!({ "secret": "x", "share": "{}" }),
        status: 410,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/publish-result",
        who: Roles(&["chair"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/publish-result-before-answers",
        who: Roles(&["chair"]),
        body: |_| json!({ "reason": "三天期限今天到" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/make-final",
        who: Roles(&["chair"]),
        body: |_| json!({}),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/file",
        who: Roles(&["chair"]),
        body: none,
        status: 409,
    },
];
