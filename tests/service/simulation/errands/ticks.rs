//! Errands with the list at a ballot box, which has nothing to do with who really voted.

use serde_json::{Value, json};

use super::{Errand, WHILE_BALLOTS_ARE_OUT, errand};
use crate::simulation::client::Actor::{Member, Teller};
use crate::simulation::client::items;
use crate::simulation::scene::Scene;

pub(super) const ERRANDS: &[Errand] = &[
    errand("every-flat-ticked", WHILE_BALLOTS_ARE_OUT, tick_every_flat),
    errand("wrong-tick", WHILE_BALLOTS_ARE_OUT, tick_bystander),
    errand("ticks-removed", WHILE_BALLOTS_ARE_OUT, remove_ticks),
];

/// Ticks or unticks the owners who vote on paper, those who vote online and those who never vote.
fn change_every_flat(scene: &Scene<'_>, change: &str) -> Option<()> {
    let poll = scene.poll_as(Member);
    let list = poll.get("/homes?limit=200")?;
    let is_beside = |one: &Value, next: &Value| {
        one["building"] == next["building"] && one["stair"] == next["stair"]
    };

    for homes in items(&list["items"]).chunk_by(is_beside) {
        let known = homes.iter().filter(|home| home["is_owner_unknown"] != true);
        let numbers: Vec<_> = known.map(|home| &home["number"]).collect();
        let entry = json!({ "building": homes[0]["building"], "stair": homes[0]["stair"], change: numbers });
        poll.post("/ticks", &entry)?;
    }
    Some(())
}

fn tick_every_flat(scene: &Scene<'_>) -> Option<()> {
    change_every_flat(scene, "tick")
}

fn tick_bystander(scene: &Scene<'_>) -> Option<()> {
    let door = scene.bystander_door()?;
    let entry =
        json!({ "building": door["building"], "stair": door["stair"], "tick": [door["number"]] });
    scene.poll_as(Teller).post("/ticks", &entry)?;
    Some(())
}

fn remove_ticks(scene: &Scene<'_>) -> Option<()> {
    tick_every_flat(scene);
    change_every_flat(scene, "untick")
}
