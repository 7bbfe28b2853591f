//! Reads the OpenAPI document.

use std::sync::LazyLock;

use serde_json::Value;

/// The document as JSON.
pub(crate) fn document() -> Value {
    static DOCUMENT: LazyLock<Value> =
        LazyLock::new(|| serde_norway::from_str(&yepiao_api::openapi().unwrap()).unwrap());

    DOCUMENT.clone()
}

/// Returns each operation's path, uppercase method and definition.
pub(crate) fn operations(document: &Value) -> Vec<(String, String, Value)> {
    let mut found = Vec::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item.as_object().unwrap() {
            found.push((path.clone(), method.to_uppercase(), operation.clone()));
        }
    }
    found
}

/// Returns the API's GET paths with the given prefix, optionally only those that take `parameter`.
pub(crate) fn paths(prefix: &str, parameter: Option<&str>) -> Vec<String> {
    let document: Value =
        serde_norway::from_str(include_str!("../../../crates/api/all-operations.yaml")).unwrap();
    let fits = |(path, item): &(&String, &Value)| {
        let named = |name: &str| {
            item["get"]["parameters"]
                .as_array()
                .is_some_and(|all| all.iter().any(|one| one["name"] == name))
        };
        path.starts_with(prefix) && !item["get"].is_null() && parameter.is_none_or(named)
    };
    document["paths"]
        .as_object()
        .unwrap()
        .iter()
        .filter(fits)
        .map(|(path, _)| path.clone())
        .collect()
}
