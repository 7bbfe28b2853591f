//! Compares what a voter enters with the ID numbers on the frozen roll. Numbers that were added
//! later open no ballot, because one staff member can add them.

use subtle::ConstantTimeEq as _;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_store::voting::voter::{self, Voter};

use crate::base::prelude::*;
use crate::owners::rolls::{self, Owner, Unit};
use crate::voting::balloting::casting::holders::parse_holder_keys;
use crate::voting::balloting::opening::to_address;

/// Loads the voter's living right holders from the unit to which the slip is delivered.
fn load_holders(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &Voter,
) -> Result<Vec<Owner>> {
    let holder_keys = parse_holder_keys(voter)?;
    let version = voter::get_voter_list(ctx.conn, &voter.poll_id)?.roll_version_id;
    let Unit { address, content } = rolls::get_unit(ctx, community, &version, &to_address(voter))?;
    let holders = content
        .owners
        .into_iter()
        .filter(|owner| !owner.has_left_vote_to_heirs())
        .filter(|owner| holder_keys.contains(&owner.key(ctx.vault, community, &address)));
    Ok(holders.collect())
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
    community: &CommunityId,
    voter: &Voter,
    typed: &str,
) -> Result<bool> {
    let typed = normalise_last_four(typed);
    let holders = load_holders(ctx, community, voter)?;
    let stored_digits = holders.iter().filter_map(Owner::last_four);
    Ok(stored_digits.filter(|stored| constant_time_eq(stored, &typed)).count() > 0)
}

/// Whether one of the voter's right holders has this name and these last four characters of the ID
/// number.
pub(super) fn matches_any_holder(
    ctx: &mut Context<'_>,
    community: &CommunityId,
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

/// Whether the frozen roll has the last four characters of an ID number for any of the voter's
/// right holders.
pub(crate) fn has_last_four(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &Voter,
) -> Result<bool> {
    Ok(load_holders(ctx, community, voter)?.iter().any(|owner| owner.last_four().is_some()))
}
