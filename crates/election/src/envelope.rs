//! Notes on paper ballots that were cast by a proxy or guardian, completed with assistance, or
//! entered late. Late entries come from a box that was sealed on time, or from the form that
//! tellers use during a network outage.
//!
//! A note is canonical JSON. Its SHA-256 is logged as a `notice`, so the trustees' signatures on
//! the log cover it. The notes themselves are in the record's `envelopes.jsonl` (protocol.md Part
//! I, 19).

use std::ops::Range;

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::channels::line::{is_plain_name, minute};

/// A line of `envelopes.jsonl`, which describes how one paper ballot was submitted.
#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Note {
    /// The index of the `paper` log entry.
    pub index: u64,
    /// Set if a proxy signed the envelope.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxy: Option<Representation>,
    /// Set if a guardian signed the envelope.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guardian: Option<Representation>,
    /// Set if the ballot was completed at home with assistance.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub help: Option<Help>,
    /// Set if the envelope was entered late.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub afterwards: Option<LaterEntry>,
    /// The ballot box that held the envelope. If set, `afterwards` records when the box was sealed
    /// and who confirmed it.
    #[serde(rename = "box", skip_serializing_if = "Option::is_none")]
    pub ballot_box: Option<String>,
}

impl Note {
    /// Returns the first fault in the note. `logged_at` is the time of its `paper` entry, and
    /// `items` is the number of agenda items.
    pub fn find_fault(
        &self,
        logged_at: u64,
        items: usize,
        voting: Range<u64>,
    ) -> Option<&'static str> {
        let methods = [self.proxy.is_some(), self.guardian.is_some(), self.help.is_some()]
            .into_iter()
            .filter(|is| *is)
            .count();
        let is_authorised = |agent: &Representation| {
            !agent.scans.is_empty()
                && agent.items.is_sorted_by(|one, next| one < next)
                && agent.items.last().is_some_and(|last| *last < items)
        };
        // A box may be sealed exactly at the deadline, since its contents arrived earlier.
        let voting =
            minute(voting.start)..voting.end.saturating_add(self.ballot_box.is_some().into());

        if methods > 1 || methods == 0 && self.afterwards.is_none() {
            Some("expected exactly one return method")
        } else if !self.proxy.iter().chain(&self.guardian).all(is_authorised) {
            Some("a vote through an agent needs a scan and agenda items from this poll")
        } else if self
            .help
            .as_ref()
            .is_some_and(|help| help.scans.is_empty() || !are_two_distinct_names(&help.witnesses))
        {
            Some("an assisted vote needs a scan and two witnesses")
        } else if self
            .ballot_box
            .as_ref()
            .is_some_and(|name| !is_plain_name(name) || self.afterwards.is_none())
        {
            Some("a ballot box needs a name and a sealing record")
        } else if self
            .afterwards
            .as_ref()
            .is_some_and(|entry| !are_two_distinct_names(&entry.tellers))
        {
            Some("not entered by two tellers")
        } else if self
            .afterwards
            .as_ref()
            .is_some_and(|entry| !voting.contains(&entry.received) || entry.received > logged_at)
        {
            Some("must be received during voting and before it is logged")
        } else {
            None
        }
    }
}

fn are_two_distinct_names(names: &[String]) -> bool {
    matches!(names, [one, other] if one != other) && names.iter().all(|name| is_plain_name(name))
}

/// Details of a vote cast on the voter's behalf.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Representation {
    /// A keyed digest of the agent's ID number: the same for one person within a poll, and
    /// meaningless outside it.
    pub agent: Digest,
    /// The items on which the agent may vote, by position from 0, ascending.
    pub items: Vec<usize>,
    /// SHA-256 of each scan of the authorisation.
    pub scans: Vec<Digest>,
}

/// Details of an assisted vote, in which the voter chose in front of two witnesses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Help {
    /// The witnesses' names.
    pub witnesses: Vec<String>,
    /// SHA-256 of each scan of their signed statement.
    pub scans: Vec<Digest>,
}

/// A late entry. Two tellers either entered the same row of their offline form or confirmed the
/// ballot box.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LaterEntry {
    /// When the envelope was received or its box was sealed, in Unix milliseconds.
    pub received: u64,
    /// The tellers' names.
    pub tellers: Vec<String>,
}

/// The number of envelopes with each kind of note.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct EnvelopeCounts {
    /// From proxies.
    pub proxy: usize,
    /// From guardians.
    pub guardian: usize,
    /// Filled in with help.
    pub help: usize,
    /// Entered afterwards.
    pub afterwards: usize,
}

impl EnvelopeCounts {
    /// Counts notes. `None` if there are none.
    pub fn of(notes: &[Note]) -> Option<Self> {
        let count = |has: fn(&&Note) -> bool| notes.iter().filter(has).count();
        (!notes.is_empty()).then(|| Self {
            proxy: count(|note| note.proxy.is_some()),
            guardian: count(|note| note.guardian.is_some()),
            help: count(|note| note.help.is_some()),
            afterwards: count(|note| note.afterwards.is_some()),
        })
    }
}
