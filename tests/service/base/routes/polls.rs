//! The routes of polls.

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use super::world::ROLES;
use crate::builders::drafts::create_draft;
use crate::prelude::*;

/// Polls in every state that the routes need. Each transition gets its own poll.
pub(super) struct Polls(Vec<String>);

/// Returns the index of the poll on which a route is tested.
fn poll_index_for_route(template: &str) -> usize {
    // A teller who was dismissed from the last one could use none of its routes.
    if template.ends_with("/roles/{role}") {
        return 0;
    }
    let ends = [
        "/polls/{poll}",
        "/publish-roll",
        "/rules",
        "/cancel",
        "/contact",
        "/preview",
        // From here on the roll is published.
        "/open-nomination",
        "/go-back",
        "/announce",
        "",
    ];
    ends.iter()
        .position(|end| {
            template.ends_with(end) && (end.is_empty() || !template.contains("/public/"))
        })
        .unwrap()
}

const PUBLISHED: usize = 6;

impl Polls {
    /// Creates the polls and files an objection to the last one.
    pub(super) fn new(
        server: &Server,
        chair: &Person<'_>,
        community: &str,
        version: &str,
        pair: &str,
    ) -> Self {
        let overlap = format!("{community}/roll/versions/{version}/overlaps/{pair}");
        let decided = chair.post(&overlap, &json!({ "reason": "一人两户，其中一户与他人共有" }));
        assert!(decided.status < 300, "{}", decided.text);

        let polls: Vec<String> = (0..=9)
            .map(|place| {
                let item = if place == PUBLISHED { election() } else { matter() };
                let made = create_draft(chair, community, &[item]);
                let id = made["id"].as_str().unwrap().to_owned();
                if place >= PUBLISHED {
                    let path = format!("{community}/polls/{id}/publish-roll");
                    let publish = chair.request("POST", &path).header("If-Match", "\"1\"");
                    publish.json(&json!({ "roll_version": version })).send().ok(200);
                }
                id
            })
            .collect();

        let objections = format!("/api/v1/public/polls/{}/objections", polls.last().unwrap());
        server.post(&objections, &objection()).ok(201);
        Self(polls)
    }

    pub(super) fn of(&self, template: &str) -> &str {
        &self.0[poll_index_for_route(template)]
    }

    /// The ETag of the resource that a route changes.
    pub(super) fn etag(template: &str) -> &'static str {
        if template.contains("{poll}") && (PUBLISHED..9).contains(&poll_index_for_route(template)) {
            "\"2\""
        } else {
            "\"1\""
        }
    }
}

fn matter() -> Value {
    json!({ "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" })
}

fn election() -> Value {
    json!({ "type": "committee", "title": "选举业主委员会委员", "scope": "whole", "seats": 5 })
}

fn poll_body() -> Value {
    json!({ "title": "业主大会", "items": [matter()] })
}

fn objection() -> Value {
    json!({
        "about": "roll",
        "name": "王小明",
        "room": "3栋2单元501",
        "contact": "13904317788",
        "text": "我家的面积不对"
    })
}

const CHAIR: &[&str] = &["chair"];
const PREPARE: &[&str] = &["chair", "member"];

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls",
        who: Roles(PREPARE),
        body: |_| poll_body(),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/road",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/preview",
        who: Roles(&["chair"]),
        body: |world| json!({ "step": "publish_roll", "roll_version": world.version }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/rules",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/rules",
        who: Roles(CHAIR),
        body: |_| {
            let days = json!({ "count": 10, "unit": "days" });
            json!({
                "changes": [{
                    "key": "roll_publish_days",
                    "value": days,
                    "basis": "S",
                    "source": "某市规则 12"
                }]
            })
        },
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/contact",
        who: Roles(PREPARE),
        body: |_| json!({ "name": "王书记", "phone": "0431-88880000", "place": "社区服务站" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/publish-roll",
        who: Roles(CHAIR),
        body: |world| json!({ "roll_version": world.version }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/open-nomination",
        who: Roles(CHAIR),
        body: |_| json!({ "override_reason": "街道同意" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/announce",
        who: Roles(CHAIR),
        body: |_| {
            json!({
                "opens": "2100-03-20T01:00:00Z",
                "closes": "2100-03-27T16:00:00Z",
                "override_reason": "街道同意"
            })
        },
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/go-back",
        who: Roles(CHAIR),
        body: |_| json!({ "to": "draft", "reason": "名册有误" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/cancel",
        who: Roles(CHAIR),
        body: |_| json!({ "reason": "不再需要" }),
        status: 200,
    },
    // This poll is neither announced nor cancelled. The lifecycle tests cover the success cases.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/open",
        who: Roles(CHAIR),
        body: |_| json!({ "override_reasons": { "notice": "街道同意" } }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/begin-again",
        who: Roles(CHAIR),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/next",
        who: Roles(PREPARE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/next",
        who: Roles(PREPARE),
        body: |_| poll_body(),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/rules",
        who: Roles(&ROLES),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/rules",
        who: Roles(CHAIR),
        body: |_| json!({ "changes": [] }),
        status: 200,
    },
    // There is no result yet. The end-to-end tests cover the success cases.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/revote",
        who: Roles(CHAIR),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/run-off",
        who: Roles(CHAIR),
        body: none,
        status: 409,
    },
    // This poll has no result. The tie tests cover drawing lots.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/tie-lot",
        who: Roles(CHAIR),
        body: |_| json!({ "source": "双色球开奖号码", "seed_from": "2100-01-01T00:00:00Z" }),
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/tie-lot/seed",
        who: Roles(CHAIR),
        body: |_| json!({ "seed": "03 08 11" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/tie-lot",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/staff",
        who: Roles(&["operator", "chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}",
        who: Roles(CHAIR),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/polls/{poll}/staff/{account}/roles/{role}",
        who: Roles(CHAIR),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}",
        who: Roles(PREPARE),
        body: |_| poll_body(),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/objections",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/objections/{objection}/look",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/objections/{objection}/ballots/look",
        who: Roles(&["supervisor"]),
        body: none,
        // The objection is about the roll.
        status: 404,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/polls/{poll}/objections/{objection}/answer",
        who: Roles(PREPARE),
        body: |_| {
            json!({
                "decision": "upheld",
                "summary": "面积与证不符",
                "answer": "已按房产证改正"
            })
        },
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/polls",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/steps",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/rules",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/rules.toml",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/roll",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/roll/corrections",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/shares",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/shares",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/shares/sheet",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/shares/workbook",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/stairs",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    // The package does not exist until the poll is announced.
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/package.json",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/objection-answers",
        who: Roles(PREPARE),
        body: |_| {
            json!({
                "numbers": [1],
                "answer": {
                    "decision": "upheld",
                    "summary": "面积与证不符",
                    "answer": "已按房产证改正"
                }
            })
        },
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/objections",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/objections",
        who: Anybody,
        body: |_| objection(),
        status: 201,
    },
];
