//! The attachment routes.

use serde_json::json;

use super::Who::{Anybody, Roles};
use super::{Known, ROLES, none};
use crate::support::pictures::PAPER;

pub(super) const TABLE: &[Known] = &[
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/annexes",
        who: Roles(&["chair", "member"]),
        body: |_| json!(PAPER),
        done: 201,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/annexes/{sha256}",
        who: Roles(&ROLES),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/annexes/{sha256}",
        who: Anybody,
        body: none,
        done: 404,
    },
];
