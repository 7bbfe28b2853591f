//! The area that a number of voters can own: at least that of the smallest homes, and at most that
//! of the largest.

use serde::{Deserialize, Serialize};

use crate::weight::Weight;

/// The smallest and largest possible area, in 0.01 m².
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaRange {
    pub least: u64,
    pub most: u64,
}

/// The ranges for every number of voters in a group.
pub(crate) struct AreaBounds {
    /// The sums of the 0, 1, 2, … smallest areas. It ends early if they overflow.
    smallest: Vec<Weight>,
    /// The combined weight of the group, or `None` if it is impossibly large.
    pub(crate) all: Option<Weight>,
}

impl AreaBounds {
    pub(crate) fn new(areas: &[u64]) -> Self {
        let mut areas = areas.to_vec();
        areas.sort_unstable();

        let add = |sum: &mut Weight, area: &u64| {
            *sum = sum.plus(Weight { people: 1, area: *area })?;
            Some(*sum)
        };
        let smallest: Vec<Weight> =
            std::iter::once(Weight::ZERO).chain(areas.iter().scan(Weight::ZERO, add)).collect();
        Self { all: smallest.get(areas.len()).copied(), smallest }
    }

    /// Returns `None` if the group has fewer voters.
    pub(crate) fn range(&self, people: u64) -> Option<AreaRange> {
        let all = self.all?;
        let sum = |people: u64| Some(self.smallest.get(usize::try_from(people).ok()?)?.area);
        let others = sum(all.people.checked_sub(people)?)?;
        Some(AreaRange { least: sum(people)?, most: all.area.saturating_sub(others) })
    }

    /// Whether the area lies within the range for this number of voters.
    pub(crate) fn allows(&self, weight: Weight) -> bool {
        self.range(weight.people)
            .is_some_and(|AreaRange { least, most }| (least..=most).contains(&weight.area))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_runs_from_the_smallest_homes_to_the_largest() {
        let bounds = AreaBounds::new(&[50, 10, 30]);
        let range = |people| bounds.range(people).map(|range| (range.least, range.most));

        let expected = [Some((0, 0)), Some((10, 50)), Some((40, 80)), Some((90, 90)), None];
        assert_eq!([0, 1, 2, 3, 4].map(range), expected);
        assert_eq!(AreaBounds::new(&[1, u64::MAX]).range(1), None);
    }
}
