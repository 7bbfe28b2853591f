//! Counts the voters whose choice follows from the published totals (protocol.md Part I, 16).
//!
//! A record has the area of every voter of a channel, and for every answer the number and the area
//! of those who gave it. If only a few groups of voters fit a total, some voters are in all of
//! these groups, or in none. Totals are examined one at a time, and the costly ones only roughly,
//! so the count is a lower bound: say "at least", never "nobody".

mod groups;
mod sums;
#[cfg(test)]
mod tests;

use std::collections::HashMap;

use groups::{Membership, Voters};

use crate::paper::QuestionTotals;
use crate::parameters::Question;
use crate::tally::ElectionResult;
use crate::weight::Weight;

/// From about so many voters in a channel on, its totals seldom show a choice.
pub const SAFE_VOTERS: u64 = 200;

/// The steps that one pass over a channel's table of sums may take. Both verifiers have the same,
/// so that they count alike.
const BUDGET: u64 = 1 << 23;

/// Whether so many voters, in a channel or in a whole estate, are too few for their totals to hide
/// their choices.
pub fn is_small(voters: u64) -> bool {
    (1..SAFE_VOTERS).contains(&voters)
}

/// How many of the areas occur exactly once.
pub fn count_unique(areas: impl IntoIterator<Item = u64>) -> u64 {
    let mut is_unique: HashMap<u64, bool> = HashMap::new();
    for area in areas {
        is_unique.entry(area).and_modify(|unique| *unique = false).or_insert(true);
    }
    is_unique.into_values().map(u64::from).sum()
}

/// The totals that no group of voters with these areas has. One that is too costly to examine is
/// not among them.
#[cfg(any(feature = "service", test))]
pub fn find_impossible(areas: &[u64], totals: &[Weight]) -> Vec<Weight> {
    Voters::new(areas).find_impossible(totals, BUDGET)
}

/// The totals of one question in one channel.
#[derive(Debug, Clone)]
struct Answers {
    /// Whether the answers are candidates to mark, so that leaving one out is a choice too.
    /// Otherwise a voter gives one answer.
    are_marks: bool,
    options: Vec<Weight>,
    /// Blank and invalid ballots.
    empty: [Weight; 2],
}

impl Answers {
    fn totals(&self) -> impl Iterator<Item = Weight> {
        self.options.iter().chain(&self.empty).copied()
    }

    /// Whether a voter's choice is known, given the voter's membership in each total. Not being
    /// blank is no choice, nor is not giving one of three answers.
    fn is_known(&self, membership: impl Fn(Weight) -> Membership) -> bool {
        let is_inside = self.totals().any(|total| membership(total) == Membership::Inside);
        let is_outside = |total: &Weight| membership(*total) == Membership::Outside;
        if self.are_marks {
            is_inside || self.options.iter().any(is_outside)
        } else {
            is_inside || self.totals().filter(|total| !is_outside(total)).count() == 1
        }
    }
}

/// What is published of the votes that were added up together: the ballots, or the papers.
#[derive(Debug, Clone)]
pub struct ChannelTotals {
    areas: Vec<u64>,
    questions: Vec<Answers>,
}

impl ChannelTotals {
    /// The decrypted totals of the voters with these `areas`.
    pub fn from_ballots(
        areas: Vec<u64>,
        questions: &[Question],
        people: &ElectionResult,
        area: &ElectionResult,
    ) -> Self {
        let questions = questions.iter().zip(people.result.iter().zip(&area.result)).map(
            |(question, (people, area))| {
                let mut totals = people
                    .iter()
                    .zip(area)
                    .map(|(people, area)| Weight { people: people.0, area: area.0 });
                let blank = if question.allows_blank() {
                    totals.next().unwrap_or_default()
                } else {
                    Weight::ZERO
                };
                Answers {
                    are_marks: question.allows_blank(),
                    options: totals.collect(),
                    empty: [blank, Weight::ZERO],
                }
            },
        );
        Self { areas, questions: questions.collect() }
    }

    /// The tellers' totals of the voters with these `areas`.
    pub fn from_papers(areas: Vec<u64>, questions: &[Question], totals: &[QuestionTotals]) -> Self {
        let questions = questions.iter().zip(totals).map(|(question, totals)| Answers {
            are_marks: question.allows_blank(),
            options: totals.options.clone(),
            empty: [totals.blank, totals.invalid],
        });
        Self { areas, questions: questions.collect() }
    }

    /// For how many voters at least one choice follows from the totals.
    pub fn count_exposed(&self) -> u64 {
        self.count_exposed_within(BUDGET)
    }

    fn count_exposed_within(&self, budget: u64) -> u64 {
        let voters = Voters::new(&self.areas);
        let totals: Vec<Weight> = self.questions.iter().flat_map(Answers::totals).collect();
        let found = voters.find_memberships(&totals, budget);
        let is_exposed = |class: usize| {
            let membership = |total| {
                found
                    .get(&total)
                    .and_then(|classes| classes.get(class))
                    .copied()
                    .unwrap_or_default()
            };
            self.questions.iter().any(|question| question.is_known(membership))
        };
        voters
            .class_sizes()
            .enumerate()
            .filter(|(class, _)| is_exposed(*class))
            .map(|(_, size)| size)
            .sum()
    }
}

/// Something of each of the two channels that have totals of their own; `None` while these are not
/// known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub struct ByChannel<T> {
    /// Ballots, also those made with help.
    pub electronic: Option<T>,
    /// Papers.
    pub paper: Option<T>,
}

impl<T> ByChannel<T> {
    /// Nothing is known.
    pub(crate) const UNKNOWN: Self = Self { electronic: None, paper: None };
}

impl ByChannel<ChannelTotals> {
    /// [`ChannelTotals::count_exposed`] of both.
    pub fn count_exposed(&self) -> ByChannel<u64> {
        let count =
            |totals: &Option<ChannelTotals>| totals.as_ref().map(ChannelTotals::count_exposed);
        let (electronic, paper) = rayon::join(|| count(&self.electronic), || count(&self.paper));
        ByChannel { electronic, paper }
    }
}
