//! Thresholds for owners and committee members, computed with integers.

use serde::{Deserialize, Serialize};
use yepiao_election::weight::Weight;

/// A share of a number of members or meetings, as numerator and denominator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fraction {
    /// Strictly more than the fraction (过半数).
    MoreThan([u8; 2]),
    /// At least the fraction (以上, which is inclusive under 民法典 1259).
    AtLeast([u8; 2]),
}

impl Fraction {
    /// The smallest count that meets this fraction of `total`.
    pub(crate) fn least_of(self, total: usize) -> usize {
        let (Self::MoreThan([numerator, denominator]) | Self::AtLeast([numerator, denominator])) =
            self;
        let parts = total.saturating_mul(usize::from(numerator));
        let denominator = usize::from(denominator).max(1);
        match self {
            Self::MoreThan(_) => parts.saturating_add(1).div_ceil(denominator),
            Self::AtLeast(_) => parts.div_ceil(denominator),
        }
    }

    pub fn is_reached(self, count: usize, total: usize) -> bool {
        count >= self.least_of(total)
    }
}

/// The quantity that a petition's percentage applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Measure {
    People,
    /// People and area.
    Both,
    /// People or area.
    Either,
}

/// The signature threshold for a petition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Threshold {
    Share { percent: u8, of: Measure },
    Owners { owners: u32 },
}

impl Threshold {
    /// The minimum number of signers, and their minimum area if area counts.
    pub fn needed(self, total: Weight) -> (u64, Option<u64>) {
        match self {
            Self::Owners { owners } => (u64::from(owners), None),
            Self::Share { percent, of } => {
                let share = |whole: u64| {
                    let least = u128::from(whole).saturating_mul(u128::from(percent)).div_ceil(100);
                    u64::try_from(least).unwrap_or(u64::MAX).max(1)
                };
                (share(total.people), (of != Measure::People).then(|| share(total.area)))
            }
        }
    }

    /// Whether the signatures meet the threshold.
    pub fn is_reached(self, signed: Weight, total: Weight) -> bool {
        let (people, area) = self.needed(total);
        let by_people = signed.people >= people;
        let by_area = area.is_none_or(|area| signed.area >= area);
        // A total area of zero means "unknown", so it cannot satisfy the threshold.
        if matches!(self, Self::Share { of: Measure::Either, .. }) {
            by_people || (by_area && total.area > 0)
        } else {
            by_people && by_area
        }
    }
}
