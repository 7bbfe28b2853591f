//! The routes for subdistrict offices.

use super::table::Who::{self, Roles, SignedIn};
use super::table::{RouteCase, about, none, route};
use super::world::ROLES;
use crate::builders::offices::{assign, create, invite};
use crate::prelude::*;

const OPERATOR: Who = Roles(&["operator"]);
/// `street` is an office employee without a role in any community.
const STAFF: Who = Roles(&["street"]);
const BOTH: Who = Roles(&["street", "operator"]);
pub(super) const TABLE: &[RouteCase] = &[
    route("GET", "/api/v1/offices", SignedIn, none, 200),
    route(
        "POST",
        "/api/v1/offices",
        OPERATOR,
        |_| json!({ "kind": "street", "name": "南湖街道" }),
        201,
    ),
    route("GET", "/api/v1/offices/{office}", BOTH, none, 200),
    route(
        "PUT",
        "/api/v1/offices/{office}",
        OPERATOR,
        |_| json!({ "name": "湖滨街道办事处" }),
        200,
    ),
    route("GET", "/api/v1/offices/{office}/overview", STAFF, none, 200),
    route("GET", "/api/v1/offices/{office}/summary", STAFF, none, 200),
    route("POST", "/api/v1/offices/{office}/communities", BOTH, about, 201),
    route("GET", "/api/v1/offices/{office}/staff", BOTH, none, 200),
    route(
        "POST",
        "/api/v1/offices/{office}/invitations",
        OPERATOR,
        |_| json!({ "name": "李明远" }),
        201,
    ),
    route("GET", "/api/v1/offices/{office}/invitations", OPERATOR, none, 200),
    route("DELETE", "/api/v1/offices/{office}/invitations/{invitation}", OPERATOR, none, 204),
    route("POST", "/api/v1/offices/{office}/staff/{account}/reset", OPERATOR, none, 201),
    route("DELETE", "/api/v1/offices/{office}/staff/{account}", OPERATOR, none, 204),
    route("GET", "/api/v1/communities/{community}/office", Roles(&ROLES), none, 200),
    route("DELETE", "/api/v1/communities/{community}/office", OPERATOR, none, 204),
    route(
        "PUT",
        "/api/v1/communities/{community}/office",
        OPERATOR,
        |world| json!({ "office": world.office.id }),
        204,
    ),
];

/// The test community's subdistrict office, with a pending invitation.
pub(super) struct Office {
    pub(super) id: String,
    pub(super) district: String,
    invitation: String,
}

impl Office {
    /// Creates the office and one staff member.
    pub(super) fn new<'s>(
        server: &'s Server,
        operator: &Person<'_>,
        community: &str,
    ) -> (Self, Person<'s>) {
        let district = create(operator, "district", "朝阳区", None);
        let id = create(operator, "street", "湖滨街道", Some(&district));
        assign(operator, community, &id);
        let invitation =
            operator.post(&format!("/api/v1/offices/{id}/invitations"), &json!({})).ok(201);
        let staff = server.accept_invitation(&invite(operator, &id));
        (Self { id, district, invitation: invitation["id"].as_str().unwrap().to_owned() }, staff)
    }

    pub(super) fn fill(&self, template: &str, staff: &Person<'_>) -> String {
        if !template.contains("{office}") {
            return template.to_owned();
        }
        template
            .replace("{office}", &self.id)
            .replace("{invitation}", &self.invitation)
            .replace("{account}", &staff.id)
    }
}
