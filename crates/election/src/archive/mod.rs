//! Reads and writes `.bel` archives, which hold an election's public data in the Belenios 3.x
//! format.
//!
//! An archive is a concatenation of members ([`MAX_MEMBER`]): the head, then for each event its
//! payloads and the event itself. The events form a hash chain, and each payload is named by its
//! SHA-256. The format fixes every byte, so the same events and payloads always give the same
//! file. [`Reader`] reads one event at a time and reports faults, [`Writer`] appends events,
//! [`is_prefix`] compares an older copy with a newer one. All of them work on bytes; the caller
//! opens the files.
//!
//! The reader continues after a fault, because an audit must report every problem. One wrong header
//! byte must not hide an invalid ballot. Faults are returned with the entries, in four classes
//! ([`ArchiveFault::check`]), and reading stops only if the next member cannot be located. After a break in
//! the chain, the reader continues from the event that it found, so the break is reported once.
//!
//! Headers are checked by rebuilding and comparing them. The independent tool does the same for the
//! whole file, and this method cannot overlook a byte.
//!
//! Payloads are located by content rather than position, so an extra, swapped or altered member is
//! reported precisely and everything else is still checked. A member is matched by name only if no
//! content matches, and its digest fault has been reported by then. Payloads that only hold digests
//! (`setup_data`, `owned`) are resolved to the payloads that they refer to.
//!
//! The writer checks the event order at run time, because the state of a resumed archive is not
//! known at compile time. The reader uses the same function, so the two cannot disagree.
//!
//! We are stricter than the format. Payloads that refer to others must be canonical JSON, the
//! timestamp must be a string, and events must follow one grammar. `credentials_certificate` (3.3)
//! and tar end-of-archive blocks are rejected.
//!
//! Members are limited to 64 MiB and timestamps to 8¹¹ − 1 seconds. Heights and counts must be
//! below 2⁶⁴, and trustee numbers below 2³².

mod event;
mod fault;
mod group;
mod head;
mod member;
mod prefix;
mod reader;
#[cfg(test)]
mod tests;
mod writer;

pub use event::{Event, EventKind, Role, SizedEncryptedTally};
pub use fault::ArchiveFault;
pub use group::Payload;
pub use head::Timestamp;
pub use member::{HeaderField, MAX_MEMBER};
pub use prefix::{CompareError, Comparison, is_prefix};
pub use reader::{Content, Entry, Reader, Tip};
pub use writer::{SetupFiles, WriteError, Writer};
