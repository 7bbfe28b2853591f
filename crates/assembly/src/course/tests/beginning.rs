//! Tests that voting opens as announced unless the chair publicly decides otherwise.

use super::*;

fn opens(by: Actor, at: i64, notice_since: Option<i64>) -> Act {
    Act { by, ..chair(at, Action::Open { opening: Some(opening()), notice_since }) }
}

/// Builds evidence that waives one period.
fn waiver_for(period: LegalPeriod) -> PeriodEvidence {
    PeriodEvidence {
        reasons: [(period, "街道同意".to_owned())].into(),
        ..PeriodEvidence::default()
    }
}

#[test]
fn automatic_opening_requires_a_timely_notice_and_enough_voting_days() {
    let announced = at(Phase::Announced);
    // The last board got the notice on 6 April: fifteen days end on the 21st, after the announced
    // beginning.
    for late in [0, DAY_MS, 10 * DAY_MS] {
        let refusal =
            refused(&announced, &opens(Actor::Schedule, day(OPENS) + late, Some(day("04-06"))));
        assert_eq!(refusal.code(), "period_runs", "{late}");
    }

    // After an outage, voting opens at once if at least five days remain.
    let in_time = |late| {
        announced.apply(
            &opens(Actor::Schedule, day(OPENS) + late, Some(day("04-02"))),
            &PeriodEvidence::default(),
            &rules(),
        )
    };
    let enough = day(CLOSES) - day(OPENS) - 5 * DAY_MS;
    assert!(enough > DAY_MS && in_time(enough).is_ok());
    assert_eq!(in_time(enough + DAY_MS).unwrap_err().code(), "vote_window");
}

#[test]
fn opening_late_needs_a_reason_if_too_few_days_remain() {
    let announced = at(Phase::Announced);
    let begin = |at| opens(Actor::Person(Role::Chair), at, Some(day("04-06")));
    assert!(
        announced
            .apply(&begin(day(CLOSES) - 5 * DAY_MS), &PeriodEvidence::default(), &rules())
            .is_ok()
    );

    let short = begin(day(CLOSES) - 4 * DAY_MS);
    assert_eq!(refused(&announced, &short).code(), "vote_window");
    let next = announced.apply(&short, &waiver_for(LegalPeriod::VoteWindow), &rules()).unwrap();
    assert_eq!(
        next.overrides().iter().map(|waiver| waiver.period).collect::<Vec<_>>(),
        [LegalPeriod::VoteWindow]
    );
}

#[test]
fn the_chair_can_excuse_a_late_notice_before_voting_opens() {
    let announced = at(Phase::Announced);
    let chair = Actor::Person(Role::Chair);
    let excuse =
        |since| announced.excuse_notice((chair, day("04-10")), since, "照片晚交", &rules());

    // The notice was on time, so there is nothing to waive.
    assert_eq!(excuse(Some(day("04-02"))), Err(CourseRefusal::TooEarly));

    for since in [None, Some(day("04-06"))] {
        let excused = excuse(since).unwrap();
        assert_eq!((excused.phase(), excused.overrides().len()), (Phase::Announced, 1));
        assert_eq!(
            excused.excuse_notice((chair, day("04-11")), since, "再来", &rules()),
            Err(CourseRefusal::TooEarly)
        );
        let open = excused
            .apply(&opens(Actor::Schedule, day(OPENS), since), &PeriodEvidence::default(), &rules())
            .unwrap();
        assert_eq!(
            (open.phase(), open.ends(), open.overrides().len()),
            (Phase::Open, Some(day(CLOSES)), 1)
        );
    }

    let by_time = announced.excuse_notice((Actor::Schedule, day("04-10")), None, "x", &rules());
    assert_eq!(by_time, Err(CourseRefusal::WrongRole));
    assert_eq!(
        announced.excuse_notice((chair, day("04-10")), None, " ", &rules()),
        Err(CourseRefusal::ReasonMissing)
    );
    assert_eq!(
        announced.excuse_notice((chair, day(OPENS)), None, "x", &rules()),
        Err(CourseRefusal::TooLate)
    );
}

#[test]
fn one_reason_waives_only_one_period() {
    // Announcing a day after publishing the candidates, with a week's notice, shortens both
    // periods.
    let Action::Announce { package, frozen_roll, objections, .. } = announce(Some("candidates"))
    else {
        panic!()
    };
    let soon = Action::Announce {
        package,
        frozen_roll,
        objections,
        opens: day("03-31"),
        closes: day("04-20"),
    };
    let act = Act {
        override_reason: Some("2027 年放假安排还没有".into()),
        ..chair(day("03-24"), soon)
    };
    let course = at(Phase::CandidatesPublished);

    assert!(matches!(
        refused(&course, &act),
        CourseRefusal::PeriodRuns { period: LegalPeriod::Notice, .. }
    ));

    let short = course.short_periods(&act, &PeriodEvidence::default(), &rules()).unwrap();
    assert_eq!(
        short.iter().map(|waiver| waiver.period).collect::<Vec<_>>(),
        [LegalPeriod::Candidates, LegalPeriod::Notice]
    );

    let next = course.apply(&act, &waiver_for(LegalPeriod::Notice), &rules()).unwrap();
    let reasons: Vec<&str> = next.overrides().iter().map(|waiver| waiver.reason.as_str()).collect();
    assert_eq!(reasons, ["2027 年放假安排还没有", "街道同意"]);
}

#[test]
fn a_period_starts_when_its_notice_is_posted_at_the_last_location() {
    let nominate =
        |on| chair(day(on), Action::OpenNomination { objections: Objections::default() });
    let with_posting = |record| PeriodEvidence {
        notices: [(LegalPeriod::Roll, record)].into(),
        ..PeriodEvidence::default()
    };
    let course = at(Phase::RollPublished);

    // Published on 2 March and posted at the last location on Thursday the 5th, so the period runs
    // to the end of Thursday the 12th.
    let late = with_posting(NoticeRecord::HangsSince(day("03-05")));
    let last_day = "2026-03-12".parse().unwrap();
    let refusal = course.apply(&nominate("03-12"), &late, &rules()).unwrap_err();
    assert_eq!(refusal, CourseRefusal::PeriodRuns { period: LegalPeriod::Roll, last_day });
    assert_eq!(course.timetable(&late.notices, &rules())[0].ends.unwrap().0, last_day);

    // The date is stored, so later calls need no posting records.
    let next = course.apply(&nominate("03-13"), &late, &rules()).unwrap();
    assert_eq!(next.timetable(&NoticeRecords::new(), &rules())[0].ends.unwrap().0, last_day);

    let missing =
        course.apply(&nominate("04-13"), &with_posting(NoticeRecord::Incomplete), &rules());
    assert_eq!(missing, Err(CourseRefusal::NoticeNotPosted));
}
