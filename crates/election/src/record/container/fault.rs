//! Faults of a container.

use crate::json::shown;

/// A zip header field whose values are restricted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HeaderField {
    /// The version needed to unpack.
    Version,
    /// Encryption, data descriptors and the like.
    Flags,
    /// How the file is packed.
    Method,
    /// Extra fields.
    Extra,
    /// A comment.
    Comment,
    /// A second disk.
    Disk,
    /// The attributes of a link, a folder or a device.
    Attributes,
    /// The compressed and uncompressed sizes of a stored file, which must be equal.
    StoredSize,
}

/// A fault of the container as a whole, or of an entry in it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ContainerFault {
    /// The end record is followed by a comment or other bytes.
    #[error("found {0} extra bytes after the end of the directory")]
    Trailing(u64),
    /// The end record contradicts itself or the directory.
    #[error("the end record does not match the directory's offset and size")]
    End,
    /// The container has too many entries.
    #[error("more than {} entries", super::MAX_ENTRIES)]
    TooMany,
    /// Bytes that belong to no file.
    #[error("byte {offset}: {bytes} bytes do not belong to any file")]
    Gap {
        /// The offset of the gap.
        offset: u64,
        /// The length of the gap.
        bytes: u64,
    },
    /// The total uncompressed size is too large.
    #[error("the files total {size} bytes, but the limit is {}", super::MAX_TOTAL)]
    Total {
        /// The total uncompressed size, in bytes.
        size: u64,
    },
    /// An entry is invalid.
    #[error("{}: {fault}", shown(name))]
    Entry {
        /// Its name in the container.
        name: String,
        /// The fault.
        fault: EntryFault,
    },
}

/// A fault of an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum EntryFault {
    /// The path is unsafe. For example, it is absolute or contains `..`, a drive letter, `\` or
    /// control characters.
    #[error("the file name is an unsafe path")]
    Path,
    /// Two entries have the same name, ignoring case.
    #[error("duplicate file name")]
    Twice,
    /// The file name is not allowed in a record.
    #[error("this file does not belong in a record")]
    Unknown,
    /// A header field has a value that is not allowed.
    #[error("{0:?}: this value is not allowed in a record")]
    Header(HeaderField),
    /// The local header is missing or contradicts the central directory.
    #[error("the local file header does not match the directory")]
    Local,
    /// The entry overlaps with another one, or with the directory.
    #[error("overlaps another entry or the directory")]
    Overlap,
    /// The file exceeds its size limit.
    #[error("the file is {size} bytes, but the limit is {limit}")]
    TooLong {
        /// The uncompressed size, according to the header.
        size: u64,
        /// The limit.
        limit: u64,
    },
    /// The compression ratio is too high.
    #[error("possible zip bomb: {packed} bytes expand to {size}")]
    Bomb {
        /// The compressed size.
        packed: u64,
        /// The uncompressed size, according to the header.
        size: u64,
    },
    /// The compressed bytes are not deflate, or end too early.
    #[error("the data cannot be decompressed")]
    Packed,
    /// More or fewer bytes than the header says.
    #[error("the file size does not match its header")]
    Length,
    /// Extra bytes follow the compressed data.
    #[error("extra bytes after the compressed data")]
    Hidden,
    /// The CRC-32 does not match.
    #[error("the contents do not match the CRC-32 in the header")]
    Crc,
}
