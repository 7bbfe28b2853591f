//! Checks or waives the meeting notice's period before voting begins (投票开始).

use yepiao_assembly::course::{Action, LegalPeriod, NoticeRecord, OpeningSummary};
use yepiao_assembly::plan::Planner;
use yepiao_store::voting::memo::{self, MemoKind};
use yepiao_store::voting::opening;
use yepiao_store::voting::poll_step::StepAction;

use crate::base::prelude::*;
use crate::voting::convening::polls::reasons::missing_reason_error;
use crate::voting::convening::polls::{
    CommunityAccess, Context, Error, LockedPoll, Poll, WaiverReasons, explained_error, local_day,
    record_step,
};

impl Poll {
    /// Whether the voting period ended without the poll ever opening. Such a poll stays announced
    /// until the chair cancels it or has its boxes counted ([`Self::find_missed_start`]).
    pub fn has_lapsed(&self, now: Timestamp) -> bool {
        self.phase() == Phase::Announced && self.ends_at().is_some_and(|end| end <= now)
    }

    /// Builds the action that starts the voting.
    pub(crate) fn build_opening(&self, opening: Option<OpeningSummary>) -> Action {
        Action::Open { opening, notice_since: notice_posted_since(self).map(Timestamp::as_millis) }
    }

    /// Returns the time from which owners could vote without the service. They can use a ballot box
    /// while the laptop is switched off, once the setup is locked and the ballots are issued.
    pub(crate) fn find_unattended_start(&self, ctx: &mut Context<'_>) -> Result<Option<Timestamp>> {
        let Some(meeting) = self.announcement().filter(|_| self.is_paper_only()) else {
            return Ok(None);
        };

        let id = &self.row.id;
        let issues = memo::list(ctx.conn, id, MemoKind::BoxesInUse)?;
        let Some(first_issue) = issues.first() else { return Ok(None) };
        let Some(setup) = opening::find(ctx.conn, id)? else { return Ok(None) };

        let start = meeting.opens.max(setup.prepared_at).max(first_issue.recorded_at);
        Ok((start < meeting.closes).then_some(start))
    }

    /// Returns when voting really began, if the poll has lapsed but its boxes may hold ballots.
    pub(crate) fn find_missed_start(&self, ctx: &mut Context<'_>) -> Result<Option<Timestamp>> {
        if self.has_lapsed(ctx.now) { self.find_unattended_start(ctx) } else { Ok(None) }
    }

    /// Builds the action that records a missed start. A later photo does not prove the notice.
    pub(crate) fn build_missed_opening(
        &self,
        opening: Option<OpeningSummary>,
        start: Timestamp,
    ) -> Action {
        let notice_since = notice_posted_since(self).filter(|since| *since <= start);
        Action::Open { opening, notice_since: notice_since.map(Timestamp::as_millis) }
    }

    /// Returns the latest time to which voting can be extended, or `None` if an extension is not
    /// allowed or has already been used.
    pub fn find_extension_limit(&self) -> Option<Timestamp> {
        let latest_end = self.course.latest_end().filter(|_| self.course.extended().is_none());
        latest_end.map(Timestamp::from_millis)
    }
}

/// Returns when the meeting notice was posted at the last required location. Voting cannot start
/// while this is `None`.
pub fn notice_posted_since(poll: &Poll) -> Option<Timestamp> {
    match poll.notices().get(&LegalPeriod::Notice) {
        Some(NoticeRecord::HangsSince(since)) => Some(Timestamp::from_millis(*since)),
        Some(NoticeRecord::Incomplete) | None => None,
    }
}

/// Waives the rule that the notice must be posted for its whole period. This must be done before
/// voting and needs a public reason. Voting then begins at its announced time and is not shortened.
pub(crate) fn waive_notice_period(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    reasons: &WaiverReasons,
) -> Result<()> {
    let posted_since = notice_posted_since(poll);
    let chair_reason = reasons.by_period.get(&LegalPeriod::Notice).or(reasons.general.as_ref());
    let reason = chair_reason.map_or("?", String::as_str);
    let now = super::take_time(ctx, poll)?;
    let act = (access.actor(), now.as_millis());
    let posted_since = posted_since.map(Timestamp::as_millis);
    let next = poll.course.excuse_notice(act, posted_since, reason, &poll.rules);
    let next = next.map_err(|refusal| explained_error(poll, refusal))?;
    if chair_reason.is_none() {
        let error = next.overrides().last().map(|period| missing_reason_error(poll, period));
        return Err(Error::InvalidFields(error.into_iter().collect()));
    }

    poll.course = next;
    let reason = Some(reason.to_owned());
    record_step(ctx, Some(&access.caller().account), poll, StepAction::ExcuseNotice, None, reason)
}

/// How late the opening timer may fire before the start counts as missed.
const START_GRACE: TimeDelta = TimeDelta::minutes(5);

/// A meeting notice that was not posted in time for voting to open automatically.
pub(crate) struct LateNotice {
    /// The day from which the notice period is counted. This is today if the notice is not posted
    /// yet.
    pub(crate) since: Date,
    /// The last day of the notice period.
    pub(crate) last_day: Date,
    /// Whether the notice period has ended, so the chair can open voting without giving a reason.
    pub(crate) is_over: bool,
}

impl Poll {
    /// Returns the notice's dates if it is late and the chair has not waived the notice period.
    pub(crate) fn find_late_notice(&self, now: Timestamp) -> Option<LateNotice> {
        let is_waived = self.find_waiver(LegalPeriod::Notice).is_some();
        let meeting =
            self.announcement().filter(|_| self.phase() == Phase::Announced && !is_waived)?;

        let rules = self.rules.rules();
        let since =
            local_day(self, notice_posted_since(self).unwrap_or(now).max(meeting.at)).ok()?;
        let last_day = Planner::new(rules).last_day(since, rules.notice_days.value).ok()?;
        let is_over = last_day < local_day(self, now).ok()?;
        (local_day(self, meeting.opens).ok()? <= last_day).then_some(LateNotice {
            since,
            last_day,
            is_over,
        })
    }

    /// Returns the latest start time that still leaves the minimum number of voting days.
    pub(crate) fn find_last_start(&self) -> Option<Timestamp> {
        let min = self.rules.rules().vote_window_days.value.min;
        self.announcement().map(|meeting| meeting.closes - TimeDelta::days(i64::from(min)))
    }

    /// Returns the day after a late notice's period ends. Returns `None` if the notice is not
    /// posted yet, if that day has passed, or if too few voting days would remain.
    pub fn find_expected_start(&self, now: Timestamp) -> Option<Date> {
        notice_posted_since(self)?;
        let day = self.find_late_notice(now)?.last_day.tomorrow().ok()?;
        (local_day(self, now).ok()?..=local_day(self, self.find_last_start()?).ok()?)
            .contains(&day)
            .then_some(day)
    }

    /// Whether voting has missed its announced start or will not open automatically.
    pub fn is_start_delayed(&self, now: Timestamp) -> bool {
        let is_missed =
            self.announcement().is_some_and(|meeting| meeting.opens + START_GRACE < now);
        self.phase() == Phase::Announced && (is_missed || self.find_late_notice(now).is_some())
    }
}
