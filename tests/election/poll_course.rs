//! Property test: no sequence of actions brings a poll into a state whose preconditions are unmet.
//!
//! Random actions, mostly sensible ones, are attempted in turn, and those accepted go into a
//! journal. After each step, an independent implementation of the rules checks the journal. It
//! looks backwards through the history and counts days as 24-hour spans, which are never longer
//! than the legal periods.

use std::sync::OnceLock;

use proptest::prelude::*;
use yepiao::assembly::course::{
    Act, Action, Actor, CheckedPackage, Course, Objections, OpeningSummary, PeriodEvidence, Phase,
};
use yepiao::assembly::role::Role;
use yepiao::crypto::ed25519::SigningKey;
use yepiao::crypto::hash::Digest;
use yepiao::election::log::opening::{Credentials, Keys, Maker, Opening};
use yepiao::election::log::rules::Schedule;
use yepiao::election::outcome::Subject;
use yepiao::election::package::{
    Agenda, AgendaItem, AgendaMatter, Candidate, CommitteeItem, CommitteeVote, Scope,
};
use yepiao::election::rules::{BuiltIn, RuleSet};

const HOUR: i64 = 3_600_000;
const DAY: i64 = 24 * HOUR;
/// 1 January 2026, 00:00 in Beijing.
const BEGIN: i64 = 1_767_196_800_000;

fn rules() -> &'static RuleSet {
    static RULES: OnceLock<RuleSet> = OnceLock::new();
    RULES.get_or_init(|| RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap())
}

fn roll(number: u8) -> Digest {
    Digest::of(&[b'r', number])
}

/// Builds a package for the given roll. It has an election if `list` is set, or else a proposal.
fn package(roll_number: u8, list: Option<u8>) -> Agenda {
    let candidate = |name: String| Candidate {
        name,
        building: "1栋".into(),
        age_band: "50-59".into(),
        political_status: None,
        occupation: None,
        resume: String::new(),
        plans: String::new(),
        photo: None,
    };
    let item = match list {
        Some(list) => AgendaItem::Committee(CommitteeItem {
            title: "选举业主委员会委员".into(),
            text: String::new(),
            scope: Scope::Whole,
            seats: 5,
            alternates: 0,
            vote: CommitteeVote::UpToSeats,
            candidates: (0..7).map(|number| candidate(format!("候选{list}{number}"))).collect(),
        }),
        None => AgendaItem::Matter(AgendaMatter {
            subject: Subject::PropertyCompany,
            title: "是否选聘绿园物业".into(),
            text: String::new(),
            amount: None,
            annexes: Vec::new(),
        }),
    };

    Agenda {
        version: 1,
        community: "湖光示范小区".into(),
        title: "业主大会".into(),
        text: String::new(),
        items: vec![item],
        rules: rules().digest(),
        roll: roll(roll_number),
        extent: Vec::new(),
        annexes: Vec::new(),
        follows: None,
        paper_only: None,
        ballot: None,
        participation_visible: None,
    }
}

fn candidates(list: u8) -> Digest {
    package(0, Some(list)).candidates_digest().unwrap().unwrap()
}

fn shown(roll: u8, list: Option<u8>) -> CheckedPackage {
    CheckedPackage::of(&package(roll, list), rules()).unwrap()
}

fn opening(roll_number: u8, list: Option<u8>, at: i64, extend_until: Option<i64>) -> Opening {
    let key = |number| SigningKey::from_seed(&[number; 32]).unwrap().verifying_key();
    let other = Digest::of(b"other");
    Opening {
        uuid: "oX3JHbEwRLoXJh1oX3JHbE".into(),
        origin: "vote.example.cn/oX3JHbEwRLoXJh1oX3JHbE".into(),
        credentials: Credentials { people: other, area: other, made_by: Maker::Authority },
        trustees: other,
        rules: rules().digest(),
        package: package(roll_number, list).digest().unwrap(),
        masked_roll: other,
        roll: roll(roll_number),
        keys: Keys { log: key(1), receipt: key(2), certificate: key(3), paper: key(4) },
        cosigners: vec![],
        closing: Schedule {
            at: u64::try_from(at).unwrap(),
            extend_until: extend_until.map(|until| u64::try_from(until).unwrap()),
        },
    }
}

/// An attempted action. Its other details are derived from the poll's current state.
#[derive(Debug, Clone)]
struct Attempt {
    /// Values 0 to 9 choose an action that advances the poll. Others choose an arbitrary one.
    selector: u8,
    kind: u8,
    hours: i64,
    roll: u8,
    list: Option<u8>,
    frozen: Option<u8>,
    waiting: u32,
    unanswered: u32,
    opens: i64,
    lasts: i64,
    extend: i64,
    good: bool,
    reason: Option<String>,
    by: u8,
}

fn attempt() -> impl Strategy<Value = Attempt> {
    let mostly = |good: u32| prop_oneof![9 => Just(good), 1 => Just(1_u32)];
    let one_of = || prop_oneof![8 => Just(0_u8), 1 => Just(1_u8), 1 => Just(2_u8)];
    let times = (
        prop_oneof![4 => 180_i64..400, 2 => 0_i64..48, 1 => Just(0_i64)],
        prop_oneof![6 => 400_i64..700, 1 => 0_i64..500],
        prop_oneof![6 => 120_i64..1_440, 1 => 0_i64..2_000],
        prop_oneof![5 => 1_i64..360, 1 => -50_i64..500],
    );
    let lists = (
        one_of(),
        prop_oneof![4 => one_of().prop_map(Some), 1 => Just(None)],
        prop_oneof![9 => one_of().prop_map(Some), 1 => Just(None)],
    );
    let reason = prop_oneof![
        8 => Just(None),
        1 => Just(Some(String::new())),
        1 => Just(Some("街道要求".to_owned())),
    ];
    let by = prop_oneof![10 => Just(1_u8), 1 => 0_u8..8];

    (
        0..13_u8,
        0..13_u8,
        times,
        lists,
        mostly(0),
        mostly(0),
        prop_oneof![9 => Just(true), 1 => Just(false)],
        reason,
        by,
    )
        .prop_map(
            |(
                selector,
                kind,
                (hours, opens, lasts, extend),
                (roll, list, frozen),
                waiting,
                unanswered,
                good,
                reason,
                by,
            )| Attempt {
                selector,
                kind,
                hours,
                roll,
                list,
                frozen,
                waiting,
                unanswered,
                opens,
                lasts,
                extend,
                good,
                reason,
                by,
            },
        )
}

/// The roll and candidate list of the most recently announced package.
type LastAnnounced = Option<(u8, Option<u8>)>;

fn act(course: &Course, now: i64, attempt: &Attempt, last_announced: LastAnnounced) -> Act {
    let advancing_action = match course.phase() {
        Phase::Draft => 0,
        Phase::RollPublished if attempt.list.is_some() => 1,
        Phase::RollPublished => 3,
        Phase::Nominating => 2,
        Phase::CandidatesPublished => 3,
        Phase::Announced => 4,
        Phase::Open if attempt.kind < 4 => 5,
        Phase::Open => 6,
        Phase::Closed => 7,
        Phase::Counted => 8,
        Phase::Published => 9,
        Phase::Final | Phase::Filed | Phase::Cancelled => 10,
    };

    let at = now + attempt.hours * HOUR;
    let certificate =
        if attempt.good { Digest::of(b"certificate") } else { Digest::of(b"another") };
    let objections = Objections { unanswered: attempt.unanswered };
    let ends = course.ends().unwrap_or(at);

    let action = match if attempt.selector < 10 { advancing_action } else { attempt.kind } {
        0 => Action::PublishRoll { roll: roll(attempt.roll), waiting_rows: attempt.waiting },
        1 => Action::OpenNomination { objections },
        2 => Action::PublishCandidates {
            candidates: candidates(attempt.list.unwrap_or(0)),
            count: 7 - 7 * attempt.waiting,
            undecided: attempt.unanswered,
            last_nomination_day: None,
        },
        3 => {
            let list = if course.candidates().is_some() { attempt.list } else { None };
            let opens = at + attempt.opens * HOUR;
            Action::Announce {
                package: shown(attempt.roll, list),
                frozen_roll: attempt.frozen.map(roll),
                objections,
                opens,
                closes: opens + attempt.lasts * HOUR,
            }
        }
        4 => {
            let (roll, list) = last_announced.unwrap_or((attempt.roll, attempt.list));
            let roll = if attempt.good { roll } else { attempt.roll };
            let until = ends + attempt.extend * HOUR;
            let shown =
                OpeningSummary::of(&opening(roll, list, ends.max(0), Some(until.max(0)))).unwrap();
            let since = course
                .announced()
                .map(|announced| announced.at + attempt.extend.max(0) / 40 * HOUR);
            Action::Open {
                opening: (attempt.waiting == 0).then_some(shown),
                notice_since: since.filter(|_| attempt.unanswered == 0),
            }
        }
        5 => Action::Extend { until: ends + attempt.extend * HOUR },
        6 => Action::Close,
        7 => Action::Count {
            sheet_logged: attempt.good,
            audit_passed: attempt.waiting == 0,
            certificate: Digest::of(b"certificate"),
        },
        8 => Action::PublishResult { certificate },
        9 => Action::MakeFinal { objections },
        10 => Action::File,
        11 => {
            let to = [Phase::Draft, Phase::RollPublished, Phase::Nominating, Phase::Announced]
                [usize::from(attempt.roll)];
            Action::GoBack { to, reason: attempt.reason.clone().unwrap_or_else(|| "有误".into()) }
        }
        _ => Action::Cancel { reason: attempt.reason.clone().unwrap_or_default() },
    };

    // Use the announced date, because a poll would never open at a random time.
    let at = match (&action, course.announced()) {
        (Action::Open { .. }, Some(announced)) if attempt.good => announced.opens.max(now),
        (Action::Close, _) if attempt.good => ends.max(now),
        (Action::Extend { .. }, Some(announced)) if attempt.good => announced.opens.max(now),
        _ => at,
    };
    let by = match attempt.by {
        0 => Actor::Schedule,
        1 => Actor::Person(Role::Chair),
        other => Actor::Person(Role::ALL[usize::from(other - 1)]),
    };
    Act { by, at, action, override_reason: attempt.reason.clone() }
}

/// Checks the last entry in a journal of accepted actions and their resulting phases.
fn check_last_action(journal: &[(Act, Phase)]) {
    let (act, phase) = journal.last().unwrap();
    let before = &journal[..journal.len() - 1];
    let is_overridden =
        act.override_reason.as_ref().is_some_and(|reason| !reason.trim().is_empty());
    let back = |entries: &[(Act, Phase)]| {
        entries.iter().rposition(|(act, _)| matches!(act.action, Action::GoBack { .. }))
    };

    // Find the latest publications of the roll and the candidate list.
    let published_roll =
        before.iter().rposition(|(act, _)| matches!(act.action, Action::PublishRoll { .. }));
    let published_list =
        before.iter().rposition(|(act, _)| matches!(act.action, Action::PublishCandidates { .. }));

    if let Some((last, _)) = before.last() {
        assert!(last.at <= act.at, "time went back");
    }
    let person = match act.by {
        Actor::Schedule => None,
        Actor::Person(role) => Some(role),
    };
    match &act.action {
        Action::Open { .. } | Action::Close | Action::MakeFinal { .. } => {
            assert!(matches!(person, None | Some(Role::Chair)));
        }
        Action::Count { .. } => assert!(matches!(person, None | Some(Role::Chair | Role::Teller))),
        _ => assert_eq!(person, Some(Role::Chair)),
    }

    let roll_was_displayed = || {
        let since = published_roll.unwrap().max(back(before).unwrap_or(0));
        act.at - before[since].0.at >= 7 * DAY || is_overridden
    };
    match (&act.action, phase) {
        (Action::PublishRoll { waiting_rows, .. }, Phase::RollPublished) => {
            assert_eq!(*waiting_rows, 0);
        }
        (Action::OpenNomination { objections }, Phase::Nominating) => {
            assert_eq!(objections.unanswered, 0);
            assert!(roll_was_displayed(), "{journal:?}");
        }
        (Action::PublishCandidates { count, undecided, .. }, Phase::CandidatesPublished) => {
            assert!(*count > 0 && *undecided == 0);
            let from = before.last().unwrap().1;
            assert!(matches!(from, Phase::Nominating | Phase::CandidatesPublished));
        }
        (
            Action::Announce { package, frozen_roll, objections, opens, closes },
            Phase::Announced,
        ) => {
            assert_eq!(objections.unanswered, 0);
            let Action::PublishRoll { roll: published, .. } =
                &before[published_roll.unwrap()].0.action
            else {
                panic!()
            };
            assert_eq!(frozen_roll.as_ref(), Some(published));

            // Identify the package by generating every possible one.
            let same = |list| {
                (0..3).any(|number| shown(number, list) == *package && roll(number) == *published)
            };
            match published_list.filter(|list| back(before).is_none_or(|back| back < *list)) {
                None => {
                    assert!(same(None));
                    assert!(roll_was_displayed(), "{journal:?}");
                }
                Some(list) => {
                    let (publication, _) = &before[list];
                    let Action::PublishCandidates { candidates: published, .. } =
                        &publication.action
                    else {
                        panic!()
                    };
                    assert!(
                        (0..3).any(|number| candidates(number) == *published && same(Some(number)))
                    );
                    assert!(act.at - publication.at >= 7 * DAY || is_overridden, "{journal:?}");
                }
            }

            assert!(opens < closes && *opens >= act.at);
            assert!(opens - act.at >= 15 * DAY || is_overridden);
            assert!((5 * DAY..=60 * DAY).contains(&(closes - opens)) || is_overridden);
        }
        (Action::Open { opening: Some(_), notice_since: Some(since) }, Phase::Open) => {
            let (opens, closes) = announced(before);
            assert!(opens <= act.at && act.at < closes);
            let (announcement, _) =
                before.iter().find(|(_, phase)| *phase == Phase::Announced).unwrap();
            let was_overridden = announcement.override_reason.is_some();
            assert!(act.at - since >= 15 * DAY || is_overridden || was_overridden, "{journal:?}");
        }
        (Action::Extend { until }, Phase::Open) => {
            let (_, closes) = announced(before);
            assert!(act.at < closes && closes < *until && *until <= closes + 15 * DAY);
            assert!(
                !before.iter().any(|(act, _)| matches!(act.action, Action::Extend { .. })),
                "extended twice"
            );
        }
        (Action::Close, Phase::Closed) => {
            let extended = before.iter().find_map(|(act, _)| match act.action {
                Action::Extend { until } => Some(until),
                _ => None,
            });
            assert!(act.at >= extended.unwrap_or(announced(before).1));
        }
        (Action::Count { sheet_logged, audit_passed, .. }, Phase::Counted) => {
            assert!(*sheet_logged && *audit_passed);
        }
        (Action::PublishResult { certificate }, Phase::Published) => {
            assert_eq!(*certificate, Digest::of(b"certificate"));
        }
        (Action::MakeFinal { objections }, Phase::Final) => {
            assert_eq!(objections.unanswered, 0);
            let (publication, _) =
                before.iter().find(|(_, phase)| *phase == Phase::Published).unwrap();
            assert!(act.at - publication.at >= 7 * DAY || is_overridden);
        }
        (Action::File, Phase::Filed) => assert_eq!(before.last().unwrap().1, Phase::Final),
        (Action::GoBack { to, reason }, phase) => {
            assert!(to == phase && !reason.is_empty());
            let from = before.last().unwrap().1;
            assert!(to < &from && from < Phase::Announced);
        }
        (Action::Cancel { reason }, Phase::Cancelled) => {
            assert!(!reason.is_empty());
            assert!(
                !before.iter().any(|(_, phase)| (Phase::Counted..=Phase::Filed).contains(phase))
            );
        }
        other => panic!("{other:?} was admitted"),
    }
}

fn announced(before: &[(Act, Phase)]) -> (i64, i64) {
    before
        .iter()
        .find_map(|(act, _)| match act.action {
            Action::Announce { opens, closes, .. } => Some((opens, closes)),
            _ => None,
        })
        .unwrap()
}

/// Applies all attempts, and returns the journal and the final state.
fn apply_attempts(attempts: &[Attempt]) -> (Vec<(Act, Phase)>, Course) {
    let mut course = Course::draft(BEGIN);
    let mut journal: Vec<(Act, Phase)> = Vec::new();
    let mut now = BEGIN;
    let mut last_announced = None;

    for attempt in attempts {
        let act = act(&course, now, attempt, last_announced);
        let Ok(next) = course.apply(&act, &PeriodEvidence::default(), rules()) else { continue };
        if let Action::Announce { .. } = act.action {
            last_announced = Some((
                attempt.roll,
                if course.candidates().is_some() { attempt.list } else { None },
            ));
        }

        now = act.at;
        course = next;
        journal.push((act, course.phase()));
        check_last_action(&journal);
    }
    (journal, course)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    #[test]
    fn no_sequence_of_actions_bypasses_a_state_guard(
        attempts in prop::collection::vec(attempt(), 1..60)
    ) {
        let (journal, course) = apply_attempts(&attempts);
        // Every override is recorded with its reason, and there are no others.
        prop_assert!(course.overrides().iter().all(|entry| entry.reason == "街道要求"));
        let reasons = journal.iter().filter(
            |(act, _)| act.override_reason.as_deref() == Some("街道要求")
        ).count();
        // An action can override at most three periods: candidate display, meeting notice and
        // voting.
        prop_assert!(course.overrides().len() <= 3 * reasons);
        prop_assert_eq!(course.cancelled().is_some(), course.phase() == Phase::Cancelled);
        prop_assert!(usize::try_from(course.version()).unwrap() <= 1 + journal.len());
    }
}

/// Ensures that the property test exercises the later states too.
#[test]
fn random_actions_reach_every_state() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut reached = Vec::new();
    for _ in 0..400 {
        let attempts =
            prop::collection::vec(attempt(), 60).new_tree(&mut runner).unwrap().current();
        reached.extend(apply_attempts(&attempts).0.into_iter().map(|(_, phase)| phase));
    }

    // The draft phase is only reached through `GoBack`.
    for phase in Phase::ALL {
        assert!(reached.contains(&phase), "{phase:?} was never reached");
    }
}
