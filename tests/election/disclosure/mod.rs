//! Tests what a result discloses, and whether its doubts could change it.

mod brute_force;
mod levels;
mod poll;
mod vectors;

use yepiao::election::log::leaf::{Entry, Leaf, Nonce, State};
use yepiao::election::weight::Weight;
use yepiao_election::disclosure::{Disclosure, Doubt, Facts, ShortPeriod, Stands};

use crate::disclosure_samples::short_notice;
use poll::{AGAINST, FAVOUR, Kind, Poll, Vote};

fn list_chinese(disclosure: &Disclosure) -> Vec<&str> {
    disclosure.lines.iter().map(|line| line.zh.as_str()).collect()
}

#[test]
fn a_clean_election_gets_one_line_however_close_it_is() {
    let groups = [(5, FAVOUR, None), (4, AGAINST, None), (3, Vote::Absent, None)];
    let disclosure = Poll::new(Kind::Matter, &groups).disclose();

    assert!(disclosure.is_clean() && !disclosure.needs_ruling());
    assert_eq!(list_chinese(&disclosure), ["没有未计入或有争议的选票，各项期限没有缩短。"]);
}

#[test]
fn three_voided_ballots_put_five_to_four_in_doubt() {
    let groups = [(5, FAVOUR, None), (4, AGAINST, None), (3, Vote::Absent, Some(Doubt::Voided))];
    let disclosure = Poll::new(Kind::Matter, &groups).disclose();

    assert!(disclosure.needs_ruling());
    assert_eq!(
        list_chinese(&disclosure),
        [
            "选票被工作人员作废，没有重投：3 人、面积 300.00 ㎡。",
            "第 1 项：未计入或有争议的选票可能改变结果。",
            "第 1 项：参与 9 人、面积 900.00 ㎡（至少要 8 人、面积 800.00 ㎡）。\
             “同意”得到 5 人、面积 500.00 ㎡（至少要 5 人、面积 450.01 ㎡）。",
        ]
    );
}

#[test]
fn doubts_add_up_but_a_rejected_envelope_never_holds_up_a_result() {
    let weigh = |second: Option<Doubt>| {
        let voided = (1, Vote::Absent, Some(Doubt::Voided));
        let groups = [(6, FAVOUR, None), (4, AGAINST, None), voided, (1, Vote::Absent, second)];
        let disclosure = Poll::new(Kind::Matter, &groups).disclose();
        (disclosure.items[0].could_change, disclosure.needs_ruling())
    };

    assert_eq!(weigh(None), (false, false));
    assert_eq!(weigh(Some(Doubt::Unreturned)), (false, false));
    assert_eq!(weigh(Some(Doubt::Rejected)), (true, false));
    assert_eq!(weigh(Some(Doubt::Excluded)), (true, true));
}

#[test]
fn a_close_race_matters_only_if_a_seat_or_an_alternate_depends_on_it() {
    // The candidates have 12, 9 and 8 votes.
    let groups = [
        (8, Vote::Marks(0b111), None),
        (1, Vote::Marks(0b011), None),
        (3, Vote::Marks(0b001), None),
        (1, Vote::Absent, Some(Doubt::Voided)),
    ];
    let mut poll = Poll::new(Kind::Committee, &groups);
    assert!(!poll.disclose().needs_ruling());

    poll.committee.alternates = 1;
    assert!(poll.disclose().needs_ruling());

    poll.struck = vec![1];
    let item = poll.disclose().items[0];
    assert!(!item.could_change);
    assert_eq!((item.margin.option, item.margin.rival), (0, Some(2)));
}

#[test]
fn a_quorum_that_rests_on_an_invalid_vote_is_disclosed() {
    let groups = [(7, FAVOUR, None), (1, Vote::Invalid, None), (4, Vote::Absent, None)];
    let disclosure = Poll::new(Kind::Matter, &groups).disclose();

    assert!(disclosure.items[0].depends_on_invalid && disclosure.lines[1].with_figures);
    assert!(disclosure.lines[1].zh.contains("结果取决于空白票、无效票"));
    assert!(disclosure.is_clean() && !disclosure.needs_ruling());
}

#[test]
fn the_longest_facts_fit_into_a_log_entry() {
    for character in ["𠮷", "\""] {
        let reason = character.repeat(1_000);
        let mut facts = Facts {
            periods: vec![ShortPeriod { reason: reason.clone(), ..short_notice() }; 5],
            stands: Some(Stands { by: vec![character.repeat(100); 2], reason }),
            ..Facts::default()
        };
        for _ in 0..30_000 {
            facts.add(Doubt::Unreturned, Weight { people: 1, area: 12_000 });
        }

        let entry =
            Entry::State { state: State::Closed, reason: facts.to_reasons().unwrap().pop() };
        let mut read = None;
        Facts::update(&mut read, &entry).unwrap();
        assert_eq!(read, Some(facts));
        let leaf = Leaf { index: 0, nonce: Nonce([0; 16]), time: 0, entry };
        assert!(leaf.to_bytes().unwrap().len() < 1 << 16);
    }

    let too_many = Facts { periods: vec![short_notice(); 1_000], ..Facts::default() };
    assert!(too_many.to_reasons().is_err());
}

#[test]
fn an_outcome_is_not_called_safe_while_its_totals_may_be_miscounted() {
    let poll = Poll::new(Kind::Matter, &[(11, FAVOUR, None), (1, FAVOUR, Some(Doubt::Challenged))]);

    for miscount in [false, true] {
        let disclosure = poll.disclose_with(Facts { miscount, ..poll.facts() }, &[]);
        let is_called_safe = disclosure.lines.iter().any(|line| line.en.contains("could not"));
        assert_eq!(is_called_safe, !miscount);
    }
}
