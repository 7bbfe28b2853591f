//! The list of homes, and what staff and owners do to its rows.

use std::sync::atomic::{AtomicU64, Ordering};

use serde_json::{Value, json};

use super::Announced;
use crate::support::server::{Answer, Person};
use crate::support::values::merge;

impl Announced<'_> {
    /// Lists the homes that match a query such as `mark=away`. They must fit on one page.
    #[track_caller]
    pub(crate) fn list_homes(&self, reader: &Person<'_>, query: &str) -> Vec<Value> {
        let page = reader.get(&format!("{}/homes?limit=200&{query}", self.path)).ok(200);
        assert!(page["next"].is_null(), "the list has a second page");
        page["items"].as_array().unwrap().clone()
    }

    /// Like [`Self::list_homes`], but returns only the voters' numbers.
    #[track_caller]
    pub(crate) fn list_numbers(&self, reader: &Person<'_>, query: &str) -> Vec<i64> {
        self.list_homes(reader, query).iter().map(|home| home["number"].as_i64().unwrap()).collect()
    }

    /// Returns a voter's home as the chair sees it.
    #[track_caller]
    pub(crate) fn find_home(&self, number: i64) -> Value {
        self.list_homes(&self.chair, "").into_iter().find(|home| home["number"] == number).unwrap()
    }

    #[track_caller]
    pub(crate) fn summarise_homes(&self, reader: &Person<'_>) -> Value {
        reader.get(&format!("{}/homes/summary", self.path)).ok(200)
    }

    /// Lists the requests that wait for staff, each with its `home`.
    #[track_caller]
    pub(crate) fn list_requests(&self, reader: &Person<'_>) -> Vec<Value> {
        let mut requests = Vec::new();
        for home in self.list_homes(reader, "mark=requested") {
            let all = home["requests"].as_array().unwrap().iter();
            let waiting = all.filter(|request| request["state"] == "waiting");
            requests.extend(waiting.map(|one| merge(one.clone(), &json!({ "home": home }))));
        }
        requests
    }

    /// Records that these voters' slips were left in their letterboxes.
    pub(crate) fn deliver_slips(&self, staff: &Person<'_>, voters: &[i64]) -> Answer {
        let delivery = json!({ "voters": voters, "how": "letterbox" });
        staff.post(&format!("{}/homes/deliveries", self.path), &delivery)
    }

    /// Records a visit at which no slip was delivered, and returns the home.
    #[track_caller]
    pub(crate) fn visit(&self, staff: &Person<'_>, number: i64, outcome: &str) -> Value {
        static NEXT_ID: AtomicU64 = AtomicU64::new(1);

        let id = format!("{:032x}", NEXT_ID.fetch_add(1, Ordering::Relaxed));
        let visit =
            json!({ "id": id, "number": number, "outcome": outcome, "at": "2099-01-01T00:00:00Z" });
        staff.post(&format!("{}/visits", self.path), &visit).ok(200)
    }

    /// Ticks voters who have a flat in the first stairwell of a building.
    pub(crate) fn tick(&self, staff: &Person<'_>, building: &str, voters: &[i64]) -> Answer {
        let entry = json!({ "building": building, "stair": "1", "tick": voters });
        staff.post(&format!("{}/ticks", self.path), &entry)
    }
}
