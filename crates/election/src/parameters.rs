//! Parses the election's questions and public key, and prepares them for checking ballots.
//!
//! The fingerprint φ is the digest of the exact bytes; every ballot and every decryption names it.
//! It covers the questions and the key, but not trustees, credentials or weights: the archive's
//! Setup event binds those.

use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Encoding, NotAPoint, PublicBase};
use yepiao_crypto::hash::Digest;

use super::json::{self, JsonFault};

/// The contents of `election.json`. The fields are in serialisation order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Parameters {
    /// Always 1.
    pub version: u32,
    /// Free text.
    pub description: String,
    /// Free text.
    pub name: String,
    /// Always `Ed25519`.
    pub group: String,
    /// The election key y, which is the sum of the trustees' keys.
    pub public_key: Encoding,
    /// The items in order.
    pub questions: Vec<Question>,
    /// At least 14 characters of Base58; ours have 22.
    pub uuid: String,
    /// Free text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub administrator: Option<String>,
    /// Free text. Yepiao stores the digest of the opening statement here.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credential_authority: Option<String>,
    /// The language code and writing direction, such as `["zh","ltr"]`. The independent tool
    /// supports this only from version 3.3.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<(String, String)>,
}

/// One item: between `min` and `max` of the answers may be chosen, or none if `blank` allows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// Texts of the answers in order.
    pub answers: Vec<String>,
    /// Whether a blank vote is possible. Absent and `false` mean the same.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blank: Option<bool>,
    /// The minimum number of selections in a non-blank vote.
    pub min: u32,
    /// The maximum number of selections.
    pub max: u32,
    /// Text of the question.
    pub question: String,
}

impl Question {
    /// Whether a blank vote is possible.
    pub fn allows_blank(&self) -> bool {
        self.blank == Some(true)
    }

    /// The number of ciphertexts for this question: one per answer, plus a leading one if blank
    /// votes are allowed.
    pub fn ciphertexts(&self) -> usize {
        self.answers.len().saturating_add(usize::from(self.allows_blank()))
    }

    /// Branches of the overall proof: one for each allowed number of answers, and one for "blank".
    pub fn overall_branches(&self) -> u64 {
        let range = u64::from(self.max.saturating_sub(self.min)).saturating_add(1);
        range.saturating_add(u64::from(self.allows_blank()))
    }
}

/// The maximum number of ciphertexts plus overall-proof branches in one ballot, which is then about
/// 6 MB.
///
/// The format sets no limit, so a small file could otherwise demand gigabytes of memory by using
/// millions of empty answers or `"max":4294967295`.
pub const MAX_BALLOT: u64 = 1 << 14;

/// Why an election is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ParametersFault {
    /// Not the canonical JSON of an election with homomorphic questions.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// A version of the protocol that is not 1.
    #[error("version: {0} is not supported, only 1")]
    Version(u32),
    /// A group that is not Ed25519.
    #[error("group: `{0}` is not supported, only `Ed25519`")]
    Group(String),
    /// The uuid is not a Base58 string of at least 14 characters.
    #[error("uuid: expected at least 14 Base58 characters")]
    Uuid,
    /// The public key is not a point of the group.
    #[error("public_key: {0}")]
    PublicKey(#[from] NotAPoint),
    /// The public key is the identity: every ballot could be read by everybody.
    #[error("public_key: must not be the identity element")]
    PublicKeyIdentity,
    /// A ballot would exceed [`MAX_BALLOT`].
    #[error(
        "questions: the answers and allowed selection counts total {0}, but the limit is {MAX_BALLOT}"
    )]
    TooLarge(u64),
    /// A question's minimum number of selections exceeds its maximum.
    #[error("questions[{0}]: min is greater than max")]
    MinAboveMax(usize),
}

/// An election prepared for checking ballots.
pub struct Election {
    parameters: Parameters,
    fingerprint: Digest,
    phi: String,
    public_key: PublicBase,
}

impl Election {
    /// Reads the exact bytes of an `election.json`.
    pub fn parse(bytes: &[u8]) -> Result<Self, ParametersFault> {
        let parameters: Parameters = json::from_canonical(bytes)?;
        if parameters.version != 1 {
            return Err(ParametersFault::Version(parameters.version));
        }
        if parameters.group != "Ed25519" {
            return Err(ParametersFault::Group(json::shown(&parameters.group)));
        }
        if !is_uuid(&parameters.uuid) {
            return Err(ParametersFault::Uuid);
        }

        let public_key = parameters.public_key.decode()?;
        if public_key.is_identity() {
            return Err(ParametersFault::PublicKeyIdentity);
        }

        if let Some(index) = parameters.questions.iter().position(|q| q.min > q.max) {
            return Err(ParametersFault::MinAboveMax(index));
        }

        let size = measure_ballot(&parameters.questions);
        if size > MAX_BALLOT {
            return Err(ParametersFault::TooLarge(size));
        }

        let fingerprint = Digest::of(bytes);
        let phi = fingerprint.to_base64();
        Ok(Self { parameters, fingerprint, phi, public_key: PublicBase::new(public_key) })
    }

    /// The election's JSON.
    pub const fn parameters(&self) -> &Parameters {
        &self.parameters
    }

    /// SHA-256 of the election's bytes.
    pub const fn fingerprint(&self) -> Digest {
        self.fingerprint
    }

    /// The fingerprint φ as it appears in ballots, in 43 base64 characters.
    pub fn phi(&self) -> &str {
        &self.phi
    }

    /// The election's public key y.
    pub const fn public_key(&self) -> &PublicBase {
        &self.public_key
    }
}

/// The characters of Base58: no 0, O, I, l.
pub(crate) const BASE58: &[u8; 58] = b"123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

/// Whether the text can be the uuid of an election.
pub(super) fn is_uuid(text: &str) -> bool {
    text.len() >= 14 && text.bytes().all(|byte| BASE58.contains(&byte))
}

/// The number of ciphertexts and overall proof branches in a ballot, which [`MAX_BALLOT`] limits.
pub(crate) fn measure_ballot(questions: &[Question]) -> u64 {
    let size = |q: &Question| {
        u64::try_from(q.ciphertexts()).unwrap_or(u64::MAX).saturating_add(q.overall_branches())
    };
    questions.iter().map(size).fold(0, u64::saturating_add)
}

#[cfg(test)]
mod tests {
    use super::*;

    const GOOD: &str = r#"{"version":1,"description":"d","name":"n","group":"Ed25519","public_key":"946b748c056f9370afd522808e279024658302eb5cc33d7abc2656d96b68d646","questions":[{"answers":["A","B"],"min":0,"max":1,"question":"Q1"},{"answers":["A","B"],"blank":true,"min":1,"max":1,"question":"Q2"}],"uuid":"o3JHbEwRLoXJh1","administrator":"adm","credential_authority":"ca"}"#;

    #[test]
    fn fingerprint_is_the_hash_of_the_exact_bytes() {
        let election = Election::parse(GOOD.as_bytes()).unwrap();
        assert_eq!(election.phi(), "f7xH7ezR5O2edi7Q9kiGM7D30DAKDRqKlwDbKVUqVb8");
        assert_eq!(election.parameters().questions[1].ciphertexts(), 3);
        assert_eq!(election.parameters().questions[1].overall_branches(), 2);
    }

    #[test]
    fn rejects_invalid_election_parameters() {
        for (from, to, message) in [
            (r#""version":1"#, r#""version":2"#, "version: 2 is not supported, only 1"),
            ("Ed25519", "BELENIOS-2048", "group: `BELENIOS-2048` is not supported, only `Ed25519`"),
            ("o3JHbEwRLoXJh1", "o3JHbEwRLoXJh", "uuid: expected at least 14 Base58 characters"),
            ("o3JHbEwRLoXJh1", "o3JHbEwRLoXJ0O", "uuid: expected at least 14 Base58 characters"),
            ("946b", "946c", ""),
            (r#""min":0,"max":1"#, r#""min":2,"max":1"#, "questions[0]: min is greater than max"),
            (
                r#""min":0"#,
                r#""min":-1"#,
                "questions[0].min: invalid value: integer `-1`, expected u32 at line 1 column 182",
            ),
            (r#""question":"Q1""#, r#""question":"Q1","extra":1"#, ""),
            (r#","uuid""#, r#", "uuid""#, ""),
            (
                r#""max":1"#,
                r#""max":4294967295"#,
                "questions: the answers and allowed selection counts total 4294967303, but the limit is 16384",
            ),
        ] {
            let fault =
                Election::parse(GOOD.replacen(from, to, 1).as_bytes()).err().unwrap().to_string();
            assert!(message.is_empty() || fault == message, "{fault}");
        }

        let identity = format!("{}1", "0".repeat(63));
        let text = GOOD
            .replace("946b748c056f9370afd522808e279024658302eb5cc33d7abc2656d96b68d646", &identity);
        assert_eq!(
            Election::parse(text.as_bytes()).err(),
            Some(ParametersFault::PublicKeyIdentity)
        );
    }
}
