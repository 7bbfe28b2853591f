//! The contents of the paper tally sheet.

use serde::{Deserialize, Serialize};
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_crypto::hash::Digest;

use crate::json::JsonFault;
use crate::jws::{self, JwsFault, Purpose};
use crate::weight::Weight;

/// The payload of `paper.json`, a compact JWS signed with the opening's `paper` key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sheet {
    /// The election fingerprint φ.
    pub phi: String,
    /// The number of printed ballots in each state.
    pub serials: Serials,
    /// Who counted, and when. Absent only if no envelope came back: then there was nothing to
    /// count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counting: Option<Counting>,
    /// The totals for every question, in ballot order, even if they are zero.
    pub questions: Vec<QuestionTotals>,
}

/// The number of paper ballots in each state. Every ballot has a serial number, so none can be
/// added or lost unnoticed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Serials {
    /// Ballots printed (印制). Equals issued + unused.
    pub printed: u64,
    /// Ballots issued (发出). Equals returned + outstanding.
    pub issued: u64,
    /// Ballots never issued (未用).
    pub unused: u64,
    /// Ballots returned (收回). Equals valid + void + duplicate.
    pub returned: u64,
    /// Ballots issued but not returned (未收回).
    pub outstanding: u64,
    /// Accepted ballots (有效), each with a `paper` entry in the log. Individual answers may still be
    /// blank or invalid.
    pub valid: u64,
    /// Ballots that were returned but rejected (作废), for example because they were unsigned or
    /// late.
    pub void: u64,
    /// Ballots from owners who had already voted (重复). Their envelopes stay sealed.
    pub duplicate: u64,
}

/// Who counted the papers and when.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Counting {
    /// The two tellers, who each submitted the totals.
    pub tellers: [Teller; 2],
    /// SHA-256 of the scan of the sheet that they signed by hand.
    pub scan: Digest,
}

/// A teller 计票人.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Teller {
    /// The teller's name as it was announced.
    pub name: String,
    /// When the totals were entered, Unix milliseconds UTC.
    pub entered: u64,
}

/// The paper totals for one question. Areas are in 0.01 m².
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionTotals {
    /// The votes for each answer, in ballot order.
    pub options: Vec<Weight>,
    /// Ballots with a valid answer, including abstentions.
    pub valid: Weight,
    /// Ballots that leave the question blank.
    pub blank: Weight,
    /// Ballots with a spoiled answer, such as too many candidates.
    pub invalid: Weight,
}

impl Sheet {
    /// Creates the sheet for a poll with no paper votes. `answers` gives each question's number of
    /// answers.
    pub fn empty(phi: &str, answers: impl IntoIterator<Item = usize>) -> Self {
        let question = |answers| QuestionTotals {
            options: vec![Weight::ZERO; answers],
            valid: Weight::ZERO,
            blank: Weight::ZERO,
            invalid: Weight::ZERO,
        };
        let questions = answers.into_iter().map(question).collect();
        Self { phi: phi.to_owned(), serials: Serials::default(), counting: None, questions }
    }

    /// The bytes of `paper.json`.
    pub fn sign(&self, key: &SigningKey) -> Result<Vec<u8>, JsonFault> {
        Ok(jws::sign(Purpose::Paper, key, self)?.into_bytes())
    }

    /// Reads the bytes of `paper.json`, signed by `key`. [`super::check`] checks its totals.
    pub fn open(bytes: &[u8], key: &VerifyingKey) -> Result<Self, JwsFault> {
        jws::open(Purpose::Paper, key, bytes)
    }
}
