//! The delivery of slips by canvassers.

use serde_json::{Value, json};

use super::{Open, Voter};
use crate::support::server::Person;

/// The path of a poll's deliveries.
pub(crate) fn deliveries_path(open: &Open<'_>, rest: &str) -> String {
    format!("{}/slips/deliveries{rest}", open.poll.path)
}

/// Assigns buildings to a canvasser who has none yet.
#[track_caller]
pub(crate) fn assign_buildings(open: &Open<'_>, canvasser: &Person<'_>, buildings: &Value) {
    let path = format!(
        "/api/v1/communities/{}/staff/{}/roles/canvasser/buildings",
        open.poll.community, canvasser.id
    );
    open.poll.chair.put(&path, "\"1\"", &json!({ "buildings": buildings })).ok(200);
}

/// The row of a voter in the list of slips.
#[track_caller]
pub(crate) fn delivery_row(open: &Open<'_>, voter: &Voter) -> Value {
    let list = open.poll.chair.get(&deliveries_path(open, "/list")).ok(200);
    list["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|row| row["number"] == voter.number)
        .unwrap()
        .clone()
}
