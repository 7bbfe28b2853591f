//! The report of a record's audit.

use std::collections::BTreeMap;

use yepiao_crypto::hash::Digest;

use super::check::RecordCheck;
use super::fault::RecordFault;
use super::remarks::Remarks;
use crate::audit::{Report, Status};
use crate::certificate::Certificate;
use crate::channels::turnout::Participation;
use crate::log::closing::Statement;
use crate::log::opening::Opening;
use crate::log::replay::{Cancellation, LoggedVoid};

/// Findings kept for one check; more are only counted.
const KEPT: usize = 20;

/// How far a poll had come when the record was made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecordStage {
    /// The voting was closed and the paper counted; nobody has signed anything. Trustees check a
    /// record of this stage before they sign.
    Closed,
    /// Cancelled 取消: there is and will be no result.
    Cancelled,
    /// Enough trustees have signed what is to be decrypted.
    Signed,
    /// At least one trustee has published shares.
    Decrypting,
    /// The result is there, with its certificate.
    Counted,
}

/// The outcome of an audit.
pub struct RecordReport {
    /// One entry for each check, in the order of [`RecordCheck::ALL`].
    pub checks: Vec<RecordCheckResult>,
    /// The reports on `people.bel` and `area.bel`.
    pub archives: [Report; 2],
    /// How far the poll had come.
    pub stage: RecordStage,
    /// The opening, if it can be read.
    pub opening: Option<Opening>,
    /// Leaves of the log, and how many of them are ballots, ballots that count, and paper.
    pub log: LogCounts,
    /// The decisions by which ballots were taken out, in the order of the log.
    pub voids: Vec<LoggedVoid>,
    /// The cancellation, if the poll was cancelled.
    pub cancelled: Option<Cancellation>,
    /// Who took part, recomputed.
    pub participation: Option<Participation>,
    /// The expected certificate, recomputed from the totals. With a choice or an extent it is
    /// `None`, and only [`super::AuditedRecord::decision`] has it.
    pub outcome: Option<Certificate>,
    /// Remarks on the result that are not faults.
    pub remarks: Remarks,
    /// The statement that the trustees must sign, recomputed.
    pub statement: Option<Statement>,
    /// SHA-256 of every file.
    pub digests: BTreeMap<String, Digest>,
    /// Names of the cosigners that signed the head of the log.
    pub cosigned: Vec<String>,
}

/// Numbers of entries in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct LogCounts {
    /// Leaves.
    pub leaves: u64,
    /// Ballots, also those that do not count.
    pub ballots: u64,
    /// Ballots that count.
    pub counting: u64,
    /// Voters on paper.
    pub papers: u64,
}

/// The result of one check.
#[derive(Debug, Clone)]
pub struct RecordCheckResult {
    /// Which check.
    pub check: RecordCheck,
    /// Whether it passed.
    pub status: Status,
    /// How many things were looked at: files, leaves, ballots, signatures.
    pub examined: u64,
    /// How many faults were found.
    pub failures: u64,
    /// The first of them.
    pub findings: Vec<RecordFinding>,
}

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
        let wrong =
            |ran: &RecordCheckResult| matches!(ran.status, Status::Failed | Status::Impossible);
        self.archives.iter().all(Report::is_valid) && !self.checks.iter().any(wrong)
    }

    /// Whether the zip contradicts its own headers or checksums. One flipped bit in a download does
    /// that, and most other checks then fail, too, and blame somebody who did nothing.
    pub fn is_damaged(&self) -> bool {
        self.of(RecordCheck::Container).is_some_and(|ran| ran.status == Status::Failed)
    }

    /// One check's outcome.
    pub fn of(&self, check: RecordCheck) -> Option<&RecordCheckResult> {
        self.checks.iter().find(|ran| ran.check == check)
    }
}

/// The findings of all checks while the audit runs.
#[derive(Debug, Default)]
pub(super) struct RecordFindings(BTreeMap<RecordCheck, CheckFindings>);

#[derive(Debug, Default)]
struct CheckFindings {
    ran: bool,
    examined: u64,
    failures: u64,
    findings: Vec<RecordFinding>,
}

impl RecordFindings {
    /// Records that the check ran and examined `count` more things, which may be 0.
    pub(super) fn examine(&mut self, check: RecordCheck, count: usize) {
        let found = self.0.entry(check).or_default();
        found.ran = true;
        found.examined = found.examined.saturating_add(u64::try_from(count).unwrap_or(u64::MAX));
    }

    pub(super) fn fail(&mut self, check: RecordCheck, file: &str, fault: impl Into<RecordFault>) {
        let found = self.0.entry(check).or_default();
        found.failures = found.failures.saturating_add(1);
        if found.findings.len() < KEPT {
            found.findings.push(RecordFinding { file: file.to_owned(), fault: fault.into() });
        }
    }

    /// `reached`: the record goes as far as this check needs.
    pub(super) fn close(
        &mut self,
        reached: impl Fn(RecordCheck) -> bool,
    ) -> Vec<RecordCheckResult> {
        let ran = |check: RecordCheck| {
            let CheckFindings { ran, examined, failures, findings } =
                self.0.remove(&check).unwrap_or_default();
            let status = match (failures, ran, reached(check)) {
                (1.., ..) => Status::Failed,
                (0, true, _) => Status::Passed,
                (0, false, false) => Status::NotReached,
                (0, false, true) => Status::Impossible,
            };
            RecordCheckResult { check, status, examined, failures, findings }
        };
        RecordCheck::ALL.into_iter().map(ran).collect()
    }
}
