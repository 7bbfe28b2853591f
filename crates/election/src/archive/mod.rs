//! Archives `.bel`: everything an election published, in one file that any Belenios 3.x program
//! reads.
//!
//! An archive is a concatenation of members ([`MAX_MEMBER`]): the head, then for each event its
//! payloads and the event itself. The events form a hash chain, and each payload is named by its
//! SHA-256. The format leaves no byte open, so the same events and payloads always give the same
//! file. [`Reader`] reads one event at a time and reports faults, [`Writer`] appends events,
//! [`is_prefix`] compares an older copy with a newer one. All of them work on bytes; the caller
//! opens the files.
//!
//! Why the reader goes on after a fault: an audit runs every check and names every culprit, and one
//! wrong header byte must not hide an invalid ballot. So faults are returned beside the entries, in
//! four classes ([`FaultClass`]), and reading stops only if the position of the next member is
//! unknown. After a break in the chain the reader continues from the event that it found, so that
//! one fault is reported once.
//!
//! Why headers are rebuilt and compared: this is the format's own rule (the independent tool
//! rebuilds the file and compares), and the only check that cannot forget a byte.
//!
//! Why payloads are found by content and not by position: an extra, swapped or altered member is
//! then reported as exactly that, and everything else is still checked. A member whose name claims
//! the digest is used only if no content matches; its fault has been reported by then. Payloads
//! that only carry digests (`setup_data`, `owned`) are not returned; the payloads that they refer
//! to are.
//!
//! Why the writer checks the order of events at run time: which event may come next is known only
//! when an archive is resumed. Reader and writer use the same function for it, so they cannot
//! disagree.
//!
//! Stricter than the format: canonical JSON also in payloads that refer to others, the timestamp
//! only as a string, one grammar for the order of events, no `credentials_certificate` (3.3), no
//! tar end-of-archive blocks.
//! Limits: 64 MiB for a member, times up to 8¹¹ − 1 seconds, heights and counts below 2⁶⁴, trustees
//! below 2³².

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
pub use fault::{ArchiveFault, FaultClass};
pub use group::Payload;
pub use head::Timestamp;
pub use member::{HeaderField, MAX_MEMBER};
pub use prefix::{CompareError, Comparison, is_prefix};
pub use reader::{Content, Entry, Reader, Tip};
pub use writer::{SetupFiles, WriteError, Writer};
