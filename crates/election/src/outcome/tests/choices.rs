//! Tests choices between offers against protocol.md Part I section 14.

use super::*;

const EVERYONE: Weight = Weight { people: 100, area: 1000 };

/// Decides a first round. `answers` has the offers, "none of these" and the abstentions.
fn decide(ranking: Ranking, answers: &[(u64, u64)]) -> Choice {
    let answers: Vec<Weight> = answers.iter().map(|(people, area)| w(*people, *area)).collect();
    let turnout = turnout(EVERYONE, Weight::sum(answers.iter().copied()).unwrap());
    Choice::decide(Majority::Ordinary, Some(ranking), turnout, &answers, TAKES_PART).unwrap()
}

#[test]
fn only_an_undecided_choice_has_a_run_off() {
    use MatterVerdict::{Carried, NoDecision, Rejected, TooFewTookPart};
    for (answers, verdict, winner, run_off) in [
        ([(30, 300), (51, 501), (9, 99), (10, 100)], Carried, Some(1), vec![]),
        ([(30, 300), (51, 500), (9, 100), (10, 100)], NoDecision, None, vec![0, 1]),
        ([(30, 300), (9, 99), (51, 501), (10, 100)], Rejected, None, vec![]),
        ([(6, 100), (60, 600), (0, 0), (0, 0)], TooFewTookPart, None, vec![]),
    ] {
        let reading = decide(Ranking::PeopleThenArea, &answers).readings.by_rule;
        assert_eq!((reading.verdict, reading.winner, reading.run_off), (verdict, winner, run_off));
    }
}

#[test]
fn a_run_off_has_the_top_two_and_the_leaders_by_people_and_by_area() {
    use Ranking::{AreaThenPeople, PeopleThenArea};
    for (ranking, offers, expected) in [
        (PeopleThenArea, [(20, 200), (40, 400), (10, 100), (30, 300)], vec![1, 3]),
        // Two offers tie for second place.
        (PeopleThenArea, [(40, 400), (25, 250), (25, 250), (10, 100)], vec![0, 1, 2]),
        // The third offer leads by the count that the ranking puts last.
        (PeopleThenArea, [(40, 200), (30, 250), (20, 450), (10, 100)], vec![0, 1, 2]),
        (AreaThenPeople, [(20, 400), (25, 300), (45, 200), (10, 100)], vec![0, 1, 2]),
        // Two offers share the lead by area. They are added only if neither is among the top two.
        (PeopleThenArea, [(40, 150), (30, 150), (20, 350), (10, 350)], vec![0, 1, 2, 3]),
        (PeopleThenArea, [(40, 350), (30, 150), (20, 350), (10, 150)], vec![0, 1]),
    ] {
        let answers = [&offers[..], &[(0, 0), (0, 0)]].concat();
        assert_eq!(decide(ranking, &answers).readings.by_rule.run_off, expected, "{offers:?}");
    }
}

#[test]
fn non_voters_follow_only_an_answer_that_has_a_majority_on_its_own() {
    let follow = |answers: [(u64, u64); 4]| {
        let choice = decide(Ranking::PeopleThenArea, &answers);
        let (votes, reading) = followed_choice(&choice, w(40, 400)).unwrap()?;
        assert_eq!(reading.took_part, EVERYONE);
        Some((votes, reading.verdict, reading.winner))
    };

    // 60 voters took part, so 31 are a majority only if the 40 non-voters join them.
    let votes = vec![w(29, 290), w(71, 710), Weight::ZERO, Weight::ZERO];
    let carried = follow([(29, 290), (31, 310), (0, 0), (0, 0)]);
    assert_eq!(carried, Some((votes, MatterVerdict::Carried, Some(1))));

    let votes = vec![w(29, 290), Weight::ZERO, w(71, 710), Weight::ZERO];
    let rejected = follow([(29, 290), (0, 0), (31, 310), (0, 0)]);
    assert_eq!(rejected, Some((votes, MatterVerdict::Rejected, None)));

    assert_eq!(follow([(30, 300), (30, 300), (0, 0), (0, 0)]), None);
}
