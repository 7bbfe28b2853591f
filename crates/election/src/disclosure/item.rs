//! Measures how close the result of one agenda item is.

use serde::Serialize;

use super::Subject;
use crate::certificate::{DecisionItem, ItemStanding, Verdict};
use crate::outcome::{
    Disputed, Majority, MatterVerdict, Readings, Uncertainty, compare_ranks, least_participation,
    participates,
};
use crate::rules::Ranking;
use crate::weight::Weight;

/// The figures that decided an item, next to the thresholds that they had to reach.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Margin {
    pub took_part: Weight,
    /// The smallest turnout that is enough.
    pub quorum: Weight,
    /// The votes for `option`.
    pub votes: Weight,
    /// The fewest votes that are enough at this turnout.
    pub majority: Weight,
    /// The position of the last elected candidate, or else of the leading candidate or option. For
    /// a proposal it is 0, which means the votes in favour.
    pub option: usize,
    /// The position of the best candidate without a seat, if anybody was elected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rival: Option<usize>,
}

/// An item's result in a form that is the same for proposals, choices and elections.
pub(super) struct Item<'a> {
    result: &'a DecisionItem,
    ranking: Ranking,
    majority: Majority,
    took_part: Weight,
    /// The position and votes of each answer that can win.
    contenders: Vec<(usize, Weight)>,
}

impl<'a> Item<'a> {
    pub(super) fn new(subject: &Subject<'_>, position: usize, result: &'a DecisionItem) -> Self {
        let (majority, took_part, count) = match result {
            DecisionItem::Matter(matter) => (matter.majority, matter.readings.by_rule.took_part, 1),
            DecisionItem::Choice(choice) => {
                let reading = &choice.readings.by_rule;
                (choice.majority, reading.took_part, reading.approvals.len())
            }
            DecisionItem::Committee(election) => {
                (Majority::Ordinary, election.readings.by_rule.took_part, election.options.len())
            }
        };

        let is_struck = |candidate: usize| {
            let mut strikes = subject.strikes.iter();
            strikes.any(|strike| strike.item == position && strike.candidate == candidate)
        };
        let votes = result.options().iter().take(count).map(|option| option.both);
        let contenders = votes.enumerate().filter(|(option, _)| !is_struck(*option)).collect();
        Self { result, ranking: subject.ranking, majority, took_part, contenders }
    }

    fn votes_for(&self, option: usize) -> Weight {
        self.result.options().get(option).map_or_default(|option| option.both)
    }

    /// `omitted` owners raise the quorum whether or not they would have voted. Returns `None` if
    /// that alone loses it.
    fn bound(&self, disputed: Disputed, omitted: Weight) -> Option<Uncertainty> {
        let listed = self.result.turnout().both.total;
        let total = listed.saturating_plus(omitted);
        if participates(self.took_part, listed) && !participates(self.took_part, total) {
            return None;
        }

        let added = disputed.added.saturating_plus(omitted);
        Some(Uncertainty::new(self.took_part, total, Disputed { added, ..disputed }))
    }

    pub(super) fn could_change(&self, disputed: Disputed, omitted: Weight) -> bool {
        let Some(uncertainty) = self.bound(disputed, omitted) else { return true };

        match self.result {
            DecisionItem::Matter(matter) => {
                let [favour, against, _] = &matter.options;
                uncertainty.could_change_matter(self.majority, favour.both, against.both)
            }
            DecisionItem::Choice(choice) => {
                let offers: Vec<Weight> = self.contenders.iter().map(|(_, votes)| *votes).collect();
                let against = self.votes_for(offers.len());
                let reading = &choice.readings.by_rule;
                uncertainty.could_change_choice(self.majority, &offers, against, reading)
            }
            DecisionItem::Committee(election) => {
                let places = election.seats.saturating_add(election.alternate_places);
                let reading = &election.readings.by_rule;
                uncertainty.could_change_committee(self.ranking, places, &self.contenders, reading)
            }
        }
    }

    /// Whether the head counts alone show that the quorum or a win could be lost, which implies
    /// [`Self::could_change`] whatever the areas are. Every voter must have an area of 1.
    pub(super) fn could_lose_by_people(&self, disputed: Disputed, omitted: Weight) -> bool {
        if ItemStanding::of(self.result, false).status == Verdict::TooFewTookPart {
            return false;
        }
        let Some(uncertainty) = self.bound(disputed, omitted) else { return true };
        if let Some(answer) = uncertainty.answer_from_quorum() {
            return answer;
        }

        let (verdict, winner) = match self.result {
            DecisionItem::Matter(matter) => (matter.readings.by_rule.verdict, Some(0)),
            DecisionItem::Choice(choice) => {
                (choice.readings.by_rule.verdict, choice.readings.by_rule.winner)
            }
            DecisionItem::Committee(election) => {
                let reading = &election.readings.by_rule;
                return uncertainty.could_unseat(self.ranking, &self.contenders, reading);
            }
        };
        match (verdict, winner) {
            (MatterVerdict::Carried, Some(winner)) => {
                uncertainty.could_cross(self.majority, self.votes_for(winner))
            }
            (MatterVerdict::Rejected, _) => {
                uncertainty.could_cross(Majority::Ordinary, self.votes_for(self.contenders.len()))
            }
            _ => false,
        }
    }

    pub(super) fn depends_on_invalid(&self) -> bool {
        match self.result {
            DecisionItem::Matter(matter) => {
                matter.readings.by_rule.verdict != matter.readings.otherwise.verdict
            }
            DecisionItem::Choice(choice) => {
                let Readings { by_rule, otherwise } = &choice.readings;
                by_rule.verdict != otherwise.verdict || by_rule.run_off != otherwise.run_off
            }
            DecisionItem::Committee(election) => {
                let Readings { by_rule, otherwise } = &election.readings;
                by_rule.verdict != otherwise.verdict
                    || by_rule.elected.len() != otherwise.elected.len()
                    || by_rule.elected.iter().any(|member| !otherwise.elected.contains(member))
                    || by_rule.alternates != otherwise.alternates
                    || by_rule.ties != otherwise.ties
            }
        }
    }

    pub(super) fn margin(&self) -> Margin {
        let elected: &[usize] = match self.result {
            DecisionItem::Committee(election) => &election.readings.by_rule.elected,
            DecisionItem::Matter(_) | DecisionItem::Choice(_) => &[],
        };
        let best_other = self
            .contenders
            .iter()
            .filter(|(position, _)| !elected.contains(position))
            .min_by(|(_, a), (_, b)| compare_ranks(self.ranking, *a, *b, self.took_part))
            .map(|(position, _)| *position);
        let option = elected.last().copied().or(best_other).unwrap_or_default();

        Margin {
            took_part: self.took_part,
            quorum: least_participation(self.result.turnout().both.total),
            votes: self.votes_for(option),
            majority: self.majority.least_approval(self.took_part),
            option,
            rival: best_other.filter(|_| !elected.is_empty()),
        }
    }
}
