//! Opens voting, either automatically at the announced time or later by the chair's decision.
//!
//! The announcement and the opening fix the closing time, so a late start shortens the voting
//! period. That takes a person's decision: see [`Step::open`]. If the notice was posted late, the
//! chair can also waive the notice period in advance ([`Course::excuse_notice`]), so that voting
//! keeps its full length.

use yepiao_election::rules::RuleSet;
use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::act::{Actor, OpeningSummary};
use super::guard::{Step, days, ensure, validate_reason};
use super::timetable::due;
use super::{Announcement, Course, CourseRefusal, LegalPeriod, Override, Phase};
use crate::role::Role;

impl Course {
    /// Whether the notice period was waived at a time that satisfies `when`.
    fn notice_waived(&self, when: impl Fn(i64) -> bool) -> bool {
        self.overrides.iter().any(|waiver| waiver.period == LegalPeriod::Notice && when(waiver.at))
    }

    /// Waives the notice period in advance, with a public reason, so that voting opens on time.
    /// `notice_since` is as in [`Action::Open`](super::Action::Open). Returns `TooEarly` if there
    /// is nothing to waive.
    pub fn excuse_notice(
        &self,
        (by, at): (Actor, i64),
        notice_since: Option<i64>,
        reason: &str,
        rules: &RuleSet,
    ) -> Result<Self, CourseRefusal> {
        ensure(by == Actor::Person(Role::Chair), CourseRefusal::WrongRole)?;
        ensure(at >= self.last, CourseRefusal::ClockWentBack)?;
        ensure(self.rules == Some(rules.digest()), CourseRefusal::OtherRules)?;

        let announced = self.announced.filter(|_| self.phase == Phase::Announced);
        let announced = announced.ok_or(CourseRefusal::WrongPhase(self.phase))?;
        ensure(at < announced.opens, CourseRefusal::TooLate)?;
        ensure(!self.notice_waived(|at| at > announced.at), CourseRefusal::TooEarly)?;

        let rules = rules.rules();
        let ends = |since: i64| {
            due(&rules.calendar.value, since.max(announced.at), rules.notice_days.value)
        };
        let due = notice_since.and_then(|since| ends(since).ok()).map(|(_, due)| due);
        let planned = self.notice_waived(|at| at == announced.at) && notice_since.is_some();
        ensure(!planned && due.is_none_or(|due| due > announced.opens), CourseRefusal::TooEarly)?;

        let mut next = Self { last: at, ..self.clone() };
        // Date the waiver after the announcement, to distinguish it from one made while announcing.
        let at = at.max(announced.at.saturating_add(1));
        let reason = validate_reason(reason)?;
        next.overrides.push(Override { period: LegalPeriod::Notice, due, at, reason });
        Ok(next)
    }
}

impl Step<'_> {
    pub(super) fn open(
        &mut self,
        opening: Option<&OpeningSummary>,
        notice_since: Option<i64>,
    ) -> Result<(), CourseRefusal> {
        let announced = self.next.announced.ok_or(CourseRefusal::WrongPhase(Phase::Announced))?;
        ensure(self.act.at >= announced.opens, CourseRefusal::TooEarly)?;
        ensure(self.act.at < announced.closes, CourseRefusal::TooLate)?;

        // Skip the notice checks if the chair waived the period after the announcement.
        let excused = self.next.notice_waived(|at| at > announced.at);
        if notice_since.is_none() && !excused {
            // Without photos of the posted notice, its display period is unknown. The chair must
            // therefore give a reason specifically for the notice.
            let evidence = self.evidence;
            let reason =
                evidence.reasons.get(&LegalPeriod::Notice).ok_or(CourseRefusal::NoticeNotPosted)?;
            self.record_override(LegalPeriod::Notice, None, reason)?;
        }

        let opening = opening.ok_or(CourseRefusal::NoOpening)?;
        ensure(opening.package == announced.package, CourseRefusal::OpeningDiffers("package"))?;
        ensure(
            self.next.roll.is_some_and(|roll| roll.digest == opening.roll),
            CourseRefusal::OpeningDiffers("roll"),
        )?;
        ensure(opening.rules == self.digest, CourseRefusal::OpeningDiffers("rules"))?;
        ensure(opening.closes == announced.closes, CourseRefusal::OpeningDiffers("closing"))?;
        let latest_end = self.max_extended_end(announced.closes);
        ensure(opening.extend_until <= latest_end, CourseRefusal::OpeningDiffers("extension"))?;

        if let Some(since) = notice_since.filter(|_| !excused) {
            self.check_notice_period(announced, since)?;
        }
        self.check_remaining_window(announced)?;

        if self.act.by != Actor::Schedule && self.act.at > announced.opens.saturating_add(HOUR_MS) {
            self.next.began.insert(LegalPeriod::VoteWindow, self.act.at);
        }
        self.next.opening = Some(opening.digest);
        self.next.extend_until = opening.extend_until;
        self.next.phase = Phase::Open;
        Ok(())
    }

    /// Checks that the meeting notice has been on display for the whole period, or for the shorter
    /// one that the chair justified in the announcement.
    ///
    /// Voting opens automatically only if this was true at the announced time. A later start would
    /// shorten the voting period, so a person has to decide.
    fn check_notice_period(
        &mut self,
        announced: Announcement,
        since: i64,
    ) -> Result<(), CourseRefusal> {
        let by = if self.act.by == Actor::Schedule { announced.opens } else { self.act.at };
        if self.next.notice_waived(|at| at == announced.at) {
            return ensure(since <= by, CourseRefusal::NoticeNotPosted);
        }

        let since = since.max(announced.at);
        if since > announced.at {
            self.next.began.insert(LegalPeriod::Notice, since);
        }
        self.check_period_from(LegalPeriod::Notice, since, by)
    }

    /// Checks that a late start leaves the minimum voting period. Otherwise the chair must give a
    /// reason, except when a service outage delayed the start by less than a day.
    fn check_remaining_window(
        &mut self,
        Announcement { opens, closes, .. }: Announcement,
    ) -> Result<(), CourseRefusal> {
        let window = self.rules.vote_window_days.value;
        let minimum = days(window.min).min(closes.saturating_sub(opens));
        let late = self.act.at.saturating_sub(opens);
        let left = closes.saturating_sub(self.act.at);
        let short_outage = self.act.by == Actor::Schedule && late < DAY_MS;

        if left.saturating_add(HOUR_MS) < minimum && !short_outage {
            let refusal = CourseRefusal::VoteWindow { min: window.min, max: window.max };
            let due = self.act.at.saturating_add(minimum);
            self.waive(LegalPeriod::VoteWindow, Some(due), refusal)?;
        }
        Ok(())
    }
}
