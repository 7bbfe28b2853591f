//! Finds the sample files, and makes corrupted copies of them.

use std::fs;
use std::path::{Path, PathBuf};

use crate::interop::archive;

pub(crate) fn test_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(path)
}

/// A finished Belenios election with two ballots, an individual trustee and a 2-of-3 group.
pub(crate) fn mini() -> PathBuf {
    test_path("vectors/archives/mini.bel")
}

pub(crate) fn write(folder: &tempfile::TempDir, name: &str, bytes: &[u8]) -> PathBuf {
    let path = folder.path().join(name);
    fs::write(&path, bytes).unwrap();
    path
}

/// Changes the first digit of the first proof response. The new digit is 1 or 2, so even a 76-digit
/// response stays in range.
pub(crate) fn flip_a_proof(ballot: &[u8]) -> Vec<u8> {
    let mut ballot = ballot.to_vec();
    let key = b"\"response\":\"";
    let at = ballot.windows(key.len()).position(|w| w == key).unwrap() + key.len();
    ballot[at] = if ballot[at] == b'1' { b'2' } else { b'1' };
    ballot
}

/// The reference archive with a corrupted proof in its second ballot, and an intact hash chain.
pub(crate) fn mini_with_invalid_second_ballot() -> Vec<u8> {
    let original = fs::read(mini()).unwrap();
    let mut number = 0;
    archive::rechain(&original, |kind, body| {
        if kind != "Ballot" {
            return body.to_vec();
        }
        number += 1;
        if number == 2 { flip_a_proof(body) } else { body.to_vec() }
    })
    .unwrap()
}
