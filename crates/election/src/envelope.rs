//! Notes on envelopes that did not come the usual way: from a proxy or a guardian, filled in with
//! help, or entered afterwards, from a box that was sealed in time or from the form that tellers
//! keep while the network is down.
//!
//! A note is canonical JSON. The log has its SHA-256 as a `notice`, so the trustees sign it with
//! the log, and `envelopes.jsonl` of the record has the notes (protocol.md Part I, 19).

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

/// How the envelope of one `paper` leaf came.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EnvelopeNote {
    /// The `paper` leaf.
    pub index: u64,
    /// 委托: signed by a proxy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxy: Option<Representation>,
    /// 监护: signed by a guardian.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guardian: Option<Representation>,
    /// 帮扶: filled in at home with help.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub help: Option<Help>,
    /// 补录: entered afterwards.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub afterwards: Option<LaterEntry>,
}

/// A line of `envelopes.jsonl`: an [`EnvelopeNote`], which is closed, and the box.
#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[doc(hidden)]
pub struct Note {
    pub index: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxy: Option<Representation>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guardian: Option<Representation>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub help: Option<Help>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub afterwards: Option<LaterEntry>,
    /// 票箱: the box in which the envelope lay. `afterwards` then says when that was sealed, and
    /// who confirmed it.
    #[serde(rename = "box", skip_serializing_if = "Option::is_none")]
    pub ballot_box: Option<String>,
}

impl Note {
    /// The note as reports have it.
    pub(crate) fn without_box(self) -> EnvelopeNote {
        let Self { index, proxy, guardian, help, afterwards, .. } = self;
        EnvelopeNote { index, proxy, guardian, help, afterwards }
    }
}

/// Somebody voted in the voter's place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Representation {
    /// A keyed digest of the agent's ID number: the same for one person within a poll, and
    /// meaningless outside it.
    pub agent: Digest,
    /// The items on which the agent may vote, by position from 0, ascending.
    pub items: Vec<usize>,
    /// SHA-256 of each scan of the authority.
    pub scans: Vec<Digest>,
}

/// The voter decided, and two people watched.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Help {
    /// Their names.
    pub witnesses: Vec<String>,
    /// SHA-256 of each scan of what they signed.
    pub scans: Vec<Digest>,
}

/// Two tellers entered the same line of their form, or confirmed the box.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LaterEntry {
    /// When the envelope came or its box was sealed, Unix milliseconds UTC.
    pub received: u64,
    /// Their names.
    pub tellers: Vec<String>,
}

/// How many envelopes came in each unusual way.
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
    pub fn of(notes: &[EnvelopeNote]) -> Option<Self> {
        let count = |has: fn(&&EnvelopeNote) -> bool| notes.iter().filter(has).count();
        (!notes.is_empty()).then(|| Self {
            proxy: count(|note| note.proxy.is_some()),
            guardian: count(|note| note.guardian.is_some()),
            help: count(|note| note.help.is_some()),
            afterwards: count(|note| note.afterwards.is_some()),
        })
    }
}
