//! Finds the voters who are in every group that fits a total, and those who are in none.
//!
//! Voters with the same area are indistinguishable, so they are analysed together as a class. A
//! voter may be outside a total if the others can add up to it, and inside if the others can add up
//! to the remainder. Each class therefore needs a subset-sum table of all voters but one.
//! [`search`] builds these by divide and conquer, in at most voters × log(classes) additions, and
//! far fewer if many groups fit.

use std::collections::HashMap;

use super::sums::{Sums, Target};
use crate::weight::Weight;

/// Whether a voter belongs to the groups that add up to a total.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Membership {
    /// The voter is in every such group.
    Inside,
    /// The voter is in no such group.
    Outside,
    /// In some groups only, or undetermined.
    #[default]
    Unknown,
}

/// Whether a total is reachable with a given voter, and without them.
#[derive(Clone, Copy, Default)]
struct Reachability {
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

/// A total to analyse. To keep the table small, the target is the smaller of the total and its
/// complement, and areas are measured above the smallest one.
struct Case {
    total: Weight,
    target: Target,
    /// Whether the target describes the voters outside the total.
    is_complement: bool,
    /// Indexed by class.
    reachable: Vec<Reachability>,
}

/// The voters of a channel.
pub(super) struct Voters {
    smallest: u64,
    classes: Vec<Class>,
    /// Prefix sums of the voters' excess areas, in ascending order of area.
    prefix_sums: Vec<u64>,
}

impl Voters {
    /// The areas come from a roll or a credential list. Both check their total, so the sums fit.
    pub(super) fn new(areas: &[u64]) -> Self {
        let mut areas = areas.to_vec();
        areas.sort_unstable();
        let smallest = areas.first().copied().unwrap_or_default();

        let mut classes = Vec::<Class>::new();
        let mut prefix_sums = vec![0];
        let mut sum = 0_u64;
        for (below, area) in areas.into_iter().enumerate() {
            let index = classes.len();
            let excess = area.saturating_sub(smallest);
            match classes.last_mut() {
                Some(class) if class.excess == excess => class.size = class.size.saturating_add(1),
                _ => classes.push(Class { index, excess, below, size: 1 }),
            }
            sum = sum.saturating_add(excess);
            prefix_sums.push(sum);
        }

        Self { smallest, classes, prefix_sums }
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
        let (mut exact, mut rough, limit) = self.partition_by_budget(totals, budget);

        // Build the table with one voter from each class left out.
        let sums = self.build_table(limit, 1);
        search(&sums, &self.classes, &mut exact.iter_mut().collect::<Vec<_>>());
        for case in &mut rough {
            case.reachable =
                self.classes.iter().map(|class| self.estimate(class, case.target)).collect();
        }

        let possible = exact.into_iter().chain(rough).filter(|case| {
            case.reachable.iter().all(|reachable| reachable.with || reachable.without)
        });
        let memberships = |case: Case| {
            let membership = |reachable: &Reachability| {
                if reachable.with && reachable.without {
                    Membership::Unknown
                } else if reachable.with == case.is_complement {
                    Membership::Outside
                } else {
                    Membership::Inside
                }
            };
            (case.total, case.reachable.iter().map(membership).collect())
        };
        possible.map(memberships).collect()
    }

    /// The totals that provably match no group of voters.
    #[cfg(any(feature = "service", test))]
    pub(super) fn find_impossible(&self, totals: &[Weight], budget: u64) -> Vec<Weight> {
        let (exact, rough, limit) = self.partition_by_budget(totals, budget);
        let sums = self.build_table(limit, 0);

        let may_fit = |case: &&Case| {
            self.classes
                .iter()
                .map(|class| self.estimate(class, case.target))
                .all(|reachable| reachable.with || reachable.without)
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
            count: self.prefix_sums.len().saturating_sub(1),
            sum: self.prefix_sums.last().copied().unwrap_or_default(),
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
        let reachable = vec![Reachability::default(); self.classes.len()];
        (target.count > 0 || target.sum == 0).then_some(Case {
            total,
            target,
            is_complement: others < own,
            reachable,
        })
    }

    /// Selects totals for exact analysis, cheapest first, while their shared table fits the budget.
    /// Returns the selected cases, the remaining cases and the table's limit.
    fn partition_by_budget(
        &self,
        totals: &[Weight],
        budget: u64,
    ) -> (Vec<Case>, Vec<Case>, Target) {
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

    /// Builds the subset-sum table, leaving out `omitted` voters from each class.
    fn build_table(&self, limit: Target, omitted: usize) -> Sums {
        let mut sums = Sums::new(limit);
        for class in &self.classes {
            // No group in the table has more voters than it has rows.
            for _ in 0..class.size.saturating_sub(omitted).min(limit.count) {
                sums.add(class.excess);
            }
        }
        sums
    }

    /// Estimates the possibilities without a table. It never rules out a real one.
    fn estimate(&self, class: &Class, target: Target) -> Reachability {
        let may_reach = |target| self.others_may_reach(class, target).unwrap_or(false);
        Reachability {
            with: remainder(target, class).is_some_and(may_reach),
            without: may_reach(target),
        }
    }

    /// Whether the target is within the range reachable after removing one voter of `class`. For a
    /// single-voter target, checks for that exact area. `None` means that there are too few voters,
    /// or none with that area.
    fn others_may_reach(&self, class: &Class, target: Target) -> Option<bool> {
        if target.count == 1 {
            let found = self
                .classes
                .get(self.classes.binary_search_by_key(&target.sum, |other| other.excess).ok()?)?;
            return Some(found.index != class.index || found.size > 1);
        }

        let min_sum = |count: usize| {
            if count <= class.below {
                self.prefix_sums.get(count).copied()
            } else {
                self.prefix_sums.get(count.checked_add(1)?)?.checked_sub(class.excess)
            }
        };

        let others = remainder(self.all(), class)?;
        let max_sum = others.sum.checked_sub(min_sum(others.count.checked_sub(target.count)?)?)?;
        Some((min_sum(target.count)?..=max_sum).contains(&target.sum))
    }
}

/// Subtracts one voter of this class from the target.
fn remainder(target: Target, class: &Class) -> Option<Target> {
    Some(Target { count: target.count.checked_sub(1)?, sum: target.sum.checked_sub(class.excess)? })
}

/// Computes reachability for these classes. `sums` must cover all voters except one from each of
/// them.
fn search(sums: &Sums, classes: &[Class], cases: &mut [&mut Case]) {
    for case in cases.iter_mut() {
        let target = case.target;
        let without = sums.contains(case.target);
        for class in classes {
            if let Some(reachable) = case.reachable.get_mut(class.index) {
                reachable.without |= without;
                reachable.with |= remainder(target, class).is_some_and(|rest| sums.contains(rest));
            }
        }
    }

    if classes.len() < 2 {
        return;
    }

    // Split the classes alternately, so that each half has both small and large areas. Most totals
    // are then settled after a step or two.
    let [even, odd] =
        [0, 1].map(|first| classes.iter().skip(first).step_by(2).copied().collect::<Vec<Class>>());
    for (half, others) in [(&even, &odd), (&odd, &even)] {
        let is_open = |case: &Case, class: &Class| {
            let reachable = case.reachable.get(class.index).copied().unwrap_or_default();
            !reachable.without || (!reachable.with && remainder(case.target, class).is_some())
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
