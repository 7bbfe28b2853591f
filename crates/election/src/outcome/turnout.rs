//! Computes an item's turnout, with and without blank and invalid ballots.

use serde::{Deserialize, Serialize};

use crate::rules::BlankBallots;
use crate::weight::{MAX, Weight};

/// The ballots received for one item, and all voters of the roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Turnout {
    /// All voters of the roll.
    pub total: Weight,
    /// Ballots with a valid answer to this item, including abstentions.
    pub valid: Weight,
    /// Ballots that leave this item empty.
    pub blank: Weight,
    /// Paper ballots that are invalid for this item.
    pub invalid: Weight,
}

impl Turnout {
    /// Returns the turnout under the given rule for blank and invalid ballots.
    pub fn took_part(&self, rule: BlankBallots) -> Result<Weight, OutcomeFault> {
        let all =
            Weight::sum([self.valid, self.blank, self.invalid]).ok_or(OutcomeFault::TooLarge)?;
        if !self.total.within(Weight { people: MAX, area: MAX }) {
            return Err(OutcomeFault::TooLarge);
        }
        if !all.within(self.total) {
            return Err(OutcomeFault::MoreThanRoll);
        }

        Ok(match rule {
            BlankBallots::Participates => all,
            BlankBallots::DoesNotParticipate => self.valid,
        })
    }

    /// Adds the paper ballots for the same item. Both must have the same roll.
    pub fn with_paper(self, paper: Self) -> Result<Self, OutcomeFault> {
        if self.total != paper.total {
            return Err(OutcomeFault::OtherItem);
        }

        let add = |a: Weight, b: Weight| a.plus(b).ok_or(OutcomeFault::TooLarge);
        Ok(Self {
            total: self.total,
            valid: add(self.valid, paper.valid)?,
            blank: add(self.blank, paper.blank)?,
            invalid: add(self.invalid, paper.invalid)?,
        })
    }
}

/// An outcome computed both with and without blank and invalid ballots in the turnout. Both
/// versions are published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Readings<T> {
    /// The official result under the rule set.
    pub by_rule: T,
    /// The result under the opposite rule, for comparison.
    pub otherwise: T,
}

impl<T> Readings<T> {
    pub(super) fn of(
        rule: BlankBallots,
        reading: impl Fn(BlankBallots) -> Result<T, OutcomeFault>,
    ) -> Result<Self, OutcomeFault> {
        Ok(Self { by_rule: reading(rule)?, otherwise: reading(rule.other())? })
    }
}

/// Why a set of totals is impossible.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum OutcomeFault {
    /// A total above 2⁵³ − 1.
    #[error("a total exceeds 2^53 − 1")]
    TooLarge,
    /// The turnout exceeds the roll total.
    #[error("the turnout exceeds the roll's totals")]
    MoreThanRoll,
    /// The options of a matter do not add up to the valid ballots.
    #[error("同意, 反对 and 弃权 do not add up to the valid ballots")]
    OptionsDiffer,
    /// A candidate has more votes than there are valid ballots.
    #[error("candidate {0} has more votes than there are valid ballots")]
    MoreThanBallots(usize),
    /// The electronic and paper totals belong to different items.
    #[error("the online and paper totals belong to different agenda items")]
    OtherItem,
    /// The number of seats is zero or below the minimum committee size.
    #[error("the number of seats is zero or below the minimum committee size")]
    Seats,
}
