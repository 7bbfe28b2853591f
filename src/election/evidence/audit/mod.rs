//! Checks `evidence.zip` in the order of the specification, and stops at the first check that fails.

mod board;
mod files;
mod list;

use std::collections::BTreeMap;
use std::io::{Read, Seek};

use serde::{Deserialize, Serialize};

use super::board::{BoardHead, BoardLeaf};
use super::count::Status;
use super::file::{self, Form};
use super::list::{End, LineHashes, LineLeaf, Opening, Wording};
use crate::crypto::hash::Digest;
use crate::election::log::note::NoteKey;
use crate::election::record::container::Container;
use crate::election::stamp::Stamp;
use files::Files;

/// What is wrong with a file. The names are those of the specification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Check {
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
}

/// The first check that failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct EvidenceFault {
    pub(crate) check: Check,
    pub(crate) file: Option<String>,
    /// The number of the line or the entry.
    pub(crate) number: Option<i64>,
}

impl Check {
    fn in_file(self, file: &str) -> EvidenceFault {
        EvidenceFault { check: self, file: Some(file.to_owned()), number: None }
    }

    fn at_number(self, file: &str, number: i64) -> EvidenceFault {
        EvidenceFault { number: Some(number), ..self.in_file(file) }
    }

    fn require(self, holds: bool, file: &str) -> Result<(), EvidenceFault> {
        if holds { Ok(()) } else { Err(self.in_file(file)) }
    }
}

/// What a file that passed every check shows.
pub(crate) struct Evidence {
    pub(crate) form: Form,
    pub(crate) key: NoteKey,
    pub(crate) made_at: i64,
    pub(crate) board: Option<CheckedBoard>,
    pub(crate) list: Option<CheckedList>,
    /// By the names of their files.
    pub(crate) stamps: BTreeMap<String, Stamp>,
}

/// The board, and the entry that the file is about.
pub(crate) struct CheckedBoard {
    pub(crate) leaves: Vec<BoardLeaf>,
    pub(crate) proved_from: i64,
    pub(crate) number: i64,
    pub(crate) kind: String,
    pub(crate) posted_at: i64,
    pub(crate) digest: Digest,
    /// Whether the entry was posted before `proved_from`.
    pub(crate) is_joined: bool,
    /// `None` if it was taken down.
    pub(crate) entry: Option<Entry>,
    pub(crate) attachments: Vec<String>,
}

impl CheckedBoard {
    /// When the service says that it was restored from a backup.
    pub(crate) fn list_restores(&self) -> Vec<i64> {
        self.leaves.iter().filter_map(|leaf| if let BoardLeaf::Restore { at, .. } = leaf { Some(*at) } else { None }).collect()
    }
}

/// What the audit reads of an entry.
#[derive(Deserialize)]
pub(crate) struct Entry {
    community: String,
    number: i64,
    kind: String,
    names: Vec<Digest>,
    pub(crate) title: String,
    pub(crate) text: String,
    pub(crate) signature: String,
    pub(crate) date: String,
}

pub(crate) struct CheckedList {
    pub(crate) opening: Opening,
    /// `None` if it was taken down.
    pub(crate) wording: Option<Wording>,
    pub(crate) end: End,
    /// The digest of the end.
    pub(crate) digest: Digest,
    pub(crate) hashes: LineHashes,
    /// By rising number. Empty in the public form.
    pub(crate) lines: Vec<LineLeaf>,
    /// The status of each line by its number, if the list was counted again.
    pub(crate) statuses: Option<BTreeMap<i64, Status>>,
}

/// Checks a container that was opened with [`file::find_limit`].
pub(crate) fn audit<R: Read + Seek>(container: &Container<R>) -> Result<Evidence, EvidenceFault> {
    let files = Files::open(container)?;
    let board = files.manifest.entry.map(|number| board::check_board(&files, number)).transpose()?;
    let list = files.has(file::END).then(|| list::check_list(&files)).transpose()?;
    if let Some((entry, list)) = board.as_ref().and_then(|board| board.entry.as_ref()).zip(list.as_ref()) {
        Check::OtherEnd.require(entry.names.contains(&list.digest), file::END)?;
    }
    let mut stamps = BTreeMap::new();
    for name in files.names() {
        let digest = match (file::parse_stamped_size(name), &board) {
            (Some(size), Some(board)) => BoardHead::find_earlier(files.key.name(), &board.leaves, size).map(|head| head.digest()),
            _ if name == file::END_STAMP => list.as_ref().map(|list| list.digest),
            _ => continue,
        };
        let reply = files.read(name)?;
        let stamp = digest.and_then(|digest| Stamp::open(&reply, digest).ok());
        stamps.insert(name.to_owned(), stamp.ok_or_else(|| Check::OtherStamp.in_file(name))?);
    }
    files.check_digests()?;
    Ok(Evidence { form: files.manifest.form, made_at: files.manifest.made_at, key: files.key, board, list, stamps })
}
