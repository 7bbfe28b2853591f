//! Decides whether disputed ballots could change any part of an item's outcome: its verdict, its
//! winners, the order of its alternates, its ties or the options in its run-off.
//!
//! As in [`super::material`], "no" is certain, while "yes" only means that the numbers do not rule
//! out a change.

use super::choice::ChoiceReading;
use super::committee::CommitteeReading;
use super::majority::{Majority, participates};
use super::material::{Disputed, RankingBounds, can_carry, can_fail, measures};
use crate::rules::Ranking;
use crate::weight::Weight;

/// An item's turnout, and the ballots that might have to be removed from it or added to it.
#[derive(Clone, Copy)]
pub(crate) struct Uncertainty {
    took_part: Weight,
    total: Weight,
    disputed: Disputed,
}

impl Uncertainty {
    /// Limits the disputed weights to what is possible. For example, a disputed ballot is not part
    /// of an item's turnout if it is blank and the rules ignore blank ballots.
    pub(crate) fn new(took_part: Weight, total: Weight, disputed: Disputed) -> Self {
        let removed = disputed.removed.at_most(took_part);
        let added = disputed.added.at_most(total);
        Self { took_part, total, disputed: Disputed { removed, added } }
    }

    pub(crate) fn could_change_matter(
        self,
        majority: Majority,
        favour: Weight,
        against: Weight,
    ) -> bool {
        self.answer_from_quorum()
            .unwrap_or_else(|| self.could_change_verdict(majority, &[favour], against))
    }

    pub(crate) fn could_change_choice(
        self,
        majority: Majority,
        offers: &[Weight],
        against: Weight,
        reading: &ChoiceReading,
    ) -> bool {
        self.answer_from_quorum().unwrap_or_else(|| {
            self.could_change_verdict(majority, offers, against)
                || self.could_change_run_off(offers, &reading.run_off)
        })
    }

    /// `candidates` has the position and votes of everyone who was not struck off. `places` is the
    /// number of seats for members and alternates together.
    pub(crate) fn could_change_committee(
        self,
        ranking: Ranking,
        places: usize,
        candidates: &[(usize, Weight)],
        reading: &CommitteeReading,
    ) -> bool {
        if let Some(answer) = self.answer_from_quorum() {
            return answer;
        }
        // A single ballot can break a tie.
        if !reading.ties.is_empty() {
            return true;
        }

        // The members share the first rank, because their order does not matter.
        let find_rank = |position: &usize| {
            if reading.elected.contains(position) {
                return Some(0);
            }
            let index = reading.alternates.iter().position(|other| other == position)?;
            Some(index.saturating_add(1))
        };
        let placed: Vec<(usize, Weight)> = candidates
            .iter()
            .filter_map(|(position, votes)| Some((find_rank(position)?, *votes)))
            .collect();

        candidates.iter().any(|(position, votes)| {
            let rank = find_rank(position);
            let could_cross = self.could_cross(Majority::Ordinary, *votes);
            let could_move_up = placed
                .iter()
                .filter(|(other, _)| rank.is_none_or(|own| *other < own))
                .any(|(_, ahead)| self.could_reach(ranking, *votes, *ahead));
            if rank.is_some() {
                return could_cross || could_move_up;
            }

            let could_qualify = could_cross || self.is_carried(Majority::Ordinary, *votes);
            could_qualify && (could_move_up || placed.len() < places)
        })
    }

    /// Whether the head counts alone show that a member or alternate could lose their place. Every
    /// voter must have an area of 1.
    pub(crate) fn could_unseat(
        self,
        ranking: Ranking,
        candidates: &[(usize, Weight)],
        reading: &CommitteeReading,
    ) -> bool {
        let last_member =
            candidates.iter().find(|(position, _)| Some(position) == reading.elected.last());
        // Without an area, a rival needs strictly more people.
        let could_overtake = |votes: Weight| {
            let votes = Weight { area: 0, ..votes };
            ranking == Ranking::PeopleThenArea
                && last_member.is_some_and(|(_, ahead)| self.could_reach(ranking, votes, *ahead))
        };

        !reading.ties.is_empty()
            || candidates.iter().any(|(position, votes)| {
                let is_member = reading.elected.contains(position);
                let is_placed = is_member || reading.alternates.contains(position);
                let qualifies = reading.approvals.get(*position).is_some_and(|one| one.carried);
                (is_placed && self.could_cross(Majority::Ordinary, *votes))
                    || (!is_member && qualifies && could_overtake(*votes))
            })
    }

    /// Returns the answer if it does not depend on the votes.
    pub(crate) fn answer_from_quorum(self) -> Option<bool> {
        let Self { took_part, total, disputed } = self;
        if disputed == Disputed::default() {
            Some(false)
        } else if !participates(took_part, total) {
            Some(participates(took_part.saturating_plus(disputed.added), total))
        } else if !participates(took_part.less(disputed.removed), total) {
            Some(true)
        } else {
            None
        }
    }

    fn could_change_verdict(self, majority: Majority, offers: &[Weight], against: Weight) -> bool {
        if let Some(winner) = offers.iter().find(|votes| self.is_carried(majority, **votes)) {
            return self.could_cross(majority, *winner);
        }

        offers.iter().any(|votes| self.could_cross(majority, *votes))
            || self.could_cross(Majority::Ordinary, against)
    }

    /// A run-off is certain if it has two options that stay ahead of the rest by both people and
    /// area. They then lead under every ranking.
    fn could_change_run_off(self, offers: &[Weight], run_off: &[usize]) -> bool {
        let could_enter = |votes: Weight| {
            run_off.iter().filter_map(|position| offers.get(*position)).any(|ahead| {
                self.could_reach(Ranking::PeopleThenArea, votes, *ahead)
                    || self.could_reach(Ranking::AreaThenPeople, votes, *ahead)
            })
        };
        let mut others =
            offers.iter().enumerate().filter(|(position, _)| !run_off.contains(position));
        run_off.len() > 2 || others.any(|(_, votes)| could_enter(*votes))
    }

    fn is_carried(self, majority: Majority, votes: Weight) -> bool {
        majority.approval(votes, self.took_part).carried
    }

    /// Whether these votes could lose the majority that they have, or gain the one that they lack.
    pub(crate) fn could_cross(self, majority: Majority, votes: Weight) -> bool {
        // Nothing is certain about impossible totals.
        let Ok(both) = measures(votes, self.took_part, self.total, self.disputed) else {
            return true;
        };

        if self.is_carried(majority, votes) {
            both.into_iter().any(|measure| can_fail(majority, measure))
        } else {
            both.into_iter().all(|measure| can_carry(majority, measure))
        }
    }

    fn could_reach(self, ranking: Ranking, behind: Weight, ahead: Weight) -> bool {
        let Self { took_part, disputed, .. } = self;
        RankingBounds { ranking, took_part, disputed }.can_reach(behind, ahead)
    }
}
