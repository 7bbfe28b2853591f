//! All state transitions of a poll, with their conditions.

use yepiao_crypto::hash::Digest;
use yepiao_election::rules::{Period, RuleSet, Rules};
use yepiao_election::text::check_text;
use yepiao_election::time::DAY_MS;

use super::act::{Act, Action, Actor, CheckedPackage, Objections};
use super::timetable::due;
use super::{
    Announcement, Course, CourseRefusal, Late, LegalPeriod, NoticeRecord, Override, PeriodEvidence,
    Phase, Publication, VotingExtension,
};
use crate::role::Role;

/// Characters of a reason.
const REASON: usize = 1_000;

pub(super) fn step(
    course: &Course,
    act: &Act,
    evidence: &PeriodEvidence,
    rules: &RuleSet,
) -> Result<Course, CourseRefusal> {
    may(act, evidence)?;
    if act.at < course.last {
        return Err(CourseRefusal::ClockWentBack);
    }
    if course.rules.is_some_and(|fixed| fixed != rules.digest()) {
        return Err(CourseRefusal::OtherRules);
    }
    let mut step = Step {
        next: Course { last: act.at, ..course.clone() },
        act,
        evidence,
        reason_used: false,
        rules: rules.rules(),
        digest: rules.digest(),
    };
    step.take()?;
    Ok(step.next)
}

/// Checks who may do what. Only the schedule and the chair change the state of a poll; tellers may
/// also count.
fn may(act: &Act, evidence: &PeriodEvidence) -> Result<(), CourseRefusal> {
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
    // Only a person may set a period aside, because somebody has to answer for it.
    let gives_reasons = act.override_reason.is_some() || !evidence.reasons.is_empty();
    if allowed && (!gives_reasons || act.by == Actor::Person(Role::Chair)) {
        Ok(())
    } else {
        Err(CourseRefusal::WrongRole)
    }
}

pub(super) struct Step<'a> {
    pub(super) next: Course,
    pub(super) act: &'a Act,
    pub(super) evidence: &'a PeriodEvidence,
    /// Whether the act's own reason has set a period aside. It does so once.
    reason_used: bool,
    pub(super) rules: &'a Rules,
    pub(super) digest: Digest,
}

impl Step<'_> {
    fn take(&mut self) -> Result<(), CourseRefusal> {
        let from = self.next.phase;
        match (&self.act.action, from) {
            (Action::PublishRoll { roll, waiting_rows }, Phase::Draft | Phase::RollPublished) => {
                self.publish_roll(*roll, *waiting_rows)
            }
            (Action::OpenNomination { objections }, Phase::RollPublished) => {
                self.roll_period_over(*objections)?;
                self.next.phase = Phase::Nominating;
                Ok(())
            }
            (
                Action::PublishCandidates { candidates, count, undecided },
                Phase::Nominating | Phase::CandidatesPublished,
            ) => self.publish_candidates(*candidates, *count, *undecided),
            (
                Action::Announce { package, frozen_roll, objections, opens, closes },
                Phase::RollPublished | Phase::CandidatesPublished,
            ) => {
                self.roll_period_over(*objections)?;
                self.fits(package, *frozen_roll)?;
                self.announce(package.digest, *opens, *closes)
            }
            (Action::Open { opening, notice_since }, Phase::Announced) => {
                self.open(opening.as_ref(), *notice_since)
            }
            (Action::Extend { until }, Phase::Open) => self.extend(*until),
            (Action::Close, Phase::Open) => {
                // Never before the announced end, even if everybody has voted: the end is what was
                // announced.
                let ends = self.next.ends().ok_or(CourseRefusal::WrongPhase(from))?;
                unless(self.act.at >= ends, CourseRefusal::TooEarly)?;
                self.next.phase = Phase::Closed;
                Ok(())
            }
            (Action::Count { sheet_logged, audit_passed, certificate }, Phase::Closed) => {
                unless(*sheet_logged, CourseRefusal::SheetMissing)?;
                unless(*audit_passed, CourseRefusal::AuditFailed)?;
                self.next.counted = Some(Publication { digest: *certificate, at: self.act.at });
                self.next.phase = Phase::Counted;
                Ok(())
            }
            (Action::PublishResult { certificate }, Phase::Counted) => {
                let counted = self.next.counted.ok_or(CourseRefusal::WrongPhase(from))?;
                unless(counted.digest == *certificate, CourseRefusal::CertificateDiffers)?;
                self.note_late(
                    LegalPeriod::ResultPublish,
                    counted.at,
                    self.rules.result_publish_days.value,
                );
                self.next.result = Some(Publication { digest: *certificate, at: self.act.at });
                self.next.phase = Phase::Published;
                Ok(())
            }
            (Action::MakeFinal { objections }, Phase::Published) => {
                let result = self.next.result.ok_or(CourseRefusal::WrongPhase(from))?;
                unless(
                    objections.unanswered == 0,
                    CourseRefusal::ObjectionsUnanswered(objections.unanswered),
                )?;
                self.wait(
                    LegalPeriod::ResultComment,
                    result.at,
                    self.act.at,
                    self.rules.result_comment_days.value,
                )?;
                self.next.phase = Phase::Final;
                Ok(())
            }
            (Action::File, Phase::Final) => {
                // 物业管理条例 16 counts from the day of the election: the day it was decided.
                let counted = self.next.counted.ok_or(CourseRefusal::WrongPhase(from))?;
                self.note_late(LegalPeriod::Filing, counted.at, self.rules.filing_days.value);
                self.next.phase = Phase::Filed;
                Ok(())
            }
            (
                Action::GoBack { to, reason },
                Phase::RollPublished | Phase::Nominating | Phase::CandidatesPublished,
            ) => self.go_back(*to, reason),
            (Action::Cancel { reason }, phase) if phase < Phase::Counted => {
                self.next.cancelled = Some(checked(reason)?);
                // No later step will record since when the present notice hung.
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
        unless(waiting_rows == 0, CourseRefusal::RowsWaiting(waiting_rows))?;
        unless(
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
    fn roll_period_over(&mut self, objections: Objections) -> Result<(), CourseRefusal> {
        unless(
            objections.unanswered == 0,
            CourseRefusal::ObjectionsUnanswered(objections.unanswered),
        )?;
        if self.next.phase == Phase::RollPublished {
            let roll = self.next.roll.ok_or(CourseRefusal::RollNotFrozen)?;
            self.wait(LegalPeriod::Roll, roll.at, self.act.at, self.rules.roll_publish_days.value)?;
        }
        Ok(())
    }

    fn publish_candidates(
        &mut self,
        candidates: Digest,
        count: u32,
        undecided: u32,
    ) -> Result<(), CourseRefusal> {
        unless(undecided == 0, CourseRefusal::NominationsUndecided(undecided))?;
        unless(count > 0, CourseRefusal::NoCandidates)?;
        unless(
            self.next.candidates.is_none_or(|before| before.digest != candidates),
            CourseRefusal::SameAsPublished,
        )?;
        if self.next.phase == Phase::CandidatesPublished {
            // A changed list starts again.
            self.raise_version();
        }
        self.next.candidates = Some(Publication { digest: candidates, at: self.act.at });
        self.next.began.remove(&LegalPeriod::Candidates);
        self.next.phase = Phase::CandidatesPublished;
        Ok(())
    }

    /// Checks that the package has the frozen roll, the rules and the published candidates, and
    /// that the candidates were published long enough.
    fn fits(
        &mut self,
        package: &CheckedPackage,
        frozen_roll: Option<Digest>,
    ) -> Result<(), CourseRefusal> {
        let frozen = frozen_roll.ok_or(CourseRefusal::RollNotFrozen)?;
        unless(
            self.next.roll.is_some_and(|roll| roll.digest == frozen && roll.digest == package.roll),
            CourseRefusal::RollDiffers,
        )?;
        unless(package.rules == self.digest, CourseRefusal::OtherRules)?;
        match (self.next.candidates, package.candidates) {
            (None, None) => Ok(()),
            (None, Some(_)) => Err(CourseRefusal::NotNominated),
            (Some(_), None) => Err(CourseRefusal::NoElection),
            (Some(published), Some(candidates)) => {
                unless(published.digest == candidates, CourseRefusal::CandidatesDiffer)?;
                self.wait(
                    LegalPeriod::Candidates,
                    published.at,
                    self.act.at,
                    self.rules.candidate_publish_days.value,
                )
            }
        }
    }

    fn announce(&mut self, package: Digest, opens: i64, closes: i64) -> Result<(), CourseRefusal> {
        unless(opens < closes, CourseRefusal::EndsBeforeBeginning)?;
        unless(opens >= self.act.at, CourseRefusal::TooLate)?;
        // 物业管理条例 14: all owners are told at least so many days before.
        self.wait(LegalPeriod::Notice, self.act.at, opens, self.rules.notice_days.value)?;
        let window = self.rules.vote_window_days.value;
        let lasts = closes.saturating_sub(opens);
        if lasts < days(window.min) || lasts > days(window.max) {
            let due = Some(opens.saturating_add(days(window.min)));
            self.set_aside(
                LegalPeriod::VoteWindow,
                due,
                CourseRefusal::VoteWindow { min: window.min, max: window.max },
            )?;
        }
        self.next.announced = Some(Announcement { package, at: self.act.at, opens, closes });
        self.next.phase = Phase::Announced;
        Ok(())
    }

    /// The latest end that the rule set allows by extension; `None`: no extension.
    pub(super) fn extend_until_most(&self, closes: i64) -> Option<i64> {
        let allowed = self.rules.extension.value.days(self.next.candidates.is_some())?;
        Some(closes.saturating_add(days(allowed)))
    }

    fn extend(&mut self, until: i64) -> Result<(), CourseRefusal> {
        let most = self.next.extend_until.ok_or(CourseRefusal::NoExtension)?;
        unless(self.next.extended.is_none(), CourseRefusal::ExtendedBefore)?;
        let ends = self.next.ends().ok_or(CourseRefusal::WrongPhase(Phase::Open))?;
        // Announced before the end, or else it was over.
        unless(self.act.at < ends, CourseRefusal::TooLate)?;
        unless(until > ends && until <= most, CourseRefusal::ExtensionTooLong)?;
        self.next.extended = Some(VotingExtension { at: self.act.at, until });
        Ok(())
    }

    /// Returns to an earlier state. This starts a new version: lists are published again for their
    /// whole period.
    fn go_back(&mut self, to: Phase, reason: &str) -> Result<(), CourseRefusal> {
        checked(reason)?;
        unless(to < self.next.phase, CourseRefusal::NotEarlier)?;
        self.next.candidates = None;
        match to {
            Phase::Draft => (self.next.roll, self.next.rules) = (None, None),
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

    /// Checks that a period is over at `at`, or is set aside with a reason. It began with the
    /// publication, or when its notice hung at the last of its places.
    fn wait(
        &mut self,
        period: LegalPeriod,
        published: i64,
        at: i64,
        length: Period,
    ) -> Result<(), CourseRefusal> {
        let evidence = self.evidence;
        match evidence.notices.get(&period) {
            None => self.wait_from(period, published, at, length),
            Some(NoticeRecord::Incomplete) => {
                self.set_aside(period, None, CourseRefusal::NoticeNotPosted)
            }
            Some(NoticeRecord::HangsSince(since)) => {
                if *since > published {
                    self.next.began.insert(period, *since);
                }
                self.wait_from(period, published.max(*since), at, length)
            }
        }
    }

    pub(super) fn wait_from(
        &mut self,
        period: LegalPeriod,
        start: i64,
        at: i64,
        length: Period,
    ) -> Result<(), CourseRefusal> {
        let (due, refusal) = match due(&self.rules.calendar.value, start, length) {
            Ok((last_day, due)) => (Some(due), CourseRefusal::PeriodRuns { period, last_day }),
            // Without the holidays of a year nobody can say whether the period is over.
            Err(fault) => (None, CourseRefusal::Calendar(fault)),
        };
        if due.is_some_and(|due| at >= due) { Ok(()) } else { self.set_aside(period, due, refusal) }
    }

    /// Sets a period aside with the reason that names it, or with the act's own reason if that has
    /// set nothing else aside.
    pub(super) fn set_aside(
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
        self.next.overrides.push(Override {
            period,
            due,
            at: self.act.at,
            reason: checked(reason)?,
        });
        Ok(())
    }

    /// Records a missed time limit; it does not block the action. Without the holidays of a year
    /// nobody can say when the limit was, and a period that ends on a rest day is longer than it
    /// looks. Nothing is recorded then, and the periods of the poll name the year.
    fn note_late(&mut self, period: LegalPeriod, start: i64, length: Period) {
        let Ok((_, due)) = due(&self.rules.calendar.value, start, length) else { return };
        if self.act.at >= due {
            self.next.late.push(Late { period, due, at: self.act.at });
        }
    }
}

pub(super) fn unless(good: bool, refusal: CourseRefusal) -> Result<(), CourseRefusal> {
    if good { Ok(()) } else { Err(refusal) }
}

pub(super) fn days(count: u16) -> i64 {
    i64::from(count).saturating_mul(DAY_MS)
}

/// Checks that a reason is given and printable.
pub(super) fn checked(reason: &str) -> Result<String, CourseRefusal> {
    unless(!reason.trim().is_empty(), CourseRefusal::ReasonMissing)?;
    check_text(reason, REASON).map_err(CourseRefusal::Reason)?;
    Ok(reason.to_owned())
}
