//! The Merkle tree of a consultation (list), with its opening, responses (lines), receipts and
//! signed tally. Times are in milliseconds.
//!
//! These types are separate from those that the service stores, so that a storage change cannot
//! alter a hash.

use std::collections::BTreeMap;
use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::count::{Totals, Way};
use super::{WriteError, parse_base64_digest, parse_json, parse_number, sign_text, split_lines};
use crate::jcs::to_jcs;
use crate::json::JsonFault;
use crate::log::note::{Note, NoteSigner};
use crate::log::tree;
use crate::outcome::Subject;
use crate::package::{Annex, Part};
use crate::roll::UnitAddress;
use crate::weight::Weight;

const RECEIPT_FORMAT: &str = "yepiao/list-receipt/v1";
const END_FORMAT: &str = "yepiao/list-end/v1";
/// The maximum number of leaves in a list.
const MAX_SIZE: i64 = 1_000_000;
/// The placeholder for a line that the service no longer has, so that other lines keep their
/// positions in the tree.
pub(super) const MISSING_LINE: Digest = Digest([0; 32]);

/// The type of consultation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    /// A survey (意见调查), which has totals but makes no decision.
    Opinion,
    /// 草案意见: comments on the paragraphs of a draft.
    Comments,
    /// A petition (联名) that owners sign.
    Petition,
    /// A recorded vote (记名表决), decided by the majorities in article 278 of the Civil Code.
    SignedVote,
}

/// Leaf 0. It has no free text, so that taking a text down does not change the tree.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opening {
    pub list: String,
    pub purpose: Purpose,
    pub subject: Option<Subject>,
    #[serde(rename = "extent")]
    pub scope: Vec<Part>,
    pub questions: Vec<QuestionShape>,
    pub opens_at: i64,
    pub closes_at: i64,
    /// The digest of the [`Wording`].
    pub text: Digest,
}

/// A question's structure, without its text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuestionShape {
    /// The number of options.
    pub options: usize,
    pub allows_several: bool,
}

impl Opening {
    pub fn hash(&self) -> Result<Digest, JsonFault> {
        Ok(tree::leaf_hash(&to_jcs(self)?))
    }
}

/// The text of a consultation as it was published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wording {
    pub title: String,
    pub text: String,
    pub questions: Vec<QuestionWording>,
    pub annexes: Vec<Annex>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuestionWording {
    pub text: String,
    pub options: Vec<String>,
}

impl Wording {
    pub fn digest(&self) -> Result<Digest, JsonFault> {
        Ok(Digest::of(&to_jcs(self)?))
    }
}

/// One response, with everything needed to count it. Voter keys, holder keys and phone numbers are
/// stored as keyed digests.
#[derive(Clone, Serialize, Deserialize)]
pub struct LineLeaf {
    pub number: i64,
    /// Keeps neighbours from testing a guess against the public hash.
    pub salt: String,
    pub voter: String,
    pub units: Vec<UnitAddress>,
    pub names: Vec<String>,
    pub holders: Vec<String>,
    pub area: u64,
    /// The positions of the chosen options, for each question.
    pub answers: Vec<Vec<usize>>,
    pub comment: Option<LineComment>,
    pub is_withdrawal: bool,
    pub way: Way,
    pub signed_at: i64,
    pub recorded_at: i64,
    pub entered_by: Option<String>,
    pub corrects: Option<i64>,
    pub sender: Option<LineSender>,
    /// The proxy's name.
    pub agent: Option<String>,
    pub scan: Option<Digest>,
    pub signature: Option<Digest>,
    pub petition: Option<LinePetition>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct LineComment {
    pub paragraph: Option<u32>,
    pub text: String,
}

/// The right holder who responded by phone.
#[derive(Clone, Serialize, Deserialize)]
pub struct LineSender {
    pub holder: String,
    pub name: String,
    pub phone: String,
    pub is_number_changed: bool,
}

/// The details entered with a petition signature.
#[derive(Clone, Serialize, Deserialize)]
pub struct LinePetition {
    pub unit: UnitAddress,
    pub name: String,
    pub is_from_changed_number: bool,
    pub is_entered_again: bool,
}

impl LineLeaf {
    pub fn hash(&self) -> Result<Digest, JsonFault> {
        Ok(tree::leaf_hash(&to_jcs(self)?))
    }
}

/// Response hashes, keyed by response number.
pub type LineHashes = BTreeMap<i64, Digest>;

/// The size and the root of a list's tree. `opening` is the hash of leaf 0.
pub fn build_tree(opening: Digest, hashes: &LineHashes) -> (i64, Digest) {
    let last = hashes.keys().next_back().map_or(0, |last| (*last).clamp(0, MAX_SIZE));
    let lines = (1..=last).map(|number| hashes.get(&number).copied().unwrap_or(MISSING_LINE));
    (last.saturating_add(1), tree::root(&[opening].into_iter().chain(lines).collect::<Vec<_>>()))
}

/// The receipt (回执) for a response. It reveals neither the answer nor the flat. [`fmt::Display`]
/// writes its text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineReceipt {
    pub list: String,
    /// The hash of leaf 0.
    pub opening: Digest,
    pub number: i64,
    pub hash: Digest,
    pub recorded_at: i64,
}

impl LineReceipt {
    pub fn sign(&self, signer: &NoteSigner) -> Result<Note, WriteError> {
        sign_text(self.to_string(), signer)
    }

    /// Parses a note's text without verifying its signature.
    pub fn parse(text: &str) -> Option<Self> {
        let [RECEIPT_FORMAT, list, opening, number, hash, recorded_at] = split_lines(text)? else {
            return None;
        };
        Some(Self {
            list: list.to_owned(),
            opening: parse_base64_digest(opening)?,
            number: parse_number(number).filter(|number| *number > 0)?,
            hash: parse_base64_digest(hash)?,
            recorded_at: parse_number(recorded_at)?,
        })
    }
}

impl fmt::Display for LineReceipt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { list, opening, number, hash, recorded_at } = self;
        let opening = STANDARD.encode(opening.0);
        let hash = STANDARD.encode(hash.0);
        writeln!(f, "{RECEIPT_FORMAT}\n{list}\n{opening}\n{number}\n{hash}\n{recorded_at}")
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EndState {
    Closed,
    Cancelled,
}

/// A restore at time `at`, from a backup that contained the responses up to number `kept`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Restore {
    pub at: i64,
    pub kept: i64,
}

/// A consultation's final signed tally.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct End {
    pub list: String,
    /// The community's name.
    pub estate: String,
    pub state: EndState,
    pub ended_at: i64,
    /// The hash of leaf 0.
    pub opening: Digest,
    pub size: i64,
    pub root: Digest,
    pub proved_from: i64,
    /// Lines up to this number were stored before `proved_from`.
    pub joined: i64,
    pub restores: Vec<Restore>,
    /// Like `voters` and `table`, `None` if and only if the list was cancelled.
    pub totals: Option<Totals>,
    /// The digest of the canonical JSON of the [`Voters`].
    pub voters: Option<Digest>,
    /// The digest of the table's CSV file.
    pub table: Option<Digest>,
}

impl End {
    pub fn sign(&self, signer: &NoteSigner) -> Result<Note, WriteError> {
        sign_text(format!("{END_FORMAT}\n{}\n", String::from_utf8_lossy(&to_jcs(self)?)), signer)
    }

    /// Parses a note's text without verifying its signature.
    pub fn parse(text: &str) -> Option<Self> {
        let [END_FORMAT, json] = split_lines(text)? else { return None };
        let end: Self = parse_json(json.as_bytes())?;
        let has_figures = [end.totals.is_some(), end.voters.is_some(), end.table.is_some()];
        ((1..=MAX_SIZE).contains(&end.size) && has_figures == [end.state == EndState::Closed; 3])
            .then_some(end)
    }
}

/// The electorate used to count a consultation.
#[derive(Clone, Serialize, Deserialize)]
pub struct Voters {
    pub salt: String,
    pub voters: Vec<Voter>,
    /// The combined weight of non-respondents who are omitted because the reader may not see the
    /// roll.
    pub others: Weight,
    pub has_roll: bool,
    /// The normalised spelling of each name, here or in a line, where it differs from the original.
    pub spellings: BTreeMap<String, String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Voter {
    pub key: String,
    pub units: Vec<UnitAddress>,
    pub names: Vec<String>,
    pub holders: Vec<String>,
    pub area: u64,
}

impl Voter {
    /// Whether the units, names and area stored in the response still match this voter.
    pub(super) fn matches_line(&self, line: &LineLeaf) -> bool {
        self.units == line.units && self.names == line.names && self.area == line.area
    }
}
