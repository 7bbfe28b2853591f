//! Tests each log rule with an example, then all of them against a simple reference model.

use std::collections::BTreeMap;

use proptest::prelude::*;
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_crypto::hash::Digest;

use crate::archive::Timestamp;
use crate::json::JsonFault;
use crate::log::leaf::{Entry, Leaf, Nonce, State};
use crate::log::replay::*;
use crate::log::rules::{Rules, Schedule};
use crate::log::tree;
use crate::rules::{Conflict, Revote};

const END: u64 = 1_000_000;
const RULES: Rules = Rules {
    conflict: Conflict::FirstValid,
    revote: Revote::UntilClose,
    electronic: true,
    schedule: Schedule { at: END, extend_until: None },
};

fn credential(voter: u64) -> Encoding {
    Point::generator_times(&Scalar::from(voter + 1)).encode()
}

fn open() -> Entry {
    Entry::Open { opening: Digest([1; 32]), phi: "φ".into() }
}

fn ballot(voter: u64, number: u8) -> Entry {
    Entry::Ballot { credential: credential(voter), sha256: Digest([number; 32]) }
}

fn paper(voter: u64) -> Entry {
    Entry::Paper { credential: credential(voter) }
}

fn void(voided: u64) -> Entry {
    Entry::Void { voided, reason: "r".into(), authority: "a".into() }
}

fn sheet() -> Entry {
    Entry::Sheet { sha256: Digest([8; 32]) }
}

fn leaf(index: u64, time: u64, entry: Entry) -> Leaf {
    Leaf { index, nonce: Nonce([0; 16]), time, entry }
}

/// Replays entries with consecutive indices. Entries from `Close` onwards are dated after the
/// deadline, and earlier ones at time 0.
fn read(rules: Rules, entries: impl IntoIterator<Item = Entry>) -> History {
    let mut replay = Replay::new(rules);
    let mut time = 0;
    for (index, entry) in (0..).zip(entries) {
        if matches!(entry, Entry::Close) {
            time = END + 1_500;
        }
        let leaf = leaf(index, time, entry);
        let allowed = replay.clone().append(leaf.clone()).map_err(|fault| fault.problem).err();
        replay.read(&leaf.to_bytes().unwrap());
        let history = replay.clone().finish();
        let read = history
            .faults
            .last()
            .filter(|fault| fault.index == index)
            .map(|fault| fault.problem.clone());
        assert_eq!(allowed, read, "writing and reading differ");
    }
    replay.finish()
}

fn problems(rules: Rules, entries: impl IntoIterator<Item = Entry>) -> Vec<(u64, LogProblem)> {
    read(rules, entries).faults.into_iter().map(|fault| (fault.index, fault.problem)).collect()
}

fn counting(history: &History) -> Vec<u64> {
    history.counting().map(|ballot| ballot.index).collect()
}

#[test]
fn replay_determines_which_ballots_count() {
    let rules = Rules { conflict: Conflict::Paper, ..RULES };
    let sha256 = Digest([7; 32]);
    let entries = [
        open(),
        ballot(0, 1),
        ballot(1, 2),
        Entry::Notice { sha256 },
        ballot(0, 3),
        ballot(2, 4),
        void(5),
        ballot(3, 5),
        paper(3),
        ballot(4, 6),
        ballot(4, 7),
        void(10),
        paper(5),
        Entry::Close,
        Entry::Objection { sha256 },
        sheet(),
        Entry::State { state: State::Final, reason: None },
    ];

    let history = read(rules, entries);
    assert_eq!(history.faults, []);
    // Voiding a voter's latest ballot makes their previous ballot count again.
    assert_eq!(counting(&history), [2, 4, 9]);
    assert_eq!(history.ballots.len(), 7);
    let papers = [(8, 3), (12, 5)].map(|(index, voter)| LoggedPaper {
        index,
        time: 0,
        credential: credential(voter),
    });
    assert_eq!(history.papers, papers);
    assert_eq!(history.opening, Some((Digest([1; 32]), "φ".into())));
    assert_eq!(history.closed, Some(END + 1_500));
    assert_eq!(history.timestamp().map(Timestamp::seconds), Some(1_001));
    assert_eq!(history.states, [(16, State::Final)]);
    let root = tree::root(&history.leaf_hashes[..16]);
    assert_eq!(history.sheet, Some(LoggedSheet { sha256: Digest([8; 32]), size: 16, root }));
    assert_eq!(history.leaf_hashes.len(), 17);
}

#[test]
fn rejects_entries_out_of_order() {
    let sha256 = Digest([7; 32]);
    let state = Entry::State { state: State::Closed, reason: None };
    for (entries, faults) in [
        (vec![], vec![]),
        (vec![open(), Entry::Close, sheet()], vec![]),
        (
            vec![
                open(),
                state.clone(),
                Entry::Notice { sha256 },
                Entry::Objection { sha256 },
                Entry::Close,
                state,
                sheet(),
            ],
            vec![],
        ),
        (vec![ballot(0, 1)], vec![(0, LogProblem::NotOpen)]),
        (
            vec![Entry::Notice { sha256 }, open()],
            vec![(0, LogProblem::NotOpen), (1, LogProblem::OpenAgain)],
        ),
        (vec![open(), open()], vec![(1, LogProblem::OpenAgain)]),
        (vec![open(), sheet()], vec![(1, LogProblem::SheetBeforeClose)]),
        (vec![open(), Entry::Close, sheet(), sheet()], vec![(3, LogProblem::SheetAgain(2))]),
        (
            vec![
                open(),
                ballot(0, 1),
                Entry::Close,
                ballot(1, 2),
                paper(1),
                void(1),
                Entry::Extend { until: 1 },
                Entry::Close,
            ],
            (3..8).map(|index| (index, LogProblem::AfterClose)).collect(),
        ),
    ] {
        assert_eq!(problems(RULES, entries.clone()), faults, "{entries:?}");
    }

    let history = read(RULES, [open(), ballot(0, 1), Entry::Close, ballot(0, 2), void(1), sheet()]);
    assert_eq!(counting(&history), [1], "what came after the close changes nothing");
    assert!(history.sheet.is_some());

    let unfinished = read(RULES, [open(), ballot(0, 1)]);
    assert_eq!((unfinished.closed, unfinished.sheet, unfinished.timestamp()), (None, None, None));
    assert_eq!(counting(&unfinished), [1]);
}

#[test]
fn void_entry_must_refer_to_a_ballot_that_is_not_yet_void() {
    let entries =
        [open(), ballot(0, 1), void(0), void(1), void(1), void(3), void(9), paper(1), void(7)];
    let nothing = |index, voided| (index, LogProblem::NothingToVoid(voided));
    let faults =
        [nothing(2, 0), (4, LogProblem::VoidAgain(1)), nothing(5, 3), nothing(6, 9), nothing(8, 7)];
    assert_eq!(problems(RULES, entries), faults);
    // A ballot cannot be voided in advance.
    assert_eq!(
        problems(RULES, [open(), void(2), ballot(0, 1)]),
        [(1, LogProblem::NothingToVoid(2))]
    );
}

#[test]
fn voiding_and_cancelling_require_a_reason() {
    let void = |reason: &str, authority: &str| Entry::Void {
        voided: 1,
        reason: reason.into(),
        authority: authority.into(),
    };
    let cancel = |reason: Option<&str>| Entry::State {
        state: State::Cancelled,
        reason: reason.map(str::to_owned),
    };
    let long = "长".repeat(1000);
    let longer = "长".repeat(1001);

    for (entry, field) in [
        (void("冒用\n本人没有投过", "筹备组组长"), None),
        (void(&long, "组长"), None),
        (void(&longer, "组长"), Some("reason")),
        (void(" ", "组长"), Some("reason")),
        (void("冒\u{202e}用", "组长"), Some("reason")),
        (void("冒用", ""), Some("authority")),
        (void("冒用", "组\n长"), Some("authority")),
        (void("冒用", &"长".repeat(101)), Some("authority")),
        (cancel(Some("名册有误")), None),
        (cancel(Some("")), Some("reason")),
        (cancel(None), Some("reason")),
    ] {
        let found = problems(RULES, [open(), ballot(0, 1), entry.clone()]);
        let found: Vec<&str> = found
            .iter()
            .map(
                |(_, problem)| {
                    if let LogProblem::Words { field, .. } = problem { field } else { "" }
                },
            )
            .collect();
        assert_eq!(found, field.into_iter().collect::<Vec<_>>(), "{entry:?}");
    }
}

#[test]
fn replay_reports_the_status_of_each_ballot() {
    let rules = Rules { conflict: Conflict::Paper, ..RULES };
    let entries = [
        open(),
        ballot(0, 1),
        ballot(0, 2),
        ballot(1, 3),
        ballot(2, 4),
        paper(2),
        void(3),
        ballot(1, 5),
        ballot(3, 6),
        void(8),
    ];

    let history = read(rules, entries);
    assert_eq!(history.faults, []);
    let fates: Vec<(u64, Fate)> =
        history.ballots.iter().map(|ballot| (ballot.index, ballot.fate)).collect();
    let expected = [
        (1, Fate::Replaced(2)),
        (2, Fate::Counts),
        (3, Fate::Void(6)),
        (4, Fate::Paper(5)),
        (7, Fate::Counts),
        (8, Fate::Void(9)),
    ];
    assert_eq!(fates, expected);
    let voids: Vec<(u64, u64)> =
        history.voids.iter().map(|void| (void.index, void.ballot)).collect();
    assert_eq!(voids, [(6, 3), (9, 8)]);
}

#[test]
fn rejects_voting_entries_after_cancellation() {
    let sha256 = Digest([7; 32]);
    let late = [
        ballot(1, 2),
        paper(1),
        void(1),
        Entry::Extend { until: 1 },
        Entry::Close,
        sheet(),
        cancelled(),
    ];
    let entries =
        [open(), ballot(0, 1), cancelled(), Entry::Notice { sha256 }, Entry::Objection { sha256 }];
    let history = read(RULES, entries.into_iter().chain(late));
    let found: Vec<&LogProblem> = history.faults.iter().map(|fault| &fault.problem).collect();
    assert_eq!(found[..6], [&LogProblem::AfterCancel; 6]);
    assert_eq!(found[6..], [&LogProblem::State(State::Cancelled)]);
    // The rejected entries have no effect.
    assert_eq!(counting(&history), [1]);
    assert_eq!(history.closed, None);
    assert_eq!(
        history.cancelled.as_ref().map(|cancelled| (cancelled.index, cancelled.reason.as_str())),
        Some((2, "名册有误"))
    );
    assert_eq!(history.timestamp().map(Timestamp::seconds), Some(0));
}

#[test]
fn revoting_is_limited_by_the_rule_set() {
    let entries = || [open(), ballot(0, 1), ballot(0, 2), ballot(0, 3), ballot(1, 4)];
    for (revote, faults, counts) in [
        (Revote::No, vec![(2, LogProblem::Revote(1)), (3, LogProblem::Revote(1))], [1, 4]),
        (Revote::Once, vec![(3, LogProblem::Revote(2))], [2, 4]),
        (Revote::UntilClose, vec![], [3, 4]),
    ] {
        let rules = Rules { revote, ..RULES };
        assert_eq!(problems(rules, entries()), faults);
        assert_eq!(counting(&read(rules, entries())), counts);
    }

    let no = Rules { revote: Revote::No, ..RULES };
    let history = read(no, [open(), ballot(0, 1), void(1), ballot(0, 2)]);
    assert_eq!(
        (history.faults.len(), counting(&history)),
        (0, vec![3]),
        "a void ballot is not reckoned"
    );
    // An identical ballot is rejected even if the original was voided.
    assert_eq!(
        problems(RULES, [open(), ballot(0, 1), void(1), ballot(0, 1)]),
        [(3, LogProblem::SameBallot(1))]
    );
}

#[test]
fn conflict_rule_decides_between_paper_and_electronic_ballots() {
    let after = || [open(), ballot(0, 1), paper(0), ballot(0, 2)];
    assert_eq!(problems(RULES, after()), [(2, LogProblem::PaperAfterBallot(1))]);
    assert_eq!(counting(&read(RULES, after())), [3]);

    let prevails = Rules { conflict: Conflict::Paper, ..RULES };
    assert_eq!(problems(prevails, after()), [(3, LogProblem::BallotAfterPaper(2))]);
    assert!(counting(&read(prevails, after())).is_empty());

    for rules in [RULES, prevails] {
        assert_eq!(
            problems(rules, [open(), paper(0), ballot(0, 1)]),
            [(2, LogProblem::BallotAfterPaper(1))]
        );
        assert_eq!(problems(rules, [open(), paper(0), paper(0)]), [(2, LogProblem::PaperAgain(1))]);
        // A voided ballot does not block a paper ballot.
        assert_eq!(problems(rules, [open(), ballot(0, 1), void(1), paper(0)]), []);
    }
    // Voiding a ballot that was superseded by paper is allowed and has no effect.
    assert_eq!(problems(prevails, [open(), ballot(0, 1), paper(0), void(1)]), []);
}

#[test]
fn enforces_the_voting_schedule() {
    let find_problems = |extend_until, entries: &[(u64, Entry)]| {
        let mut replay =
            Replay::new(Rules { schedule: Schedule { at: END, extend_until }, ..RULES });
        for (index, (time, entry)) in (0..).zip(entries) {
            replay.read(&leaf(index, *time, entry.clone()).to_bytes().unwrap());
        }
        let history = replay.finish();
        let extended = history.stage.as_ref().and_then(|stage| stage.extended);
        assert_eq!(history.extended, extended, "the new end is told");
        history.faults.into_iter().map(|fault| (fault.index, fault.problem)).collect::<Vec<_>>()
    };

    let last = END - 1;
    let extend = |until| Entry::Extend { until };
    assert_eq!(
        find_problems(
            None,
            &[(0, open()), (last, ballot(0, 1)), (END, paper(1)), (END, Entry::Close)]
        ),
        []
    );
    let early = [(0, open()), (END, ballot(0, 1)), (last, Entry::Close)];
    assert_eq!(find_problems(None, &early), [(1, LogProblem::Late), (2, LogProblem::ClosedEarly)]);
    assert_eq!(
        find_problems(None, &[(0, open()), (0, extend(END + 1))]),
        [(1, LogProblem::Extend)]
    );

    let latest = Some(END + 10);
    let good = [
        (0, open()),
        (last, extend(END + 9)),
        (END + 8, ballot(0, 1)),
        (END + 9, ballot(0, 2)),
        (END + 8, Entry::Close),
    ];
    assert_eq!(find_problems(latest, &good), [(3, LogProblem::Late), (4, LogProblem::ClosedEarly)]);
    for (time, until) in [(END, END + 1), (0, END), (0, END + 11), (0, 0)] {
        assert_eq!(
            find_problems(latest, &[(0, open()), (time, extend(until))]),
            [(1, LogProblem::Extend)]
        );
    }
    assert_eq!(
        find_problems(latest, &[(0, open()), (0, extend(END + 1)), (0, extend(END + 2))]),
        [(2, LogProblem::Extend)]
    );
}

#[test]
fn malformed_leaf_keeps_its_position_in_the_tree() {
    let mut replay = Replay::new(RULES);
    let write = |index, entry| leaf(index, 0, entry).to_bytes().unwrap();
    replay.read(&write(0, open()));
    replay.read(b"{}");
    replay.read(&write(2, ballot(0, 1)));
    replay.read(&write(2, ballot(1, 2)));

    let history = replay.finish();
    assert_eq!(history.leaf_hashes.len(), 4);
    assert_eq!(history.leaf_hashes[1], tree::leaf_hash(b"{}"));
    assert_eq!(counting(&history), [2]);
    assert!(matches!(
        &history.faults[..],
        [
            LogFault { index: 1, problem: LogProblem::Json(JsonFault::Shape { .. }) },
            LogFault { index: 3, problem: LogProblem::Index(2) }
        ]
    ));
    assert_eq!(history.faults[1].to_string(), "entry 3: the entry claims to have index 2");
}

#[test]
fn timestamp_is_none_beyond_the_archive_format_range() {
    let history = |closed| History { closed: Some(closed), ..History::default() };
    assert_eq!(
        history(((1 << 33) - 1) * 1000 + 999).timestamp().map(Timestamp::seconds),
        Some((1 << 33) - 1)
    );
    assert_eq!(history((1 << 33) * 1000).timestamp(), None);
}

/// A reference model that rescans the whole log for each entry. Returns the indices of the counted
/// ballots and of the invalid entries.
fn model(rules: Rules, entries: &[Entry]) -> (Vec<u64>, Vec<u64>) {
    let mut accepted: Vec<(u64, &Entry)> = Vec::new();
    let mut faulty = Vec::new();
    for (index, entry) in (0..).zip(entries) {
        let is_void = |at: u64| {
            accepted.iter().any(|(_, e)| matches!(e, Entry::Void { voided, .. } if *voided == at))
        };
        let live = |who: &Encoding| {
            let own =
                |e: &Entry| matches!(e, Entry::Ballot { credential, .. } if credential == who);
            accepted.iter().filter(|(at, e)| own(e) && !is_void(*at)).count()
        };
        let on_paper = |who: &Encoding| {
            accepted
                .iter()
                .any(|(_, e)| matches!(e, Entry::Paper { credential } if credential == who))
        };
        let has = |kind: fn(&Entry) -> bool| accepted.iter().any(|(_, e)| kind(e));
        let cancelled = has(|e| matches!(e, Entry::State { state: State::Cancelled, .. }));
        let closed = cancelled || has(|e| matches!(e, Entry::Close));

        let admitted = match entry {
            _ if index == 0 => matches!(entry, Entry::Open { .. }),
            Entry::Open { .. } => false,
            Entry::Ballot { credential, sha256 } => {
                let same = accepted.iter().any(
                    |(_, e)| matches!(e, Entry::Ballot { sha256: other, .. } if other == sha256),
                );
                let is_within_limit = match rules.revote {
                    Revote::No => live(credential) == 0,
                    Revote::Once => live(credential) <= 1,
                    Revote::UntilClose => true,
                };
                !closed && !same && is_within_limit && !on_paper(credential)
            }
            Entry::Paper { credential } => {
                let sealed = rules.conflict == Conflict::FirstValid && live(credential) > 0;
                !closed && !sealed && !on_paper(credential)
            }
            Entry::Void { voided, .. } => {
                let is_ballot = accepted
                    .iter()
                    .any(|(at, e)| at == voided && matches!(e, Entry::Ballot { .. }));
                !closed && is_ballot && !is_void(*voided)
            }
            Entry::Extend { .. } => false,
            Entry::Close => !closed,
            Entry::Facts { .. } => closed && !cancelled,
            Entry::Sheet { .. } => {
                closed && !cancelled && !has(|e| matches!(e, Entry::Sheet { .. }))
            }
            Entry::State { .. } => !cancelled,
            Entry::Notice { .. } | Entry::Objection { .. } => true,
        };
        if admitted { accepted.push((index, entry)) } else { faulty.push(index) }
    }

    let mut last = BTreeMap::new();
    for (index, entry) in &accepted {
        if let Entry::Ballot { credential, .. } = entry
            && !accepted
                .iter()
                .any(|(_, e)| matches!(e, Entry::Void { voided, .. } if voided == index))
            && !accepted.iter().any(
                |(_, e)| matches!(e, Entry::Paper { credential: other } if other == credential),
            )
        {
            last.insert(*credential, *index);
        }
    }

    let mut counting: Vec<u64> = last.into_values().collect();
    counting.sort_unstable();
    (counting, faulty)
}

fn any_entry() -> impl Strategy<Value = Entry> {
    prop_oneof![
        12 => (0_u64..4, 0_u8..30).prop_map(|(voter, number)| ballot(voter, number)),
        4 => (0_u64..4).prop_map(paper),
        5 => (0_u64..20).prop_map(void),
        1 => Just(open()),
        1 => Just(Entry::Close),
        1 => Just(sheet()),
        1 => Just(Entry::Notice { sha256: Digest([0; 32]) }),
        1 => Just(cancelled()),
    ]
}

fn cancelled() -> Entry {
    Entry::State { state: State::Cancelled, reason: Some("名册有误".into()) }
}

proptest! {
    #[test]
    fn replay_matches_the_reference_model(
        conflict in prop_oneof![Just(Conflict::FirstValid), Just(Conflict::Paper)],
        revote in prop_oneof![
            Just(Revote::No),
            Just(Revote::Once),
            Just(Revote::UntilClose)
        ],
        mut entries in prop::collection::vec(any_entry(), 0..30),
        begun in prop::bool::weighted(0.9),
    ) {
        if begun {
            entries.insert(0, open());
        }
        // This test is only about ordering, so the times are chosen to keep ballots within the
        // deadline.
        let rules = Rules { conflict, revote, ..RULES };
        let mut replay = Replay::new(rules);
        let mut closed = false;
        for (index, entry) in (0..).zip(&entries) {
            closed |= index > 0 && matches!(entry, Entry::Close);
            let time = if closed { END } else { 0 };
            replay.read(&leaf(index, time, entry.clone()).to_bytes().unwrap());
        }

        let tree = replay.tree().clone();
        let history = replay.finish();
        let faulty: Vec<u64> = history.faults.iter().map(|fault| fault.index).collect();
        prop_assert_eq!((counting(&history), faulty), model(rules, &entries));
        prop_assert_eq!(tree.root(), tree::root(&history.leaf_hashes));
    }

    #[test]
    fn arbitrary_input_does_not_panic(leaves in prop::collection::vec("[{}\":,a-z0-9]{0,40}", 0..5)) {
        let mut replay = Replay::new(RULES);
        leaves.iter().for_each(|leaf| replay.read(leaf.as_bytes()));
        prop_assert_eq!(replay.finish().faults.len(), leaves.len());
    }
}
