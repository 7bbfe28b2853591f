//! The delivery of slips by canvassers.

use serde_json::{Value, json};

use super::{Open, Voter};
use crate::support::server::Person;
use crate::support::values::text;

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

/// A voter's slip with all of its delivery records, as the flat's card shows them.
#[track_caller]
pub(crate) fn delivery_row(open: &Open<'_>, voter: &Voter) -> Value {
    let home = open.poll.find_home(voter.number);
    let unit = ["building", "stair", "room"].map(|part| text(&home[part])).join("-");

    let card = format!("/api/v1/communities/{}/roll/card?unit={unit}", open.poll.community);
    open.poll.chair.get(&card).ok(200)["polls"][0]["slip"].take()
}
