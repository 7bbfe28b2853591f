//! The chair's reasons for waiving legal periods, and error messages that explain what a poll still
//! needs.

use yepiao_assembly::course::{Act, CourseRefusal, LegalPeriod, Override, PeriodEvidence};
use yepiao_assembly::english::{describe_deadline, english_date};
use yepiao_election::outcome::Language;

use crate::accounts::rehearsal::WAIVER_REASON;
use crate::base::prelude::*;
use crate::voting::convening::polls::{Context, Error, Poll, Refusal};
use crate::{Explanation, InvalidField};

/// The chair's reasons for waiving legal periods. They are published.
#[derive(Debug, Clone, Default)]
pub struct WaiverReasons {
    /// The reason to use when only one legal period is too short. If several periods are too short,
    /// each needs its own entry in `by_period`.
    pub general: Option<String>,
    /// A separate reason for each waived period.
    pub by_period: BTreeMap<LegalPeriod, String>,
    /// The reason for announcing a major proposal during a committee renewal (换届), where local law
    /// forbids it.
    pub renewal: Option<String>,
}

impl WaiverReasons {
    /// Adds the default reason for rehearsals to every period that has no reason.
    pub(super) fn fill_rehearsal_defaults(&mut self) {
        let reason = self.general.take().unwrap_or_else(|| WAIVER_REASON.to_owned());
        for period in LegalPeriod::ALL {
            self.by_period.entry(period).or_insert_with(|| reason.clone());
        }
    }

    fn has_any_reason(&self) -> bool {
        self.general.is_some() || !self.by_period.is_empty()
    }
}

/// Converts the refusal of a manual step to an error. If some reasons were given, it lists the
/// short periods that still need one.
pub(super) fn step_error(
    poll: &Poll,
    act: &Act,
    reasons: &WaiverReasons,
    refusal: CourseRefusal,
) -> Error {
    let evidence = PeriodEvidence { notices: poll.notices(), reasons: BTreeMap::new() };
    let short_periods = if refusal.is_about_a_period() {
        poll.course.short_periods(act, &evidence, &poll.rules)
    } else {
        Ok(Vec::new())
    };
    let unexplained_periods = short_periods
        .unwrap_or_default()
        .into_iter()
        .filter(|period| !reasons.by_period.contains_key(&period.period));
    let fields: Vec<InvalidField> =
        unexplained_periods.map(|period| missing_reason_error(poll, &period)).collect();
    if reasons.has_any_reason() && !fields.is_empty() {
        return Error::InvalidFields(fields);
    }

    let messages = [Language::Chinese, Language::English].map(|language| refusal.words(language));
    let plain = Explanation { messages, latest: None, fields: Vec::new() };
    let base = explanation(poll, refusal).unwrap_or(plain);
    Error::Explained(Refusal::Course(refusal), Box::new(Explanation { fields, ..base }))
}

pub(super) fn missing_reason_error(poll: &Poll, period: &Override) -> InvalidField {
    let [chinese, english] = period.period.names();
    let last_day = period
        .due
        .and_then(|due| poll.rules.rules().calendar.value.date_at(due.saturating_sub(1)).ok());
    let [until_zh, until_en] = match last_day {
        Some(day) if period.period != LegalPeriod::VoteWindow => [
            format!("（到 {day} 24:00）"),
            format!(" (to the end of {day})", day = english_date(day)),
        ],
        _ => Default::default(),
    };

    InvalidField {
        pointer: format!("/override_reasons/{}", period.period.word()),
        code: "reason_missing",
        messages: [
            format!("{chinese}{until_zh}没有等够，要单独写明理由，理由会公开。"),
            format!(
                "Give a separate reason for shortening {english}{until_en}. It will be published."
            ),
        ],
    }
}

/// Converts a refusal to an error, adding the relevant places, dates and fields.
pub(crate) fn explained_error(poll: &Poll, refusal: CourseRefusal) -> Error {
    let base_refusal = Refusal::Course(refusal);
    match explanation(poll, refusal) {
        Some(explanation) => Error::Explained(base_refusal, Box::new(explanation)),
        None => base_refusal.into(),
    }
}

/// Explains a refusal for this poll; `None` if the default message is enough.
pub fn explanation(poll: &Poll, refusal: CourseRefusal) -> Option<Explanation> {
    let messages = match refusal {
        CourseRefusal::NoticeNotPosted => poll.notice.as_ref()?.describe_posting_gap()?,
        CourseRefusal::TooLate if poll.phase() < Phase::Announced => [
            "投票的开始时间已经过了，请改晚一些。".to_owned(),
            "The start of voting is in the past. Choose a later time.".to_owned(),
        ],
        CourseRefusal::TooLate if poll.phase() == Phase::Announced => [
            "时间已经过了。如果已经过了投票截止时间，请取消这次表决，再重新发起。".to_owned(),
            "It is too late for this step. If the voting period has ended, cancel the poll and \
             start again."
                .to_owned(),
        ],
        CourseRefusal::NoExtension => {
            poll.find_latest_lawful_end()?;
            [
                "规则允许延期，但准备投票时没有填写最晚可以延到哪天，现在不能再补。".to_owned(),
                "The rules allow an extension, but no latest end date was set when voting was prepared. It cannot be added now.".to_owned(),
            ]
        }
        CourseRefusal::ExtensionTooLong => {
            let ends = poll.ends_at()?;
            let latest = Timestamp::from_millis(poll.course.latest_end()?);
            return Some(explain_latest_end(poll, ends, latest));
        }
        _ => return None,
    };
    Some(Explanation { messages, latest: None, fields: Vec::new() })
}

pub fn refused_period(poll: &Poll, refusal: CourseRefusal) -> Option<LegalPeriod> {
    match refusal {
        CourseRefusal::PeriodRuns { period, .. } => Some(period),
        CourseRefusal::VoteWindow { .. } => Some(LegalPeriod::VoteWindow),
        CourseRefusal::NoticeNotPosted | CourseRefusal::Calendar(_) => match poll.phase() {
            Phase::RollPublished => Some(LegalPeriod::Roll),
            Phase::CandidatesPublished => Some(LegalPeriod::Candidates),
            Phase::Announced => Some(LegalPeriod::Notice),
            Phase::Published => Some(LegalPeriod::ResultComment),
            _ => None,
        },
        _ => None,
    }
}

/// Builds the message that states the range of end times allowed for an extension.
pub(crate) fn explain_latest_end(poll: &Poll, ends: Timestamp, latest: Timestamp) -> Explanation {
    let calendar = &poll.rules.rules().calendar.value;
    let describe = |time: Timestamp| describe_deadline(calendar, time.as_millis());
    let messages = match (describe(ends), describe(latest)) {
        (Ok([ends, ends_en]), Ok([latest_zh, latest_en])) => [
            format!("新的截止时间要晚于 {ends}，最晚到 {latest_zh}。"),
            format!(
                "The new end time must be after {ends_en} and no later than {latest_en}, local time."
            ),
        ],
        _ => ["新的截止时间不对。".to_owned(), "This end time is not allowed.".to_owned()],
    };
    Explanation { messages, latest: Some(latest), fields: Vec::new() }
}

/// Reloads the poll's current notice after a step.
pub(super) fn reload_notice(ctx: &mut Context<'_>, poll: &mut Poll) -> Result<()> {
    poll.notice = crate::voting::convening::notice_records::find_current_notice(ctx, poll)?;
    Ok(())
}
