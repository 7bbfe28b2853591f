//! The three thresholds of 民法典 278, and which of them each subject needs.
//!
//! Under article 1259 of the Civil Code, 以上 ("at least") is inclusive and 过半数 ("more than half") is
//! not. So exactly two thirds or three quarters is enough, but exactly one half is not.

use std::cmp::Ordering;

use serde::{Deserialize, Serialize};

use crate::weight::Weight;

/// Whether a number is below, at or above a threshold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// Below the threshold (未达到).
    Below,
    /// Exactly at the threshold.
    Exactly,
    /// Above the threshold (超过).
    Above,
}

/// A value for people and one for area.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Both<T> {
    /// The value by head count (人数).
    pub people: T,
    /// The value by privately owned floor area (专有部分面积).
    pub area: T,
}

impl Both<Standing> {
    /// Whether both counts are at or above the threshold (以上).
    pub fn reached(self) -> bool {
        self.people >= Standing::Exactly && self.area >= Standing::Exactly
    }

    /// Whether both counts are strictly above the threshold (过半数).
    pub fn exceeded(self) -> bool {
        self.people == Standing::Above && self.area == Standing::Above
    }
}

/// The nine subjects that owners decide jointly, in the order of article 278 of the Civil Code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// (1) Adopting or amending the rules of procedure (业主大会议事规则).
    RulesOfProcedure,
    /// (2) Adopting or amending the management rules (管理规约).
    ManagementRules,
    /// (3) Electing the committee (业主委员会) or replacing its members.
    Committee,
    /// (4) Hiring or dismissing the property company (物业服务企业) or another manager.
    PropertyCompany,
    /// (5) Spending the maintenance fund (维修资金).
    UseOfFund,
    /// (6) Raising money for the maintenance fund.
    RaisingOfFund,
    /// (7) Altering or rebuilding (改建、重建) buildings and their facilities.
    Rebuilding,
    /// (8) Changing the use of common areas (共有部分), or using them commercially.
    CommonParts,
    /// (9) Other major matters (其他重大事项) of joint ownership and management.
    OtherMajor,
}

impl Subject {
    /// The majority it needs (second paragraph): three quarters for (6) to (8), more than half for
    /// all others.
    pub const fn majority(self) -> Majority {
        match self {
            Self::RaisingOfFund | Self::Rebuilding | Self::CommonParts => Majority::Special,
            Self::RulesOfProcedure
            | Self::ManagementRules
            | Self::Committee
            | Self::PropertyCompany
            | Self::UseOfFund
            | Self::OtherMajor => Majority::Ordinary,
        }
    }
}

/// The share of the turnout that an item needs in order to pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Majority {
    /// 过半数, more than one half: 民法典 278 (1)-(5) and (9).
    Ordinary,
    /// 四分之三以上, three quarters or more: 民法典 278 (6) raising the maintenance fund, (7)
    /// rebuilding, (8) changing the use of common parts.
    Special,
}

impl Majority {
    /// Numerator and denominator of the threshold.
    pub(super) const fn fraction(self) -> (u64, u64) {
        match self {
            Self::Ordinary => (1, 2),
            Self::Special => (3, 4),
        }
    }

    /// Returns the fewest votes in favour that are enough at this turnout.
    pub(crate) fn least_approval(self, took_part: Weight) -> Weight {
        let least = |whole: u64| match self {
            Self::Ordinary => whole.div_euclid(2).saturating_add(1),
            Self::Special => whole.saturating_sub(whole.div_euclid(4)).max(1),
        };
        Weight { people: least(took_part.people), area: least(took_part.area) }
    }

    /// Compares the votes in favour with the threshold, and says whether they are enough.
    pub fn approval(self, favour: Weight, took_part: Weight) -> Approval {
        let (numerator, denominator) = self.fraction();
        let standing = compare_both(numerator, denominator, favour, took_part);
        let carried = match self {
            Self::Ordinary => standing.exceeded(),
            // Without participants, 0 of 0 must not count as three quarters.
            Self::Special => standing.reached() && took_part.people > 0 && took_part.area > 0,
        };
        Approval { standing, carried }
    }
}

/// The votes in favour compared with a threshold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Approval {
    /// Below, at or above the threshold, by people and by area.
    pub standing: Both<Standing>,
    /// Whether both counts are enough.
    pub carried: bool,
}

/// Compares those who took part with two thirds of all voters.
pub(crate) fn participation(took_part: Weight, total: Weight) -> Both<Standing> {
    compare_both(2, 3, took_part, total)
}

/// Whether participation is nonzero and at least two thirds, both by people and by area.
pub(crate) fn participates(took_part: Weight, total: Weight) -> bool {
    participation(took_part, total).reached() && took_part.people > 0 && took_part.area > 0
}

/// The smallest turnout that reaches the two-thirds quorum.
pub fn least_participation(total: Weight) -> Weight {
    // Two thirds of 3q + r, rounded up, is 2q + r. This form cannot overflow.
    let least =
        |whole: u64| whole.div_euclid(3).saturating_mul(2).saturating_add(whole.rem_euclid(3));
    Weight { people: least(total.people), area: least(total.area) }
}

fn compare_both(numerator: u64, denominator: u64, part: Weight, whole: Weight) -> Both<Standing> {
    Both {
        people: compare(numerator, denominator, part.people, whole.people),
        area: compare(numerator, denominator, part.area, whole.area),
    }
}

/// Compares `part` with `numerator / denominator` of `whole`, as `denominator·part` with
/// `numerator·whole`. The products of a u64 and a number up to 4 are far below 2¹²⁸.
fn compare(numerator: u64, denominator: u64, part: u64, whole: u64) -> Standing {
    match times(denominator, part).cmp(&times(numerator, whole)) {
        Ordering::Less => Standing::Below,
        Ordering::Equal => Standing::Exactly,
        Ordering::Greater => Standing::Above,
    }
}

/// Multiplies exactly, since the product of two `u64` values always fits in a `u128`.
pub(super) fn times(a: u64, b: u64) -> u128 {
    u128::from(a).saturating_mul(u128::from(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn least_participation_is_the_smallest_turnout_that_reaches_quorum() {
        for whole in (1..200).chain([(1 << 53) - 3, (1 << 53) - 2, (1 << 53) - 1]) {
            let total = Weight { people: whole, area: whole };
            let Weight { people, area } = least_participation(total);
            assert!(participates(Weight { people, area }, total), "{whole}");
            assert!(!participates(Weight { people: people - 1, area: area - 1 }, total), "{whole}");
        }
    }
}
