//! Defines the contents of `evidence.zip` and writes it.

use std::collections::BTreeMap;
use std::io::Cursor;

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::board::{BoardHead, BoardLeaf};
use super::list::{LineHashes, LineLeaf, Opening, Wording};
use super::{WriteError, parse_number, sign_text};
use crate::jcs::{to_jcs, write_lines};
use crate::json::JsonFault;
use crate::log::note::NoteSigner;
use crate::record::container::{PackError, Writer};

pub(super) const FORMAT: &str = "yepiao/evidence/v1";

/// The manifest, whose presence identifies a zip as an evidence file.
pub const MANIFEST: &str = "evidence.json";
pub(super) const MANIFEST_NOTE: &str = "evidence.txt";
pub(super) const README: &str = "README.txt";
pub(super) const LEAVES: &str = "board/leaves.jsonl";
pub(super) const CHECKPOINT: &str = "board/checkpoint.txt";
pub(super) const ENTRY: &str = "entry.json";
pub(super) const NAMED_FOLDER: &str = "named/";
pub(super) const OPENING: &str = "list/opening.json";
pub(super) const HASHES: &str = "list/hashes.txt";
pub(super) const END: &str = "list/end.txt";
pub(super) const WORDING: &str = "list/text.json";
pub(super) const LINES: &str = "list/lines.jsonl";
pub(super) const VOTERS: &str = "list/voters.json";
pub(super) const TABLE: &str = "list/table.csv";
pub(super) const END_STAMP: &str = "stamps/end.tsr";

const MIB: u64 = 1 << 20;

/// The size limit in bytes for a file with this name. `None` if the name is not allowed.
pub fn find_limit(name: &str) -> Option<u64> {
    match name {
        MANIFEST | MANIFEST_NOTE | README | CHECKPOINT | ENTRY | OPENING | END | WORDING
        | END_STAMP => Some(MIB),
        LEAVES | VOTERS | TABLE => Some(64 * MIB),
        HASHES => Some(128 * MIB),
        LINES => Some(256 * MIB),
        _ if is_attachment(name) => Some(64 * MIB),
        _ => parse_stamped_size(name).map(|_| MIB),
    }
}

pub(super) fn is_attachment(name: &str) -> bool {
    let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-');
    name.strip_prefix(NAMED_FOLDER).is_some_and(|rest| {
        (1..=80).contains(&rest.len())
            && !rest.starts_with(['.', '-'])
            && rest.bytes().all(is_allowed)
    })
}

/// Extracts the checkpoint size from a timestamp's file name.
pub(super) fn parse_stamped_size(name: &str) -> Option<u64> {
    u64::try_from(parse_number(name.strip_prefix("stamps/board-")?.strip_suffix(".tsr")?)?).ok()
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// The public version, which has the responses' hashes but not their contents.
    Public,
    /// The full version, which includes names and answers, or meeting minutes.
    Full,
}

/// `evidence.json`.
#[derive(Serialize, Deserialize)]
pub(super) struct Manifest {
    pub(super) format: String,
    pub(super) form: Form,
    pub(super) key: String,
    pub(super) made_at: i64,
    /// The number of the entry that the file is about.
    pub(super) entry: Option<i64>,
    pub(super) files: BTreeMap<String, Digest>,
}

/// The text of `evidence.txt`, whose signature binds every other file.
pub(super) fn write_manifest_text(manifest: Digest) -> String {
    format!("{FORMAT}\n{manifest}\n")
}

/// The contents of an evidence file: a board entry, a finished consultation, or both. Including any
/// private data makes it a full version.
#[derive(Default)]
pub struct Contents {
    pub board: Option<BoardFiles>,
    pub list: Option<ListFiles>,
}

pub struct BoardFiles {
    /// All leaves, beginning with the start leaf.
    pub leaves: Vec<BoardLeaf>,
    /// The number of the entry that the file is about.
    pub number: i64,
    /// The entry's JSON as it was hashed. `None` if it was taken down.
    pub entry: Option<String>,
    /// Private files that the entry refers to. Names may contain only `a-z 0-9 . -`. They can be
    /// included only if `entry` is present.
    pub attachments: Vec<(String, Vec<u8>)>,
    /// Timestamps, each with the size of the checkpoint that it covers.
    pub stamps: Vec<(u64, Vec<u8>)>,
}

pub struct ListFiles {
    pub opening: Opening,
    /// The published wording, or `None` if any of it was taken down.
    pub wording: Option<Wording>,
    pub hashes: LineHashes,
    /// The whole signed note.
    pub end: String,
    pub stamp: Option<Vec<u8>>,
    pub full: Option<FullListFiles>,
}

/// The files found only in the full version. A cancelled consultation has no voter list or table.
pub struct FullListFiles {
    /// Sorted by number.
    pub lines: Vec<LineLeaf>,
    /// The canonical JSON of the [`super::list::Voters`].
    pub voters: Option<String>,
    pub table: Option<String>,
}

type Files = BTreeMap<String, Vec<u8>>;

impl BoardFiles {
    fn add_to(self, files: &mut Files, signer: &NoteSigner) -> Result<(), WriteError> {
        let checkpoint = BoardHead::from_leaves(signer.key().name(), &self.leaves)?.sign(signer)?;
        files.insert(CHECKPOINT.to_owned(), checkpoint.to_string().into_bytes());
        files.insert(LEAVES.to_owned(), write_lines(&self.leaves)?);
        files.extend(self.entry.map(|entry| (ENTRY.to_owned(), entry.into_bytes())));
        for (name, bytes) in self.attachments {
            files.insert(format!("{NAMED_FOLDER}{name}"), bytes);
        }
        for (size, bytes) in self.stamps {
            files.insert(format!("stamps/board-{size}.tsr"), bytes);
        }
        Ok(())
    }
}

impl ListFiles {
    fn add_to(self, files: &mut Files) -> Result<(), JsonFault> {
        let hashes: Vec<String> =
            self.hashes.iter().map(|(number, hash)| format!("{number} {hash}\n")).collect();
        let (lines, voters, table) = match self.full {
            Some(FullListFiles { lines, voters, table }) => {
                (Some(write_lines(&lines)?), voters, table)
            }
            None => (None, None, None),
        };

        let optional_files = [
            (OPENING, Some(to_jcs(&self.opening)?)),
            (HASHES, Some(hashes.concat().into_bytes())),
            (END, Some(self.end.into_bytes())),
            (WORDING, self.wording.as_ref().map(to_jcs).transpose()?),
            (END_STAMP, self.stamp),
            (LINES, lines),
            (VOTERS, voters.map(String::into_bytes)),
            (TABLE, table.map(String::into_bytes)),
        ];
        files.extend(
            optional_files.into_iter().filter_map(|(name, bytes)| Some((name.to_owned(), bytes?))),
        );
        Ok(())
    }
}

/// Packs and signs `evidence.zip`. `made_at` is when the board was read, in milliseconds.
pub fn pack(
    Contents { board, list }: Contents,
    signer: &NoteSigner,
    made_at: i64,
) -> Result<Vec<u8>, WriteError> {
    let mut files = Files::from([(README.to_owned(), include_bytes!("readme.txt").to_vec())]);
    let entry = board.as_ref().map(|board| board.number);
    if let Some(board) = board {
        board.add_to(&mut files, signer)?;
    }
    if let Some(list) = list {
        list.add_to(&mut files)?;
    }

    let form = if files.keys().any(|name| name == LINES || name.starts_with(NAMED_FOLDER)) {
        Form::Full
    } else {
        Form::Public
    };
    let digests = files.iter().map(|(name, bytes)| (name.clone(), Digest::of(bytes))).collect();
    let manifest = Manifest {
        format: FORMAT.to_owned(),
        form,
        key: signer.key().to_string(),
        made_at,
        entry,
        files: digests,
    };
    let manifest = to_jcs(&manifest)?;
    let note = sign_text(write_manifest_text(Digest::of(&manifest)), signer)?;
    files.extend([
        (MANIFEST.to_owned(), manifest),
        (MANIFEST_NOTE.to_owned(), note.to_string().into_bytes()),
    ]);

    let mut writer = Writer::new(Cursor::new(Vec::new()));
    for (name, bytes) in &files {
        writer.file(name, |out| out.write_all(bytes).map_err(PackError::from))?;
    }
    Ok(writer.finish()?.into_inner())
}
