//! The routes of nominations and candidates.

use std::cell::RefCell;

use super::table::Who::{Anybody, Roles};
use super::table::{RouteCase, none};
use crate::builders::nominations::{form, unit};
use crate::builders::{Nominee, polls};
use crate::prelude::*;
use crate::support::pictures::photo;

/// A poll that is open for nominations, and a nomination that is replaced after each use.
pub(super) struct Nominations {
    path: String,
    poll: String,
    nominee: RefCell<Nominee>,
    photo: RefCell<String>,
}

/// Whether a route is about nominations or candidates.
fn is_nomination_route(template: &str) -> bool {
    ["/nominations", "/candidates", "/publish-candidates"]
        .iter()
        .any(|part| template.contains(part))
}

impl Nominations {
    /// The roll version's overlaps must already be resolved.
    pub(super) fn new(chair: &Person<'_>, community: &str, version: &str) -> Self {
        let item = json!({
            "type": "committee",
            "title": "选举业主委员会委员",
            "scope": "whole",
            "seats": 5
        });
        let made = chair
            .post(
                &format!("{community}/polls"),
                &json!({ "title": "首次业主大会", "items": [item] }),
            )
            .ok(201);
        let poll = made["id"].as_str().unwrap().to_owned();
        let path = format!("{community}/polls/{poll}");

        let publish = ("publish-roll", json!({ "roll_version": version }));
        for (step, body) in [publish, ("open-nomination", json!({ "override_reason": "街道同意" }))]
        {
            polls::step(chair, &path, step, &body).ok(200);
        }

        let nobody = Nominee { id: String::new(), number: String::new(), secret: String::new() };
        Self { path, poll, nominee: nobody.into(), photo: RefCell::default() }
    }

    /// Recreates the resources that a route consumes.
    pub(super) fn refresh(&self, member: &Person<'_>, template: &str) {
        if !template.contains("{nomination}") && !template.contains("/public/nominations/") {
            return;
        }

        let nominations = format!("{}/nominations", self.path);
        let before = format!("{nominations}/{}", self.nominee.borrow().id);
        let looked = member.request("POST", &format!("{before}/look")).send();
        if looked.status == 200 {
            // Refused where the nominee has withdrawn already.
            member
                .request("POST", &format!("{before}/withdraw"))
                .header("If-Match", &looked.etag())
                .send();
        }

        let nominee = Nominee::of(&member.post(&nominations, &nominated("李四", "101")).ok(201));
        if template.contains("{photo}") {
            let path = format!("{nominations}/{}", nominee.id);
            let taken =
                member.request("POST", &format!("{path}/photo")).header("If-Match", "\"1\"");
            taken.raw("image/jpeg", &photo(20, 20)).send().ok(200);
            let looked = member.request("POST", &format!("{path}/look")).send().ok(200);
            *self.photo.borrow_mut() = looked["photos"][0]["id"].as_str().unwrap().into();
        }
        *self.nominee.borrow_mut() = nominee;
    }

    /// Fills in the nomination placeholders of a path.
    pub(super) fn fill(&self, template: &str) -> String {
        if !is_nomination_route(template) {
            return template.to_owned();
        }
        let nominee = self.nominee.borrow();
        template
            .replace("{poll}", &self.poll)
            .replace("{number}", &nominee.number)
            .replace("{nomination}", &nominee.id)
            .replace("{photo}", &self.photo.borrow())
    }

    /// The secret that gives access to the nomination.
    pub(super) fn secret(&self) -> String {
        self.nominee.borrow().secret.clone()
    }

    /// The ETag to send, if this is a nomination route.
    pub(super) fn etag(template: &str) -> Option<&'static str> {
        is_nomination_route(template)
            .then(|| if template.ends_with("/publish-candidates") { "\"3\"" } else { "\"1\"" })
    }
}

/// The request body for entering a paper nomination form.
fn nominated(name: &str, room: &str) -> Value {
    json!({
        "origin": { "type": "self_nominated" },
        "unit": unit(room),
        "name": name,
        "form": form()
    })
}

const SEE: &[&str] = &["chair", "member", "supervisor"];
const REVIEW: &[&str] = &["chair", "member"];

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/nominations/forms",
        who: Anybody,
        body: |_| json!({ "unit": unit("101"), "name": "张三", "form": form() }),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/forms",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    // Only an unchecked form can be dismissed, and this is a nomination.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/dismiss",
        who: Roles(REVIEW),
        body: |_| json!({ "reason": "本人没有来核对" }),
        status: 409,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/nominations/own",
        who: Anybody,
        body: none,
        status: 401,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/nominations/own",
        who: Anybody,
        body: |_| form(),
        status: 401,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations",
        who: Roles(REVIEW),
        body: |_| nominated("张三", "102"),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/look",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/photos/{photo}",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/photo",
        who: Roles(REVIEW),
        // The nomination tests upload a real photo.
        body: |_| json!("no photo"),
        status: 415,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/identify",
        who: Roles(REVIEW),
        body: |_| json!({}),
        status: 200,
    },
    // Only one person has confirmed this nominee's identity, so the review is rejected.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reviews",
        who: Roles(REVIEW),
        body: |_| json!({ "verdict": "accept" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/remove",
        who: Roles(&["chair"]),
        body: |_| json!({ "cause": "died" }),
        status: 200,
    },
    // This nominee is still on the roll.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/match",
        who: Roles(&["chair"]),
        body: |_| json!({ "unit": unit("101"), "name": "李四" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen",
        who: Roles(REVIEW),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/withdraw",
        who: Roles(REVIEW),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/polls/{poll}/candidates",
        who: Roles(SEE),
        body: none,
        status: 200,
    },
    // No nominee has been approved. The nomination tests cover the success cases.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/candidates/lots",
        who: Roles(&["chair"]),
        body: |_| json!({ "source": "双色球开奖号码", "seed_from": "2100-01-01T00:00:00Z" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/candidates/{candidate}/strike",
        who: Roles(&["chair"]),
        body: |_| json!({ "name": "张三", "cause": "withdrew" }),
        status: 404,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/candidates/lots/seed",
        who: Roles(&["chair"]),
        body: |_| json!({ "seed": "03 08 11" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/polls/{poll}/publish-candidates",
        who: Roles(&["chair"]),
        body: |_| json!({ "rule": "strokes" }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/nominations/code",
        who: Anybody,
        body: |_| json!({ "unit": unit("101"), "name": "张三" }),
        status: 202,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/polls/{poll}/nominations",
        who: Anybody,
        body: |_| {
            json!({
                "unit": unit("101"),
                "name": "张三",
                "challenge": "none",
                "code": "123456",
                "form": form()
            })
        },
        status: 410,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/nominations/{number}",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/public/nominations/{number}",
        who: Anybody,
        body: |_| form(),
        status: 200,
    },
    // This nomination was entered on paper, so it is linked to the roll.
    RouteCase {
        method: "PUT",
        path: "/api/v1/public/nominations/{number}/form",
        who: Anybody,
        body: |_| json!({ "unit": unit("101"), "name": "张三", "form": form() }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/nominations/{number}/photo",
        who: Anybody,
        body: |_| json!("no photo"),
        status: 415,
    },
    // A self-nomination needs no consent.
    RouteCase {
        method: "POST",
        path: "/api/v1/public/nominations/{number}/consent/code",
        who: Anybody,
        body: none,
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/nominations/{number}/consent",
        who: Anybody,
        body: |_| json!({ "challenge": "none", "code": "123456", "form": form() }),
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/public/nominations/{number}/withdraw",
        who: Anybody,
        body: none,
        status: 204,
    },
    // Nothing is published here.
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/candidates",
        who: Anybody,
        body: none,
        status: 404,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/candidates/lots",
        who: Anybody,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/public/polls/{poll}/candidates/photos/{photo}",
        who: Anybody,
        body: none,
        status: 404,
    },
];
