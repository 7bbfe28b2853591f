//! Ballots: the JSON that a voter's browser sends, how it is made and how it is checked.
//!
//! There are two ways to check a ballot. Its JSON holds only challenges and responses (compact
//! proofs), so [`check`] recomputes each commitment separately. If the client also sends [`hints`],
//! the equations of many ballots can be combined into one sum. Both methods use the same list of
//! claims, and a property test checks that they accept exactly the same ballots.
//!
//! A ciphertext whose alpha is the identity is rejected, here and therefore in the audit. It is a
//! well-formed encryption with randomness 0, so anyone can read it. The independent tool accepts
//! it, but no honest client produces one, and rejecting it protects a voter whose client is broken.

pub mod check;
mod claims;
pub mod hints;
pub mod make;
mod randomness;
mod scan;
#[cfg(test)]
mod tests;

use std::fmt;

use serde::{Deserialize, Serialize};
use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_crypto::group::{Encoding, NotAPoint};
use yepiao_crypto::hash::Digest;
use yepiao_crypto::proof::Proof;

use super::json::{self, JsonFault};
use super::parameters::Election;

/// A signed ballot. The fields are in serialisation order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ballot {
    /// uuid of the election.
    pub election_uuid: String,
    /// The election's fingerprint φ.
    pub election_hash: String,
    /// The voter's public credential.
    pub credential: Encoding,
    /// One answer for each question.
    pub answers: Vec<Answer>,
    /// The voter's signature over all of the above.
    pub signature: Signature,
}

/// The encrypted answer to one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    /// Encryptions of 0 or 1: "blank" first where the question allows it, then one for each answer.
    pub choices: Vec<EncodedCiphertext>,
    /// For each choice, a proof that it encrypts 0 or 1.
    pub individual_proofs: Vec<Vec<Proof>>,
    /// Proves that the number of selected answers is within the allowed range.
    pub overall_proof: Vec<Proof>,
    /// Proves that a blank vote selects no answers. Present only if the question allows blank
    /// votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blank_proof: Option<Vec<Proof>>,
}

/// A ballot's signature.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Signature {
    /// SHA-256 of the ballot's JSON without the signature, in base64.
    pub hash: String,
    /// Schnorr signature of `sig|hash|` with the credential's key.
    pub proof: Proof,
}

/// A ballot without its signature. The "cast or check" audit rebuilds this byte for byte.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Unsigned<'a> {
    election_uuid: &'a str,
    election_hash: &'a str,
    credential: Encoding,
    answers: &'a [Answer],
}

impl Unsigned<'_> {
    /// The value of the signature's `hash` field.
    pub fn hash(&self) -> Result<String, JsonFault> {
        Ok(Digest::of(&json::to_canonical(self)?).to_base64())
    }
}

impl Ballot {
    /// Reads canonical bytes.
    pub fn parse(bytes: &[u8]) -> Result<Self, JsonFault> {
        scan::ballot(bytes).map_or_else(|| json::from_canonical(bytes), Ok)
    }

    /// The part that is signed.
    pub fn unsigned(&self) -> Unsigned<'_> {
        Unsigned {
            election_uuid: &self.election_uuid,
            election_hash: &self.election_hash,
            credential: self.credential,
            answers: &self.answers,
        }
    }

    /// Returns the digests of the unsigned and the signed ballot, given its canonical bytes. The
    /// signature is the last field, so the unsigned ballot is a prefix of the bytes plus a closing
    /// brace, and need not be serialised again.
    fn digests(&self, bytes: &[u8]) -> Result<[Digest; 2], JsonFault> {
        let signature = json::to_canonical(&self.signature)?.len();
        let tail = signature.saturating_add(r#","signature":}"#.len());
        let (unsigned, rest) =
            bytes.split_at_checked(bytes.len().saturating_sub(tail)).unwrap_or_default();
        Ok(Digest::of_two(unsigned, [b"}", rest]))
    }

    /// The text that the signature proof hashes before its commitment.
    fn signed_text(hash: &str) -> String {
        format!("sig|{hash}|")
    }
}

/// Returns a ballot's tracker (查票码), which is its SHA-256 in base64.
pub fn tracker(bytes: &[u8]) -> String {
    Digest::of(bytes).to_base64()
}

/// A part of a ballot that carries proofs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// The 0/1 proof of the choice with this index.
    Individual(usize),
    /// The proof that the number of answers is allowed.
    Overall,
    /// The proof that a blank vote selects no answers.
    Blank,
}

/// A claim's place in a ballot. `Display` writes the path in the JSON, e.g.
/// `answers[0].individual_proofs[3]`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Place {
    /// Index of the question.
    pub question: usize,
    /// Which claim.
    pub part: Part,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "answers[{}].", self.question)?;
        match self.part {
            Part::Individual(choice) => write!(f, "individual_proofs[{choice}]"),
            Part::Overall => f.write_str("overall_proof"),
            Part::Blank => f.write_str("blank_proof"),
        }
    }
}

/// Why a ballot is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BallotFault {
    /// Not the canonical JSON of a ballot.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// Made for another election.
    #[error("election_uuid: belongs to another election")]
    OtherUuid,
    /// Made for other questions or another key.
    #[error("election_hash: belongs to another election")]
    OtherFingerprint,
    /// The number of answers differs from the number of questions.
    #[error("answers: found {found}, expected {expected}")]
    AnswerCount {
        /// Answers in the ballot.
        found: usize,
        /// Questions in the election.
        expected: usize,
    },
    /// The number of ciphertexts differs from the number of options, including blank.
    #[error("answers[{question}].choices: found {found}, expected {expected}")]
    ChoiceCount {
        /// Index of the question.
        question: usize,
        /// Ciphertexts in the ballot.
        found: usize,
        /// Ciphertexts expected.
        expected: usize,
    },
    /// A proof is missing or superfluous, or has the wrong number of branches.
    #[error("answers[{question}]: wrong number of proofs or proof branches")]
    ProofCount {
        /// Index of the question.
        question: usize,
    },
    /// A ciphertext is not made of points of the group.
    #[error("answers[{question}].choices[{choice}]: {fault}")]
    Ciphertext {
        /// Index of the question.
        question: usize,
        /// Index of the ciphertext.
        choice: usize,
        /// The fault.
        fault: NotAPoint,
    },
    /// A ciphertext with randomness 0: everybody could read it.
    #[error(
        "answers[{question}].choices[{choice}].alpha: must not be the identity element, which would reveal the choice"
    )]
    NotHidden {
        /// Index of the question.
        question: usize,
        /// Index of the ciphertext.
        choice: usize,
    },
    /// A proof does not hold.
    #[error("{0}: the proof is invalid")]
    Proof(Place),
    /// The credential is not a point of the group.
    #[error("credential: {0}")]
    Credential(NotAPoint),
    /// The credential is the identity, whose secret key everybody knows.
    #[error("credential: must not be the identity element")]
    CredentialIdentity,
    /// The signature is over another ballot.
    #[error("signature.hash: does not match the hash of this ballot")]
    SignatureHash,
    /// The signature was not made with the credential's key.
    #[error("signature: does not match the credential")]
    Signature,
}

/// A ballot that passed [`check::check`], reduced to the data needed for counting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckedBallot {
    /// The voter's public credential. The caller checks that it is listed.
    pub credential: Encoding,
    /// SHA-256 of the bytes that were checked.
    pub digest: Digest,
    /// The ciphertexts for each question, starting with "blank" if it is allowed.
    pub choices: Vec<Vec<Ciphertext>>,
}

/// Runs the checks that need no curve arithmetic, in field order: the election's identifiers and
/// the number of answers, choices and proofs.
fn check_shape(election: &Election, ballot: &Ballot) -> Result<(), BallotFault> {
    let parameters = election.parameters();
    if ballot.election_uuid != parameters.uuid {
        return Err(BallotFault::OtherUuid);
    }
    if ballot.election_hash != election.phi() {
        return Err(BallotFault::OtherFingerprint);
    }

    let found = ballot.answers.len();
    let expected = parameters.questions.len();
    if found != expected {
        return Err(BallotFault::AnswerCount { found, expected });
    }

    for (question, (answer, asked)) in ballot.answers.iter().zip(&parameters.questions).enumerate()
    {
        let found = answer.choices.len();
        let expected = asked.ciphertexts();
        if found != expected {
            return Err(BallotFault::ChoiceCount { question, found, expected });
        }

        let individual = answer.individual_proofs.len() == expected
            && answer.individual_proofs.iter().all(|p| p.len() == 2);
        let overall = u64::try_from(answer.overall_proof.len()) == Ok(asked.overall_branches());
        let blank = answer.blank_proof.as_ref().map(Vec::len) == asked.allows_blank().then_some(2);
        if !(individual && overall && blank) {
            return Err(BallotFault::ProofCount { question });
        }
    }

    Ok(())
}
