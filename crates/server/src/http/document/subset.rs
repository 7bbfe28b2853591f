//! Cuts the full document down to the operations of one election.

use std::collections::BTreeSet;

use serde_json::Value;
use utoipa::openapi::OpenApi;

use super::{election, operation_id, operation_slots, tags};

/// Removes all other operations, and the tags and components that only they use.
pub fn keep_one_election(mut document: OpenApi) -> Result<OpenApi, String> {
    let mut used_tags = BTreeSet::new();
    document.paths.paths.retain(|_, item| {
        let mut is_used = false;
        for (_, slot) in operation_slots(item) {
            *slot = slot.take().filter(|operation| election::includes(operation_id(operation)));
            if let Some(operation) = slot {
                used_tags.extend(operation.tags.iter().flatten().cloned());
                is_used = true;
            }
        }
        is_used
    });
    tags::set_tags(&mut document, |name| used_tags.contains(name));

    let json = serde_json::to_value(&document).map_err(|error| error.to_string())?;
    let used = find_used_components(&json);
    let is_used = |kind: &str, name: &str| used.contains(&format!("#/components/{kind}/{name}"));
    let components = document.components.get_or_insert_default();
    components.schemas.retain(|name, _| is_used("schemas", name));
    components.responses.retain(|name, _| is_used("responses", name));

    Ok(document)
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
