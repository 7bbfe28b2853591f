//! Tests version 2 packages, multiple-choice items and cost shares. `tests/vectors/README.md`
//! describes the vectors.

use proptest::prelude::*;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use yepiao::election::outcome::{Choice, Language, Turnout, choice_sentences, followed_choice};
use yepiao::election::package::{Agenda, AgendaFault};
use yepiao::election::roll::{UnitAddress, shares};
use yepiao::election::rules::RuleSet;
use yepiao::election::weight::Weight;

const PACKAGES: &str = include_str!("../vectors/package-v2.json");
const CHOICES: &str = include_str!("../vectors/choice-v1.json");

fn read<T: DeserializeOwned>(value: &Value) -> T {
    serde_json::from_value(value.clone()).unwrap()
}

fn cases(file: &str, list: &str) -> Vec<Value> {
    let cases: Vec<Value> = read(&serde_json::from_str::<Value>(file).unwrap()[list]);
    assert!(!cases.is_empty());
    cases
}

fn package_bytes(case: &Value) -> &[u8] {
    case["package"].as_str().unwrap().as_bytes()
}

fn decide(case: &Value) -> Choice {
    let [total, valid, blank, invalid] =
        ["total", "valid", "blank", "invalid"].map(|field| read(&case["turnout"][field]));
    let turnout = Turnout { total, valid, blank, invalid };
    let answers = read::<Vec<Weight>>(&case["answers"]);
    Choice::decide(
        read(&case["majority"]),
        read(&case["ranking"]),
        turnout,
        &answers,
        read(&case["blank"]),
    )
    .unwrap()
}

#[test]
fn valid_packages_have_the_expected_digests_and_questions() {
    for case in cases(PACKAGES, "valid") {
        let agenda = Agenda::parse(package_bytes(&case)).unwrap();
        assert_eq!(
            (json!(agenda.digest().unwrap()), json!(agenda.questions())),
            (case["digest"].clone(), case["questions"].clone())
        );
    }
}

#[test]
fn invalid_packages_are_rejected_with_the_expected_error() {
    for case in cases(PACKAGES, "refused") {
        let fault = Agenda::parse(package_bytes(&case)).unwrap_err();
        let message = if matches!(fault, AgendaFault::Json(_)) {
            "json".to_owned()
        } else {
            fault.to_string()
        };
        assert_eq!(case["fault"], message, "{}", case["name"]);
    }
}

#[test]
fn draft_may_have_too_few_options_but_not_too_many() {
    let rules = RuleSet::parse(include_bytes!("../vectors/rules-2026.toml")).unwrap();
    for (name, is_draft) in [("one offer", true), ("ten offers", false)] {
        let case =
            cases(PACKAGES, "refused").into_iter().find(|case| case["name"] == name).unwrap();
        let mut agenda: Agenda = serde_json::from_slice(package_bytes(&case)).unwrap();
        agenda.rules = rules.digest();
        assert_eq!(agenda.check_draft(&rules).is_ok(), is_draft, "{name}");
    }
}

#[test]
fn choice_results_and_wording_match_the_vectors() {
    for case in cases(CHOICES, "choices") {
        let choice = decide(&case);
        let expected = &case["expected"];
        let name = &case["name"];
        assert_eq!(json!(choice.readings), expected["readings"], "{name}");

        let names: Vec<String> = read(&case["names"]);
        let answers: Vec<_> =
            names.iter().map(String::as_str).zip(read::<Vec<Weight>>(&case["answers"])).collect();
        let say = |language| {
            choice_sentences(
                language,
                "选聘物业公司",
                read(&case["majority"]),
                &answers,
                &choice.readings.by_rule,
            )
        };
        let sentences = say(Language::Chinese)
            .into_iter()
            .zip(say(Language::English))
            .map(|(zh, en)| json!({"zh": zh, "en": en}));
        assert_eq!(sentences.collect::<Value>(), expected["sentences"], "{name}");

        let second = followed_choice(&choice, read(&case["silent"])).unwrap();
        let second =
            second.map(|(answers, reading)| json!({"answers": answers, "reading": reading}));
        assert_eq!(json!(second), expected["second"], "{name}");
    }
}

#[test]
fn cost_shares_match_the_vectors() {
    for case in cases(include_str!("../vectors/shares-v1.json"), "shares") {
        let units = case["units"]
            .as_array()
            .unwrap()
            .iter()
            .map(|unit| (read(&unit["address"]), read(&unit["area"])));
        let units: Vec<(UnitAddress, u64)> = units.collect();
        let units: Vec<_> = units.iter().map(|(address, area)| (address, *area)).collect();
        assert_eq!(
            json!(shares(read(&case["amount"]), &units)),
            case["shares"],
            "{}",
            case["name"]
        );
    }
}

/// Units with different addresses, whose areas are often equal.
fn units() -> impl Strategy<Value = Vec<(UnitAddress, u64)>> {
    let address = |room: usize| UnitAddress {
        building: "1".into(),
        stair: String::new(),
        room: room.to_string(),
    };
    let areas =
        proptest::collection::vec(prop_oneof![1..4_u64, 1..100_000_u64, 1..=u64::MAX], 1..40);
    areas.prop_map(move |areas| {
        areas.into_iter().enumerate().map(|(room, area)| (address(room), area)).collect()
    })
}

fn split(amount: u64, units: &[(UnitAddress, u64)]) -> Vec<u64> {
    shares(amount, &units.iter().map(|(address, area)| (address, *area)).collect::<Vec<_>>())
}

proptest! {
    #[test]
    fn shares_add_up_to_the_amount(amount: u64, units in units()) {
        prop_assert_eq!(
            split(amount, &units).into_iter().map(u128::from).sum::<u128>(),
            u128::from(amount)
        );
    }

    #[test]
    fn each_share_is_within_one_fen(amount in 0..1_u64 << 53, units in units()) {
        let total: u128 = units.iter().map(|(_, area)| u128::from(*area)).sum();
        for (share, (_, area)) in split(amount, &units).into_iter().zip(&units) {
            prop_assert!(
                (u128::from(share) * total).abs_diff(u128::from(amount) * u128::from(*area)) < total
            );
        }
    }

    #[test]
    fn shares_do_not_depend_on_unit_order(
        amount: u64,
        (units, shuffled) in units().prop_flat_map(
            |units| (Just(units.clone()), Just(units).prop_shuffle())
        ),
    ) {
        let expected = split(amount, &units);
        for (share, unit) in split(amount, &shuffled).into_iter().zip(&shuffled) {
            prop_assert_eq!(share, expected[units.iter().position(|other| other == unit).unwrap()]);
        }
    }
}
