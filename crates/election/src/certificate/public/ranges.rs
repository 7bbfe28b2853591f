//! Says what head counts leave open. Each range is taken on its own, so these comparisons may call
//! something possible that is not, but never the reverse.

use std::cmp::Ordering;

use super::content::Votes;
use crate::outcome::{Majority, compare_ranks, participates};
use crate::rules::Ranking;
use crate::weight::Weight;

/// The answers that a question can have.
#[derive(Clone, Copy)]
pub(super) struct Possible {
    yes: bool,
    no: bool,
}

impl Possible {
    pub(super) fn quorum(took_part: Votes, total: Weight) -> Self {
        Self {
            yes: participates(took_part.most(), total),
            no: !participates(took_part.least(), total),
        }
    }

    pub(super) fn majority(majority: Majority, votes: Votes, took_part: Votes) -> Self {
        Self {
            yes: majority.approval(votes.most(), took_part.least()).carried,
            no: !majority.approval(votes.least(), took_part.most()).carried,
        }
    }

    pub(super) const fn allows(self, answer: bool) -> bool {
        if answer { self.yes } else { self.no }
    }

    pub(super) const fn is_certain(self) -> bool {
        self.yes != self.no
    }
}

/// How one candidate or offer can rank against another. `Less` is ahead.
#[derive(Clone, Copy)]
pub(super) struct Rank {
    pub(super) best: Ordering,
    pub(super) worst: Ordering,
    pub(super) may_be_level: bool,
}

impl Rank {
    pub(super) fn of(ranking: Ranking, own: Votes, other: Votes, took_part: Votes) -> Self {
        // A sum of ratios is linear in the turnout's area, so its extremes are at the two ends.
        let compare = |own, other| {
            [took_part.least(), took_part.most()].map(|all| compare_ranks(ranking, own, other, all))
        };
        let [first, second] = compare(own.most(), other.least());
        let best = first.min(second);
        let [first, second] = compare(own.least(), other.most());
        let worst = first.max(second);

        let can_tie = own.people == other.people || ranking == Ranking::SumOfRatios;
        Self { best, worst, may_be_level: can_tie && best.is_le() && worst.is_ge() }
    }
}
