//! The posting log: where and when a notice hung, with photos as proof.
//!
//! Entries are only added. A legal period begins when the notice hangs at the last of the required
//! places, so that owners of every building have the whole time.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::nomination::review::Person;

/// One entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Posting {
    /// SHA-256 of the frozen notice.
    pub notice: Digest,
    /// Where, e.g. `3栋2单元公告栏`.
    pub place: String,
    /// The state of the notice there.
    pub seen: Seen,
    /// When, UTC milliseconds.
    pub at: i64,
    /// SHA-256 of the photo.
    pub photo: Digest,
    /// By whom.
    pub by: Person,
}

/// The state of a notice at a place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Seen {
    /// 已张贴: it hangs.
    Hangs,
    /// 已脱落、被撕: it was gone.
    Gone,
    /// 已取下: taken down by the preparatory group.
    TakenDown,
}

impl Seen {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Hangs, Self::Gone, Self::TakenDown];

    /// Its stable name, as in JSON.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Hangs => "hangs",
            Self::Gone => "gone",
            Self::TakenDown => "taken_down",
        }
    }

    /// By its name.
    pub fn of(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|seen| seen.word() == word)
    }
}

/// How a notice hung at the required places.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PostingSummary {
    /// Places without a photo of it hanging.
    pub missing: Vec<String>,
    /// Since when it hangs everywhere, UTC milliseconds; `None` while a place is missing.
    pub since: Option<i64>,
    /// Places where it was found gone or was taken down before `until`, and not seen hanging
    /// afterwards.
    pub interrupted: Vec<String>,
}

/// Summarises how `notice` hung at `places` up to `until` (UTC milliseconds).
pub fn hung(postings: &[Posting], notice: Digest, places: &[String], until: i64) -> PostingSummary {
    let mut hung = PostingSummary { missing: Vec::new(), since: None, interrupted: Vec::new() };
    let mut since = None;
    for place in places {
        let mut here: Vec<&Posting> = postings
            .iter()
            .filter(|entry| entry.notice == notice && entry.place == *place && entry.at <= until)
            .collect();
        here.sort_by_key(|entry| entry.at);
        match here.iter().find(|entry| entry.seen == Seen::Hangs) {
            Some(first) => since = since.max(Some(first.at)),
            None => hung.missing.push(place.clone()),
        }
        if here.last().is_some_and(|last| last.seen != Seen::Hangs) {
            hung.interrupted.push(place.clone());
        }
    }
    if hung.missing.is_empty() {
        hung.since = since;
    }
    hung
}
