//! The paper ballot routes. This poll is not announced and has no tellers, so the paper ballot
//! tests cover the success cases.

use serde_json::{Value, json};

use super::table::RouteCase;
use super::table::Who::Roles;
use super::table::none;
use super::world::World;
use crate::support::pictures::PAPER;

const TELLER: &[&str] = &["teller"];
const TELLER_OR_CHAIR: &[&str] = &["chair", "teller"];
const SEE: &[&str] = &["chair", "member", "supervisor", "teller", "auditor"];
const SEE_TOTALS: &[&str] = &["chair", "supervisor", "teller", "auditor"];

fn paper_serial_body(_: &World<'_>) -> Value {
    json!({ "serial": "K7P4-92XD" })
}

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/draft",
        who: Roles(TELLER),
        body: |_| json!({ "method": "read_aloud" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/draft-key",
        who: Roles(TELLER),
        body: none,
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/layout",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers",
        who: Roles(TELLER),
        body: |_| json!({ "count": 3 }),
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/list",
        who: Roles(TELLER),
        body: none,
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/issue",
        who: Roles(TELLER),
        body: |_| json!({ "building": "1号楼" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/hand-over",
        who: Roles(&["teller", "canvasser"]),
        body: paper_serial_body,
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/return",
        who: Roles(TELLER_OR_CHAIR),
        body: |_| json!({ "serial": "K7P4-92XD", "envelope": "sound" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/tally",
        who: Roles(TELLER),
        body: |_| {
            json!({
                "pile": { "unused": 0, "valid": 0, "void": 0, "duplicate": 0 },
                "questions": []
            })
        },
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/totals",
        who: Roles(SEE_TOTALS),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/sheet",
        who: Roles(SEE_TOTALS),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/forms",
        who: Roles(TELLER),
        body: |_| json!({ "building": "1号楼" }),
        status: 403,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/scan",
        who: Roles(TELLER),
        body: |_| json!(PAPER),
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/scan",
        who: Roles(SEE_TOTALS),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/seal",
        who: Roles(TELLER),
        body: |_| json!({ "scan": "00" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/begin-anew",
        who: Roles(TELLER),
        body: |_| json!({ "reason": "住院" }),
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/hand-outs",
        who: Roles(&["teller", "canvasser"]),
        body: none,
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/hand-outs",
        who: Roles(&["teller", "canvasser"]),
        body: |_| json!({ "building": "1", "stair": "1" }),
        status: 403,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/review",
        who: Roles(TELLER_OR_CHAIR),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/look-up",
        who: Roles(TELLER_OR_CHAIR),
        body: paper_serial_body,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/reversals",
        who: Roles(TELLER_OR_CHAIR),
        body: |_| json!({ "serial": "K7P4-92XD", "envelope": "sound" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/papers/settlements",
        who: Roles(TELLER_OR_CHAIR),
        body: paper_serial_body,
        status: 409,
    },
];
