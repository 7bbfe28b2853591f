//! Checks what was fixed before the voting: opening, rule set, roll, package, trustees.

use std::collections::HashSet;
use std::io::{Read, Seek};

use yepiao_crypto::dlog;
use yepiao_crypto::hash::Digest;

use super::{Setup, Sides, Work};
use crate::jcs::from_jcs;
use crate::log::opening::{Materials, Named, Opening, OpeningFault};
use crate::package::{Agenda, AgendaFault, AgendaProblem};
use crate::record::check::RecordCheck;
use crate::record::edition::RecordFormat;
use crate::record::fault::RecordFault;
use crate::record::files::{AREA, OPENING, PACKAGE, PEOPLE, ROLL, RULES};
use crate::roll::{Counting, MaskedRoll, MaskedUnit, UnitUse};
use crate::rules::RuleSet;
use crate::shape::{Shape, ShapeFault};
use crate::trustees::{Group, Trustees};
use crate::weight::{Weight, checked_sum};

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Parses the four setup files without comparing them with each other.
    pub(super) fn setup(&mut self) -> Setup {
        let rules = self.files.get(RULES).and_then(|bytes| {
            let report = |faults| self.findings.fail_all(RecordCheck::Rules, RULES, faults);
            RuleSet::parse(bytes).map_err(report).ok()
        });
        let roll: Option<MaskedRoll> = self.parse(RecordCheck::Roll, ROLL, from_jcs::<MaskedRoll>);
        Setup {
            opening: self.parse(RecordCheck::Opening, OPENING, Opening::parse),
            rules,
            package: self.parse(RecordCheck::Package, PACKAGE, Agenda::parse),
            roll,
        }
    }

    /// Checks the opening against everything it names.
    pub(super) fn opening(&mut self, setup: &Setup, sides: &Sides) {
        let people = &sides.people.facts;
        let area = &sides.weighted().facts;
        for (side, audited) in sides.each() {
            self.check_threshold(side.file(), &audited.facts.trustees);
        }
        if let Some(roll) = &setup.roll {
            self.check_roll(roll, setup);
        }

        let (Some(opening), Some(election)) = (&setup.opening, &people.election) else { return };
        if let (Some(package), Some(rules)) = (&setup.package, &setup.rules) {
            self.findings.examine(RecordCheck::Package, package.items.len());
            let faults = package.faults(opening, rules, election.parameters());
            self.findings.fail_all(RecordCheck::Package, PACKAGE, faults);
            if package.version >= 3 && self.format == RecordFormat::Single {
                self.fail(RecordCheck::Package, PACKAGE, RecordFault::PackageVersion);
            }
            let households = setup.roll.as_ref().map(MaskedRoll::households);
            if let Some(Err(fault)) =
                households.map(|households| package.check_households(rules, households))
            {
                self.fail(RecordCheck::Package, PACKAGE, fault);
            }
            if let Err(fault) =
                opening.check_extension(rules.rules().extension.value, package.has_election())
            {
                self.fail(RecordCheck::Opening, OPENING, fault);
            }
        }

        self.findings.examine(RecordCheck::Opening, 1);
        if setup.rules.is_some() {
            self.findings.examine(RecordCheck::Rules, 1);
        }

        // Missing files are reported by `check_required_files`.
        let digest = |file: &str, opened: Digest| self.digests.get(file).copied().unwrap_or(opened);
        let listed = || area.credentials.entries().iter().map(|entry| entry.weight).collect();
        let is_full = sides.area.is_some();
        let areas: Vec<u64> = setup.roll.as_ref().map_or_else(listed, |roll| {
            roll.voters.iter().map(|voter| if is_full { voter.area } else { 1 }).collect()
        });
        let area_list =
            if is_full { Digest::of(&area.setup.credentials) } else { opening.credentials.area };
        let materials = Materials {
            election,
            trustees: Digest::of(&people.setup.trustees),
            rules: digest(RULES, opening.rules),
            package: digest(PACKAGE, opening.package),
            masked_roll: digest(ROLL, opening.masked_roll),
            areas: &areas,
            people: (&people.credentials, Digest::of(&people.setup.credentials)),
            area: (&area.credentials, area_list),
        };

        for fault in opening.faults(&materials) {
            let (check, file) = match fault {
                OpeningFault::Digest(Named::Rules) => (RecordCheck::Rules, RULES),
                OpeningFault::Digest(Named::Package) => (RecordCheck::Package, PACKAGE),
                OpeningFault::Digest(Named::MaskedRoll)
                | OpeningFault::Voters { .. }
                | OpeningFault::Areas => (RecordCheck::Roll, ROLL),
                OpeningFault::Digest(Named::People | Named::Trustees) => {
                    (RecordCheck::Opening, PEOPLE)
                }
                OpeningFault::Digest(Named::Area) => (RecordCheck::Opening, AREA),
                _ => (RecordCheck::Opening, OPENING),
            };
            self.fail(check, file, fault);
        }

        // A total above the discrete logarithm bound could never be decrypted, so such a poll is
        // rejected before voting starts.
        let total = area.credentials.total_weight();
        if total > dlog::MAX {
            self.fail(RecordCheck::Opening, AREA, RecordFault::Uncountable(total));
        }

        for fault in [opening.log_key().err(), opening.cosigner_keys().err()].into_iter().flatten()
        {
            self.fail(RecordCheck::Opening, OPENING, fault);
        }
    }

    /// Checks that every joint key needs more than half of its members.
    fn check_threshold(&mut self, file: &str, trustees: &Trustees) {
        self.findings.examine(RecordCheck::Threshold, trustees.groups().len());
        for (item, group) in (1..).zip(trustees.groups()) {
            let Group::Pedersen { size, threshold, .. } = *group else { continue };
            let shape = u32::try_from(threshold)
                .map_err(|_| ShapeFault::TooMany)
                .and_then(|needed| Shape::new(size, needed));
            if let Err(fault) = shape {
                self.fail(RecordCheck::Threshold, file, RecordFault::Threshold { item, fault });
            }
        }

        let keys: Vec<_> = trustees.owners().iter().map(|owner| owner.key).collect();
        for (at, key) in keys.iter().enumerate().filter(|(_, key)| key.is_some()) {
            if let Some(first) = keys.iter().take(at).position(|other| other == key) {
                let fault = RecordFault::RepeatedKey {
                    first: first.saturating_add(1),
                    second: at.saturating_add(1),
                };
                self.fail(RecordCheck::Threshold, file, fault);
            }
        }
    }

    /// Checks that the masked roll is consistent with itself, the rule set and the poll's scope.
    /// Only the published roll can show that no unit is missing.
    fn check_roll(&mut self, roll: &MaskedRoll, setup: &Setup) {
        self.findings.examine(RecordCheck::Roll, roll.voters.len());
        let counting = setup
            .rules
            .as_ref()
            .map(|rules| Counting { parking_as_area: rules.rules().parking_as_area.value });

        let mut addresses = HashSet::new();
        let mut sum = Some(Weight::ZERO);
        let mut listed = Some(Weight::ZERO);
        let mut homes = Some(Weight::ZERO);
        for (at, voter) in roll.voters.iter().enumerate() {
            let counted = voter.units.iter().filter(|unit| unit.counts).map(|unit| unit.area);
            let number = usize::try_from(voter.number).ok();
            if checked_sum(counted) != Ok(voter.area) || number != Some(at.saturating_add(1)) {
                self.fail(RecordCheck::Roll, ROLL, RecordFault::RollVoter(at));
            }

            // A voter with no eligible unit would add a person but no area. That matters because
            // every majority is also counted by people (民法典 278).
            let follows_rule = |unit: &MaskedUnit| {
                counting.is_none_or(|counting| counting.counts(unit.purpose) == unit.counts)
            };
            let entitled = voter.units.iter().any(|unit| unit.counts)
                && voter.units.iter().all(|unit| unit.area > 0);
            if !entitled || !voter.units.iter().all(follows_rule) {
                self.fail(RecordCheck::Roll, ROLL, RecordFault::RollEntitled(at));
            }
            if !voter.units.iter().all(|unit| addresses.insert(&unit.address)) {
                self.fail(RecordCheck::Roll, ROLL, RecordFault::RollUnitTwice(at));
            }

            let is_outside = |unit: &MaskedUnit| {
                setup.package.as_ref().is_some_and(|package| !package.covers(&unit.address))
            };
            if let Some(unit) = voter.units.iter().position(is_outside) {
                let fault = AgendaFault::at(
                    format!("voters[{at}].units[{unit}]"),
                    AgendaProblem::OutsideExtent,
                );
                self.fail(RecordCheck::Roll, ROLL, fault);
            }

            let all = |parking: bool| {
                let units =
                    voter.units.iter().filter(|unit| parking || unit.purpose != UnitUse::Parking);
                let area = checked_sum(units.map(|unit| unit.area)).ok()?;
                Some(Weight { people: u64::from(area > 0), area })
            };
            sum = sum.and_then(|sum| sum.plus(Weight { people: 1, area: voter.area }));
            listed = listed.and_then(|sum| sum.plus(all(true)?));
            homes = homes.and_then(|sum| sum.plus(all(false)?));
        }

        let totals = roll.totals;
        let frozen =
            if totals.parking_counts { totals.with_parking } else { totals.without_parking };
        let follows_rule =
            counting.is_none_or(|counting| counting.parking_as_area == totals.parking_counts);
        // If parking does not count, owners who have only parking spaces are not listed, so the
        // total with parking may exceed the listed sum.
        let other_total_matches = if totals.parking_counts {
            homes == Some(totals.without_parking)
        } else {
            listed.is_some_and(|listed| listed.within(totals.with_parking))
        };

        if sum != Some(frozen) || !follows_rule || !other_total_matches {
            self.fail(RecordCheck::Roll, ROLL, RecordFault::RollTotals);
        }
    }
}
