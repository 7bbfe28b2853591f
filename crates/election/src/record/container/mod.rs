//! The container `record.zip`: a plain zip (PKWARE APPNOTE 6.3) in which every byte belongs to a
//! file.
//!
//! Why a zip: everybody can open one. Why our own reader of its structure: programs disagree on the
//! contents of a crafted zip (two entries of one name, a header that contradicts the directory,
//! bytes that no entry claims), and a record that shows one thing to the auditor and another to the
//! court is worse than none. A general library picks one of the readings; here each is refused.
//! Only the compression itself comes from a library.
//!
//! People unpack a record and zip it again, so the reader accepts what common tools add, as long as
//! it cannot change the content: enclosing folders, times, data descriptors and the metadata files
//! of Finder and Explorer. Section 17 of `docs/spec/protocol.md` has the exact rules. [`Writer`]
//! uses none of these, and always writes the same bytes for the same files.
//!
//! Limits: [`MAX_ENTRIES`] entries; a file holds at most its [`Limit`] and at most [`RATIO`] times
//! the bytes it takes in the container (plus [`RATIO_FREE`]); all files together at most
//! [`MAX_TOTAL`]. Unpacking stops at the length in the header, and a longer file is refused, so a
//! small container cannot unpack to more.

mod entry;
mod fault;
mod headers;
mod layout;
mod paths;
mod reader;
mod writer;

pub use entry::EntryReader;
pub use fault::{ContainerFault, EntryFault, HeaderField};
#[doc(hidden)]
pub use reader::UnpackedFile;
pub use reader::{Container, NotAContainer};
pub use writer::{PackError, Writer};

/// The most entries that are looked at.
pub const MAX_ENTRIES: usize = 400;
/// The most levels of folders around the files.
#[doc(hidden)]
pub const MAX_ENCLOSING_FOLDERS: usize = 3;
/// The most bytes in all files together: 16 GiB.
pub const MAX_TOTAL: u64 = 16 << 30;
/// The most bytes that one byte of the container may unpack to.
pub const RATIO: u64 = 100;
/// Bytes of a file that count for no ratio.
pub const RATIO_FREE: u64 = 1 << 16;

/// The most bytes that a file of a name may have; `None`: there is no file of this name.
pub type Limit = fn(&str) -> Option<u64>;
