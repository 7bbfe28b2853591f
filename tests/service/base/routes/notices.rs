//! The routes of notices.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{NOTICE, NOTICES, POSTINGS, RouteCase, none};
use super::world::ROLES;

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase { method: "GET", path: NOTICES, who: Roles(&ROLES), body: none, status: 200 },
    RouteCase {
        method: "POST",
        path: NOTICES,
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "kind": "group_formed" }),
        status: 201,
    },
    RouteCase { method: "GET", path: NOTICE, who: Roles(&ROLES), body: none, status: 200 },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/sheet",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: NOTICE,
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "parts": [], "places": [] }),
        status: 200,
    },
    // The previous route changed the version. The notice tests cover a successful deletion.
    RouteCase {
        method: "DELETE",
        path: NOTICE,
        who: Roles(&["chair", "member"]),
        body: none,
        status: 412,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/freeze",
        who: Roles(&["chair"]),
        body: none,
        status: 200,
    },
    // The notice has no such place. The tests of notice boards drop and restore a real one.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/drop-place",
        who: Roles(&["chair"]),
        body: |_| json!({ "place": "车库公告栏", "reason": "没有公告栏" }),
        status: 422,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/restore-place",
        who: Roles(&["chair"]),
        body: |_| json!({ "place": "车库公告栏" }),
        status: 422,
    },
    RouteCase { method: "GET", path: POSTINGS, who: Roles(&ROLES), body: none, status: 200 },
    // This table can only send text. The notice tests upload a real photo.
    RouteCase {
        method: "POST",
        path: POSTINGS,
        who: Roles(&["chair", "member", "supervisor", "canvasser"]),
        body: |_| "no picture".into(),
        status: 415,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings/{posting}/photo",
        who: Roles(&["chair", "member", "supervisor", "canvasser"]),
        body: none,
        status: 200,
    },
    // A frozen notice is public in every state of its poll.
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/notices",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/notices/{digest}",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/notices/{digest}/frozen",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/notices/{digest}/print",
        who: Anybody,
        body: none,
        status: 200,
    },
];
