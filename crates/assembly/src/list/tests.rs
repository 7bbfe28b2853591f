#![allow(clippy::arithmetic_side_effects, reason = "a test may panic")]

use proptest::prelude::*;
use yepiao_election::outcome::MatterVerdict;
use yepiao_election::roll::UnitAddress;
use yepiao_election::rules::{BuiltIn, RuleSet};
use yepiao_election::weight::Weight;

use super::table::{TableRow, write_csv};
use super::*;

const ON_PAPER: Source<'static> = Source::Entered { way: Way::Paper, is_late: false };
const BY_PHONE: Source<'static> = Source::Direct { phone: Some("old"), is_number_changed: false };
const SMALL: u64 = 5_810;
const LARGE: u64 = 7_325;
static ANSWERS: [[Answer; 1]; 3] = [[Answer::One(0)], [Answer::One(1)], [Answer::One(2)]];

fn question() -> [Question; 1] {
    [Question {
        text: "加装电梯".into(),
        options: ["同意", "反对", "弃权"].map(String::from).into(),
        allows_several: false,
    }]
}

/// A vote in a stairwell of 12 small and 12 large flats. Both arguments are `[small, large]`
/// counts. Participants who are not in favour vote against.
fn vote_on_lift(took_part: [usize; 2], in_favour: [usize; 2]) -> (Totals, MatterVerdict) {
    let areas = [[SMALL; 12], [LARGE; 12]].concat();
    let mut lines = Vec::new();
    for (size, (taking_part, agreeing)) in took_part.into_iter().zip(in_favour).enumerate() {
        for flat in 0..taking_part {
            let answers = Some(ANSWERS[usize::from(flat >= agreeing)].as_slice());
            lines.push(Line {
                signer: Signer::Voter(size * 12 + flat),
                signed_at: 0,
                number: 0,
                answers,
                source: ON_PAPER,
            });
        }
    }

    let totals = count(&question(), &areas, &lines).unwrap();
    let verdict = decide(Subject::Rebuilding, &totals).unwrap();
    (totals, verdict)
}

#[test]
fn a_lift_needs_two_thirds_turnout_and_three_quarters_approval() {
    for (took_part, in_favour, answered, favour, expected) in [
        ([8, 8], [6, 6], (16, 105_080), (12, 78_810), MatterVerdict::Carried),
        ([8, 8], [7, 5], (16, 105_080), (12, 77_295), MatterVerdict::NoDecision),
        ([9, 7], [9, 7], (16, 103_565), (16, 103_565), MatterVerdict::TooFewTookPart),
        ([12, 12], [11, 12], (24, 157_620), (23, 151_810), MatterVerdict::Carried),
        ([12, 12], [5, 6], (24, 157_620), (11, 73_000), MatterVerdict::Rejected),
        ([0, 0], [0, 0], (0, 0), (0, 0), MatterVerdict::TooFewTookPart),
    ] {
        let (totals, verdict) = vote_on_lift(took_part, in_favour);
        let pair = |weight: Weight| (weight.people, weight.area);
        assert_eq!(
            (pair(totals.answered), pair(totals.questions[0].options[0]), verdict),
            (answered, favour, expected)
        );
        assert_eq!(pair(totals.silent), (24 - answered.0, 157_620 - answered.1));
        assert_eq!(totals.verdict, None, "counting alone decides nothing");
    }

    assert_eq!(
        decide(Subject::UseOfFund, &vote_on_lift([8, 8], [7, 5]).0),
        Ok(MatterVerdict::Carried)
    );
    assert_eq!(
        decide(Subject::Rebuilding, &count(&question(), &[], &[]).unwrap()),
        Ok(MatterVerdict::TooFewTookPart)
    );
}

#[test]
fn the_latest_signed_response_counts_unless_the_owner_has_sold() {
    let line = |signer, signed_at, number, option: Option<usize>| Line {
        signer,
        signed_at,
        number,
        answers: option.map(|option| ANSWERS[option].as_slice()),
        source: ON_PAPER,
    };
    let lines = [
        line(Signer::Voter(0), 20, 1, Some(1)),
        // This response was signed earlier, at the door, but uploaded later.
        line(Signer::Voter(0), 10, 2, Some(0)),
        line(Signer::Voter(1), 30, 3, Some(0)),
        line(Signer::Voter(1), 30, 4, None),
        line(Signer::Gone("seller"), 10, 5, Some(0)),
        line(Signer::Gone("seller"), 11, 6, Some(2)),
    ];

    use Status::{Counts, Lapsed, Replaced, Withdrawal};
    assert_eq!(rank(&lines), [Counts, Replaced, Replaced, Withdrawal, Replaced, Lapsed]);

    let totals = count(&question(), &[SMALL, LARGE], &lines).unwrap();
    assert_eq!(
        totals.questions[0].options,
        [Weight::ZERO, Weight { people: 1, area: SMALL }, Weight::ZERO]
    );
    assert_eq!((totals.silent, totals.lapsed), (Weight { people: 1, area: LARGE }, 1));
}

#[test]
fn the_latest_online_response_counts_unless_the_phone_number_changed() {
    use Status::{Counts, Replaced, Withdrawal};
    let from = |phone| Source::Direct { phone: Some(phone), is_number_changed: true };
    let line = |voter, signed_at, number, option: Option<usize>, source| Line {
        signer: Signer::Voter(voter),
        signed_at,
        number,
        answers: option.map(|option| ANSWERS[option].as_slice()),
        source,
    };
    let lines = [
        // The second instance's clock is behind.
        line(0, 20, 1, Some(0), BY_PHONE),
        line(0, 15, 2, None, BY_PHONE),
        line(1, 20, 3, Some(1), BY_PHONE),
        line(1, 21, 4, Some(0), from("new")),
        // The owner can revise her response from the new number, but not from a third one.
        line(2, 20, 5, Some(0), from("new")),
        line(2, 21, 6, Some(1), from("new")),
        line(2, 22, 7, Some(0), from("newer")),
        line(3, 20, 8, Some(1), BY_PHONE),
        line(3, 21, 9, None, ON_PAPER),
    ];

    assert_eq!(
        rank(&lines),
        [Replaced, Withdrawal, Counts, Replaced, Replaced, Counts, Replaced, Replaced, Withdrawal]
    );

    let expected = LineCounts {
        phone: 2,
        own_replaced: 1,
        from_changed_numbers: 1,
        held_back: 2,
        ..LineCounts::default()
    };
    assert_eq!(LineCounts::new(&lines), expected);
    assert_eq!(
        prefer_own_lines(&lines).iter().map(|line| line.number).collect::<Vec<_>>(),
        [1, 2, 3, 8]
    );
}

proptest! {
    /// The model keeps each voter's latest response. Phone responses arrive immediately, while door
    /// and paper responses arrive after a random delay.
    #[test]
    fn each_voters_latest_response_counts_once_in_any_order_of_arrival(
        areas in prop::collection::vec(1..20_000_u64, 6),
        acts in prop::collection::vec(
            (0..6_usize, prop::option::of(0..3_usize), prop::option::of(0..60_i64)),
            0..40
        ),
    ) {
        let mut latest = [None; 6];
        let mut by_phone = Vec::new();
        let mut by_any_way = Vec::new();
        for (signed_at, &(voter, option, delay)) in (0..).zip(&acts) {
            latest[voter] = option;
            let answers = option.map(|option| ANSWERS[option].as_slice());
            let line = Line {
                signer: Signer::Voter(voter),
                signed_at,
                number: signed_at,
                answers,
                source: BY_PHONE
            };
            by_phone.push(line);
            let source = if delay.is_some() { ON_PAPER } else { BY_PHONE };
            by_any_way.push(
                Line { number: (signed_at + delay.unwrap_or(0)) * 100 + signed_at, source, ..line }
            );
        }
        by_any_way.sort_by_key(|line| line.number);

        let totals = count(&question(), &areas, &by_any_way).unwrap();
        let sum = |wanted: Option<usize>| {
            let chosen = latest.iter().zip(&areas).filter(|(option, _)| **option == wanted);
            chosen.fold(
                Weight::ZERO,
                |sum, (_, &area)| sum.plus(Weight { people: 1, area }).unwrap()
            )
        };

        prop_assert_eq!(&totals.questions[0].options, &[sum(Some(0)), sum(Some(1)), sum(Some(2))]);
        prop_assert_eq!(totals.silent, sum(None));
        prop_assert_eq!(
            totals.answered.plus(totals.silent),
            Some(Weight { people: 6, area: areas.iter().sum() })
        );
        prop_assert_eq!(totals, count(&question(), &areas, &by_phone).unwrap());
    }
}

#[test]
fn only_a_recorded_vote_waits_for_the_notice_period() {
    let set = RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap();
    let at = |time: &str| {
        format!("{time}:00+08:00").parse::<jiff::Timestamp>().unwrap().as_millisecond()
    };
    for (purpose, now, opens, closes) in [
        (Purpose::Opinion, "2026-03-02T09:00", "2026-03-02T09:00", "2026-03-10T00:00"),
        (Purpose::SignedVote, "2026-03-02T09:00", "2026-03-18T00:00", "2026-03-25T00:00"),
        // The fifteenth day is a Saturday.
        (Purpose::SignedVote, "2026-03-06T23:59", "2026-03-24T00:00", "2026-03-31T00:00"),
        // No holidays are known for this year.
        (Purpose::SignedVote, "2050-03-02T09:00", "2050-03-28T00:00", "2050-04-04T00:00"),
    ] {
        assert_eq!(
            schedule(set.rules(), purpose, 7, at(now)),
            Ok((at(opens), at(closes))),
            "{purpose:?} {now}"
        );
    }
}

#[test]
fn csv_export_escapes_formulas_and_quotes() {
    let unit =
        |room: &str| UnitAddress { building: "3".into(), stair: "1".into(), room: room.into() };
    let units = vec![unit("101"), unit("102")];
    let name = "=王\"一\",".to_owned();
    let row = TableRow {
        units,
        name,
        area: SMALL,
        answers: vec![Answer::One(1)],
        at: 0,
        way: Way::Door,
        marks: Vec::new(),
    };

    let csv = write_csv("电梯", &question(), &[(&row, jiff::civil::date(2026, 3, 18))], "ab12");
    let lines: Vec<&str> = csv.lines().collect();
    assert_eq!(
        lines[2],
        r#""3栋1单元101、3栋1单元102","'=王""一"",","58.10","反对","2026-03-18","上门""#
    );
    assert!(lines[3].ends_with("\"ab12\""));
}
