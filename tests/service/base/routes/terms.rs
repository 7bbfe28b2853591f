//! The routes for committee terms.

use super::table::Who::{self, Anybody, Roles};
use super::table::{RouteCase, none};
use super::world::World;
use crate::prelude::*;

const KEEPERS: Who = Roles(&["chair", "supervisor"]);
const SECOND_PARTIES: Who = Roles(&["chair", "supervisor", "operator"]);

/// Three of five seats are taken. Nobody is on the roll, so its changes leave the term alone.
fn committee(server: &Server) -> Value {
    let members =
        json!([{ "name": "周五", "office": "director" }, { "name": "吴八" }, { "name": "赵六" }]);
    json!({
        "starts_on": crate::builders::terms::day(server, -30),
        "ends_on": crate::builders::terms::day(server, 1000),
        "seats": 5,
        "members": members
    })
}

pub(super) fn enter(server: &Server, chair: &Person<'_>, community: &str) -> Value {
    chair.post(&format!("/api/v1/communities/{community}/terms"), &committee(server)).ok(201)
}

fn member(world: &World<'_>, position: usize) -> Value {
    world.term["members"][position]["id"].clone()
}

/// It comes last, because its last route replaces the term.
pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/terms/current",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/terms",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/terms/{term}",
        who: KEEPERS,
        body: |world| {
            json!({
                "starts_on": world.term["starts_on"],
                "ends_on": world.term["ends_on"],
                "director": member(world, 1)
            })
        },
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/terms/{term}/members/{member}",
        who: KEEPERS,
        body: |_| json!({ "name": "周武" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/terms/{term}/members",
        who: KEEPERS,
        body: |_| json!({ "name": "孙七" }),
        status: 202,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/terms/{term}/events",
        who: KEEPERS,
        body: |world| json!({ "kind": "resigned", "member": member(world, 2) }),
        status: 201,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/terms/{term}/events/{event}",
        who: KEEPERS,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/terms/{term}/invitations",
        who: KEEPERS,
        body: |world| json!({ "member": member(world, 0) }),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/term-proposals",
        who: Roles(&["chair", "member", "supervisor", "operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/term-proposals/{proposal}/confirm",
        who: SECOND_PARTIES,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/term-proposals/{proposal}/reject",
        who: SECOND_PARTIES,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/me/hand-overs",
        who: Who::SignedIn,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/terms/{term}/hand-over/print",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    // The director has no account.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/terms/{term}/hand-over",
        who: KEEPERS,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/terms/{term}/polls",
        who: Roles(&["chair", "member"]),
        body: |world| json!({ "purpose": "recall", "recalls": [{ "member": member(world, 0) }] }),
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/terms",
        who: KEEPERS,
        body: |world| committee(world.server),
        status: 201,
    },
];
