//! The actions on a poll, with the evidence that each needs.

use jiff::civil::Date;
use yepiao_crypto::hash::Digest;
use yepiao_election::json::JsonFault;
use yepiao_election::log::opening::Opening;
use yepiao_election::package::{Agenda, AgendaFault};
use yepiao_election::rules::RuleSet;

use super::Phase;
use crate::role::Role;

/// Who performs an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Actor {
    /// A staff member, identified by role.
    Person(Role),
    /// The service itself, at a scheduled time.
    Schedule,
}

/// One action on a poll, with who performs it and when.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Act {
    /// Who performs the action.
    pub by: Actor,
    /// The time of the action, in UTC milliseconds. It must not precede the previous action.
    pub at: i64,
    /// The action to perform.
    pub action: Action,
    /// The public reason for waiving a legal period, or `None` to enforce the period.
    pub override_reason: Option<String>,
}

/// An action on a poll. Digests are SHA-256.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Action {
    /// Publishes the roll, or a corrected version of it (名册公示).
    PublishRoll {
        /// The digest of the salted roll (`Roll::digest`).
        roll: Digest,
        /// The number of rows that still need review.
        waiting_rows: u32,
    },
    /// Opens nominations (报名).
    OpenNomination {
        /// Objections to the roll.
        objections: Objections,
    },
    /// Publishes the ordered candidate list, or a revised version of it (候选人公示).
    PublishCandidates {
        /// The [`candidates_digest`](yepiao_election::package::candidates_digest) of the list.
        candidates: Digest,
        /// The number of candidates.
        count: u32,
        /// Nominations that are not decided.
        undecided: u32,
        /// The last day for nominations, if a call for candidates has promised one.
        last_nomination_day: Option<Date>,
    },
    /// Announces the meeting (会议公告).
    Announce {
        /// The announced package.
        package: CheckedPackage,
        /// The digest of the roll frozen for this poll.
        frozen_roll: Option<Digest>,
        /// Objections to the roll or the candidates.
        objections: Objections,
        /// When the voting begins, UTC milliseconds.
        opens: i64,
        /// When it ends, UTC milliseconds.
        closes: i64,
    },
    /// Opens voting (投票开始).
    Open {
        /// The opening, which commits to the keys, credentials and voter lists.
        opening: Option<OpeningSummary>,
        /// When the meeting notice was posted at the last required location, in UTC milliseconds
        /// ([`hung`](crate::notice::posting::hung)). `None` if a location is still missing.
        notice_since: Option<i64>,
    },
    /// Extends the voting period (延期).
    Extend {
        /// The new end, UTC milliseconds.
        until: i64,
    },
    /// Closes voting (截止).
    Close,
    /// 计票: both tallies have been decrypted and the record has passed its audit.
    Count {
        /// Whether the tally sheet for paper ballots has been logged.
        sheet_logged: bool,
        /// Whether the audit of the whole record found no fault.
        audit_passed: bool,
        /// The digest of the certificate.
        certificate: Digest,
    },
    /// Publishes the result (结果公示).
    PublishResult {
        /// The digest of the certificate in the notice.
        certificate: Digest,
    },
    /// Makes the result final (生效).
    MakeFinal {
        /// Objections to the result or the conduct of the vote.
        objections: Objections,
    },
    /// Records that the result was filed with the authorities (备案).
    File,
    /// Returns to an earlier state. This is possible only before the announcement.
    GoBack {
        /// The state to return to.
        to: Phase,
        /// Why the poll goes back.
        reason: String,
    },
    /// Cancels the poll (取消).
    Cancel {
        /// Why the poll is cancelled.
        reason: String,
    },
}

impl Action {
    /// The reason, for actions that need one.
    pub fn reason(&self) -> Option<&str> {
        match self {
            Self::GoBack { reason, .. } | Self::Cancel { reason } => Some(reason),
            _ => None,
        }
    }
}

/// Objections that have to be answered first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Objections {
    /// The number of unanswered objections.
    pub unanswered: u32,
}

/// Digests of a package that was checked under its rule set.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CheckedPackage {
    pub(super) digest: Digest,
    pub(super) roll: Digest,
    pub(super) rules: Digest,
    pub(super) candidates: Option<Digest>,
    pub(super) max_voting_days: Option<u16>,
}

impl CheckedPackage {
    /// Validates the package and checks it against the rules.
    pub fn of(package: &Agenda, rules: &RuleSet) -> Result<Self, AgendaFault> {
        package.check_rules(rules)?;
        Ok(Self {
            digest: package.digest()?,
            roll: package.roll,
            rules: package.rules,
            candidates: package.candidates_digest()?,
            max_voting_days: None,
        })
    }

    /// Adds the local limit for the package's voting method. A rule set has only one for all methods.
    #[must_use]
    pub const fn with_max_voting_days(self, max_voting_days: Option<u16>) -> Self {
        Self { max_voting_days, ..self }
    }
}

/// The digests and times fixed by an opening. `Opening::faults` has already checked the opening
/// against the election, trustees and lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OpeningSummary {
    pub(super) digest: Digest,
    pub(super) package: Digest,
    pub(super) roll: Digest,
    pub(super) rules: Digest,
    pub(super) closes: i64,
    pub(super) extend_until: Option<i64>,
}

impl OpeningSummary {
    /// Summarises an opening. Out-of-range times become `i64::MAX`, which matches no announcement.
    pub fn of(opening: &Opening) -> Result<Self, JsonFault> {
        let time = |ms: u64| i64::try_from(ms).unwrap_or(i64::MAX);
        Ok(Self {
            digest: opening.digest()?,
            package: opening.package,
            roll: opening.roll,
            rules: opening.rules,
            closes: time(opening.closing.at),
            extend_until: opening.closing.extend_until.map(time),
        })
    }
}
