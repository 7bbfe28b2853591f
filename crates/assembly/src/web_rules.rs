//! Checks the rules that the web app repeats against `tests/vectors/web-rules-v1.json`.
//! `src/web/test/web-rules.test.ts` checks the web app against the same file.

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use yepiao_election::outcome::{Majority, Subject, least_participation};
use yepiao_election::weight::Weight;

use crate::board::Content;
use crate::convener::Convener;
use crate::fund;
use crate::nomination::{ADULT_AGE, Birth};
use crate::relay::Enterer;
use crate::spelling::address::names_several_flats;
use crate::spelling::phone::callable;

/// Reads one section of the vectors.
pub(crate) fn read_cases(section: &str) -> Vec<Value> {
    let text = include_str!("../../../tests/vectors/web-rules-v1.json");
    let cases: Vec<Value> = read_field(&serde_json::from_str::<Value>(text).unwrap(), section);

    assert!(!cases.is_empty(), "{section}");
    cases
}

pub(crate) fn read_field<T: DeserializeOwned>(case: &Value, name: &str) -> T {
    serde_json::from_str(&case[name].to_string()).unwrap()
}

#[test]
fn majorities_and_shared_costs_match_the_web_app() {
    for case in read_cases("subjects") {
        let subject: Subject = read_field(&case, "subject");

        assert_eq!(json!(subject.majority()), case["majority"], "{case}");
        assert_eq!(json!(fund::is_shared(subject)), case["is_shared"], "{case}");
    }
}

#[test]
fn thresholds_match_the_web_app() {
    let weight = |count: u64| Weight { people: count, area: count };

    for case in read_cases("thresholds") {
        let whole = weight(read_field(&case, "whole"));
        assert_eq!(least_participation(whole), weight(read_field(&case, "quorum")), "{case}");

        for (majority, name) in [(Majority::Ordinary, "ordinary"), (Majority::Special, "special")] {
            let least: u64 = read_field(&case, name);
            assert!(majority.approval(weight(least), whole).carried, "{case}");
            assert!(!majority.approval(weight(least - 1), whole).carried, "{case}");
        }
    }
}

#[test]
fn age_bands_match_the_web_app() {
    for case in read_cases("ages") {
        let birth: Birth = read_field(&case, "birth");
        let today: String = read_field(&case, "today");

        assert_eq!(case["band"], birth.band(today.parse().unwrap()), "{case}");
    }
}

#[test]
fn coming_of_age_matches_the_web_app() {
    for case in read_cases("adults") {
        let birth: Birth = read_field(&case, "birth");
        let today: String = read_field(&case, "today");

        assert_eq!(case["is_under_age"], birth.age(today.parse().unwrap()) < ADULT_AGE, "{case}");
    }
}

#[test]
fn callable_numbers_match_the_web_app() {
    for case in read_cases("phones") {
        let typed: String = read_field(&case, "typed");

        assert_eq!(case["is_callable"], callable(&typed).is_some(), "{case}");
    }
}

#[test]
fn addresses_of_several_flats_match_the_web_app() {
    for case in read_cases("flats") {
        let typed: String = read_field(&case, "typed");

        assert_eq!(case["is_several"], names_several_flats(&typed), "{case}");
    }
}

#[test]
fn notice_signatures_match_the_web_app() {
    for case in read_cases("signatures") {
        let signer: Convener = read_field(&case, "signer");
        let community: String = read_field(&case, "community");
        let remark = Enterer::remark(read_field(&case, "relayed_by"));

        assert_eq!(case["signature"], format!("{}{remark}", signer.signature(&community)));
    }
}

#[test]
fn printed_board_entries_match_the_web_app() {
    for case in read_cases("entries") {
        let content: Content = read_field(&case, "content");
        let mut parts = content.to_notice(Vec::new()).parts;
        parts.retain(|part| !part.text.is_empty());

        assert_eq!(json!(parts), case["parts"]);
    }
}
