//! Adds up ballots and applies article 278 of the Civil Code.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::round::{Marks, Question, Round};
use super::{Person, Room};

/// Article 31 of the national guidelines (业主大会和业主委员会指导规则).
pub(in crate::simulation) const SMALLEST_COMMITTEE: usize = 5;

/// Weights are ranked by people, and then by area.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(in crate::simulation) struct Weight {
    people: usize,
    area: usize,
}

impl Weight {
    pub(crate) fn of(areas: impl Iterator<Item = usize>) -> Self {
        let areas: Vec<usize> = areas.collect();

        Self { people: areas.len(), area: areas.iter().sum() }
    }

    fn is_majority_of(self, all: Self) -> bool {
        2 * self.people > all.people && 2 * self.area > all.area
    }

    fn is_quorum_of(self, all: Self) -> bool {
        3 * self.people >= 2 * all.people && 3 * self.area >= 2 * all.area
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::simulation) enum Decision {
    NoQuorum,
    Rejected,
    Adopted,
    /// Leaves out the candidates who are tied for a seat.
    Elected(BTreeSet<Person>),
}

impl Round {
    pub(crate) fn weigh<'r>(&self, rooms: impl Iterator<Item = &'r Room>) -> Weight {
        Weight::of(rooms.map(|room| self.voters[room].area))
    }

    /// Includes the omitted owners.
    pub(crate) fn weigh_all_owners(&self) -> Weight {
        Weight::of(self.voters.values().map(|voter| voter.area).chain(self.omitted.clone()))
    }

    /// Returns the votes for each answer.
    pub(crate) fn add_up(&self, question: &Question, votes: &BTreeMap<Room, Marks>) -> Vec<Weight> {
        let answer_count = match question {
            Question::Election { candidates, .. } => candidates.len(),
            Question::Proposal => 3,
        };
        let weigh_answer = |answer: usize| {
            self.weigh(votes.keys().filter(|room| question.read(&votes[room])[answer]))
        };

        (0..answer_count).map(weigh_answer).collect()
    }

    pub(crate) fn decide(&self, question: &Question, votes: &BTreeMap<Room, Marks>) -> Decision {
        let turnout = self.weigh(votes.keys());
        if !turnout.is_quorum_of(self.weigh_all_owners()) {
            return Decision::NoQuorum;
        }

        let totals = self.add_up(question, votes);
        let Question::Election { candidates, seats, is_whole } = question else {
            let is_adopted = totals[0].is_majority_of(turnout);
            return if is_adopted { Decision::Adopted } else { Decision::Rejected };
        };

        let mut qualified: Vec<(&Person, Weight)> = candidates.iter().zip(totals).collect();
        qualified.retain(|(person, _)| !self.dropouts.contains(person));
        qualified.retain(|(_, total)| total.is_majority_of(turnout));
        if qualified.len() < if *is_whole { SMALLEST_COMMITTEE } else { 1 } {
            return Decision::Rejected;
        }

        let worst_rank = |own| qualified.iter().filter(|(_, total)| *total >= own).count();
        let winners = qualified.iter().filter(|(_, total)| worst_rank(*total) <= *seats);
        Decision::Elected(winners.map(|(person, _)| **person).collect())
    }
}
