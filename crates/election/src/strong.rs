//! A trustee's strong decryption proof over both tallies: `strong/<owner>.json` in a record.
//!
//! The proof itself is in [`yepiao_crypto::strong`]. This module builds its statement from the
//! tallies and shares. The proof is stored outside the archives so that any Belenios tool can still
//! read them.

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use yepiao_crypto::elgamal::Ciphertext;
use yepiao_crypto::group::{NotAPoint, Point, Scalar};
use yepiao_crypto::hash::Digest;
use yepiao_crypto::proof::Proof;
use yepiao_crypto::strong::Statement;
use zeroize::Zeroizing;

use super::json::{self, JsonFault};
use super::tally::PartialDecryption;

/// The file: `{"owner":…,"proof":{"challenge":…,"response":…}}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StrongProof {
    /// The trustee's one-based number in the full trustee list.
    pub owner: usize,
    /// One proof for both tallies.
    pub proof: Proof,
}

/// One archive's part of the statement.
#[derive(Clone, Copy)]
pub struct Side<'a> {
    /// Digest of the EncryptedTally event's JSON.
    pub event: Digest,
    /// The tally, recomputed by the prover or the verifier.
    pub tally: &'a [Vec<Ciphertext>],
    /// The trustee's partial decryption of the tally.
    pub share: &'a PartialDecryption,
}

/// The statement that a trustee proves: the election's φ, the trustee, and both tallies with the
/// factors.
#[derive(Clone, Copy)]
pub struct Decryption<'a> {
    /// The election's fingerprint φ.
    pub phi: &'a str,
    /// The trustee's number.
    pub owner: usize,
    /// The key X: a single trustee's public key, or a joint-key member's verification key.
    pub key: Point,
    /// `people.bel`.
    pub people: Side<'a>,
    /// `area.bel`, or `None` for the proof that a public record has.
    pub area: Option<Side<'a>>,
}

/// Why a strong proof is rejected or cannot be created.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StrongFault {
    /// Not the canonical JSON of a strong proof.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The proof is another trustee's.
    #[error("of trustee {0}")]
    Owner(usize),
    /// A share's factors do not match the ciphertexts one to one.
    #[error("{archive}: expected one factor for each ciphertext of the tally")]
    Shape {
        /// `people` or `area`.
        archive: &'static str,
    },
    /// A factor is not a point of the group.
    #[error("{archive}: decryption_factors[{question}][{answer}]: {fault}")]
    Factor {
        /// `people` or `area`.
        archive: &'static str,
        /// Index of the question.
        question: usize,
        /// Index of the answer.
        answer: usize,
        /// The fault.
        fault: NotAPoint,
    },
    /// The proof is invalid. Either a factor was not computed from the tally with the trustee's
    /// key, or the proof is for a different statement.
    #[error("the proof is invalid")]
    Proof,
}

impl Decryption<'_> {
    /// Creates the proof with the trustee's secret key x, which is the share S_j for a joint-key
    /// member.
    ///
    /// The proof is verified before it is returned: a wrong factor or a wrong key gives an error.
    pub fn prove<R: CryptoRng + ?Sized>(
        &self,
        x: &Scalar,
        rng: &mut R,
    ) -> Result<StrongProof, StrongFault> {
        let pairs = self.pairs()?;
        let statement = self.statement(&pairs);
        let proof = statement.prove(x, &Zeroizing::new(Scalar::random(rng)));
        if statement.verify(&proof) {
            Ok(StrongProof { owner: self.owner, proof })
        } else {
            Err(StrongFault::Proof)
        }
    }

    /// Checks the bytes of a proof's file.
    pub fn verify(&self, bytes: &[u8]) -> Result<(), StrongFault> {
        let StrongProof { owner, proof } = json::from_canonical(bytes)?;
        if owner != self.owner {
            return Err(StrongFault::Owner(owner));
        }
        if self.statement(&self.pairs()?).verify(&proof) { Ok(()) } else { Err(StrongFault::Proof) }
    }

    fn statement<'s>(&'s self, pairs: &'s [(Point, Point)]) -> Statement<'s> {
        let Self { phi, owner, key, people, area } = *self;
        Statement {
            phi,
            people: people.event,
            area: area.map(|area| area.event),
            owner,
            key,
            pairs,
        }
    }

    /// `(α_i, f_i)`, the people's tally first.
    fn pairs(&self) -> Result<Vec<(Point, Point)>, StrongFault> {
        let mut pairs = Vec::new();
        let area = self.area.map(|area| ("area", area));
        for (archive, side) in std::iter::once(("people", self.people)).chain(area) {
            let factors = &side.share.decryption_factors;
            if !factors.iter().map(Vec::len).eq(side.tally.iter().map(Vec::len)) {
                return Err(StrongFault::Shape { archive });
            }

            for (question, (ciphertexts, factors)) in side.tally.iter().zip(factors).enumerate() {
                for (answer, (ciphertext, factor)) in ciphertexts.iter().zip(factors).enumerate() {
                    let point = factor.decode().map_err(|fault| StrongFault::Factor {
                        archive,
                        question,
                        answer,
                        fault,
                    })?;
                    pairs.push((ciphertext.alpha, point));
                }
            }
        }
        Ok(pairs)
    }
}
