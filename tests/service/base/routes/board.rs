//! The routes for a community's public page and notice board.

use serde_json::json;

use super::Who::{Anybody, Roles};
use super::{Known, ROLES, none};

const WRITERS: &[&str] = &["chair", "member"];

const fn staff(path: &'static str) -> Known {
    Known { method: "GET", path, who: Roles(&ROLES), body: none, done: 200 }
}

const fn supervisor(path: &'static str, done: u16) -> Known {
    Known { method: "GET", path, who: Roles(&["supervisor"]), body: none, done }
}

const fn public(path: &'static str, done: u16) -> Known {
    Known { method: "GET", path, who: Anybody, body: none, done }
}

pub(super) const TABLE: &[Known] = &[
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/board",
        who: Roles(WRITERS),
        body: |_| json!({ "kind": "notice", "title": "停水通知", "text": "明天上午停水。" }),
        done: 201,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/board/preview",
        who: Roles(WRITERS),
        body: |_| json!({ "text": "明天上午停水。" }),
        done: 200,
    },
    Known { who: Roles(WRITERS), ..staff("/api/v1/communities/{community}/board/defaults") },
    staff("/api/v1/communities/{community}/board"),
    staff("/api/v1/communities/{community}/board/poster"),
    staff("/api/v1/communities/{community}/board/{entry}"),
    staff("/api/v1/communities/{community}/board/{entry}/print"),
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
    // The entry has no final sum: `extent.rs` posts one.
    public("/api/v1/public/communities/{community}/board/{entry}/shares", 404),
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/board/{entry}/take-down",
        who: Roles(WRITERS),
        body: |_| json!({ "only_files": true }),
        done: 200,
    },
    Known {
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
        done: 200,
    },
    // `take_downs.rs` covers the success case.
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/take-downs/{take_down}/undo",
        who: Roles(&["chair", "member", "supervisor", "operator"]),
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/take-downs/{take_down}/text",
        who: Roles(&["chair", "member", "supervisor", "operator"]),
        body: none,
        done: 404,
    },
    supervisor("/api/v1/communities/{community}/take-downs", 200),
    // `take_downs.rs` covers reading the retained copies.
    supervisor("/api/v1/communities/{community}/take-downs/{take_down}", 404),
    supervisor("/api/v1/communities/{community}/take-downs/{take_down}/annexes/{sha256}", 404),
];
