//! Manual changes to a term, which may need a second approver.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::day;
use crate::term::ownership::Holding;
use crate::term::{Event, Member, Term};

/// The number of days for which a proposal can be confirmed.
const PROPOSAL_DAYS: i64 = 30;

/// The two sides that can change a term. Each checks the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Side {
    /// A chair who is not a caretaker.
    Committee,
    /// A supervisor, or a caretaker whom a supervisor brought in.
    Street,
}

/// A term's dates and offices.
#[derive(Clone, Serialize, Deserialize)]
pub struct Settings {
    #[serde(with = "day")]
    pub starts_on: Date,
    #[serde(with = "day")]
    pub ends_on: Date,
    /// The member id of the committee director. `deputies` holds member ids too.
    pub director: Option<String>,
    pub deputies: Vec<String>,
}

/// A member's corrected name and flat.
#[derive(Clone, Serialize, Deserialize)]
pub struct Details {
    /// The member's id.
    pub member: String,
    pub name: String,
    pub holding: Option<Holding>,
    /// The account to link to the seat, if it is changing.
    pub account: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Change {
    /// A committee that replaces this one.
    NewTerm(Box<Term>),
    Settings(Settings),
    Details(Details),
    Event(Event),
    /// The winner of a by-election that was held elsewhere, and the event that seats them.
    NewMember(Box<Member>, Event),
    /// Undoes the event with this id.
    Undo(String),
    /// A no-op that lets a newly appointed supervisor confirm changes made without one.
    InForce,
}

impl Change {
    /// Whether both are about the same thing, so that the later one replaces the earlier.
    fn has_same_subject(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::NewTerm(_), Self::NewTerm(_))
            | (Self::Settings(_), Self::Settings(_))
            | (Self::InForce, Self::InForce) => true,
            (Self::Details(one), Self::Details(other)) => one.member == other.member,
            (Self::Event(one), Self::Event(other)) => one.member == other.member,
            (Self::NewMember(one, _), Self::NewMember(other, _)) => one.name == other.name,
            (Self::Undo(one), Self::Undo(other)) => one == other,
            _ => false,
        }
    }
}

/// A change awaiting a second approver.
#[derive(Clone, Serialize, Deserialize)]
pub struct Proposal {
    pub id: String,
    /// The proposer's account.
    pub by: String,
    #[serde(with = "day")]
    pub on: Date,
    pub waits_for: Side,
    pub change: Change,
}

impl Proposal {
    pub const fn is_in_force(&self) -> bool {
        matches!(self.change, Change::InForce)
    }

    /// The deadline for confirmation, or `None` if the change is already in force.
    pub fn last_day(&self) -> Option<Date> {
        (!self.is_in_force()).then(|| self.on.saturating_add(PROPOSAL_DAYS.days()))
    }

    fn is_open(&self, today: Date) -> bool {
        self.last_day().is_none_or(|last_day| today <= last_day)
    }
}

/// The person who last entered a term's dates. They may correct them the same day, even if their
/// mistake ended the term.
#[derive(Clone, Serialize, Deserialize)]
pub struct Typist {
    pub account: String,
    #[serde(with = "day")]
    pub on: Date,
    /// The latest end date that a correction may set without a second approver, or `None` if the
    /// term needed no approval. This stops corrections from bypassing approval.
    #[serde(with = "day::optional")]
    pub latest_end: Option<Date>,
}

impl Term {
    /// The proposals that can still be confirmed, oldest first.
    pub fn open_proposals(&self, today: Date) -> impl Iterator<Item = &Proposal> {
        self.proposals.iter().filter(move |proposal| proposal.is_open(today))
    }

    /// Stores a proposal, replacing its author's earlier one on the same subject and dropping
    /// expired ones. Each author is limited to twice the number of seats, which bounds the term's
    /// size.
    pub fn propose(&mut self, proposal: Proposal) {
        let is_replaced = |old: &Proposal| {
            old.change.has_same_subject(&proposal.change)
                && (old.by == proposal.by || old.is_in_force())
        };
        self.proposals.retain(|old| old.is_open(proposal.on) && !is_replaced(old));

        let is_by_author = |old: &Proposal| old.by == proposal.by;
        if self.proposals.iter().filter(|old| is_by_author(old)).count()
            >= usize::from(self.seats()).saturating_mul(2)
            && let Some(oldest) = self.proposals.iter().position(is_by_author)
        {
            self.proposals.remove(oldest);
        }

        self.proposals.push(proposal);
    }

    /// The record that lets this account correct the dates today.
    pub fn find_typist(&self, account: &str, today: Date) -> Option<&Typist> {
        self.typist.as_ref().filter(|typist| typist.account == account && typist.on == today)
    }
}
