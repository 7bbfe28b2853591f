//! Tests that every page and printout accounts for uncounted ballots, short periods and rulings.

mod committee;
mod first_assembly;
mod honest;
mod local;
mod omissions;
mod papers;
mod partial;
mod periods;
mod phone_votes;
mod posted_rulings;
mod printouts;
mod second_tally;
mod unsupported_places;
mod voids;

use crate::builders::identity_checks::announce;
use crate::prelude::*;

/// Opens a poll on one proposal. Each flat has 80 m².
fn open_poll(server: &Server, flats: usize) -> Open<'_> {
    Open::of(server, announce(server, flats))
}

/// Has the first voters cast these choices on their phones.
fn cast_all(open: &Open<'_>, choices: &[usize]) {
    cast_before(open, &open.poll.appoints("teller"), choices);
}

fn cast_before(open: &Open<'_>, teller: &Person<'_>, choices: &[usize]) {
    for (voter, choice) in open.voters.iter().zip(choices) {
        open.cast(&open.token(teller, voter), &open.ballot(voter, *choice, 1), None).ok(201);
    }
}

fn void_ballot(open: &Open<'_>, voter: usize) {
    let path = format!("{}/voters/{}/void-ballot", open.poll.path, open.voters[voter].number);
    open.poll.chair.post(&path, &json!({ "reason": "据说是家人代投" })).ok(200);
}

/// Raises "I did not vote" for a voter's flat and upholds it.
fn uphold_objection(open: &Open<'_>, voter: usize) {
    uphold(open, &raise_objection(open, "ballot", voter));
}

/// Raises an objection from a voter's flat and returns its number.
fn raise_objection(open: &Open<'_>, about: &str, voter: usize) -> Value {
    let objection = json!({
        "about": about,
        "name": "周某某",
        "room": format!("1-1-{}", 101 + voter),
        "contact": "13904317788",
        "text": "我没有投过票"
    });
    open.server.post(&open.path("objections"), &objection).ok(201)["number"].clone()
}

fn uphold(open: &Open<'_>, number: &Value) {
    let answer = json!({
        "decision": "upheld",
        "summary": "业主否认投过票",
        "answer": "经核对属实",
        "disputed": { "people": 1, "area_centi_m2": 8000 }
    });
    let path = format!("{}/objections/{number}/answer", open.poll.path);
    open.poll.chair.put(&path, "\"1\"", &answer).ok(200);
}
