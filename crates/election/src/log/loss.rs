//! Declares log entries that were permanently lost when the service was restored from an older
//! backup (protocol.md Part I, 6).
//!
//! The service has already signed a larger tree, which would look like tampering if left
//! unexplained. So it logs a `notice` whose digest covers that tree and the number of surviving
//! entries. The record's `losses.json` lists the values behind the digest.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::checkpoint::Checkpoint;
use super::receipt::Receipt;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::weight::Weight;

/// A summary of the record's receipts for lost ballots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct LostVotes {
    /// Number of receipts.
    pub receipts: usize,
    /// The weight of the affected voters who have no counted electronic or paper ballot.
    pub uncounted: Weight,
}

/// Entries that were signed and lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Loss {
    /// The leaf index of the `notice` that declares the loss.
    pub index: u64,
    /// The number of entries that survived from the signed tree.
    pub kept: u64,
    /// Root of the signed tree.
    pub root: Digest,
    /// The number of entries in the signed tree.
    pub size: u64,
}

impl Loss {
    /// The digest logged in the `notice`.
    pub fn digest(&self) -> Digest {
        let Self { index: _, kept, root, size } = self;
        Digest::of(format!("yepiao/loss/v1|{kept}|{size}|{root}").as_bytes())
    }

    /// Whether this loss explains why a receipt's entry is missing from the log.
    pub fn explains_receipt(&self, receipt: &Receipt) -> bool {
        (self.kept..self.size).contains(&receipt.leaf.index)
    }

    /// Whether this loss explains why a checkpoint does not match the log. If the checkpoint is
    /// smaller than the lost tree, only its size can be checked.
    pub fn explains_checkpoint(&self, checkpoint: &Checkpoint) -> bool {
        let within = self.kept < checkpoint.size && checkpoint.size < self.size;
        within || (checkpoint.size, checkpoint.root) == (self.size, self.root)
    }

    /// Whether at least one entry was lost, and the notice comes after all surviving entries.
    pub const fn is_possible(&self) -> bool {
        self.kept < self.size && self.kept <= self.index
    }

    /// Reads `losses.json`.
    pub fn parse_all(bytes: &[u8]) -> Result<Vec<Self>, JsonFault> {
        from_jcs(bytes)
    }

    /// The bytes of `losses.json`.
    pub fn to_bytes(losses: &[Self]) -> Result<Vec<u8>, JsonFault> {
        to_jcs(&losses)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::leaf::{Entry, Leaf};

    #[test]
    fn loss_encoding_and_digest_are_stable() {
        let loss = Loss { index: 12, kept: 10, root: Digest::of(b"root"), size: 15 };
        let text = format!(r#"[{{"index":12,"kept":10,"root":"{}","size":15}}]"#, loss.root);
        assert_eq!(Loss::to_bytes(&[loss]).unwrap(), text.as_bytes());
        assert_eq!(Loss::parse_all(text.as_bytes()).unwrap(), [loss]);
        assert_eq!(
            loss.digest(),
            Digest::of(format!("yepiao/loss/v1|10|15|{}", loss.root).as_bytes())
        );
        assert!(loss.is_possible());

        // The Rust and TypeScript tests share this vector.
        let vector: serde_json::Value =
            serde_json::from_str(include_str!("../../../../tests/vectors/losses-v1.json")).unwrap();
        let bytes = |name: &str| vector[name].as_str().unwrap().as_bytes().to_vec();
        let [same] = Loss::parse_all(&bytes("file")).unwrap()[..] else { panic!() };
        let notice = Leaf::parse(&bytes("notice")).unwrap();
        assert_eq!(
            (notice.index, notice.entry),
            (same.index, Entry::Notice { sha256: same.digest() })
        );
        assert!(
            !Loss { size: 10, ..loss }.is_possible() && !Loss { kept: 13, ..loss }.is_possible()
        );

        let explains =
            |size, root| loss.explains_checkpoint(&Checkpoint { origin: "o".into(), size, root });
        let other = Digest::of(b"another");
        assert!(explains(15, loss.root) && explains(11, other));
        assert!(!explains(15, other) && !explains(10, other) && !explains(16, loss.root));
    }
}
