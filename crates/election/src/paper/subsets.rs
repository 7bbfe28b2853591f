//! Catches a teller's mistyped area: a total that no group of the paper voters adds up to.

use crate::weight::Weight;

/// The maximum number of steps spent on filling the table.
const BUDGET: u64 = 1 << 23;

/// Returns the totals that no subset of these areas adds up to. Totals that are too expensive to
/// rule out are assumed to be possible.
pub fn find_impossible(areas: &[u64], totals: &[Weight]) -> Vec<Weight> {
    // Measuring each area above the smallest one keeps the table narrow.
    let smallest = areas.iter().min().copied().unwrap_or_default();
    let excesses = areas.iter().map(|area| area.saturating_sub(smallest));
    let everybody = Weight {
        people: u64::try_from(areas.len()).unwrap_or(u64::MAX),
        area: excesses.clone().fold(0, u64::saturating_add),
    };

    let targets: Vec<Option<Weight>> =
        totals.iter().map(|total| to_target(*total, smallest, everybody)).collect();
    let limit = choose_limit(targets.iter().flatten().copied().collect(), everybody.people);
    let mut sums = Sums::new(limit);
    excesses.for_each(|excess| sums.add(excess));

    let is_possible = |target: Weight| {
        target.people > limit.people || target.area > limit.area || sums.contains(target)
    };
    let cases = totals.iter().zip(targets);
    cases.filter(|(_, target)| !target.is_some_and(is_possible)).map(|(total, _)| *total).collect()
}

/// Returns the smaller of a total's group and everybody else, with areas measured above the
/// smallest one. `None` means that the total is out of range.
fn to_target(total: Weight, smallest: u64, everybody: Weight) -> Option<Weight> {
    let area = total.area.checked_sub(total.people.checked_mul(smallest)?)?;
    let others = Weight {
        people: everybody.people.checked_sub(total.people)?,
        area: everybody.area.checked_sub(area)?,
    };

    let target = if others.people < total.people { others } else { Weight { area, ..total } };
    (target.people > 0 || target.area == 0).then_some(target)
}

/// Sizes the table for as many targets as the budget allows, cheapest first.
fn choose_limit(mut targets: Vec<Weight>, voters: u64) -> Weight {
    // Adding a voter takes one step per word, plus an overhead of 8 per row.
    let cost =
        |size: &Weight| size.people.saturating_mul(size.area.div_euclid(64).saturating_add(8));
    targets.sort_by_key(cost);

    targets.into_iter().fold(Weight::ZERO, |limit, target| {
        let wider = limit.at_least(target);
        if cost(&wider).saturating_mul(voters) <= BUDGET { wider } else { limit }
    })
}

/// A subset-sum table. Row j has bit s set if j of the numbers added so far have the sum s. A row
/// grows with its greatest sum, up to `width` words.
struct Sums {
    rows: Vec<Vec<u64>>,
    width: usize,
}

impl Sums {
    fn new(limit: Weight) -> Self {
        let mut rows = vec![vec![1]];
        rows.extend((0..limit.people).map(|_| Vec::new()));
        Self { rows, width: locate(limit.area).0.saturating_add(1) }
    }

    fn contains(&self, target: Weight) -> bool {
        let (word, bit) = locate(target.area);
        let row = usize::try_from(target.people).ok().and_then(|row| self.rows.get(row));
        row.and_then(|row| row.get(word)).is_some_and(|word| word.wrapping_shr(bit) & 1 == 1)
    }

    fn add(&mut self, number: u64) {
        let (words, bits) = locate(number);
        // Work backwards from the last row, so that the number is used only once.
        let mut rows = self.rows.iter_mut().rev();
        let Some(mut target) = rows.next().filter(|_| words < self.width) else { return };
        for source in rows {
            if !source.is_empty() {
                let length = source.len().saturating_add(words).saturating_add(1).min(self.width);
                target.resize(length.max(target.len()), 0);
                merge_shifted(target.get_mut(words..).unwrap_or_default(), source, bits);
            }
            target = source;
        }
    }
}

/// Returns the word index and bit offset that represent a sum.
fn locate(sum: u64) -> (usize, u32) {
    (
        usize::try_from(sum.div_euclid(64)).unwrap_or(usize::MAX),
        u32::try_from(sum.rem_euclid(64)).unwrap_or_default(),
    )
}

/// Computes `target |= source << bits`. This uses slice patterns because iterators are ten times
/// slower in a debug build.
fn merge_shifted(mut target: &mut [u64], mut source: &[u64], bits: u32) {
    let high = u64::MAX.wrapping_shl(bits);
    let mut carry = 0;
    while let [word, later @ ..] = target {
        let [next, rest @ ..] = source else {
            *word |= carry;
            return;
        };

        let rotated = next.rotate_left(bits);
        *word |= rotated & high | carry;
        carry = rotated & !high;
        target = later;
        source = rest;
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// The weight of the voters whose bits are set in `group`.
    fn add_up(areas: &[u64], group: u32) -> Weight {
        let members = areas.iter().enumerate().filter(|(voter, _)| group >> voter & 1 == 1);
        Weight::sum(members.map(|(_, area)| Weight { people: 1, area: *area })).unwrap()
    }

    proptest! {
        #[test]
        fn total_is_impossible_only_if_no_subset_of_voters_adds_up_to_it(
            areas in prop::collection::vec(50..300_u64, 0..10),
            group in 0..1024_u32,
            area_error in 0..3_u64
        ) {
            let total = add_up(&areas, group);
            let total = Weight { area: total.area + area_error, ..total };
            let is_possible = (0..1 << areas.len()).any(|group| add_up(&areas, group) == total);
            prop_assert_eq!(find_impossible(&areas, &[total]).is_empty(), is_possible);
        }
    }

    #[test]
    fn total_beyond_the_budget_is_accepted() {
        // All areas are even, so neither total is possible.
        let areas: Vec<u64> = (0..2_000).map(|voter| 5_000 + 2 * voter).collect();
        let cheap = Weight { people: 1, area: 5_001 };
        let expensive = Weight { people: 1_000, area: 7_000_001 };
        assert_eq!(find_impossible(&areas, &[expensive, cheap]), [cheap]);
    }
}
