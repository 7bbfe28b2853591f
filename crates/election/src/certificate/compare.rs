//! Finds differences between two JSON values.

use serde_json::{Map, Value};

use crate::json::shown;

/// The first field, in canonical order, where a certificate differs from the one computed from the
/// record.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: the record says {expected}, but the certificate says {found}")]
pub struct Difference {
    /// The field's path, such as `items[0].options[1].paper.people`, or `.` for the root.
    pub path: String,
    /// The value that follows from the record, shortened.
    pub expected: String,
    /// The value in the certificate, shortened and escaped.
    pub found: String,
}

/// Returns the first difference within each top-level field. Recursion is bounded by the depth of
/// `expected`.
pub(super) fn differences_by_field(expected: &Value, found: &Value) -> Vec<Difference> {
    let (Value::Object(left), Value::Object(right)) = (expected, found) else {
        return first_difference("", Some(expected), Some(found)).into_iter().collect();
    };
    names(left, right)
        .into_iter()
        .filter_map(|name| first_difference(&shown(name), left.get(name), right.get(name)))
        .collect()
}

/// The union of both objects' keys, in canonical order.
fn names<'v>(left: &'v Map<String, Value>, right: &'v Map<String, Value>) -> Vec<&'v String> {
    let mut names: Vec<&String> = left.keys().chain(right.keys()).collect();
    names.sort_by(|a, b| a.encode_utf16().cmp(b.encode_utf16()));
    names.dedup();
    names
}

/// Compares two values, either of which may be missing.
fn first_difference(
    path: &str,
    expected: Option<&Value>,
    found: Option<&Value>,
) -> Option<Difference> {
    match (expected, found) {
        (Some(expected), Some(found)) if expected == found => None,
        (Some(Value::Object(left)), Some(Value::Object(right))) => {
            names(left, right).into_iter().find_map(|name| {
                let path =
                    if path.is_empty() { shown(name) } else { format!("{path}.{}", shown(name)) };
                first_difference(&path, left.get(name), right.get(name))
            })
        }
        (Some(Value::Array(left)), Some(Value::Array(right))) => {
            let longest = left.len().max(right.len());
            (0..longest).find_map(|index| {
                first_difference(&format!("{path}[{index}]"), left.get(index), right.get(index))
            })
        }
        _ => {
            let text = |value: Option<&Value>| {
                value.map_or_else(|| "nothing".to_owned(), |value| shown(&value.to_string()))
            };
            let path = if path.is_empty() { "." } else { path };
            Some(Difference { path: path.to_owned(), expected: text(expected), found: text(found) })
        }
    }
}
