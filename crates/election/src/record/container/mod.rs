//! The container `record.zip`: a plain zip (PKWARE APPNOTE 6.3) in which every byte belongs to a
//! file.
//!
//! We use zip because anyone can open it. We parse its structure ourselves because tools disagree
//! about crafted zips with duplicate names, contradictory headers or stray bytes. Such a record
//! could show one thing to an auditor and another to a court. A general-purpose library would pick
//! one interpretation, whereas this reader rejects the file. Only the compression comes from a
//! library.
//!
//! People unpack a record and zip it again, so the reader accepts what common tools add, as long as
//! it cannot change the content: enclosing folders, times, data descriptors and the metadata files
//! of Finder and Explorer. Section 17 of `docs/spec/protocol.md` has the exact rules. [`Writer`]
//! uses none of these, and always writes the same bytes for the same files.
//!
//! A container has at most [`MAX_ENTRIES`] entries and [`MAX_TOTAL`] uncompressed bytes. Each file
//! must fit its [`Limit`], and may expand to at most [`RATIO`] times its compressed size plus
//! [`RATIO_FREE`]. Decompression stops at the size in the header, and longer files are rejected.

mod entry;
mod fault;
mod headers;
mod layout;
mod paths;
mod reader;
mod writer;

pub use entry::EntryReader;
pub use fault::{ContainerFault, EntryFault, HeaderField};
pub use reader::UnpackedFile;
pub use reader::{Container, NotAContainer};
pub use writer::{PackError, Writer};

/// The maximum number of entries.
pub const MAX_ENTRIES: usize = 400;
/// The maximum depth of the folders that enclose the files.
pub const MAX_ENCLOSING_FOLDERS: usize = 3;
/// The maximum total uncompressed size, 16 GiB.
pub const MAX_TOTAL: u64 = 16 << 30;
/// The maximum compression ratio.
pub const RATIO: u64 = 100;
/// The number of bytes per file that are exempt from [`RATIO`].
pub const RATIO_FREE: u64 = 1 << 16;

/// Returns a file's size limit in bytes, or `None` if its name is not allowed.
pub type Limit = fn(&str) -> Option<u64>;
