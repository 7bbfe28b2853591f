//! Checks that the right files are present, and reads them.

use std::collections::BTreeMap;
use std::io::{Read, Seek};

use serde::Serialize;
use serde::de::DeserializeOwned;
use yepiao_crypto::hash::Digest;

use super::{Check, EvidenceError};
use crate::evidence::file::{self, Form, Manifest};
use crate::evidence::{parse_json, split_lines};
use crate::log::note::{KeyKind, Note, NoteKey};
use crate::record::Stream;
use crate::record::container::{Container, ContainerFault, EntryFault};

/// A valid container with all the files that its manifest requires. Files are unpacked on demand,
/// so that many large ones are never in memory together.
pub(super) struct Files<'c, R> {
    container: &'c Container<R>,
    digests: BTreeMap<String, Digest>,
    pub(super) manifest: Manifest,
    pub(super) key: NoteKey,
}

impl<'c, R: Read + Seek> Files<'c, R> {
    pub(super) fn open(container: &'c Container<R>) -> Result<Self, EvidenceError> {
        check_structure(container.faults())?;

        let mut digests = BTreeMap::new();
        for name in container.names() {
            let stream = container.read(name).map(Stream::new);
            let Some(Ok((digest, None))) = stream.map(Stream::finish) else {
                return Err(Check::Container.in_file(name));
            };
            digests.insert(name.to_owned(), digest);
        }

        let bytes = unpack(container, file::MANIFEST)?;
        let manifest =
            parse_json::<Manifest>(&bytes).filter(|manifest| manifest.format == file::FORMAT);
        let key = manifest.as_ref().and_then(|manifest| manifest.key.parse::<NoteKey>().ok());
        let (manifest, key) = manifest
            .zip(key.filter(|key| key.kind() == KeyKind::Note))
            .ok_or_else(|| Check::Malformed.in_file(file::MANIFEST))?;

        let files = Self { container, digests, manifest, key };
        files.check_names()?;
        Ok(files)
    }

    fn check_names(&self) -> Result<(), EvidenceError> {
        let has_board = self.manifest.entry.is_some();
        let is_full = self.manifest.form == Form::Full;
        let has_list = !has_board
            || [file::OPENING, file::HASHES, file::END].into_iter().any(|name| self.has(name));
        let groups: [(bool, &[&str]); 4] = [
            (true, &[file::MANIFEST, file::MANIFEST_NOTE, file::README]),
            (has_board, &[file::LEAVES, file::CHECKPOINT]),
            (has_list, &[file::OPENING, file::HASHES, file::END]),
            (has_list && is_full, &[file::LINES]),
        ];
        let applicable = groups.iter().filter(|(applies, _)| *applies);
        let needed: Vec<&str> = applicable.flat_map(|(_, names)| *names).copied().collect();

        for name in needed.iter().copied().chain(self.manifest.files.keys().map(String::as_str)) {
            Check::FileMissing.require(self.has(name), name)?;
        }

        for name in
            self.names().filter(|name| ![file::MANIFEST, file::MANIFEST_NOTE].contains(name))
        {
            let is_allowed = match name {
                file::ENTRY => has_board,
                file::WORDING | file::END_STAMP => has_list,
                file::VOTERS | file::TABLE => has_list && is_full,
                _ if file::is_attachment(name) => is_full && self.has(file::ENTRY),
                _ if file::parse_stamped_size(name).is_some() => has_board,
                _ => needed.contains(&name),
            };
            Check::FileUnknown
                .require(is_allowed && self.manifest.files.contains_key(name), name)?;
        }
        Ok(())
    }

    /// Runs after the more specific checks, and catches any changes that they do not cover.
    pub(super) fn check_digests(&self) -> Result<(), EvidenceError> {
        let expected = self.digest(file::MANIFEST).map(file::write_manifest_text);
        let note = self.read_note(file::MANIFEST_NOTE)?;
        let is_well_formed = split_lines(note.text()).is_some_and(|[format, digest]| {
            format == file::FORMAT && digest.parse::<Digest>().is_ok()
        });
        Check::Malformed.require(is_well_formed, file::MANIFEST_NOTE)?;
        Check::FileChanged.require(expected.as_deref() == Some(note.text()), file::MANIFEST)?;

        for (name, digest) in &self.manifest.files {
            Check::FileChanged.require(self.digest(name) == Some(*digest), name)?;
        }
        Ok(())
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.digests.keys().map(String::as_str)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.digests.contains_key(name)
    }

    pub(super) fn digest(&self, name: &str) -> Option<Digest> {
        self.digests.get(name).copied()
    }

    pub(super) fn read(&self, name: &str) -> Result<Vec<u8>, EvidenceError> {
        unpack(self.container, name)
    }

    pub(super) fn read_json<T: Serialize + DeserializeOwned>(
        &self,
        name: &str,
    ) -> Result<T, EvidenceError> {
        parse_json(&self.read(name)?).ok_or_else(|| Check::Malformed.in_file(name))
    }

    /// Reads a file with one item on each line.
    pub(super) fn read_lines<T>(
        &self,
        name: &str,
        parse: impl Fn(&[u8]) -> Option<T>,
    ) -> Result<Vec<T>, EvidenceError> {
        let bytes = self.read(name)?;
        let items = bytes
            .split_inclusive(|byte| *byte == b'\n')
            .map(|line| parse(line.strip_suffix(b"\n")?));
        items.collect::<Option<Vec<T>>>().ok_or_else(|| Check::Malformed.in_file(name))
    }

    /// Reads a note and checks that its only signature is from the community's key.
    pub(super) fn read_note(&self, name: &str) -> Result<Note, EvidenceError> {
        let bytes = self.read(name)?;
        let note = Note::parse(&bytes).ok().ok_or_else(|| Check::Malformed.in_file(name))?;

        // Expect a blank line followed by exactly one signature line.
        let line_count =
            bytes.iter().skip(note.text().len()).filter(|byte| **byte == b'\n').count();
        Check::Signature.require(line_count == 2 && note.verify_by(&self.key).is_ok(), name)?;
        Ok(note)
    }
}

fn check_structure(faults: &[ContainerFault]) -> Result<(), EvidenceError> {
    let entries = faults.iter().filter_map(|fault| match fault {
        ContainerFault::Entry { name, fault } => Some((name, *fault)),
        _ => None,
    });
    if let Some((name, _)) = entries.clone().find(|(name, _)| file::find_limit(name).is_none()) {
        return Err(Check::FileUnknown.in_file(name));
    }
    if let Some((name, _)) = entries.clone().find(|(_, fault)| *fault == EntryFault::Twice) {
        return Err(Check::FileDoubled.in_file(name));
    }

    let file = entries.map(|(name, _)| name.clone()).next();
    if faults.is_empty() {
        Ok(())
    } else {
        Err(EvidenceError { check: Check::Container, file, number: None })
    }
}

fn unpack<R: Read + Seek>(container: &Container<R>, name: &str) -> Result<Vec<u8>, EvidenceError> {
    let mut reader = container.read(name).ok_or_else(|| Check::FileMissing.in_file(name))?;
    let mut bytes = Vec::new();
    let is_read = reader.read_to_end(&mut bytes).is_ok();
    Check::Container.require(is_read && reader.fault().is_none(), name)?;
    Ok(bytes)
}
