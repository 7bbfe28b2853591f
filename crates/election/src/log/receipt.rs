//! Receipts: the service's signed promise to a voter (protocol.md Part I, 6).
//!
//! ```text
//! yepiao/receipt/v1
//! <origin>
//! <φ>
//! <index>
//! <hash of the leaf>
//! <tracker>
//! <time>
//! <the leaf's JSON>
//! ```
//!
//! This text is a [`Note`] signed with the opening's receipt key, whose name is the origin. The
//! service promises that every checkpoint with more than `index` entries has this leaf at this
//! index. A receipt shows that a ballot was accepted, but not its choices. The index, hash, tracker
//! and time are repeated outside the JSON for readability, and must match the leaf.

use yepiao_crypto::hash::Digest;

use super::checkpoint::Checkpoint;
use super::leaf::{Entry, Leaf};
use super::note::{Note, NoteFault, NoteKey, NoteSigner};
use super::tree::{ProofFault, leaf_hash, verify_inclusion};
use crate::json::JsonFault;

const FIRST_LINE: &str = "yepiao/receipt/v1";

/// A receipt: the promise that a log contains a leaf.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Receipt {
    /// The log's name, `<host>/<uuid>`.
    pub origin: String,
    /// The election fingerprint φ.
    pub phi: String,
    /// The leaf of the ballot.
    pub leaf: Leaf,
}

/// Why a receipt is refused, or proves that a log broke its promise.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReceiptFault {
    /// The note is malformed or its signature is invalid.
    #[error("{0}")]
    Note(#[from] NoteFault),
    /// The text does not have the eight-line receipt format.
    #[error("expected a receipt with eight lines")]
    Form,
    /// The last line is not a leaf.
    #[error("the entry: {0}")]
    Json(#[from] JsonFault),
    /// The leaf is not a ballot entry.
    #[error("the entry is not a ballot")]
    NotABallot,
    /// The index, hash, tracker or time does not match the leaf.
    #[error("line {line} does not match the entry")]
    Differs {
        /// The line, from 1.
        line: usize,
    },
    /// The receipt belongs to another log or election.
    #[error("belongs to another election")]
    OtherElection,
    /// The checkpoint is older than the leaf.
    #[error("the checkpoint covers only {size} entries, but this entry has index {index}")]
    TooEarly {
        /// The leaf index.
        index: u64,
        /// The number of entries that the checkpoint covers.
        size: u64,
    },
    /// The inclusion proof is invalid.
    #[error("{0}")]
    Proof(#[from] ProofFault),
    /// The log has a different leaf at this index, or none. The service signed both the receipt and
    /// the log, so this proves that it broke its promise.
    #[error("the log does not have this entry at index {index}")]
    Broken {
        /// The leaf index.
        index: u64,
    },
}

impl Receipt {
    /// Formats the text to be signed.
    fn text(&self) -> Result<String, ReceiptFault> {
        let Entry::Ballot { sha256, .. } = &self.leaf.entry else {
            return Err(ReceiptFault::NotABallot);
        };

        let Self { origin, phi, leaf } = self;
        let bytes = leaf.to_bytes()?;
        let json = std::str::from_utf8(&bytes).map_err(|_| ReceiptFault::Form)?;
        let hash = leaf_hash(&bytes);
        let tracker = sha256.to_base64();
        Ok(format!(
            "{FIRST_LINE}\n{origin}\n{phi}\n{}\n{hash}\n{tracker}\n{}\n{json}\n",
            leaf.index, leaf.time
        ))
    }

    /// The receipt signed by the service.
    pub fn sign(&self, service: &NoteSigner) -> Result<Note, ReceiptFault> {
        let mut note = Note::new(self.text()?)?;
        note.sign(service, 0);
        Ok(note)
    }

    /// Parses a receipt and checks that `key` signed it. Its origin must match the key's name, and
    /// its election fingerprint must match `phi`.
    pub fn open(note: &Note, key: &NoteKey, phi: &str) -> Result<Self, ReceiptFault> {
        note.verify_by(key)?;

        let lines: Vec<&str> = note.text().split('\n').collect();
        let [FIRST_LINE, origin, own_phi, _, _, _, _, json, ""] = lines[..] else {
            return Err(ReceiptFault::Form);
        };
        if origin != key.name() || own_phi != phi {
            return Err(ReceiptFault::OtherElection);
        }

        let leaf = Leaf::parse(json.as_bytes())?;
        let receipt = Self { origin: origin.to_owned(), phi: phi.to_owned(), leaf };
        let expected = receipt.text()?;
        match (1..)
            .zip(lines.iter().zip(expected.split('\n')))
            .find(|(_, (found, expected))| *found != expected)
        {
            Some((line, _)) => Err(ReceiptFault::Differs { line }),
            None => Ok(receipt),
        }
    }

    /// Verifies the service's inclusion proof for this leaf against `checkpoint`.
    pub fn verify_in(&self, checkpoint: &Checkpoint, proof: &[Digest]) -> Result<(), ReceiptFault> {
        let Checkpoint { origin, size, root } = checkpoint;
        let index = self.leaf.index;
        if *origin != self.origin {
            return Err(ReceiptFault::OtherElection);
        }
        if *size <= index {
            return Err(ReceiptFault::TooEarly { index, size: *size });
        }
        Ok(verify_inclusion(self.leaf.hash()?, index, *size, proof, *root)?)
    }

    /// Checks that a whole log, given by its leaf hashes, contains the leaf.
    pub fn agrees_with(&self, leaf_hashes: &[Digest]) -> Result<(), ReceiptFault> {
        let index = self.leaf.index;
        let found = usize::try_from(index).ok().and_then(|index| leaf_hashes.get(index));
        if found == Some(&self.leaf.hash()?) { Ok(()) } else { Err(ReceiptFault::Broken { index }) }
    }
}
