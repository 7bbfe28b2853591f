//! The routes of petitions.

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none, route};
use crate::builders::with_code;
use crate::prelude::*;

const PHONE: &str = "13904317788";

fn owner() -> Value {
    json!({ "unit": { "building": "1", "stair": "1", "room": "102" }, "name": "张三" })
}

/// Returns the id of a new petition and its initiator's pass.
pub(super) fn open(server: &Server, community: &str) -> (String, String) {
    let public = format!("/api/v1/public/communities/{community}");
    let request = json!({ "kind": "first_meeting", "owner": owner() });
    let body = with_code(server, &format!("{public}/petition-code"), &owner(), PHONE, request);
    let opened = server.post(&format!("{public}/petitions"), &body).ok(201);
    (
        opened["id"].as_str().unwrap().to_owned(),
        opened["pass"]["secret"].as_str().unwrap().to_owned(),
    )
}

macro_rules! public {
    ($rest:literal) => {
        concat!("/api/v1/public/communities/{community}", $rest)
    };
}

/// The petition tests cover the routes that need a valid code or signer token.
pub(super) const TABLE: &[RouteCase] = &[
    route(
        "GET",
        "/api/v1/communities/{community}/petitions",
        Roles(&["chair", "member", "supervisor"]),
        none,
        200,
    ),
    route(
        "GET",
        "/api/v1/communities/{community}/petitions/{petition}",
        Roles(&["supervisor"]),
        none,
        200,
    ),
    route(
        "GET",
        "/api/v1/communities/{community}/petitions/{petition}/table",
        Roles(&["supervisor"]),
        none,
        200,
    ),
    route("GET", public!("/petitions"), Anybody, none, 200),
    route("POST", public!("/petition-code"), Anybody, |_| owner(), 202),
    route(
        "POST",
        public!("/petitions"),
        Anybody,
        |_| {
            json!({
                "kind": "recall",
                "text": "罢免",
                "owner": owner(),
                "challenge": "x",
                "code": "1"
            })
        },
        422,
    ),
    route("GET", public!("/petitions/{petition}"), Anybody, none, 200),
    route("GET", public!("/petitions/{petition}/sheet"), Anybody, none, 200),
    route("POST", public!("/petitions/{petition}/code"), Anybody, |_| owner(), 202),
    route(
        "POST",
        public!("/petitions/{petition}/pass"),
        Anybody,
        |_| json!({ "owner": owner(), "challenge": "x", "code": "1" }),
        422,
    ),
    route("GET", public!("/petitions/{petition}/signature"), Anybody, none, 401),
    route("PUT", public!("/petitions/{petition}/signature"), Anybody, none, 401),
    route("DELETE", public!("/petitions/{petition}/signature"), Anybody, none, 401),
    route("POST", public!("/initiator/code"), Anybody, |_| json!({ "phone": PHONE }), 202),
    route(
        "POST",
        public!("/initiator/pass"),
        Anybody,
        |_| json!({ "phone": PHONE, "challenge": "x", "code": "1" }),
        422,
    ),
    route("GET", public!("/initiator/resume"), Anybody, none, 200),
    route("DELETE", public!("/initiator/resume"), Anybody, none, 204),
    route("GET", public!("/initiator/petitions"), Anybody, none, 200),
    route("GET", public!("/initiator/petitions/{petition}"), Anybody, none, 200),
    route("GET", public!("/initiator/petitions/{petition}/table"), Anybody, none, 200),
    route("POST", public!("/initiator/petitions/{petition}/signatures"), Anybody, |_| owner(), 200),
    route(
        "DELETE",
        public!("/initiator/petitions/{petition}/signatures/{signature}"),
        Anybody,
        none,
        404,
    ),
    route("POST", public!("/initiator/petitions/{petition}/hand-in"), Anybody, none, 204),
    route("POST", public!("/initiator/petitions/{petition}/abandon"), Anybody, none, 409),
    route("GET", public!("/initiator/petitions/{petition}/evidence.zip"), Anybody, none, 200),
    route(
        "GET",
        "/api/v1/communities/{community}/petitions/{petition}/evidence.zip",
        Roles(&["supervisor"]),
        none,
        200,
    ),
];
