//! A client reads a resource, removes the read-only fields that its release knows, and sends the
//! rest back. Requests refuse unknown fields, so a field that only the response gains breaks that
//! client. These tests find such fields in the OpenAPI documents.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::documents::{CURRENT_DOCUMENT, RELEASED_DOCUMENTS};
use crate::interface::{entries, list};

/// Requests that only select a flat, a voter or a paper ballot. Many responses contain these
/// fields, and a client picks them out.
const SELECTORS: [&str; 5] = ["NewVoterRequest", "SheetAsked", "ThePaper", "Unit", "VotersAsked"];

/// Requests and responses that look alike, although one is not a copy of the other.
const UNRELATED: [(&str, &str); 7] = [
    // A reply to an issue is not made from a consultation.
    ("NewIssueReply", "NamedList"),
    // The staff edit a poll from their own view of it.
    ("AboutPoll", "PublicPoll"),
    // An objection to a poll is not an issue.
    ("IssueBody", "ObjectionLooked"),
    // A result is not an agenda item.
    ("NewItem", "ItemDecided"),
    // An owner cannot read the staff's table. Its `withdraws` would be a misspelt `withdraw` here.
    ("NewOwnLine", "ListLine"),
    // These responses lack the names and texts that the request consists of.
    ("NewMandate", "MandateShown"),
    ("Rejection", "Claim"),
];

/// Objects of different routes need this many common fields to count as the same resource.
const MIN_COMMON_FIELDS: usize = 3;

/// An object, or one variant of it, with its flattened parts merged.
#[derive(Clone, Default)]
struct Shape<'d> {
    fields: BTreeMap<&'d str, &'d Value>,
    required: BTreeSet<&'d str>,
}

impl Shape<'_> {
    fn merge(&self, other: &Self) -> Self {
        let mut merged = self.clone();
        merged.fields.extend(&other.fields);
        merged.required.extend(&other.required);
        merged
    }

    fn has(&self, field: &str) -> bool {
        self.fields.contains_key(field)
    }

    /// False if the two are variants with different tags.
    fn is_same_variant(&self, other: &Self) -> bool {
        self.fields.iter().all(|(field, schema)| {
            let other_values = other.fields.get(field).map(|schema| list(&schema["enum"]));
            match (list(&schema["enum"]), other_values) {
                ([tag], Some([other_tag])) => tag == other_tag,
                _ => true,
            }
        })
    }

    /// Whether a client could make this request from the response.
    fn resembles(&self, response: &Self, is_same_route: bool) -> bool {
        if !is_same_route && !self.required.iter().all(|field| response.has(field)) {
            return false;
        }

        let common = self.fields.keys().filter(|field| response.has(field)).count();
        let minimum = if is_same_route { 1 } else { MIN_COMMON_FIELDS };
        common >= minimum && 2 * common >= self.fields.len()
    }
}

/// The objects that a schema describes, also as the elements of an array or a map.
fn shapes<'d>(document: &'d Value, schema: &'d Value) -> Vec<Shape<'d>> {
    if let Some(reference) = schema["$ref"].as_str() {
        return shapes(document, document.pointer(&reference[1..]).unwrap());
    }
    if schema["properties"].is_object() {
        return vec![Shape {
            fields: entries(&schema["properties"])
                .map(|(name, field)| (name.as_str(), field))
                .collect(),
            required: list(&schema["required"]).iter().filter_map(Value::as_str).collect(),
        }];
    }

    let parts = list(&schema["allOf"]).iter().map(|part| shapes(document, part));
    let merged = parts.filter(|part| !part.is_empty()).reduce(|left, right| {
        left.iter().flat_map(|one| right.iter().map(|other| one.merge(other))).collect()
    });
    merged.unwrap_or_else(|| {
        inner_schemas(schema).flat_map(|inner| shapes(document, inner)).collect()
    })
}

fn inner_schemas(schema: &Value) -> impl Iterator<Item = &Value> {
    let elements = [&schema["items"], &schema["additionalProperties"]];
    let variants = list(&schema["oneOf"]).iter().chain(list(&schema["anyOf"]));
    variants.chain(elements).filter(|inner| inner.is_object() && inner["type"] != "null")
}

/// The name of the component that a schema refers to, unless it has several variants of its own.
fn component_name(schema: &Value) -> Option<&str> {
    match inner_schemas(schema).collect::<Vec<_>>()[..] {
        [inner] => component_name(inner),
        _ => schema["$ref"].as_str()?.rsplit('/').next(),
    }
}

/// An inline schema is named after the place where it is used.
fn name_of(schema: &Value, parent: &str, field: &str) -> String {
    component_name(schema).map_or_else(|| format!("{parent}.{field}"), str::to_owned)
}

/// The variants of each object, by the object's name.
type Objects<'d> = BTreeMap<String, Vec<Shape<'d>>>;

/// Adds an object and all that are nested in it.
fn collect<'d>(document: &'d Value, name: &str, schema: &'d Value, objects: &mut Objects<'d>) {
    if objects.contains_key(name) && component_name(schema).is_some() {
        return;
    }

    for shape in shapes(document, schema) {
        objects.entry(name.to_owned()).or_default().push(shape.clone());
        for (field, schema) in shape.fields {
            collect(document, &name_of(schema, name, field), schema, objects);
        }
    }
}

fn variants<'o, 'd>(objects: &'o Objects<'d>, name: &str) -> &'o [Shape<'d>] {
    objects.get(name).map_or(&[], Vec::as_slice)
}

/// The JSON objects of an OpenAPI document.
#[derive(Default)]
struct Api<'d> {
    requests: Objects<'d>,
    responses: Objects<'d>,
    /// For each request body, the responses of the paths that take it.
    same_route: BTreeMap<String, BTreeSet<String>>,
}

impl<'d> Api<'d> {
    fn new(document: &'d Value) -> Self {
        let mut api = Self::default();
        for (path, methods) in entries(&document["paths"]) {
            let mut requests = Vec::new();
            let mut responses = Vec::new();
            for (method, operation) in entries(methods) {
                let add = |body: &'d Value, objects: &mut Objects<'d>| {
                    let schema = body["content"]["application/json"].get("schema")?;
                    let name = name_of(schema, path, method);
                    collect(document, &name, schema, objects);
                    Some(name)
                };

                requests.extend(add(&operation["requestBody"], &mut api.requests));
                for (_, response) in entries(&operation["responses"]) {
                    responses.extend(add(response, &mut api.responses));
                }
            }

            for request in requests {
                api.same_route.entry(request).or_default().extend(responses.clone());
            }
        }
        api
    }

    /// The names of each request and of a response that a client could make it from.
    fn pairs(&self) -> Vec<(String, String)> {
        let mut pairs = Vec::new();
        for (request, sent) in &self.requests {
            if SELECTORS.contains(&request.as_str()) {
                continue;
            }

            let neighbours = self.same_route.get(request);
            for (response, read) in &self.responses {
                let is_same_route = neighbours.is_some_and(|names| names.contains(response));
                let is_alike = sent
                    .iter()
                    .any(|sent| read.iter().any(|read| sent.resembles(read, is_same_route)));
                if is_alike && !UNRELATED.contains(&(request, response)) {
                    pairs.push((request.clone(), response.clone()));
                }
            }
        }
        pairs
    }
}

/// One line for each field that a client of `old` would send back and `new` would refuse.
fn refused_fields(old: &Api<'_>, new: &Api<'_>) -> BTreeSet<String> {
    let mut refused = BTreeSet::new();
    let mut visited = BTreeSet::new();
    let mut waiting = old.pairs();
    while let Some((request, response)) = waiting.pop() {
        if !visited.insert((request.clone(), response.clone())) {
            continue;
        }

        // A client cannot edit a variant that its release did not have.
        let known = variants(&old.responses, &response);
        let is_known = |read: &&Shape<'_>| known.iter().any(|shape| shape.is_same_variant(read));

        for read in variants(&new.responses, &response).iter().filter(is_known) {
            let was_in = |objects, name, field| {
                variants(objects, name)
                    .iter()
                    .any(|shape| shape.has(field) && shape.is_same_variant(read))
            };

            for sent in
                variants(&new.requests, &request).iter().filter(|sent| sent.is_same_variant(read))
            {
                for (field, schema) in &read.fields {
                    let is_removed_by_client = was_in(&old.responses, &response, field)
                        && !was_in(&old.requests, &request, field);
                    if is_removed_by_client {
                        continue;
                    }

                    if let Some(accepted) = sent.fields.get(field) {
                        waiting.push((
                            name_of(accepted, &request, field),
                            name_of(schema, &response, field),
                        ));
                    } else if !was_in(&old.responses, &response, field) {
                        refused.insert(format!("{request} refuses `{field}` of {response}"));
                    }
                }
            }
        }
    }
    refused
}

#[test]
fn requests_accept_fields_added_to_responses_since_a_release() {
    let current = Api::new(&CURRENT_DOCUMENT);
    let mut refused = BTreeSet::new();
    for document in RELEASED_DOCUMENTS.iter() {
        refused.extend(refused_fields(&Api::new(document), &current));
    }

    let lines = Vec::from_iter(refused).join("\n");
    assert!(
        lines.is_empty(),
        "add an `IgnoredField` for each (tests/released/README.md):\n{lines}"
    );
}

/// What is refused after the named schemas of a small document have gained the field `extra`.
fn refused_after_adding_to(schemas: &[&str]) -> Vec<String> {
    let reference = |name| json!({ "$ref": format!("#/components/schemas/{name}") });
    let body = |name| json!({ "content": { "application/json": { "schema": reference(name) } } });
    let old = json!({
        "paths": {
            "/page": {
                "get": { "responses": { "200": body("Page") } },
                "put": { "requestBody": body("NewPage") },
            },
            "/look": { "get": { "responses": { "200": body("Look") } } },
            "/identify": { "post": { "requestBody": body("NewForm") } },
        },
        "components": { "schemas": {
            "Page": { "properties": { "id": {}, "parts": { "items": reference("Part") } } },
            "NewPage": { "properties": { "parts": { "items": reference("NewPart") } } },
            "Part": { "properties": { "text": {} } },
            "NewPart": { "properties": { "text": {} } },
            "Look": {
                "properties": {
                    "text": {},
                    "form": { "oneOf": [{ "type": "null" }, reference("Form")] }
                }
            },
            "Form": { "allOf": [reference("Person"), { "properties": { "plans": {} } }] },
            "Person": { "properties": { "name": {}, "sex": {}, "birth": {} } },
            "NewForm": { "properties": { "sex": {}, "birth": {}, "plans": {} } },
        } },
    });

    let mut new = old.clone();
    for schema in schemas {
        new["components"]["schemas"][schema]["properties"]["extra"] = json!({});
    }
    Vec::from_iter(refused_fields(&Api::new(&old), &Api::new(&new)))
}

#[test]
fn detects_new_response_fields_including_nested_ones_and_those_on_other_routes() {
    assert_eq!(refused_after_adding_to(&["Page"]), ["NewPage refuses `extra` of Page"]);
    assert_eq!(refused_after_adding_to(&["Part"]), ["NewPart refuses `extra` of Part"]);
    assert_eq!(refused_after_adding_to(&["Person"]), ["NewForm refuses `extra` of Form"]);
}

#[test]
fn allows_new_fields_that_are_accepted_or_never_sent_back() {
    assert!(refused_after_adding_to(&["Person", "NewForm"]).is_empty());
    assert!(refused_after_adding_to(&["Look"]).is_empty());
}
