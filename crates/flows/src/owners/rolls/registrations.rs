//! The owners that claims and corrections put on the roll, and how they survive an import.
//!
//! The property company's file usually lags behind the owners' own documents. If it still shows a
//! unit as it was before a registration, the file is out of date and the roll keeps its owners.

use std::collections::{BTreeMap, HashMap, HashSet};

use yepiao_assembly::english::english_flat;
use yepiao_election::language::Text;
use yepiao_election::roll::UnitAddress;
use yepiao_store::ids::{CommunityId, OwnerId, RollId};
use yepiao_store::owners::claim::{self, Claim};
use yepiao_store::owners::roll;
use yepiao_store::owners::roll_unit::{self, UnitRow};
use yepiao_store::upkeep::erasure;

use crate::owners::claims;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::{Owner, Unit, UnitContent};
use crate::owners::rolls::succession::normalized_name;
use crate::owners::rolls::version::Version;
use crate::{Context, Result};

/// A confirmed claim or a correction that changed the owners of a unit which is still on the roll.
pub(crate) struct Registration {
    /// `None` for a correction.
    claim_number: Option<String>,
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

    fn owners_before(&self) -> &[Owner] {
        self.before.as_ref().map(|before| before.owners.as_slice()).unwrap_or_default()
    }

    fn find_claimant(&self) -> Option<&Owner> {
        self.owners_after.iter().find(|owner| !self.owners_before().contains(owner))
    }

    fn lists_claimant(&self, owners: &[Owner]) -> bool {
        self.find_claimant().is_some_and(|claimant| includes(owners, claimant))
    }

    /// Whether the claimant still owns the unit.
    pub(crate) fn is_in_force(&self) -> bool {
        self.lists_claimant(&self.current.content.owners)
    }

    /// Whether these owners are the ones from before the claim, and the roll has moved on.
    fn supersedes(&self, owners: &[Owner]) -> bool {
        let before = self.owners_before();
        let has_replaced_owner = !includes_all(&self.owners_after, owners);
        let is_old =
            includes_all(before, owners) && (has_replaced_owner || includes_all(owners, before));

        is_old && !are_same_people(&self.current.content.owners, owners)
    }

    fn changes_owners(&self) -> bool {
        !are_same_people(self.owners_before(), &self.owners_after)
    }

    /// Like [`Self::supersedes`], for any correction. One that changed only details, such as an area
    /// or an ID number, does not stand in the way of the same owners coming back.
    pub(super) fn is_undone_by(&self, owners: &[Owner]) -> bool {
        let is_contradicted = self.changes_owners() || !includes_all(&self.owners_after, owners);
        is_contradicted && self.supersedes(owners)
    }

    fn reverses(&self, earlier: &Self) -> bool {
        are_same_people(self.owners_before(), &earlier.owners_after)
            && are_same_people(&self.owners_after, earlier.owners_before())
    }

    /// Returns the unit without this claim's change, or `None` if no owner is left. Later changes
    /// to the unit stay.
    pub(crate) fn revert(&self) -> Option<UnitContent> {
        let mut content = self.current.content.clone();
        if let Some(claimant) = self.find_claimant() {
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

/// Compares two entries of one unit. Either may lack an ID number.
pub(super) fn is_same_person(one: &Owner, other: &Owner) -> bool {
    let identities = one.identity().zip(other.identity());
    let numbers_differ = identities.is_some_and(|(first, second)| first != second)
        && !one.is_merged()
        && !other.is_merged();
    let names_match =
        normalized_name(one) == normalized_name(other) || (one.is_unknown() && other.is_unknown());
    names_match && !numbers_differ
}

fn includes(owners: &[Owner], wanted: &Owner) -> bool {
    owners.iter().any(|owner| is_same_person(owner, wanted))
}

pub(super) fn includes_all(owners: &[Owner], wanted: &[Owner]) -> bool {
    wanted.iter().all(|owner| includes(owners, owner))
}

fn are_same_people(some: &[Owner], others: &[Owner]) -> bool {
    includes_all(some, others) && includes_all(others, some)
}

/// A claim that only changed a phone number refers to a version that already existed.
pub(super) fn is_made_by(version: &Version, claim: &Claim) -> bool {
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
            None if is_erased(ctx, community, number.saturating_sub(1))? => continue,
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

fn load_all(ctx: &mut Context<'_>, base: &Version) -> Result<Vec<Registration>> {
    let confirmed = claim::list_confirmed(ctx.conn, &base.community_id)?;
    load(ctx, base, &confirmed)
}

/// Loads every amendment that changed a unit's owners. A mistake and its reversal cancel out.
fn load_corrections(ctx: &mut Context<'_>, base: &Version) -> Result<Vec<Registration>> {
    let community = &base.community_id;
    let amended = roll_unit::list_amended(ctx.conn, community)?;
    let places: Vec<String> = amended.iter().map(|row| row.place.clone()).collect();

    let mut histories: HashMap<String, Vec<UnitRow>> = HashMap::new();
    for row in roll_unit::list_by_places(ctx.conn, community, &places)? {
        histories.entry(row.place.clone()).or_default().push(row);
    }

    let mut by_place: BTreeMap<&str, Vec<Registration>> = BTreeMap::new();
    for after in &amended {
        let Some(rows) = histories.get(&after.place) else { continue };
        let before = rows.iter().find(|row| row.until == Some(after.since));
        let current = rows.iter().find(|row| row.is_in_version(base.number));
        let Some((before, current)) = before.zip(current) else { continue };

        let correction = Registration::from_correction(
            Some(Unit::open(ctx.vault, before)?.content),
            Unit::open(ctx.vault, after)?.content.owners,
            Unit::open(ctx.vault, current)?,
        );

        let corrections = by_place.entry(&after.place).or_default();
        if corrections.last().is_some_and(|last| correction.reverses(last)) {
            corrections.pop();
        } else if correction.changes_owners() {
            corrections.push(correction);
        }
    }
    Ok(by_place.into_values().flatten().collect())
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

/// How a file lags behind a registration.
#[derive(Clone, Copy)]
enum Lag {
    FormerOwners,
    MissingUnit,
}

/// A unit for which an import keeps the roll's owners.
pub struct KeptRegistration {
    /// `None` if staff corrected the unit directly.
    pub claim_number: Option<String>,
    unit: UnitAddress,
    lag: Lag,
}

impl KeptRegistration {
    pub fn describe(&self) -> Text<String> {
        let unit = &self.unit;
        let flat = english_flat(unit);
        match self.lag {
            Lag::FormerOwners if self.claim_number.is_none() => [
                format!("{unit}：文件里还是更正以前的业主，名册上的业主不变。"),
                format!(
                    "{flat}: the file has the owners from before a correction, so the roll keeps \
                     its current owners."
                ),
            ],
            Lag::FormerOwners => [
                format!("{unit}：文件里还是业主登记以前的业主，名册上的业主不变。"),
                format!(
                    "{flat}: the file has the owners from before a confirmed registration, so the \
                     roll keeps its current owners."
                ),
            ],
            Lag::MissingUnit => [
                format!("{unit}：文件里没有。这套房是业主登记时补上的，仍留在名册上。"),
                format!(
                    "{flat}: not in the file. A confirmed registration added it, so it stays on \
                     the roll."
                ),
            ],
        }
    }
}

/// Brings a file's units up to date with these changes, and lists the affected units.
pub(super) fn carry_registrations(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut Vec<Unit>,
    phones: &mut GivenPhones,
) -> Result<Vec<KeptRegistration>> {
    // Claims are amendments too. They come first, so that their warnings have a claim number.
    let mut registrations = load_all(ctx, base)?;
    registrations.extend(load_corrections(ctx, base)?);
    if registrations.is_empty() {
        return Ok(Vec::new());
    }

    let mut by_key: BTreeMap<String, Unit> =
        units.drain(..).map(|unit| (unit.address.sort_key(), unit)).collect();
    let mut kept = BTreeMap::new();
    let mut kept_units = Vec::new();
    for registration in registrations {
        let key = registration.current.address.sort_key();
        let lag = match by_key.get(&key) {
            Some(unit) if registration.supersedes(&unit.content.owners) => Lag::FormerOwners,
            None if registration.before.is_none() && !kept.contains_key(&key) => Lag::MissingUnit,
            _ => continue,
        };

        let Registration { claim_number, mut current, .. } = registration;
        if let Some(imported) = by_key.remove(&key) {
            let UnitContent { purpose, area, area_basis, .. } = imported.content;
            current.content = UnitContent { purpose, area, area_basis, ..current.content };
        }
        kept.insert(key, KeptRegistration { claim_number, unit: current.address.clone(), lag });
        kept_units.push(current);
    }

    units.extend(by_key.into_values());
    adopt_spellings(&mut kept_units, units);
    units.append(&mut kept_units);
    drop_unused_phones(ctx, &base.community_id, units, phones);
    Ok(kept.into_values().collect())
}

/// A roll has one name for each ID number, so a kept owner follows the file's other units.
fn adopt_spellings(kept: &mut [Unit], imported: &[Unit]) {
    let names: HashMap<&String, &String> = imported
        .iter()
        .flat_map(|unit| &unit.content.owners)
        .filter_map(|owner| Some((&owner.identity()?.number, &owner.name)))
        .collect();

    for unit in kept {
        for owner in &mut unit.content.owners {
            let name = owner.identity().and_then(|identity| names.get(&identity.number));
            if let Some(name) = name.map(|name| (*name).clone()) {
                owner.name = name;
            }
        }
        unit.content.owners.sort();
    }
}

fn drop_unused_phones(
    ctx: &Context<'_>,
    community: &CommunityId,
    units: &[Unit],
    phones: &mut GivenPhones,
) {
    let mut holders: HashSet<OwnerId> = HashSet::new();
    for Unit { address, content } in units {
        holders.extend(content.owners.iter().map(|owner| owner.key(ctx.vault, community, address)));
    }
    phones.retain(|holder, _| holders.contains(holder));
}
