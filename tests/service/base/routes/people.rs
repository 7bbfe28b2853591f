//! The routes of accounts, communities and their staff.

use serde_json::json;

use super::Who::{Anybody, Roles, SignedIn};
use super::{Known, ROLES, about, none};
use crate::support::server::{PASSWORD, secret};

pub(super) const TABLE: &[Known] = &[
    Known { method: "GET", path: "/health/live", who: Anybody, body: none, done: 200 },
    Known { method: "GET", path: "/health/ready", who: Anybody, body: none, done: 200 },
    Known { method: "GET", path: "/metrics", who: Anybody, body: none, done: 200 },
    Known { method: "GET", path: "/api/v1/public/service", who: Anybody, body: none, done: 200 },
    Known {
        method: "POST",
        path: "/api/v1/sessions",
        who: Anybody,
        body: |world| json!({ "login": world.people["chair"].login, "password": PASSWORD }),
        done: 201,
    },
    // Two-factor authentication is off here. Its own tests turn it on.
    Known {
        method: "POST",
        path: "/api/v1/sessions/codes",
        who: Anybody,
        body: |world| json!({ "login": world.people["chair"].login, "password": PASSWORD }),
        done: 409,
    },
    Known {
        method: "POST",
        path: "/api/v1/me/codes",
        who: SignedIn,
        body: |_| json!({ "phone": "13904310002" }),
        done: 409,
    },
    Known { method: "GET", path: "/api/v1/me/security", who: SignedIn, body: none, done: 200 },
    Known { method: "GET", path: "/api/v1/me/sign-ins", who: SignedIn, body: none, done: 200 },
    Known {
        method: "DELETE",
        path: "/api/v1/me/other-sessions",
        who: SignedIn,
        body: none,
        done: 204,
    },
    Known {
        method: "POST",
        path: "/api/v1/me/tokens",
        who: SignedIn,
        body: |_| json!({ "name": "每周报表", "password": PASSWORD }),
        done: 201,
    },
    Known { method: "GET", path: "/api/v1/me/tokens", who: SignedIn, body: none, done: 200 },
    Known {
        method: "DELETE",
        path: "/api/v1/tokens/{token}",
        who: SignedIn,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/tokens",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/sign-ins",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/second-factor",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "PUT",
        path: "/api/v1/system/second-factor",
        who: Roles(&["operator"]),
        body: |_| json!({ "is_on": false }),
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/account-warnings",
        who: Roles(&["supervisor"]),
        body: none,
        done: 200,
    },
    // This request has no cookie. The session tests cover the success case.
    Known { method: "POST", path: "/api/v1/sessions/refresh", who: Anybody, body: none, done: 401 },
    Known {
        method: "POST",
        path: "/api/v1/invitations/accept",
        who: Anybody,
        body: |world| {
            let link = world.people["chair"].invites(&world.community, "member");
            json!({ "secret": link, "login": "somebody-new", "name": "李四", "password": PASSWORD })
        },
        done: 201,
    },
    Known {
        method: "POST",
        path: "/api/v1/invitations/reset",
        who: Anybody,
        body: |world| {
            let path = world.path("/api/v1/communities/{community}/staff/{account}/reset");
            let made = world.people["chair"].request("POST", &path).send().ok(201);
            json!({ "secret": secret(made["link"].as_str().unwrap()), "password": PASSWORD })
        },
        done: 204,
    },
    Known {
        method: "POST",
        path: "/api/v1/invitations/join",
        who: SignedIn,
        body: |world| {
            json!({
                "secret": world.people["chair"].invites(&world.community, "teller")
            })
        },
        done: 204,
    },
    Known {
        method: "POST",
        path: "/api/v1/invitations/look",
        who: Anybody,
        body: |world| {
            json!({
                "secret": world.people["chair"].invites(&world.community, "teller")
            })
        },
        done: 200,
    },
    Known { method: "GET", path: "/api/v1/me", who: SignedIn, body: none, done: 200 },
    Known { method: "GET", path: "/api/v1/me/profile", who: SignedIn, body: none, done: 200 },
    Known {
        method: "PUT",
        path: "/api/v1/me/profile",
        who: SignedIn,
        body: |_| json!({ "name": "李四", "phone": "13904310002" }),
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/checks",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/holidays",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "POST",
        path: "/api/v1/system/holidays",
        who: Roles(&["operator"]),
        body: |_| crate::accounts::holiday_years::invent_year(2028),
        done: 204,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/usage",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/system/usage/communities",
        who: Roles(&["operator"]),
        body: none,
        done: 200,
    },
    Known {
        method: "POST",
        path: "/api/v1/system/limits",
        who: Roles(&["operator"]),
        body: |_| json!({ "limit": "estate_mib", "amount": 4096 }),
        done: 204,
    },
    Known {
        method: "POST",
        path: "/api/v1/system/test-messages",
        who: Roles(&["operator"]),
        body: |_| json!({ "phone": "13904310002" }),
        done: 200,
    },
    Known { method: "GET", path: "/api/v1/system/clock", who: SignedIn, body: none, done: 200 },
    Known {
        method: "POST",
        path: "/api/v1/system/clock/confirm",
        who: Roles(&["operator"]),
        body: |_| json!({ "now": "2026-03-02T01:00:00Z" }),
        done: 204,
    },
    Known { method: "GET", path: "/api/v1/work", who: SignedIn, body: none, done: 200 },
    Known { method: "GET", path: "/api/v1/public/polls", who: Anybody, body: none, done: 200 },
    Known { method: "GET", path: "/api/v1/communities", who: SignedIn, body: none, done: 200 },
    Known {
        method: "POST",
        path: "/api/v1/communities",
        who: Roles(&["operator"]),
        body: about,
        done: 201,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}",
        who: Roles(&ROLES),
        body: none,
        done: 200,
    },
    Known {
        method: "PUT",
        path: "/api/v1/communities/{community}",
        who: Roles(&["operator", "chair", "street"]),
        body: about,
        done: 200,
    },
    // A real community is never deleted.
    Known {
        method: "DELETE",
        path: "/api/v1/communities/{community}/rehearsal",
        who: Roles(&["chair"]),
        body: none,
        done: 409,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/rehearsal",
        who: Roles(&["chair"]),
        body: none,
        done: 201,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/staff",
        who: Roles(&["operator", "chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/audit",
        who: Roles(&["chair", "supervisor", "auditor"]),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/invitations",
        who: Roles(&["operator", "chair"]),
        body: none,
        done: 200,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/invitations",
        who: Roles(&["operator", "chair"]),
        body: |_| json!({ "role": "member" }),
        done: 201,
    },
    Known {
        method: "PUT",
        path: "/api/v1/communities/{community}/staff/{account}/roles/{role}/buildings",
        who: Roles(&["operator", "chair"]),
        body: |_| json!({ "buildings": ["1栋"] }),
        done: 200,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/staff/{account}/contact",
        who: Roles(&["chair", "member", "supervisor"]),
        body: |_| json!({ "purpose": "call" }),
        done: 200,
    },
];

/// Routes that revoke a role or an invitation. They run after the routes that need those.
pub(super) const AFTERWARDS: &[Known] = &[
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/staff/{account}/reset",
        who: Roles(&["operator", "chair"]),
        body: none,
        done: 201,
    },
    Known {
        method: "DELETE",
        path: "/api/v1/communities/{community}/invitations/{invitation}",
        who: Roles(&["operator", "chair"]),
        body: none,
        done: 204,
    },
    Known {
        method: "DELETE",
        path: "/api/v1/communities/{community}/staff/{account}/roles/{role}",
        who: Roles(&["operator", "chair"]),
        body: none,
        done: 204,
    },
];

/// Routes that end the caller's session.
pub(super) const LAST: &[Known] = &[
    Known {
        method: "PUT",
        path: "/api/v1/me/password",
        who: SignedIn,
        body: |_| json!({ "old": PASSWORD, "password": "另一个很长很长的密码" }),
        done: 204,
    },
    Known {
        method: "DELETE",
        path: "/api/v1/sessions/current",
        who: SignedIn,
        body: none,
        done: 204,
    },
];
