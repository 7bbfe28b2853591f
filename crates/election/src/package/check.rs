//! Checks a package: by itself, under a rule set, and against an election and its opening.

use super::item::{Candidate, CommitteeItem, Scope};
use super::{Agenda, AgendaFault, AgendaItem, check_additions};
use crate::log::opening::Opening;
use crate::parameters::{MAX_BALLOT, Parameters, measure_ballot};
use crate::rules::RuleSet;
use crate::text::{TextFault, check_line, check_text};

/// The maximum number of items in a poll. Voters see one question per screen.
const MAX_ITEMS: usize = 50;
/// The maximum number of candidates in an election.
const MAX_CANDIDATES: usize = 500;
/// The maximum length of a title, in characters.
pub(super) const TITLE: usize = 200;
/// The maximum length of a name, in characters.
pub(super) const NAME: usize = 60;
/// The maximum length of a candidate's statement, in characters.
const STATEMENT: usize = 5_000;
/// The maximum length of an item's full text, in characters.
const TEXT: usize = 200_000;

/// The reason that a value is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PackageProblem {
    /// A version that this program cannot read.
    #[error("version {0} is not supported")]
    Version(u32),
    /// Too many bytes.
    #[error("more than {0} bytes")]
    TooLong(usize),
    /// A text is empty, too long or not printable.
    #[error("{0}")]
    Text(#[from] TextFault),
    /// A list is empty or too long.
    #[error("found {count} entries, expected 1 to {most}")]
    Count {
        /// The actual number of entries.
        count: usize,
        /// The maximum allowed.
        most: usize,
    },
    /// Two items with the same title: their totals could be mistaken for one another.
    #[error("duplicate of entry {0}")]
    SameAs(usize),
    /// A committee election was declared as an ordinary proposal.
    #[error("a proposal cannot be a committee election")]
    CommitteeAsMatter,
    /// No seats.
    #[error("no seats")]
    NoSeats,
    /// More ciphertexts and proofs than a ballot may have.
    #[error("a ballot of this size cannot be cast")]
    BallotTooLarge,
    /// The package refers to a different rule set.
    #[error("does not match the digest of the rule set")]
    OtherRules,
    /// The rule set does not allow this number of seats.
    #[error("{0} seats are not allowed: odd, and within the rule set's bounds (指导规则 31)")]
    Seats(u16),
    /// The community is too large to have so few seats.
    #[error("{seats} seats are allowed for up to {most} households, but the roll has {households}")]
    NotSmall {
        /// The requested number of seats.
        seats: u16,
        /// Households of the roll.
        households: usize,
        /// The maximum number of households for so few seats.
        most: u16,
    },
    /// More alternates than the rule set allows.
    #[error("found {given} alternates, but the rule set allows {most}")]
    Alternates {
        /// The requested number of alternates.
        given: u16,
        /// The maximum allowed.
        most: usize,
    },
    /// The voting method differs from the rule set's.
    #[error("the rule set requires a different voting method")]
    OtherVote,
    /// A ballot question differs from the announced one.
    #[error("question {0} of the election does not match the announcement")]
    Question(usize),
    /// The value contradicts the election or the opening.
    #[error("does not match the {0}")]
    Differs(&'static str),
}

/// Whether a package is still being written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    /// A draft, which may still be missing items, candidates and offers.
    Draft,
    /// A complete package, ready to be announced.
    Whole,
}

/// Checks the package on its own.
fn alone(package: &Agenda, stage: Stage) -> Result<(), AgendaFault> {
    check_additions::version(package)?;
    line("community", &package.community, NAME)?;
    line("title", &package.title, TITLE)?;
    text("text", &package.text, TEXT)?;

    if stage == Stage::Whole || !package.items.is_empty() {
        count("items", package.items.len(), MAX_ITEMS)?;
    }
    for (index, item) in package.items.iter().enumerate() {
        let at = |field: &str| format!("items[{index}].{field}");
        line(&at("title"), item.title(), TITLE)?;
        text(&at("text"), item.text(), TEXT)?;
        if let Some(first) =
            package.items.iter().take(index).position(|other| other.title() == item.title())
        {
            return Err(AgendaFault::at(at("title"), PackageProblem::SameAs(first)));
        }

        match item {
            AgendaItem::Committee(item) => committee(index, item, stage)?,
            AgendaItem::Matter(item) => check_additions::matter(index, item)?,
            AgendaItem::Choice(item) => check_additions::choice(index, item, stage)?,
        }
    }
    check_additions::poll(package)?;

    if measure_ballot(&package.questions()) > MAX_BALLOT {
        return Err(AgendaFault::at("items", PackageProblem::BallotTooLarge));
    }
    Ok(())
}

fn committee(index: usize, item: &CommitteeItem, stage: Stage) -> Result<(), AgendaFault> {
    let at = |field: &str| format!("items[{index}].{field}");
    if item.seats == 0 {
        return Err(AgendaFault::at(at("seats"), PackageProblem::NoSeats));
    }
    if stage == Stage::Whole || !item.candidates.is_empty() {
        count(&at("candidates"), item.candidates.len(), MAX_CANDIDATES)?;
    }

    for (number, candidate) in item.candidates.iter().enumerate() {
        let at = |field: &str| format!("items[{index}].candidates[{number}].{field}");
        let Candidate {
            name,
            building,
            age_band,
            political_status,
            occupation,
            resume,
            plans,
            photo: _,
        } = candidate;
        line(&at("name"), name, NAME)?;
        line(&at("building"), building, NAME)?;
        line(&at("age_band"), age_band, NAME)?;
        for (field, value) in [("political_status", political_status), ("occupation", occupation)] {
            value.iter().try_for_each(|value| line(&at(field), value, NAME))?;
        }
        text(&at("resume"), resume, STATEMENT)?;
        text(&at("plans"), plans, STATEMENT)?;
    }

    // Voters could not tell apart two candidates with the same name and building.
    distinct(item.labels().into_iter(), |number| at(&format!("candidates[{number}].name")))
}

impl Agenda {
    /// Checks the package by itself.
    pub fn check(&self) -> Result<(), AgendaFault> {
        alone(self, Stage::Whole)
    }

    /// Checks a draft against the rule set, allowing for items, candidates and offers that have not
    /// been added yet.
    pub fn check_draft(&self, set: &RuleSet) -> Result<(), AgendaFault> {
        alone(self, Stage::Draft)?;
        self.check_rules(set)
    }

    /// Checks the package against its rule set.
    pub fn check_rules(&self, set: &RuleSet) -> Result<(), AgendaFault> {
        if self.rules != set.digest() {
            return Err(AgendaFault::at("rules", PackageProblem::OtherRules));
        }

        let seats = set.rules().seats.value;
        let rules = set.rules();
        for (index, item) in self.elections() {
            let at = |field: &str| format!("items[{index}].{field}");
            let odd = item.seats.rem_euclid(2) == 1;
            let allowed = match item.scope {
                // `check_households` uses the roll to check whether the community is small enough.
                Scope::Whole => {
                    (seats.min..=seats.max).contains(&item.seats) && odd
                        || item.seats == seats.small_seats
                }
                Scope::Vacancies => item.seats <= seats.max,
            };
            if !allowed {
                return Err(AgendaFault::at(at("seats"), PackageProblem::Seats(item.seats)));
            }

            let most = rules.alternates.value.most(usize::from(item.seats));
            if usize::from(item.alternates) > most {
                return Err(AgendaFault::at(
                    at("alternates"),
                    PackageProblem::Alternates { given: item.alternates, most },
                ));
            }

            if item.vote != rules.candidate_vote.value {
                return Err(AgendaFault::at(at("vote"), PackageProblem::OtherVote));
            }
        }
        Ok(())
    }

    /// Rejects a seat count that the rule set allows only in smaller communities. Get `households`
    /// from [`crate::roll::MaskedRoll::households`].
    pub fn check_households(&self, set: &RuleSet, households: usize) -> Result<(), AgendaFault> {
        let seats = set.rules().seats.value;
        let most = seats.small_households;
        for (index, item) in self.elections() {
            let CommitteeItem { scope: Scope::Whole, seats: asked, .. } = *item else { continue };
            if asked < seats.min && households > usize::from(most) {
                let fault = PackageProblem::NotSmall { seats: asked, households, most };
                return Err(AgendaFault::at(format!("items[{index}].seats"), fault));
            }
        }
        Ok(())
    }

    /// Returns every contradiction between the package and the rule set, opening and election of
    /// its record. `Opening::faults` checks that the election names the opening.
    pub fn faults(
        &self,
        opening: &Opening,
        set: &RuleSet,
        election: &Parameters,
    ) -> Vec<AgendaFault> {
        let mut faults: Vec<AgendaFault> = self.check_rules(set).err().into_iter().collect();
        let digest = self.digest();
        let named = [
            (".", digest == Ok(opening.package), "opening"),
            ("rules", opening.rules == self.rules, "opening"),
            ("roll", opening.roll == self.roll, "opening"),
            ("title", election.name == self.title, "election"),
            ("text", election.description == self.text, "election"),
        ];
        let differs = |(path, same, other): (&str, bool, &'static str)| {
            (!same).then(|| AgendaFault::at(path, PackageProblem::Differs(other)))
        };
        faults.extend(named.into_iter().filter_map(differs));

        let asked = self.questions();
        let longest = asked.len().max(election.questions.len());
        if let Some(question) =
            (0..longest).find(|at| asked.get(*at) != election.questions.get(*at))
        {
            faults.push(AgendaFault::at("items", PackageProblem::Question(question)));
        }
        faults
    }
}

/// Rejects the first duplicate value. `path` returns the error path for an index.
pub(super) fn distinct<T: PartialEq>(
    values: impl Iterator<Item = T>,
    path: impl Fn(usize) -> String,
) -> Result<(), AgendaFault> {
    let mut earlier = Vec::new();
    for value in values {
        if let Some(first) = earlier.iter().position(|other| *other == value) {
            return Err(AgendaFault::at(path(earlier.len()), PackageProblem::SameAs(first)));
        }
        earlier.push(value);
    }
    Ok(())
}

pub(super) fn count(path: &str, count: usize, most: usize) -> Result<(), AgendaFault> {
    if (1..=most).contains(&count) {
        Ok(())
    } else {
        Err(AgendaFault::at(path, PackageProblem::Count { count, most }))
    }
}

pub(super) fn line(path: &str, value: &str, most: usize) -> Result<(), AgendaFault> {
    check_line(value, most).map_err(|fault| AgendaFault::at(path, PackageProblem::Text(fault)))
}

pub(super) fn text(path: &str, value: &str, most: usize) -> Result<(), AgendaFault> {
    check_text(value, most).map_err(|fault| AgendaFault::at(path, PackageProblem::Text(fault)))
}
