//! Rebuilds both archives from opening, log and ballots, and compares them with those in the
//! record.

use std::collections::HashMap;
use std::io::{Read, Seek};

use rayon::prelude::*;
use yepiao_crypto::elgamal::EncodedCiphertext;
use yepiao_crypto::hash::Digest;

use super::streams::{Compare, Lines, MaybeStream};
use super::{Sides, Work};
use crate::archive::{SetupFiles, WriteError, Writer};
use crate::audit::{AuditedArchive, Progress, Stage};
use crate::count::Count;
use crate::json::to_canonical;
use crate::log::replay::{History, LoggedBallot};
use crate::record::check::RecordCheck;
use crate::record::fault::{RecordFault, Side};
use crate::record::files::{CAST, PEOPLE};
use crate::record::reader::Record;

/// The maximum size of a ballot: 16,384 ciphertexts and branches of under a kilobyte each.
const MAX_BALLOT_BYTES: u64 = 16 << 20;
/// The maximum number of ballots in a chunk.
const CHUNK: usize = 256;
/// A chunk ends when it holds this many bytes.
const CHUNK_BYTES: usize = 8 << 20;

type Rebuilder<'r, R> = Writer<Compare<'r, R>>;

impl<'r, R: Read + Seek + Send> Work<'r, R> {
    /// Reads every logged ballot once and writes both archives.
    pub(super) fn rebuild(
        &mut self,
        history: Option<&History>,
        sides: &Sides,
        progress: &mut dyn FnMut(Progress),
    ) {
        let stream = MaybeStream(self.record.stream(CAST));
        let Some(history) = history.filter(|_| stream.0.is_some()) else {
            return self.finish(CAST, stream);
        };
        self.findings.examine(RecordCheck::Cast, history.ballots.len());

        let mut rebuilt = match start_archives(self.record, history, sides).transpose() {
            Ok(writers) => writers,
            Err(error) => {
                self.report_write_error(PEOPLE, &error);
                None
            }
        };

        let mut matcher = BallotMatcher {
            next: 0,
            history,
            positions_by_digest: positions_by_digest(history),
            faults: Vec::new(),
        };
        let mut lines = Lines::new(stream, MAX_BALLOT_BYTES);
        let mut read = self.read;
        loop {
            let chunk = read_chunk(&mut lines, &mut matcher);
            let Some(last) = chunk.last() else { break };
            let ballots = u64::try_from(last.0.saturating_add(1)).unwrap_or(u64::MAX);
            let size: usize = chunk.iter().map(|(_, bytes)| bytes.len()).sum();
            read = read.saturating_add(u64::try_from(size).unwrap_or(u64::MAX));

            let counting = matcher.check_chunk(sides, &chunk);
            if let Some(writers) = &mut rebuilt {
                let write = |writer: &mut Rebuilder<'r, R>| {
                    counting.iter().try_for_each(|ballot| writer.ballot(ballot).map(drop))
                };
                if let Err(error) = writers.par_iter_mut().try_for_each(write) {
                    self.report_write_error(PEOPLE, &error);
                    rebuilt = None;
                }
            }
            progress(Progress { bytes: read, ballots });
        }

        matcher.report_missing_up_to(history.ballots.len());
        self.findings.fail_all(RecordCheck::Cast, CAST, matcher.faults);
        self.finish(CAST, lines.into_stream());

        match rebuilt {
            Some(writers) if history.closed.is_some() => self.end(writers, sides),
            Some(writers) => self.end_cancelled(writers, sides),
            None => {}
        }
    }

    fn report_write_error(&mut self, file: &str, error: &WriteError) {
        self.fail(RecordCheck::Rebuilt, file, RecordFault::NotRebuilt(error.to_string()));
    }

    /// Finishes the comparison for a poll that was cancelled during voting. Its archives have
    /// ballots but no tally.
    fn end_cancelled(&mut self, writers: Vec<Rebuilder<'r, R>>, sides: &Sides) {
        for (writer, (side, audited)) in writers.into_iter().zip(sides.each()) {
            self.findings.examine(RecordCheck::Rebuilt, audited.facts.ballots.len());
            let fault = match writer.into_inner().whole_difference() {
                Ok(None) => continue,
                Ok(Some(offset)) => RecordFault::Rebuilt(offset),
                Err(error) => RecordFault::Read(error.to_string()),
            };
            self.fail(RecordCheck::Rebuilt, side.file(), fault);
        }
    }

    /// Writes the encrypted tallies, and reports the first byte in which an archive differs.
    fn end(&mut self, writers: Vec<Rebuilder<'r, R>>, sides: &Sides) {
        for (mut writer, (side, audited)) in writers.into_iter().zip(sides.each()) {
            let file = side.file();
            self.findings.examine(RecordCheck::Rebuilt, audited.facts.ballots.len());

            let (voters, weight) = audited.report.counted;
            let rows: Vec<_> =
                audited.facts.tally.iter().map(|row| EncodedCiphertext::of_all(row)).collect();
            let written = writer.end_ballots().and_then(|_| {
                let tally = to_canonical(&rows)?;
                writer.encrypted_tally(&tally, voters, Count(weight))
            });
            if let Err(error) = written {
                self.report_write_error(file, &error);
            }

            if let Some(offset) = writer.into_inner().difference() {
                self.fail(RecordCheck::Rebuilt, file, RecordFault::Rebuilt(offset));
            }
            if audited.report.stage < Stage::Tallied {
                self.fail(RecordCheck::Files, file, RecordFault::NotTallied);
            }
        }
    }
}

/// Starts both archives from the log's timestamp and the record's setup files. Returns `None` if
/// voting never ended.
fn start_archives<'r, R: Read + Seek>(
    record: &'r Record<R>,
    history: &History,
    sides: &Sides,
) -> Option<Result<Vec<Rebuilder<'r, R>>, WriteError>> {
    let time = history.timestamp()?;
    let shared = &sides.people.facts.setup;
    let create = |(side, audited): (Side, &AuditedArchive)| {
        let setup = SetupFiles {
            election: &shared.election,
            trustees: &shared.trustees,
            credentials: &audited.facts.setup.credentials,
        };
        Writer::create(Compare::new(MaybeStream(record.stream(side.file()))), time, setup)
    };
    Some(sides.each().map(create).collect())
}

/// Reading stops after this many faults, because each one is held in memory.
const MAX_FAULTS: usize = 1 << 16;

/// Assigns the lines of `cast.jsonl` to the logged ballots, in the order of the log.
struct BallotMatcher<'h> {
    /// Position of the next ballot.
    next: usize,
    history: &'h History,
    /// Positions by digest.
    positions_by_digest: HashMap<Digest, usize>,
    faults: Vec<RecordFault>,
}

fn positions_by_digest(history: &History) -> HashMap<Digest, usize> {
    history.ballots.iter().enumerate().map(|(position, ballot)| (ballot.sha256, position)).collect()
}

impl BallotMatcher<'_> {
    /// Checks a chunk of ballots against the log; returns those that count.
    fn check_chunk<'c>(&mut self, sides: &Sides, chunk: &'c [(usize, Vec<u8>)]) -> Vec<&'c [u8]> {
        let election = sides.people.facts.election.as_ref();
        let has_expected_prefix = |ballot: &LoggedBallot, bytes: &[u8]| {
            // Every canonical ballot for this election and credential starts with this prefix.
            election.is_none_or(|election| {
                let uuid = &election.parameters().uuid;
                let phi = election.phi();
                let prefix = format!(
                    r#"{{"election_uuid":"{uuid}","election_hash":"{phi}","credential":"{}","#,
                    ballot.credential
                );
                bytes.starts_with(prefix.as_bytes())
            })
        };

        let mut counting = Vec::new();
        for (position, bytes) in chunk {
            let Some(ballot) = self.history.ballots.get(*position) else { continue };
            if !has_expected_prefix(ballot, bytes) {
                self.faults.push(RecordFault::BallotCredential(ballot.index));
            }
            if ballot.counts() {
                counting.push(bytes.as_slice());
            }
        }
        counting
    }

    /// Finds the position of the next line by its digest; reports missing ballots.
    fn locate(&mut self, digest: Digest, line: usize) -> Option<usize> {
        match self.positions_by_digest.get(&digest).copied() {
            Some(position) if position >= self.next => {
                self.report_missing_up_to(position);
                self.next = position.saturating_add(1);
                Some(position)
            }
            _ => {
                let expected = self.history.ballots.get(self.next).map(|ballot| ballot.index);
                let line = u64::try_from(line).unwrap_or(u64::MAX);
                self.faults.push(
                    expected.map_or(RecordFault::BallotExtra(line), RecordFault::BallotOther),
                );
                None
            }
        }
    }

    fn report_missing_up_to(&mut self, position: usize) {
        let missing = self.history.ballots.get(self.next..position).unwrap_or_default();
        self.faults.extend(missing.iter().map(|ballot| RecordFault::BallotMissing(ballot.index)));
        self.next = position;
    }
}

/// The next ballots with their positions in the log. Ballots that the log does not have are
/// reported and left out.
fn read_chunk<R: Read + Seek>(
    lines: &mut Lines<'_, R>,
    matcher: &mut BallotMatcher<'_>,
) -> Vec<(usize, Vec<u8>)> {
    let mut found = Vec::new();
    // Beyond the limit, further faults would add no information.
    while found.is_empty() && matcher.faults.len() < MAX_FAULTS {
        let mut chunk = Vec::new();
        let mut size = 0_usize;
        let mut ended = false;
        while chunk.len() < CHUNK && size < CHUNK_BYTES {
            match lines.next() {
                Some(Ok(line)) => {
                    size = size.saturating_add(line.len());
                    chunk.push(line);
                }
                Some(Err(_)) => {
                    matcher.faults.push(RecordFault::Line(
                        u64::try_from(matcher.next.saturating_add(1)).unwrap_or(u64::MAX),
                    ));
                    ended = true;
                    break;
                }
                None => {
                    ended = true;
                    break;
                }
            }
        }

        let digests: Vec<Digest> = chunk.par_iter().map(|line| Digest::of(line)).collect();
        for (line, digest) in chunk.into_iter().zip(digests) {
            let number = matcher.next.saturating_add(1);
            if let Some(position) = matcher.locate(digest, number) {
                found.push((position, line));
            }
        }
        if ended {
            break;
        }
    }
    found
}
