//! Checks that an entry's headers can be read in only one way.

use std::io::{self, Read, Seek};
use std::sync::Mutex;

use super::entry::Window;
use super::fault::{EntryFault, HeaderField};
use super::layout::{Bytes, Central, Common, DEFLATED, LOCAL_LENGTH, NEEDED, STORED};
use super::paths::Role;

/// The flags for the compression level and for UTF-8 names.
const HARMLESS_FLAGS: u16 = 0x0806;
/// The flag that says that the checksum and the sizes follow the data.
const HAS_DESCRIPTOR: u16 = 0x0008;
const DESCRIPTOR_SIGNATURE: u32 = 0x0807_4b50;
const DESCRIPTOR_LENGTH: u64 = 16;

/// The extra fields that hold only times, owners or permissions, and the marker of Java's `jar`.
const HARMLESS_FIELDS: [u16; 7] = [0x000a, 0x4453, 0x5455, 0x5855, 0x7855, 0x7875, 0xcafe];
/// The extra field with a second path in UTF-8, which some readers prefer to the first.
const UNICODE_PATH: u16 = 0x7075;

/// The extra fields of one header.
#[derive(Debug, Clone, Default)]
pub(super) struct ExtraFields {
    pub(super) unicode_path: Option<Vec<u8>>,
}

impl ExtraFields {
    /// Returns `None` if a field is malformed, or could change what a reader unpacks.
    pub(super) fn parse(bytes: &[u8], name: &[u8]) -> Option<Self> {
        let mut bytes = Bytes(bytes);
        let mut fields = Self::default();
        while !bytes.0.is_empty() {
            let id = bytes.u16()?;
            let length = bytes.u16()?;
            let data = bytes.take(usize::from(length))?;

            if id == UNICODE_PATH && fields.unicode_path.is_none() {
                fields.unicode_path = Some(parse_unicode_path(data, name)?);
            } else if !HARMLESS_FIELDS.contains(&id) {
                return None;
            }
        }
        Some(fields)
    }
}

/// The field has a version, the checksum of the first path, and the second path.
fn parse_unicode_path(data: &[u8], name: &[u8]) -> Option<Vec<u8>> {
    let mut crc = flate2::Crc::new();
    crc.update(name);
    Some(data.strip_prefix(&[1])?.strip_prefix(&crc.sum().to_le_bytes())?.to_vec())
}

/// Where an entry's data is, according to a local header that agrees with the directory.
pub(super) struct Local {
    pub(super) data: u64,
    /// The first byte after the data and its descriptor.
    pub(super) end: u64,
    pub(super) fields: ExtraFields,
}

impl Local {
    /// Returns `None` if the local header or the data descriptor contradicts the directory.
    pub(super) fn read<R: Read + Seek>(
        input: &Mutex<R>,
        central: &Central,
    ) -> io::Result<Option<Self>> {
        let read_at = |start: u64, length: u64| {
            let mut bytes = Vec::new();
            Window::new(input, start, length).read_to_end(&mut bytes).map(|_| bytes)
        };
        let expected = &central.common;
        let offset = u64::from(central.offset);

        let header = read_at(offset, LOCAL_LENGTH)?;
        let Some((mut local, name_length)) = Common::read_local(&header) else { return Ok(None) };
        let name_start = offset.saturating_add(LOCAL_LENGTH);
        local.name = read_at(name_start, name_length.into())?;
        if !agrees_with(&local, expected) {
            return Ok(None);
        }

        let extra = read_at(name_start.saturating_add(name_length.into()), local.extra.into())?;
        let Some(fields) = ExtraFields::parse(&extra, &local.name) else { return Ok(None) };

        let data = local.data_offset(offset);
        let mut end = data.saturating_add(expected.packed.into());
        if expected.flags & HAS_DESCRIPTOR != 0 {
            let descriptor = [DESCRIPTOR_SIGNATURE, expected.crc, expected.packed, expected.size];
            if read_at(end, DESCRIPTOR_LENGTH)? != descriptor.map(u32::to_le_bytes).concat() {
                return Ok(None);
            }
            end = end.saturating_add(DESCRIPTOR_LENGTH);
        }
        Ok(Some(Self { data, end, fields }))
    }
}

fn agrees_with(local: &Common, central: &Common) -> bool {
    let has_descriptor = central.flags & HAS_DESCRIPTOR != 0;
    let fill_in = |own: u32, listed: u32| if has_descriptor && own == 0 { listed } else { own };
    let completed = Common {
        crc: fill_in(local.crc, central.crc),
        packed: fill_in(local.packed, central.packed),
        size: fill_in(local.size, central.size),
        extra: central.extra,
        ..local.clone()
    };
    completed == *central
}

/// Returns the fields of a directory entry whose values are not allowed.
pub(super) fn list_faults(central: &Central, role: &Role) -> Vec<EntryFault> {
    const UNIX_FOLDER: u32 = 4;
    const UNIX_FILE: u32 = 8;
    const DOS_FOLDER: u32 = 0x10;

    let Central { common, fields, comment, disk, attributes, .. } = central;
    // A streaming reader would have to guess where stored data with a descriptor ends.
    let allowed_flags = if common.method == DEFLATED || common.size == 0 {
        HARMLESS_FLAGS | HAS_DESCRIPTOR
    } else {
        HARMLESS_FLAGS
    };
    let kind = attributes >> 28;
    let is_right_kind = if *role == Role::Folder {
        matches!(kind, 0 | UNIX_FOLDER)
    } else {
        matches!(kind, 0 | UNIX_FILE) && attributes & DOS_FOLDER == 0
    };

    let checks = [
        // The upper byte names an operating system.
        (common.needed & 0xff <= NEEDED, HeaderField::Version),
        (common.flags & !allowed_flags == 0, HeaderField::Flags),
        (matches!(common.method, STORED | DEFLATED), HeaderField::Method),
        (fields.is_some(), HeaderField::Extra),
        (*comment == 0, HeaderField::Comment),
        (*disk == 0, HeaderField::Disk),
        (is_right_kind, HeaderField::Attributes),
        (common.method != STORED || common.packed == common.size, HeaderField::StoredSize),
    ];
    let failed = checks.into_iter().filter(|(is_allowed, _)| !is_allowed);
    failed.map(|(_, field)| EntryFault::Header(field)).collect()
}
