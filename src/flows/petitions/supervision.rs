//! What the staff see of petitions. Supervisors see all, with names; the committee sees the totals of those that are handed in.

use std::collections::HashSet;

use crate::election::weight::Weight;
use crate::flows::lists::lines::ReviewedLine;
use crate::flows::lists::voters::Electorate;
use crate::flows::owners::Owner;
use crate::flows::petitions::{self, Petition, signatures};
use crate::flows::roles::Role;
use crate::flows::{CommunityAccess, Context, Refusal, Result, Right, offices, rolls};
use crate::store::{membership, petition};

/// The stated signatures of a petition, compared with the newest roll.
pub(crate) struct RollCheck {
    /// For each signature, whether the roll has that name in that flat.
    pub(crate) is_on_roll: Vec<bool>,
    /// Those who are on the roll, each once and with the roll's area.
    pub(crate) signed: Weight,
    pub(crate) entitled: Weight,
}

/// A supervisor who also sits on the committee is one of those whom a petition may be against.
pub(crate) fn may_read_names(access: &CommunityAccess) -> bool {
    access.has_right(Right::SeePetitioners) && !access.roles().iter().any(|role| matches!(role, Role::Chair | Role::Member))
}

pub(crate) fn has_supervisor(ctx: &mut Context<'_>, petition: &Petition) -> Result<bool> {
    let community = &petition.list.row.community_id;
    Ok(membership::count(ctx.conn, community, Role::Supervisor)? > 0 || offices::has_staff_above(ctx, community)?)
}

/// The petitions that the caller may know of, newest first.
pub(crate) fn list(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<Petition>> {
    let list_rows = if may_read_names(access) { petition::list_by_community } else { petition::list_handed_in };
    let rows = list_rows(ctx.conn, access.community())?;
    petitions::load_newest(ctx, rows)
}

/// Loads a petition whose names the caller is about to read. Its initiator is shown who did.
pub(crate) fn load_for_reading(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<Petition> {
    if !may_read_names(access) {
        return Err(Refusal::Forbidden.into());
    }
    let petition = petitions::load(ctx, access.community(), id)?;
    petition.check_not_erased()?;
    petition::record_reading(ctx.conn, id, &access.caller().account, ctx.now)?;
    Ok(petition)
}

/// Compares stated signatures with the newest roll. `None` if the petition has a roll of its own, or the estate still has none.
pub(crate) fn check_against_roll(
    ctx: &mut Context<'_>,
    petition: &Petition,
    lines: &[ReviewedLine],
) -> Result<Option<RollCheck>> {
    let community = &petition.row.community_id;
    let Some(version) = rolls::latest(ctx, community)?.filter(|_| !petition.has_roll()) else { return Ok(None) };
    let electorate = Electorate::load(ctx, community, &version.id, &[])?;
    let (mut is_on_roll, mut voters) = (Vec::new(), HashSet::new());
    for line in lines {
        let voter = find_owner(ctx, community, line)?.and_then(|owner| electorate.find_owner(&owner));
        is_on_roll.push(voter.is_some());
        voters.extend(voter.map(|(position, voter)| (position, voter.area)));
    }
    let signed = signatures::add_up(voters.into_iter().map(|(_, area)| area))?;
    Ok(Some(RollCheck { is_on_roll, signed, entitled: electorate.total }))
}

fn find_owner(ctx: &mut Context<'_>, community: &str, line: &ReviewedLine) -> Result<Option<Owner>> {
    let (Some(unit), Some(name)) = (line.content.units.first(), line.content.names.first()) else { return Ok(None) };
    let Some(holder) = rolls::find_holder(ctx, community, unit, name, None)? else { return Ok(None) };
    Ok(Some(Owner { holder, unit: rolls::normalize_address(ctx, community, unit)?, name: name.clone().into() }))
}
