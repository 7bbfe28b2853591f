//! Decides whether an advance identity check opens a ballot. The ballot itself, the owner's pages
//! and the staff's list all ask here, so they cannot disagree.

use yepiao_election::package::extent_covers;
use yepiao_store::owners::identity_check;
use yepiao_store::voting::voter::Voter;

use crate::owners::identity_checks::{BallotAccess, Check, VALID_FOR};
use crate::owners::pass::Owner;
use crate::owners::rolls::lookup::VoterCriteria;
use crate::voting::balloting::casting::holders::{self, ExpectedOwners, Household};
use crate::voting::balloting::casting::independence::{self, WitnessRules};
use crate::voting::balloting::{check_offer, late_owners};
use crate::voting::convening::prelude::*;

/// Whether a check was made for one of the voter's flats or right holders. It uses the key that the
/// owner had at the check, so an ID number that was added later opens no other ballot.
pub(super) fn is_for_voter(check: &Check, household: &Household, voter: &Voter) -> Result<bool> {
    Ok(household.has_unit(&check.owner.unit)
        || holders::parse_holder_keys(voter)?.contains(&check.row.holder))
}

/// Returns the reason why a valid check does not open this household's ballot, if there is one.
pub(crate) fn find_hindrance(
    ctx: &mut Context<'_>,
    poll: &Poll,
    household: &Household,
    check: &Check,
) -> Result<Option<Refusal>> {
    let vote = Vote { number: household.number(), owners: household.load_expected_owners(ctx)? };
    let mut rules = WitnessRules::load(ctx, poll, vote.number.as_slice())?;
    vote.find_hindrance(ctx, &mut rules, check)
}

/// A household's vote.
struct Vote {
    number: Option<i64>,
    owners: ExpectedOwners,
}

impl Vote {
    fn find_hindrance(
        &self,
        ctx: &mut Context<'_>,
        rules: &mut WitnessRules<'_>,
        check: &Check,
    ) -> Result<Option<Refusal>> {
        if let Err(refusal) = self.owners.check_person(&check.owner.name, &check.owner.unit) {
            return Ok(Some(refusal));
        }
        if !check_offer::accepts_method(rules.poll, check.row.method) {
            return Ok(Some(Refusal::CheckMethodBarred));
        }
        Ok(rules.is_barred(ctx, &check.row, self.number)?.then_some(Refusal::CheckWitnessBarred))
    }
}

/// The votes of any number of owners. They are loaded together, because staff can search and export
/// the checks of a whole community.
#[derive(Default)]
struct Votes {
    all: Vec<Vote>,
    by_unit: HashMap<UnitAddress, usize>,
    by_holder: HashMap<OwnerId, Vec<usize>>,
}

impl Votes {
    fn load(ctx: &mut Context<'_>, poll: &Poll, owners: &[&Owner]) -> Result<Self> {
        let flats: Vec<UnitAddress> = owners.iter().map(|owner| owner.unit.clone()).collect();
        let keys: Vec<&OwnerId> = owners.iter().map(|owner| &owner.holder).collect();
        let found = Household::list(ctx, poll, VoterCriteria::UnitsOrHolders(&flats, &keys))?;

        let mut votes = Self::default();
        let mut households = Vec::new();
        for (position, (household, holders)) in found.into_iter().enumerate() {
            votes.by_unit.extend(household.units().iter().map(|unit| (unit.clone(), position)));
            for holder in holders {
                votes.by_holder.entry(holder).or_default().push(position);
            }
            households.push(household);
        }

        let expected = Household::load_all_expected_owners(ctx, &households)?;
        for (household, owners) in households.iter().zip(expected) {
            votes.all.push(Vote { number: household.number(), owners });
        }
        Ok(votes)
    }

    /// Lists the vote of the owner's flat, followed by those of the flats that they share with
    /// other people and have not sold.
    fn list_for(&self, owner: &Owner) -> Vec<&Vote> {
        let own = self.by_unit.get(&owner.unit);
        let held = self.by_holder.get(&owner.holder).into_iter().flatten();
        let others = held
            .filter(|position| Some(*position) != own)
            .filter_map(|position| self.all.get(*position))
            .filter(|vote| late_owners::has_name(&vote.owners.names, &owner.name))
            .filter(|vote| !vote.owners.is_namesake(&owner.name));
        own.and_then(|position| self.all.get(*position)).into_iter().chain(others).collect()
    }
}

/// Lists the numbers of the voters for whom this owner could vote.
pub(crate) fn list_voter_numbers(
    ctx: &mut Context<'_>,
    poll: &Poll,
    owner: &Owner,
) -> Result<Vec<i64>> {
    let votes = Votes::load(ctx, poll, &[owner])?;
    Ok(votes.list_for(owner).into_iter().filter_map(|vote| vote.number).collect())
}

/// Fills in [`Check::ballots`] for the checks that are valid.
pub fn add_to_checks(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    checks: &mut [Check],
) -> Result<()> {
    if !checks.iter().any(Check::is_valid) {
        return Ok(());
    }

    let polls = check_offer::list_accepting_polls(ctx, community)?;
    for poll in &polls {
        add_poll(ctx, poll, check_offer::is_later(poll, &polls), checks)?;
    }

    // The earlier poll may be for another building.
    for check in checks {
        if check.ballots.iter().all(|ballot| ballot.is_later) {
            for ballot in &mut check.ballots {
                ballot.is_later = false;
            }
        }
    }
    Ok(())
}

fn add_poll(
    ctx: &mut Context<'_>,
    poll: &Poll,
    is_later: bool,
    checks: &mut [Check],
) -> Result<()> {
    let owners: Vec<&Owner> =
        checks.iter().filter(|check| check.is_valid()).map(|check| &check.owner).collect();
    let votes = Votes::load(ctx, poll, &owners)?;
    let numbers: Vec<i64> = votes.all.iter().filter_map(|vote| vote.number).collect();
    let mut rules = WitnessRules::load(ctx, poll, &numbers)?;

    for check in checks.iter_mut().filter(|check| check.is_valid()) {
        let own_votes = votes.list_for(&check.owner);
        if own_votes.is_empty() && !extent_covers(&poll.scope, &check.owner.unit) {
            continue;
        }

        let mut hindrance = own_votes.is_empty().then_some(Refusal::NotOnFrozenRoll);
        for vote in own_votes {
            hindrance = hindrance.or(vote.find_hindrance(ctx, &mut rules, check)?);
        }
        check.ballots.push(BallotAccess { poll: poll.row.id.clone(), hindrance, is_later });
    }
    Ok(())
}

/// Returns the reason why this owner could not vote for their flat even after a check, so that the
/// witness can tell them at once.
pub fn find_owners_hindrance(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Option<Refusal>> {
    for poll in check_offer::list_running_polls(ctx, community)? {
        let votes = Votes::load(ctx, &poll, &[owner])?;
        let hindrance = match votes.list_for(owner).first() {
            Some(vote) => vote.owners.check_person(&owner.name, &owner.unit).err(),
            None => extent_covers(&poll.scope, &owner.unit).then_some(Refusal::NotOnFrozenRoll),
        };
        if hindrance.is_some() {
            return Ok(hindrance);
        }
    }
    Ok(None)
}

/// For each owner, returns why this account's approval could not open their ballot in a poll.
pub(crate) fn list_approver_hindrances(
    ctx: &mut Context<'_>,
    poll: &Poll,
    approver: &AccountId,
    owners: &[&Owner],
) -> Result<Vec<Option<Refusal>>> {
    let person = poll.identify(ctx, approver)?;
    if !independence::is_impartial(ctx, poll, &person)? {
        return Ok(vec![Some(Refusal::ReviewerBarred); owners.len()]);
    }

    let votes = Votes::load(ctx, poll, owners)?;
    let numbers: Vec<i64> = votes.all.iter().filter_map(|vote| vote.number).collect();
    let mut rules = WitnessRules::load(ctx, poll, &numbers)?;

    let mut hindrances = Vec::new();
    for owner in owners {
        let mut hindrance = None;
        for vote in votes.list_for(owner) {
            hindrance = hindrance.or(rules.compare_with_handlers(ctx, &person, vote.number)?);
        }
        hindrances.push(hindrance);
    }
    Ok(hindrances)
}

/// Names the witnesses who are barred from the whole poll, although owners still rely on them. To
/// keep this cheap, it tests only each witness's oldest and newest check.
pub(crate) fn list_barred_witnesses(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let mut names = Vec::new();
    if !check_offer::accepts_checks(ctx, poll)? {
        return Ok(names);
    }

    let mut rules = WitnessRules::load(ctx, poll, &[])?;
    let since = ctx.now - VALID_FOR;
    for row in identity_check::list_first_and_last(ctx.conn, &poll.row.community_id, since)? {
        if rules.is_barred(ctx, &row, None)? {
            names.push(independence::identify_witness(ctx, poll, &row)?.name().to_owned());
        }
    }

    names.sort_unstable();
    names.dedup();
    Ok(names)
}
