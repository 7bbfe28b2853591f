//! Decides whether an advance identity check opens a ballot. The ballot itself, the owner's pages
//! and the staff's list all ask here, so they cannot disagree.

use yepiao_assembly::course::Phase;
use yepiao_election::package::extent_covers;
use yepiao_election::roll::UnitAddress;
use yepiao_store::base::cursor::TimeCursor;
use yepiao_store::owners::identity_check::{self, CheckRow};
use yepiao_store::voting::poll;
use yepiao_store::voting::voter::{self, Voter};

use crate::owners::identity_checks::{BallotAccess, Check, VALID_FOR_MS};
use crate::owners::pass::Owner;
use crate::owners::rolls::lookup;
use crate::voting::casting::holders::{self, Household};
use crate::voting::casting::independence;
use crate::voting::polls::{self, Poll, check_offer};
use crate::{Context, Error, Refusal, Result};

/// No voter has this number, so only the bars that apply to the whole poll are found for it.
const NO_VOTER: i64 = 0;

/// Whether a check was made for one of the voter's flats or right holders. It uses the key that the
/// owner had at the check, so an ID number that was added later opens no other ballot.
pub(super) fn is_for_voter(check: &Check, household: &Household, voter: &Voter) -> Result<bool> {
    Ok(household.has_unit(&check.owner.unit)
        || holders::parse_holder_keys(voter)?.contains(&check.row.holder))
}

/// Returns the reason why a valid check does not open this household's ballot, if there is one.
pub(super) fn find_hindrance(
    ctx: &mut Context<'_>,
    poll: &Poll,
    household: &Household,
    check: &Check,
) -> Result<Option<Refusal>> {
    if let Err(refusal) = household.load_expected_owners(ctx)?.check_person(&check.owner.name) {
        return Ok(Some(refusal));
    }

    let number = household.number().unwrap_or(NO_VOTER);
    Ok(is_witness_barred(ctx, poll, &check.row, number)?.then_some(Refusal::CheckWitnessBarred))
}

/// Applies the rules for witnesses again, because the witness may since have handled the slip or
/// become a candidate.
fn is_witness_barred(
    ctx: &mut Context<'_>,
    poll: &Poll,
    check: &CheckRow,
    voter_number: i64,
) -> Result<bool> {
    let witness = independence::identify_witness(ctx, poll, check)?;
    let outcome = polls::check_person_has_no_conflict(ctx, poll, &witness)
        .and_then(|()| independence::check_independent(ctx, poll, &witness, voter_number));

    match outcome {
        Ok(()) => Ok(false),
        Err(Error::Refused(_) | Error::Explained(..)) => Ok(true),
        Err(error) => Err(error),
    }
}

/// Lists the households for which this flat and holder key could vote. An owner has several if they
/// share some of their flats with other people.
pub(super) fn list_households(
    ctx: &mut Context<'_>,
    poll: &Poll,
    flat: &UnitAddress,
    holder: &str,
) -> Result<Vec<Household>> {
    let community = poll.row.community_id.as_str();
    let mut households = Vec::from_iter(Household::find(ctx, poll, flat)?);

    for unit in lookup::list_held_units(ctx, community, holder)? {
        if unit.content.developer.is_some()
            || households.iter().any(|household| household.has_unit(&unit.address))
        {
            continue;
        }

        let Some(household) = Household::find(ctx, poll, &unit.address)? else { continue };
        let number = household.number().unwrap_or(NO_VOTER);
        let is_holder = match voter::by_number(ctx.conn, &poll.row.id, number)? {
            Some(voter) => holders::parse_holder_keys(&voter)?.iter().any(|key| key == holder),
            None => true,
        };
        if is_holder {
            households.push(household);
        }
    }
    Ok(households)
}

/// Lists the polls in which owners can still vote.
fn list_running_polls(ctx: &mut Context<'_>, community: &str) -> Result<Vec<Poll>> {
    let mut rows = poll::page(ctx.conn, community, true, TimeCursor::START, i64::MAX)?;
    rows.retain(|row| (Phase::RollPublished..=Phase::Open).contains(&row.state));
    rows.into_iter().map(|row| Poll::read(ctx, row)).collect()
}

/// Fills in [`Check::ballots`] for the checks that are valid.
pub fn add_to_checks(ctx: &mut Context<'_>, community: &str, checks: &mut [Check]) -> Result<()> {
    if !checks.iter().any(Check::is_valid) {
        return Ok(());
    }

    for poll in list_running_polls(ctx, community)? {
        if !check_offer::accepts_checks(ctx, &poll)? {
            continue;
        }
        for check in checks.iter_mut().filter(|check| check.is_valid()) {
            let access = find_access(ctx, &poll, check)?;
            check.ballots.extend(access);
        }
    }
    Ok(())
}

/// Returns `None` if the poll does not cover any of the owner's flats.
fn find_access(ctx: &mut Context<'_>, poll: &Poll, check: &Check) -> Result<Option<BallotAccess>> {
    let households = list_households(ctx, poll, &check.owner.unit, &check.row.holder)?;
    if households.is_empty() && !extent_covers(&poll.extent, &check.owner.unit) {
        return Ok(None);
    }

    let mut hindrance = households.is_empty().then_some(Refusal::NotOnFrozenRoll);
    for household in &households {
        hindrance = hindrance.or(find_hindrance(ctx, poll, household, check)?);
    }
    Ok(Some(BallotAccess { poll: poll.row.id.clone(), hindrance }))
}

/// Returns the reason why this owner could not vote for their flat even after a check, so that the
/// witness can tell them at once.
pub fn find_owners_hindrance(
    ctx: &mut Context<'_>,
    community: &str,
    owner: &Owner,
) -> Result<Option<Refusal>> {
    for poll in list_running_polls(ctx, community)? {
        let hindrance = match Household::find(ctx, &poll, &owner.unit)? {
            Some(household) => household.load_expected_owners(ctx)?.check_person(&owner.name).err(),
            None => extent_covers(&poll.extent, &owner.unit).then_some(Refusal::NotOnFrozenRoll),
        };
        if hindrance.is_some() {
            return Ok(hindrance);
        }
    }
    Ok(None)
}

/// Names the witnesses who are barred from the whole poll, although owners still rely on them. To
/// keep this cheap, it tests only each witness's oldest and newest check.
pub(crate) fn list_barred_witnesses(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let mut names = Vec::new();
    if !check_offer::accepts_checks(ctx, poll)? {
        return Ok(names);
    }

    let since = ctx.now.saturating_sub(VALID_FOR_MS);
    for row in identity_check::list_first_and_last(ctx.conn, &poll.row.community_id, since)? {
        if is_witness_barred(ctx, poll, &row, NO_VOTER)? {
            names.push(independence::identify_witness(ctx, poll, &row)?.name().to_owned());
        }
    }

    names.sort_unstable();
    names.dedup();
    Ok(names)
}
