//! A voter's right holders on the frozen roll. They determine who can be identified as the voter,
//! and by which methods.
//!
//! A roll can have ten thousand units, so only the unit that receives the slip is read. This is
//! enough, because all units of a voter have the same right holders. The developer's units can
//! differ, but their right holders are never compared. Instead, a witness checks the documents of
//! the developer, and of voters who have no natural person on the roll.

use subtle::ConstantTimeEq as _;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_election::roll::{DeveloperHolding, IdentityKind, UnitAddress};
use yepiao_election::rules::Identification;
use yepiao_store::voting::voter::{self, Voter};
use zeroize::Zeroizing;

use crate::base::column;
use crate::owners::rolls::{self, Owner, Unit};
use crate::voting::late_owners;
use crate::{Context, Fault, Refusal, Result};

pub(crate) fn parse_holder_keys(voter: &Voter) -> Result<Vec<String>> {
    Ok(column::from_json("poll_voters.holders", &voter.holders)?)
}

fn load_home_unit(ctx: &mut Context<'_>, community: &str, voter: &Voter) -> Result<Unit> {
    let list = voter::find_voter_list(ctx.conn, &voter.poll_id)?
        .ok_or(Fault::Impossible("a voter of no list"))?;
    let Voter { building, stair, room, .. } = voter;
    let address =
        UnitAddress { building: building.clone(), stair: stair.clone(), room: room.clone() };
    rolls::get_unit(ctx, community, &list.roll_version_id, &address)
}

/// Loads the voter's right holders from the unit to which the slip is delivered.
fn load_holders(ctx: &mut Context<'_>, community: &str, voter: &Voter) -> Result<Vec<Owner>> {
    let holder_keys = parse_holder_keys(voter)?;
    let Unit { address, content } = load_home_unit(ctx, community, voter)?;
    let holders = content
        .owners
        .into_iter()
        .filter(|owner| holder_keys.contains(&owner.key(ctx.vault, community, &address)));
    Ok(holders.collect())
}

/// The people who are entitled to cast a voter's ballot.
pub struct ExpectedOwners {
    /// Their full names. Empty if the owner is unknown, or if the developer is not named.
    pub names: Vec<String>,
    /// The person whom several owners have chosen to vote for them.
    pub representative: Option<String>,
    /// Whether the voter is the developer.
    pub is_developer: bool,
}

/// Loads the names on the frozen roll, or those approved later if it has none. If they are shown to
/// a person, the caller must record that in the audit log.
pub(crate) fn load_expected_owners(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
) -> Result<ExpectedOwners> {
    let Unit { address, content } = load_home_unit(ctx, community, voter)?;
    let names = if content.is_owner_unknown() {
        late_owners::list_names(ctx, &voter.poll_id, &address)?
    } else if content.developer == Some(DeveloperHolding::Undelivered) {
        // The roll lists the buyer, who has no vote yet.
        Vec::new()
    } else {
        let known_owners = content.owners.into_iter().filter(|owner| !owner.is_unknown());
        known_owners.map(|owner| owner.name).collect()
    };

    let is_developer = content.developer.is_some();
    Ok(ExpectedOwners { names, representative: content.representative, is_developer })
}

/// Whether anyone is known to be entitled to cast this voter's ballot.
pub(crate) fn is_owner_known(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
) -> Result<bool> {
    let owners = load_expected_owners(ctx, community, voter)?;
    Ok(owners.is_developer || !owners.names.is_empty())
}

/// Refuses a voter whose owner is unknown, because whoever has the slip may be a tenant.
pub(crate) fn check_owner_known(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
) -> Result<()> {
    if is_owner_known(ctx, community, voter)? { Ok(()) } else { Err(Refusal::OwnerUnknown.into()) }
}

fn constant_time_eq(stored: &str, input: &str) -> bool {
    stored.as_bytes().ct_eq(input.as_bytes()).into()
}

/// Normalises user input to the form used on identity documents: `１２３x ` → `123X`.
fn normalise_last_four(input: &str) -> Zeroizing<String> {
    Zeroizing::new(typed::half_width(input).to_uppercase())
}

/// Whether `typed` matches the last four characters of any right holder's ID number.
pub(super) fn matches_last_four(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
    typed: &str,
) -> Result<bool> {
    let typed = normalise_last_four(typed);
    let holders = load_holders(ctx, community, voter)?;
    Ok(holders
        .iter()
        .filter_map(Owner::last_four)
        .filter(|stored| constant_time_eq(stored, &typed))
        .count()
        > 0)
}

/// Whether one of the voter's right holders has this name and these last four characters of the ID
/// number.
pub(super) fn matches_any_holder(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
    typed_name: &str,
    last_four: &str,
) -> Result<bool> {
    let typed_name = typed::name(typed_name);
    let last_four = normalise_last_four(last_four);
    let holders = load_holders(ctx, community, voter)?;
    let is_match = |owner: &&Owner| {
        name::is_same(&typed::name(&owner.name), &typed_name)
            && owner.last_four().is_some_and(|stored| constant_time_eq(stored, &last_four))
    };
    Ok(holders.iter().filter(is_match).count() > 0)
}

/// Whether the owner is a company. This is true if the ID is a registration number or the name
/// looks like a company's.
fn is_company(owner: &Owner) -> bool {
    let kind = owner.identity().map(|identity| identity.kind);
    kind == Some(IdentityKind::Organisation) || typed::is_organisation(&owner.name)
}

/// Returns the identification levels that this voter can use. If the voter is the developer or
/// consists only of companies, a witness must check the documents. Levels that compare an ID number
/// cannot be used if the roll has none for the voter.
pub(super) fn usable_levels(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
    allowed: &[Identification],
) -> Result<Vec<Identification>> {
    let Unit { content, .. } = load_home_unit(ctx, community, voter)?;
    if content.is_owner_unknown() && !is_owner_known(ctx, community, voter)? {
        return Ok(Vec::new());
    }

    // An owner who was approved later needs a witness too, as the frozen phone number is not theirs.
    let has_no_individual = content.developer.is_some()
        || content.is_owner_unknown()
        || content.owners.iter().all(is_company);
    let has_no_id_number = content.owners.iter().all(|owner| owner.last_four().is_none());
    let is_usable = |level: &&Identification| match level {
        Identification::Witness => true,
        Identification::Sms => !has_no_individual,
        Identification::Official | Identification::Digits => {
            !has_no_individual && !has_no_id_number
        }
    };
    Ok(allowed.iter().filter(is_usable).copied().collect())
}

/// Refuses an identification level that cannot be used for this voter.
pub(crate) fn check_level_usable(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
    level: Identification,
) -> Result<()> {
    if usable_levels(ctx, community, voter, &[level])?.is_empty() {
        check_owner_known(ctx, community, voter)?;
        Err(Refusal::WitnessOnly.into())
    } else {
        Ok(())
    }
}

/// Whether the frozen roll has the last four characters of an ID number for any of the voter's
/// right holders.
pub(crate) fn has_last_four(ctx: &mut Context<'_>, community: &str, voter: &Voter) -> Result<bool> {
    Ok(load_holders(ctx, community, voter)?.iter().any(|owner| owner.last_four().is_some()))
}
