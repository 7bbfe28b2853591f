//! The staff's view of petitions. Supervisors see all petitions with the signers' names. The
//! committee sees only those that were submitted, without names.

use yepiao_store::accounts::membership;
use yepiao_store::governance::petition;

use crate::Permission;
use crate::accounts::offices;
use crate::governance::lists::lines::RankedLine;
use crate::governance::lists::voters::{Electorate, sum_voters};
use crate::governance::petitions::{self, Petition};
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::pass::Owner;
use crate::voting::convening::prelude::*;

/// The result of comparing a petition's self-declared signatures with the newest roll.
pub struct RollComparison {
    /// For each signature, whether the roll has that name in that flat.
    pub is_on_roll: Vec<bool>,
    /// The signers who are on the roll. Each is counted once, with the area from the roll.
    pub signed: Weight,
    pub entitled: Weight,
}

/// Whether the caller is a supervisor and not also on the committee. Only they may read the
/// signers' names, because a petition may be against the committee.
pub fn may_read_names(access: &CommunityAccess) -> bool {
    access.has_permission(Permission::SeePetitioners)
        && !access.roles().iter().any(|role| matches!(role, Role::Chair | Role::Member))
}

pub fn has_supervisor(ctx: &mut Context<'_>, petition: &Petition) -> Result<bool> {
    let community = &petition.list.row.community_id;
    Ok(membership::count(ctx.conn, community, Role::Supervisor)? > 0
        || offices::has_supervising_staff(ctx, community)?)
}

/// The petitions that the caller may see, newest first.
pub fn list_visible_petitions(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Vec<Petition>> {
    let list_rows =
        if may_read_names(access) { petition::list_by_community } else { petition::list_handed_in };
    let rows = list_rows(ctx.conn, access.community())?;
    petitions::load_newest(ctx, rows)
}

/// Loads a petition so that the caller can read the signers' names. The access is recorded and
/// shown to the initiator.
pub fn load_and_record_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &NamedListId,
) -> Result<Petition> {
    if !may_read_names(access) {
        return Err(Refusal::Forbidden.into());
    }
    let petition = petitions::load_petition(ctx, access.community(), id)?;
    petition.check_not_erased()?;
    petition::record_name_access(ctx.conn, id, &access.caller().account, ctx.now)?;
    Ok(petition)
}

/// Compares self-declared signatures with the newest roll. Returns `None` if the petition has its
/// own roll, or if the community still has no roll.
pub fn check_against_roll(
    ctx: &mut Context<'_>,
    petition: &Petition,
    lines: &[RankedLine],
) -> Result<Option<RollComparison>> {
    let community = &petition.row.community_id;
    let Some(version) = rolls::latest_complete(ctx, community)?.filter(|_| !petition.has_roll())
    else {
        return Ok(None);
    };

    let electorate = Electorate::load(ctx, community, &version.id, &[])?;
    let mut is_on_roll = Vec::new();
    let mut voters = HashSet::new();
    for line in lines {
        let voter =
            find_owner(ctx, community, line)?.and_then(|owner| electorate.find_owner(&owner));
        is_on_roll.push(voter.is_some());
        voters.extend(voter.map(|(position, voter)| (position, voter.area)));
    }

    let signed_weight = sum_voters(voters.into_iter().map(|(_, area)| area))?;
    Ok(Some(RollComparison { is_on_roll, signed: signed_weight, entitled: electorate.total }))
}

fn find_owner(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    line: &RankedLine,
) -> Result<Option<Owner>> {
    let (Some(unit), Some(name)) = (line.content.units.first(), line.content.names.first()) else {
        return Ok(None);
    };
    let Some(stored) = rolls::version::find_typed_unit(ctx, community, unit)? else {
        return Ok(None);
    };
    let identity = ClaimedIdentity { unit: unit.clone(), name: name.clone().into() };
    Ok(identity.list_named_owners(ctx, community, &stored).into_iter().next())
}
