//! How the voting begins: by itself at the announced time if everything is ready, or later by a
//! decision of the chair.
//!
//! The end of the voting is fixed by the announcement and the opening, so a late beginning takes
//! days from the owners. That is never done without a person: see [`Step::open`]. The chair can
//! also decide before the announced time that a notice which hangs too late is no reason to wait
//! ([`Course::excuse_notice`]); then the voting keeps its length.

use yepiao_election::rules::RuleSet;
use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::act::{Actor, OpeningSummary};
use super::guard::{Step, checked, days, unless};
use super::timetable::due;
use super::{Announcement, Course, CourseRefusal, LegalPeriod, Override, Phase};
use crate::role::Role;

impl Course {
    /// Whether the notice period was set aside at such a time.
    fn notice_set_aside(&self, when: impl Fn(i64) -> bool) -> bool {
        self.overrides
            .iter()
            .any(|set_aside| set_aside.period == LegalPeriod::Notice && when(set_aside.at))
    }

    /// Sets the notice period aside before the voting, with a public reason: it then begins at its
    /// announced time. `notice_since` as for [`Action::Open`](super::Action::Open). Refused as too
    /// early if nothing is missing.
    pub fn excuse_notice(
        &self,
        (by, at): (Actor, i64),
        notice_since: Option<i64>,
        reason: &str,
        rules: &RuleSet,
    ) -> Result<Self, CourseRefusal> {
        unless(by == Actor::Person(Role::Chair), CourseRefusal::WrongRole)?;
        unless(at >= self.last, CourseRefusal::ClockWentBack)?;
        unless(self.rules == Some(rules.digest()), CourseRefusal::OtherRules)?;
        let announced = self.announced.filter(|_| self.phase == Phase::Announced);
        let announced = announced.ok_or(CourseRefusal::WrongPhase(self.phase))?;
        unless(at < announced.opens, CourseRefusal::TooLate)?;
        unless(!self.notice_set_aside(|at| at > announced.at), CourseRefusal::TooEarly)?;
        let rules = rules.rules();
        let ends = |since: i64| {
            due(&rules.calendar.value, since.max(announced.at), rules.notice_days.value)
        };
        let due = notice_since.and_then(|since| ends(since).ok()).map(|(_, due)| due);
        let planned = self.notice_set_aside(|at| at == announced.at) && notice_since.is_some();
        unless(!planned && due.is_none_or(|due| due > announced.opens), CourseRefusal::TooEarly)?;
        let mut next = Self { last: at, ..self.clone() };
        // Later than the announcement, so that it is not taken for a part of it.
        let at = at.max(announced.at.saturating_add(1));
        next.overrides.push(Override {
            period: LegalPeriod::Notice,
            due,
            at,
            reason: checked(reason)?,
        });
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
        unless(self.act.at >= announced.opens, CourseRefusal::TooEarly)?;
        unless(self.act.at < announced.closes, CourseRefusal::TooLate)?;
        // A notice that was set aside between announcement and voting is not asked for again.
        let excused = self.next.notice_set_aside(|at| at > announced.at);
        if notice_since.is_none() && !excused {
            // Without photos nobody can say how much of the period is missing, so this needs a
            // reason that names the notice.
            let evidence = self.evidence;
            let reason =
                evidence.reasons.get(&LegalPeriod::Notice).ok_or(CourseRefusal::NoticeNotPosted)?;
            self.record_override(LegalPeriod::Notice, None, reason)?;
        }
        let opening = opening.ok_or(CourseRefusal::NoOpening)?;
        unless(opening.package == announced.package, CourseRefusal::OpeningDiffers("package"))?;
        unless(
            self.next.roll.is_some_and(|roll| roll.digest == opening.roll),
            CourseRefusal::OpeningDiffers("roll"),
        )?;
        unless(opening.rules == self.digest, CourseRefusal::OpeningDiffers("rules"))?;
        unless(opening.closes == announced.closes, CourseRefusal::OpeningDiffers("closing"))?;
        let most = self.extend_until_most(announced.closes);
        unless(opening.extend_until <= most, CourseRefusal::OpeningDiffers("extension"))?;
        if let Some(since) = notice_since.filter(|_| !excused) {
            self.notice_has_hung(announced, since)?;
        }
        self.lasts_as_announced(announced)?;
        if self.act.by != Actor::Schedule && self.act.at > announced.opens.saturating_add(HOUR_MS) {
            self.next.began.insert(LegalPeriod::VoteWindow, self.act.at);
        }
        self.next.opening = Some(opening.digest);
        self.next.extend_until = opening.extend_until;
        self.next.phase = Phase::Open;
        Ok(())
    }

    /// Checks that the notice of the meeting has hung for the whole period, or as long as the chair
    /// planned with a reason.
    ///
    /// By itself the voting begins only if this was so at the announced time. A later beginning
    /// would take days from the voting, so a person decides about it.
    fn notice_has_hung(
        &mut self,
        announced: Announcement,
        since: i64,
    ) -> Result<(), CourseRefusal> {
        let by = if self.act.by == Actor::Schedule { announced.opens } else { self.act.at };
        if self.next.notice_set_aside(|at| at == announced.at) {
            return unless(since <= by, CourseRefusal::NoticeNotPosted);
        }
        let since = since.max(announced.at);
        if since > announced.at {
            self.next.began.insert(LegalPeriod::Notice, since);
        }
        self.wait_from(LegalPeriod::Notice, since, by, self.rules.notice_days.value)
    }

    /// Checks that a late beginning leaves as many days as the rules ask for; with fewer, the chair
    /// needs a reason. Some hours that a failure of the service cost need none.
    fn lasts_as_announced(
        &mut self,
        Announcement { opens, closes, .. }: Announcement,
    ) -> Result<(), CourseRefusal> {
        let window = self.rules.vote_window_days.value;
        let least = days(window.min).min(closes.saturating_sub(opens));
        let late = self.act.at.saturating_sub(opens);
        let left = closes.saturating_sub(self.act.at);
        let failed = self.act.by == Actor::Schedule && late < DAY_MS;
        if left.saturating_add(HOUR_MS) < least && !failed {
            let refusal = CourseRefusal::VoteWindow { min: window.min, max: window.max };
            self.set_aside(
                LegalPeriod::VoteWindow,
                Some(self.act.at.saturating_add(least)),
                refusal,
            )?;
        }
        Ok(())
    }
}
