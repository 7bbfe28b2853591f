//! Tests that the outlook lists every unmet precondition of a step.

use super::*;

fn outlook(course: &Course, at: i64, action: Action) -> Outlook {
    course.outlook(&chair(at, action), &NoticeRecords::new(), &rules())
}

fn codes(outlook: &Outlook) -> Vec<&'static str> {
    outlook.obstacles.iter().map(|obstacle| obstacle.refusal.code()).collect()
}

#[test]
fn outlook_lists_all_obstacles_at_once() {
    let objections = Objections { unanswered: 2 };
    let found =
        outlook(&at(Phase::RollPublished), day("03-03"), Action::OpenNomination { objections });
    assert_eq!(codes(&found), ["objections_unanswered", "period_runs"]);
    let [objection, period] = found.obstacles[..] else { panic!("{found:?}") };
    assert_eq!((objection.until, objection.can_be_set_aside), (None, false));
    // Published on Monday 2 March: seven days, to the end of Monday 9 March.
    let ends = day("03-09") + 14 * 3_600_000;
    assert_eq!((period.until, period.can_be_set_aside), (Some(ends), true));
    assert_eq!(found.earliest.unwrap().at, ends);
}

#[test]
fn outlook_proposes_the_earliest_dates_for_an_announcement() {
    // The candidates are on display from 23 to 30 March, followed by fifteen days of notice and
    // five of voting.
    let mut action = announce(Some("candidates"));
    let Action::Announce { opens, closes, .. } = &mut action else { panic!() };
    *opens = day("03-24");
    *closes = day("03-24");

    let found = outlook(&at(Phase::CandidatesPublished), day("03-24"), action.clone());
    assert_eq!(codes(&found), ["period_runs"]);
    let earliest = found.earliest.unwrap();
    let Action::Announce { opens, closes, .. } = earliest.action else { panic!() };
    assert_eq!(earliest.at, day("03-30") + 14 * 3_600_000);
    assert_eq!((opens, closes), (day("04-15") + 14 * 3_600_000, day("04-20") + 14 * 3_600_000));

    // The proposed action succeeds.
    assert!(
        at(Phase::CandidatesPublished)
            .apply(&earliest, &PeriodEvidence::default(), &rules())
            .is_ok()
    );

    // The chair chooses the voting dates, so they are not listed as obstacles.
    let found = outlook(&at(Phase::CandidatesPublished), day("04-01"), action);
    assert_eq!(codes(&found), Vec::<&str>::new());
}

#[test]
fn a_period_with_unknown_holidays_has_no_end_but_can_be_waived() {
    let rules = rules();
    let calendar = &rules.rules().calendar.value;
    // The period ends after the last year that the table has.
    let end = calendar.end_of(Date::new(*calendar.years.last().unwrap(), 12, 30).unwrap()).unwrap();
    let course = Course::draft(day("03-01"))
        .apply(&chair(end, publish_roll()), &PeriodEvidence::default(), &rules)
        .unwrap();

    let found = outlook(&course, end, Action::OpenNomination { objections: Objections::default() });
    assert_eq!(codes(&found), ["calendar"]);
    assert_eq!(
        (found.obstacles[0].until, found.obstacles[0].can_be_set_aside, found.earliest),
        (None, true, None)
    );
}

#[test]
fn a_step_in_the_wrong_state_has_no_earliest_time() {
    let found = outlook(&at(Phase::Draft), day("03-02"), Action::Close);
    assert_eq!((codes(&found).as_slice(), found.earliest), (["wrong_state"].as_slice(), None));
}

#[test]
fn timetable_lists_each_period_with_its_last_day() {
    let timetable = at(Phase::Announced).timetable(&NoticeRecords::new(), &rules());
    let ends: Vec<(LegalPeriod, String)> =
        timetable.iter().map(|timed| (timed.period, timed.ends.unwrap().0.to_string())).collect();
    let expected = [
        (LegalPeriod::Roll, "2026-03-09"),
        (LegalPeriod::Candidates, "2026-03-30"),
        (LegalPeriod::Notice, "2026-04-16"),
        (LegalPeriod::VoteWindow, "2026-05-10"),
    ];
    assert_eq!(ends, expected.map(|(period, day)| (period, day.to_owned())));
}
