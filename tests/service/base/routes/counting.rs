//! The routes for counting and data retention.

use serde_json::json;

use super::Who::{Anybody, Roles};
use super::{Known, ROLES, none};

pub(super) const TABLE: &[Known] = &[
    // Voting has not closed. The counting tests cover the success cases.
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/count",
        who: Anybody,
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/record",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/record/code",
        who: Anybody,
        body: |_| json!({ "unit": { "room": "1-1-101" }, "name": "张三" }),
        done: 409,
    },
    Known {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/record/pass",
        who: Anybody,
        body: |_| {
            json!({
                "unit": { "room": "1-1-101" },
                "name": "张三",
                "challenge": "x",
                "code": "123456"
            })
        },
        done: 409,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/tasks",
        who: Roles(&ROLES),
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/retention",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        done: 200,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/retention/hold",
        who: Roles(&["chair", "supervisor"]),
        body: |_| json!({ "reason": "业主已起诉" }),
        done: 204,
    },
    Known {
        method: "DELETE",
        path: "/api/v1/communities/{community}/retention/hold",
        who: Roles(&["chair", "supervisor"]),
        body: none,
        done: 204,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/people.bel",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/area.bel",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/result",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/certificate.jws",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/participants",
        who: Anybody,
        body: none,
        done: 409,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/voters/{number}/extract",
        who: Anybody,
        body: none,
        done: 409,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/time-stamps",
        who: Anybody,
        body: none,
        done: 200,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/opening.tsr",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/certificate.tsr",
        who: Anybody,
        body: none,
        done: 404,
    },
    Known {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/secrecy",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        done: 200,
    },
    Known {
        method: "POST",
        path: "/api/v1/public/trustee/count",
        who: Anybody,
        body: |_| json!({ "secret": "x" }),
        done: 410,
    },
    Known {
        method: "POST",
        path: "/api/v1/public/trustee/signature",
        who: Anybody,
        body: |_| json!({ "secret": "x", "signature": "{}" }),
        done: 410,
    },
    Known {
        method: "POST",
        path: "/api/v1/public/trustee/share",
        who: Anybody,
        body: |_| json!({ "secret": "x", "share": "{}" }),
        done: 410,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/publish-result",
        who: Roles(&["chair"]),
        body: none,
        done: 409,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/publish-result-before-answers",
        who: Roles(&["chair"]),
        body: |_| json!({ "reason": "三天期限今天到" }),
        done: 409,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/make-final",
        who: Roles(&["chair"]),
        body: |_| json!({}),
        done: 409,
    },
    Known {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/file",
        who: Roles(&["chair"]),
        body: none,
        done: 409,
    },
];
