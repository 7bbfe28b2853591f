//! The board as a log: its leaves, and the checkpoint that the community's key signs.

use std::fmt;

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::{WriteError, parse_base64_digest, parse_number, sign_text, split_lines};
use crate::jcs::to_jcs;
use crate::json::JsonFault;
use crate::log::checkpoint::Checkpoint;
use crate::log::note::{Note, NoteSigner};
use crate::log::tree;

/// A leaf of the board. Times are in milliseconds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum BoardLeaf {
    /// The first leaf. The log covers the board from time `at` onwards, and entries numbered below
    /// `next` were posted earlier.
    Start {
        at: i64,
        next: i64,
    },
    Entry {
        number: i64,
        kind: String,
        posted_at: i64,
        digest: Digest,
    },
    /// The service was restored from a backup at `at`, and the next entry has the number `next`.
    Restore {
        at: i64,
        next: i64,
    },
}

impl BoardLeaf {
    pub fn hash(&self) -> Result<Digest, JsonFault> {
        Ok(tree::leaf_hash(&to_jcs(self)?))
    }

    pub(super) const fn time(&self) -> i64 {
        match *self {
            Self::Start { at, .. }
            | Self::Restore { at, .. }
            | Self::Entry { posted_at: at, .. } => at,
        }
    }

    pub const fn entry_number(&self) -> Option<i64> {
        match *self {
            Self::Entry { number, .. } => Some(number),
            Self::Start { .. } | Self::Restore { .. } => None,
        }
    }
}

/// The number of the newest entry among these leaves, or 0.
pub(super) fn find_last_number(leaves: &[BoardLeaf]) -> i64 {
    leaves.iter().rev().find_map(BoardLeaf::entry_number).unwrap_or(0)
}

/// The board's checkpoint (公告栏防改码). [`fmt::Display`] writes its text. It includes the latest number
/// and time, so that a verifier can tell a restore or an older file from a rewritten board.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BoardHead {
    pub tree: Checkpoint,
    /// The number of the newest entry, or 0.
    pub last_number: i64,
    /// The time of the last leaf.
    pub(crate) last_time: i64,
}

impl BoardHead {
    /// Computes the checkpoint for these leaves. `origin` is the name of the community's key.
    pub fn from_leaves(origin: &str, leaves: &[BoardLeaf]) -> Result<Self, WriteError> {
        let last_time = leaves.last().ok_or(WriteError::EmptyBoard)?.time();
        let hashes = leaves.iter().map(BoardLeaf::hash).collect::<Result<Vec<_>, _>>()?;
        let size = u64::try_from(leaves.len()).unwrap_or(u64::MAX);
        let tree = Checkpoint { origin: origin.to_owned(), size, root: tree::root(&hashes) };
        Ok(Self { tree, last_number: find_last_number(leaves), last_time })
    }

    /// Computes the checkpoint for the first `size` leaves, or returns `None` if there are not
    /// enough.
    pub(super) fn find_earlier(origin: &str, leaves: &[BoardLeaf], size: u64) -> Option<Self> {
        Self::from_leaves(origin, leaves.get(..usize::try_from(size).ok()?)?).ok()
    }

    pub fn sign(&self, signer: &NoteSigner) -> Result<Note, WriteError> {
        sign_text(self.to_string(), signer)
    }

    /// The digest that is timestamped.
    pub fn digest(&self) -> Digest {
        Digest::of(self.to_string().as_bytes())
    }

    /// Parses a note's text without verifying its signature.
    pub fn parse(text: &str) -> Option<Self> {
        let [origin, size, root, last] = split_lines(text)?;
        let size = u64::try_from(parse_number(size)?).ok().filter(|size| *size > 0)?;
        let (number, time) = last.strip_prefix("last ")?.split_once(' ')?;
        let tree = Checkpoint { origin: origin.to_owned(), size, root: parse_base64_digest(root)? };
        Some(Self { tree, last_number: parse_number(number)?, last_time: parse_number(time)? })
    }
}

impl fmt::Display for BoardHead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}last {} {}", self.tree, self.last_number, self.last_time)
    }
}
