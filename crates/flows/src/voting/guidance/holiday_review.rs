//! Warns about long holidays and missing holiday tables while a poll's dates can still be changed.

use yepiao_assembly::finding::{Activity, Finding};
use yepiao_assembly::plan::{History, Planner, Stage, find_long_holiday};
use yepiao_election::rules::{Calendar, Rules};

use crate::accounts::community_rules::parse_rules;
use crate::base::prelude::*;
use crate::voting::convening::polls::{Meeting, Poll, add_missing_holidays};
use crate::voting::guidance::review::{Concern, WarnedStep};

/// Checks the poll's plan. If `meeting` is given, its dates replace the suggested voting period.
pub(super) fn find_holiday_concerns(
    ctx: &mut Context<'_>,
    poll: &Poll,
    history: &History,
    meeting: Option<Meeting>,
) -> Result<Vec<Concern>> {
    let phase = poll.phase();
    if phase >= Phase::Announced {
        return Ok(Vec::new());
    }

    let voting = meeting.map(|meeting| (meeting.opens.as_millis(), meeting.closes.as_millis()));
    let history = History { voting, ..history.clone() };
    if phase != Phase::Draft {
        return Ok(check_plan(poll.rules.rules(), &history, phase));
    }

    // Publishing the roll adds the years that were entered after the poll was created.
    let text = add_missing_holidays(ctx, &poll.row.rules)?;
    Ok(check_plan(parse_rules(&text)?.rules(), &history, phase))
}

fn check_plan(rules: &Rules, history: &History, phase: Phase) -> Vec<Concern> {
    // The step itself refuses dates outside the calendar's range.
    let stages = Planner::new(rules).plan(history).unwrap_or_default();
    let calendar = &rules.calendar.value;
    let find_stage = |wanted: Phase| stages.iter().find(|stage| stage.phase == wanted);
    let find_overlap = |activity: Activity, first: Phase, last: Phase| {
        let from = find_stage(first).filter(|_| phase < first)?.from;
        let holiday = find_long_holiday(calendar, from, find_stage(last)?.until?)?;
        Some(Finding::LongHoliday(activity, holiday.clone()))
    };

    let missing_year = find_missing_year(calendar, &stages).filter(|_| phase == Phase::Draft);
    let roll = if history.elects {
        find_overlap(Activity::RollDisplayAndNominations, Phase::RollPublished, Phase::Nominating)
    } else {
        find_overlap(Activity::RollDisplay, Phase::RollPublished, Phase::RollPublished)
    };
    let display = Phase::CandidatesPublished;
    let candidates = find_overlap(Activity::CandidateDisplay, display, display);
    let voting = find_overlap(Activity::Voting, Phase::Open, Phase::Open);

    let findings = [
        (missing_year.map(Finding::HolidaysMissing), None),
        (roll, None),
        (candidates, Some(WarnedStep::PublishCandidates)),
        (voting, Some(WarnedStep::Announce)),
    ];
    findings
        .into_iter()
        .filter_map(|(finding, step)| {
            Some(Concern { finding: finding?, step, due: None, is_overdue: false })
        })
        .collect()
}

fn find_missing_year(calendar: &Calendar, stages: &[Stage]) -> Option<i16> {
    let days = stages.iter().flat_map(|stage| [Some(stage.from), stage.until]).flatten();
    days.map(Date::year).filter(|year| !calendar.years.contains(year)).min()
}
