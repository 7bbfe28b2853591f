//! Checkpoints (C2SP tlog-checkpoint v1): the length of the log and the root of its tree, signed by
//! the log's key and by cosigners who watch it.
//!
//! ```text
//! <host>/<uuid>
//! 20852163
//! CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=
//! ```
//!
//! The log signs this text as a [`Note`], and cosigners add cosignature/v1 signatures. We are
//! stricter than the specification in two ways: extension lines are rejected because they cannot be
//! audited, and the name of the log's key must equal the origin.

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use yepiao_crypto::hash::Digest;

use super::note::{Note, NoteFault, NoteKey, NoteSignature, NoteSigner};
use super::tree;
use crate::count::Count;

/// The head of a log: its size and root. [`fmt::Display`] writes the three lines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Checkpoint {
    /// The log's name, `<host>/<uuid>`.
    pub origin: String,
    /// Number of leaves.
    pub size: u64,
    /// Root of the tree.
    pub root: Digest,
}

/// Why a checkpoint is refused, or proves that a log was changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CheckpointFault {
    /// The note is malformed or its signature is invalid.
    #[error("{0}")]
    Note(#[from] NoteFault),
    /// The text is not three lines: origin, size, root.
    #[error("expected a checkpoint with three lines: origin, size, root")]
    Form,
    /// The checkpoint belongs to another log.
    #[error("belongs to the log {0}")]
    Origin(String),
    /// The log is shorter than when the checkpoint was signed: entries were removed, or this is an
    /// earlier copy.
    #[error("the checkpoint covers {size} entries, but the log has only {length}")]
    Shortened {
        /// The number of entries that the checkpoint covers.
        size: u64,
        /// Entries in the log.
        length: u64,
    },
    /// The log's entries have changed since the checkpoint was signed. If the log's key signed both
    /// versions, the two checkpoints prove the fork.
    #[error("the first {size} entries of the log do not match the checkpoint")]
    Forked {
        /// The number of entries that the checkpoint covers.
        size: u64,
    },
}

impl fmt::Display for Checkpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}\n{}\n", self.origin, self.size, STANDARD.encode(self.root.0))
    }
}

impl Checkpoint {
    /// Reads the text.
    fn parse(text: &str) -> Result<Self, CheckpointFault> {
        let lines: Vec<&str> = text.split('\n').collect();
        let [origin, size, root, ""] = lines[..] else {
            return Err(CheckpointFault::Form);
        };

        // Plain decimal without leading zeros, below 2^63.
        let Count(size) = size.parse().map_err(|_| CheckpointFault::Form)?;
        let root = STANDARD.decode(root).ok().and_then(|bytes| bytes.try_into().ok()).map(Digest);
        match root {
            Some(root) if !origin.is_empty() => Ok(Self { origin: origin.to_owned(), size, root }),
            _ => Err(CheckpointFault::Form),
        }
    }

    /// Signs the checkpoint with the log's key, so that it can be published and cosigned.
    pub fn sign(&self, log: &NoteSigner) -> Result<Note, CheckpointFault> {
        if log.key().name() != self.origin {
            return Err(CheckpointFault::Origin(self.origin.clone()));
        }

        let mut note = Note::new(self.to_string())?;
        note.sign(log, 0);
        Ok(note)
    }

    /// Reads a checkpoint signed by the key `log`, and returns the cosigners who signed it as well.
    pub fn open<'a>(
        note: &Note,
        log: &NoteKey,
        cosigners: &'a [NoteKey],
    ) -> Result<(Self, Vec<NoteSignature<'a>>), CheckpointFault> {
        note.verify_by(log)?;
        let checkpoint = Self::parse(note.text())?;
        if checkpoint.origin != log.name() {
            return Err(CheckpointFault::Origin(checkpoint.origin));
        }
        Ok((checkpoint, note.verify(cosigners)?))
    }

    /// Checks that the checkpoint matches a prefix of these leaf hashes. If it does not, the log
    /// has been truncated or altered.
    pub fn agrees_with(&self, leaf_hashes: &[Digest]) -> Result<(), CheckpointFault> {
        let known = usize::try_from(self.size).ok().and_then(|size| leaf_hashes.get(..size));
        match known {
            Some(known) if tree::root(known) == self.root => Ok(()),
            Some(_) => Err(CheckpointFault::Forked { size: self.size }),
            None => {
                let length = u64::try_from(leaf_hashes.len()).unwrap_or(u64::MAX);
                Err(CheckpointFault::Shortened { size: self.size, length })
            }
        }
    }
}
