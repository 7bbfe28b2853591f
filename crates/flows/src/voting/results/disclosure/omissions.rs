//! Finds the owners who were missing from a poll's frozen roll. They could not vote, and the quorum
//! was calculated without them.

use std::cmp::Reverse;
use std::sync::Arc;

use yepiao_election::disclosure::Addendum;
use yepiao_election::weight::checked_sum;
use yepiao_store::owners::roll;
use yepiao_store::voting::objection::ObjectionTopic;

use crate::base::cache::Cached;
use crate::owners::rolls::{Unit, voting_names};
use crate::voting::balloting::findings::{self, Upheld};
use crate::voting::balloting::late_owners;
use crate::voting::convening::prelude::*;
use crate::voting::results::disclosure::answers::count_objectors;

/// The running total of the omitted households' areas, largest household first.
#[derive(Default)]
struct OmittedAreas(Vec<u64>);

impl OmittedAreas {
    /// The number of people is an upper limit, because some may have voted with another flat.
    fn weigh_largest(&self, households: usize) -> Result<Weight> {
        let totals = self.0.get(..households).unwrap_or(&self.0);
        Ok(Weight {
            people: u64::try_from(totals.len())?,
            area: totals.last().copied().unwrap_or(0),
        })
    }
}

impl Cached for OmittedAreas {
    fn size_in_bytes(&self) -> usize {
        size_of_val(self.0.as_slice()).saturating_add(size_of::<Self>())
    }
}

/// Returns the addendum that replaces the `logged` one.
pub(super) fn find(
    ctx: &mut Context<'_>,
    poll: &Poll,
    objections: &[Upheld],
    logged: Option<Addendum>,
) -> Result<Option<Addendum>> {
    // The roll goes on changing for years, which says nothing about a final result.
    if poll.has_ended() {
        return Ok(logged);
    }

    let Some(newest) = rolls::latest(ctx, &poll.row.community_id)? else { return Ok(logged) };
    let areas = load_areas(ctx, poll, &newest.id)?;

    // It takes two people to dismiss an upheld doubt, so deleting the flats again does not.
    let admitted = Addendum::weigh_omitted(logged.as_slice()).upheld;
    let upheld = areas.weigh_largest(count_objectors(objections)?)?.at_least(admitted);
    let omitted = areas.weigh_largest(usize::MAX)?.at_least(upheld);
    Ok((omitted != Weight::ZERO).then_some(Addendum::OwnersOmitted { omitted, upheld }))
}

/// Returns the upheld omissions that any version of the roll has shown since voting ended. The log
/// remembers them only from the tally sheet on, but the totals can be known before that.
pub(crate) fn find_upheld_omissions(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<Addendum>> {
    let objections = findings::list_upheld(ctx, poll)?;
    let Some(first) = objections.iter().find(|one| one.about == ObjectionTopic::Roll) else {
        return Ok(None);
    };
    let since = first.raised_at.max(poll.ends_at().unwrap_or(ctx.now));
    let objectors = count_objectors(&objections)?;

    let mut upheld = Weight::ZERO;
    let mut before = i64::MAX;
    while let Some(version) = roll::page(ctx.conn, &poll.row.community_id, before, 1)?.pop() {
        upheld = upheld.at_least(load_areas(ctx, poll, &version.id)?.weigh_largest(objectors)?);
        if version.made_at <= since || poll.row.roll_version_id == Some(version.id) {
            break;
        }
        before = version.number;
    }
    Ok((upheld != Weight::ZERO).then_some(Addendum::OwnersOmitted { omitted: upheld, upheld }))
}

fn load_areas(ctx: &mut Context<'_>, poll: &Poll, version: &RollId) -> Result<Arc<OmittedAreas>> {
    let community = &poll.row.community_id;
    let Some(frozen) = poll.row.roll_version_id.as_ref().filter(|frozen| *frozen != version) else {
        return Ok(Arc::default());
    };

    let cache = ctx.cache;
    cache.get_or_load(&format!("{} {version}", poll.row.id), || {
        let mut before = voting_names::load_differing(ctx, community, frozen, version)?;
        let mut after = voting_names::load_differing(ctx, community, version, frozen)?;
        before.retain(|unit| late_owners::has_vote(poll, unit));
        after.retain(|unit| late_owners::has_vote(poll, unit));
        sum_by_household(&list_added(&before, &after))
    })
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

fn sum_by_household(units: &[&Unit]) -> Result<OmittedAreas> {
    let mut households: HashMap<_, u64> = HashMap::new();
    for unit in units {
        let names = name_owners(unit);
        let is_unknown = names.is_empty() && unit.content.developer.is_none();
        let area = households.entry((names, is_unknown.then_some(&unit.address))).or_default();
        *area = checked_sum([*area, unit.content.area])?;
    }

    let mut areas: Vec<u64> = households.into_values().collect();
    areas.sort_by_key(|area| Reverse(*area));

    let mut total = 0_u64;
    for area in &mut areas {
        total = checked_sum([total, *area])?;
        *area = total;
    }
    Ok(OmittedAreas(areas))
}
