//! A reference model of a vote on one proposal and the disputes about it. It shares no code with
//! the service.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::voting::paper::weight;

pub(super) const VOTERS: usize = 8;
/// The first voters use paper, and the others use their phones.
pub(super) const PAPER_VOTERS: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Vote {
    Favour,
    Against,
    Absent,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Model {
    pub(super) areas: Vec<u64>,
    /// How the owners really voted.
    pub(super) cast: Vec<Vote>,
    /// What the current tally contains, after voids and counting mistakes.
    pub(super) counted: Vec<Vote>,
    /// The voters whose ballot was voided or who are named in an upheld objection.
    pub(super) doubted: BTreeSet<usize>,
    pub(super) is_miscount_admitted: bool,
    /// The number of the ruling that lets the result stand despite the current doubts.
    pub(super) stands: Option<i64>,
    /// The number of the ruling that ordered a recount, until that recount is sealed.
    pub(super) recount: Option<i64>,
    /// The number of the team's annulment, while it is in force.
    pub(super) annulment: Option<i64>,
    /// The number of a court's order, while it is in force.
    pub(super) order: Option<i64>,
}

impl Model {
    fn sum(&self, votes: &[Vote], wanted: &[Vote]) -> [u64; 2] {
        let voters = votes.iter().zip(&self.areas).filter(|(vote, _)| wanted.contains(vote));
        voters.fold([0, 0], |[people, total], (_, area)| [people + 1, total + area])
    }

    pub(super) fn weigh(&self, votes: &[Vote], wanted: &[Vote]) -> Value {
        let [people, area] = self.sum(votes, wanted);
        weight(people, area)
    }

    /// Applies article 278 of the Civil Code.
    pub(super) fn decide(&self, votes: &[Vote]) -> &'static str {
        let [all_people, all_area] = self.sum(votes, &[Vote::Favour, Vote::Against, Vote::Absent]);
        let [people, area] = self.sum(votes, &[Vote::Favour, Vote::Against]);
        let has_majority = |vote: Vote| {
            let [own_people, own_area] = self.sum(votes, &[vote]);
            2 * own_people > people && 2 * own_area > area
        };

        if 3 * people < 2 * all_people || 3 * area < 2 * all_area {
            "too_few_took_part"
        } else if has_majority(Vote::Favour) {
            "carried"
        } else if has_majority(Vote::Against) {
            "rejected"
        } else {
            "no_decision"
        }
    }

    pub(super) fn is_annulled(&self) -> bool {
        self.annulment.is_some() || self.order.is_some()
    }

    pub(super) fn is_miscounted(&self) -> bool {
        self.counted[..PAPER_VOTERS] != self.cast[..PAPER_VOTERS]
    }

    /// Whether the verdict would differ if the doubted voters all voted alike or stayed away.
    fn could_change(&self) -> bool {
        [Vote::Favour, Vote::Against, Vote::Absent].into_iter().any(|vote| {
            let mut votes = self.counted.clone();
            self.doubted.iter().for_each(|voter| votes[*voter] = vote);
            self.decide(&votes) != self.decide(&self.counted)
        })
    }

    pub(super) fn must_wait(&self) -> bool {
        let is_in_doubt = self.is_miscount_admitted || self.could_change();
        !self.is_annulled() && (self.recount.is_some() || (is_in_doubt && self.stands.is_none()))
    }

    pub(super) fn revoke(&mut self, number: i64) {
        for ruling in [&mut self.stands, &mut self.recount, &mut self.annulment, &mut self.order] {
            ruling.take_if(|own| *own == number);
        }
    }
}
