//! Requests every public `GET` route in the OpenAPI document.

use crate::builders::ballots::short_code;
use crate::prelude::*;
use crate::support::document::{document, operations};
use crate::support::values::text;

/// Stands for a consultation, an attachment or anything else that the poll does not have.
const ABSENT: &str = "1";
const OPENING_FILES: [&str; 5] =
    ["opening.json", "election.json", "trustees.json", "people.json", "area.json"];

/// Somebody without a staff account who reads everything about a poll.
pub(super) struct Visitor<'o, 's> {
    pub(super) open: &'o Open<'s>,
    /// An owner token, for the routes that take a secret.
    pub(super) secret: &'o str,
    /// The tracker of an electronic ballot.
    pub(super) tracker: &'o str,
}

/// A request, with a name that is the same for any poll.
#[derive(Clone)]
struct Visit {
    name: String,
    path: String,
}

impl Visitor<'_, '_> {
    /// Returns the name of each request, and its response.
    pub(super) fn read_everything(&self) -> Vec<(String, Answer)> {
        let mut answers = Vec::new();
        for (template, method, operation) in operations(&document()) {
            // Only routes that need no staff account override the document's security.
            let is_public = template.starts_with("/api/") && !operation["security"].is_null();
            if method != "GET" || !is_public {
                continue;
            }

            let parameters = operation["parameters"].as_array().cloned().unwrap_or_default();
            let takes_secret = parameters.iter().any(|one| one["name"] == "Yepiao-Secret");
            for Visit { name, path } in self.list_visits(&template, &parameters) {
                let mut request = self.open.server.request("GET", &path);
                if takes_secret {
                    request = request.header("Yepiao-Secret", self.secret);
                }

                let answer = request.send();
                assert!(answer.status < 500, "{path}: {}", answer.text);
                answers.push((name, answer));
            }
        }
        answers
    }

    /// Combines all values of a route's parameters.
    fn list_visits(&self, template: &str, parameters: &[Value]) -> Vec<Visit> {
        let mut visits = vec![Visit { name: template.to_owned(), path: template.to_owned() }];
        for parameter in parameters.iter().filter(|one| one["in"] != "header") {
            let key = text(&parameter["name"]);
            let is_in_path = parameter["in"] == "path";
            let values = if is_in_path {
                self.list_path_values(template, key)
            } else {
                list_query_values(template, parameter)
            };
            if values.is_empty() {
                continue;
            }

            let fill = |visit: &Visit, (position, value): (usize, &String)| {
                let separator = if visit.path.contains('?') { '&' } else { '?' };
                let path = if is_in_path {
                    visit.path.replace(&format!("{{{key}}}"), value)
                } else {
                    format!("{}{separator}{key}={value}", visit.path)
                };

                let name = match values.len() {
                    1 => visit.name.clone(),
                    _ => format!("{} {key}#{position}", visit.name),
                };
                Visit { name, path }
            };
            visits = visits
                .iter()
                .flat_map(|visit| values.iter().enumerate().map(|value| fill(visit, value)))
                .collect();
        }
        visits
    }

    fn list_path_values(&self, template: &str, key: &str) -> Vec<String> {
        let Announced { community, poll, .. } = &self.open.poll;
        let collection = template.split(&format!("/{{{key}}}")).next().unwrap();

        match (collection.rsplit('/').next().unwrap(), key) {
            (_, "community") => vec![community.clone()],
            (_, "poll") => vec![poll.clone()],
            ("board", "entry") => {
                self.list_field(&format!("/api/v1/public/communities/{community}/board"), "id")
            }
            ("notices", "digest") => self.list_field(&self.open.path("notices"), "digest"),
            ("opening", "file") => OPENING_FILES.map(str::to_owned).to_vec(),
            ("voters", "number") => {
                self.open.voters.iter().map(|voter| voter.number.to_string()).collect()
            }
            ("receipts", "tracker") => vec![self.tracker.replace('+', "-").replace('/', "_")],
            ("trackers", "code") => vec![short_code(self.tracker)],
            ("annexes", "sha256")
            | ("photos", "photo")
            | ("claims" | "nominations", "number")
            | ("issues", "issue")
            | ("lists", "list")
            | ("petitions", "petition") => vec![ABSENT.to_owned()],
            _ => panic!("{template}: add the values of `{key}`, so that it is checked for leaks"),
        }
    }

    fn list_field(&self, path: &str, field: &str) -> Vec<String> {
        let page = self.open.server.get(path).ok(200);
        assert!(page["next"].is_null(), "{page}");

        let items = page["items"].as_array().unwrap().iter();
        let values = items.filter_map(|item| item[field].as_str());
        values.chain([ABSENT]).map(str::to_owned).collect()
    }
}

/// Returns no value for a filter, because the response without it has everything.
fn list_query_values(template: &str, parameter: &Value) -> Vec<String> {
    let schema = &parameter["schema"];
    if let Some(variants) = schema["enum"].as_array() {
        return variants.iter().map(|variant| text(variant).to_owned()).collect();
    }

    match text(&parameter["name"]) {
        _ if schema["type"] == "boolean" => vec!["false".to_owned(), "true".to_owned()],
        "limit" => vec![schema["maximum"].to_string()],
        "old" | "index" => vec!["1".to_owned()],
        "size" => vec!["2".to_owned()],
        "cursor" | "q" | "kind" | "list" | "building" | "stair" | "room" => Vec::new(),
        key => panic!("{template}: add the values of `{key}`, so that it is checked for leaks"),
    }
}
