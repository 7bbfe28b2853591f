//! Warnings about items that are allowed but probably a mistake, to be shown before anything is
//! printed.

use super::AgendaItem;
use super::item::{CommitteeItem, CommitteeVote};
use crate::outcome::{Language, choose_up_to_is_unreachable};

/// A warning about an agenda item, identified by its zero-based index.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Warning {
    /// Votes are likely to be spread too thinly for candidates to reach a majority, as happened in
    /// a real election with 54 candidates for 8 seats. Owners should vote on each candidate
    /// instead.
    Unreachable {
        /// The item.
        item: usize,
        /// Candidates.
        candidates: usize,
        /// The maximum number of choices per ballot.
        seats: usize,
    },
    /// There are fewer candidates than seats, so some seats will stay empty.
    FewerThanSeats {
        /// The item.
        item: usize,
        /// Candidates.
        candidates: usize,
        /// Seats.
        seats: usize,
    },
    /// The election is uncontested (等额选举). Many local rules require more candidates than seats
    /// (差额选举).
    NoChoice {
        /// The item.
        item: usize,
    },
}

/// All warnings about items, in their order.
pub fn agenda_warnings(items: &[AgendaItem]) -> Vec<Warning> {
    let warning_for = |(item, content): (usize, &AgendaItem)| match content {
        AgendaItem::Committee(committee) => warning(item, committee),
        AgendaItem::Matter(_) | AgendaItem::Choice(_) => None,
    };
    items.iter().enumerate().filter_map(warning_for).collect()
}

fn warning(item: usize, committee: &CommitteeItem) -> Option<Warning> {
    let candidates = committee.candidates.len();
    let seats = usize::from(committee.seats);
    if candidates < seats {
        Some(Warning::FewerThanSeats { item, candidates, seats })
    } else if candidates == seats {
        Some(Warning::NoChoice { item })
    } else {
        let up_to = committee.vote == CommitteeVote::UpToSeats;
        let is_unreachable = up_to && choose_up_to_is_unreachable(candidates, seats);
        is_unreachable.then_some(Warning::Unreachable { item, candidates, seats })
    }
}

impl Warning {
    /// The stable code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Unreachable { .. } => "unreachable",
            Self::FewerThanSeats { .. } => "fewer_than_seats",
            Self::NoChoice { .. } => "no_choice",
        }
    }

    /// A user-facing explanation of the warning and what to do about it.
    pub fn words(self, language: Language) -> String {
        match (language, self) {
            (Language::Chinese, Self::Unreachable { candidates, seats, .. }) => {
                format!(
                    "候选人 {candidates} 人，每票最多选 {seats} 人，票会分散，可能没有人过半数。建议改为对每位候选人投同意、反对或弃权。"
                )
            }
            (Language::Chinese, Self::FewerThanSeats { candidates, seats, .. }) => {
                format!(
                    "候选人只有 {candidates} 人，应选 {seats} 人，会有缺额；选整个业委会的，不足最低人数就选不成。请再动员业主报名。"
                )
            }
            (Language::Chinese, Self::NoChoice { .. }) => {
                "候选人数与应选人数相同。当地若要求差额选举，请增加候选人。".to_owned()
            }
            (Language::English, Self::Unreachable { candidates, seats, .. }) => {
                format!(
                    "With {candidates} candidates and at most {seats} choices, it is possible \
                     that nobody gets more than half. Let owners vote on each candidate."
                )
            }
            (Language::English, Self::FewerThanSeats { candidates, seats, .. }) => {
                format!(
                    "There are only {candidates} candidates for {seats} seats. Some seats will \
                     stay empty, and a new committee cannot form below its minimum size. Find \
                     more candidates."
                )
            }
            (Language::English, Self::NoChoice { .. }) => {
                "There are only as many candidates as seats. If local rules require a contested \
                 election, find more candidates."
                    .to_owned()
            }
        }
    }
}
