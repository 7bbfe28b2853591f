//! The three thresholds of 民法典 278, and which of them each subject needs.
//!
//! 以上 includes the figure and 过半数 does not (民法典 1259): exactly two thirds and exactly three
//! quarters are reached, exactly one half is not exceeded.

use std::cmp::Ordering;

use serde::{Deserialize, Serialize};

use crate::weight::Weight;

/// Whether a number is below, at or above a threshold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// 未达到.
    Below,
    /// Exactly the figure.
    Exactly,
    /// 超过.
    Above,
}

/// A value for people and one for area.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
pub struct Both<T> {
    /// 人数.
    pub people: T,
    /// 专有部分面积.
    pub area: T,
}

impl Both<Standing> {
    /// Both at or above the figure: for 以上.
    pub fn reached(self) -> bool {
        self.people >= Standing::Exactly && self.area >= Standing::Exactly
    }

    /// Both above the figure: for 过半数.
    pub fn exceeded(self) -> bool {
        self.people == Standing::Above && self.area == Standing::Above
    }
}

/// The subject of an item: the nine that owners decide jointly, in the order of 民法典 278, first
/// paragraph.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// (1) 制定和修改业主大会议事规则.
    RulesOfProcedure,
    /// (2) 制定和修改管理规约.
    ManagementRules,
    /// (3) 选举业主委员会或者更换业主委员会成员.
    Committee,
    /// (4) 选聘和解聘物业服务企业或者其他管理人.
    PropertyCompany,
    /// (5) 使用建筑物及其附属设施的维修资金.
    UseOfFund,
    /// (6) 筹集建筑物及其附属设施的维修资金.
    RaisingOfFund,
    /// (7) 改建、重建建筑物及其附属设施.
    Rebuilding,
    /// (8) 改变共有部分的用途或者利用共有部分从事经营活动.
    CommonParts,
    /// (9) 有关共有和共同管理权利的其他重大事项.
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

/// Which majority of those who took part an item needs.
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

    /// Compares the votes in favour with the threshold, and says whether they are enough.
    pub fn approval(self, favour: Weight, took_part: Weight) -> Approval {
        let standing = compare_both(self.fraction(), favour, took_part);
        let carried = match self {
            Self::Ordinary => standing.exceeded(),
            // Without participants, 0 of 0 must not count as three quarters.
            Self::Special => standing.reached() && took_part.people > 0 && took_part.area > 0,
        };
        Approval { standing, carried }
    }
}

/// The votes in favour compared with a threshold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
pub struct Approval {
    /// Below, at or above the threshold, by people and by area.
    pub standing: Both<Standing>,
    /// Whether both counts are enough.
    pub carried: bool,
}

/// Compares those who took part with two thirds of all voters.
pub(super) fn participation(took_part: Weight, total: Weight) -> Both<Standing> {
    compare_both((2, 3), took_part, total)
}

/// Whether participation is nonzero and at least two thirds, both by people and by area.
pub(super) fn participates(took_part: Weight, total: Weight) -> bool {
    participation(took_part, total).reached() && took_part.people > 0 && took_part.area > 0
}

/// The least people and area that reach two thirds of all voters.
pub fn least_participation(total: Weight) -> Weight {
    // Rounded up, without a product that could overflow: of 3q + r the least is 2q + r.
    let least =
        |whole: u64| whole.div_euclid(3).saturating_mul(2).saturating_add(whole.rem_euclid(3));
    Weight { people: least(total.people), area: least(total.area) }
}

fn compare_both(fraction: (u64, u64), part: Weight, whole: Weight) -> Both<Standing> {
    let (numerator, denominator) = fraction;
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

/// The exact product: two numbers below 2⁶⁴ never reach 2¹²⁸.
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
