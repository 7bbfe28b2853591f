//! The routes of casting, and of the public log.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none, possession};

pub(super) const TABLE: &[RouteCase] = &[
    // Voting has not opened. The casting tests cover the success cases.
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/challenges",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/lost-receipts",
        who: Anybody,
        body: |_| json!({ "receipt": "x" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions",
        who: Anybody,
        body: |_| {
            json!({
                "credential": "0".repeat(64),
                "serial": "K7P4-92XD",
                "nonce": "0",
                "proof": possession()
            })
        },
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions/code",
        who: Anybody,
        body: |_| json!({ "session": "nobody has this" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions/confirm",
        who: Anybody,
        body: |_| {
            json!({
                "session": "nobody has this",
                "level": "sms",
                "challenge": "x",
                "typed": "123456"
            })
        },
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions/official",
        who: Anybody,
        body: |_| json!({ "session": "nobody has this" }),
        status: 409,
    },
    // The request is signed, but no voter was referred to the real-name service.
    RouteCase {
        method: "POST",
        path: "/api/v1/identity/confirmations",
        who: Anybody,
        body: |_| json!({ "reference": "x", "name": "王小明", "last_four": "123X" }),
        status: 410,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/cast-sessions/token",
        who: Anybody,
        body: |_| {
            json!({
                "session": "x",
                "credential": "0".repeat(64),
                "nonce": "0",
                "proof": possession()
            })
        },
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/sent-slips/code",
        who: Anybody,
        body: |_| json!({ "serial": "K7P4-92XD" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/sent-slips/release",
        who: Anybody,
        body: |_| {
            json!({
                "serial": "K7P4-92XD",
                "challenge": "x",
                "code": "123456",
                "last_four": "123X"
            })
        },
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/ballots",
        who: Anybody,
        body: |_| json!({ "ballot": "{}" }),
        status: 401,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/receipts/{tracker}",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/trackers/{code}",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/turnout",
        who: Anybody,
        body: none,
        status: 409,
    },
    // Nobody has voted. The counting tests cover the success case.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voters/{number}/void-ballot",
        who: Roles(&["chair"]),
        body: |_| json!({ "reason": "本人说没有投过" }),
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/log/checkpoint",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/log/entries",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/log/inclusion",
        who: Anybody,
        body: none,
        status: 422,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/log/consistency",
        who: Anybody,
        body: none,
        status: 422,
    },
    RouteCase {
        method: "GET",
        path: "/.well-known/jwks.json",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/turnout",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/attestations/look",
        who: Roles(&["teller", "canvasser"]),
        body: |_| json!({ "serial": "K7P4-92XD", "pairing": "1234" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/attestations",
        who: Roles(&["teller", "canvasser"]),
        body: |_| json!({ "serial": "K7P4-92XD", "pairing": "1234" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/turnout/days",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/voter-requests",
        who: Anybody,
        body: |_| json!({ "building": "1", "stair": "1", "room": "101", "wants": "slip" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/voter-requests/own",
        who: Anybody,
        body: |_| {
            json!({
                "unit": { "building": "1", "stair": "1", "room": "101" },
                "way": "slip"
            })
        },
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/voter-requests/own",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/look",
        who: Roles(&["chair", "member", "teller", "canvasser"]),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/approve-address",
        who: Roles(&["chair", "member", "teller", "canvasser"]),
        body: |_| json!({ "address": "椰林路 5 号", "method": "video" }),
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/done",
        who: Roles(&["chair", "member", "teller", "canvasser"]),
        body: none,
        status: 404,
    },
];
