//! Structured metadata for a notice. It is stored separately because staff can reword any of the
//! text.

use yepiao_assembly::notice::{Kind, Part};

use crate::voting::convening::notice_records::Notice;
use crate::voting::convening::prelude::*;

/// A notice's metadata. Notices from earlier releases have none of these fields.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct NoticeMeaning {
    is_delivery: Option<bool>,
    /// The numbers of seats and alternates when a call for candidates was drafted.
    pub(crate) places: Option<CommitteePlaces>,
    /// The numbers that a call for candidates stated when it was frozen.
    pub(crate) frozen_places: Option<CommitteePlaces>,
    /// Whether a result notice is printed with the participation list.
    #[serde(default)]
    pub(crate) lists_participants: bool,
    /// The lines of the disclosure that were added to the draft.
    #[serde(default)]
    pub(crate) disclosure: Vec<String>,
    /// The password resets that a correction announces.
    #[serde(default)]
    pub(crate) resets: Vec<AnnouncedReset>,
    #[serde(default)]
    pub(crate) dropped_places: Vec<DroppedPlace>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct CommitteePlaces {
    pub(crate) seats: u16,
    pub(crate) alternates: u16,
}

/// A place where a frozen notice no longer has to be posted.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct DroppedPlace {
    pub place: String,
    /// The chair's reason, which is public.
    pub reason: String,
    pub at: Timestamp,
}

/// A reset that a notice announces.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct AnnouncedReset {
    pub(crate) account: AccountId,
    pub(crate) name: String,
    /// The id of the reset's event.
    pub(crate) reset: String,
}

impl CommitteePlaces {
    /// The election's current numbers, if this kind of notice promises them.
    pub(crate) fn for_notice(poll: &Poll, kind: Kind) -> Option<Self> {
        let election = poll.election().filter(|_| kind == Kind::CallForCandidates);
        election.map(|item| Self { seats: item.seats, alternates: item.alternates })
    }
}

impl NoticeMeaning {
    pub(crate) fn new(poll: &Poll, kind: Kind, is_delivery: bool) -> Self {
        let places = CommitteePlaces::for_notice(poll, kind);
        Self { is_delivery: Some(is_delivery), places, ..Self::default() }
    }
}

impl Notice {
    pub fn dropped_places(&self) -> &[DroppedPlace] {
        &self.meaning.dropped_places
    }

    /// The places where the notice had to be posted at an earlier time.
    pub(super) fn list_places_at(&self, at: Timestamp) -> Vec<String> {
        let dropped_later = self.dropped_places().iter().filter(|dropped| dropped.at > at);
        self.places.iter().chain(dropped_later.map(|dropped| &dropped.place)).cloned().collect()
    }

    /// Whether posting this notice counts as delivering ballots to the flats that it lists (公告送达).
    /// A stored notice may not say so, in which case its title decides.
    pub fn is_delivery(&self) -> bool {
        self.meaning.is_delivery.unwrap_or_else(|| self.part_text(Part::Title).contains("送达公告"))
    }
}
