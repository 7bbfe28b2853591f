//! Checks that every bit flip and truncation of an archive is detected. These are integration tests
//! because they take minutes without optimisation.
//!
//! The cost is quadratic in the archive's length, so the longer sweeps only run with the scale
//! tests.

#![allow(clippy::as_conversions, reason = "the numbers are small and known")]

#[path = "../../crates/election/src/archive/tests/samples.rs"]
mod samples;

use samples::{MINI, event_ends, faults, is_faulty, ours};
use yepiao::election::archive::{ArchiveFault, Reader, SetupFiles, Timestamp, Writer};
use yepiao::election::audit::Check;
use yepiao::election::count::Count;

#[test]
#[ignore = "tests scale"]
fn every_flipped_bit_is_noticed() {
    let mut archive = ours();
    for at in 0..archive.len() {
        for bit in 0..8 {
            archive[at] ^= 1 << bit;
            assert!(is_faulty(&archive), "byte {at}, bit {bit}");
            archive[at] ^= 1 << bit;
        }
    }
}

fn assert_flipped_bytes_are_noticed(mut archive: Vec<u8>) {
    for at in 0..archive.len() {
        archive[at] ^= 1 << (at % 8);
        assert!(is_faulty(&archive), "byte {at}");
        archive[at] ^= 1 << (at % 8);
    }
}

#[test]
fn every_flipped_byte_is_noticed() {
    assert_flipped_bytes_are_noticed(ours());
}

#[test]
#[ignore = "tests scale"]
fn every_flipped_byte_of_a_real_archive_is_noticed() {
    assert_flipped_bytes_are_noticed(MINI.to_vec());
}

fn assert_truncations_are_noticed(archive: &[u8]) {
    let ends = event_ends(archive);
    for length in 0..archive.len() {
        let found = faults(&archive[..length]);
        if ends.contains(&(length as u64)) {
            assert_eq!(found, [], "{length}");
        } else if length == 1024 {
            // The header alone is well-formed, but contains no election.
            assert_eq!(found, [ArchiveFault::NoSetup { offset: 1024 }]);
        } else {
            assert!(found.iter().any(|fault| fault.check() == Check::Bytes), "{length}: {found:?}");
        }
    }
}

#[test]
fn every_truncation_is_noticed() {
    assert_truncations_are_noticed(&ours());
}

#[test]
#[ignore = "tests scale"]
fn every_truncation_of_a_real_archive_is_noticed() {
    assert_truncations_are_noticed(MINI);
}
