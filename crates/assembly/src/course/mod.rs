//! The course of a poll: its states, the transitions between them, and the legal periods.
//!
//! [`Course::apply`] is a pure function. It takes the actor, time and evidence, and returns the
//! next state or an error with a code. It reads no clock or other input, so a decision can be
//! reproduced in a test or in court. Evidence values can only be built from validated documents
//! ([`CheckedPackage`], [`OpeningSummary`]).
//!
//! Legal periods are counted in the rule set's local days (民法典 200-204,
//! [`yepiao_election::rules::Calendar`]). To continue before a period ends, the chair must give a
//! public reason for waiving it ([`Course::overrides`]). A period that requires a posted notice
//! starts when the last location has it ([`PeriodEvidence`]). An overdue action is recorded as late
//! ([`Course::late`]), since refusing it would block the poll forever.

mod act;
mod beginning;
mod evidence;
mod guard;
mod obstacle;
mod phase;
mod refusal;
mod timetable;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use act::{Act, Action, Actor, CheckedPackage, Objections, OpeningSummary};
pub use evidence::{NoticeRecord, NoticeRecords, PeriodEvidence};
pub use obstacle::{Obstacle, Outlook};
pub use phase::Phase;
pub use refusal::CourseRefusal;
use serde::{Deserialize, Serialize};
pub use timetable::PeriodDates;
use yepiao_crypto::hash::Digest;

/// A published document and the time of its publication, UTC milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Publication {
    /// SHA-256 of the document.
    pub digest: Digest,
    /// The time of publication.
    pub at: i64,
}

/// The announced meeting. Times in UTC milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Announcement {
    /// SHA-256 of `package.json`.
    pub package: Digest,
    /// When it was announced.
    pub at: i64,
    /// When the voting begins.
    pub opens: i64,
    /// When voting ends (exclusive).
    pub closes: i64,
}

/// An extension of the voting period, allowed once per poll. Times are in UTC milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VotingExtension {
    /// When it was announced.
    pub at: i64,
    /// The new end.
    pub until: i64,
}

/// A legal period of the rule set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum LegalPeriod {
    /// `roll_publish_days`: 名册公示期.
    Roll,
    /// `candidate_publish_days`: 候选人公示期.
    Candidates,
    /// `notice_days`: 会议公告期 (物业管理条例 14).
    Notice,
    /// `vote_window_days`: 投票期.
    VoteWindow,
    /// `result_publish_days`: the deadline for publishing the result.
    ResultPublish,
    /// `result_comment_days`: 结果公示期.
    ResultComment,
    /// `filing_days`: 备案期限 (物业管理条例 16).
    Filing,
}

/// The public record of a legal period that the chair waived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Override {
    /// The waived period.
    pub period: LegalPeriod,
    /// When the period would have ended, in UTC milliseconds, or `None` if that year's holidays are
    /// unknown.
    pub due: Option<i64>,
    /// When the period was waived.
    pub at: i64,
    /// The chair's reason.
    pub reason: String,
}

/// The public record of a missed deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Late {
    /// The period whose deadline was missed.
    pub period: LegalPeriod,
    /// The deadline, in UTC milliseconds.
    pub due: i64,
    /// When the overdue action was performed.
    pub at: i64,
}

/// The state of a poll and its history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Course {
    phase: Phase,
    version: u32,
    last: i64,
    rules: Option<Digest>,
    roll: Option<Publication>,
    candidates: Option<Publication>,
    announced: Option<Announcement>,
    opening: Option<Digest>,
    extend_until: Option<i64>,
    extended: Option<VotingExtension>,
    counted: Option<Publication>,
    result: Option<Publication>,
    overrides: Vec<Override>,
    late: Vec<Late>,
    cancelled: Option<String>,
    /// The actual start of each period that began late, in UTC milliseconds, because its notice was
    /// posted after publication or the chair opened voting late. Stored by the step that checks it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    began: BTreeMap<LegalPeriod, i64>,
}

impl LegalPeriod {
    /// All legal periods.
    pub const ALL: [Self; 7] = [
        Self::Roll,
        Self::Candidates,
        Self::Notice,
        Self::VoteWindow,
        Self::ResultPublish,
        Self::ResultComment,
        Self::Filing,
    ];
}

impl Course {
    /// A new draft, made at a time in UTC milliseconds.
    pub const fn draft(at: i64) -> Self {
        Self {
            phase: Phase::Draft,
            version: 1,
            last: at,
            rules: None,
            roll: None,
            candidates: None,
            announced: None,
            opening: None,
            extend_until: None,
            extended: None,
            counted: None,
            result: None,
            overrides: Vec::new(),
            late: Vec::new(),
            cancelled: None,
            began: BTreeMap::new(),
        }
    }

    /// The state.
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// Starts at 1 and increases whenever the poll goes back or a list is republished.
    pub const fn version(&self) -> u32 {
        self.version
    }

    /// Digest of the rule set, fixed when the roll is published.
    pub const fn rules(&self) -> Option<Digest> {
        self.rules
    }

    /// Replaces the digest of published rules after they were rewritten in another schema.
    pub fn replace_rules(&mut self, digest: Digest) {
        self.rules = self.rules.map(|_| digest);
    }

    /// Replaces the roll's digest after individual units were corrected, without restarting the
    /// display period.
    pub fn with_corrected_roll(self, digest: Digest) -> Self {
        Self { roll: self.roll.map(|published| Publication { digest, ..published }), ..self }
    }

    /// The roll as published.
    pub const fn roll(&self) -> Option<Publication> {
        self.roll
    }

    /// The candidates as published.
    pub const fn candidates(&self) -> Option<Publication> {
        self.candidates
    }

    /// The meeting.
    pub const fn announced(&self) -> Option<Announcement> {
        self.announced
    }

    /// SHA-256 of `opening.json`.
    pub const fn opening(&self) -> Option<Digest> {
        self.opening
    }

    /// The extension.
    pub const fn extended(&self) -> Option<VotingExtension> {
        self.extended
    }

    /// When voting starts, in UTC milliseconds. This is the announced time unless the chair opened
    /// it late.
    pub fn begins(&self) -> Option<i64> {
        self.began
            .get(&LegalPeriod::VoteWindow)
            .copied()
            .or(self.announced.map(|announced| announced.opens))
    }

    /// When voting ends (exclusive), including any extension, in UTC milliseconds.
    pub fn ends(&self) -> Option<i64> {
        self.extended
            .map(|extended| extended.until)
            .or(self.announced.map(|announced| announced.closes))
    }

    /// The latest end that the opening allows by extension, UTC milliseconds; `None` if it allows
    /// none.
    pub const fn latest_end(&self) -> Option<i64> {
        self.extend_until
    }

    /// The certificate as published.
    pub const fn result(&self) -> Option<Publication> {
        self.result
    }

    /// The waived periods, in order.
    pub fn overrides(&self) -> &[Override] {
        &self.overrides
    }

    /// The missed deadlines, in order.
    pub fn late(&self) -> &[Late] {
        &self.late
    }

    /// Recomputes whether the filing was late, using the time of submission instead of the time
    /// when the office's reply was recorded.
    #[cfg(feature = "service")]
    pub fn date_filing(&mut self, handed_in: i64) {
        self.late.retain(|late| late.period != LegalPeriod::Filing || handed_in >= late.due);
        for late in self.late.iter_mut().filter(|late| late.period == LegalPeriod::Filing) {
            late.at = handed_in;
        }
    }

    /// Returns `now`, or the time of the last step if that is later.
    #[cfg(feature = "service")]
    pub fn clamp_time(&self, now: i64) -> i64 {
        now.max(self.last)
    }

    /// Replaces the certificate after a ruling. If owners can still object to the result, their
    /// period starts again at `at`.
    #[cfg(feature = "service")]
    pub fn supersede_result(&mut self, certificate: Digest, at: i64) {
        for publication in self.counted.iter_mut().chain(&mut self.result) {
            publication.digest = certificate;
        }
        if self.phase == Phase::Published {
            self.result = Some(Publication { digest: certificate, at });
        }
    }

    /// Takes back a close that a wrong clock caused. `at` is the corrected time.
    #[cfg(feature = "service")]
    pub fn reopen(&mut self, at: i64) {
        if self.phase == Phase::Closed {
            self.phase = Phase::Open;
            self.last = at;
        }
    }

    /// Why it was cancelled.
    pub fn cancelled(&self) -> Option<&str> {
        self.cancelled.as_deref()
    }
}
