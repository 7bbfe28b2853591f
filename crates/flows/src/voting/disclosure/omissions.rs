//! Finds the owners who were missing from a poll's frozen roll. They could not vote, and the quorum
//! was calculated without them.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap, HashSet};

use yepiao_election::disclosure::Addendum;
use yepiao_election::roll::UnitAddress;
use yepiao_election::weight::Weight;
use yepiao_store::voting::objection::ObjectionTopic;

use crate::base::cache::Cached;
use crate::owners::rolls::{self, Unit, voting_names};
use crate::voting::polls::Poll;
use crate::voting::{findings, late_owners};
use crate::{Context, Result};

/// The area of each omitted household, largest first.
struct OmittedAreas(Vec<u64>);

impl Cached for OmittedAreas {
    fn size_in_bytes(&self) -> usize {
        size_of_val(self.0.as_slice()).saturating_add(size_of::<Self>())
    }
}

/// Returns the addendum that replaces the `logged` one.
pub(super) fn find(
    ctx: &mut Context<'_>,
    poll: &Poll,
    logged: Option<Addendum>,
) -> Result<Option<Addendum>> {
    // The roll goes on changing for years, which says nothing about a final result.
    if poll.has_ended() {
        return Ok(logged);
    }

    let areas = list_omitted_areas(ctx, poll)?;
    if areas.is_empty() && logged.is_none() {
        return Ok(None);
    }

    // It takes two people to dismiss an upheld doubt, so deleting the flats again does not.
    let admitted = Addendum::weigh_omitted(logged.as_slice()).upheld;
    let objectors = count_objectors(ctx, poll)?;
    let upheld = weigh(areas.iter().take(objectors)).at_least(admitted);
    let omitted = weigh(areas.iter()).at_least(upheld);
    Ok((omitted != Weight::ZERO).then_some(Addendum::OwnersOmitted { omitted, upheld }))
}

/// An upheld objection to the roll speaks for one owner, or for as many as its answer states.
fn count_objectors(ctx: &mut Context<'_>, poll: &Poll) -> Result<usize> {
    let mut objections = findings::list_upheld(ctx, poll)?;
    objections.retain(|one| one.about == ObjectionTopic::Roll);

    let people = objections.iter().map(|one| one.disputed.people.max(1));
    Ok(usize::try_from(people.fold(0, u64::saturating_add))?)
}

/// The number of people is an upper limit, because some may have voted with another flat.
fn weigh<'a>(areas: impl Iterator<Item = &'a u64>) -> Weight {
    areas.fold(Weight::ZERO, |sum, area| Weight {
        people: sum.people.saturating_add(1),
        area: sum.area.saturating_add(*area),
    })
}

fn list_omitted_areas(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<u64>> {
    let community = &poll.row.community_id;
    let Some(frozen) = &poll.row.roll_version_id else { return Ok(Vec::new()) };
    let Some(newest) = rolls::latest(ctx, community)?.filter(|newest| newest.id != *frozen) else {
        return Ok(Vec::new());
    };

    let cache = ctx.cache;
    let areas = cache.get_or_load(&format!("{} {}", poll.row.id, newest.id), || -> Result<_> {
        let mut before = voting_names::load_differing(ctx, community, frozen, &newest.id)?;
        let mut after = voting_names::load_differing(ctx, community, &newest.id, frozen)?;
        before.retain(|unit| late_owners::has_vote(poll, unit));
        after.retain(|unit| late_owners::has_vote(poll, unit));
        Ok(sum_by_household(&list_added(&before, &after)))
    })?;
    Ok(areas.0.clone())
}

/// A unit that replaces one of the same owners has only had its address corrected. Units
/// without names are matched by their area.
fn list_added<'u>(before: &[Unit], after: &'u [Unit]) -> Vec<&'u Unit> {
    let identify = |unit: &Unit| {
        let names = name_owners(unit);
        (names.is_empty().then_some(unit.content.area), names)
    };

    let mut moved: HashMap<_, Vec<&Unit>> = HashMap::new();
    for unit in list_missing_from(after, before) {
        moved.entry(identify(unit)).or_default().push(unit);
    }

    let mut added = list_missing_from(before, after);
    added.retain(|unit| moved.get_mut(&identify(unit)).and_then(Vec::pop).is_none());
    added
}

fn list_missing_from<'u>(others: &[Unit], units: &'u [Unit]) -> Vec<&'u Unit> {
    let addresses: HashSet<&UnitAddress> = others.iter().map(|unit| &unit.address).collect();
    units.iter().filter(|unit| !addresses.contains(&unit.address)).collect()
}

fn name_owners(unit: &Unit) -> BTreeSet<String> {
    BTreeSet::from_iter(unit.content.list_voting_names())
}

fn sum_by_household(units: &[&Unit]) -> OmittedAreas {
    let mut households: HashMap<_, u64> = HashMap::new();
    for unit in units {
        let names = name_owners(unit);
        let is_unknown = names.is_empty() && unit.content.developer.is_none();
        let area = households.entry((names, is_unknown.then_some(&unit.address))).or_default();
        *area = area.saturating_add(unit.content.area);
    }

    let mut areas: Vec<u64> = households.into_values().collect();
    areas.sort_by_key(|area| Reverse(*area));
    OmittedAreas(areas)
}
