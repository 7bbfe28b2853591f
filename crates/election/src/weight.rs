//! The two counts of the law: people and exclusive floor area (民法典 278).
//!
//! Why one type: every threshold applies to both, so a function that takes only one of them is
//! wrong. Area is a whole number of 0.01 m²; there are no floats.

use std::fmt;
use std::num::TryFromIntError;

use serde::{Deserialize, Serialize};

/// The greatest number of either count: 2⁵³ − 1, what canonical JSON can hold (900 times the floor
/// area of China).
pub const MAX: u64 = (1 << 53) - 1;

/// Adds up votes, areas or amounts exactly. A `u128` has room for 2⁶⁴ terms.
pub fn exact_sum(terms: impl IntoIterator<Item = u64>) -> u128 {
    terms.into_iter().map(u128::from).sum()
}

/// Like [`exact_sum`], but fails if the sum does not fit in a `u64`.
pub fn checked_sum(terms: impl IntoIterator<Item = u64>) -> Result<u64, TryFromIntError> {
    exact_sum(terms).try_into()
}

/// Adds up parts of a total that is known to fit, such as areas of a roll that was built, or shares
/// of one amount. For any other sum, use [`checked_sum`].
pub fn sum_parts(parts: impl IntoIterator<Item = u64>) -> u64 {
    parts.into_iter().fold(0, u64::saturating_add)
}

/// A sum over voters. Weights that are added up here are at most [`MAX`] each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Weight {
    /// Voters 表决权人.
    pub people: u64,
    /// Exclusive floor area 专有部分面积 in 0.01 m².
    pub area: u64,
}

impl Weight {
    /// Raises the people and the area separately to those of `limit`.
    #[must_use]
    pub fn at_least(self, limit: Self) -> Self {
        Self { people: self.people.max(limit.people), area: self.area.max(limit.area) }
    }

    /// No people and no area.
    pub const ZERO: Self = Self { people: 0, area: 0 };

    /// The sum; `None` above [`MAX`].
    pub fn plus(self, other: Self) -> Option<Self> {
        let add = |a: u64, b: u64| a.checked_add(b).filter(|sum| *sum <= MAX);
        Some(Self { people: add(self.people, other.people)?, area: add(self.area, other.area)? })
    }

    /// The difference, never below 0.
    pub fn less(self, other: Self) -> Self {
        Self {
            people: self.people.saturating_sub(other.people),
            area: self.area.saturating_sub(other.area),
        }
    }

    /// Adds two weights, limiting each count to [`MAX`]. Use this only for upper bounds on doubtful
    /// ballots, where the cap loses nothing because no roll is larger.
    pub(crate) fn saturating_plus(self, other: Self) -> Self {
        Self {
            people: self.people.saturating_add(other.people).min(MAX),
            area: self.area.saturating_add(other.area).min(MAX),
        }
    }

    /// Limits each count to that of `bound`.
    pub(crate) fn at_most(self, bound: Self) -> Self {
        Self { people: self.people.min(bound.people), area: self.area.min(bound.area) }
    }

    /// The sum of all; `None` above [`MAX`].
    pub fn sum(weights: impl IntoIterator<Item = Self>) -> Option<Self> {
        weights.into_iter().try_fold(Self::ZERO, Self::plus)
    }

    /// Whether neither count is greater than the other's.
    pub fn within(self, bound: Self) -> bool {
        self.people <= bound.people && self.area <= bound.area
    }
}

/// An area in 0.01 m² as it is printed: square metres with two decimals, `"89.56"`.
#[derive(Debug, Clone, Copy)]
pub struct SquareMetres(pub u64);

impl fmt::Display for SquareMetres {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whole = self.0.div_euclid(100);
        let hundredths = self.0.rem_euclid(100);
        write!(f, "{whole}.{hundredths:02}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sums_are_exact_or_fail() {
        assert_eq!(exact_sum([u64::MAX, 1]), 1 << 64);
        assert_eq!(checked_sum([u64::MAX - 1, 1]), Ok(u64::MAX));
        assert!(checked_sum([u64::MAX, 1]).is_err());
    }

    #[test]
    fn a_weight_must_fit_in_canonical_json() {
        let largest = Weight { people: 1, area: 9_007_199_254_740_991 };
        assert_eq!(largest.plus(Weight::ZERO), Some(largest));
        assert_eq!(largest.plus(Weight { people: 0, area: 1 }), None);
    }
}
