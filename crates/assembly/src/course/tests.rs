//! Tests a 2026 poll under the national rules: the normal sequence, every invalid transition and
//! every precondition.

mod beginning;
mod outlook;
#[cfg(feature = "service")]
mod plan;

use jiff::civil::Date;
use yepiao_election::log::leaf::State;
use yepiao_election::outcome::Language;
use yepiao_election::rules::{BuiltIn, RuleSet};
use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::*;
use crate::role::Role;

fn rules() -> RuleSet {
    RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap()
}

/// Returns 10:00 Beijing time on the given day of 2026.
fn day(text: &str) -> i64 {
    let date: Date = format!("2026-{text}").parse().unwrap();
    rules().rules().calendar.value.end_of(date).unwrap() - 14 * HOUR_MS
}

fn digest(text: &str) -> Digest {
    Digest::of(text.as_bytes())
}

fn package(candidates: Option<&str>) -> CheckedPackage {
    CheckedPackage {
        digest: digest("package"),
        roll: digest("roll"),
        rules: rules().digest(),
        candidates: candidates.map(digest),
        max_voting_days: None,
    }
}

// The roll is published on Monday 2 March, nominations open on 16 March, and candidates are
// published on 23 March. The notice follows on 1 April, and voting runs from 20 April to 10 May.
const OPENS: &str = "04-20";
const CLOSES: &str = "05-10";

fn publish_roll() -> Action {
    Action::PublishRoll { roll: digest("roll"), waiting_rows: 0 }
}

fn publish_candidates(list: &str) -> Action {
    Action::PublishCandidates {
        candidates: digest(list),
        count: 7,
        undecided: 0,
        last_nomination_day: None,
    }
}

fn announce(candidates: Option<&str>) -> Action {
    Action::Announce {
        package: package(candidates),
        frozen_roll: Some(digest("roll")),
        objections: Objections::default(),
        opens: day(OPENS),
        closes: day(CLOSES),
    }
}

fn opening() -> OpeningSummary {
    OpeningSummary {
        digest: digest("opening"),
        package: digest("package"),
        roll: digest("roll"),
        rules: rules().digest(),
        closes: day(CLOSES),
        extend_until: Some(day(CLOSES) + 15 * DAY_MS),
    }
}

fn open() -> Action {
    Action::Open { opening: Some(opening()), notice_since: Some(day("04-02")) }
}

fn count() -> Action {
    Action::Count { sheet_logged: true, audit_passed: true, certificate: digest("certificate") }
}

fn chair(at: i64, action: Action) -> Act {
    Act { by: Actor::Person(Role::Chair), at, action, override_reason: None }
}

/// The normal steps of an election, each with the resulting state.
fn normal_steps() -> Vec<(Act, Phase)> {
    let objections = Objections::default();
    vec![
        (chair(day("03-02"), publish_roll()), Phase::RollPublished),
        (chair(day("03-16"), Action::OpenNomination { objections }), Phase::Nominating),
        (chair(day("03-23"), publish_candidates("candidates")), Phase::CandidatesPublished),
        (chair(day("04-01"), announce(Some("candidates"))), Phase::Announced),
        (chair(day(OPENS), open()), Phase::Open),
        (chair(day(CLOSES), Action::Close), Phase::Closed),
        (chair(day("05-11"), count()), Phase::Counted),
        (
            chair(day("05-12"), Action::PublishResult { certificate: digest("certificate") }),
            Phase::Published,
        ),
        (chair(day("05-25"), Action::MakeFinal { objections }), Phase::Final),
        (chair(day("05-26"), Action::File), Phase::Filed),
    ]
}

fn refused(course: &Course, act: &Act) -> CourseRefusal {
    course.apply(act, &PeriodEvidence::default(), &rules()).unwrap_err()
}

/// A poll advanced normally to `phase`. For `Cancelled`, a cancelled draft.
fn at(phase: Phase) -> Course {
    let mut course = Course::draft(day("03-01"));
    if phase == Phase::Cancelled {
        return course
            .apply(
                &chair(day("03-02"), Action::Cancel { reason: "重做".into() }),
                &PeriodEvidence::default(),
                &rules(),
            )
            .unwrap();
    }
    for (act, _) in normal_steps() {
        if course.phase() == phase {
            break;
        }
        course = course.apply(&act, &PeriodEvidence::default(), &rules()).unwrap();
    }
    assert_eq!(course.phase(), phase);
    course
}

#[test]
fn an_election_goes_from_draft_to_filed() {
    let mut course = Course::draft(day("03-01"));
    for (act, phase) in normal_steps() {
        course = course.apply(&act, &PeriodEvidence::default(), &rules()).unwrap();
        assert_eq!(course.phase(), phase);
    }

    assert_eq!((course.version(), course.overrides(), course.late()), (1, &[][..], &[][..]));
    assert_eq!(course.announced().unwrap().package, digest("package"));
    assert_eq!((course.opening(), course.ends()), (Some(digest("opening")), Some(day(CLOSES))));

    let text = serde_json::to_string(&course).unwrap();
    assert_eq!(serde_json::from_str::<Course>(&text).unwrap(), course);
}

#[test]
fn a_poll_without_an_election_skips_the_candidates() {
    let course = at(Phase::RollPublished)
        .apply(&chair(day("03-16"), announce(None)), &PeriodEvidence::default(), &rules())
        .unwrap();
    assert_eq!(course.phase(), Phase::Announced);

    // An election cannot skip nominations, and published candidates cannot be omitted.
    assert_eq!(
        refused(&at(Phase::RollPublished), &chair(day("03-16"), announce(Some("candidates")))),
        CourseRefusal::NotNominated
    );
    assert_eq!(
        refused(&at(Phase::CandidatesPublished), &chair(day("04-01"), announce(None))),
        CourseRefusal::NoElection
    );
}

#[test]
fn each_state_allows_only_its_own_transitions() {
    use Phase::*;
    // In the order of the columns: publish roll, nominate, publish candidates, announce, open,
    // extend, close, count, publish result, make final, file, back to draft, back to the roll, back
    // to nominating, cancel. A dot is refused as `wrong_state`.
    let expected: [(Phase, &str); 12] = [
        (Draft, "r............ .x"),
        (RollPublished, "rn.a.......d. .x"),
        (Nominating, "..c........dr .x"),
        (CandidatesPublished, "..ca.......dr nx"),
        (Announced, "....o........ .x"),
        (Open, ".....ok...... .x"),
        (Closed, ".......t..... .x"),
        (Counted, "........p.... .."),
        (Published, ".........f... .."),
        (Final, "..........b.. .."),
        (Filed, "............. .."),
        (Cancelled, "............. .."),
    ];

    let back = |to| Action::GoBack { to, reason: "名册有误".into() };
    for (phase, row) in expected {
        let course = at(phase);
        let objections = Objections::default();
        let last = course.last.max(day("03-02"));
        // Use new lists, since republishing an unchanged one is refused.
        let candidates = if phase == Nominating { "candidates" } else { "changed" };
        let roll = if phase == Draft {
            publish_roll()
        } else {
            Action::PublishRoll { roll: digest("new"), waiting_rows: 0 }
        };
        let to_announce = announce(course.candidates().map(|_| "candidates"));
        let actions = [
            (last, roll),
            (day("03-16").max(last), Action::OpenNomination { objections }),
            (last, publish_candidates(candidates)),
            (day("04-01").max(last), to_announce),
            (day(OPENS).max(last), open()),
            (last, Action::Extend { until: day(CLOSES) + DAY_MS }),
            (day(CLOSES).max(last), Action::Close),
            (last, count()),
            (last, Action::PublishResult { certificate: digest("certificate") }),
            (day("05-25").max(last), Action::MakeFinal { objections }),
            (last, Action::File),
            (last, back(Draft)),
            (last, back(RollPublished)),
            (last, back(Nominating)),
            (last, Action::Cancel { reason: "经街道同意取消".into() }),
        ];

        let row: String = row.split(' ').collect();
        assert_eq!(row.len(), actions.len());
        for ((at, action), letter) in actions.into_iter().zip(row.chars()) {
            let act = chair(at, action);
            let next =
                course.apply(&act, &PeriodEvidence::default(), &rules()).map(|next| next.phase());
            let wanted = match (letter, &act.action) {
                // These states allow going back, but the target must be an earlier state.
                ('.', Action::GoBack { .. })
                    if matches!(phase, RollPublished | Nominating | CandidatesPublished) =>
                {
                    Err(CourseRefusal::NotEarlier)
                }
                ('.', _) => Err(CourseRefusal::WrongPhase(phase)),
                ('r', _) => Ok(RollPublished),
                ('n', _) => Ok(Nominating),
                ('c', _) => Ok(CandidatesPublished),
                ('a', _) => Ok(Announced),
                ('o', _) => Ok(Open),
                ('k', _) => Ok(Closed),
                ('t', _) => Ok(Counted),
                ('p', _) => Ok(Published),
                ('f', _) => Ok(Final),
                ('b', _) => Ok(Filed),
                ('d', _) => Ok(Draft),
                (_, _) => Ok(Cancelled),
            };
            assert_eq!(next, wanted, "{phase:?} {:?}", act.action);
        }
    }
}

#[test]
fn transitions_require_an_authorised_actor() {
    for (index, (act, _)) in normal_steps().into_iter().enumerate() {
        let before = normal_steps()
            .into_iter()
            .take(index)
            .fold(Course::draft(day("03-01")), |course, (act, _)| {
                course.apply(&act, &PeriodEvidence::default(), &rules()).unwrap()
            });
        for role in Role::ALL {
            let other = Act { by: Actor::Person(role), ..act.clone() };
            let may = role == Role::Chair
                || role == Role::Teller && matches!(act.action, Action::Count { .. });
            assert_eq!(
                before.apply(&other, &PeriodEvidence::default(), &rules()).is_ok(),
                may,
                "{role:?} {act:?}"
            );
        }

        let by_time = before.apply(
            &Act { by: Actor::Schedule, ..act.clone() },
            &PeriodEvidence::default(),
            &rules(),
        );
        let timed = matches!(
            act.action,
            Action::Open { .. } | Action::Close | Action::Count { .. } | Action::MakeFinal { .. }
        );
        assert_eq!(by_time.is_ok(), timed, "{act:?}");
    }

    let cancel = Act {
        by: Actor::Person(Role::Operator),
        ..chair(day("03-02"), Action::Cancel { reason: "x".into() })
    };
    assert_eq!(refused(&Course::draft(day("03-01")), &cancel), CourseRefusal::WrongRole);
}

#[test]
fn periods_end_at_midnight_of_their_last_day() {
    // The seven days start on the day after Monday 2 March and end at 24:00 on the 9th.
    let midnight = day("03-09") + 14 * HOUR_MS;
    let act = |at| chair(at, Action::OpenNomination { objections: Objections::default() });
    let course = at(Phase::RollPublished);
    let last_day = "2026-03-09".parse().unwrap();
    assert_eq!(
        refused(&course, &act(midnight - 1)),
        CourseRefusal::PeriodRuns { period: LegalPeriod::Roll, last_day }
    );
    assert!(course.apply(&act(midnight), &PeriodEvidence::default(), &rules()).is_ok());

    // The notice of 1 April: fifteen days end on Thursday the 16th; the 17th is the first day of
    // voting.
    let course = at(Phase::CandidatesPublished);
    let announce = |opens: i64| {
        let Action::Announce { package, frozen_roll, objections, .. } =
            announce(Some("candidates"))
        else {
            panic!()
        };
        chair(
            day("04-01"),
            Action::Announce {
                package,
                frozen_roll,
                objections,
                opens,
                closes: opens + 10 * DAY_MS,
            },
        )
    };
    let first = day("04-16") + 14 * HOUR_MS;
    let CourseRefusal::PeriodRuns { period: LegalPeriod::Notice, last_day } =
        refused(&course, &announce(first - 1))
    else {
        panic!()
    };
    assert_eq!(last_day.to_string(), "2026-04-16");
    assert!(course.apply(&announce(first), &PeriodEvidence::default(), &rules()).is_ok());
}

#[test]
fn republishing_a_changed_list_restarts_its_display_period() {
    let course = at(Phase::CandidatesPublished)
        .apply(
            &chair(day("03-30"), publish_candidates("changed")),
            &PeriodEvidence::default(),
            &rules(),
        )
        .unwrap();
    assert_eq!(course.version(), 2);
    let act = chair(day("04-01"), announce(Some("changed")));
    assert!(matches!(
        refused(&course, &act),
        CourseRefusal::PeriodRuns { period: LegalPeriod::Candidates, .. }
    ));
    // The old list can no longer be announced either.
    assert_eq!(
        refused(&course, &chair(day("04-07"), announce(Some("candidates")))),
        CourseRefusal::CandidatesDiffer
    );

    let corrected = Action::PublishRoll { roll: digest("corrected"), waiting_rows: 0 };
    let course = at(Phase::RollPublished)
        .apply(&chair(day("03-12"), corrected), &PeriodEvidence::default(), &rules())
        .unwrap();
    let act = chair(day("03-16"), Action::OpenNomination { objections: Objections::default() });
    assert!(matches!(
        refused(&course, &act),
        CourseRefusal::PeriodRuns { period: LegalPeriod::Roll, .. }
    ));

    let back = |to| chair(day("03-24"), Action::GoBack { to, reason: "漏了 3 栋".into() });
    let course = at(Phase::CandidatesPublished)
        .apply(&back(Phase::RollPublished), &PeriodEvidence::default(), &rules())
        .unwrap();
    assert_eq!((course.version(), course.candidates()), (2, None));
    let act = chair(day("03-30"), Action::OpenNomination { objections: Objections::default() });
    assert!(matches!(
        refused(&course, &act),
        CourseRefusal::PeriodRuns { period: LegalPeriod::Roll, .. }
    ));
    let course = at(Phase::CandidatesPublished)
        .apply(&back(Phase::Draft), &PeriodEvidence::default(), &rules())
        .unwrap();
    assert_eq!((course.roll(), course.rules()), (None, None));
}

#[test]
fn each_unmet_precondition_returns_its_error() {
    let objections = Objections { unanswered: 2 };
    let unanswered = CourseRefusal::ObjectionsUnanswered(2);
    let Action::Announce { package, frozen_roll, opens, closes, .. } = announce(Some("candidates"))
    else {
        panic!()
    };
    let announced = |package, frozen_roll, opens, closes| {
        let objections = Objections::default();
        chair(day("04-01"), Action::Announce { package, frozen_roll, objections, opens, closes })
    };
    let other = |change: &dyn Fn(&mut OpeningSummary)| {
        let mut opening = opening();
        change(&mut opening);
        chair(day(OPENS), Action::Open { opening: Some(opening), notice_since: Some(day("04-02")) })
    };
    let counting = |sheet_logged, audit_passed| {
        chair(
            day("05-11"),
            Action::Count { sheet_logged, audit_passed, certificate: digest("certificate") },
        )
    };
    let window = CourseRefusal::VoteWindow { min: 5, max: 60 };
    let publish = |count, undecided| Action::PublishCandidates {
        candidates: digest("candidates"),
        count,
        undecided,
        last_nomination_day: None,
    };

    for (phase, act, refusal) in [
        (
            Phase::Draft,
            chair(day("03-02"), Action::PublishRoll { roll: digest("roll"), waiting_rows: 4 }),
            CourseRefusal::RowsWaiting(4),
        ),
        (Phase::RollPublished, chair(day("03-16"), publish_roll()), CourseRefusal::SameAsPublished),
        (
            Phase::RollPublished,
            chair(day("03-16"), Action::OpenNomination { objections }),
            unanswered,
        ),
        (Phase::Nominating, chair(day("03-23"), publish(0, 0)), CourseRefusal::NoCandidates),
        (
            Phase::Nominating,
            chair(day("03-23"), publish(7, 1)),
            CourseRefusal::NominationsUndecided(1),
        ),
        (
            Phase::CandidatesPublished,
            chair(day("03-24"), publish_candidates("candidates")),
            CourseRefusal::SameAsPublished,
        ),
        (
            Phase::CandidatesPublished,
            chair(
                day("04-01"),
                Action::Announce { package, frozen_roll, objections, opens, closes },
            ),
            unanswered,
        ),
        (
            Phase::CandidatesPublished,
            announced(package, None, opens, closes),
            CourseRefusal::RollNotFrozen,
        ),
        (
            Phase::CandidatesPublished,
            announced(package, Some(digest("other")), opens, closes),
            CourseRefusal::RollDiffers,
        ),
        (
            Phase::CandidatesPublished,
            announced(
                CheckedPackage { roll: digest("other"), ..package },
                frozen_roll,
                opens,
                closes,
            ),
            CourseRefusal::RollDiffers,
        ),
        (
            Phase::CandidatesPublished,
            announced(
                CheckedPackage { rules: digest("other"), ..package },
                frozen_roll,
                opens,
                closes,
            ),
            CourseRefusal::OtherRules,
        ),
        (
            Phase::CandidatesPublished,
            announced(package, frozen_roll, opens, opens),
            CourseRefusal::EndsBeforeBeginning,
        ),
        (
            Phase::CandidatesPublished,
            announced(package, frozen_roll, day("03-31"), closes),
            CourseRefusal::TooLate,
        ),
        (
            Phase::CandidatesPublished,
            announced(package, frozen_roll, opens, opens + 5 * DAY_MS - 1),
            window,
        ),
        (
            Phase::CandidatesPublished,
            announced(package, frozen_roll, opens, opens + 60 * DAY_MS + 1),
            window,
        ),
        (Phase::Announced, chair(day(OPENS) - 1, open()), CourseRefusal::TooEarly),
        (Phase::Announced, chair(day(CLOSES), open()), CourseRefusal::TooLate),
        (
            Phase::Announced,
            chair(day(OPENS), Action::Open { opening: None, notice_since: Some(day("04-02")) }),
            CourseRefusal::NoOpening,
        ),
        (
            Phase::Announced,
            chair(day(OPENS), Action::Open { opening: Some(opening()), notice_since: None }),
            CourseRefusal::NoticeNotPosted,
        ),
        (
            Phase::Announced,
            other(&|opening| opening.package = digest("other")),
            CourseRefusal::OpeningDiffers("package"),
        ),
        (
            Phase::Announced,
            other(&|opening| opening.roll = digest("other")),
            CourseRefusal::OpeningDiffers("roll"),
        ),
        (
            Phase::Announced,
            other(&|opening| opening.rules = digest("other")),
            CourseRefusal::OpeningDiffers("rules"),
        ),
        (
            Phase::Announced,
            other(&|opening| opening.closes += DAY_MS),
            CourseRefusal::OpeningDiffers("closing"),
        ),
        (
            Phase::Announced,
            other(&|opening| opening.extend_until = Some(day(CLOSES) + 16 * DAY_MS)),
            CourseRefusal::OpeningDiffers("extension"),
        ),
        (Phase::Open, chair(day(CLOSES) - 1, Action::Close), CourseRefusal::TooEarly),
        (
            Phase::Open,
            chair(day(CLOSES), Action::Extend { until: day(CLOSES) + DAY_MS }),
            CourseRefusal::TooLate,
        ),
        (
            Phase::Open,
            chair(day("05-01"), Action::Extend { until: day(CLOSES) }),
            CourseRefusal::ExtensionTooLong,
        ),
        (
            Phase::Open,
            chair(day("05-01"), Action::Extend { until: day(CLOSES) + 15 * DAY_MS + 1 }),
            CourseRefusal::ExtensionTooLong,
        ),
        (Phase::Closed, counting(false, true), CourseRefusal::SheetMissing),
        (Phase::Closed, counting(true, false), CourseRefusal::AuditFailed),
        (
            Phase::Counted,
            chair(day("05-12"), Action::PublishResult { certificate: digest("other") }),
            CourseRefusal::CertificateDiffers,
        ),
        (Phase::Published, chair(day("05-25"), Action::MakeFinal { objections }), unanswered),
        (Phase::Open, chair(day("03-01"), Action::Close), CourseRefusal::ClockWentBack),
        (
            Phase::Open,
            chair(day("05-01"), Action::Cancel { reason: " \n".into() }),
            CourseRefusal::ReasonMissing,
        ),
    ] {
        assert_eq!(refused(&at(phase), &act), refusal, "{phase:?} {:?}", act.action);
    }

    let other = RuleSet::parse(BuiltIn::JilinChangchun.text().as_bytes()).unwrap();
    assert_eq!(
        at(Phase::RollPublished).apply(&normal_steps()[1].0, &PeriodEvidence::default(), &other),
        Err(CourseRefusal::OtherRules)
    );
}

#[test]
fn opening_requires_the_full_notice_period_or_a_waiver() {
    // Announced on 1 April, but not posted at the last location until Monday the 6th. The period
    // then runs to Tuesday the 21st, too late for voting on the 20th.
    let late =
        |at| chair(at, Action::Open { opening: Some(opening()), notice_since: Some(day("04-06")) });
    let announced = at(Phase::Announced);
    let last_day = "2026-04-21".parse().unwrap();
    assert_eq!(
        refused(&announced, &late(day(OPENS))),
        CourseRefusal::PeriodRuns { period: LegalPeriod::Notice, last_day }
    );
    assert!(announced.apply(&late(day("04-22")), &PeriodEvidence::default(), &rules()).is_ok());
    let hurried = Act { override_reason: Some("2 栋公告栏维修".into()), ..late(day(OPENS)) };
    assert_eq!(
        announced.apply(&hurried, &PeriodEvidence::default(), &rules()).unwrap().overrides().len(),
        1
    );

    // A period that was waived in the announcement needs no second reason.
    let Action::Announce { package, frozen_roll, objections, .. } = announce(Some("candidates"))
    else {
        panic!()
    };
    let opens = day("04-08");
    let closes = day("04-20");
    let soon = Action::Announce { package, frozen_roll, objections, opens, closes };
    let soon = Act { override_reason: Some("临时会议".into()), ..chair(day("04-01"), soon) };
    let announced =
        at(Phase::CandidatesPublished).apply(&soon, &PeriodEvidence::default(), &rules()).unwrap();
    let opening = OpeningSummary { closes, extend_until: None, ..opening() };
    let open =
        chair(opens, Action::Open { opening: Some(opening), notice_since: Some(day("04-01")) });
    assert_eq!(
        announced.apply(&open, &PeriodEvidence::default(), &rules()).unwrap().overrides().len(),
        1
    );
}

#[test]
fn voting_can_be_extended_once_if_the_opening_and_rules_allow_it() {
    let open = at(Phase::Open);
    let extend = |at, until| chair(at, Action::Extend { until });
    let longer = open
        .apply(&extend(day(CLOSES) - 1, day("05-20")), &PeriodEvidence::default(), &rules())
        .unwrap();
    assert_eq!((longer.phase(), longer.ends()), (Phase::Open, Some(day("05-20"))));
    assert_eq!(
        refused(&longer, &extend(day("05-11"), day("05-22"))),
        CourseRefusal::ExtendedBefore
    );
    assert_eq!(refused(&longer, &chair(day(CLOSES), Action::Close)), CourseRefusal::TooEarly);
    assert!(
        longer
            .apply(&chair(day("05-20"), Action::Close), &PeriodEvidence::default(), &rules())
            .is_ok()
    );

    // If the opening allows no extension, the rule set cannot grant one.
    let act = chair(
        day(OPENS),
        Action::Open {
            opening: Some(OpeningSummary { extend_until: None, ..opening() }),
            notice_since: Some(day("04-02")),
        },
    );
    let fixed = at(Phase::Announced).apply(&act, &PeriodEvidence::default(), &rules()).unwrap();
    assert_eq!(refused(&fixed, &extend(day("05-01"), day("05-20"))), CourseRefusal::NoExtension);

    // Shenzhen does not allow elections to be extended.
    let text = BuiltIn::National.text().replacen("elections = true", "elections = false", 1);
    let shenzhen = RuleSet::parse(text.as_bytes()).unwrap();
    let mut course = at(Phase::Announced);
    course.rules = Some(shenzhen.digest());
    let opened = |extend_until| {
        let opening = OpeningSummary { rules: shenzhen.digest(), extend_until, ..opening() };
        chair(day(OPENS), Action::Open { opening: Some(opening), notice_since: Some(day("04-02")) })
    };
    assert_eq!(
        course.apply(&opened(opening().extend_until), &PeriodEvidence::default(), &shenzhen),
        Err(CourseRefusal::OpeningDiffers("extension"))
    );
    assert!(course.apply(&opened(None), &PeriodEvidence::default(), &shenzhen).is_ok());
}

#[test]
fn waiving_a_period_requires_the_chair_and_a_public_reason() {
    let mut act = chair(day("03-05"), Action::OpenNomination { objections: Objections::default() });
    let course = at(Phase::RollPublished);
    for (reason, refusal) in
        [("", CourseRefusal::ReasonMissing), (" ", CourseRefusal::ReasonMissing)]
    {
        act.override_reason = Some(reason.into());
        assert_eq!(refused(&course, &act), refusal);
    }
    act.override_reason = Some("街道要求\u{202e}提前".into());
    assert!(matches!(refused(&course, &act), CourseRefusal::Reason(_)));
    act.override_reason = Some("街道要求提前".into());
    let by_time = Act {
        by: Actor::Schedule,
        ..chair(day("05-14"), Action::MakeFinal { objections: Objections::default() })
    };
    let hurried = Act { override_reason: Some("x".into()), ..by_time };
    assert_eq!(refused(&at(Phase::Published), &hurried), CourseRefusal::WrongRole);

    let next = course.apply(&act, &PeriodEvidence::default(), &rules()).unwrap();
    let midnight = day("03-09") + 14 * HOUR_MS;
    let reason = "街道要求提前".to_owned();
    assert_eq!(
        next.overrides(),
        [Override { period: LegalPeriod::Roll, due: Some(midnight), at: day("03-05"), reason }]
    );
    // An unnecessary waiver is not recorded.
    act.at = day("03-16");
    assert_eq!(course.apply(&act, &PeriodEvidence::default(), &rules()).unwrap().overrides(), []);

    // A reason can waive only a legal period, not the closing time.
    let mut early = chair(day(CLOSES) - 1, Action::Close);
    early.override_reason = Some("都投完了".into());
    assert_eq!(refused(&at(Phase::Open), &early), CourseRefusal::TooEarly);
}

#[test]
fn overdue_actions_succeed_and_are_recorded_as_late() {
    let course = at(Phase::Counted);
    let act = chair(day("05-20"), Action::PublishResult { certificate: digest("certificate") });
    let late = course.apply(&act, &PeriodEvidence::default(), &rules()).unwrap();
    assert_eq!(
        late.late().iter().map(|late| late.period).collect::<Vec<_>>(),
        [LegalPeriod::ResultPublish]
    );

    // 30 days from 11 May: 10 June.
    let course = at(Phase::Final);
    assert_eq!(
        course
            .apply(&chair(day("06-10"), Action::File), &PeriodEvidence::default(), &rules())
            .unwrap()
            .late(),
        []
    );
    assert_eq!(
        course
            .apply(&chair(day("06-11"), Action::File), &PeriodEvidence::default(), &rules())
            .unwrap()
            .late()
            .len(),
        1
    );
}

#[test]
fn lateness_is_not_recorded_when_holidays_are_unknown() {
    // Counted on 30 December. The deadline falls on a non-working day in a year whose holidays are
    // unknown.
    let mut stored = serde_json::to_value(at(Phase::Counted)).unwrap();
    stored["counted"]["at"] = day("12-30").into();
    let course: Course = serde_json::from_value(stored).unwrap();
    let publish = |at| chair(at, Action::PublishResult { certificate: digest("certificate") });
    let published = course
        .apply(&publish(day("12-30") + 4 * DAY_MS), &PeriodEvidence::default(), &rules())
        .unwrap();
    assert_eq!((published.phase(), published.late()), (Phase::Published, &[][..]));
}

#[test]
fn a_poll_can_continue_with_a_reason_when_holidays_are_unknown() {
    let rules = rules();
    let calendar = &rules.rules().calendar.value;
    let unknown = calendar.years.last().unwrap() + 1;
    // Publish in the last week covered by the holiday table.
    let published = calendar.end_of(Date::new(unknown - 1, 12, 28).unwrap()).unwrap();
    let mut act = chair(published, publish_roll());
    let course =
        Course::draft(day("03-01")).apply(&act, &PeriodEvidence::default(), &rules).unwrap();
    act.action = Action::OpenNomination { objections: Objections::default() };
    act.at += 30 * DAY_MS;

    let refusal = refused(&course, &act);
    assert_eq!(refusal.code(), "calendar");
    assert!(refusal.words(Language::Chinese).contains(&format!("{unknown} 年的放假安排")));

    act.override_reason = Some("规则缺节假日表，已公示 30 天".into());
    assert_eq!(
        course.apply(&act, &PeriodEvidence::default(), &rules).unwrap().phase(),
        Phase::Nominating
    );

    // A December result can still be filed in January.
    let course = at(Phase::Final);
    assert!(
        course
            .apply(
                &chair(published + 30 * DAY_MS, Action::File),
                &PeriodEvidence::default(),
                &rules
            )
            .is_ok()
    );
}

#[cfg(feature = "service")]
#[test]
fn cancellable_states_match_the_web_app() {
    let cases = crate::web_rules::read_cases("states");
    let act = chair(day("05-27"), Action::Cancel { reason: "重做".into() });

    for phase in Phase::ALL {
        let case = cases.iter().find(|case| case["state"] == phase.word()).unwrap();
        assert_eq!(
            case["is_cancellable"],
            at(phase).apply(&act, &PeriodEvidence::default(), &rules()).is_ok(),
            "{case}"
        );
    }
}

#[test]
fn a_poll_can_be_cancelled_until_it_is_counted() {
    let act = chair(day("05-11"), Action::Cancel { reason: "名册遗漏 6 栋".into() });
    let course = at(Phase::Closed).apply(&act, &PeriodEvidence::default(), &rules()).unwrap();
    assert_eq!((course.phase(), course.cancelled()), (Phase::Cancelled, Some("名册遗漏 6 栋")));
    assert_eq!(course.phase().logged(), Some(State::Cancelled));
    assert_eq!(refused(&at(Phase::Counted), &act).code(), "wrong_state");
}

#[test]
fn refusals_say_what_to_do() {
    let course = at(Phase::RollPublished);
    let act = chair(day("03-05"), Action::OpenNomination { objections: Objections::default() });
    let refusal = refused(&course, &act);
    assert_eq!(
        refusal.words(Language::Chinese),
        "名册公示期到 2026-03-09 24:00 才满。提前须写明理由，理由会公开。"
    );
    assert_eq!(
        refusal.words(Language::English),
        "Wait until the roll display period is over (its last day is 9 March 2026), or publish a reason for continuing early."
    );
}
