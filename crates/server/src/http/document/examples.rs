//! Adds the examples in `examples.json`. They are the requests and responses of a real election
//! with invented owners, and `tests/checks/generated-client --record` records them again.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;
use utoipa::openapi::path::Operation;
use utoipa::openapi::{Content, RefOr};

use super::operation_id;

#[derive(Deserialize)]
pub(super) struct Examples {
    /// One successful call for each operation ID.
    operations: BTreeMap<String, Exchange>,
    /// One error for each common status.
    problems: BTreeMap<u16, Value>,
}

/// A recorded request and response. Empty and binary bodies are omitted.
#[derive(Deserialize)]
struct Exchange {
    request: Option<Value>,
    status: u16,
    response: Option<Value>,
}

impl Examples {
    pub(super) fn load() -> Result<Self, String> {
        serde_json::from_str(include_str!("examples.json"))
            .map_err(|error| format!("examples.json: {error}"))
    }

    pub(super) fn problem(&self, status: u16) -> Option<Value> {
        self.problems.get(&status).cloned()
    }

    pub(super) fn add_to(&self, operation: &mut Operation) {
        let Some(exchange) = self.operations.get(operation_id(operation)) else { return };

        if let Some(RefOr::T(body)) = &mut operation.request_body {
            set_example(body.content.values_mut().next(), exchange.request.clone());
        }

        // The first media type is the one that a client gets by default.
        let status = exchange.status.to_string();
        if let Some(RefOr::T(response)) = operation.responses.responses.get_mut(&status) {
            set_example(response.content.values_mut().next(), exchange.response.clone());
        }
    }
}

fn set_example(content: Option<&mut RefOr<Content>>, example: Option<Value>) {
    if let Some(RefOr::T(content)) = content {
        content.example = example;
    }
}
