//! Finds breaking changes between two OpenAPI documents. Additions, descriptions and examples are
//! ignored.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

/// The directions in which a schema is used.
#[derive(Clone, Copy, Default)]
struct Way {
    /// Clients send it in requests.
    sent: bool,
    /// Clients receive it in responses.
    received: bool,
}

const SENT: Way = Way { sent: true, received: false };
const RECEIVED: Way = Way { sent: false, received: true };

/// Operations that required a credential before the document said so, with its scheme.
const UNDECLARED_CREDENTIALS: [(&str, &str); 2] =
    [("voting_cast_ballot", "voting_token"), ("sessions_refresh", "refresh_cookie")];

/// The two documents, in which references are looked up.
#[derive(Clone, Copy)]
struct Documents<'d> {
    old: &'d Value,
    new: &'d Value,
}

/// Follows a reference, if `value` is one. A broken reference gives `null`.
fn resolve<'d>(document: &'d Value, value: &'d Value) -> &'d Value {
    match value["$ref"].as_str() {
        Some(target) => document.pointer(target.trim_start_matches('#')).unwrap_or(&Value::Null),
        None => value,
    }
}

/// One line for each difference, with its place.
pub(crate) fn differences(old: &Value, new: &Value) -> Vec<String> {
    let documents = Documents { old, new };
    let mut found = Vec::new();
    for (path, methods) in entries(&old["paths"]) {
        for (method, operation) in entries(methods) {
            let at = format!("{} {path}", method.to_uppercase());
            match &new["paths"][path][method] {
                Value::Null => found.push(format!("{at}: removed")),
                now => compare_operations(documents, &at, operation, now, &mut found),
            }
        }
    }

    let [sent, received] = ["requestBody", "responses"].map(|part| schemas_in(old, part));
    for (name, schema) in entries(&old["components"]["schemas"]) {
        let way = Way { sent: sent.contains(name), received: received.contains(name) };
        match &new["components"]["schemas"][name] {
            Value::Null => found.push(format!("schema {name}: removed")),
            now => {
                compare_schemas(documents, &format!("schema {name}"), schema, now, way, &mut found);
            }
        }
    }
    found
}

pub(crate) fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flat_map(Map::iter)
}

pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the names of all schemas reachable from this part of any operation.
fn schemas_in(document: &Value, part: &str) -> BTreeSet<String> {
    let operations = entries(&document["paths"]).flat_map(|(_, methods)| entries(methods));
    let mut waiting: Vec<&Value> = operations.map(|(_, operation)| &operation[part]).collect();
    let mut names = BTreeSet::new();
    while let Some(value) = waiting.pop() {
        if let Some(target) = value["$ref"].as_str()
            && names.insert(target.trim_start_matches("#/components/schemas/").to_owned())
        {
            waiting.push(resolve(document, value));
        }
        waiting.extend(entries(value).map(|(_, value)| value));
        waiting.extend(list(value));
    }
    names
}

/// Whether every caller whom the old operation accepted satisfies the new one's `security`.
fn accepts_the_same_callers(documents: Documents<'_>, old: &Value, new: &Value) -> bool {
    let was_already_required = |scheme: &str| {
        let header = &documents.new["components"]["securitySchemes"][scheme];
        let is_that_header = |parameter: &Value| {
            parameter["required"] == true
                && parameter["name"] == header["name"]
                && parameter["in"] == header["in"]
        };
        list(&old["parameters"]).iter().any(is_that_header)
            || UNDECLARED_CREDENTIALS
                .iter()
                .any(|&(id, known)| old["operationId"] == id && known == scheme)
    };

    let accepted_now = list_credentials(documents.new, new);
    list_credentials(documents.old, old).iter().all(|sent| {
        accepted_now
            .iter()
            .any(|required| required.difference(sent).all(|scheme| was_already_required(scheme)))
    })
}

/// The sets of security schemes, any one of which satisfies an operation.
fn list_credentials(document: &Value, operation: &Value) -> Vec<BTreeSet<String>> {
    let schemes = |way: &Value| entries(way).map(|(scheme, _)| scheme.clone()).collect();
    match list(operation.get("security").unwrap_or(&document["security"])) {
        [] => vec![BTreeSet::new()],
        alternatives => alternatives.iter().map(schemes).collect(),
    }
}

fn compare_operations(
    documents: Documents<'_>,
    at: &str,
    old: &Value,
    new: &Value,
    found: &mut Vec<String>,
) {
    for (key, is_compatible) in [
        ("operationId", old["operationId"] == new["operationId"]),
        ("security", accepts_the_same_callers(documents, old, new)),
    ] {
        if !is_compatible {
            found.push(format!("{at}: {key} was {}, is {}", old[key], new[key]));
        }
    }

    let is = |one: &Value, other: &Value| one["name"] == other["name"] && one["in"] == other["in"];
    for parameter in list(&old["parameters"]) {
        let at = format!("{at}, parameter {}", parameter["name"]);
        match list(&new["parameters"]).iter().find(|now| is(now, parameter)) {
            None => found.push(format!("{at}: removed")),
            Some(now) => {
                compare_schemas(documents, &at, &parameter["schema"], &now["schema"], SENT, found);
            }
        }
    }

    for parameter in list(&new["parameters"]).iter().filter(|now| now["required"] == true) {
        if !list(&old["parameters"])
            .iter()
            .any(|before| is(before, parameter) && before["required"] == true)
        {
            found.push(format!("{at}, parameter {}: did not have to be given", parameter["name"]));
        }
    }

    let before = &old["requestBody"];
    let now = &new["requestBody"];
    if now["required"] == true && before["required"] != true {
        found.push(format!("{at}: did not need a body"));
    }
    compare_contents(documents, &format!("{at}, body"), before, now, SENT, found);

    for (status, before) in entries(&old["responses"]) {
        let at = format!("{at}, answer {status}");
        let before = resolve(documents.old, before);
        let now = resolve(documents.new, &new["responses"][status]);
        if now.is_null() {
            found.push(format!("{at}: removed"));
        }
        compare_contents(documents, &at, before, now, RECEIVED, found);
        for (name, _) in
            entries(&before["headers"]).filter(|(name, _)| now["headers"][name].is_null())
        {
            found.push(format!("{at}: the header {name} is gone"));
        }
    }
}

fn compare_contents(
    documents: Documents<'_>,
    at: &str,
    old: &Value,
    new: &Value,
    way: Way,
    found: &mut Vec<String>,
) {
    for (kind, before) in entries(&old["content"]) {
        match &new["content"][kind] {
            Value::Null => found.push(format!("{at}: no longer {kind}")),
            now => compare_schemas(documents, at, &before["schema"], &now["schema"], way, found),
        }
    }
}

/// Reads a string or an array of strings as a set.
fn names(value: &Value) -> BTreeSet<&str> {
    value.as_str().into_iter().chain(list(value).iter().filter_map(Value::as_str)).collect()
}

fn compare_schemas(
    documents: Documents<'_>,
    at: &str,
    old: &Value,
    new: &Value,
    way: Way,
    found: &mut Vec<String>,
) {
    // A field that clients only send may start to allow `null` as well.
    let new = match list(&new["oneOf"]) {
        [inner, null] if null["type"] == "null" && old["oneOf"].is_null() && !way.received => inner,
        _ => new,
    };

    let mut report = |what: String| found.push(format!("{at}: {what}"));
    for same in ["$ref", "format", "pattern"] {
        // Removing a pattern cannot break a request.
        let loosened = new[same].is_null() && same == "pattern";
        if old[same] != new[same] && !loosened {
            report(format!("{same} was {}, is {}", old[same], new[same]));
        }
    }

    let types = names(&old["type"]);
    let now = names(&new["type"]);
    if (way.sent && !types.is_subset(&now)) || (way.received && !now.is_subset(&types)) {
        report(format!("was {types:?}, is {now:?}"));
    }

    for value in list(&old["enum"])
        .iter()
        .filter(|value| !list(&new["enum"]).contains(value) && !new["enum"].is_null())
    {
        report(format!("{value} is gone"));
    }

    let required = names(&old["required"]);
    let now = names(&new["required"]);
    for field in now.difference(&required).filter(|_| way.sent) {
        report(format!("{field} did not have to be sent"));
    }
    for field in required.difference(&now).filter(|_| way.received) {
        report(format!("{field} was in every answer"));
    }

    for (limit, is_upper) in [
        ("maxLength", true),
        ("maximum", true),
        ("maxItems", true),
        ("minLength", false),
        ("minimum", false),
        ("minItems", false),
    ] {
        let before = old[limit].as_f64();
        let now = new[limit].as_f64();
        let tighter = now.is_some_and(|now| {
            before.is_none_or(|before| if is_upper { now < before } else { now > before })
        });
        if way.sent && tighter {
            report(format!("{limit} was {}, is {}", old[limit], new[limit]));
        }
    }

    for (field, before) in entries(&old["properties"]) {
        match &new["properties"][field] {
            Value::Null => found.push(format!("{at}: {field} is gone")),
            now => compare_schemas(documents, &format!("{at}, {field}"), before, now, way, found),
        }
    }

    for inner in ["items", "additionalProperties", "propertyNames"] {
        if old[inner].is_object() {
            compare_schemas(
                documents,
                &format!("{at}, {inner}"),
                &old[inner],
                &new[inner],
                way,
                found,
            );
        }
    }

    for choice in ["oneOf", "anyOf", "allOf"] {
        for before in list(&old[choice]) {
            let is_there = |now: &Value| {
                // A variant that was inline may get a name. One that had a name must keep it.
                let now = if before["$ref"].is_null() { resolve(documents.new, now) } else { now };
                let mut differences = Vec::new();
                compare_schemas(documents, at, before, now, way, &mut differences);
                differences.is_empty()
            };
            if !list(&new[choice]).iter().any(is_there) {
                found.push(format!("{at}: one of {choice} is gone or differs: {before}"));
            }
        }
    }
}
