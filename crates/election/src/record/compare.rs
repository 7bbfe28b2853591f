//! Checks that a newer record continues an older one of the same poll.

use std::io::{self, Read, Seek};

use yepiao_crypto::hash::Digest;

use super::audit::streams::{Lines, MAX_LEAF, MIN_LEAF, MaybeStream};
use super::edition::{PublicRuling, PublicSupplement};
use super::files::{self, CERTIFICATE, CLOSING, LOG, OPENING, README_EN, RULINGS, SUPPLEMENT};
use super::reader::Record;
use super::supplement::Supplement;
use crate::jcs::{from_jcs, parse_lines};
use crate::log::closing::Closing;
use crate::log::opening::Opening;
use crate::log::tree::leaf_hash;
use crate::ruling::{self, Ruling};

/// The result of comparing a newer record with an older one of the same poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordComparison {
    /// The older log is a prefix of the newer one, and the trustees have not signed a different
    /// statement.
    Continues {
        /// The number of leaves in the older log.
        leaves: u64,
        /// Whether both logs have the same length.
        same: bool,
    },
    /// The records have different openings, so they belong to different polls even if their names
    /// match.
    OtherPoll,
    /// A leaf was changed. If the log's key signed both checkpoints, they prove the fork.
    Differs {
        /// The first leaf that differs, from 0.
        index: u64,
    },
    /// The newer log ends before the older one does.
    Shorter {
        /// The number of leaves in the newer log.
        leaves: u64,
    },
    /// The records have different closing statements, so a trustee signed twice.
    OtherStatement,
    /// The older record is at a later stage: the trustees' shares, the certificate, a ruling or a
    /// disclosed fact were removed since.
    Withdrawn,
}

/// Compares an `older` record with the log and the files of a newer one. Neither record is checked
/// for faults.
///
/// `leaf_hashes` are those of the newer log, [`super::AuditedRecord::leaf_hashes`].
pub fn compare<O: Read + Seek, N: Read + Seek>(
    older: &Record<O>,
    newer: &Record<N>,
    leaf_hashes: &[Digest],
) -> io::Result<RecordComparison> {
    let digest = |file: Option<super::reader::File>| file.map(|file| file.digest);
    let opened = digest(older.file(OPENING)?);
    if opened.is_none() || opened != digest(newer.file(OPENING)?) {
        return Ok(RecordComparison::OtherPoll);
    }

    let older_hashes = leaves(older)?;
    let count = |leaves: usize| u64::try_from(leaves).unwrap_or(u64::MAX);
    let same = older_hashes.iter().zip(leaf_hashes).take_while(|(a, b)| a == b).count();
    if same < older_hashes.len().min(leaf_hashes.len()) {
        return Ok(RecordComparison::Differs { index: count(same) });
    }
    if leaf_hashes.len() < older_hashes.len() {
        return Ok(RecordComparison::Shorter { leaves: count(leaf_hashes.len()) });
    }

    let signed =
        |file: Option<super::reader::File>| Some(Closing::parse(&file?.bytes).ok()?.statement);
    if let (Some(first), Some(second)) =
        (signed(older.file(CLOSING)?), signed(newer.file(CLOSING)?))
        && first != second
    {
        return Ok(RecordComparison::OtherStatement);
    }

    let is_decryption_file =
        |name: &&str| matches!(*name, CLOSING | CERTIFICATE) || files::strong_owner(name).is_some();
    let has = |name: &str| newer.container().lists(name);
    if older.container().names().filter(is_decryption_file).any(|name| !has(name)) {
        return Ok(RecordComparison::Withdrawn);
    }

    if let Some(earlier) = older.file(RULINGS)?
        && !newer.file(RULINGS)?.is_some_and(|later| later.bytes.starts_with(&earlier.bytes))
    {
        return Ok(RecordComparison::Withdrawn);
    }

    if !keeps_supplement(older, newer)? {
        return Ok(RecordComparison::Withdrawn);
    }

    Ok(RecordComparison::Continues {
        leaves: count(older_hashes.len()),
        same: older_hashes.len() == leaf_hashes.len(),
    })
}

/// Whether the newer record still discloses what the older one's supplement did.
fn keeps_supplement<O: Read + Seek, N: Read + Seek>(
    older: &Record<O>,
    newer: &Record<N>,
) -> io::Result<bool> {
    let Some(mut earlier) = read_supplement(older)? else { return Ok(true) };
    let Some(later) = read_supplement(newer)? else { return Ok(false) };

    let rulings = newer.file(RULINGS)?.and_then(|file| read_rulings(&file.bytes));
    let new_ruling = rulings.iter().flatten().skip(earlier.facts.corrections).last();

    // A later vote can settle a warning about local law. The audit keeps those in the log.
    earlier.facts.place_warnings.clear();
    let mut complete = later.facts.clone();
    complete.carry_over(&earlier.facts, new_ruling.map(|ruling| &ruling.facts));

    let is_listed = |period| later.facts.periods.iter().any(|short| short.period == period);
    let keeps_periods = earlier.facts.periods.iter().all(|short| is_listed(short.period));
    Ok(later.size >= earlier.size && keeps_periods && complete == later.facts)
}

/// Two records can have different editions, so version 4 is compared in head counts.
fn read_rulings(bytes: &[u8]) -> Option<Vec<Ruling>> {
    ruling::parse(bytes).ok().or_else(|| {
        let rulings = parse_lines(bytes, from_jcs::<PublicRuling>).ok()?;
        Some(rulings.into_iter().map(PublicRuling::into_unit_areas).collect())
    })
}

/// Ignores a supplement that the service did not sign, because anybody could have added it.
fn read_supplement<R: Read + Seek>(record: &Record<R>) -> io::Result<Option<Supplement>> {
    let opening = record.file(OPENING)?.and_then(|file| Opening::parse(&file.bytes).ok());
    let (Some(opening), Some(readme), Some(certificate)) =
        (opening, record.file(README_EN)?, record.file(CERTIFICATE)?)
    else {
        return Ok(None);
    };

    let key = &opening.keys.certificate;
    Ok(match record.file(SUPPLEMENT)? {
        Some(file) => PublicSupplement::open(&file.bytes, key).ok().map(|signed| Supplement {
            facts: signed.facts.into_unit_areas().into(),
            size: signed.size,
        }),
        None => Supplement::read(&readme.bytes, certificate.digest, key).ok().flatten(),
    })
}

/// Hashes a log's leaves without validating them.
fn leaves<R: Read + Seek>(record: &Record<R>) -> io::Result<Vec<Digest>> {
    let mut lines = Lines::new(MaybeStream(record.stream(LOG)), MAX_LEAF);
    let mut hashes = Vec::new();
    // Nothing is compared after a line that is not a leaf.
    while let Some(Ok(line)) = lines.next() {
        if line.len() < MIN_LEAF {
            break;
        }
        hashes.push(leaf_hash(&line));
    }
    Ok(hashes)
}
