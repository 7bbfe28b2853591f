//! Lists the operations that the benchmark measures.

use super::kinds::{MEASURED, READS_EVERYTHING};
use crate::base::routes::table::{RouteCase, table};
use crate::support::document::{document, operations};

/// A route of the table, as the document describes it.
pub(super) struct Operation {
    pub(super) id: String,
    pub(super) known: &'static RouteCase,
    /// The query with which the staff console requests the first page.
    pub(super) query: &'static str,
}

pub(super) fn list_operations() -> Vec<Operation> {
    let document = document();
    let describe = |(path, method, operation): &(String, String, _)| {
        let operation: &serde_json::Value = operation;
        let known = table().find(|known| known.path == path && known.method == method);
        let can_count = operation["parameters"]
            .as_array()
            .is_some_and(|all| all.iter().any(|one| one["name"] == "count"));
        let query = match path.rsplit('/').next().unwrap() {
            "inclusion" => "?index=0&size=1",
            "consistency" => "?old=1&size=1",
            "work" => "?limit=20",
            _ if can_count => "?count=true",
            _ => "",
        };
        let known = known.unwrap_or_else(|| panic!("{method} {path} is in no table of routes"));
        Operation { id: operation["operationId"].as_str().unwrap().to_owned(), known, query }
    };
    operations(&document).iter().map(describe).collect()
}

pub(super) fn list_measured_reads() -> Vec<Operation> {
    let is_measured =
        |operation: &Operation| MEASURED.split_whitespace().any(|id| id == operation.id);
    list_operations()
        .into_iter()
        .filter(|operation| operation.known.method == "GET" && is_measured(operation))
        .collect()
}

/// The measured routes that must read everything.
pub(super) fn list_whole_read_ids() -> impl Iterator<Item = &'static str> {
    READS_EVERYTHING.iter().flat_map(|reading| reading.measured.split_whitespace())
}

pub(super) fn list_whole_reads() -> Vec<Operation> {
    list_operations()
        .into_iter()
        .filter(|operation| list_whole_read_ids().any(|id| id == operation.id))
        .collect()
}
