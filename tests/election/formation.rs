//! Tests both schemas of a rule set against the vectors that the browser's verifier reads too.

use serde::Deserialize;
use yepiao::election::outcome::{CommitteeVerdict, CommitteeVotes, Turnout};
use yepiao::election::package::{CommitteeItem, CommitteeVote, Scope};
use yepiao::election::rules::RuleSet;
use yepiao::election::weight::Weight;

const NATIONAL_SEATS: &str = "{ min = 5, max = 11, small_households = 0, small_seats = 0 }";

#[derive(Deserialize)]
struct Vectors {
    elections: Vec<Election>,
    refused: Vec<Refused>,
}

#[derive(Deserialize)]
struct Election {
    name: String,
    rules: Edits,
    scope: Scope,
    seats: u16,
    least: usize,
}

#[derive(Deserialize)]
struct Refused {
    name: String,
    rules: Edits,
    fault: String,
}

#[derive(Deserialize)]
struct Edits {
    schema: u32,
    seats: String,
    formation: Option<FormationTable>,
}

#[derive(Deserialize)]
struct FormationTable {
    value: String,
    basis: String,
    source: String,
}

impl Edits {
    fn apply(&self) -> Vec<u8> {
        let mut text = include_str!("../vectors/rules-2026.toml")
            .replace("schema = 1", &format!("schema = {}", self.schema))
            .replace(NATIONAL_SEATS, &self.seats);
        if let Some(FormationTable { value, basis, source }) = &self.formation {
            text.push_str(&format!(
                "[formation]\nvalue = \"{value}\"\nbasis = \"{basis}\"\nsource = \"{source}\"\n"
            ));
        }
        text.into_bytes()
    }
}

fn read_vectors() -> Vectors {
    serde_json::from_str(include_str!("../vectors/formation-v1.json")).unwrap()
}

/// Decides an election in which everybody votes for the first `winners` candidates.
fn decide(case: &Election, winners: usize) -> CommitteeVerdict {
    let set = RuleSet::parse(&case.rules.apply()).unwrap();
    let item = CommitteeItem {
        title: "选举委员".into(),
        text: String::new(),
        scope: case.scope,
        seats: case.seats,
        alternates: 0,
        vote: CommitteeVote::UpToSeats,
        candidates: Vec::new(),
    };

    let all = Weight { people: 10, area: 80_000 };
    let nobody = Weight { people: 0, area: 0 };
    let turnout = Turnout { total: all, valid: all, blank: nobody, invalid: nobody };
    let favour = (0..25).map(|candidate| if candidate < winners { all } else { nobody }).collect();

    let committee = item.committee(set.rules(), set.formation());
    committee.decide(&CommitteeVotes { turnout, favour }).unwrap().by_rule.verdict
}

#[test]
fn a_committee_needs_exactly_the_expected_number_of_winners() {
    for case in read_vectors().elections {
        let is_full = case.least == usize::from(case.seats);
        let formed =
            if is_full { CommitteeVerdict::Complete } else { CommitteeVerdict::SeatsEmpty };

        assert_eq!(decide(&case, case.least), formed, "{}", case.name);
        assert_eq!(decide(&case, case.least - 1), CommitteeVerdict::TooFewElected, "{}", case.name);
    }
}

#[test]
fn invalid_rule_sets_are_rejected_with_the_expected_error() {
    for case in read_vectors().refused {
        let faults = RuleSet::parse(&case.rules.apply()).unwrap_err();

        assert_eq!(faults.len(), 1, "{}: {faults:?}", case.name);
        assert!(faults[0].to_string().contains(&case.fault), "{}: {faults:?}", case.name);
    }
}
