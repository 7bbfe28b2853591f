//! The routes for a community's public page and notice board.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use super::world::ROLES;

const WRITERS: &[&str] = &["chair", "member"];

const fn staff(path: &'static str) -> RouteCase {
    RouteCase { method: "GET", path, who: Roles(&ROLES), body: none, status: 200 }
}

const fn supervisor(path: &'static str, status: u16) -> RouteCase {
    RouteCase { method: "GET", path, who: Roles(&["supervisor"]), body: none, status }
}

const fn public(path: &'static str, status: u16) -> RouteCase {
    RouteCase { method: "GET", path, who: Anybody, body: none, status }
}

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/board",
        who: Roles(WRITERS),
        body: |_| json!({ "kind": "notice", "title": "停水通知", "text": "明天上午停水。" }),
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/board/preview",
        who: Roles(WRITERS),
        body: |_| json!({ "text": "明天上午停水。" }),
        status: 200,
    },
    RouteCase { who: Roles(WRITERS), ..staff("/api/v1/communities/{community}/board/defaults") },
    staff("/api/v1/communities/{community}/board"),
    staff("/api/v1/communities/{community}/board/poster"),
    staff("/api/v1/communities/{community}/board/{entry}"),
    staff("/api/v1/communities/{community}/board/{entry}/print"),
    public("/api/v1/public/places", 200),
    public("/api/v1/public/communities", 200),
    public("/api/v1/public/communities/{community}", 200),
    public("/api/v1/public/communities/{community}/board", 200),
    public("/api/v1/public/communities/{community}/board/checkpoint", 200),
    public("/api/v1/public/communities/{community}/board/log", 200),
    public("/api/v1/public/communities/{community}/board/{entry}", 200),
    public("/api/v1/public/communities/{community}/board/{entry}/evidence", 200),
    public("/api/v1/public/communities/{community}/board/{entry}/frozen", 200),
    public("/api/v1/public/communities/{community}/board/{entry}/print", 200),
    public("/api/v1/public/communities/{community}/board/{entry}/annexes/{sha256}", 200),
    // The entry has no final sum: `scope.rs` posts one.
    public("/api/v1/public/communities/{community}/board/{entry}/shares", 404),
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/take-downs",
        who: Roles(&["chair", "member", "supervisor", "operator"]),
        body: |world| {
            json!({
                "subject": "entry",
                "id": world.entry,
                "scope": "files",
                "reason": "附件里有电话"
            })
        },
        status: 200,
    },
    // `take_downs.rs` covers the success case.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/take-downs/{take_down}/undo",
        who: Roles(&["chair", "member", "supervisor", "operator"]),
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/take-downs/{take_down}/text",
        who: Roles(&["chair", "member", "supervisor", "operator"]),
        body: none,
        status: 404,
    },
    supervisor("/api/v1/communities/{community}/take-downs", 200),
    // `take_downs.rs` covers reading the retained copies.
    supervisor("/api/v1/communities/{community}/take-downs/{take_down}", 404),
    supervisor("/api/v1/communities/{community}/take-downs/{take_down}/annexes/{sha256}", 404),
];
