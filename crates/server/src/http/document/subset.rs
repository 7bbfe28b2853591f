//! Cuts the full document down to the election API. Schemas, parameters and successful responses
//! mean the same in both, so that a client can switch from one to the other.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};
use utoipa::openapi::OpenApi;
use utoipa::openapi::extensions::Extensions;

use super::{election, error_codes, errors, operation_id, operation_slots};

/// Nearly every operation can answer with these, so the default response describes them once.
const GENERAL_STATUSES: [&str; 5] = ["400", "413", "415", "422", "429"];

/// Removes all other operations, and the components that only they use.
pub fn keep_one_election(mut document: OpenApi) -> Result<Value, String> {
    remove_other_operations(&mut document)?;
    document.webhooks = None;
    // The tags' descriptions and groups are about the full API. `x-steps` takes their place.
    document.tags = None;
    document.extensions = None;
    document.info.description = Some(election::DESCRIPTION.to_owned());
    document.info.extensions = Some(Extensions::from_iter([("x-steps", election::steps())]));

    let mut document = serde_json::to_value(&document).map_err(|error| error.to_string())?;
    for (path, method, operation) in operations(&mut document) {
        shorten_access(operation);
        shorten_errors(operation);
        add_command(path, method, operation);
    }
    describe_general_errors(&mut document);
    share_parameters(&mut document);
    share_list_items(&mut document);
    remove_unused_components(&mut document);
    join_description_lines(&mut document);
    Ok(document)
}

fn remove_other_operations(document: &mut OpenApi) -> Result<(), String> {
    let mut kept_ids = BTreeSet::new();
    document.paths.paths.retain(|_, item| {
        let mut is_used = false;
        for (_, slot) in operation_slots(item) {
            *slot = slot.take().filter(|operation| election::includes(operation_id(operation)));
            if let Some(operation) = slot {
                kept_ids.insert(operation_id(operation).to_owned());
                is_used = true;
            }
        }
        is_used
    });

    for id in election::STEPS.iter().flat_map(|(_, ids)| ids.iter()) {
        if !kept_ids.contains(*id) {
            return Err(format!("election.rs lists the operation {id}, which does not exist"));
        }
        if error_codes::find(id).is_none() {
            return Err(format!("error_codes.rs does not list the operation {id}"));
        }
    }
    Ok(())
}

/// The entries of the object at a JSON pointer.
fn entries<'v>(
    value: &'v mut Value,
    pointer: &str,
) -> impl Iterator<Item = (&'v String, &'v mut Value)> + use<'v> {
    value.pointer_mut(pointer).and_then(Value::as_object_mut).into_iter().flatten()
}

/// Each operation with its path and method.
fn operations(document: &mut Value) -> impl Iterator<Item = (&str, &str, &mut Value)> {
    entries(document, "/paths").flat_map(|(path, item)| {
        entries(item, "")
            .map(move |(method, operation)| (path.as_str(), method.as_str(), operation))
    })
}

/// Puts the roles and the kinds of tokens in one paragraph.
fn shorten_access(operation: &mut Value) {
    if let Some(Value::String(description)) = operation.get_mut("description")
        && let Some((text, access)) = description.split_once("**Roles:**")
    {
        *description = format!("{text}**Roles:**{}", access.replace("\n\n**", " **"));
    }
}

fn shorten_errors(operation: &mut Value) {
    let Some(Value::Object(responses)) = operation.get_mut("responses") else { return };
    responses.retain(|status, response| {
        response.get("$ref").is_none() || !GENERAL_STATUSES.contains(&status.as_str())
    });

    // An error's only declared header repeats the `instance` in its body.
    for (_, response) in responses.iter_mut().filter(|(status, _)| status.as_str() >= "400") {
        if let Value::Object(fields) = response {
            fields.remove("headers");
        }
    }
}

fn describe_general_errors(document: &mut Value) {
    let pointer = format!("/components/responses/{}/description", errors::OTHER_ERROR);
    let Some(Value::String(description)) = document.pointer_mut(&pointer) else { return };

    let lines = errors::list_common()
        .filter(|(status, _)| GENERAL_STATUSES.contains(&status.to_string().as_str()))
        .map(|(status, text)| format!("- {status}: {text}\n"));
    *description = format!("{}- {description}", lines.collect::<String>());
}

/// An operation that sends and returns no JSON or text has no body to show, so its example is a
/// command.
fn add_command(path: &str, method: &str, operation: &mut Value) {
    let success = operation.pointer("/responses/200").or(operation.pointer("/responses/204"));
    let Some(success) = success else { return };
    let media = success.get("content").and_then(Value::as_object);
    let is_file = |content: &Value| content.pointer("/schema/format") == Some(&json!("binary"));
    if operation.get("requestBody").is_some()
        || !media.into_iter().flat_map(Map::values).all(is_file)
    {
        return;
    }

    let header = match operation.pointer("/security/0") {
        None => r#" -H "Authorization: Bearer $access_token""#,
        Some(scheme) if scheme.get("secret").is_some() => r#" -H "Yepiao-Secret: $secret""#,
        Some(_) => "",
    };
    let source = format!(
        r#"curl -X {} "$origin{}"{header}{}"#,
        method.to_uppercase(),
        path.replace('{', "${"),
        if media.is_some() { " -o file" } else { "" },
    );
    if let Value::Object(fields) = operation {
        fields.insert("x-codeSamples".to_owned(), json!([{ "lang": "Shell", "source": source }]));
    }
}

fn parameters(document: &mut Value) -> impl Iterator<Item = &mut Value> {
    operations(document)
        .filter_map(|(.., operation)| operation.get_mut("parameters")?.as_array_mut())
        .flatten()
}

/// Moves repeated parameters into the components. If several have the same name, only the most
/// frequent one moves.
fn share_parameters(document: &mut Value) {
    let mut copies: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for parameter in parameters(document) {
        copies.entry(parameter.to_string()).or_default().push(parameter.clone());
    }
    let mut repeated: Vec<_> = copies.into_values().filter(|same| same.len() > 1).collect();
    repeated.sort_by_key(|same| Reverse(same.len()));

    let mut shared = Map::new();
    for parameter in repeated.iter().filter_map(|same| same.first()) {
        if let Some(Value::String(name)) = parameter.get("name") {
            shared.entry(name).or_insert_with(|| parameter.clone());
        }
    }

    for parameter in parameters(document) {
        if let Some((name, _)) = shared.iter().find(|(_, shared)| **shared == *parameter) {
            *parameter = json!({ "$ref": format!("#/components/parameters/{name}") });
        }
    }
    if let Some(Value::Object(components)) = document.get_mut("components") {
        components.insert("parameters".to_owned(), Value::Object(shared));
    }
}

/// utoipa copies the schema of a list's items into each response, even if it is a component.
fn share_list_items(document: &mut Value) {
    const ITEMS: &str = "/responses/200/content/application~1json/schema/properties/items/items";

    let schemas = document.pointer("/components/schemas").and_then(Value::as_object).cloned();
    for items in operations(document).filter_map(|(.., operation)| operation.pointer_mut(ITEMS)) {
        if let Some((name, _)) = schemas.iter().flatten().find(|(_, schema)| **schema == *items) {
            *items = json!({ "$ref": format!("#/components/schemas/{name}") });
        }
    }
}

/// Doc comments are wrapped for Rust's files. In a single paragraph, their breaks mean nothing.
fn join_description_lines(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(join_description_lines),
        Value::Object(fields) => {
            for (key, field) in fields.iter_mut().filter(|(key, _)| *key != "example") {
                match field {
                    Value::String(text) if key == "description" => {
                        if !text.contains("\n\n") && !text.contains("\n- ") {
                            *text = text.replace('\n', " ");
                        }
                    }
                    _ => join_description_lines(field),
                }
            }
        }
        _ => {}
    }
}

fn remove_unused_components(document: &mut Value) {
    let mut used = find_used_components(document);
    let schemes = operations(document)
        .filter_map(|(.., operation)| operation.get("security")?.as_array().cloned())
        .flatten()
        .collect::<Vec<_>>();
    let default_schemes = document.get("security").and_then(Value::as_array).into_iter().flatten();
    for requirement in default_schemes.chain(&schemes).filter_map(Value::as_object) {
        used.extend(requirement.keys().map(|name| format!("#/components/securitySchemes/{name}")));
    }

    for (kind, components) in entries(document, "/components") {
        if let Value::Object(components) = components {
            components.retain(|name, _| used.contains(&format!("#/components/{kind}/{name}")));
        }
    }
}

/// The targets of all references that can be reached from the document's paths.
fn find_used_components(document: &Value) -> BTreeSet<String> {
    let mut targets = BTreeSet::new();
    let mut pending = Vec::from_iter(document.get("paths"));
    while let Some(value) = pending.pop() {
        if let Some(Value::String(target)) = value.get("$ref")
            && targets.insert(target.clone())
        {
            pending.extend(document.pointer(target.trim_start_matches('#')));
        }

        match value {
            Value::Object(fields) => pending.extend(fields.values()),
            Value::Array(items) => pending.extend(items),
            _ => {}
        }
    }
    targets
}
