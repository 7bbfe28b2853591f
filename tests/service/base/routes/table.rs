//! Joins the route tables with the OpenAPI document, and builds a request for each route.

use super::credentials::Credential;
use super::world::World;
use super::{
    annexes, board, casting, claims, counting, doors, events, filing, identity_checks,
    issue_routes, meetings, messages, named_lists, nominations, notices, office_routes, opening,
    papers, people, petitions, polls, rolls, rulings, terms,
};
use crate::prelude::*;
use crate::support::document::{document, operations};
use crate::support::gateway::GatewayKey;
use crate::support::server::Request;

pub(super) const NOTICES: &str = "/api/v1/communities/{community}/polls/{poll}/notices";
pub(super) const NOTICE: &str = "/api/v1/communities/{community}/polls/{poll}/notices/{notice}";
pub(super) const POSTINGS: &str =
    "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings";

/// Who may use a route.
pub(super) enum Who {
    /// No sign-in is required.
    Anybody,
    /// Any signed-in user.
    SignedIn,
    /// These roles.
    Roles(&'static [&'static str]),
}

/// A route's test case: who may call it, a valid body and the expected status.
pub(super) struct RouteCase {
    pub(super) method: &'static str,
    pub(super) path: &'static str,
    pub(super) who: Who,
    pub(super) body: fn(&World<'_>) -> Value,
    pub(super) status: u16,
}

pub(super) const fn route(
    method: &'static str,
    path: &'static str,
    who: Who,
    body: fn(&World<'_>) -> Value,
    status: u16,
) -> RouteCase {
    RouteCase { method, path, who, body, status }
}

pub(super) fn none(_: &World<'_>) -> Value {
    Value::Null
}

pub(super) fn about(_: &World<'_>) -> Value {
    json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "national" })
}

/// A well-formed but invalid proof of possession.
pub(super) fn possession() -> Value {
    json!({ "challenge": "1", "response": "1" })
}

/// All test cases in the order in which they run. Destructive routes come last.
pub(super) fn table() -> impl Iterator<Item = &'static RouteCase> {
    let tables = [
        polls::TABLE,
        nominations::TABLE,
        papers::TABLE,
        rulings::TABLE,
        filing::TABLE,
        meetings::TABLE,
        annexes::TABLE,
        named_lists::TABLE,
        petitions::TABLE,
        people::TABLE,
        rolls::TABLE,
        people::AFTERWARDS,
        opening::TABLE,
        doors::TABLE,
        casting::TABLE,
        identity_checks::TABLE,
        counting::TABLE,
        claims::TABLE,
        issue_routes::TABLE,
        notices::TABLE,
        board::TABLE,
        messages::TABLE,
        events::TABLE,
        terms::TABLE,
        office_routes::TABLE,
        people::LAST,
    ];
    tables.into_iter().flatten()
}

/// A documented route and its test case.
pub(super) struct Route {
    pub(super) known: &'static RouteCase,
    pub(super) place: String,
    pub(super) takes_body: bool,
    /// Whether the body is a raw file.
    pub(super) takes_file: bool,
    pub(super) versioned: bool,
    pub(super) credential: Credential,
    pub(super) description: String,
}

impl Route {
    /// Returns a valid request body.
    pub(super) fn body(&self, world: &World<'_>) -> Value {
        if self.takes_body { (self.known.body)(world) } else { Value::Null }
    }

    /// Adds the `If-Match` header and the body if the route needs them.
    pub(super) fn complete<'s>(&self, mut request: Request<'s>, body: &Value) -> Request<'s> {
        if self.versioned {
            request = request.header("If-Match", World::etag(self.known.path));
        }
        if self.takes_file {
            request.raw("application/octet-stream", body.as_str().unwrap().as_bytes())
        } else if self.takes_body {
            request.json(body)
        } else {
            request
        }
    }
}

/// All routes of the document in the order of the table.
pub(super) fn routes() -> Vec<Route> {
    let document = document();
    let described = operations(&document);
    for (path, method, _) in &described {
        let listed = table().any(|known| known.path == path && known.method == method);
        assert!(
            listed,
            "{method} {path}: who may use it? Add it to a table in tests/service/base/routes/"
        );
    }

    table()
        .map(|known| {
            let place = format!("{} {}", known.method, known.path);
            let found = described
                .iter()
                .find(|(path, method, _)| known.path == path && known.method == method);
            let (_, _, operation) =
                found.unwrap_or_else(|| panic!("{place} is not in the document"));
            assert_eq!(
                matches!(known.who, Who::Anybody),
                !operation["security"].is_null(),
                "{place}: who may use it?"
            );
            let parameters = operation["parameters"].as_array().cloned().unwrap_or_default();
            let versioned = parameters
                .iter()
                .any(|parameter| parameter["name"] == "If-Match" && parameter["required"] == true);
            let takes_file =
                !operation["requestBody"]["content"]["application/octet-stream"].is_null();
            Route {
                known,
                place,
                takes_body: !operation["requestBody"].is_null(),
                takes_file,
                versioned,
                credential: Credential::declared_by(operation),
                description: operation["description"].as_str().unwrap_or_default().to_owned(),
            }
        })
        .collect()
}

/// Somebody who may use a route.
pub(super) fn allowed<'w, 's>(world: &'w World<'s>, known: &RouteCase) -> Option<&'w Person<'s>> {
    match known.who {
        Who::Anybody => None,
        Who::SignedIn => Some(&world.people["auditor"]),
        Who::Roles(roles) => Some(&world.people[roles[0]]),
    }
}

pub(super) fn request<'s>(
    world: &World<'s>,
    person: Option<&Person<'s>>,
    known: &RouteCase,
) -> Request<'s> {
    request_as(world, person, known, |path| path)
}

/// Builds a request whose path is rewritten by `at`.
pub(super) fn request_as<'s>(
    world: &World<'s>,
    person: Option<&Person<'s>>,
    known: &RouteCase,
    at: impl FnOnce(String) -> String,
) -> Request<'s> {
    let path = world.path(known.path);
    // The query parameters for creating a posting are not valid for listing postings.
    let path = if known.method == "GET" && known.path == POSTINGS {
        path.split('?').next().unwrap()
    } else {
        &path
    };
    let is_flat_removal = known.method == "DELETE" && known.path == rolls::FLAT;
    let path = at(if is_flat_removal { format!("{path}9") } else { path.to_owned() });
    let request = match person {
        Some(person) => person.request(known.method, &path),
        None => world.server.request(known.method, &path),
    };

    match known.path {
        "/api/v1/sessions/refresh" => request.header("Yepiao-Session", "refresh"),
        "/api/v1/messages/reports" => request.signed(&GatewayKey::demo()),
        "/api/v1/identity/confirmations" => request.signed(&GatewayKey::demo_identity()),
        path if path.contains("/public/nominations/") => {
            request.header("Yepiao-Secret", &world.nominations.secret())
        }
        path if path.ends_with("{issue}/photos") => {
            request.header("Yepiao-Secret", &world.issues.raised.secret)
        }
        path if path.contains("/initiator/") => request.header("Yepiao-Secret", &world.petition.1),
        path if path.contains("/public/claims/") => {
            request.header("Yepiao-Secret", &world.claims[0].0.secret)
        }
        _ => request,
    }
}

pub(super) fn code(answer: &Answer) -> (u16, String) {
    let body: Value = serde_json::from_str(&answer.text).unwrap_or_default();
    (answer.status, body["code"].as_str().unwrap_or("").to_owned())
}
