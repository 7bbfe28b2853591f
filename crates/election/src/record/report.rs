//! The report of a record's audit.

use std::collections::BTreeMap;

use yepiao_crypto::hash::Digest;

use super::check::RecordCheck;
use super::edition::RecordFormat;
use super::fault::RecordFault;
use super::remarks::Remarks;
use crate::audit::{CheckFindings, CheckResult, Report, Status};
use crate::channels::public_turnout::PublicParticipation;
use crate::channels::turnout::Participation;
use crate::head_counts::Edition;
use crate::log::closing::Statement;
use crate::log::opening::Opening;
use crate::log::replay::{Cancellation, LoggedVoid};

/// The stage that the poll had reached when the record was made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecordStage {
    /// Voting has closed and the paper ballots are counted. Trustees audit the record at this stage
    /// before signing.
    Closed,
    /// The poll was cancelled (取消) and has no result.
    Cancelled,
    /// Enough trustees have signed the closing statement.
    Signed,
    /// At least one trustee has published shares.
    Decrypting,
    /// The result has been computed and certified.
    Counted,
}

/// The outcome of an audit.
pub struct RecordReport {
    /// One entry for each check, in the order of [`RecordCheck::ALL`].
    pub checks: Vec<RecordCheckResult>,
    pub format: RecordFormat,
    pub edition: Edition,
    pub archives: ArchiveReports,
    /// The stage that the poll had reached when the record was made.
    pub stage: RecordStage,
    /// The opening, if it can be read.
    pub opening: Option<Opening>,
    /// The number of log entries of each kind.
    pub log: LogCounts,
    /// The decisions to void ballots, in log order.
    pub voids: Vec<LoggedVoid>,
    /// The cancellation, if the poll was cancelled.
    pub cancelled: Option<Cancellation>,
    /// The recomputed turnout, in a full record.
    pub participation: Option<Participation>,
    /// The turnout without areas by channel, in either edition of version 4.
    pub public_participation: Option<PublicParticipation>,
    /// Remarks on the result that are not faults. In a public record, every voter in them has an
    /// area of 1, and there is no second tally.
    pub remarks: Remarks,
    /// The statement that the trustees must sign, recomputed.
    pub statement: Option<Statement>,
    /// SHA-256 of every file.
    pub digests: BTreeMap<String, Digest>,
    /// The names of the cosigners who signed the checkpoint.
    pub cosigned: Vec<String>,
}

/// The reports on `people.bel` and `area.bel`.
pub struct ArchiveReports {
    pub people: Report,
    /// `None` in a public record.
    pub area: Option<Report>,
}

impl ArchiveReports {
    pub fn iter(&self) -> impl Iterator<Item = &Report> {
        std::iter::once(&self.people).chain(&self.area)
    }
}

/// Numbers of entries in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct LogCounts {
    /// Leaves.
    pub leaves: u64,
    /// All electronic ballots, including those that do not count.
    pub ballots: u64,
    /// Ballots that count.
    pub counting: u64,
    /// Paper ballots.
    pub papers: u64,
}

/// The result of one check.
pub type RecordCheckResult = CheckResult<RecordCheck, RecordFinding>;

/// A fault and its file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordFinding {
    /// The file; empty for the zip as a whole.
    pub file: String,
    /// The fault.
    pub fault: RecordFault,
}

impl RecordReport {
    /// Whether no check failed or was impossible, in the record and in both archives.
    pub fn is_valid(&self) -> bool {
        self.archives.iter().all(Report::is_valid)
            && !self.checks.iter().any(CheckResult::invalidates)
    }

    /// Whether the zip fails its own header or checksum checks. A corrupted download causes this,
    /// and also makes most other checks fail in ways that look like tampering.
    pub fn is_damaged(&self) -> bool {
        self.of(RecordCheck::Container).is_some_and(|result| result.status == Status::Failed)
    }

    /// One check's outcome.
    pub fn of(&self, check: RecordCheck) -> Option<&RecordCheckResult> {
        self.checks.iter().find(|result| result.check == check)
    }
}

/// The findings of all checks while the audit runs.
#[derive(Debug, Default)]
pub(super) struct RecordFindings(BTreeMap<RecordCheck, CheckFindings<RecordFinding>>);

impl RecordFindings {
    /// Records that the check ran and examined `count` more things, which may be 0.
    pub(super) fn examine(&mut self, check: RecordCheck, count: usize) {
        self.0.entry(check).or_default().examine(u64::try_from(count).unwrap_or(u64::MAX));
    }

    pub(super) fn fail(&mut self, check: RecordCheck, file: &str, fault: impl Into<RecordFault>) {
        let finding = RecordFinding { file: file.to_owned(), fault: fault.into() };
        self.0.entry(check).or_default().fail(finding);
    }

    pub(super) fn fail_all(
        &mut self,
        check: RecordCheck,
        file: &str,
        faults: Vec<impl Into<RecordFault>>,
    ) {
        faults.into_iter().for_each(|fault| self.fail(check, file, fault));
    }

    /// Builds the results. `reached` says whether a check applies at the record's stage.
    pub(super) fn close(
        &mut self,
        reached: impl Fn(RecordCheck) -> bool,
    ) -> Vec<RecordCheckResult> {
        let close = |check| self.0.remove(&check).unwrap_or_default().close(check, reached(check));
        RecordCheck::ALL.into_iter().map(close).collect()
    }
}
