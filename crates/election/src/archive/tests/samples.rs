//! Two small sample archives and helpers for reading them, shared with
//! `tests/election/archive_bytes.rs`.

use super::{ArchiveFault, Count, Reader, SetupFiles, Timestamp, Writer};

pub(super) const MINI: &[u8] = include_bytes!("../../../../../tests/vectors/archives/mini.bel");

pub(super) const SETUP: SetupFiles<'_> =
    SetupFiles { election: b"{}", trustees: b"[]", credentials: b"[]" };

pub(super) fn time() -> Timestamp {
    Timestamp::new(1_795_375_819).unwrap()
}

/// An archive with every kind of event. Trustees and credentials have the same bytes, as have two
/// of the ballots.
pub(super) fn ours() -> Vec<u8> {
    let mut writer = Writer::create(Vec::new(), time(), SETUP).unwrap();
    writer.ballot(b"one").unwrap();
    writer.ballot(&[b'2'; 512]).unwrap();
    writer.ballot(b"one").unwrap();
    writer.end_ballots().unwrap();
    writer.encrypted_tally(b"[[]]", 2, Count(1 << 30)).unwrap();
    writer.partial_decryption(b"first", 1).unwrap();
    writer.partial_decryption(b"", 2).unwrap();
    writer.result(b"{\"result\":[]}").unwrap();
    writer.into_inner()
}

pub(super) fn faults(bytes: &[u8]) -> Vec<ArchiveFault> {
    Reader::new(bytes).flat_map(|entry| entry.faults).collect()
}

pub(super) fn is_faulty(bytes: &[u8]) -> bool {
    Reader::new(bytes).any(|entry| !entry.faults.is_empty())
}

/// Returns the offset after each event, where an archive may validly end.
pub(super) fn event_ends(bytes: &[u8]) -> Vec<u64> {
    let mut reader = Reader::new(bytes);
    let mut ends = Vec::new();
    while reader.next().is_some() {
        ends.push(reader.bytes_read());
    }
    ends
}
