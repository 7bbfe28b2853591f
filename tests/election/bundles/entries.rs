//! Builds log entries, and records whose log differs from the honest one.

use serde_json::{Value, json};
use yepiao::election::log::leaf::{Entry, Leaf, Nonce, State};
use yepiao_election::disclosure::Facts;

use crate::bundles::scenario::{Bundle, Scenario};
use crate::bundles::world::{END, World};

/// Builds a log entry dated after the record.
pub(super) fn entry(index: u64, entry: Entry) -> Vec<u8> {
    Leaf { index, nonce: Nonce([1; 16]), time: END + 5_000_000 + index, entry }.to_bytes().unwrap()
}

pub(super) fn state(index: u64, state: State, reason: Option<&str>) -> Vec<u8> {
    entry(index, Entry::State { state, reason: reason.map(str::to_owned) })
}

/// Formats entries as a page of the API.
pub(super) fn page(entries: &[Vec<u8>]) -> Vec<u8> {
    let item = |entry: &Vec<u8>| {
        json!({
            "index": 0,
            "hash": "",
            "entry": String::from_utf8(entry.clone()).unwrap()
        })
    };
    json!({ "items": entries.iter().map(item).collect::<Vec<Value>>(), "next": "WyI5OSJd" })
        .to_string()
        .into_bytes()
}

pub(super) fn insert(scenario: &mut Scenario<'_>, time: u64, entry: Entry) {
    let position = scenario.entries.partition_point(|(earlier, _)| *earlier <= time);
    scenario.entries.insert(position, (time, entry));
    scenario.lines = scenario.annex();
}

pub(super) fn with_reasons(world: &World, reasons: Vec<String>) -> Scenario<'_> {
    let mut scenario = Scenario::honest(world);
    for reason in reasons {
        let entry = Entry::State { state: State::Closed, reason: Some(reason) };
        insert(&mut scenario, END + 1_900_000, entry);
    }
    scenario
}

pub(super) fn with_facts<'w>(world: &'w World, facts: &Facts) -> Scenario<'w> {
    with_reasons(world, facts.to_reasons().unwrap())
}

/// Rebuilds and re-signs the whole record without voter 4's ballot.
pub(super) fn forked(world: &World) -> Bundle {
    let mut scenario = Scenario::honest(world);
    scenario.entries.remove(5);
    let (_, Entry::Void { voided, .. }) = &mut scenario.entries[6] else { panic!() };
    *voided = 5;
    scenario.cast.remove(4);
    scenario.lines = scenario.annex();
    scenario.counted = [0, 1].map(|_| vec![0, 1, 2, 3, 5]);
    scenario.build()
}
