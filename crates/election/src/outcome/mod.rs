//! Decides who is elected and which proposals pass, by applying article 278 of the Civil Code to
//! the totals.
//!
//! This is separate from the tally because it is the step that a court reviews. Every threshold is
//! an integer comparison of people and area, with no rounding. Decisions that the law leaves to
//! people are not made here: ties are reported but not broken, and only the possible effect of
//! disputed ballots is computed. Where a rule has two interpretations (readings), both are computed
//! and the rule set's is marked.
//!
//! A verdict reflects only the numbers. It says nothing about whether proper notice was given or
//! signatures are genuine.

mod choice;
mod committee;
mod following;
mod majority;
mod material;
mod matter;
mod sentence;
mod stable;
mod turnout;

#[cfg(test)]
mod tests;

pub use choice::{Choice, ChoiceReading};
pub use committee::{
    Committee, CommitteeReading, CommitteeVerdict, CommitteeVotes, Tie, choose_up_to_is_unreachable,
};
pub(crate) use committee::{Seating, Vacancies, compare as compare_ranks};
pub use following::{followed_choice, followed_committee, followed_matter};
pub use majority::{Approval, Both, Majority, Standing, Subject, least_participation};
pub(crate) use majority::{participates, participation as compare_with_quorum};
pub use material::Disputed;
pub use matter::{Matter, MatterReading, MatterVerdict, MatterVotes};
pub(crate) use sentence::{
    ChoiceWording, describe_people, describe_weight, matter_in_figures, nobody_sentence,
    participation_in_figures, scope_sentence,
};
pub use sentence::{
    candidate_sentence, choice_sentences, committee_sentence, matter_sentence,
    participation_sentence, reading_label, struck_sentence,
};
pub(crate) use stable::Uncertainty;
pub use turnout::{OutcomeFault, Readings, Turnout};

pub use super::language::Language;
