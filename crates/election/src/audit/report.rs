//! The report of an audit.

use yepiao_crypto::group::Encoding;

use super::Check;
use crate::archive::{ArchiveFault, Timestamp};
use crate::ballot::BallotFault;
use crate::credential::CredentialsFault;
use crate::json::JsonFault;
use crate::parameters::{Parameters, ParametersFault};
use crate::tally::{QuorumFault, ResultFault, ShareFault};
use crate::trustees::TrusteesFault;

/// The maximum number of findings stored per check. Any others are only counted.
const MAX_FINDINGS: usize = 20;

/// The outcome of a whole audit.
#[derive(Debug, Clone)]
pub struct Report {
    /// One entry for each check, in the order of [`Check::ALL`].
    pub checks: Vec<CheckResult>,
    /// The election's stage at the end of the archive.
    pub stage: Stage,
    /// When the archive was created.
    pub timestamp: Option<Timestamp>,
    /// The election and its fingerprint φ.
    pub election: Option<(Parameters, String)>,
    /// Each trustee's name, if given.
    pub trustees: Vec<Option<String>>,
    /// The number of eligible voters and their total weight.
    pub entitled: (u64, u64),
    /// The number of ballots in the archive, including superseded ones.
    pub ballots: u64,
    /// The number of counted voters and their total weight.
    pub counted: (u64, u64),
    /// The totals for each question, starting with blank votes if they are allowed.
    pub totals: Option<Totals>,
}

/// The decrypted totals.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Totals {
    /// The totals published in the archive.
    Published(Vec<Vec<u64>>),
    /// Totals computed from the shares, because the archive has no result yet.
    Opened(Vec<Vec<u64>>),
}

/// The stage that an election has reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// There is no readable Setup.
    Nothing,
    /// Ballots could still be added.
    Open,
    /// Voting has ended.
    Closed,
    /// The encrypted sum is published.
    Tallied,
    /// At least one trustee has published a share.
    Decrypting,
    /// The result is published.
    Result,
}

/// The result of one check.
#[derive(Debug, Clone)]
pub struct CheckResult<C = Check, F = Finding> {
    /// Which check.
    pub check: C,
    /// Whether it passed.
    pub status: Status,
    /// The number of things examined, such as files, events, ballots, shares or signatures.
    pub examined: u64,
    /// How many faults were found.
    pub failures: u64,
    /// The first 20 faults.
    pub findings: Vec<F>,
}

impl<C, F> CheckResult<C, F> {
    /// Whether the check failed or could not run.
    pub(crate) const fn invalidates(&self) -> bool {
        matches!(self.status, Status::Failed | Status::Impossible)
    }
}

/// The status of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// No fault was found.
    Passed,
    /// Something is wrong; the archive is not valid.
    Failed,
    /// The archive ends before the stage that the check needs.
    NotReached,
    /// The check could not run: its input is missing or unreadable, which another check reports.
    Impossible,
}

impl Status {
    /// The stable code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Failed => "failed",
            Self::NotReached => "not_reached",
            Self::Impossible => "impossible",
        }
    }
}

/// A fault and its location.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The file offset of the event's first member.
    pub offset: u64,
    /// The event's number, where there is one.
    pub height: Option<u64>,
    /// The fault.
    pub fault: Fault,
}

/// A fault found while auditing an archive.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    /// The archive's structure is invalid.
    #[error("{0}")]
    Archive(#[from] ArchiveFault),
    /// The election parameters are invalid.
    #[error("election: {0}")]
    Parameters(#[from] ParametersFault),
    /// The trustee list is invalid.
    #[error("trustees: {0}")]
    Trustees(#[from] TrusteesFault),
    /// The election key is not the sum of the trustees' keys.
    #[error("election: public_key: does not match the sum of the trustees' keys")]
    ElectionKey,
    /// The credential list is invalid.
    #[error("credentials: {0}")]
    Credentials(#[from] CredentialsFault),
    /// A ballot is invalid.
    #[error("ballot: {0}")]
    Ballot(#[from] BallotFault),
    /// A ballot's credential is not in the credential list.
    #[error("ballot: credential {0} is not listed")]
    NotListed(Encoding),
    /// The same ballot appears twice.
    #[error("ballot: duplicate of event {first}")]
    Copy {
        /// The height of the first occurrence.
        first: u64,
    },
    /// The encrypted tally is not readable.
    #[error("encrypted tally: {0}")]
    TallyJson(JsonFault),
    /// The encrypted tally does not fit the questions.
    #[error("encrypted tally: expected one ciphertext for each answer")]
    TallyShape,
    /// The encrypted tally is not the sum of the ballots.
    #[error(
        "encrypted tally: [{question}][{answer}]: does not match the weighted sum of the counted \
         ballots"
    )]
    TallyDiffers {
        /// Index of the question.
        question: usize,
        /// Index of the answer.
        answer: usize,
    },
    /// The stated number of voters is wrong.
    #[error("num_tallied: the archive states {stated}, but the recount gives {counted}")]
    NumTallied {
        /// The number stated in the archive.
        stated: u64,
        /// The recomputed number.
        counted: u64,
    },
    /// The stated total weight is wrong.
    #[error("total_weight: the archive states {stated}, but the recount gives {counted}")]
    TotalWeight {
        /// The weight stated in the archive.
        stated: u64,
        /// The recomputed weight.
        counted: u64,
    },
    /// A share is not readable.
    #[error("partial decryption: {0}")]
    ShareJson(JsonFault),
    /// A share refers to an unknown trustee.
    #[error("partial decryption: there is no trustee {owner}")]
    ShareOwner {
        /// The number given.
        owner: usize,
    },
    /// A second share of the same trustee.
    #[error("partial decryption: trustee {owner} submitted more than one")]
    ShareTwice {
        /// The trustee.
        owner: usize,
    },
    /// A share fails verification.
    #[error("partial decryption of trustee {owner}: {fault}")]
    Share {
        /// The trustee.
        owner: usize,
        /// The fault.
        fault: ShareFault,
    },
    /// A result without enough shares.
    #[error("result: {0}")]
    Quorum(#[from] QuorumFault),
    /// The result is not readable.
    #[error("result: {0}")]
    ResultJson(JsonFault),
    /// The result is wrong.
    #[error("{0}")]
    Result(#[from] ResultFault),
}

impl Report {
    /// Whether no check failed or was impossible. An archive without a Setup is not valid.
    pub fn is_valid(&self) -> bool {
        self.stage != Stage::Nothing && !self.checks.iter().any(CheckResult::invalidates)
    }
}

/// The findings of one check while the audit runs.
#[derive(Debug)]
pub(crate) struct CheckFindings<F> {
    ran: bool,
    examined: u64,
    failures: u64,
    findings: Vec<F>,
}

impl<F> Default for CheckFindings<F> {
    fn default() -> Self {
        Self { ran: false, examined: 0, failures: 0, findings: Vec::new() }
    }
}

impl<F> CheckFindings<F> {
    /// Records that the check ran and examined `count` more things, which may be 0.
    pub(crate) fn examine(&mut self, count: u64) {
        self.ran = true;
        self.examined = self.examined.saturating_add(count);
    }

    pub(crate) fn fail(&mut self, finding: F) {
        self.failures = self.failures.saturating_add(1);
        if self.findings.len() < MAX_FINDINGS {
            self.findings.push(finding);
        }
    }

    /// Whether no fault has been found so far.
    pub(super) const fn is_clean(&self) -> bool {
        self.failures == 0
    }

    /// Builds the result. `reached` is true if the file has reached the stage that the check needs.
    pub(crate) fn close<C>(self, check: C, reached: bool) -> CheckResult<C, F> {
        let Self { ran, examined, failures, findings } = self;
        let status = match (failures, ran, reached) {
            (1.., ..) => Status::Failed,
            (0, true, _) => Status::Passed,
            (0, false, false) => Status::NotReached,
            (0, false, true) => Status::Impossible,
        };
        CheckResult { check, status, examined, failures, findings }
    }
}
