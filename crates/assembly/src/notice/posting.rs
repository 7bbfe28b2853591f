//! The posting log: where and when a notice was displayed, with photos as proof.
//!
//! The log is append-only. A legal period starts when the notice is posted at the last required
//! location, so that every building's owners get the full period.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::nomination::review::Person;

/// An entry in the posting log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Posting {
    /// SHA-256 of the frozen notice.
    pub notice: Digest,
    /// Where, e.g. `3栋2单元公告栏`.
    pub place: String,
    /// The state of the notice there.
    pub seen: Seen,
    /// The time of the observation, in UTC milliseconds.
    pub at: i64,
    /// SHA-256 of the photo.
    pub photo: Digest,
    /// The person who recorded the entry.
    pub by: Person,
}

/// The state of a notice at a place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Seen {
    /// 已张贴: on display.
    Hangs,
    /// The notice fell off or was torn down.
    Gone,
    /// 已取下: taken down by the preparatory group.
    TakenDown,
}

impl Seen {
    /// All posting states.
    pub const ALL: [Self; 3] = [Self::Hangs, Self::Gone, Self::TakenDown];

    /// Its stable name, as in JSON.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Hangs => "hangs",
            Self::Gone => "gone",
            Self::TakenDown => "taken_down",
        }
    }

    /// Parses the stable name.
    pub fn of(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|seen| seen.word() == word)
    }
}

/// A notice's status across the required locations.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PostingSummary {
    /// Locations without a photo of the posted notice.
    pub missing: Vec<String>,
    /// When the last location got it, in UTC milliseconds. `None` while a location is missing.
    pub since: Option<i64>,
    /// Locations where the notice went missing or was removed before `until`, and was not reposted.
    pub interrupted: Vec<String>,
}

/// Summarises the postings of `notice` at `places` up to `until` (UTC milliseconds).
pub fn hung(postings: &[Posting], notice: Digest, places: &[String], until: i64) -> PostingSummary {
    let mut summary = PostingSummary { missing: Vec::new(), since: None, interrupted: Vec::new() };
    let mut since = None;
    for place in places {
        let mut entries: Vec<&Posting> = postings
            .iter()
            .filter(|entry| entry.notice == notice && entry.place == *place && entry.at <= until)
            .collect();
        entries.sort_by_key(|entry| entry.at);

        match entries.iter().find(|entry| entry.seen == Seen::Hangs) {
            Some(first) => since = since.max(Some(first.at)),
            None => summary.missing.push(place.clone()),
        }
        if entries.last().is_some_and(|last| last.seen != Seen::Hangs) {
            summary.interrupted.push(place.clone());
        }
    }

    if summary.missing.is_empty() {
        summary.since = since;
    }
    summary
}
