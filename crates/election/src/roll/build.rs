//! Builds the roll: rows become units, right holders and voters.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use serde::Serialize;

use super::finding::{Finding, RollFault};
use super::row::{
    AreaBasis, DeveloperHolding, HolderRow, Identity, IdentityKind, UnitAddress, UnitUse,
};
use super::{order, related};
use crate::weight::{Weight, sum_parts};

/// The rule for which units count towards voting area. It is frozen with the poll's rule set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Counting {
    /// Whether parking spaces 车位 count.
    pub parking_as_area: bool,
}

impl Counting {
    /// Whether units with this use carry voting rights.
    pub fn counts(self, purpose: UnitUse) -> bool {
        purpose != UnitUse::Parking || self.parking_as_area
    }
}

/// A right holder 权利人.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Holder {
    /// The full name (姓名).
    pub name: String,
    /// The ID number, if known.
    pub identity: Option<Identity>,
    /// The guardian 监护人. If the rows name several, the name that sorts first is used.
    pub guardian: Option<String>,
}

impl Holder {
    /// The kind of ID number.
    pub fn kind(&self) -> Option<IdentityKind> {
        self.identity.as_ref().map(|identity| identity.kind)
    }
}

/// A unit 专有部分.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Unit {
    /// The unit's address.
    pub address: UnitAddress,
    /// The unit's use (用途).
    #[serde(rename = "use")]
    pub purpose: UnitUse,
    /// The floor area in 0.01 m².
    pub area: u64,
    /// The source of the area (面积依据).
    pub area_basis: AreaBasis,
    /// The title certificate numbers (权证号) from all of the unit's rows, sorted.
    pub certificates: Vec<String>,
    /// Sorted indices into [`Roll::holders`], each with the ownership share (份额) as it was entered.
    pub holders: Vec<(usize, Option<String>)>,
    /// Why the developer holds the unit (建设单位持有), if it does.
    pub developer: Option<DeveloperHolding>,
    /// The voting representative (表决代表).
    pub representative: Option<String>,
}

/// A voter (表决权人), who counts as one person with the combined area of their eligible units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Voter {
    /// The voter's number, starting at 1. Voters are ordered by their first unit.
    pub number: u32,
    /// Sorted indices into [`Roll::units`], including units without voting rights.
    pub units: Vec<usize>,
    /// Positions in [`Roll::holders`], ascending.
    pub holders: Vec<usize>,
    /// The area of the units that count, in 0.01 m².
    pub area: u64,
    /// Whether this is the developer 建设单位.
    pub developer: bool,
    /// The person who votes for the co-owners. `None` unless the units name exactly one.
    pub representative: Option<String>,
}

/// Units, right holders and voters, in an order that does not depend on the order of the rows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roll {
    pub(super) counting: Counting,
    pub(super) units: Vec<Unit>,
    pub(super) holders: Vec<Holder>,
    pub(super) voters: Vec<Voter>,
    pub(super) total: Weight,
    findings: Vec<Finding>,
}

/// Identifies a right holder by ID number. Without one, the name and unit are used, so that
/// namesakes in different units are never merged.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Key<'r> {
    Number(&'r String),
    Unknown(&'r String, [&'r String; 3]),
}

impl<'r> Key<'r> {
    const fn of(row: &'r HolderRow) -> Self {
        let UnitAddress { building, stair, room } = &row.address;
        match &row.identity {
            Some(identity) => Self::Number(&identity.number),
            None => Self::Unknown(&row.name, [building, stair, room]),
        }
    }
}

/// The key for grouping units into voters: either the developer or a set of right holders.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Owner {
    Developer,
    Holders(Vec<usize>),
}

impl Unit {
    fn list_holders(&self) -> Vec<usize> {
        self.holders.iter().map(|(holder, _)| *holder).collect()
    }

    fn find_owner(&self, unsold: &BTreeSet<Vec<usize>>) -> Owner {
        let set = self.list_holders();
        // The developer's unmarked units still belong to the same person, and so to the same voter.
        if self.developer.is_some() || unsold.contains(&set) {
            Owner::Developer
        } else {
            Owner::Holders(set)
        }
    }
}

impl Roll {
    /// Builds the roll, or returns every fault in the rows. `counting` decides which units add to a
    /// voter's weight.
    pub fn build(rows: &[HolderRow], counting: Counting) -> Result<Self, Vec<RollFault>> {
        Self::build_borrowed(&Vec::from_iter(rows), counting)
    }

    /// Like [`Self::build`], but takes references so that callers need not copy their rows.
    pub fn build_borrowed(rows: &[&HolderRow], counting: Counting) -> Result<Self, Vec<RollFault>> {
        let mut faults = faults_of_rows(rows);
        let grouped = group_by_unit(rows, &mut faults);
        let first_rows = grouped.iter().filter_map(|(_, rows)| rows.first());
        let total = Weight::sum(first_rows.map(|(_, row)| Weight { people: 1, area: row.area }));
        if total.is_none() {
            faults.push(RollFault::TotalTooLarge);
        }
        if !faults.is_empty() {
            return Err(faults);
        }

        let (holders, positions) = holders_of(rows);
        let mut units = Vec::with_capacity(grouped.len());
        units.extend(grouped.into_iter().filter_map(move |(_, rows)| unit(&rows, &positions)));
        let mut roll = Self {
            counting,
            units,
            holders,
            voters: Vec::new(),
            total: Weight::ZERO,
            findings: Vec::new(),
        };
        roll.group_into_voters();
        Ok(roll)
    }

    /// The sets of right holders that have unsold units.
    fn find_developers(&self) -> BTreeSet<Vec<usize>> {
        self.units
            .iter()
            .filter(|unit| unit.developer == Some(DeveloperHolding::Unsold))
            .map(Unit::list_holders)
            .collect()
    }

    /// Computes the total people and area under the given counting rule.
    pub(super) fn total_by(&self, counting: Counting) -> Weight {
        let unsold = self.find_developers();
        let counted = self.units.iter().filter(|unit| counting.counts(unit.purpose));
        let owners: HashSet<Owner> = counted.clone().map(|unit| unit.find_owner(&unsold)).collect();
        let area = sum_parts(counted.map(|unit| unit.area));
        Weight { people: u64::try_from(owners.len()).unwrap_or(u64::MAX), area }
    }

    /// Groups the units into voters.
    fn group_into_voters(&mut self) {
        let unsold = self.find_developers();
        let mut owners: BTreeMap<Owner, Vec<usize>> = BTreeMap::new();
        for (position, unit) in self.units.iter().enumerate() {
            owners.entry(unit.find_owner(&unsold)).or_default().push(position);
        }

        let mut voters: Vec<(Owner, Vec<usize>)> = owners.into_iter().collect();
        // Units are in order already, so the first position orders the voters.
        voters.sort_by_cached_key(|(_, units)| {
            units.iter().copied().find(|unit| self.unit_counts(*unit)).or(units.first().copied())
        });
        for (owner, units) in voters {
            self.add_voter(owner, units);
        }

        let people = u64::try_from(self.voters.len()).unwrap_or(u64::MAX);
        let area = sum_parts(self.voters.iter().map(|voter| voter.area));
        self.total = Weight { people, area };

        if unsold.len() > 1 {
            let names: BTreeSet<String> =
                unsold.iter().flatten().filter_map(|holder| self.name(*holder)).collect();
            self.findings.push(Finding::SeveralDevelopers { names: names.into_iter().collect() });
        }
        self.findings.extend(related::find_overlaps(&self.voters, &self.holders));
        self.findings.extend(related::find_unidentified(&self.voters, &self.holders));
    }

    fn add_voter(&mut self, owner: Owner, units: Vec<usize>) {
        let owned_units: Vec<&Unit> =
            units.iter().filter_map(|unit| self.units.get(*unit)).collect();
        let developer = owner == Owner::Developer;
        let holders = match owner {
            Owner::Holders(holders) => holders,
            // Buyers of undelivered units do not vote for them yet: they are not this voter's right
            // holders.
            Owner::Developer => {
                let unsold = owned_units
                    .iter()
                    .filter(|unit| unit.developer != Some(DeveloperHolding::Undelivered));
                let named: BTreeSet<usize> = unsold
                    .flat_map(|unit| unit.holders.iter().map(|(holder, _)| *holder))
                    .collect();
                named.into_iter().collect()
            }
        };

        let names = |holders: &[usize]| {
            holders.iter().filter_map(|holder| self.name(*holder)).collect::<Vec<_>>()
        };
        let counting: Vec<&&Unit> =
            owned_units.iter().filter(|unit| self.counting.counts(unit.purpose)).collect();
        if counting.is_empty() {
            let units = owned_units.iter().map(|unit| unit.address.to_string()).collect();
            let names = names(&holders);
            self.findings.push(Finding::OnlyUncountedUnits { units, names });
            return;
        }

        let number = u32::try_from(self.voters.len()).unwrap_or(u32::MAX).saturating_add(1);
        let area = sum_parts(counting.iter().map(|unit| unit.area));
        let named: BTreeSet<&String> =
            owned_units.iter().filter_map(|unit| unit.representative.as_ref()).collect();
        let representative =
            if named.len() == 1 { named.first().map(|name| (*name).clone()) } else { None };
        if named.len() > 1 {
            let names = named.into_iter().cloned().collect();
            self.findings.push(Finding::RepresentativesDiffer { voter: number, names });
        } else if representative.is_none() && holders.len() > 1 && !developer {
            self.findings.push(Finding::RepresentativeMissing { voter: number });
        }

        self.voters.push(Voter { number, units, holders, area, developer, representative });
    }

    fn name(&self, holder: usize) -> Option<String> {
        self.holders.get(holder).map(|holder| holder.name.clone())
    }

    fn unit_counts(&self, unit: usize) -> bool {
        self.units.get(unit).is_some_and(|unit| self.counting.counts(unit.purpose))
    }

    /// All units, sorted by building, stairwell and room.
    pub fn units(&self) -> &[Unit] {
        &self.units
    }

    /// All right holders, by name and number.
    pub fn holders(&self) -> &[Holder] {
        &self.holders
    }

    /// All voters, by number.
    pub fn voters(&self) -> &[Voter] {
        &self.voters
    }

    /// The total people and area, against which turnout is measured.
    pub const fn total(&self) -> Weight {
        self.total
    }

    /// Findings that need manual review.
    pub fn findings(&self) -> &[Finding] {
        &self.findings
    }
}

fn faults_of_rows(rows: &[&HolderRow]) -> Vec<RollFault> {
    let mut faults = Vec::new();
    let mut names: HashMap<&str, (usize, &HolderRow)> = HashMap::new();
    for (row, content) in rows.iter().enumerate() {
        let number = content.identity.as_ref().map(|identity| identity.number.as_str());
        for (what, text) in [
            ("room", Some(content.address.room.as_str())),
            ("name", Some(&content.name)),
            ("identity number", number),
        ] {
            if text.is_some_and(|text| text.trim().is_empty()) {
                faults.push(RollFault::Empty { row, what });
            }
        }
        if content.area == 0 {
            faults.push(RollFault::AreaNotPositive { row });
        }

        if let Some(number) = number {
            let (first, seen) = *names.entry(number).or_insert((row, content));
            if seen.name != content.name || seen.identity != content.identity {
                faults.push(RollFault::IdentityDiffers { row, first });
            }
        }
    }
    faults
}

type Grouped<'a> = Vec<(&'a UnitAddress, Vec<(usize, &'a HolderRow)>)>;

/// Groups the rows by unit, sorted by address.
fn group_by_unit<'a>(rows: &[&'a HolderRow], faults: &mut Vec<RollFault>) -> Grouped<'a> {
    // Collected in row order, because sorting is quick if the roll is sorted already.
    let mut units: Grouped<'a> = Vec::with_capacity(rows.len());
    let mut places = HashMap::with_capacity(rows.len());
    for (row, content) in rows.iter().enumerate() {
        let place = *places.entry(&content.address).or_insert_with(|| {
            units.push((&content.address, Vec::with_capacity(1)));
            units.len().saturating_sub(1)
        });
        let Some((_, unit)) = units.get_mut(place) else { continue };

        if let Some((first, other)) = unit.first().copied() {
            let differences = [
                ("use", other.purpose != content.purpose),
                ("area", other.area != content.area),
                ("area basis", other.area_basis != content.area_basis),
                ("developer", other.developer != content.developer),
                ("representative", other.representative != content.representative),
            ];
            let differing = differences.into_iter().filter(|(_, differs)| *differs);
            faults.extend(differing.map(|(what, _)| RollFault::UnitDiffers { row, first, what }));
        }

        let key = Key::of(content);
        if let Some((first, _)) = unit.iter().find(|(_, other)| Key::of(other) == key) {
            faults.push(RollFault::HolderTwice { row, first: *first });
        }
        unit.push((row, content));
    }

    units.sort_by(|(one, _), (other, _)| order::compare(one, other));
    units
}

fn holders_of<'r>(rows: &[&'r HolderRow]) -> (Vec<Holder>, HashMap<Key<'r>, usize>) {
    let mut holders: BTreeMap<(&String, Key<'r>), Holder> = BTreeMap::new();
    for row in rows {
        let new =
            || Holder { name: row.name.clone(), identity: row.identity.clone(), guardian: None };
        let holder = holders.entry((&row.name, Key::of(row))).or_insert_with(new);
        // Use the name that sorts first, so that the result does not depend on row order.
        holder.guardian = match (holder.guardian.take(), row.guardian.clone()) {
            (Some(a), Some(b)) => Some(a.min(b)),
            (a, b) => a.or(b),
        };
    }

    let positions =
        holders.keys().enumerate().map(|(position, (_, key))| (*key, position)).collect();
    (holders.into_values().collect(), positions)
}

fn unit(rows: &[(usize, &HolderRow)], positions: &HashMap<Key<'_>, usize>) -> Option<Unit> {
    let (_, first) = rows.first()?;
    let mut holders: Vec<(usize, Option<String>)> = rows
        .iter()
        .filter_map(|(_, row)| Some((*positions.get(&Key::of(row))?, row.share.clone())))
        .collect();
    holders.sort();
    // The vector starts with a capacity of four, but most units have only one right holder.
    holders.shrink_to_fit();

    let certificates: BTreeSet<&String> =
        rows.iter().map(|(_, row)| &row.certificate).filter(|text| !text.is_empty()).collect();
    Some(Unit {
        address: first.address.clone(),
        purpose: first.purpose,
        area: first.area,
        area_basis: first.area_basis,
        certificates: certificates.into_iter().cloned().collect(),
        holders,
        developer: first.developer,
        representative: first.representative.clone(),
    })
}
