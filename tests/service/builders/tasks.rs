//! Reads the staff's task lists.

use serde_json::Value;

use crate::support::server::Person;

/// Returns the kinds of the tasks in the person's only community.
pub(crate) fn list_tasks(person: &Person<'_>) -> Vec<String> {
    let work = person.get("/api/v1/work").ok(200);
    work["communities"][0]["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|task| task["kind"].as_str().unwrap().to_owned())
        .collect()
}

/// Fetches the task list and asserts that its keys are unique.
pub(crate) fn read_list(person: &Person<'_>, community: &str) -> Value {
    let list = person
        .get(&format!("/api/v1/communities/{}/tasks", community.rsplit('/').next().unwrap()))
        .ok(200);
    let keys: Vec<&str> = list["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|task| task["key"].as_str().unwrap())
        .collect();
    assert_eq!(
        keys.iter().collect::<std::collections::BTreeSet<_>>().len(),
        keys.len(),
        "{keys:?}"
    );
    list
}

/// Returns the kinds of the user's own required tasks, in order.
pub(crate) fn list_kinds(list: &Value) -> Vec<&str> {
    let own = list["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|task| task["mine"] == true && task["urgency"] != "optional");
    own.map(|task| task["kind"].as_str().unwrap()).collect()
}

#[track_caller]
pub(crate) fn find_task<'l>(list: &'l Value, kind: &str) -> &'l Value {
    let found = list["tasks"].as_array().unwrap().iter().find(|task| task["kind"] == kind);
    found.unwrap_or_else(|| panic!("no {kind} in {list}"))
}

pub(crate) fn count_undelivered(person: &Person<'_>, community: &str) -> Value {
    find_task(&read_list(person, community), "deliveries")["count"].clone()
}
