//! Creates the community, its staff and its election, up to the day on which nominations open.

use serde_json::json;

use super::roll::{Owner, Roll};
use crate::cli::demo::script::staff::{self, Community, STAFF, StaffMember};
use crate::cli::demo::script::stage::Stage;
use crate::cli::demo::script::{self, Milestone, notices, roll};
use crate::cli::prelude::*;

pub(super) const SEATS: usize = 5;
/// There are still more candidates than seats if the visitor rejects her own nomination.
pub(super) const RIVAL_COUNT: usize = SEATS + 1;

pub(super) const SAMPLE_COMMUNITY: Community = Community {
    name: ["湖光小区", "Lakeside"],
    address: ["湖光路 1 号", "1 Lakeside Road"],
    rules: "national",
};
pub(super) const OWN_COMMUNITY: Community = Community {
    name: ["我的小区", "My community"],
    address: ["试用地址", "Practice address"],
    rules: "national",
};

/// The title is signed into the record, so a copy of it cannot pass for a real result.
const TITLE: Text = ["业主委员会选举（试用，不作数）", "Committee election (practice only)"];

pub(super) fn run(
    stage: &mut Stage,
    invitation: &str,
    community: &Community,
    roll: &Roll,
) -> Result<(), CommandError> {
    let members: Vec<StaffMember> = STAFF
        .into_iter()
        .filter(|member| member.role != "canvasser")
        .map(|member| avoid_namesake(stage, member, &roll.owners))
        .collect();
    // Nobody needs it, because the tour's pages sign in without one.
    let password = staff::generate_password(stage.lang)?;
    staff::set_up(stage, invitation, community, &members, &password)?;
    roll::import(stage, &roll.csv)?;

    let election = json!({
        "type": "committee",
        "title": stage.write(["选举业主委员会委员", "Members of the committee"]),
        "scope": "whole",
        "seats": SEATS,
    });
    stage.create_poll(&json!({ "title": stage.write(TITLE), "items": [election] }))?;

    // Tellers who are appointed after the announcement would leave a warning in the result.
    staff::appoint(stage, &stage.tellers)?;
    notices::post(stage, &notices::GROUP)?;
    script::run_to(stage, Milestone::Nominating, &mut Vec::new())?;
    notices::post(stage, &notices::CALL_FOR_CANDIDATES)
}

/// Staff cannot review a nominee who has their name. If an owner has it, the member goes by the
/// name in the other language.
fn avoid_namesake(stage: &Stage, mut member: StaffMember, owners: &[Owner]) -> StaffMember {
    if owners.iter().any(|owner| owner.name.eq_ignore_ascii_case(stage.write(member.name))) {
        member.name.reverse();
    }
    member
}
