//! The leaves of a log: every kind of entry and its JSON (protocol.md Part I, 5).
//!
//! A leaf is canonical JSON (RFC 8785): `index`, `nonce`, `time`, `type` and the fields of its
//! type, and no others. Its hash in the tree is [`super::tree::leaf_hash`] of these bytes. Until
//! the close only hashes are public. The nonce prevents finding a leaf by hashing guesses.

use std::fmt;

use rand_core::CryptoRng;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::tree::leaf_hash;
use crate::disclosure::Statement;
use crate::head_counts::InHeadCounts;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;

/// One leaf.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Leaf {
    /// The zero-based position in the log.
    pub index: u64,
    /// 16 random bytes.
    pub nonce: Nonce,
    /// When it was appended, Unix milliseconds UTC.
    pub time: u64,
    /// The entry.
    #[serde(flatten)]
    pub entry: Entry,
}

/// An entry. The names of the variants in lower case are the values of `type`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Entry {
    /// The voting begins.
    Open {
        /// SHA-256 of `opening.json`.
        opening: Digest,
        /// The election fingerprint φ.
        phi: String,
    },
    /// A ballot was accepted.
    Ballot {
        /// The voter's public credential.
        credential: Encoding,
        /// SHA-256 of its bytes.
        sha256: Digest,
    },
    /// A voter's envelope came back, and the paper ballot in it will count.
    Paper {
        /// The voter's public credential.
        credential: Encoding,
    },
    /// A ballot was voided.
    Void {
        /// The leaf index of the voided ballot. Its JSON name is `ballot`, because `index` is
        /// already taken.
        #[serde(rename = "ballot")]
        voided: u64,
        /// Why the ballot was voided.
        reason: String,
        /// Who decided it.
        authority: String,
    },
    /// The voting period was extended.
    Extend {
        /// The new end, Unix milliseconds UTC.
        until: u64,
    },
    /// The voting has ended.
    Close,
    /// What casts doubt on the result (protocol.md Part I, 22).
    Facts {
        facts: Box<InHeadCounts<Statement>>,
        /// SHA-256 of the signed copy with areas.
        exact: Digest,
        /// SHA-256 of `turnout.json`, so that the trustees sign it too.
        turnout: Digest,
    },
    /// The paper ballots were counted.
    Sheet {
        /// SHA-256 of `paper.json`.
        sha256: Digest,
    },
    /// The poll entered another state.
    State {
        /// The new state.
        state: State,
        /// The reason, if this state requires one.
        #[serde(skip_serializing_if = "Option::is_none")]
        reason: Option<String>,
    },
    /// A notice was posted.
    Notice {
        /// SHA-256 of its bytes.
        sha256: Digest,
    },
    /// An objection was raised or answered.
    Objection {
        /// SHA-256 of its bytes.
        sha256: Digest,
    },
}

/// The states that a poll can enter after it opens.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// 截止: no ballot is accepted any more.
    Closed,
    /// 计票: the totals are known.
    Counted,
    /// 结果公示: the result is published, objections are possible.
    Published,
    /// 生效: the result has taken effect.
    Final,
    /// 备案: the record has been filed with the authorities.
    Filed,
    /// 取消: the poll ends without a result.
    Cancelled,
}

impl Leaf {
    /// Reads the bytes of a leaf.
    pub fn parse(bytes: &[u8]) -> Result<Self, JsonFault> {
        from_jcs(bytes)
    }

    /// The bytes of the leaf.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// The leaf's hash in the tree.
    pub fn hash(&self) -> Result<Digest, JsonFault> {
        Ok(leaf_hash(&self.to_bytes()?))
    }
}

/// 16 random bytes, written as 32 lower-case hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Nonce(pub [u8; 16]);

impl Nonce {
    /// Generates a random nonce.
    pub fn random<R: CryptoRng + ?Sized>(rng: &mut R) -> Self {
        let mut bytes = [0; 16];
        rng.fill_bytes(&mut bytes);
        Self(bytes)
    }
}

impl fmt::Debug for Nonce {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hex::encode(self.0))
    }
}

impl Serialize for Nonce {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&hex::encode(self.0))
    }
}

impl<'de> Deserialize<'de> for Nonce {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        let mut bytes = [0; 16];
        // Upper-case digits are rejected later, by the canonical JSON check.
        hex::decode_to_slice(text.as_bytes(), &mut bytes)
            .map_err(|_| de::Error::custom("not 32 hexadecimal digits"))?;
        Ok(Self(bytes))
    }
}
