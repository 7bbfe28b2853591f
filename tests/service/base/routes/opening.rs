//! The routes for opening a poll: trustees, voters and slips. This poll is not announced, so the
//! opening tests cover the success cases.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use super::world::ROLES;

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/extend",
        who: Roles(&["chair"]),
        body: |_| json!({ "until": "2027-01-01T00:00:00Z" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/team",
        who: Roles(&["chair"]),
        body: |_| {
            let colleagues =
                ["刘敏", "陈志远"].map(|name| json!({ "name": name, "side": "owners" }));
            json!({ "chair_side": "office", "colleagues": colleagues, "key_holders": "team" })
        },
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/team",
        who: Roles(&["operator", "chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    // The first place is the chair's, who needs no invitation.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/team/{place}/invitation",
        who: Roles(&["chair"]),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/team/trustee-link",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 201,
    },
    // Most of these routes reject a draft poll.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/trustees",
        who: Roles(&["chair"]),
        body: |_| json!({ "singles": ["赵书记"] }),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/trustees",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/trustees/{place}/link",
        who: Roles(&["chair"]),
        body: none,
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters",
        who: Roles(&["chair"]),
        body: |_| json!({ "made_by": "authority" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/voters",
        who: Roles(&ROLES),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/export",
        who: Roles(&["chair"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/points",
        who: Roles(&["chair"]),
        body: |_| json!("{\"format\":\"yepiao/points/v1\",\"points\":[],\"uuid\":\"x\"}"),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip",
        who: Roles(&["chair"]),
        body: |_| json!({ "because": "lost" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/slips/print",
        who: Roles(&["chair"]),
        body: |_| json!({}),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/send",
        who: Roles(&["chair"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/void",
        who: Roles(&["chair"]),
        body: |_| json!({ "because": "misdelivered" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/code",
        who: Roles(&["chair"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/slips/sheet",
        who: Roles(&["chair"]),
        body: |_| json!({}),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/slips/deliveries",
        who: Roles(&["chair", "member", "teller", "canvasser"]),
        body: |_| json!({ "serial": "K7P4-92XD", "how": "in_person" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/slips/deliveries/{delivery}/take-back",
        who: Roles(&["chair", "member", "teller", "canvasser"]),
        body: |_| json!({ "because": "other_slip" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/slips/deliveries",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/opening",
        who: Roles(&["chair"]),
        body: |_| json!({}),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/opening",
        who: Roles(&ROLES),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/trustee/table",
        who: Anybody,
        body: |_| json!({ "secret": "nobody has this" }),
        status: 410,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/trustee/messages",
        who: Anybody,
        body: |_| json!({ "secret": "nobody has this", "step": 1, "message": "{}" }),
        status: 410,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/trustees",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/jwks.json",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/opening/{file}",
        who: Anybody,
        body: none,
        status: 404,
    },
];
