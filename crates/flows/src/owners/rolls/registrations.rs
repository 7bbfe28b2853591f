//! The owners that claims and corrections put on the roll.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_store::owners::claim::{self, Claim};
use yepiao_store::owners::roll;
use yepiao_store::owners::roll_unit::{self, UnitRow};
use yepiao_store::upkeep::erasure;

use crate::base::prelude::*;
use crate::owners::claims;
use crate::owners::rolls::content::{Owner, Unit, UnitContent};
use crate::owners::rolls::version::Version;

/// A confirmed claim or a correction that changed the owners of a unit which is still on the roll.
pub(crate) struct Registration {
    /// `None` for a correction.
    pub(super) claim_number: Option<String>,
    /// `None` if the claim added the unit.
    before: Option<UnitContent>,
    owners_after: Vec<Owner>,
    /// The unit in the newest version.
    pub(crate) current: Unit,
}

impl Registration {
    pub(super) const fn from_correction(
        before: Option<UnitContent>,
        owners_after: Vec<Owner>,
        current: Unit,
    ) -> Self {
        Self { claim_number: None, before, owners_after, current }
    }

    pub(super) const fn adds_unit(&self) -> bool {
        self.before.is_none()
    }

    fn owners_before(&self) -> &[Owner] {
        self.before.as_ref().map_or_default(|before| before.owners.as_slice())
    }

    /// One registration can name several owners.
    fn list_claimants(&self) -> impl Iterator<Item = &Owner> {
        self.owners_after.iter().filter(|owner| !self.owners_before().contains(owner))
    }

    fn lists_claimant(&self, owners: &[Owner]) -> bool {
        self.list_claimants().next().is_some_and(|claimant| includes(owners, claimant))
    }

    /// Whether the claimant still owns the unit.
    pub(crate) fn is_in_force(&self) -> bool {
        self.lists_claimant(&self.current.content.owners)
    }

    /// Whether these owners are the ones from before the claim, and the roll has moved on.
    pub(super) fn supersedes(&self, owners: &[Owner]) -> bool {
        let before = self.owners_before();
        let has_replaced_owner = !includes_all(&self.owners_after, owners);
        let is_old =
            includes_all(before, owners) && (has_replaced_owner || includes_all(owners, before));

        is_old && !are_same_people(&self.current.content.owners, owners)
    }

    pub(super) fn changes_owners(&self) -> bool {
        !are_same_people(self.owners_before(), &self.owners_after)
    }

    /// Like [`Self::supersedes`], for any correction. One that changed only details, such as an area
    /// or an ID number, does not stand in the way of the same owners coming back.
    pub(super) fn is_undone_by(&self, owners: &[Owner]) -> bool {
        let is_contradicted = self.changes_owners() || !includes_all(&self.owners_after, owners);
        is_contradicted && self.supersedes(owners)
    }

    pub(super) fn reverses(&self, earlier: &Self) -> bool {
        are_same_people(self.owners_before(), &earlier.owners_after)
            && are_same_people(&self.owners_after, earlier.owners_before())
    }

    /// Returns the unit without this claim's change, or `None` if no owner is left. Later changes
    /// to the unit stay.
    pub(crate) fn revert(&self) -> Option<UnitContent> {
        let mut content = self.current.content.clone();
        for claimant in self.list_claimants() {
            content.owners.retain(|owner| !is_same_person(owner, claimant));
        }

        let has_other_owner = !content.owners.is_empty();
        for owner in self.owners_before() {
            let is_replaced = !self.owners_after.contains(owner);
            let is_needless =
                includes(&content.owners, owner) || (owner.is_unknown() && has_other_owner);
            if is_replaced && !is_needless {
                content.owners.push(owner.clone());
            }
        }

        content.owners.sort();
        if let Some(before) = self.before.as_ref().filter(|before| before.owners == content.owners)
        {
            content.developer = before.developer;
            content.representative.clone_from(&before.representative);
        }
        (!content.owners.is_empty()).then_some(content)
    }
}

/// An entry of a unit, prepared for comparison. Reading a name costs far more than comparing it.
pub(super) struct Person<'o> {
    pub(super) owner: &'o Owner,
    name: String,
}

impl<'o> Person<'o> {
    pub(super) fn of(owner: &'o Owner) -> Self {
        Self { owner, name: typed::name(&owner.name) }
    }

    pub(super) fn list(owners: &'o [Owner]) -> Vec<Self> {
        owners.iter().map(Self::of).collect()
    }

    pub(super) fn has_spelling_of(&self, other: &Self) -> bool {
        self.name == other.name
    }

    /// Ignores the script, as in 陳國華 and 陈国华, and accepts either half of 李大卫 David Lee.
    pub(super) fn has_name_of(&self, other: &Self) -> bool {
        self.has_spelling_of(other) || name::is_same(&self.name, &other.name)
    }

    /// Whether both have an ID number, and it is the same.
    pub(super) fn has_number_of(&self, other: &Self) -> bool {
        let identities = self.owner.identity().zip(other.owner.identity());
        identities.is_some_and(|(own, others)| own.number == others.number)
    }

    /// Decides whether two entries of one unit are the same person. Either may lack an ID number.
    pub(super) fn is(&self, other: &Self) -> bool {
        let has_number = |owner: &Owner| owner.identity().is_some() && !owner.is_merged();
        if has_number(self.owner) && has_number(other.owner) && !self.has_number_of(other) {
            return false;
        }

        self.has_name_of(other) || (self.owner.is_unknown() && other.owner.is_unknown())
    }
}

pub(super) fn is_same_person(one: &Owner, other: &Owner) -> bool {
    Person::of(one).is(&Person::of(other))
}

/// Finds each given owner's position among the listed ones, using each at most once. An equal ID
/// number or spelling takes precedence, because a unit can have two owners of one name.
pub(crate) fn find_listed(given: &[Owner], listed: &[Owner]) -> Vec<Option<usize>> {
    let given = Person::list(given);
    let mut unmatched: Vec<_> = listed.iter().map(Person::of).enumerate().collect();
    let mut positions = vec![None; given.len()];

    for is_preferred in [Person::has_number_of, Person::has_spelling_of, Person::is] {
        for (person, position) in given.iter().zip(&mut positions) {
            if position.is_none() {
                let mut matches = unmatched
                    .extract_if(.., |(_, other)| is_preferred(person, other) && person.is(other));
                *position = matches.next().map(|(position, _)| position);
            }
        }
    }
    positions
}

/// Returns those of `owners` who have the name of one of `others`.
pub(super) fn filter_by_names<'o, 'p>(
    owners: impl IntoIterator<Item = &'o Owner>,
    others: impl IntoIterator<Item = &'p Owner>,
) -> impl Iterator<Item = &'o Owner> {
    let others: Vec<Person<'_>> = others.into_iter().map(Person::of).collect();
    let people = owners.into_iter().map(Person::of);
    people
        .filter(move |person| others.iter().any(|other| other.has_name_of(person)))
        .map(|person| person.owner)
}

pub(super) fn includes(owners: &[Owner], wanted: &Owner) -> bool {
    includes_all(owners, std::slice::from_ref(wanted))
}

pub(super) fn includes_all(owners: &[Owner], wanted: &[Owner]) -> bool {
    let people = Person::list(owners);
    wanted.iter().map(Person::of).all(|wanted| people.iter().any(|person| person.is(&wanted)))
}

pub(super) fn are_same_people(some: &[Owner], others: &[Owner]) -> bool {
    includes_all(some, others) && includes_all(others, some)
}

/// A claim that only changed a phone number refers to a version that already existed.
pub(crate) fn is_made_by(version: &Version, claim: &Claim) -> bool {
    claim.roll_id.as_ref() == Some(&version.id)
        && version.is_amendment()
        && Some(version.made_at) == claim.decided_at
}

/// Loads what these claims changed. `base` is the newest version.
pub(crate) fn load(
    ctx: &mut Context<'_>,
    base: &Version,
    confirmed: &[Claim],
) -> Result<Vec<Registration>> {
    let community = &base.community_id;
    let ids: Vec<&RollId> = confirmed.iter().filter_map(|claim| claim.roll_id.as_ref()).collect();
    let versions: HashMap<RollId, Version> = roll::by_ids(ctx.conn, &ids)?
        .into_iter()
        .map(|version| (version.id.clone(), version))
        .collect();

    let mut registrations = Vec::new();
    for claim in confirmed {
        let version = claim.roll_id.as_ref().and_then(|id| versions.get(id));
        let own_version = version.filter(|version| is_made_by(version, claim));
        let Some(number) = own_version.map(|version| version.number) else { continue };

        let rows = load_unit_history(ctx, claim)?;
        let Some(after) = rows.iter().find(|row| row.since == number) else { continue };
        let Some(current) = rows.iter().find(|row| row.is_in_version(base.number)) else {
            continue;
        };
        let before = match rows.iter().find(|row| row.until == Some(number)) {
            Some(row) => Some(Unit::open(ctx.vault, row)?.content),
            None if number > 1 && is_erased(ctx, community, number.saturating_sub(1))? => continue,
            None => None,
        };

        registrations.push(Registration {
            claim_number: Some(claim.number.clone()),
            before,
            owners_after: Unit::open(ctx.vault, after)?.content.owners,
            current: Unit::open(ctx.vault, current)?,
        });
    }
    Ok(registrations)
}

pub(super) fn load_all(ctx: &mut Context<'_>, base: &Version) -> Result<Vec<Registration>> {
    let confirmed = claim::list_confirmed(ctx.conn, &base.community_id)?;
    load(ctx, base, &confirmed)
}

fn load_unit_history(ctx: &mut Context<'_>, claim: &Claim) -> Result<Vec<UnitRow>> {
    let community = &claim.community_id;
    let address = claims::address(claim);
    let rows = roll_unit::list_by_places(ctx.conn, community, &[address.sort_key()])?;
    if !rows.is_empty() {
        return Ok(rows);
    }

    // A claim that was filed before the first import may spell the address differently.
    let address = super::normalize_address(ctx, community, &address)?;
    Ok(roll_unit::list_by_places(ctx.conn, community, &[address.sort_key()])?)
}

fn is_erased(ctx: &mut Context<'_>, community: &CommunityId, number: i64) -> Result<bool> {
    let Some(version) = roll::by_number(ctx.conn, community, number)? else { return Ok(true) };
    Ok(erasure::is_erased(ctx.conn, &version.id)?)
}

/// Counts the registered owners who would lose their unit if these units replaced `base`.
pub(super) fn count_lost(ctx: &mut Context<'_>, base: &Version, units: &[Unit]) -> Result<usize> {
    let by_address: HashMap<&UnitAddress, &Unit> =
        units.iter().map(|unit| (&unit.address, unit)).collect();
    let is_lost = |registration: &&Registration| {
        let unit = by_address.get(&registration.current.address);
        registration.is_in_force()
            && unit.is_none_or(|unit| !registration.lists_claimant(&unit.content.owners))
    };
    Ok(load_all(ctx, base)?.iter().filter(is_lost).count())
}
