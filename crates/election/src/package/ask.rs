//! Makes the questions of the ballot from the announced items (protocol.md Part I section 3).

use super::item::{Candidate, CommitteeItem, CommitteeVote};
use super::{Agenda, AgendaItem, ChoiceItem};
use crate::parameters::Question;

/// The answers "for", "against" and "abstain", in the order used on ballots and in totals.
pub const FAVOUR_AGAINST_ABSTAIN: [&str; 3] = ["同意", "反对", "弃权"];

/// The answers "none of these" and "abstain", which follow the offers in a choice.
pub const NONE_ABSTAIN: [&str; 2] = ["都不同意", "弃权"];

/// The item or candidate that a question of the ballot is about. All numbers count from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AgendaTopic {
    /// Answers are the candidates of this item in their order; a blank vote is possible.
    Committee {
        /// The item.
        item: usize,
    },
    /// A for, against or abstain vote on one candidate.
    Candidate {
        /// The item.
        item: usize,
        /// The candidate's position in the published list.
        candidate: usize,
    },
    /// A for, against or abstain vote on a proposal.
    Matter {
        /// The item.
        item: usize,
    },
    /// The answers are this item's offers, followed by "none of these" and "abstain".
    Choice {
        /// The item.
        item: usize,
    },
}

impl Agenda {
    /// All questions in the order of the ballot, each with its topic.
    pub fn asked(&self) -> Vec<(AgendaTopic, Question)> {
        let mut asked = Vec::new();
        for (item, content) in self.items.iter().enumerate() {
            match content {
                AgendaItem::Matter(matter) => {
                    asked.push((AgendaTopic::Matter { item }, three_way(matter.title.clone())));
                }
                AgendaItem::Choice(choice) => {
                    asked.push((
                        AgendaTopic::Choice { item },
                        one_of(choice.title.clone(), choice.answers()),
                    ));
                }
                AgendaItem::Committee(committee) => match committee.vote {
                    CommitteeVote::UpToSeats => {
                        asked.push((AgendaTopic::Committee { item }, up_to_seats(committee)));
                    }
                    CommitteeVote::Each => {
                        let labels = committee.labels().into_iter().enumerate();
                        asked.extend(labels.map(|(candidate, label)| {
                            let question = three_way(format!("{}：{label}", committee.title));
                            (AgendaTopic::Candidate { item, candidate }, question)
                        }));
                    }
                },
            }
        }
        asked
    }

    /// The questions without their topics, as used in the election's `questions` field.
    pub fn questions(&self) -> Vec<Question> {
        self.asked().into_iter().map(|(_, question)| question).collect()
    }
}

impl ChoiceItem {
    /// The answers on the ballot: the offers, 都不同意 and 弃权.
    pub fn answers(&self) -> Vec<String> {
        let names = self.offers.iter().map(|offer| offer.name.clone());
        names.chain(NONE_ABSTAIN.map(str::to_owned)).collect()
    }
}

impl CommitteeItem {
    /// The name of each candidate on the ballot, with the building if two have the same name.
    pub fn labels(&self) -> Vec<String> {
        let shared =
            |name: &str| self.candidates.iter().filter(|other| other.name == name).nth(1).is_some();
        let label = |Candidate { name, building, .. }: &Candidate| {
            if shared(name) { format!("{name}（{building}）") } else { name.clone() }
        };
        self.candidates.iter().map(label).collect()
    }
}

/// A vote must select at least one candidate or be explicitly blank. `max` is capped at the number
/// of candidates, as the ballot proof requires.
fn up_to_seats(item: &CommitteeItem) -> Question {
    let answers = item.labels();
    let max = u32::from(item.seats).min(u32::try_from(answers.len()).unwrap_or(u32::MAX));
    Question { answers, blank: Some(true), min: 1, max, question: item.title.clone() }
}

fn three_way(question: String) -> Question {
    one_of(question, FAVOUR_AGAINST_ABSTAIN.map(str::to_owned).to_vec())
}

const fn one_of(question: String, answers: Vec<String>) -> Question {
    Question { answers, blank: None, min: 1, max: 1, question }
}
