//! Warnings about items that are allowed but probably a mistake, to be shown before anything is
//! printed.

use super::item::{CommitteeItem, CommitteeVote, Item};
use super::{Agenda, AgendaItem, Package};
use crate::outcome::{Language, choose_up_to_is_unreachable};

/// A warning about an item, which counts from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Warning {
    /// More than half of the votes is practically out of reach, with so many candidates and so few
    /// choices (a real 54-choose-8 failed): let owners vote 同意/反对/弃权 on each candidate
    /// instead.
    Unreachable {
        /// The item.
        item: usize,
        /// Candidates.
        candidates: usize,
        /// Choices at most.
        seats: usize,
    },
    /// Fewer candidates than seats: some stay empty whatever the owners say.
    FewerThanSeats {
        /// The item.
        item: usize,
        /// Candidates.
        candidates: usize,
        /// Seats.
        seats: usize,
    },
    /// As many candidates as seats: 等额选举. Many local rules ask for more candidates than seats
    /// 差额选举.
    NoChoice {
        /// The item.
        item: usize,
    },
}

impl Package {
    /// All warnings, in the order of the items.
    pub fn warnings(&self) -> Vec<Warning> {
        warnings(&self.items)
    }
}

impl Agenda {
    /// All warnings, in the order of the items.
    pub fn warnings(&self) -> Vec<Warning> {
        agenda_warnings(&self.items)
    }
}

/// All warnings about items, in their order.
pub fn warnings(items: &[Item]) -> Vec<Warning> {
    agenda_warnings(&items.iter().cloned().map(AgendaItem::from).collect::<Vec<_>>())
}

/// As [`warnings`], for items of either version.
pub fn agenda_warnings(items: &[AgendaItem]) -> Vec<Warning> {
    let of = |(item, content): (usize, &AgendaItem)| match content {
        AgendaItem::Committee(committee) => warning(item, committee),
        AgendaItem::Matter(_) | AgendaItem::Choice(_) => None,
    };
    items.iter().enumerate().filter_map(of).collect()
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
        (up_to && choose_up_to_is_unreachable(candidates, seats)).then_some(Warning::Unreachable {
            item,
            candidates,
            seats,
        })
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

    /// The message for people: what it means and what to do.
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
