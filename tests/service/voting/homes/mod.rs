//! Tests of the list of homes (各户).

mod contacts;
mod deliveries;
mod insight;
mod marks;
mod states;

use crate::prelude::*;
use crate::support::values::{merge, text};

/// Returns a home's state and next action, such as `waiting deliver_slip`.
#[track_caller]
fn read_row(poll: &Announced<'_>, number: i64) -> String {
    let home = poll.find_home(number);
    format!("{} {}", text(&home["state"]), home["action"].as_str().unwrap_or("none"))
}

/// Makes a request for a voter's flat, as anybody can. `details` has at least the `way`.
fn request_for(open: &Open<'_>, number: i64, details: &Value) -> Answer {
    let home = open.poll.find_home(number);
    let unit =
        json!({ "building": home["building"], "stair": home["stair"], "room": home["room"] });
    open.server.post(&open.path("voter-requests/own"), &merge(json!({ "unit": unit }), details))
}

/// The path of a voter's first pending request.
#[track_caller]
fn request_path(poll: &Announced<'_>, number: i64) -> String {
    format!("{}/voter-requests/{}", poll.path, text(&poll.find_home(number)["requests"][0]["id"]))
}

#[track_caller]
fn list_logged(poll: &Announced<'_>, action: &str) -> Vec<Value> {
    let log = poll.read_audit().ok(200);
    let entries = log["items"].as_array().unwrap().iter();
    entries.filter(|entry| entry["action"] == action).cloned().collect()
}
