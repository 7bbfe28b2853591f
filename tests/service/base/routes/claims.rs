//! The routes of owners' claims.

use serde_json::json;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use crate::builders::claims;
use crate::support::pictures::PAPER;

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/claims",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/claims/{claim}",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/claims/{claim}/look",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/claims/{claim}/files/{file}",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    // This claimant is not on the roll. The claim tests cover the success case.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/claims/{claim}/confirm",
        who: Roles(&["chair", "member", "supervisor"]),
        body: |_| json!({ "base": "none", "becomes": "contact", "answer": "已登记" }),
        status: 422,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/claims/{claim}/second-review",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "verdict": "approve" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/owner-changes/look",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/owner-changes/review",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "change": "none", "verdict": "approve" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/claims/{claim}/reject",
        who: Roles(&["chair", "member", "supervisor"]),
        body: |_| json!({ "reason": "not_proven", "answer": "请补充权证照片" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/claims",
        who: Anybody,
        body: |_| claims::of("3-2-501", "王小明", "13904310001"),
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/claims/code",
        who: Anybody,
        body: |_| json!({ "phone": "13904310001" }),
        status: 202,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/claims/pass",
        who: Anybody,
        body: |_| json!({ "phone": "13904310001", "challenge": "000000", "code": "000000" }),
        status: 410,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/claims/{number}",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/claim-queue",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/registrations",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/registrations",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/claims/{number}/leave",
        who: Anybody,
        body: none,
        status: 204,
    },
    // These claims enrol no phone, so they have no key. The enrolment tests cover the success cases.
    RouteCase {
        method: "PUT",
        path: "/api/v1/public/claims/{number}/photo",
        who: Anybody,
        body: |_| PAPER.into(),
        status: 403,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/public/claims/{number}/way",
        who: Anybody,
        body: |_| json!({ "way": "live" }),
        status: 403,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/claims/{number}/move",
        who: Anybody,
        body: |_| json!({ "code": "482915" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/owner/registered-pass",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/ballot-links",
        who: Anybody,
        body: |_| json!({ "key": "unknown" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/claims/{number}/files",
        who: Anybody,
        body: |_| PAPER.into(),
        status: 201,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/public/claims/{number}/files/{file}",
        who: Anybody,
        body: none,
        status: 204,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/public/claims/{number}",
        who: Anybody,
        body: none,
        status: 204,
    },
];
