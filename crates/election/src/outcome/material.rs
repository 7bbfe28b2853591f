//! Materiality: whether disputed ballots could have changed the result. Computed as a bound,
//! without opening a ballot.
//!
//! A disputed ballot is either counted but may have to be removed (`removed`), or not counted but
//! may have to be added (`added`). The voters' number and area are known, but their choices are
//! not. Any combination of disputes may be upheld, with any choices, and people and area are
//! bounded separately. "No" is therefore certain: no ruling on these ballots changes the result.
//! "Yes" only means that the numbers do not rule out a change.

use super::majority::{Majority, times};
use super::turnout::OutcomeFault;
use crate::rules::Ranking;
use crate::weight::{MAX, Weight};

/// Disputed ballots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Disputed {
    /// Counted, and may have to be removed.
    pub removed: Weight,
    /// Not counted, and may have to be counted.
    pub added: Weight,
}

/// The totals and disputed amounts of one question, measured either by people or by area. Each
/// is within the roll, and so at most [`MAX`], which leaves room to add two of them.
#[derive(Clone, Copy)]
pub(super) struct Measure {
    favour: u64,
    took_part: u64,
    total: u64,
    removed: u64,
    added: u64,
}

pub(super) fn measures(
    favour: Weight,
    took_part: Weight,
    total: Weight,
    disputed: Disputed,
) -> Result<[Measure; 2], OutcomeFault> {
    let Disputed { removed, added } = disputed;
    // Removed ballots must be part of the turnout, and added ballots must come from voters on the
    // roll.
    let all = Weight { people: MAX, area: MAX };
    if !removed.within(took_part) || !added.within(total) || !total.within(all) {
        return Err(OutcomeFault::MoreThanRoll);
    }

    let measure = |of: fn(Weight) -> u64| Measure {
        favour: of(favour),
        took_part: of(took_part),
        total: of(total),
        removed: of(removed),
        added: of(added),
    };
    Ok([measure(|weight| weight.people), measure(|weight| weight.area)])
}

/// Whether this count could fall short. Turnout is lowest if every removable ballot is removed.
/// Approval is lowest if the removed ballots were in favour and the added ones are not.
pub(super) fn can_fail(majority: Majority, measure: Measure) -> bool {
    let fewest = measure.took_part.saturating_sub(measure.removed);
    let lost = measure.removed.min(measure.favour);
    let favour = measure.favour.saturating_sub(lost);
    let took_part = measure.took_part.saturating_sub(lost).saturating_add(measure.added);
    !has_quorum(fewest, measure.total) || !has_majority(majority, favour, took_part)
}

/// Whether this count could become sufficient. In the best case, every added ballot is in favour,
/// and ballots that are not in favour are removed for as long as the quorum holds.
pub(super) fn can_carry(majority: Majority, measure: Measure) -> bool {
    let favour = measure.favour.saturating_add(measure.added);
    let took_part = measure.took_part.saturating_add(measure.added);
    if !has_quorum(took_part, measure.total) {
        return false;
    }

    // The greatest y with 3·(took_part − y) ≥ 2·total, or took_part > y ≥ 0 in any case.
    let spare = times(3, took_part).saturating_sub(times(2, measure.total)).div_euclid(3);
    let spare = u64::try_from(spare).unwrap_or(u64::MAX);
    let removable =
        measure.removed.min(measure.took_part.saturating_sub(measure.favour)).min(spare);
    has_majority(majority, favour, took_part.saturating_sub(removable))
}

fn has_quorum(took_part: u64, total: u64) -> bool {
    took_part > 0 && times(3, took_part) >= times(2, total)
}

fn has_majority(majority: Majority, favour: u64, took_part: u64) -> bool {
    let (numerator, denominator) = majority.fraction();
    let have = times(denominator, favour);
    let need = times(numerator, took_part);
    match majority {
        Majority::Ordinary => have > need,
        Majority::Special => have >= need && took_part > 0,
    }
}

/// The inputs needed to decide whether disputed ballots could change the ranking.
pub(super) struct RankingBounds {
    pub(super) ranking: Ranking,
    pub(super) took_part: Weight,
    pub(super) disputed: Disputed,
}

impl RankingBounds {
    /// Whether `a` could tie with or overtake `b`, assuming that removed ballots voted only for `b`
    /// and added ballots vote only for `a`.
    pub(super) fn can_reach(&self, a: Weight, b: Weight) -> bool {
        let Disputed { removed, added } = self.disputed;
        let best = Weight {
            people: a.people.saturating_add(added.people),
            area: a.area.saturating_add(added.area),
        };
        let worst = b.less(removed);

        match self.ranking {
            Ranking::PeopleThenArea => (best.people, best.area) >= (worst.people, worst.area),
            Ranking::AreaThenPeople => (best.area, best.people) >= (worst.area, worst.people),
            Ranking::SumOfRatios => {
                let least = self.took_part.less(removed);
                let most = |took: u64, more: u64| took.saturating_add(more);
                let most = Weight {
                    people: most(self.took_part.people, added.people),
                    area: most(self.took_part.area, added.area),
                };

                // Check whether lead_p/P + lead_a/A ≥ 0 for any possible turnout P, A. The best
                // case divides a lead by the smallest turnout and a deficit by the largest.
                let people = Lead::of(best.people, worst.people, least.people, most.people);
                let area = Lead::of(best.area, worst.area, least.area, most.area);
                match (people, area) {
                    (Lead::Ahead(..), Lead::Ahead(..)) => true,
                    (Lead::Behind(..), Lead::Behind(..)) => false,
                    (Lead::Ahead(lead, of), Lead::Behind(lag, whole))
                    | (Lead::Behind(lag, whole), Lead::Ahead(lead, of)) => {
                        times(lead, whole) >= times(lag, of)
                    }
                }
            }
        }
    }
}

/// A vote margin, and the turnout to divide it by.
enum Lead {
    /// Ahead by this margin, which may be 0.
    Ahead(u64, u64),
    /// Behind by this margin, which is greater than 0.
    Behind(u64, u64),
}

impl Lead {
    fn of(best: u64, worst: u64, least: u64, most: u64) -> Self {
        match best.checked_sub(worst) {
            Some(lead) => Self::Ahead(lead, least),
            None => Self::Behind(worst.saturating_sub(best), most),
        }
    }
}
