//! Finds the voters who are in every group that fits a total, and those who are in none.
//!
//! Voters with the same area cannot be told apart, so each question is asked once for such a class.
//! A voter may be outside if the others can make the total, and inside if they can make the rest of
//! it. That needs the table of sums of all voters but one, for each class. [`search`] gets them by
//! halving, in voters × log(classes) additions at most, and far fewer where many groups fit.

use std::collections::HashMap;

use super::sums::{Sums, Target};
use crate::weight::Weight;

/// Where a voter is in the groups that fit a total.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Membership {
    /// In all of them.
    Inside,
    /// In none.
    Outside,
    /// In some groups only, or undetermined.
    #[default]
    Unknown,
}

/// Whether a total can be made with a voter, and without.
#[derive(Clone, Copy, Default)]
struct Ways {
    with: bool,
    without: bool,
}

/// Voters with the same area.
#[derive(Clone, Copy)]
struct Class {
    /// Its position in ascending order of area.
    index: usize,
    /// How much its area exceeds the smallest area in the channel.
    excess: u64,
    /// How many voters have a smaller area.
    below: usize,
    size: usize,
}

/// A total as the smaller of its two sides, in areas above the smallest: that keeps the table
/// small.
struct Case {
    total: Weight,
    target: Target,
    /// Whether the target is that of the voters who are not in the total.
    is_complement: bool,
    /// By class.
    ways: Vec<Ways>,
}

/// The voters of a channel.
pub(super) struct Voters {
    smallest: u64,
    classes: Vec<Class>,
    /// Prefix sums of the voters' excess areas, in ascending order of area.
    least: Vec<u64>,
}

impl Voters {
    pub(super) fn new(areas: &[u64]) -> Self {
        let mut areas = areas.to_vec();
        areas.sort_unstable();
        let smallest = areas.first().copied().unwrap_or_default();
        let mut classes = Vec::<Class>::new();
        let mut least = vec![0];
        let mut sum = 0_u64;
        for (below, area) in areas.into_iter().enumerate() {
            let index = classes.len();
            let excess = area.saturating_sub(smallest);
            match classes.last_mut() {
                Some(class) if class.excess == excess => class.size = class.size.saturating_add(1),
                _ => classes.push(Class { index, excess, below, size: 1 }),
            }
            sum = sum.saturating_add(excess);
            least.push(sum);
        }
        Self { smallest, classes, least }
    }

    /// The number of voters in each class.
    pub(super) fn class_sizes(&self) -> impl Iterator<Item = u64> {
        self.classes.iter().map(|class| u64::try_from(class.size).unwrap_or_default())
    }

    /// The membership of each class in each total. Totals that are found to be impossible are
    /// omitted.
    pub(super) fn find_memberships(
        &self,
        totals: &[Weight],
        budget: u64,
    ) -> HashMap<Weight, Vec<Membership>> {
        let (mut exact, mut rough, limit) = self.admit(totals, budget);

        // The table of all voters but one of each class.
        let sums = self.add_up(limit, 1);
        search(&sums, &self.classes, &mut exact.iter_mut().collect::<Vec<_>>());
        for case in &mut rough {
            case.ways =
                self.classes.iter().map(|class| self.estimate(class, case.target)).collect();
        }

        let possible = exact
            .into_iter()
            .chain(rough)
            .filter(|case| case.ways.iter().all(|ways| ways.with || ways.without));
        let memberships = |case: Case| {
            let membership =
                |ways: &Ways| match (ways.with && ways.without, ways.with == case.is_complement) {
                    (true, _) => Membership::Unknown,
                    (false, true) => Membership::Outside,
                    (false, false) => Membership::Inside,
                };
            (case.total, case.ways.iter().map(membership).collect())
        };
        possible.map(memberships).collect()
    }

    /// The totals that provably match no group of voters.
    #[cfg(any(feature = "service", test))]
    pub(super) fn find_impossible(&self, totals: &[Weight], budget: u64) -> Vec<Weight> {
        let (exact, rough, limit) = self.admit(totals, budget);
        let sums = self.add_up(limit, 0);
        let may_fit = |case: &&Case| {
            self.classes
                .iter()
                .map(|class| self.estimate(class, case.target))
                .all(|ways| ways.with || ways.without)
        };
        let possible = exact
            .iter()
            .filter(|case| sums.contains(case.target))
            .chain(rough.iter().filter(may_fit));
        let possible: Vec<Weight> = possible.map(|case| case.total).collect();
        totals.iter().filter(|total| !possible.contains(total)).copied().collect()
    }

    /// All voters.
    fn all(&self) -> Target {
        Target {
            count: self.least.len().saturating_sub(1),
            sum: self.least.last().copied().unwrap_or_default(),
        }
    }

    /// `None` if the total's area is outside the range possible for its number of voters.
    fn reduce(&self, total: Weight) -> Option<Case> {
        let all = self.all();
        let count = usize::try_from(total.people).ok()?;
        let own = Target {
            count,
            sum: total.area.checked_sub(total.people.checked_mul(self.smallest)?)?,
        };
        let others =
            Target { count: all.count.checked_sub(own.count)?, sum: all.sum.checked_sub(own.sum)? };
        let target = own.min(others);
        let ways = vec![Ways::default(); self.classes.len()];
        (target.count > 0 || target.sum == 0).then_some(Case {
            total,
            target,
            is_complement: others < own,
            ways,
        })
    }

    /// Admits totals from the cheapest on, as long as one table for all of them is within the
    /// budget. Returns them, the others, and the limit of that table.
    fn admit(&self, totals: &[Weight], budget: u64) -> (Vec<Case>, Vec<Case>, Target) {
        let mut cases: Vec<Case> = totals.iter().filter_map(|total| self.reduce(*total)).collect();
        cases.sort_by_key(|case| (case.target.cost(), case.target));
        let voters = u64::try_from(self.all().count).unwrap_or(u64::MAX);
        let mut limit = Target::default();
        let (exact, rough) = cases.into_iter().partition(|case| {
            let wider = limit.cover(case.target);
            let fits = wider.cost().saturating_mul(voters) <= budget;
            if fits {
                limit = wider;
            }
            fits
        });
        (exact, rough, limit)
    }

    /// The table of all voters but `spared` of each class.
    fn add_up(&self, limit: Target, spared: usize) -> Sums {
        let mut sums = Sums::new(limit);
        for class in &self.classes {
            // No group in the table has more voters than it has rows.
            for _ in 0..class.size.saturating_sub(spared).min(limit.count) {
                sums.add(class.excess);
            }
        }
        sums
    }

    /// Estimates the possibilities without a table. It never rules out a real one.
    fn estimate(&self, class: &Class, target: Target) -> Ways {
        let may_make = |target| self.others_may_make(class, target).unwrap_or(false);
        Ways { with: remainder(target, class).is_some_and(may_make), without: may_make(target) }
    }

    /// Whether the target lies between the least and the most that the voters beside one of `class`
    /// can make, and, if it is that of one voter, whether there is such a voter. `None` if they are
    /// too few.
    fn others_may_make(&self, class: &Class, target: Target) -> Option<bool> {
        if target.count == 1 {
            let found = self
                .classes
                .get(self.classes.binary_search_by_key(&target.sum, |other| other.excess).ok()?)?;
            return Some(found.index != class.index || found.size > 1);
        }
        let least = |count: usize| {
            if count <= class.below {
                self.least.get(count).copied()
            } else {
                self.least.get(count.checked_add(1)?)?.checked_sub(class.excess)
            }
        };
        let others = remainder(self.all(), class)?;
        let most = others.sum.checked_sub(least(others.count.checked_sub(target.count)?)?)?;
        Some((least(target.count)?..=most).contains(&target.sum))
    }
}

/// What is left of a target for the others if a voter of this class is in it.
fn remainder(target: Target, class: &Class) -> Option<Target> {
    Some(Target { count: target.count.checked_sub(1)?, sum: target.sum.checked_sub(class.excess)? })
}

/// Finds the ways of these classes. `sums` has all voters but one of each of them.
fn search(sums: &Sums, classes: &[Class], cases: &mut [&mut Case]) {
    for case in cases.iter_mut() {
        let target = case.target;
        let without = sums.contains(case.target);
        for class in classes {
            if let Some(ways) = case.ways.get_mut(class.index) {
                ways.without |= without;
                ways.with |= remainder(target, class).is_some_and(|rest| sums.contains(rest));
            }
        }
    }

    if classes.len() < 2 {
        return;
    }

    // Every other class, so that each half has small and large areas and most totals are settled
    // after a step or two.
    let [even, odd] =
        [0, 1].map(|first| classes.iter().skip(first).step_by(2).copied().collect::<Vec<Class>>());
    for (half, others) in [(&even, &odd), (&odd, &even)] {
        let is_open = |case: &Case, class: &Class| {
            let ways = case.ways.get(class.index).copied().unwrap_or_default();
            !ways.without || (!ways.with && remainder(case.target, class).is_some())
        };
        let mut open: Vec<&mut Case> = cases
            .iter_mut()
            .map(|case| &mut **case)
            .filter(|case| half.iter().any(|class| is_open(case, class)))
            .collect();
        let Some(limit) = open.iter().map(|case| case.target).reduce(Target::cover) else {
            continue;
        };

        let mut sums = sums.crop(limit);
        others.iter().for_each(|class| sums.add(class.excess));
        search(&sums, half, &mut open);
    }
}
