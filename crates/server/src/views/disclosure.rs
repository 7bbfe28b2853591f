//! The disclosure that accompanies a result.

use yepiao_election::disclosure::{Disclosure, Level, Line};
use yepiao_flows::voting::results::disclosure::second_tally::SecondTally;

use crate::prelude::*;

/// What the current result did not count, which legal periods were shortened, and whether this
/// could change the outcome.
#[response]
pub struct ResultDisclosure {
    /// Whether there is no warning and no note. The first of the `lines` then says so.
    clean: bool,
    /// The highest level of any remark, including those that `lines` leaves out.
    level: RemarkLevel,
    /// Whether the outcome of any item is uncertain, or depends on how blank ballots are counted.
    could_change: bool,
    /// The zero-based positions of the items that voided, lost or disputed ballots could change.
    /// They stay listed after a ruling that the result stands.
    items_in_doubt: Vec<usize>,
    /// The sentences to show, each with its `level`. They leave out the rulings and the warnings
    /// about local law, which have their own fields.
    lines: Vec<ResultRemark>,
}

/// One remark about a result, in Chinese and English.
#[convert(from = Line)]
#[response]
struct ResultRemark {
    zh: String,
    en: String,
    level: RemarkLevel,
    /// Marks a fact to show beside the figures, not just in a full report.
    with_figures: bool,
}

/// A `warning` means that something went wrong and could change the outcome, that a legal period
/// was shortened, or that the result was corrected or annulled. A `note` is an irregularity that
/// cannot change the outcome. Everything else is a `fact`.
#[convert(from = Level)]
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RemarkLevel {
    Fact,
    Note,
    Warning,
}

/// A separate tally that adds silent owners to the majority (从多). It decides nothing and is not
/// signed. Always show it with its `explanation`.
#[response]
pub struct ResultSecondTally {
    /// The owners who were added. Each has a recorded delivery and returned no ballot.
    silent: SilentOwners,
    explanation: BilingualText,
    /// The figures of each item that is in force. Empty if nobody was added.
    lines: Vec<BilingualText>,
}

/// The owners who are added to the majority.
#[response]
struct SilentOwners {
    people: u64,
    /// Their area in 0.01 m². Only the full edition has it.
    area: Option<u64>,
}

impl From<SecondTally> for ResultSecondTally {
    fn from(SecondTally { silent_people, silent_area, explanation, lines }: SecondTally) -> Self {
        Self {
            silent: SilentOwners { people: silent_people, area: silent_area },
            explanation: explanation.into(),
            lines: lines.into_iter().map(BilingualText::from).collect(),
        }
    }
}

impl From<Disclosure> for ResultDisclosure {
    fn from(disclosure: Disclosure) -> Self {
        let items = || disclosure.items.iter().enumerate().filter(|(_, item)| !item.annulled);
        let has_uncertain_item = items().any(|(_, item)| {
            item.could_change || item.non_voters_could_change || item.depends_on_invalid
        });
        let contested_items = items().filter(|(_, item)| item.contested);

        Self {
            clean: disclosure.is_clean(),
            level: disclosure.level().into(),
            could_change: has_uncertain_item || disclosure.needs_ruling(),
            items_in_doubt: contested_items.map(|(position, _)| position).collect(),
            lines: disclosure
                .lines
                .into_iter()
                .filter(|line| !line.has_own_field)
                .map(ResultRemark::from)
                .collect(),
        }
    }
}
