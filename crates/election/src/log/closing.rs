//! The closing statement: the trustees sign which two encrypted tallies they will decrypt
//! (protocol.md Part I, 7).
//!
//! `C = "yepiao/close/v1|" ‖ φ ‖ "|" ‖ size ‖ "|" ‖ root ‖ "|" ‖ hP ‖ "|" ‖ hA`: the tree whose
//! last leaf is the paper sheet, and for people and area the digest of each archive's event
//! EncryptedTally. `closing.json` is the canonical JSON (RFC 8785)
//! `{"signatures":[{"challenge","owner","response"}],"statement":C}`, signatures by ascending
//! owner.
//!
//! Decrypting a second tally that differs by one ballot or weight would reveal that ballot by
//! subtraction. So no trustee decrypts until a quorum has signed the same statement C. A quorum is
//! more than half of a joint key's members, so a second statement would require someone to sign
//! twice.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_crypto::hash::Digest;
use yepiao_crypto::proof::Proof;
use yepiao_crypto::signature;
use zeroize::Zeroizing;

use super::replay::LoggedSheet;
use crate::count::Count;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::trustees::{Group, Trustees};

const TAG: &str = "yepiao/close/v1";

/// Statement C. [`fmt::Display`] and [`FromStr`] use its canonical form.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    /// The election fingerprint φ.
    pub phi: String,
    /// The number of leaves up to and including the paper tally sheet.
    pub size: u64,
    /// The Merkle root of those leaves.
    pub root: Digest,
    /// hP, the SHA-256 of the `EncryptedTally` event in the people archive.
    pub people: Digest,
    /// hA, the SHA-256 of the `EncryptedTally` event in the area archive.
    pub area: Digest,
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { phi, size, root, people, area } = self;
        write!(f, "{TAG}|{phi}|{size}|{root}|{people}|{area}")
    }
}

impl FromStr for Statement {
    type Err = ClosingFault;

    fn from_str(text: &str) -> Result<Self, ClosingFault> {
        let parts: Vec<&str> = text.split('|').collect();
        let [TAG, phi, size, root, people, area] = parts[..] else {
            return Err(ClosingFault::Statement);
        };

        let digest = |text: &str| text.parse::<Digest>().map_err(|_| ClosingFault::Statement);
        let Count(size) = size.parse().map_err(|_| ClosingFault::Statement)?;
        let phi = phi.to_owned();
        Ok(Self { phi, size, root: digest(root)?, people: digest(people)?, area: digest(area)? })
    }
}

impl Statement {
    /// Builds the statement for a log that ends with `sheet`, given the digests of both archives'
    /// `EncryptedTally` events.
    pub fn new(phi: &str, sheet: &LoggedSheet, [people, area]: [Digest; 2]) -> Self {
        Self { phi: phi.to_owned(), size: sheet.size, root: sheet.root, people, area }
    }

    /// H(C): trustees compare it by telephone, and lock their key to it before signing.
    pub fn digest(&self) -> Digest {
        Digest::of(self.to_string().as_bytes())
    }

    /// The text that a trustee with the public key X signs: `yepiao/close-sig/v1|hex H(C)|X|`,
    /// followed by the commitment.
    fn signed_text(&self, key: &Encoding) -> String {
        format!("yepiao/close-sig/v1|{}|{key}|", self.digest())
    }

    /// Signs as trustee `owner` with the secret x (Single key, or a member's share of a joint key).
    /// The nonce w must be fresh and uniform. The caller must have locked the key to this statement
    /// before.
    pub fn sign(&self, owner: u32, x: &Scalar, w: &Zeroizing<Scalar>) -> ClosingSignature {
        let key = Point::generator_times(x).encode();
        let Proof { challenge, response } = signature::sign(x, &self.signed_text(&key), w);
        ClosingSignature { challenge, owner, response }
    }

    /// Checks that `signature` was made by the trustee that it names.
    pub fn verify(
        &self,
        trustees: &Trustees,
        signature: &ClosingSignature,
    ) -> Result<(), ClosingFault> {
        let owner = usize::try_from(signature.owner).unwrap_or(usize::MAX);
        let trustee = trustees.owner(owner).ok_or(ClosingFault::NoSuchTrustee { owner })?;
        let key = trustee.key.ok_or(ClosingFault::NoSuchTrustee { owner })?;

        let proof = Proof { challenge: signature.challenge, response: signature.response };
        let text = self.signed_text(&key.encode());
        if signature::verify(&key, &text, &proof) {
            Ok(())
        } else {
            Err(ClosingFault::Signature { owner })
        }
    }
}

/// One trustee's signature of C.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClosingSignature {
    /// The challenge c.
    pub challenge: Scalar,
    /// The trustee: 1-based position in the list of all verification keys.
    pub owner: u32,
    /// The response t.
    pub response: Scalar,
}

/// `closing.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Closing {
    /// The signatures, sorted by trustee number, with no duplicates.
    pub signatures: Vec<ClosingSignature>,
    /// The closing statement C.
    pub statement: String,
}

/// Why trustees may not decrypt.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ClosingFault {
    /// Not the canonical JSON of `closing.json`.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The statement is malformed.
    #[error("the statement is not of the form {TAG}|φ|size|root|people|area")]
    Statement,
    /// The statement refers to different tallies or a different log.
    #[error("the trustees signed a different statement")]
    OtherStatement,
    /// The signatures are not in strictly ascending order of owner.
    #[error("the signatures must be in ascending order of trustee number, without duplicates")]
    Order,
    /// The trustee does not exist or has no valid key.
    #[error("there is no trustee {owner}")]
    NoSuchTrustee {
        /// The number.
        owner: usize,
    },
    /// A signature is invalid.
    #[error("trustee {owner}: the signature of the statement is invalid")]
    Signature {
        /// The trustee's number.
        owner: usize,
    },
    /// A Single trustee did not sign.
    #[error("trustee {owner} has not signed")]
    Missing {
        /// The trustee's number.
        owner: usize,
    },
    /// Too few members of a joint key signed.
    #[error("joint key {item}: {found} members have signed, but {needed} are required")]
    TooFew {
        /// The item's position in the list of trustees, from 1.
        item: usize,
        /// Members who signed.
        found: usize,
        /// The threshold.
        needed: usize,
    },
    /// A joint key's threshold is not a majority, so two separate groups could sign different
    /// statements.
    #[error("joint key {item}: the threshold must be more than half of its members")]
    Threshold {
        /// The item's position in the list of trustees, from 1.
        item: usize,
    },
}

impl Closing {
    /// Combines a statement with its signatures, sorted by trustee number.
    pub fn new(statement: &Statement, mut signatures: Vec<ClosingSignature>) -> Self {
        signatures.sort_by_key(|signature| signature.owner);
        Self { signatures, statement: statement.to_string() }
    }

    /// Reads the bytes of `closing.json`.
    pub fn parse(bytes: &[u8]) -> Result<Self, ClosingFault> {
        Ok(from_jcs(bytes)?)
    }

    /// The bytes of `closing.json`.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// Checks that the trustees may decrypt the tallies in `expected`, and returns every fault.
    ///
    /// The verifier computes `expected` itself. All signatures must be valid, every Single trustee
    /// must have signed, and each joint key must reach its threshold, which must be a majority.
    pub fn faults(&self, trustees: &Trustees, expected: &Statement) -> Vec<ClosingFault> {
        match self.statement.parse::<Statement>() {
            Err(fault) => return vec![fault],
            Ok(statement) if statement != *expected => return vec![ClosingFault::OtherStatement],
            Ok(_) => {}
        }

        // Check this first to bound the work: without duplicates, there is at most one signature to
        // verify per trustee.
        if !self.signatures.is_sorted_by(|a, b| a.owner < b.owner) {
            return vec![ClosingFault::Order];
        }

        let verify = |signature| expected.verify(trustees, signature).err();
        let mut faults: Vec<ClosingFault> = self.signatures.iter().filter_map(verify).collect();

        let signed = |owner: usize| {
            self.signatures.iter().any(|signature| usize::try_from(signature.owner) == Ok(owner))
        };
        for (item, group) in (1..).zip(trustees.groups()) {
            match *group {
                Group::Single(owner) if signed(owner) => {}
                Group::Single(owner) => faults.push(ClosingFault::Missing { owner }),
                Group::Pedersen { first, size, threshold: needed } => {
                    if needed.saturating_mul(2) <= size {
                        faults.push(ClosingFault::Threshold { item });
                    }
                    let members = first..first.saturating_add(size);
                    let found = members.filter(|owner| signed(*owner)).count();
                    if found < needed {
                        faults.push(ClosingFault::TooFew { item, found, needed });
                    }
                }
            }
        }
        faults
    }
}
