//! The routes of issues.

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use crate::builders::issues::assign;
use crate::builders::{Raised, leak};
use crate::prelude::*;
use crate::support::pictures::PAPER;

const HANDLERS: &[&str] = &["chair", "member", "supervisor"];
pub(super) const ISSUES: &str = "/api/v1/communities/{community}/issues";
pub(super) const TABLE: &[RouteCase] = &[
    RouteCase { method: "GET", path: ISSUES, who: Roles(HANDLERS), body: none, status: 200 },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/issues/{issue}",
        who: Roles(HANDLERS),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/issues/{issue}/look",
        who: Roles(HANDLERS),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/issues/{issue}/photos/{picture}",
        who: Roles(HANDLERS),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/issues/{issue}/assignment",
        who: Roles(HANDLERS),
        body: |_| json!({ "summary": "8 栋屋顶漏水", "party": "residents_committee" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/issues/{issue}/approvals",
        who: Roles(HANDLERS),
        body: |_| json!({ "reply": 1 }),
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/issues/{issue}/replies",
        who: Roles(HANDLERS),
        body: |_| json!({ "text": "周五上门查看" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/issues/{issue}/links",
        who: Roles(HANDLERS),
        body: |world| json!({ "kind": "poll", "id": world.polls.of("") }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/issues",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/issues",
        who: Anybody,
        body: |_| leak(),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/issues/{issue}",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/owner/issues",
        who: Anybody,
        body: none,
        status: 401,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/communities/{community}/owner/objections",
        who: Anybody,
        body: none,
        status: 401,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/issues/{issue}/additions",
        who: Anybody,
        body: |_| json!({ "text": "又漏了" }),
        status: 401,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/objections/{objection}/additions",
        who: Anybody,
        body: |_| json!({ "text": "房产证上是 89.56" }),
        status: 401,
    },
    // This table can only send text. The issue tests upload real photos.
    RouteCase {
        method: "POST",
        path: "/api/v1/public/communities/{community}/issues/{issue}/photos",
        who: Anybody,
        body: |_| PAPER.into(),
        status: 415,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/company-staff",
        who: Roles(&["chair", "operator", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/company-staff/{account}",
        who: Roles(&["chair", "operator"]),
        body: none,
        status: 204,
    },
];

/// An issue with a photo and a reply, assigned to the committee, and a property company employee.
pub(super) struct Issues<'s> {
    pub(super) raised: Raised,
    pub(super) photo: String,
    pub(super) company: Person<'s>,
}

impl<'s> Issues<'s> {
    /// The issue's `ETag` after staff have assigned the issue and replied to it.
    pub(super) const ETAG: &'static str = "\"3\"";

    pub(super) fn new(server: &'s Server, chair: &Person<'s>, community: &str) -> Self {
        let raised = Raised::new(server, community, &leak());
        raised.add_photo(server, 60).ok(204);
        assign(chair, &raised, "owners_committee").ok(200);
        chair
            .post(&format!("{}/replies", raised.path), &json!({ "text": "已联系维修单位" }))
            .ok(200);
        let photo = raised.look(chair).ok(200)["photos"][0].as_str().unwrap().to_owned();
        Self { raised, photo, company: chair.add_staff(community, "property_company") }
    }

    pub(super) fn fill(&self, template: &str) -> String {
        template
            .replace("/company-staff/{account}", &format!("/company-staff/{}", self.company.id))
            .replace("{issue}", "1")
            .replace("{picture}", &self.photo)
    }
}
