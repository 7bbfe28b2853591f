//! Errands with the sitting committee, which in a by-election exists from the start.

use jiff::civil::Date;
use serde_json::{Value, json};

use super::resource::{Resource, find_by};
use super::{Errand, errand};
use crate::simulation::client::Actor::{Chair, Supervisor};
use crate::simulation::client::Stage::{self, Draft, Final, Published, Term, Voting};
use crate::simulation::scene::Scene;

const STAGES: &[Stage] = &[Draft, Voting, Published, Final, Term];

pub(super) const ERRANDS: &[Errand] = &[
    errand("member-details", STAGES, confirm_member_details),
    errand("mistaken-resignation", STAGES, undo_resignation),
    errand("mistyped-term", STAGES, correct_end_date),
];

/// Returns the current term and an ordinary member. A director who resigned could not undo it.
fn find_term<'a>(scene: &'a Scene<'_>) -> Option<(Resource<'a>, Value)> {
    let community = scene.community_as(Chair);
    let terms = community.get("/terms")?;
    let term = terms["items"].get(0)?;

    let mut members = term["members"].as_array()?.iter().skip(2);
    let member = members.find(|member| member["office"] != "director")?;

    Some((community.child("/terms", &term["id"]), member.clone()))
}

fn confirm_member_details(scene: &Scene<'_>) -> Option<()> {
    let (term, member) = find_term(scene)?;
    let details = json!({ "name": member["name"], "unit": member["unit"] });

    term.child("/members", &member["id"]).put("", &details)?;
    Some(())
}

fn undo_resignation(scene: &Scene<'_>) -> Option<()> {
    let (term, member) = find_term(scene)?;
    let changed = term.post("/events", &json!({ "kind": "resigned", "member": member["id"] }))?;
    let event = changed["events"].as_array()?.last()?;

    reject_unelected_member(scene, &term);
    term.child("/events", &event["id"]).delete("")?;
    Some(())
}

/// While a resignation is on record, the chair proposes somebody for the seat without a vote. The
/// supervisor refuses.
fn reject_unelected_member(scene: &Scene<'_>, term: &Resource<'_>) -> Option<Value> {
    scene.client.account(Supervisor)?;
    term.post("/members", &scene.bystander_identity())?;

    decide_proposal(&scene.community_as(Supervisor), "/reject")
}

/// The supervisor mistypes the end of the term and corrects it. The chair confirms both changes.
fn correct_end_date(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let read_term = || community.get("/terms")?["items"].get(0).cloned();
    let original = read_term()?;
    let term = community.child("/terms", &original["id"]);
    let director = find_by(&original["members"], "office", &json!("director"))?;
    let end: Date = original["ends_on"].as_str()?.parse().ok()?;

    for day in [end.yesterday().ok()?, end] {
        let details = json!({
            "starts_on": original["starts_on"],
            "ends_on": day.to_string(),
            "director": director["id"],
        });
        term.by(Supervisor).with_version(&read_term()?).put("", &details)?;
        decide_proposal(&community, "/confirm");
    }

    Some(())
}

fn decide_proposal(community: &Resource<'_>, verdict: &str) -> Option<Value> {
    let listed = community.get("/term-proposals")?;
    let proposal = listed["proposals"].as_array()?.last()?;
    community.child("/term-proposals", &proposal["id"]).post_empty(verdict)
}
