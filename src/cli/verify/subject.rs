//! Finds out what the user has asked to verify, which may be a file, a folder or a poll's URL.

use std::io::{Read, Seek};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;
use yepiao_election::evidence::file as evidence_file;
use yepiao_election::jws::Purpose;
use yepiao_election::record::container::{Container, Limit, NotAContainer};
use yepiao_election::record::{Record, files};

use super::folder::Folder;
use super::input::{ErrorTracker, FileError, Input};
use super::{link, parse_saved_note};
use crate::cli::files::as_link;
use crate::cli::prelude::*;

pub(in crate::cli) trait Bytes: Read + Seek + Send {}

impl<T: Read + Seek + Send> Bytes for T {}

/// The bytes of a zip or a folder.
pub(in crate::cli) type Source = ErrorTracker<Box<dyn Bytes>>;

pub(super) enum Contents {
    Record(Record<Source>),
    Evidence(Container<Source>),
    /// A `.bel` file.
    Archive,
}

pub(super) struct Subject {
    pub(super) contents: Contents,
    /// The zip file, which is needed to compute its digest. `None` for a folder.
    pub(super) zip: Option<Input>,
}

impl Subject {
    /// Like [`Self::open`], but also downloads the record of a poll's URL.
    pub(super) fn open_or_download(path: &Path, lang: Language) -> Result<Self, FileError> {
        match as_link(path) {
            Some(url) => Self::from_file(Input::from_file(link::download_record(url, lang)?)?),
            None => Self::open(path),
        }
    }

    pub(super) fn open(path: &Path) -> Result<Self, FileError> {
        if path.is_dir() { Self::from_folder(path) } else { Self::from_file(Input::open(path)?) }
    }

    fn from_file(input: Input) -> Result<Self, FileError> {
        if input.is_archive {
            return Ok(Self { contents: Contents::Archive, zip: None });
        }

        let contents = identify(&|limit| {
            let bytes: Box<dyn Bytes> = Box::new(input.share()?);
            Container::open(ErrorTracker::new(bytes), limit).map_err(|error| match error {
                NotAContainer::Io(error) => FileError::System(0, error),
                NotAContainer::NoDirectory => FileError::Foreign(false),
            })
        });
        match contents {
            Ok(Some(contents)) => Ok(Self { contents, zip: Some(input) }),
            Ok(None) => Err(FileError::NoManifest),
            Err(FileError::Foreign(_)) => {
                Err(recognise(&input.beginning(Purpose::Certificate.max_bytes())?))
            }
            Err(obstacle) => Err(obstacle),
        }
    }

    fn from_folder(path: &Path) -> Result<Self, FileError> {
        let contents = identify(&|limit| {
            let folder = Folder::open(path)?;
            let listing = folder.listing.clone();
            let bytes: Box<dyn Bytes> = Box::new(folder);
            Ok(Container::open_unpacked(ErrorTracker::new(bytes), &listing, limit)?)
        })?;
        let contents = contents.ok_or(FileError::OtherFolder)?;

        // People save their own files in an unpacked folder, so extra files do not imply tampering.
        let fault = match &contents {
            Contents::Record(record) => record.container().faults().first().cloned(),
            Contents::Evidence(container) => container.faults().first().cloned(),
            Contents::Archive => None,
        };
        match fault {
            Some(fault) => Err(FileError::StrayFile(fault)),
            None => Ok(Self { contents, zip: None }),
        }
    }
}

/// Returns `None` if the container has neither kind of manifest.
fn identify(
    open: &dyn Fn(Limit) -> Result<Container<Source>, FileError>,
) -> Result<Option<Contents>, FileError> {
    let container = open(evidence_file::find_limit)?;
    if container.lists(evidence_file::MANIFEST) {
        return Ok(Some(Contents::Evidence(container)));
    }
    Ok(Record::from_container(open(files::limit)?).ok().map(Contents::Record))
}

/// Recognises the files that people mistake for a record, in order to say what is needed instead.
fn recognise(bytes: &[u8]) -> FileError {
    if read_jws_type(bytes).as_deref() == Some(Purpose::Certificate.typ()) {
        FileError::Certificate(Digest::of(bytes.trim_ascii_end()))
    } else if parse_saved_note(bytes).is_ok() {
        FileError::NoteAlone
    } else {
        FileError::Foreign(false)
    }
}

fn read_jws_type(bytes: &[u8]) -> Option<String> {
    const MAX_HEADER: usize = 256;

    let header = bytes.split(|byte| *byte == b'.').next().filter(|part| part.len() < MAX_HEADER)?;
    let header: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(header).ok()?).ok()?;
    Some(header.get("typ")?.as_str()?.to_owned())
}
