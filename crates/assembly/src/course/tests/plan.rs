//! Checks proposed calendars by running them through the poll's state machine.

use yepiao_election::rules::list_places;

use super::*;
use crate::plan::{History, MIN_VOTING_DAYS, POSTING_DAYS, Planner, Stage, Voting, add_days};

fn built_in() -> Vec<RuleSet> {
    list_places().map(|text| RuleSet::parse(text.as_bytes()).unwrap()).collect()
}

fn date(text: &str) -> Date {
    text.parse().unwrap()
}

fn stage(plan: &[Stage], phase: Phase) -> Stage {
    *plan.iter().find(|stage| stage.phase == phase).unwrap()
}

/// Performs each step at 8:00 on its planned day, or when voting ends. Each notice is fully posted
/// at 23:00, `late` days after its step.
fn follow(
    set: &RuleSet,
    history: &History,
    plan: &[Stage],
    late: i64,
) -> Result<Course, CourseRefusal> {
    let calendar = &set.rules().calendar.value;
    let from = |phase| stage(plan, phase).from;
    let morning = |phase| calendar.end_of(from(phase)).unwrap() - 16 * HOUR_MS;
    let posted = |phase| calendar.end_of(add_days(from(phase), late).unwrap()).unwrap() - HOUR_MS;
    let Voting { opens, closes } =
        Planner::new(set.rules()).propose_voting(from(Phase::Announced), history).unwrap();
    assert_eq!(calendar.date_at(opens), Ok(from(Phase::Open)));
    assert!(
        closes - opens
            >= ((MIN_VOTING_DAYS - 1) * DAY_MS)
                .min(i64::from(set.rules().vote_window_days.value.max) * DAY_MS)
    );

    let objections = Objections::default();
    let roll = digest("roll");
    let rules = set.digest();
    let package = CheckedPackage {
        digest: digest("package"),
        roll,
        rules,
        candidates: history.elects.then(|| digest("list")),
        max_voting_days: None,
    };
    let opening = OpeningSummary {
        digest: digest("opening"),
        package: package.digest,
        roll,
        rules,
        closes,
        extend_until: None,
    };

    let mut acts = vec![chair(morning(Phase::RollPublished), publish_roll())];
    let mut postings = vec![
        (LegalPeriod::Roll, Phase::RollPublished),
        (LegalPeriod::ResultComment, Phase::Published),
    ];
    if history.elects {
        assert!(stage(plan, Phase::Nominating).until.unwrap() < from(Phase::CandidatesPublished));
        acts.push(chair(morning(Phase::Nominating), Action::OpenNomination { objections }));
        acts.push(chair(morning(Phase::CandidatesPublished), publish_candidates("list")));
        postings.push((LegalPeriod::Candidates, Phase::CandidatesPublished));
    }

    let scheduled = |at, action| Act { by: Actor::Schedule, ..chair(at, action) };
    let frozen_roll = Some(roll);
    acts.extend([
        chair(
            morning(Phase::Announced),
            Action::Announce { package, frozen_roll, objections, opens, closes },
        ),
        scheduled(
            opens,
            Action::Open { opening: Some(opening), notice_since: Some(posted(Phase::Announced)) },
        ),
        scheduled(closes, Action::Close),
        chair(morning(Phase::Counted).max(closes), count()),
        chair(
            morning(Phase::Published).max(closes),
            Action::PublishResult { certificate: digest("certificate") },
        ),
        scheduled(morning(Phase::Final), Action::MakeFinal { objections }),
        chair(morning(Phase::Filed), Action::File),
    ]);

    let notices = postings
        .into_iter()
        .map(|(period, phase)| (period, NoticeRecord::HangsSince(posted(phase))))
        .collect();
    let evidence = PeriodEvidence { notices, ..PeriodEvidence::default() };
    let mut course =
        acts.iter().try_fold(Course::draft(0), |course, act| course.apply(act, &evidence, set))?;

    // A result that stays posted for 30 days has to be handed in before it is final.
    if set.rules().result_comment_days.value.count >= 30 {
        course.date_filing(morning(Phase::Published));
    }
    Ok(course)
}

#[test]
fn plans_meet_every_period_even_if_notices_are_posted_two_days_late() {
    for set in built_in() {
        let id = &set.rules().id;
        let years = &set.rules().calendar.value.years;
        let first = Date::new(*years.iter().min().unwrap(), 1, 1).unwrap();
        let mut followed = 0;
        for formed in
            first.series(jiff::Span::new().days(1)).take_while(|day| years.contains(&day.year()))
        {
            for history in [true, false].map(|elects| History::new(formed, Some(formed), elects)) {
                let plan = Planner::new(set.rules()).plan(&history).unwrap();
                let ends = stage(&plan, Phase::Filed).until.unwrap();
                assert_eq!(
                    plan.iter().any(|stage| stage.is_provisional),
                    !years.contains(&ends.year()),
                    "{id} {formed}"
                );
                for late in [0, POSTING_DAYS].into_iter().filter(|_| years.contains(&ends.year())) {
                    let course = follow(&set, &history, &plan, late)
                        .unwrap_or_else(|why| panic!("{id} {formed} {late}: {why:?}"));
                    assert_eq!(
                        (course.phase(), course.late()),
                        (Phase::Filed, &[][..]),
                        "{id} {formed} {late}"
                    );
                    followed += 1;
                }
            }
        }
        assert!(followed > 1_000, "{id}: {followed}");
    }
}

fn election_with(voters: u64, today: Date) -> History {
    History { voters: Some(voters), has_roll: true, ..History::new(today, Some(today), true) }
}

#[test]
fn a_small_election_meets_the_legal_periods_in_every_jurisdiction() {
    for set in built_in() {
        for today in date("2026-01-01").series(jiff::Span::new().days(1)).take(365) {
            let history = election_with(24, today);
            let plan = Planner::new(set.rules()).plan(&history).unwrap();

            let reached = follow(&set, &history, &plan, 0).map(|course| course.phase());
            assert_eq!(reached, Ok(Phase::Filed), "{} {today}", set.rules().id);
        }
    }
}

#[test]
fn up_to_100_voters_are_counted_within_45_days_from_any_weekday_without_holidays() {
    let set = rules();
    for today in date("2026-07-06").series(jiff::Span::new().days(1)).take(7) {
        let is_in_time = |voters| {
            let plan = Planner::new(set.rules()).plan(&election_with(voters, today)).unwrap();
            stage(&plan, Phase::Counted).from < add_days(today, 45).unwrap()
        };
        assert_eq!([100, 101].map(is_in_time), [true, false], "{today}");
    }
}

#[test]
fn planned_voting_ends_before_the_preparatory_groups_deadline() {
    for set in built_in() {
        let planner = Planner::new(set.rules());
        let fits = |formed: &Date| {
            let plan = planner.plan(&History::new(*formed, Some(*formed), true)).unwrap();
            stage(&plan, Phase::Open).until.unwrap() <= planner.group_limit(*formed).unwrap()
        };
        let fitting =
            date("2026-01-01").series(jiff::Span::new().days(1)).take(600).filter(fits).count();
        // Sixty days may be too few when they include a long holiday, which raises a warning.
        let least = if set.rules().prep_limit_days.value.count < 90 { 540 } else { 600 };
        assert!(fitting >= least, "{}: {fitting}", set.rules().id);
    }
}

#[test]
fn the_plan_moves_with_a_late_step_and_with_a_late_notice() {
    let set = rules();
    let nominating = |history: &History| {
        stage(&Planner::new(set.rules()).plan(history).unwrap(), Phase::Nominating).from
    };
    let mut history = History::new(date("2026-02-27"), Some(date("2026-02-27")), true);
    // The roll is published on Monday 2 March, fully posted on the 4th and displayed for seven
    // days.
    assert_eq!(nominating(&history), date("2026-03-12"));
    history.today = date("2026-03-03");
    assert_eq!(nominating(&history), date("2026-03-13"));
    history.reached.insert(Phase::RollPublished, date("2026-03-03"));
    history.today = date("2026-03-09");
    assert_eq!(nominating(&history), date("2026-03-17"));
    history.posted = Some(date("2026-03-03"));
    assert_eq!(nominating(&history), date("2026-03-11"));
}

#[test]
fn plan_reserves_no_days_for_completed_work() {
    let set = rules();
    let from = |history: &History, phase| {
        stage(&Planner::new(set.rules()).plan(history).unwrap(), phase).from
    };
    let mut history = History::new(date("2026-03-02"), Some(date("2026-03-02")), true);
    assert_eq!(from(&history, Phase::RollPublished), date("2026-03-05"));
    history.has_roll = true;
    assert_eq!(from(&history, Phase::RollPublished), history.today);

    history.reached.extend([
        (Phase::RollPublished, date("2026-03-02")),
        (Phase::Nominating, date("2026-03-12")),
    ]);
    history.nomination_until = Some(date("2026-03-23"));
    history.today = date("2026-03-23");
    assert_eq!(from(&history, Phase::CandidatesPublished), date("2026-03-26"));
    history.today = date("2026-03-24");
    assert_eq!(from(&history, Phase::CandidatesPublished), history.today);
}

#[test]
fn a_five_day_holiday_adds_a_week_to_the_voting_period() {
    let set = rules();
    let days = |announced| {
        let history = History::new(date(announced), None, false);
        let Voting { opens, closes } =
            Planner::new(set.rules()).propose_voting(history.today, &history).unwrap();
        (closes - opens) / DAY_MS + 1
    };
    assert_eq!([days("2026-07-06"), days("2026-04-07")], [16, 23]);
}

#[test]
fn voting_waits_until_after_national_day_unless_a_petition_cannot() {
    let set = rules();
    let first_day = |petition_limit| {
        let history = History { petition_limit, ..History::new(date("2026-09-07"), None, false) };
        let voting = Planner::new(set.rules()).propose_voting(history.today, &history).unwrap();
        set.rules().calendar.value.date_at(voting.opens).unwrap()
    };

    assert_eq!(first_day(None), date("2026-10-08"));
    assert_eq!(first_day(Some(date("2026-10-07"))), date("2026-09-26"));
}

#[test]
fn meeting_notice_deadline_allows_for_non_working_days() {
    let set = rules();
    let post_by = |opens| Planner::new(set.rules()).post_meeting_by(day(opens)).unwrap();
    // Fifteen days from 3 or 4 April would end on a weekend, and so on Monday the 20th.
    assert_eq!(
        [post_by("04-18"), post_by("04-20"), post_by("04-21")],
        ["2026-04-02", "2026-04-02", "2026-04-05"].map(date)
    );
}

#[test]
fn latest_start_date_is_the_last_that_meets_the_petition_deadline() {
    for set in built_in() {
        let planner = Planner::new(set.rules());
        let id = &set.rules().id;
        for limit in date("2026-04-01").series(jiff::Span::new().days(3)).take(120) {
            for elects in [false, true] {
                let begun = |today| History {
                    petition_limit: Some(limit),
                    ..History::new(today, None, elects)
                };
                let last_day = planner
                    .find_petition_day(Phase::RollPublished, &begun(limit))
                    .unwrap()
                    .unwrap();

                let plan = planner.plan(&begun(last_day)).unwrap();
                assert!(stage(&plan, Phase::Open).from <= limit, "{id} {limit} {elects}");
                assert_eq!(stage(&plan, Phase::RollPublished).post_by, Some(last_day));
                follow(&set, &begun(last_day), &plan, 0)
                    .unwrap_or_else(|why| panic!("{id} {limit} {elects}: {why:?}"));

                let late_plan = planner.plan(&begun(add_days(last_day, 1).unwrap())).unwrap();
                assert!(stage(&late_plan, Phase::Open).from > limit, "{id} {limit} {elects}");
            }
        }
    }
}
