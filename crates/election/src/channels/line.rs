//! Reads and writes `ballots.jsonl`, which records the channel and ID method of every electronic
//! and paper ballot in the log.
//!
//! Each line, including the last, is the canonical JSON (RFC 8785) of a [`Line`] followed by a line
//! feed. Lines are sorted by log index.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::channels::approval::Approvals;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::rules::Identification;

/// One minute in milliseconds.
const MINUTE: u64 = 60_000;
/// The maximum number of witnesses for one vote.
pub const MAX_ATTESTORS: usize = 8;
/// The maximum length of a witness's name, in characters.
pub const MAX_NAME: usize = 64;
/// The maximum line length in bytes. It allows for a full list of the longest names.
const MAX_LINE: usize = 4096;

/// The channel by which a vote was cast.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Channel {
    /// Online, from the voter's own device.
    Electronic,
    /// On paper, in an envelope.
    Paper,
    /// Electronically, with assistance and on someone else's device.
    Assisted,
}

/// A line of `ballots.jsonl`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Line {
    /// The index of the log entry.
    pub index: u64,
    /// The channel.
    pub channel: Channel,
    /// How the voter was identified, apart from holding the ballot link. For a paper ballot, this
    /// applies to the person who handed it in.
    pub level: Identification,
    /// The leaf's time, Unix milliseconds UTC, rounded down to the minute.
    pub time: u64,
    /// Digest of the slip's serial: [`serial_digest`].
    pub serial_digest: Digest,
    /// The witnesses' names, as given in the notice listing the tellers. Required for the `witness`
    /// ID method and for assisted ballots.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub attested_by: Vec<String>,
    /// These come from `exact/approvals.jws`, and are never part of the line's text.
    #[serde(skip)]
    pub approvals: Approvals,
}

/// Rounds a time in milliseconds down to the minute.
pub const fn minute(time: u64) -> u64 {
    time.saturating_sub(time.rem_euclid(MINUTE))
}

/// Returns the SHA-256 of the poll's secret, `yepiao/serial/v1|φ|` and the serial number.
///
/// A serial number has only 35 bits, so an unkeyed digest could be brute-forced. Whoever holds the
/// secret can later prove which slip was used.
pub fn serial_digest(secret: &[u8; 32], phi: &str, serial: &str) -> Digest {
    Digest::of_parts(&[secret, b"yepiao/serial/v1|", phi.as_bytes(), b"|", serial.as_bytes()])
}

/// An error in a `ballots.jsonl` file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {problem}")]
pub struct LineFault {
    /// The one-based line number.
    pub line: u64,
    /// The fault.
    pub problem: LineProblem,
}

/// A problem that can be detected without the log.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LineProblem {
    /// Not the canonical JSON of a line.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The line exceeds the maximum length.
    #[error("longer than {MAX_LINE} bytes")]
    TooLong,
    /// The line does not end with a line feed.
    #[error("does not end with a line feed")]
    NoEnd,
    /// The index is not greater than the previous line's.
    #[error("index {0} must be greater than the previous index")]
    Order(u64),
    /// The time is not a whole minute.
    #[error("time: not a whole minute")]
    Minute,
    /// A witness or a helper is not named.
    #[error("attested_by: at least one name is required")]
    NotAttested,
    /// The ID method needs other approvals, or another source of the ballot link.
    #[error("the approvals do not match the ID method")]
    NotApproved,
    /// An approver is not named, or one person gave both approvals.
    #[error("attested_by: each approval needs a different approver")]
    Approvers,
    /// A paper ballot has approvals, or an ID method that consists of them.
    #[error("a paper ballot cannot rest on a registration")]
    ApprovedPaper,
    /// A public line names a witness.
    #[error("attested_by: not allowed in a record of this format")]
    NotPublic,
    /// There are too many names, or a name is repeated, empty, too long or contains control
    /// characters.
    #[error(
        "attested_by: expected 1 to {MAX_ATTESTORS} distinct names of at most {MAX_NAME} \
         characters"
    )]
    Attestors,
}

/// Whether this is a valid name for a witness.
pub(crate) fn is_plain_name(name: &str) -> bool {
    !name.trim().is_empty()
        && name.chars().nth(MAX_NAME).is_none()
        && !name.chars().any(char::is_control)
}

impl Line {
    /// Makes the checks that need no names, and so apply to both editions.
    fn check_without_names(&self) -> Result<(), LineProblem> {
        if minute(self.time) != self.time {
            return Err(LineProblem::Minute);
        }

        let is_registered = self.approvals != Approvals::default()
            || matches!(self.level, Identification::Photo | Identification::TwoWitnesses);
        if self.channel == Channel::Paper && is_registered {
            return Err(LineProblem::ApprovedPaper);
        }
        Ok(())
    }

    fn check_public(&self) -> Result<(), LineProblem> {
        self.check_without_names()?;
        if self.attested_by.is_empty() { Ok(()) } else { Err(LineProblem::NotPublic) }
    }

    fn check(&self) -> Result<(), LineProblem> {
        self.check_without_names()?;

        let names = &self.attested_by;
        let needs_witness =
            self.level == Identification::Witness || self.channel == Channel::Assisted;
        if needs_witness && names.is_empty() {
            return Err(LineProblem::NotAttested);
        }
        if !self.approvals.support(self.level) {
            return Err(LineProblem::NotApproved);
        }
        if !self.approvals.are_named_by(names) {
            return Err(LineProblem::Approvers);
        }

        let is_first_occurrence =
            |(at, name): (usize, &String)| !names.iter().take(at).any(|other| other == name);
        if names.len() > MAX_ATTESTORS
            || !names.iter().all(|name| is_plain_name(name))
            || !names.iter().enumerate().all(is_first_occurrence)
        {
            return Err(LineProblem::Attestors);
        }
        Ok(())
    }
}

/// Reads `ballots.jsonl`. Stops at the first fault.
pub fn parse(bytes: &[u8]) -> Result<Vec<Line>, LineFault> {
    read(bytes, Line::check)
}

/// Reads `ballots.jsonl` in a record of version 4, where it has no witnesses.
pub fn parse_public(bytes: &[u8]) -> Result<Vec<Line>, LineFault> {
    read(bytes, Line::check_public)
}

/// Checks lines whose witnesses came from another file.
pub(crate) fn check_all(lines: &[Line]) -> Result<(), LineFault> {
    let mut lines = (1..).zip(lines);
    lines.try_for_each(|(line, one)| one.check().map_err(|problem| LineFault { line, problem }))
}

/// Finds the line of a log entry in sorted `lines`.
pub(crate) fn find(lines: &[Line], index: u64) -> Option<&Line> {
    lines.get(lines.binary_search_by_key(&index, |line| line.index).ok()?)
}

type Check = fn(&Line) -> Result<(), LineProblem>;

fn read(bytes: &[u8], check: Check) -> Result<Vec<Line>, LineFault> {
    let mut lines: Vec<Line> = Vec::new();
    for (number, text) in (1..).zip(bytes.split_inclusive(|byte| *byte == b'\n')) {
        let fault = |problem| LineFault { line: number, problem };
        if text.len() > MAX_LINE {
            return Err(fault(LineProblem::TooLong));
        }

        let text = text.strip_suffix(b"\n").ok_or(fault(LineProblem::NoEnd))?;
        let line: Line = from_jcs(text).map_err(|json| fault(json.into()))?;
        check(&line).map_err(fault)?;
        if lines.last().is_some_and(|last| last.index >= line.index) {
            return Err(fault(LineProblem::Order(line.index)));
        }
        lines.push(line);
    }
    Ok(lines)
}

/// Serialises `ballots.jsonl`, applying the same validation as [`parse`].
pub fn to_bytes(lines: &[Line]) -> Result<Vec<u8>, LineFault> {
    write(lines, Line::check)
}

/// Serialises `ballots.jsonl` for a record of version 4, leaving out the witnesses.
pub fn to_public_bytes(lines: &[Line]) -> Result<Vec<u8>, LineFault> {
    let lines = lines.iter().map(|line| Line {
        attested_by: Vec::new(),
        approvals: Approvals::default(),
        ..*line
    });
    write(&lines.collect::<Vec<_>>(), Line::check_public)
}

fn write(lines: &[Line], check: Check) -> Result<Vec<u8>, LineFault> {
    let mut bytes = Vec::new();
    let mut last = None;
    for (number, line) in (1..).zip(lines) {
        let fault = |problem| LineFault { line: number, problem };
        check(line).map_err(fault)?;
        if last.is_some_and(|last| last >= line.index) {
            return Err(fault(LineProblem::Order(line.index)));
        }

        last = Some(line.index);
        bytes.extend(to_jcs(line).map_err(|json| fault(json.into()))?);
        bytes.push(b'\n');
    }
    Ok(bytes)
}
