//! Counts the voters whose choice can be deduced from the published totals (protocol.md Part I,
//! 16).
//!
//! A record reveals each voter's area and channel, and the number and total area of the voters who
//! gave each answer. If only a few groups of voters add up to a total, some voters will be in all
//! of those groups or in none. Totals are analysed one at a time, and expensive ones are only
//! estimated. The count is therefore a lower bound, and must be reported as "at least", never as
//! "nobody".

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

/// With roughly this many voters or more, a channel's totals rarely reveal a choice.
pub const SAFE_VOTERS: u64 = 200;

/// The maximum number of steps for one pass over a channel's subset-sum table. Both verifiers use
/// the same budget so that their counts agree.
const BUDGET: u64 = 1 << 23;

/// Whether a channel or community has too few voters for its totals to hide their choices.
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

/// Returns the totals that no subset of these areas can add up to. Totals that are too expensive to
/// rule out are assumed to be possible.
#[cfg(any(feature = "service", test))]
pub fn find_impossible(areas: &[u64], totals: &[Weight]) -> Vec<Weight> {
    Voters::new(areas).find_impossible(totals, BUDGET)
}

/// Counts the paper voters who can be identified from the difference between two counts.
///
/// If a recount moves a few ballots to another answer, the difference is a total of just those
/// ballots. Ballots that moved in opposite directions are not analysed.
pub fn count_exposed_by_recount(
    areas: &[u64],
    before: &[QuestionTotals],
    after: &[QuestionTotals],
) -> u64 {
    fn list_totals(question: &QuestionTotals) -> impl Iterator<Item = Weight> {
        question.options.iter().copied().chain([question.blank, question.invalid])
    }

    let pairs = before.iter().flat_map(list_totals).zip(after.iter().flat_map(list_totals));
    let differences: Vec<Weight> = pairs
        .flat_map(|(old, new)| [old.less(new), new.less(old)])
        .filter(|moved| moved.people > 0 && moved.area > 0)
        .collect();
    if differences.is_empty() {
        return 0;
    }

    let voters = Voters::new(areas);
    let found = voters.find_memberships(&differences, BUDGET);
    let is_exposed = |class: usize| {
        found.values().any(|classes| classes.get(class) == Some(&Membership::Inside))
    };
    let classes = voters.class_sizes().enumerate();
    classes.filter(|(class, _)| is_exposed(*class)).map(|(_, size)| size).sum()
}

/// The totals of one question in one channel.
#[derive(Debug, Clone)]
struct Answers {
    /// True if voters mark any number of candidates, so that not marking one is also a choice.
    /// False if they give exactly one answer.
    is_multi_select: bool,
    options: Vec<Weight>,
    /// Blank and invalid ballots.
    empty: [Weight; 2],
}

impl Answers {
    fn totals(&self) -> impl Iterator<Item = Weight> {
        self.options.iter().chain(&self.empty).copied()
    }

    /// Whether a voter's choice can be deduced from their membership in each total. It is not
    /// enough to rule out a blank vote, or just one of three answers.
    fn is_known(&self, membership: impl Fn(Weight) -> Membership) -> bool {
        let is_inside = self.totals().any(|total| membership(total) == Membership::Inside);
        let is_outside = |total: &Weight| membership(*total) == Membership::Outside;
        if self.is_multi_select {
            is_inside || self.options.iter().any(is_outside)
        } else {
            is_inside || self.totals().filter(|total| !is_outside(total)).count() == 1
        }
    }
}

/// The published data for one separately tallied channel, either electronic or paper.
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
                    is_multi_select: question.allows_blank(),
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
            is_multi_select: question.allows_blank(),
            options: totals.options.clone(),
            empty: [totals.blank, totals.invalid],
        });
        Self { areas, questions: questions.collect() }
    }

    /// Counts the voters for whom at least one choice can be deduced from the totals.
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

/// A value for each of the two separately tallied channels, or `None` until that channel's totals
/// are known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub struct ByChannel<T> {
    /// Electronic ballots, including assisted ones.
    pub electronic: Option<T>,
    /// Paper ballots.
    pub paper: Option<T>,
}

impl<T> ByChannel<T> {
    /// Nothing is known.
    pub(crate) const UNKNOWN: Self = Self { electronic: None, paper: None };
}

impl ByChannel<ChannelTotals> {
    /// Runs [`ChannelTotals::count_exposed`] on both channels.
    pub fn count_exposed(&self) -> ByChannel<u64> {
        let count =
            |totals: &Option<ChannelTotals>| totals.as_ref().map(ChannelTotals::count_exposed);
        let (electronic, paper) = rayon::join(|| count(&self.electronic), || count(&self.paper));
        ByChannel { electronic, paper }
    }
}
