//! All state transitions of a poll, with their conditions.

use jiff::civil::Date;
use yepiao_crypto::hash::Digest;
use yepiao_election::rules::{RuleSet, Rules};
use yepiao_election::text::check_text;
use yepiao_election::time::DAY_MS;

use super::act::{Act, Action, Actor, CheckedPackage, Objections};
use super::timetable::due;
use super::{
    Announcement, Course, CourseRefusal, Late, LegalPeriod, NoticeRecord, Override, PeriodEvidence,
    Phase, Publication, VotingExtension,
};
use crate::role::Role;

/// The maximum length of a reason, in characters.
const MAX_REASON_CHARS: usize = 1_000;

impl Course {
    /// Performs `act` and returns the next state. `evidence` has the posting records and a reason
    /// for each waived period. The act's own reason can waive at most one.
    pub fn apply(
        &self,
        act: &Act,
        evidence: &PeriodEvidence,
        rules: &RuleSet,
    ) -> Result<Self, CourseRefusal> {
        check_permission(act, evidence)?;
        if act.at < self.last {
            return Err(CourseRefusal::ClockWentBack);
        }
        if self.rules.is_some_and(|fixed| fixed != rules.digest()) {
            return Err(CourseRefusal::OtherRules);
        }

        let mut step = Step {
            next: Self { last: act.at, ..self.clone() },
            act,
            evidence,
            reason_used: false,
            rules: rules.rules(),
            digest: rules.digest(),
        };
        step.apply()?;
        Ok(step.next)
    }
}

/// Checks who may do what. Only the schedule and the chair change the state of a poll; tellers may
/// also count.
fn check_permission(act: &Act, evidence: &PeriodEvidence) -> Result<(), CourseRefusal> {
    let allowed = match act.by {
        Actor::Person(Role::Chair) => true,
        Actor::Person(Role::Teller) => matches!(act.action, Action::Count { .. }),
        Actor::Schedule => {
            matches!(
                act.action,
                Action::Open { .. }
                    | Action::Close
                    | Action::Count { .. }
                    | Action::MakeFinal { .. }
            )
        }
        Actor::Person(_) => false,
    };

    // Only the chair may waive a period, because somebody has to be accountable for it.
    let gives_reasons = act.override_reason.is_some() || !evidence.reasons.is_empty();
    if allowed && (!gives_reasons || act.by == Actor::Person(Role::Chair)) {
        Ok(())
    } else {
        Err(CourseRefusal::WrongRole)
    }
}

fn check_answered(Objections { unanswered }: Objections) -> Result<(), CourseRefusal> {
    ensure(unanswered == 0, CourseRefusal::ObjectionsUnanswered(unanswered))
}

pub(super) struct Step<'a> {
    pub(super) next: Course,
    pub(super) act: &'a Act,
    pub(super) evidence: &'a PeriodEvidence,
    /// Whether `act.override_reason` has been used. It can waive only one period.
    reason_used: bool,
    pub(super) rules: &'a Rules,
    pub(super) digest: Digest,
}

impl Step<'_> {
    fn apply(&mut self) -> Result<(), CourseRefusal> {
        let from = self.next.phase;
        match (&self.act.action, from) {
            (Action::PublishRoll { roll, waiting_rows }, Phase::Draft | Phase::RollPublished) => {
                self.publish_roll(*roll, *waiting_rows)
            }
            (Action::OpenNomination { objections }, Phase::RollPublished) => {
                self.check_roll_period(*objections)?;
                self.next.phase = Phase::Nominating;
                Ok(())
            }
            (
                Action::PublishCandidates { candidates, count, undecided, last_nomination_day },
                Phase::Nominating | Phase::CandidatesPublished,
            ) => {
                self.check_nominations_ended(*last_nomination_day)?;
                self.publish_candidates(*candidates, *count, *undecided)
            }
            (
                Action::Announce { package, frozen_roll, objections, opens, closes },
                Phase::RollPublished | Phase::CandidatesPublished,
            ) => {
                self.check_roll_period(*objections)?;
                self.check_package(package, *frozen_roll)?;
                self.announce(package, *opens, *closes)
            }
            (Action::Open { opening, notice_since }, Phase::Announced) => {
                self.open(opening.as_ref(), *notice_since)
            }
            (Action::Extend { until }, Phase::Open) => self.extend(*until),
            (Action::Close, Phase::Open) => {
                // Voting never closes before the announced time, even if everybody has voted.
                let ends = self.next.ends().ok_or(CourseRefusal::WrongPhase(from))?;
                ensure(self.act.at >= ends, CourseRefusal::TooEarly)?;
                self.next.phase = Phase::Closed;
                Ok(())
            }
            (Action::Count { sheet_logged, audit_passed, certificate }, Phase::Closed) => {
                ensure(*sheet_logged, CourseRefusal::SheetMissing)?;
                ensure(*audit_passed, CourseRefusal::AuditFailed)?;
                self.next.counted = Some(Publication { digest: *certificate, at: self.act.at });
                self.next.phase = Phase::Counted;
                Ok(())
            }
            (Action::PublishResult { certificate }, Phase::Counted) => {
                let counted = self.next.counted.ok_or(CourseRefusal::WrongPhase(from))?;
                ensure(counted.digest == *certificate, CourseRefusal::CertificateDiffers)?;
                self.record_if_late(LegalPeriod::ResultPublish, counted.at);
                self.next.result = Some(Publication { digest: *certificate, at: self.act.at });
                self.next.phase = Phase::Published;
                Ok(())
            }
            (Action::MakeFinal { objections }, Phase::Published) => {
                let result = self.next.result.ok_or(CourseRefusal::WrongPhase(from))?;
                check_answered(*objections)?;
                self.check_period(LegalPeriod::ResultComment, result.at, self.act.at)?;
                self.next.phase = Phase::Final;
                Ok(())
            }
            (Action::File, Phase::Final) => {
                // 物业管理条例 16 counts from the day of the election: the day it was decided.
                let counted = self.next.counted.ok_or(CourseRefusal::WrongPhase(from))?;
                self.record_if_late(LegalPeriod::Filing, counted.at);
                self.next.phase = Phase::Filed;
                Ok(())
            }
            (
                Action::GoBack { to, reason },
                Phase::RollPublished | Phase::Nominating | Phase::CandidatesPublished,
            ) => self.go_back(*to, reason),
            (Action::Cancel { reason }, phase) if phase < Phase::Counted => {
                self.next.cancelled = Some(validate_reason(reason)?);
                // Record the posting times now, since no later step will.
                for (period, record) in &self.evidence.notices {
                    if let NoticeRecord::HangsSince(since) = record {
                        self.next.began.insert(*period, *since);
                    }
                }
                self.next.phase = Phase::Cancelled;
                Ok(())
            }
            _ => Err(CourseRefusal::WrongPhase(from)),
        }
    }

    fn publish_roll(&mut self, roll: Digest, waiting_rows: u32) -> Result<(), CourseRefusal> {
        ensure(waiting_rows == 0, CourseRefusal::RowsWaiting(waiting_rows))?;
        ensure(
            self.next.roll.is_none_or(|before| before.digest != roll),
            CourseRefusal::SameAsPublished,
        )?;

        if self.next.phase == Phase::RollPublished {
            self.raise_version();
        }
        self.next.roll = Some(Publication { digest: roll, at: self.act.at });
        self.next.began.remove(&LegalPeriod::Roll);
        self.next.rules = Some(self.digest);
        self.next.phase = Phase::RollPublished;
        Ok(())
    }

    /// Checks that the roll's publication period is over and that no objection is open.
    fn check_roll_period(&mut self, objections: Objections) -> Result<(), CourseRefusal> {
        check_answered(objections)?;
        if self.next.phase == Phase::RollPublished {
            let roll = self.next.roll.ok_or(CourseRefusal::RollNotFrozen)?;
            self.check_period(LegalPeriod::Roll, roll.at, self.act.at)?;
        }
        Ok(())
    }

    /// Publishing closes nominations, so an early list would shut out owners who rely on the call.
    fn check_nominations_ended(&self, last_day: Option<Date>) -> Result<(), CourseRefusal> {
        let Some(last_day) = last_day else { return Ok(()) };

        let end = self.rules.calendar.value.end_of(last_day);
        ensure(end.is_ok_and(|end| self.act.at >= end), CourseRefusal::NominationsOpen { last_day })
    }

    fn publish_candidates(
        &mut self,
        candidates: Digest,
        count: u32,
        undecided: u32,
    ) -> Result<(), CourseRefusal> {
        ensure(undecided == 0, CourseRefusal::NominationsUndecided(undecided))?;
        ensure(count > 0, CourseRefusal::NoCandidates)?;
        ensure(
            self.next.candidates.is_none_or(|before| before.digest != candidates),
            CourseRefusal::SameAsPublished,
        )?;

        if self.next.phase == Phase::CandidatesPublished {
            // A changed list restarts the display period.
            self.raise_version();
        }
        self.next.candidates = Some(Publication { digest: candidates, at: self.act.at });
        self.next.began.remove(&LegalPeriod::Candidates);
        self.next.phase = Phase::CandidatesPublished;
        Ok(())
    }

    /// Checks that the package has the frozen roll, the rules and the published candidates, and
    /// that the candidates were published long enough.
    fn check_package(
        &mut self,
        package: &CheckedPackage,
        frozen_roll: Option<Digest>,
    ) -> Result<(), CourseRefusal> {
        let frozen = frozen_roll.ok_or(CourseRefusal::RollNotFrozen)?;
        ensure(
            self.next.roll.is_some_and(|roll| roll.digest == frozen && roll.digest == package.roll),
            CourseRefusal::RollDiffers,
        )?;
        ensure(package.rules == self.digest, CourseRefusal::OtherRules)?;

        match (self.next.candidates, package.candidates) {
            (None, None) => Ok(()),
            (None, Some(_)) => Err(CourseRefusal::NotNominated),
            (Some(_), None) => Err(CourseRefusal::NoElection),
            (Some(published), Some(candidates)) => {
                ensure(published.digest == candidates, CourseRefusal::CandidatesDiffer)?;
                self.check_period(LegalPeriod::Candidates, published.at, self.act.at)
            }
        }
    }

    fn announce(
        &mut self,
        package: &CheckedPackage,
        opens: i64,
        closes: i64,
    ) -> Result<(), CourseRefusal> {
        ensure(opens < closes, CourseRefusal::EndsBeforeBeginning)?;
        ensure(opens >= self.act.at, CourseRefusal::TooLate)?;

        // 物业管理条例 14 requires a minimum notice period for all owners.
        self.check_period(LegalPeriod::Notice, self.act.at, opens)?;

        let window = self.rules.vote_window_days.value;
        let max = package.max_voting_days.map_or(window.max, |limit| limit.min(window.max));
        let min = window.min.min(max);
        let duration = closes.saturating_sub(opens);
        if duration < days(min) || duration > days(max) {
            let due = Some(opens.saturating_add(days(min)));
            self.waive(LegalPeriod::VoteWindow, due, CourseRefusal::VoteWindow { min, max })?;
        }

        self.next.announced =
            Some(Announcement { package: package.digest, at: self.act.at, opens, closes });
        self.next.phase = Phase::Announced;
        Ok(())
    }

    /// The latest closing time that an extension may set, or `None` if the rules allow none.
    pub(super) fn max_extended_end(&self, closes: i64) -> Option<i64> {
        let allowed = self.rules.extension.value.days(self.next.candidates.is_some())?;
        Some(closes.saturating_add(days(allowed)))
    }

    fn extend(&mut self, until: i64) -> Result<(), CourseRefusal> {
        let latest_end = self.next.extend_until.ok_or(CourseRefusal::NoExtension)?;
        ensure(self.next.extended.is_none(), CourseRefusal::ExtendedBefore)?;
        let ends = self.next.ends().ok_or(CourseRefusal::WrongPhase(Phase::Open))?;
        // An extension must be announced before voting ends.
        ensure(self.act.at < ends, CourseRefusal::TooLate)?;
        ensure(until > ends && until <= latest_end, CourseRefusal::ExtensionTooLong)?;

        self.next.extended = Some(VotingExtension { at: self.act.at, until });
        Ok(())
    }

    /// Returns to an earlier state. This starts a new version: lists are published again for their
    /// whole period.
    fn go_back(&mut self, to: Phase, reason: &str) -> Result<(), CourseRefusal> {
        validate_reason(reason)?;
        ensure(to < self.next.phase, CourseRefusal::NotEarlier)?;

        self.next.candidates = None;
        match to {
            Phase::Draft => {
                self.next.roll = None;
                self.next.rules = None;
            }
            Phase::RollPublished => {
                let roll = self.next.roll.as_mut().ok_or(CourseRefusal::NotEarlier)?;
                roll.at = self.act.at;
                self.next.began.clear();
            }
            _ => {}
        }

        self.next.phase = to;
        self.raise_version();
        Ok(())
    }

    fn raise_version(&mut self) {
        self.next.version = self.next.version.saturating_add(1);
    }

    /// Checks that a period is over at `at`, or is waived with a reason. The period starts on
    /// publication or when its notice was posted at the last location, whichever is later.
    fn check_period(
        &mut self,
        period: LegalPeriod,
        published: i64,
        at: i64,
    ) -> Result<(), CourseRefusal> {
        let evidence = self.evidence;
        match evidence.notices.get(&period) {
            None => self.check_period_from(period, published, at),
            Some(NoticeRecord::Incomplete) => {
                self.waive(period, None, CourseRefusal::NoticeNotPosted)
            }
            Some(NoticeRecord::HangsSince(since)) => {
                if *since > published {
                    self.next.began.insert(period, *since);
                }
                self.check_period_from(period, published.max(*since), at)
            }
        }
    }

    pub(super) fn check_period_from(
        &mut self,
        period: LegalPeriod,
        start: i64,
        at: i64,
    ) -> Result<(), CourseRefusal> {
        let length = period.length(self.rules);
        let (due, refusal) = match due(&self.rules.calendar.value, start, length) {
            Ok((last_day, due)) => (Some(due), CourseRefusal::PeriodRuns { period, last_day }),
            // Without the holidays of a year nobody can say whether the period is over.
            Err(fault) => (None, CourseRefusal::Calendar(fault)),
        };
        if due.is_some_and(|due| at >= due) { Ok(()) } else { self.waive(period, due, refusal) }
    }

    /// Waives a period using the reason given for it, or else the act's general reason if that is
    /// still unused.
    pub(super) fn waive(
        &mut self,
        period: LegalPeriod,
        due: Option<i64>,
        refusal: CourseRefusal,
    ) -> Result<(), CourseRefusal> {
        let act = self.act;
        let evidence = self.evidence;
        let reason = match evidence.reasons.get(&period) {
            Some(named) => named,
            None if self.reason_used => return Err(refusal),
            None => {
                self.reason_used = true;
                act.override_reason.as_ref().ok_or(refusal)?
            }
        };
        self.record_override(period, due, reason)
    }

    pub(super) fn record_override(
        &mut self,
        period: LegalPeriod,
        due: Option<i64>,
        reason: &str,
    ) -> Result<(), CourseRefusal> {
        let reason = validate_reason(reason)?;
        self.next.overrides.push(Override { period, due, at: self.act.at, reason });
        Ok(())
    }

    /// Records a missed deadline without blocking the action. Nothing is recorded if the year's
    /// holidays are unknown, because a deadline on a holiday moves to a later day. The poll's
    /// timetable reports the missing year instead.
    fn record_if_late(&mut self, period: LegalPeriod, start: i64) {
        let length = period.length(self.rules);
        let Ok((_, due)) = due(&self.rules.calendar.value, start, length) else { return };
        if self.act.at >= due {
            self.next.late.push(Late { period, due, at: self.act.at });
        }
    }
}

pub(super) fn ensure(condition: bool, refusal: CourseRefusal) -> Result<(), CourseRefusal> {
    if condition { Ok(()) } else { Err(refusal) }
}

pub(super) fn days(count: u16) -> i64 {
    i64::from(count).saturating_mul(DAY_MS)
}

/// Checks that a reason is given and printable.
pub(super) fn validate_reason(reason: &str) -> Result<String, CourseRefusal> {
    ensure(!reason.trim().is_empty(), CourseRefusal::ReasonMissing)?;
    check_text(reason, MAX_REASON_CHARS).map_err(CourseRefusal::Reason)?;
    Ok(reason.to_owned())
}
