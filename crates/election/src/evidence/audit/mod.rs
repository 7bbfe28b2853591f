//! Checks `evidence.zip` in the order of the specification, and stops at the first check that
//! fails.

mod board;
mod electorate;
mod files;
mod lines;
mod list;
mod omissions;
mod opening;
mod posted;
mod posted_figures;
mod table;
pub(super) mod times;
mod totals;

use std::collections::BTreeMap;
use std::io::{Read, Seek};

use files::Files;
pub use omissions::Omission;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use yepiao_crypto::hash::Digest;

use super::board::{BoardHead, BoardLeaf};
use super::count::Status;
use super::disclosure::Disclosure;
use super::file::{self, Form};
use super::list::{End, LineHashes, LineLeaf, Opening, Wording};
use super::recount::Conduct;
use crate::log::note::NoteKey;
use crate::record::container::Container;
use crate::stamp::Stamp;

/// The checks that an evidence file can fail, named as in the specification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Check {
    Container,
    FileUnknown,
    FileDoubled,
    FileMissing,
    FileChanged,
    Malformed,
    Signature,
    BoardRewritten,
    EntryDropped,
    EntryRewritten,
    OtherAttachment,
    OtherEnd,
    TextChanged,
    LineAdded,
    LineDropped,
    LineReordered,
    LineChanged,
    OtherElectorate,
    OtherTable,
    OtherTotals,
    OtherVerdict,
    OtherStamp,
    ImpossibleOpening,
    ImpossibleEnd,
    ImpossibleLine,
    ImpossibleElectorate,
    ImpossibleTime,
    TableContradicts,
    EntryContradicts,
    FalseRestore,
}

/// The first check that failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EvidenceError {
    pub check: Check,
    pub file: Option<String>,
    /// The number of the line or the entry.
    pub number: Option<i64>,
}

impl Check {
    fn in_file(self, file: &str) -> EvidenceError {
        EvidenceError { check: self, file: Some(file.to_owned()), number: None }
    }

    fn at_number(self, file: &str, number: i64) -> EvidenceError {
        EvidenceError { number: Some(number), ..self.in_file(file) }
    }

    fn require(self, holds: bool, file: &str) -> Result<(), EvidenceError> {
        if holds { Ok(()) } else { Err(self.in_file(file)) }
    }
}

/// The contents of a file that passed every check.
pub struct Evidence {
    pub form: Form,
    pub key: NoteKey,
    pub made_at: i64,
    pub board: Option<CheckedBoard>,
    pub list: Option<CheckedList>,
    /// Timestamps, keyed by file name.
    pub stamps: BTreeMap<String, Stamp>,
}

/// The board, and the entry that the file is about.
pub struct CheckedBoard {
    pub leaves: Vec<BoardLeaf>,
    pub proved_from: i64,
    pub number: i64,
    pub kind: String,
    pub posted_at: i64,
    pub digest: Digest,
    /// Whether the entry was posted before `proved_from`.
    pub is_joined: bool,
    /// The entry, or `None` if the file omits it. Nothing then ties a list's result to the board.
    pub entry: Option<Entry>,
    pub attachments: Vec<String>,
}

impl CheckedBoard {
    /// The times of the declared restores from backup.
    pub fn list_restores(&self) -> Vec<i64> {
        let restores = self.leaves.iter().filter(|leaf| matches!(leaf, BoardLeaf::Restore { .. }));
        restores.map(BoardLeaf::time).collect()
    }
}

/// The fields of an entry that the audit uses.
#[derive(Deserialize)]
pub struct Entry {
    community: String,
    number: i64,
    kind: String,
    names: Vec<Digest>,
    #[serde(default)]
    link: Value,
    #[serde(default)]
    accounts: Value,
    /// Whether the file has an attachment for each digest in `names`.
    #[serde(skip)]
    has_every_attachment: bool,
    pub title: String,
    pub text: String,
    pub signature: String,
    pub date: String,
}

pub struct CheckedList {
    pub opening: Opening,
    /// The published wording, or `None` if the file omits it, as it does after a take-down.
    pub wording: Option<Wording>,
    pub end: End,
    /// The digest of the signed tally.
    pub digest: Digest,
    pub hashes: LineHashes,
    /// The responses, sorted by number. Empty in the public version.
    pub lines: Vec<LineLeaf>,
    /// The status of each response by number, if there was a recount.
    pub statuses: Option<BTreeMap<i64, Status>>,
    /// How the responses were collected, if there was a recount.
    pub conduct: Option<Conduct>,
    /// False for a petition whose signers declared their own flats.
    pub has_roll: bool,
    /// The disclosure from the posted result, if its text is included. If the people or area
    /// changed, the text omits the number of roll versions, and `roll_versions` is 1.
    pub disclosure: Option<Disclosure>,
}

/// Checks a container that was opened with [`file::find_limit`].
pub fn audit<R: Read + Seek>(container: &Container<R>) -> Result<Evidence, EvidenceError> {
    let files = Files::open(container)?;
    let board =
        files.manifest.entry.map(|number| board::check_board(&files, number)).transpose()?;
    let list =
        files.has(file::END).then(|| list::check_list(&files, board.as_ref())).transpose()?;

    let mut stamps = BTreeMap::new();
    for name in files.names() {
        let digest = match (file::parse_stamped_size(name), &board) {
            (Some(size), Some(board)) => {
                BoardHead::find_earlier(files.key.name(), &board.leaves, size)
                    .map(|head| head.digest())
            }
            _ if name == file::END_STAMP => list.as_ref().map(|list| list.digest),
            _ => continue,
        };
        let reply = files.read(name)?;
        let stamp = digest.and_then(|digest| Stamp::open(&reply, digest).ok());
        stamps.insert(name.to_owned(), stamp.ok_or_else(|| Check::OtherStamp.in_file(name))?);
    }

    files.check_digests()?;
    times::check_packing_time(files.manifest.made_at, board.as_ref(), list.as_ref())?;
    Ok(Evidence {
        form: files.manifest.form,
        made_at: files.manifest.made_at,
        key: files.key,
        board,
        list,
        stamps,
    })
}
