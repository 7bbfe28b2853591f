//! Finds the legal periods that the chair shortened.

use yepiao_assembly::course::{LegalPeriod, Override};
use yepiao_assembly::plan::Planner;
use yepiao_election::disclosure::{Addendum, Period, ShortPeriod};
use yepiao_election::rules::{self, DayUnit, Rules};
use yepiao_store::upkeep::erasure;

use crate::base::prelude::*;
use crate::voting::convening::notice_records;
use crate::voting::convening::polls::{Poll, local_day};
use crate::voting::results::periods::{self, ActualPeriod};

/// Lists the waived periods that were in fact too short. A waiver alone does not show this, because
/// the chair may have repeated the period or extended the voting afterwards.
pub(super) fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<ShortPeriod>> {
    if poll.course.overrides().is_empty() {
        return Ok(Vec::new());
    }

    let mut short_periods = Vec::new();
    for actual in periods::list(ctx, poll)? {
        if let Some(waiver) = poll.find_waiver(actual.period) {
            short_periods.extend(check_length(poll, &actual, waiver)?);
        }
    }
    Ok(short_periods)
}

/// Warns if the notice period was waived and no posting was recorded. The law requires the notice
/// on the boards, but all that is known then is how long it was online.
pub(super) fn find_unproven_notice(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Addendum>> {
    let Some(waiver) = poll.find_waiver(LegalPeriod::Notice) else {
        return Ok(None);
    };

    // Erasure deletes the postings, so their absence says nothing afterwards.
    if erasure::is_erased(ctx.conn, &poll.row.id)?
        || notice_records::find_meeting_posting(ctx, poll)?.is_some()
    {
        return Ok(None);
    }

    Ok(Some(Addendum::NoticeUnproven { reason: waiver.reason.clone() }))
}

fn check_length(
    poll: &Poll,
    actual: &ActualPeriod,
    waiver: &Override,
) -> Result<Option<ShortPeriod>> {
    let rules = poll.rules.rules();
    let Some(((period, required), ended)) =
        find_requirement(rules, actual.period).zip(actual.ended)
    else {
        return Ok(None);
    };

    let began = actual.began;
    let length = ended - began;

    let is_short = if actual.period == LegalPeriod::VoteWindow {
        length < TimeDelta::days(i64::from(required.count))
    } else {
        let ended_on = local_day(poll, ended)?;
        let last_day = Planner::new(rules).last_day(local_day(poll, began)?, required);
        !last_day.is_ok_and(|last_day| last_day < ended_on)
    };

    Ok(is_short.then(|| ShortPeriod {
        period,
        required_days: required.count,
        working_days: required.unit == DayUnit::WorkingDays,
        actual_ms: length.as_millis().unsigned_abs(),
        reason: waiver.reason.clone(),
    }))
}

/// Returns a period's name in the record and its minimum length. Deadlines have neither.
const fn find_requirement(rules: &Rules, period: LegalPeriod) -> Option<(Period, rules::Period)> {
    Some(match period {
        LegalPeriod::Roll => (Period::Roll, rules.roll_publish_days.value),
        LegalPeriod::Candidates => (Period::Candidates, rules.candidate_publish_days.value),
        LegalPeriod::Notice => (Period::Notice, rules.notice_days.value),
        LegalPeriod::VoteWindow => {
            let count = rules.vote_window_days.value.min;
            (Period::VoteWindow, rules::Period { count, unit: DayUnit::Days })
        }
        LegalPeriod::ResultComment => (Period::ResultComment, rules.result_comment_days.value),
        LegalPeriod::ResultPublish | LegalPeriod::Filing => return None,
    })
}
