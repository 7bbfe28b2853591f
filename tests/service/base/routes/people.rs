//! The routes of accounts, communities and their staff.

use super::table::Who::{Anybody, Roles, SignedIn};
use super::table::{RouteCase, about, none};
use super::world::ROLES;
use crate::builders::fictional_holidays;
use crate::prelude::*;
use crate::support::server::secret;

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase { method: "GET", path: "/health/live", who: Anybody, body: none, status: 200 },
    RouteCase { method: "GET", path: "/health/ready", who: Anybody, body: none, status: 200 },
    RouteCase { method: "GET", path: "/metrics", who: Anybody, body: none, status: 200 },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/service",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/sessions",
        who: Anybody,
        body: |world| json!({ "login": world.people["chair"].login, "password": PASSWORD }),
        status: 201,
    },
    // Two-factor authentication is off here. Its own tests turn it on.
    RouteCase {
        method: "POST",
        path: "/api/v1/sessions/codes",
        who: Anybody,
        body: |world| json!({ "login": world.people["chair"].login, "password": PASSWORD }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/me/codes",
        who: SignedIn,
        body: |_| json!({ "phone": "13904310002" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/me/security",
        who: SignedIn,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/me/sign-ins",
        who: SignedIn,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/me/other-sessions",
        who: SignedIn,
        body: none,
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/me/tokens",
        who: SignedIn,
        body: |_| json!({ "name": "每周报表", "password": PASSWORD }),
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/me/authenticator",
        who: SignedIn,
        body: |_| json!({ "key": "A".repeat(32), "app_code": "wrong", "password": PASSWORD }),
        status: 422,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/me/authenticator/remove",
        who: SignedIn,
        body: |_| json!({ "password": PASSWORD, "code": "123456" }),
        status: 409,
    },
    RouteCase { method: "GET", path: "/api/v1/me/tokens", who: SignedIn, body: none, status: 200 },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/tokens/{token}",
        who: SignedIn,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/tokens",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/sign-ins",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/second-factor",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/system/second-factor",
        who: Roles(&["operator"]),
        body: |_| json!({ "is_on": false }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/account-warnings",
        who: Roles(&["supervisor"]),
        body: none,
        status: 200,
    },
    // This request has no cookie. The session tests cover the success case.
    RouteCase {
        method: "POST",
        path: "/api/v1/sessions/refresh",
        who: Anybody,
        body: none,
        status: 401,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/invitations/accept",
        who: Anybody,
        body: |world| {
            let link = world.people["chair"].invite(&world.community, "member");
            json!({ "secret": link, "login": "somebody-new", "name": "李四", "password": PASSWORD })
        },
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/invitations/reset",
        who: Anybody,
        body: |world| {
            let path = world.path("/api/v1/communities/{community}/staff/{account}/reset");
            let made = world.people["chair"].request("POST", &path).send().ok(201);
            json!({ "secret": secret(made["link"].as_str().unwrap()), "password": PASSWORD })
        },
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/invitations/join",
        who: SignedIn,
        body: |world| {
            json!({
                "secret": world.people["chair"].invite(&world.community, "teller")
            })
        },
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/invitations/look",
        who: Anybody,
        body: |world| {
            json!({
                "secret": world.people["chair"].invite(&world.community, "teller")
            })
        },
        status: 200,
    },
    RouteCase { method: "GET", path: "/api/v1/me", who: SignedIn, body: none, status: 200 },
    RouteCase { method: "GET", path: "/api/v1/me/profile", who: SignedIn, body: none, status: 200 },
    RouteCase {
        method: "PUT",
        path: "/api/v1/me/profile",
        who: SignedIn,
        body: |_| json!({ "name": "李四", "phone": "13904310002" }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/checks",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/holidays",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/system/holidays",
        who: Roles(&["operator"]),
        body: |_| fictional_holidays(2028),
        status: 204,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/usage",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/usage/communities",
        who: Roles(&["operator"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/system/limits",
        who: Roles(&["operator"]),
        body: |_| json!({ "limit": "estate_mib", "amount": 4096 }),
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/system/test-messages",
        who: Roles(&["operator"]),
        body: |_| json!({ "phone": "13904310002" }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/system/clock",
        who: SignedIn,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/system/clock/confirm",
        who: Roles(&["operator"]),
        body: |_| json!({ "now": "2026-03-02T01:00:00Z" }),
        status: 204,
    },
    RouteCase { method: "GET", path: "/api/v1/work", who: SignedIn, body: none, status: 200 },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities",
        who: SignedIn,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities",
        who: Roles(&["operator"]),
        body: about,
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}",
        who: Roles(&["operator", "chair", "street"]),
        body: about,
        status: 200,
    },
    // A real community is never deleted.
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/rehearsal",
        who: Roles(&["chair"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/rehearsal",
        who: Roles(&["chair"]),
        body: none,
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/staff",
        who: Roles(&["operator", "chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/audit",
        who: Roles(&["chair", "supervisor", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/invitations",
        who: Roles(&["operator", "chair"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/invitations",
        who: Roles(&["operator", "chair"]),
        body: |_| json!({ "role": "member" }),
        status: 201,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/staff/{account}/roles/{role}/buildings",
        who: Roles(&["operator", "chair"]),
        body: |_| json!({ "buildings": ["1栋"] }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/staff/{account}/contact",
        who: Roles(&["chair", "member", "supervisor"]),
        body: |_| json!({ "purpose": "call" }),
        status: 200,
    },
];

/// Routes that revoke a role or an invitation. They run after the routes that need those.
pub(super) const AFTERWARDS: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/staff/{account}/reset",
        who: Roles(&["operator", "chair"]),
        body: none,
        status: 201,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/invitations/{invitation}",
        who: Roles(&["operator", "chair"]),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/staff/{account}/roles/{role}",
        who: Roles(&["operator", "chair"]),
        body: none,
        status: 204,
    },
];

/// Routes that end the caller's session.
pub(super) const LAST: &[RouteCase] = &[
    RouteCase {
        method: "PUT",
        path: "/api/v1/me/password",
        who: SignedIn,
        body: |_| json!({ "old": PASSWORD, "password": "另一个很长很长的密码" }),
        status: 204,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/sessions/current",
        who: SignedIn,
        body: none,
        status: 204,
    },
];
