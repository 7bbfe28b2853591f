//! Structured metadata for a notice. It is stored separately because staff can reword any of the
//! text.

use serde::{Deserialize, Serialize};
use yepiao_assembly::notice::{Kind, Part};

use crate::voting::notices::resets::AnnouncedReset;
use crate::voting::notices::{DroppedPlace, Notice, Poll};

/// A notice's metadata. Notices from earlier releases have none of these fields.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct NoticeMeaning {
    is_delivery: Option<bool>,
    /// The numbers of seats and alternates when a call for candidates was drafted.
    pub(super) places: Option<CommitteePlaces>,
    /// The numbers that a call for candidates stated when it was frozen.
    pub(super) frozen_places: Option<CommitteePlaces>,
    /// Whether a result notice is printed with the participation list.
    #[serde(default)]
    pub(super) lists_participants: bool,
    /// The lines of the disclosure that were added to the draft.
    #[serde(default)]
    pub(super) disclosure: Vec<String>,
    /// The password resets that a correction announces.
    #[serde(default)]
    pub(super) resets: Vec<AnnouncedReset>,
    #[serde(default)]
    pub(super) dropped_places: Vec<DroppedPlace>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct CommitteePlaces {
    pub(super) seats: u16,
    pub(super) alternates: u16,
}

impl CommitteePlaces {
    /// The election's current numbers, if this kind of notice promises them.
    pub(super) fn for_notice(poll: &Poll, kind: Kind) -> Option<Self> {
        let election = poll.election().filter(|_| kind == Kind::CallForCandidates);
        election.map(|item| Self { seats: item.seats, alternates: item.alternates })
    }
}

impl NoticeMeaning {
    pub(super) fn new(poll: &Poll, kind: Kind, is_delivery: bool) -> Self {
        let places = CommitteePlaces::for_notice(poll, kind);
        Self {
            is_delivery: Some(is_delivery),
            lists_participants: false,
            places,
            frozen_places: None,
            disclosure: Vec::new(),
            resets: Vec::new(),
            dropped_places: Vec::new(),
        }
    }
}

impl Notice {
    /// Whether posting this notice counts as delivering ballots to the flats that it lists (公告送达).
    /// A stored notice may not say so, in which case its title decides.
    pub fn is_delivery(&self) -> bool {
        self.meaning.is_delivery.unwrap_or_else(|| self.part_text(Part::Title).contains("送达公告"))
    }
}
