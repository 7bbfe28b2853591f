//! A named list as a tree: its opening, its lines, the receipt for a line, and the signed end. Times are in milliseconds.
//!
//! These types are apart from those that the service stores, so that a change there cannot change a hash.

use std::collections::BTreeMap;
use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};

use super::count::{Totals, Way};
use super::{WriteFault, parse_base64_digest, parse_json, parse_number, sign_text, split_lines};
use crate::crypto::hash::Digest;
use crate::election::jcs::to_jcs;
use crate::election::json::JsonFault;
use crate::election::log::note::{Note, NoteSigner};
use crate::election::log::tree;
use crate::election::outcome::Subject;
use crate::election::package::{Annex, Part};
use crate::election::roll::UnitAddress;
use crate::election::weight::Weight;

const RECEIPT_FORMAT: &str = "yepiao/list-receipt/v1";
const END_FORMAT: &str = "yepiao/list-end/v1";
/// The most leaves of a list.
const MAX_SIZE: i64 = 1_000_000;
/// Stands in the tree for a line that the service no longer has, so that no other line moves.
pub(super) const MISSING_LINE: Digest = Digest([0; 32]);

/// What a list is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Purpose {
    /// 意见调查: has totals, and decides nothing.
    Opinion,
    /// 草案意见: comments on the paragraphs of a draft.
    Comments,
    /// 联名: owners sign a demand.
    Petition,
    /// 记名表决: decides a matter by the majorities of 民法典 278.
    SignedVote,
}

/// Leaf 0. It has no free text, so that a text can be taken down and the tree stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Opening {
    pub(crate) list: String,
    pub(crate) purpose: Purpose,
    pub(crate) subject: Option<Subject>,
    pub(crate) extent: Vec<Part>,
    pub(crate) questions: Vec<QuestionShape>,
    pub(crate) opens_at: i64,
    pub(crate) closes_at: i64,
    /// The digest of the [`Wording`].
    pub(crate) text: Digest,
}

/// A question without its words.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct QuestionShape {
    /// How many there are.
    pub(crate) options: usize,
    pub(crate) allows_several: bool,
}

impl Opening {
    pub(crate) fn hash(&self) -> Result<Digest, JsonFault> {
        Ok(tree::leaf_hash(&to_jcs(self)?))
    }
}

/// The words of a list as it was published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Wording {
    pub(crate) title: String,
    pub(crate) text: String,
    pub(crate) questions: Vec<QuestionWording>,
    pub(crate) annexes: Vec<Annex>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct QuestionWording {
    pub(crate) text: String,
    pub(crate) options: Vec<String>,
}

impl Wording {
    pub(crate) fn digest(&self) -> Result<Digest, JsonFault> {
        Ok(Digest::of(&to_jcs(self)?))
    }
}

/// One line, with all that the count needs. Keys and `phone` are keyed digests.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct LineLeaf {
    pub(crate) number: i64,
    /// Keeps neighbours from testing a guess against the public hash.
    pub(crate) salt: String,
    pub(crate) voter: String,
    pub(crate) units: Vec<UnitAddress>,
    pub(crate) names: Vec<String>,
    pub(crate) holders: Vec<String>,
    pub(crate) area: u64,
    /// The positions of the chosen options, for each question.
    pub(crate) answers: Vec<Vec<usize>>,
    pub(crate) comment: Option<LineComment>,
    pub(crate) is_withdrawal: bool,
    pub(crate) way: Way,
    pub(crate) signed_at: i64,
    pub(crate) recorded_at: i64,
    pub(crate) entered_by: Option<String>,
    pub(crate) corrects: Option<i64>,
    pub(crate) sender: Option<LineSender>,
    /// The proxy's name.
    pub(crate) agent: Option<String>,
    pub(crate) scan: Option<Digest>,
    pub(crate) signature: Option<Digest>,
    pub(crate) petition: Option<LinePetition>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct LineComment {
    pub(crate) paragraph: Option<u32>,
    pub(crate) text: String,
}

/// The right holder who sent a line from a phone.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct LineSender {
    pub(crate) holder: String,
    pub(crate) name: String,
    pub(crate) phone: String,
    pub(crate) is_number_changed: bool,
}

/// What was typed for a line of a petition.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct LinePetition {
    pub(crate) unit: UnitAddress,
    pub(crate) name: String,
    pub(crate) is_from_changed_number: bool,
    pub(crate) is_entered_again: bool,
}

impl LineLeaf {
    pub(crate) fn hash(&self) -> Result<Digest, JsonFault> {
        Ok(tree::leaf_hash(&to_jcs(self)?))
    }
}

/// The hash of each line, by its number.
pub(crate) type LineHashes = BTreeMap<i64, Digest>;

/// The size and the root of a list's tree. `opening` is the hash of leaf 0.
pub(crate) fn build_tree(opening: Digest, hashes: &LineHashes) -> (i64, Digest) {
    let last = hashes.keys().next_back().map_or(0, |last| (*last).clamp(0, MAX_SIZE));
    let lines = (1..=last).map(|number| hashes.get(&number).copied().unwrap_or(MISSING_LINE));
    (last.saturating_add(1), tree::root(&[opening].into_iter().chain(lines).collect::<Vec<_>>()))
}

/// The receipt 回执 for a line. It shows no answer and no flat. [`fmt::Display`] writes its text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LineReceipt {
    pub(crate) list: String,
    /// The hash of leaf 0.
    pub(crate) opening: Digest,
    pub(crate) number: i64,
    pub(crate) hash: Digest,
    pub(crate) recorded_at: i64,
}

impl LineReceipt {
    pub(crate) fn sign(&self, signer: &NoteSigner) -> Result<Note, WriteFault> {
        sign_text(self.to_string(), signer)
    }

    /// Reads a note's text. It checks no signature.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let [RECEIPT_FORMAT, list, opening, number, hash, recorded_at] = split_lines(text)? else { return None };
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
        let (opening, hash) = (STANDARD.encode(opening.0), STANDARD.encode(hash.0));
        writeln!(f, "{RECEIPT_FORMAT}\n{list}\n{opening}\n{number}\n{hash}\n{recorded_at}")
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum EndState {
    Closed,
    Cancelled,
}

/// The service was restored at `at` from a backup that had a list's lines up to the number `kept`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Restore {
    pub(crate) at: i64,
    pub(crate) kept: i64,
}

/// The signed tally with which a list ends.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct End {
    pub(crate) list: String,
    /// The estate's name.
    pub(crate) estate: String,
    pub(crate) state: EndState,
    pub(crate) ended_at: i64,
    /// The hash of leaf 0.
    pub(crate) opening: Digest,
    pub(crate) size: i64,
    pub(crate) root: Digest,
    pub(crate) proved_from: i64,
    /// Lines up to this number were stored before `proved_from`.
    pub(crate) joined: i64,
    pub(crate) restores: Vec<Restore>,
    /// Like `voters` and `table`, `None` if and only if the list was cancelled.
    pub(crate) totals: Option<Totals>,
    /// The digest of the canonical JSON of the [`Voters`].
    pub(crate) voters: Option<Digest>,
    /// The digest of the table's CSV file.
    pub(crate) table: Option<Digest>,
}

impl End {
    pub(crate) fn sign(&self, signer: &NoteSigner) -> Result<Note, WriteFault> {
        sign_text(format!("{END_FORMAT}\n{}\n", String::from_utf8_lossy(&to_jcs(self)?)), signer)
    }

    /// Reads a note's text. It checks no signature.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let [END_FORMAT, json] = split_lines(text)? else { return None };
        let end: Self = parse_json(json.as_bytes())?;
        let has_figures = [end.totals.is_some(), end.voters.is_some(), end.table.is_some()];
        ((1..=MAX_SIZE).contains(&end.size) && has_figures == [end.state == EndState::Closed; 3]).then_some(end)
    }
}

/// The electorate by which a list was counted.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Voters {
    pub(crate) salt: String,
    pub(crate) voters: Vec<Voter>,
    /// Voters without a line who are not listed, because the reader may not learn the roll.
    pub(crate) others: Weight,
    pub(crate) has_roll: bool,
    /// The plain spelling of each name, here or in a line, that has another.
    pub(crate) spellings: BTreeMap<String, String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Voter {
    pub(crate) key: String,
    pub(crate) units: Vec<UnitAddress>,
    pub(crate) names: Vec<String>,
    pub(crate) holders: Vec<String>,
    pub(crate) area: u64,
}
