//! Faults of an archive, each with its position in the file.

use yepiao_crypto::hash::Digest;

use super::event::{EventKind, Role};
use super::member::{HeaderField, MAX_MEMBER};
use crate::audit::Check;
use crate::json::JsonFault;

/// A structural fault in an archive.
///
/// `offset` is a zero-based byte position in the file. `name` is the name in a member's header,
/// with bytes other than printable ASCII escaped. `height` is an event's number.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ArchiveFault {
    /// The input could not be read further. Reading stops.
    #[error("byte {offset}: cannot be read: {reason}")]
    Read {
        /// Bytes read before the error.
        offset: u64,
        /// The I/O error message.
        reason: String,
    },
    /// The file does not begin like an archive. Reading stops.
    #[error("not a Belenios archive: its first member is not BELENIOS")]
    NotAnArchive,
    /// The file ends inside a member. Reading stops.
    #[error("byte {offset}: the file ends inside the member that begins at byte {member}")]
    Truncated {
        /// Length of the file.
        offset: u64,
        /// Offset of the incomplete member.
        member: u64,
    },
    /// The file ends after the payloads of an event, before the event.
    #[error("byte {offset}: the file ends after {members} data members with no event after them")]
    EndsInsideGroup {
        /// Length of the file.
        offset: u64,
        /// The number of data members after the last event.
        members: usize,
    },
    /// A block of zeros was found instead of a member. Ordinary tar files end this way, but
    /// election archives never do. Reading stops.
    #[error("byte {offset}: expected a member, found a block of zeros")]
    Zeros {
        /// Offset of the block.
        offset: u64,
    },
    /// The size in a header is not 11 octal digits, so the next member cannot be located. Reading
    /// stops.
    #[error("byte {offset}: the size of member \"{name}\" is not 11 octal digits")]
    Size {
        /// Offset of the size.
        offset: u64,
        /// The member.
        name: String,
    },
    /// A member is larger than [`MAX_MEMBER`]. Reading stops.
    #[error("byte {offset}: member \"{name}\" is {size} bytes, but the limit is {MAX_MEMBER}")]
    TooBig {
        /// Offset of the member.
        offset: u64,
        /// The member.
        name: String,
        /// The size declared in the header, in bytes.
        size: u64,
    },
    /// A header differs from the canonical header for its name, size and time. The checksum is
    /// reported only if no other field is wrong. A corrupted name or size shows up as a checksum
    /// mismatch, followed by further faults.
    #[error("byte {offset}: invalid byte in the header of member \"{name}\" ({field})")]
    Header {
        /// The first wrong byte.
        offset: u64,
        /// The member.
        name: String,
        /// The header field that contains the byte.
        field: HeaderField,
    },
    /// A name that no member can have at this position.
    #[error("byte {offset}: \"{name}\" is not a valid member name at this position")]
    Name {
        /// Offset of the member.
        offset: u64,
        /// The name as found.
        name: String,
    },
    /// The padding after a body contains a non-zero byte.
    #[error("byte {offset}: non-zero padding after the body of member \"{name}\"")]
    Padding {
        /// The first such byte.
        offset: u64,
        /// The member.
        name: String,
    },
    /// The first member is not of the form `{"version":1,"timestamp":"…"}`.
    #[error("byte {offset}: the body of BELENIOS: {fault}")]
    Head {
        /// Offset of the body.
        offset: u64,
        /// The fault.
        fault: JsonFault,
    },
    /// A version of the format other than 1.
    #[error(
        "byte {offset}: version {found} of the archive format is not supported; expected version 1"
    )]
    Version {
        /// Offset of the first member's body.
        offset: u64,
        /// The version found.
        found: u32,
    },
    /// The time in the first member's body is not the one in its header.
    #[error(
        "byte {offset}: the time in the BELENIOS header does not match the time in its body, \
         {timestamp}"
    )]
    HeadTime {
        /// Offset of the time in the header.
        offset: u64,
        /// The Unix timestamp in the body.
        timestamp: u64,
    },

    /// A member whose name is not the SHA-256 of its body.
    #[error("byte {offset}: the body of member \"{name}\" has SHA-256 {actual}")]
    Digest {
        /// Offset of the member.
        offset: u64,
        /// The member.
        name: String,
        /// SHA-256 of its body.
        actual: Digest,
    },
    /// A data member that the event after it does not refer to.
    #[error("byte {offset}: no event refers to member \"{name}\"")]
    Unreferenced {
        /// Offset of the member.
        offset: u64,
        /// The member.
        name: String,
    },
    /// A payload is missing: no data member before its event has this content or this name.
    #[error("byte {offset}: event {height}: its {role} {digest} is missing")]
    Missing {
        /// Offset of the event.
        offset: u64,
        /// The event.
        height: u64,
        /// Which payload.
        role: Role,
        /// SHA-256 of the payload.
        digest: Digest,
    },
    /// An event that must refer to a payload and does not.
    #[error("byte {offset}: event {height} ({kind}) has no payload")]
    NoReference {
        /// Offset of the event.
        offset: u64,
        /// The event.
        height: u64,
        /// Its type.
        kind: EventKind,
    },
    /// An `EndBallots` event that refers to a payload.
    #[error("byte {offset}: event {height} ({kind}) must not have a payload")]
    StrayReference {
        /// Offset of the event.
        offset: u64,
        /// The event.
        height: u64,
        /// Its type.
        kind: EventKind,
    },
    /// A payload that refers to others (`setup_data`, `sized_encrypted_tally`, `owned`) is not the
    /// canonical JSON of its fields.
    #[error("byte {offset}: event {height}: its {role}: {fault}")]
    Reference {
        /// Offset of the payload's member.
        offset: u64,
        /// The event.
        height: u64,
        /// Which payload.
        role: Role,
        /// The fault.
        fault: JsonFault,
    },
    /// `setup_data` with the optional field `credentials_certificate` of the independent tool 3.3.
    /// It is refused: older releases cannot read it, and what it certifies is not checked here.
    #[error(
        "byte {offset}: setup_data has the field credentials_certificate, which is not supported"
    )]
    CredentialsCertificate {
        /// Offset of the payload's member.
        offset: u64,
    },

    /// An event that is not the canonical JSON of its fields.
    #[error("byte {offset}: event {height}: {fault}")]
    EventJson {
        /// Offset of the event.
        offset: u64,
        /// The number it should have.
        height: u64,
        /// The fault.
        fault: JsonFault,
    },
    /// An event whose number does not follow the one before.
    #[error("byte {offset}: found event {found}, expected event {expected}")]
    Height {
        /// Offset of the event.
        offset: u64,
        /// The previous event's height plus one, or 0 for the first event.
        expected: u64,
        /// The height stated in the event.
        found: u64,
    },
    /// An event that does not name the one before it as its parent.
    #[error(
        "byte {offset}: event {height} has parent {} instead of {}",
        or_none(.found),
        or_none(.expected)
    )]
    Parent {
        /// Offset of the event.
        offset: u64,
        /// The event.
        height: u64,
        /// SHA-256 of the previous event, if there is one.
        expected: Option<Digest>,
        /// The parent stated in the event.
        found: Option<Digest>,
    },

    /// An event out of order.
    #[error("byte {offset}: event {height}: {kind} cannot follow {}", or_nothing(.after))]
    Order {
        /// Offset of the event.
        offset: u64,
        /// The event.
        height: u64,
        /// Its type.
        kind: EventKind,
        /// The furthest event so far, or `None` at the start of the archive.
        after: Option<EventKind>,
    },
    /// An event's payloads are not in the order that the format requires.
    #[error("byte {offset}: event {height}: its {role} is out of order among its payloads")]
    MemberOrder {
        /// Offset of the payload's member.
        offset: u64,
        /// The event.
        height: u64,
        /// The first payload that comes too early.
        role: Role,
    },
    /// The archive has no event at all, so no Setup.
    #[error("byte {offset}: the file contains no events")]
    NoSetup {
        /// Length of the file.
        offset: u64,
    },
}

impl ArchiveFault {
    /// The audit check that this fault fails.
    pub fn check(&self) -> Check {
        match self {
            Self::Read { .. }
            | Self::NotAnArchive
            | Self::Truncated { .. }
            | Self::EndsInsideGroup { .. }
            | Self::Zeros { .. }
            | Self::Size { .. }
            | Self::TooBig { .. }
            | Self::Header { .. }
            | Self::Name { .. }
            | Self::Padding { .. }
            | Self::Head { .. }
            | Self::Version { .. }
            | Self::HeadTime { .. } => Check::Bytes,
            Self::Digest { .. }
            | Self::Unreferenced { .. }
            | Self::Missing { .. }
            | Self::NoReference { .. }
            | Self::StrayReference { .. }
            | Self::Reference { .. }
            | Self::CredentialsCertificate { .. } => Check::Digests,
            Self::EventJson { .. } | Self::Height { .. } | Self::Parent { .. } => Check::Chain,
            Self::Order { .. } | Self::MemberOrder { .. } | Self::NoSetup { .. } => Check::Grammar,
        }
    }
}

fn or_none(digest: &Option<Digest>) -> String {
    digest.map_or_else(|| "none".into(), |digest| digest.to_string())
}

fn or_nothing(kind: &Option<EventKind>) -> String {
    kind.map_or_else(|| "the header; the first event must be Setup".into(), |kind| kind.to_string())
}
