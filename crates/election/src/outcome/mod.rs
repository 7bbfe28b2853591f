//! Decides from the totals who is elected and which matters are carried: 民法典 278 in exact
//! integers.
//!
//! Why apart from the tally: anyone can check the decrypted numbers, but a court reads the step
//! from numbers to "elected". Every threshold compares whole numbers, of people and of area;
//! fractions are never computed. Where the law leaves a decision to people, none is made here: a
//! tie is reported and not broken, disputed ballots are bounded and not judged. Where a rule has
//! two readings, both are computed and the rule set's is marked.
//!
//! "Carried" here is about numbers only. Whether notice was given or a signature is real cannot be
//! computed.

mod choice;
mod committee;
mod following;
mod majority;
mod material;
mod matter;
mod sentence;
mod turnout;

#[cfg(test)]
mod tests;

pub use choice::{Choice, ChoiceReading};
pub use committee::{
    Committee, CommitteeReading, CommitteeVerdict, CommitteeVotes, Tie, choose_up_to_is_unreachable,
};
pub use following::{
    followed_choice, followed_committee, followed_committee_without, followed_matter,
};
pub use majority::{Approval, Both, Majority, Standing, Subject, least_participation};
pub use material::{Disputed, material_to_candidate, material_to_choice, material_to_matter};
pub use matter::{Matter, MatterReading, MatterVerdict, MatterVotes};
pub use sentence::{
    candidate_sentence, choice_sentences, committee_sentence, matter_sentence,
    participation_sentence, reading_label, struck_sentence,
};
pub(crate) use sentence::{
    extent_sentence, matter_in_figures, nobody_sentence, participation_in_figures,
};
pub use turnout::{OutcomeFault, Readings, Turnout, few_paper_ballots_show_choices};

pub use super::language::Language;
