//! Reads a container's directory and compares it with the entries.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::io::{self, Read, Seek, SeekFrom};
use std::sync::{Mutex, PoisonError};

use super::entry::{EntryReader, Window};
use super::fault::{ContainerFault, EntryFault, HeaderField};
use super::headers::{self, ExtraFields, Local};
use super::layout::{Bytes, Central, DEFLATED, END_LENGTH, End};
use super::paths::{Role, assign_roles};
use super::{Limit, MAX_ENTRIES, MAX_TOTAL, RATIO, RATIO_FREE};

/// Why the input is not a container at all.
#[derive(Debug, thiserror::Error)]
pub enum NotAContainer {
    /// The end record is missing, or does not point to a central directory.
    #[error("not a zip file, or incomplete")]
    NoDirectory,
    /// The input cannot be read.
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// An open container.
pub struct Container<R> {
    input: Mutex<R>,
    entries: BTreeMap<String, Entry>,
    /// The names of all files, including unreadable ones.
    listed: BTreeSet<String>,
    faults: Vec<ContainerFault>,
}

/// A file that can be read.
struct Entry {
    data: u64,
    packed: u64,
    size: u64,
    crc: Option<u32>,
    deflated: bool,
}

/// A file in a folder that somebody unpacked.
#[derive(Debug, Clone)]
pub struct UnpackedFile {
    /// The path within that folder, with `/` between its parts.
    pub path: Vec<u8>,
    pub size: u64,
}

/// An entry of a zip or folder whose name and size have not been checked yet.
struct Candidate<'p> {
    path: &'p [u8],
    role: Role,
    entry: Entry,
    header_faults: Vec<EntryFault>,
    position_fault: Option<EntryFault>,
}

/// The size limit for a metadata file such as `.DS_Store`.
const MAX_METADATA: u64 = 1 << 20;
/// The size limit for the central directory. It allows [`MAX_ENTRIES`] names of over 100
/// characters.
const MAX_DIRECTORY: u64 = 1 << 16;
/// The longest comment a zip can have.
const MAX_COMMENT: u64 = 1 << 16;

impl<R: Read + Seek> Container<R> {
    /// Reads the directory. Faults are collected, and every file that can still be read stays
    /// readable.
    pub fn open(mut input: R, limit: Limit) -> Result<Self, NotAContainer> {
        let length = input.seek(SeekFrom::End(0))?;
        let (end, at) = find_end(&mut input, length)?.ok_or(NotAContainer::NoDirectory)?;

        let mut faults = Vec::new();
        let trailing_bytes =
            length.saturating_sub(at).saturating_sub(u64::try_from(END_LENGTH).unwrap_or_default());
        if trailing_bytes > 0 {
            faults.push(ContainerFault::Trailing(trailing_bytes));
        }

        let size = u64::from(end.directory_size);
        let start = at
            .checked_sub(size)
            .filter(|_| size <= MAX_DIRECTORY)
            .ok_or(NotAContainer::NoDirectory)?;
        let one_disk = end.disk == 0 && end.directory_disk == 0 && end.entries_here == end.entries;
        if !one_disk || u64::from(end.directory_offset) != start {
            faults.push(ContainerFault::End);
        }

        input.seek(SeekFrom::Start(start))?;
        let mut directory = Vec::new();
        (&mut input).take(size).read_to_end(&mut directory)?;
        let centrals = read_directory(&directory, end.entries, &mut faults)
            .ok_or(NotAContainer::NoDirectory)?;

        let mut container = Self::new(input, faults);
        container.check_entries(centrals, start, limit)?;
        Ok(container)
    }

    /// Opens an unpacked folder, with the same limits as a zip. `input` has the contents of
    /// `files`, one after another.
    pub fn open_unpacked(input: R, files: &[UnpackedFile], limit: Limit) -> io::Result<Self> {
        let mut container = Self::new(input, Vec::new());
        if files.len() > MAX_ENTRIES {
            container.faults.push(ContainerFault::TooMany);
        }

        let paths: Vec<&[u8]> =
            files.iter().take(MAX_ENTRIES).map(|file| file.path.as_slice()).collect();
        let mut seen = HashSet::new();
        let mut total = 0_u64;
        for (file, role) in files.iter().zip(assign_roles(&paths)) {
            let size = file.size;
            let candidate = Candidate {
                path: &file.path,
                role,
                entry: Entry { data: total, packed: size, size, crc: None, deflated: false },
                header_faults: Vec::new(),
                position_fault: None,
            };
            container.admit(candidate, &mut seen, limit)?;
            total = total.saturating_add(size);
        }

        container.check_total(total);
        Ok(container)
    }

    const fn new(input: R, faults: Vec<ContainerFault>) -> Self {
        Self { input: Mutex::new(input), entries: BTreeMap::new(), listed: BTreeSet::new(), faults }
    }

    /// Faults of the structure and the headers. Faults in a file's bytes are reported by its
    /// reader.
    pub fn faults(&self) -> &[ContainerFault] {
        &self.faults
    }

    /// Whether the directory has an entry of this name, readable or not.
    pub fn lists(&self, name: &str) -> bool {
        self.listed.contains(name)
    }

    /// The names of the readable files, sorted bytewise.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.entries.keys().map(String::as_str)
    }

    /// A file's uncompressed size, according to its header.
    pub fn size(&self, name: &str) -> Option<u64> {
        Some(self.entries.get(name)?.size)
    }

    /// Opens a file for reading.
    pub fn read(&self, name: &str) -> Option<EntryReader<'_, R>> {
        self.entries.get(name).map(|entry| self.read_entry(entry))
    }

    fn read_entry(&self, entry: &Entry) -> EntryReader<'_, R> {
        let window = Window::new(&self.input, entry.data, entry.packed);
        EntryReader::new(window, entry.deflated, entry.size, entry.crc)
    }

    fn check_entries(
        &mut self,
        mut centrals: Vec<Central>,
        directory: u64,
        limit: Limit,
    ) -> io::Result<()> {
        // Sort by offset to find gaps. If two entries have the same name, the first is used.
        centrals.sort_by_key(|central| central.offset);
        let locals: Vec<Option<Local>> = centrals
            .iter()
            .map(|central| Local::read(&self.input, central))
            .collect::<io::Result<_>>()?;

        // A reader may take the paths from any of three places, and must find the same files.
        let roles = assign_roles_by(&centrals, |_| None);
        let other_readings = [
            assign_roles_by(&centrals, |index| centrals.get(index)?.fields.as_ref()),
            assign_roles_by(&centrals, |index| Some(&locals.get(index)?.as_ref()?.fields)),
        ];

        let mut position = 0_u64;
        let mut total = 0_u64;
        let mut seen = HashSet::new();
        for (index, (central, role)) in centrals.iter().zip(roles).enumerate() {
            let mut header_faults = headers::list_faults(central, &role);
            if other_readings.iter().any(|roles| roles.get(index) != Some(&role)) {
                header_faults.push(EntryFault::Header(HeaderField::Extra));
            }

            let common = &central.common;
            let offset = u64::from(central.offset);
            let local = locals.get(index).and_then(Option::as_ref);
            let entry = Entry {
                data: local.map_or_else(|| common.data_offset(offset), |local| local.data),
                packed: common.packed.into(),
                size: common.size.into(),
                crc: Some(common.crc),
                deflated: common.method == DEFLATED,
            };
            let end = local.map_or(entry.data.saturating_add(entry.packed), |local| local.end);
            let position_fault = if offset < position || end > directory {
                Some(EntryFault::Overlap)
            } else {
                local.is_none().then_some(EntryFault::Local)
            };

            self.check_gap(position, offset);
            position = position.max(end);
            total = total.saturating_add(entry.size);

            let path = common.name.as_slice();
            let candidate = Candidate { path, role, entry, header_faults, position_fault };
            self.admit(candidate, &mut seen, limit)?;
        }

        self.check_gap(position, directory);
        self.check_total(total);
        Ok(())
    }

    /// Makes a file readable, or records why it is refused. `seen` has the earlier paths.
    fn admit(
        &mut self,
        candidate: Candidate<'_>,
        seen: &mut HashSet<Vec<u8>>,
        limit: Limit,
    ) -> io::Result<()> {
        let Candidate { path, role, entry, header_faults: mut faults, position_fault } = candidate;
        let bare_path = path.strip_suffix(b"/").or_else(|| path.strip_suffix(b"\\"));
        if !seen.insert(bare_path.unwrap_or(path).to_ascii_lowercase()) {
            faults.push(EntryFault::Twice);
        }
        faults.extend(check_size(&role, &entry, limit).err());
        faults.extend(position_fault);

        let name = if let Role::Content(name) = role {
            self.listed.insert(name.clone());
            if faults.is_empty() {
                self.entries.insert(name.clone(), entry);
            }
            name
        } else {
            // No audit reads this entry, and its packed bytes could hide another one.
            if faults.is_empty() {
                let mut reader = self.read_entry(&entry);
                io::copy(&mut reader, &mut io::sink())?;
                faults.extend(reader.fault());
            }
            String::from_utf8_lossy(path).into_owned()
        };

        let to_entry_fault = |fault| ContainerFault::Entry { name: name.clone(), fault };
        self.faults.extend(faults.into_iter().map(to_entry_fault));
        Ok(())
    }

    fn check_gap(&mut self, end: u64, next: u64) {
        if next > end {
            self.faults.push(ContainerFault::Gap { offset: end, bytes: next.saturating_sub(end) });
        }
    }

    fn check_total(&mut self, size: u64) {
        if size > MAX_TOTAL {
            self.faults.push(ContainerFault::Total { size });
            self.entries.clear();
        }
    }

    /// Returns the underlying reader.
    pub fn into_inner(self) -> R {
        self.input.into_inner().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Finds the last end record whose comment fits within the input, and returns it with its offset.
fn find_end<R: Read + Seek>(input: &mut R, length: u64) -> io::Result<Option<(End, u64)>> {
    let end_length = u64::try_from(END_LENGTH).unwrap_or_default();
    let tail = length.min(MAX_COMMENT.saturating_add(end_length));
    let start = length.saturating_sub(tail);
    input.seek(SeekFrom::Start(start))?;
    let mut bytes = Vec::new();
    input.take(tail).read_to_end(&mut bytes)?;

    let found = bytes.windows(END_LENGTH).enumerate().rev().find_map(|(at, window)| {
        let end = End::read(window)?;
        let trailing_bytes = bytes.len().saturating_sub(at).saturating_sub(END_LENGTH);
        (usize::from(end.comment) <= trailing_bytes).then_some((end, at))
    });
    Ok(found.map(|(end, at)| (end, start.saturating_add(u64::try_from(at).unwrap_or_default()))))
}

/// The entries of the directory. `None` if not even the first can be read.
fn read_directory(
    directory: &[u8],
    entries: u16,
    faults: &mut Vec<ContainerFault>,
) -> Option<Vec<Central>> {
    let mut bytes = Bytes(directory);
    let mut centrals = Vec::new();
    while !bytes.0.is_empty() {
        match Central::read(&mut bytes) {
            Some(_) if centrals.len() >= MAX_ENTRIES => {
                faults.push(ContainerFault::TooMany);
                return Some(centrals);
            }
            Some(central) => centrals.push(central),
            None if centrals.is_empty() => return None,
            None => {
                faults.push(ContainerFault::End);
                return Some(centrals);
            }
        }
    }
    if usize::from(entries) != centrals.len() {
        faults.push(ContainerFault::End);
    }
    Some(centrals)
}

/// Returns the entries' roles for a reader that prefers the Unicode paths in `find_fields`.
fn assign_roles_by<'f>(
    centrals: &[Central],
    find_fields: impl Fn(usize) -> Option<&'f ExtraFields>,
) -> Vec<Role> {
    let mut paths = Vec::new();
    for (index, central) in centrals.iter().enumerate() {
        let unicode_path = find_fields(index).and_then(|fields| fields.unicode_path.as_deref());
        paths.push(unicode_path.unwrap_or(central.common.name.as_slice()));
    }
    assign_roles(&paths)
}

/// Checks that an entry with this role may exist, and may be this large.
fn check_size(role: &Role, entry: &Entry, limit: Limit) -> Result<(), EntryFault> {
    let limit = match role {
        Role::Content(name) => limit(name).ok_or(EntryFault::Unknown)?,
        Role::Folder => 0,
        Role::Metadata => MAX_METADATA,
        Role::Unsafe => return Err(EntryFault::Path),
    };

    let Entry { packed, size, .. } = *entry;
    if size > limit {
        return Err(EntryFault::TooLong { size, limit });
    }
    if size > packed.saturating_mul(RATIO).saturating_add(RATIO_FREE) {
        return Err(EntryFault::Bomb { packed, size });
    }
    Ok(())
}
