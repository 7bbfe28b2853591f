//! The stored facts of a term. They name people only by their ids, so they contain nothing that has
//! to be erased.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::day;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum EventKind {
    Resigned,
    SoldFlat,
    /// Death, or loss of legal capacity.
    Incapacity,
    /// The owners recalled the member (罢免).
    Recalled,
    /// 递补: an alternate takes a vacant seat.
    SteppedIn,
    /// 补选: the assembly fills a vacant seat.
    Elected,
}

impl EventKind {
    pub const fn is_departure(self) -> bool {
        !matches!(self, Self::SteppedIn | Self::Elected)
    }
}

/// A change in membership.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    pub id: String,
    pub kind: EventKind,
    /// The member's id.
    pub member: String,
    #[serde(with = "day")]
    pub day: Date,
    /// The poll that decided it.
    pub poll: Option<String>,
    /// The id of its notice on the community's board.
    pub notice: Option<String>,
    /// Whether a change to the roll recorded it, and not a person.
    #[serde(default)]
    pub is_from_roll: bool,
}

impl Event {
    pub fn new(id: String, kind: EventKind, member: &str, day: Date) -> Self {
        let member = member.to_owned();
        Self { id, kind, member, day, poll: None, notice: None, is_from_roll: false }
    }

    pub fn is_recall(&self, poll: &str, member: &str) -> bool {
        self.kind == EventKind::Recalled
            && self.member == member
            && self.poll.as_deref() == Some(poll)
    }
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    /// The committee's first seats, or those that the by-election `poll` added (增补).
    SeatsAdded {
        poll: Option<String>,
        count: u16,
    },
    /// An election's winners and alternates, in order. Each is an alternate until seated, and ranks
    /// either before or after the earlier alternates.
    Listed {
        poll: Option<String>,
        members: Vec<String>,
        ranks_first: bool,
    },
    /// These people take their seats on the term's first day.
    Founded(Vec<String>),
    Changed(Event),
    /// Vacant seats are reserved for the candidates who tied in this poll.
    Tied {
        poll: String,
        seats: u16,
    },
    /// The tied seats become vacant. `notice` announced that the tie was abandoned, if it was.
    TieEnded {
        poll: String,
        notice: Option<String>,
    },
    /// A by-election or a re-vote is annulled, so its members and alternates leave.
    Annulled {
        poll: String,
        #[serde(with = "day")]
        day: Date,
    },
    /// The recalled member returns, if a seat is vacant.
    RecallAnnulled {
        poll: String,
        member: String,
    },
    /// The election that began the term is annulled.
    TermAnnulled {
        #[serde(with = "day")]
        day: Date,
    },
}

impl Fact {
    /// The election from which the fact follows.
    pub(crate) fn election(&self) -> Option<&str> {
        match self {
            Self::SeatsAdded { poll, .. } | Self::Listed { poll, .. } => poll.as_deref(),
            Self::Changed(event) => event.poll.as_deref().filter(|_| !event.kind.is_departure()),
            Self::Tied { poll, .. } | Self::TieEnded { poll, .. } => Some(poll),
            _ => None,
        }
    }
}

/// A fact with the days between which it was on record.
#[derive(Clone, Serialize, Deserialize)]
pub struct Dated {
    pub fact: Fact,
    /// `None` if it holds from the start of the term.
    #[serde(with = "day::optional")]
    pub recorded_on: Option<Date>,
    #[serde(with = "day::optional")]
    pub withdrawn_on: Option<Date>,
}

impl Dated {
    pub(crate) const fn new(fact: Fact, recorded_on: Option<Date>) -> Self {
        Self { fact, recorded_on, withdrawn_on: None }
    }

    pub(crate) fn is_on_record(&self, day: Date) -> bool {
        self.recorded_on.is_none_or(|since| since <= day)
            && self.withdrawn_on.is_none_or(|until| day < until)
    }
}
