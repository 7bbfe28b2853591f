//! Holds small random polls, and compares their public certificates with the exact ones.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use yepiao_crypto::hash::Digest;

use super::*;
use crate::certificate::decide::decide;
use crate::certificate::{CountedItem, DecisionItem, Head, Totals};
use crate::channels::turnout::Participation;
use crate::count::Count;
use crate::outcome::{CommitteeVerdict, MatterVerdict, Tie};
use crate::paper::{QuestionTotals, Sheet};
use crate::roll;
use crate::rules::{BlankBallots, BuiltIn, Ranking, RuleSet};
use crate::tally::ElectionResult;
use crate::weight::Weight;

/// The marks for the election, the proposal and the choice. Each bit is an answer, and a ballot
/// without any is blank.
type Ballot = [u8; 3];

#[derive(Debug, Clone)]
struct Poll {
    areas: Vec<u64>,
    ballots: Vec<Ballot>,
    absent_area: u64,
    ranking: Ranking,
    blank: BlankBallots,
}

fn agenda() -> Agenda {
    let candidates = ["甲", "乙", "丙", "丁"];
    let candidates = candidates.map(
        |name| serde_json::json!({ "name": name, "building": "1", "age_band": "", "resume": "", "plans": "" }),
    );
    let offers = ["子", "丑", "寅"].map(|name| serde_json::json!({ "name": name, "cells": [] }));
    let digest = Digest::of(b"");

    serde_json::from_value(serde_json::json!({
        "version": 2, "community": "湖光小区", "title": "表决", "text": "", "rules": digest, "roll": digest,
        "items": [
            { "type": "committee", "title": "选举", "text": "", "scope": "vacancies", "vote": "up_to_seats", "seats": 2, "alternates": 1, "candidates": candidates },
            { "type": "matter", "title": "加装电梯", "text": "", "subject": "other_major" },
            { "type": "choice", "title": "选聘物业", "text": "", "subject": "property_company", "columns": [], "offers": offers },
        ],
    }))
    .unwrap()
}

impl Poll {
    fn of(homes: &[(u64, Ballot)]) -> Self {
        let (areas, ballots) = homes.iter().copied().unzip();
        let (ranking, blank) = (Ranking::PeopleThenArea, BlankBallots::Participates);
        Self { areas, ballots, absent_area: 100, ranking, blank }
    }

    fn rules(&self) -> Rules {
        let mut rules =
            RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap().rules().clone();
        rules.ranking.value = self.ranking;
        rules.blank_or_invalid.value = self.blank;
        rules
    }

    fn weigh(&self, is_included: impl Fn(&Ballot) -> bool) -> Weight {
        let homes = self.areas.iter().zip(&self.ballots).filter(|(_, ballot)| is_included(ballot));
        Weight::sum(homes.map(|(area, _)| Weight { people: 1, area: *area })).unwrap()
    }

    /// Everybody votes on paper, and one owner stays away.
    fn decide(&self) -> Decision {
        let took_part = self.weigh(|_| true);
        let entitled = took_part.plus(Weight { people: 1, area: self.absent_area }).unwrap();
        let (electronic, assisted) = (Weight::ZERO, Weight::ZERO);
        let participation =
            Participation { entitled, took_part, electronic, paper: took_part, assisted };

        let agenda = agenda();
        let questions = agenda.questions();
        let count = |(item, question): (usize, &crate::parameters::Question)| QuestionTotals {
            options: (0..question.answers.len())
                .map(|answer| self.weigh(|ballot| ballot[item] >> answer & 1 == 1))
                .collect(),
            valid: self.weigh(|ballot| ballot[item] != 0),
            blank: self.weigh(|ballot| ballot[item] == 0),
            invalid: Weight::ZERO,
        };
        let paper = Sheet {
            questions: questions.iter().enumerate().map(count).collect(),
            ..Sheet::empty("", [])
        };
        let result = questions.iter().map(|question| vec![Count(0); question.ciphertexts()]);
        let none = &ElectionResult { result: result.collect() };

        let national = RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap();
        let items = CountedItem::list(&agenda, &self.rules(), national.formation());
        let totals = Totals {
            questions: &questions,
            participation: &participation,
            people: none,
            area: none,
            paper: &paper,
            blank: self.blank,
        };
        Decision {
            phi: String::new(),
            uuid: String::new(),
            origin: String::new(),
            files: BTreeMap::new(),
            rules: national.digest(),
            extent: Vec::new(),
            roll: roll::Totals {
                with_parking: entitled,
                without_parking: entitled,
                parking_counts: false,
            },
            participation,
            items: decide(&items, &totals, &[]).unwrap(),
            checkpoint: Head { size: 0, root: national.digest() },
        }
    }

    fn turnout(&self) -> PublicTurnout {
        let mut areas = self.areas.clone();
        areas.sort_unstable();
        PublicTurnout { participation: self.decide().participation.into(), areas }
    }

    fn publish(&self) -> PublicDecision {
        PublicDecision::of(&self.decide(), &self.turnout(), &self.rules(), &[]).unwrap()
    }

    fn check(&self, public: &PublicDecision) -> Result<Vec<AreaCheck>, CertificateFault> {
        public.area_checks(&agenda(), &self.rules(), &[])
    }
}

/// An item's outcome as protocol.md Part I section 20 defines it.
fn describe_outcome(item: &DecisionItem) -> String {
    match item {
        DecisionItem::Matter(matter) => format!("{:?}", matter.readings.by_rule.verdict),
        DecisionItem::Choice(choice) => {
            format!("{:?}", (choice.readings.by_rule.verdict, &choice.winner, &choice.run_off))
        }
        DecisionItem::Committee(election) => {
            let mut reading = election.readings.by_rule.clone();
            reading.elected.sort_unstable();
            format!("{:?}", (reading.verdict, reading.elected, reading.alternates, reading.ties))
        }
    }
}

fn any_poll() -> impl Strategy<Value = Poll> {
    let marks = |answers: &[u8]| proptest::sample::select(answers.to_vec());
    // A real ballot has at most one mark for each seat, but then three could hardly qualify.
    let ballot =
        [marks(&[0, 3, 7, 7, 11, 14, 15, 15]), marks(&[0, 1, 1, 2, 4]), marks(&[0, 1, 1, 2, 4, 8])];
    let home = (proptest::sample::select(vec![100_u64, 100, 110, 150, 400]), ballot);
    let ranking = [Ranking::PeopleThenArea, Ranking::AreaThenPeople, Ranking::SumOfRatios];
    let blank = [BlankBallots::Participates, BlankBallots::DoesNotParticipate];

    let parts = (
        proptest::collection::vec(home, 0..10),
        1..500_u64,
        proptest::sample::select(ranking.to_vec()),
        proptest::sample::select(blank.to_vec()),
    );
    parts.prop_map(|(homes, absent_area, ranking, blank)| Poll {
        absent_area,
        ranking,
        blank,
        ..Poll::of(&homes)
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(115), ..ProptestConfig::default() })]

    #[test]
    fn an_honest_certificate_passes_with_head_counts_alone(poll in any_poll()) {
        let public = poll.publish();
        poll.check(&public).unwrap();

        let unit = Poll { areas: vec![1; poll.areas.len()], absent_area: 1, ..poll.clone() };
        let recounted = PublicDecision::of(&unit.decide(), &poll.turnout(), &poll.rules(), &[]);
        let mut recounted = PublicDecision { roll: public.roll, ..recounted.unwrap() };
        recounted.adopt_outcomes(&public, &agenda(), &poll.rules(), &[]).unwrap();

        prop_assert_eq!(&from_jcs::<PublicDecision>(&to_jcs(&public).unwrap()).unwrap(), &public);
        prop_assert_eq!(recounted, public);
    }

    #[test]
    fn an_implied_outcome_is_the_same_whoever_cast_the_ballots(
        (poll, areas) in any_poll()
            .prop_flat_map(|poll| (Just(poll.clone()), Just(poll.areas).prop_shuffle()))
    ) {
        let checks = poll.check(&poll.publish()).unwrap();
        let shuffled = Poll { areas, ..poll.clone() }.decide();

        for ((check, own), other) in checks.iter().zip(&poll.decide().items).zip(&shuffled.items) {
            if *check == AreaCheck::Implied {
                prop_assert_eq!(describe_outcome(own), describe_outcome(other));
            }
        }
    }
}

const IN_FAVOUR: Ballot = [0b0011, 1, 1];
const AGAINST: Ballot = [0b1100, 2, 2];

#[test]
fn the_sentence_says_what_the_head_count_proves() {
    let describe = |homes: &[(u64, Ballot)]| {
        let poll = Poll::of(homes);
        let public = poll.publish();
        let sentence = public.items[1].sentences()[1].zh.replace("（民法典第二百七十八条）", "");
        (sentence, poll.check(&public).unwrap()[1])
    };

    assert_eq!(
        describe(&[(9050, IN_FAVOUR), (9000, IN_FAVOUR), (8000, AGAINST)]),
        ("加装电梯：同意 2 人、面积不少于 170 ㎡，都过半数，通过。".into(), AreaCheck::Implied)
    );
    assert_eq!(
        describe(&[(30_000, IN_FAVOUR), (9000, IN_FAVOUR), (8000, AGAINST)]),
        ("加装电梯：同意 2 人，人数和面积都过半数，通过。".into(), AreaCheck::Attested)
    );
    assert_eq!(
        describe(&[(8000, IN_FAVOUR), (9000, IN_FAVOUR), (17_000, AGAINST)]),
        ("加装电梯：同意 2 人，人数过半数，面积未过半数，未通过。".into(), AreaCheck::Attested)
    );
    assert_eq!(
        describe(&[(9050, IN_FAVOUR), (9000, AGAINST), (8000, AGAINST)]),
        ("加装电梯：同意 1 人，人数未过半数，未通过。".into(), AreaCheck::Implied)
    );
}

#[test]
fn an_outcome_that_the_ranges_rule_out_is_refused() {
    let poll = Poll::of(&[(9050, IN_FAVOUR), (9000, IN_FAVOUR), (8000, AGAINST)]);
    let forgeries: [fn(&mut PublicItem); 5] = [
        |item| {
            let PublicItem::Matter(matter) = item else { return };
            matter.readings.by_rule.approval.carried = false;
            matter.readings.by_rule.verdict = MatterVerdict::NoDecision;
        },
        |item| {
            let PublicItem::Matter(matter) = item else { return };
            matter.readings.otherwise.verdict = MatterVerdict::TooFewTookPart;
        },
        |item| {
            let PublicItem::Choice(choice) = item else { return };
            choice.readings.by_rule.winner = Some(1);
        },
        |item| {
            let PublicItem::Committee(election) = item else { return };
            election.readings.by_rule.elected = vec![0, 2];
        },
        |item| {
            let PublicItem::Committee(election) = item else { return };
            election.readings.by_rule.elected = vec![0];
            election.readings.by_rule.alternates = vec![1];
            election.readings.by_rule.verdict = CommitteeVerdict::SeatsEmpty;
        },
    ];

    assert_eq!(poll.check(&poll.publish()), Ok(vec![AreaCheck::Implied; 3]));
    for (forge, item) in forgeries.into_iter().zip([1, 1, 2, 0, 0]) {
        let mut public = poll.publish();
        public.items.iter_mut().for_each(forge);
        assert_eq!(poll.check(&public), Err(CertificateFault::Impossible { item }));
    }
}

#[test]
fn huge_numbers_in_a_stated_tie_are_refused() {
    let poll = Poll::of(&[(9050, IN_FAVOUR), (9000, IN_FAVOUR), (8000, AGAINST)]);
    let mut stated = poll.publish();
    let PublicItem::Committee(election) = &mut stated.items[0] else { unreachable!() };
    let tie = Tie { candidates: vec![0, 1], seats: usize::MAX, alternates: 0 };
    election.readings.by_rule.ties = vec![tie; 2];

    let adopted = poll.publish().adopt_outcomes(&stated, &agenda(), &poll.rules(), &[]);
    assert_eq!(adopted, Err(CertificateFault::Impossible { item: 0 }));
}
