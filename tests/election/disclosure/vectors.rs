//! `tests/vectors/disclosure-v1.json` holds the browser's verifier to the same answers and words.
//! `YEPIAO_VECTORS=write cargo test --test election disclosure::` regenerates it.

use serde_json::{Value, json};
use yepiao::election::disclosure::{Doubt, Facts, Period, ShortPeriod, Stands};
use yepiao::election::rules::Ranking;
use yepiao::election::ruling::{Remedy, Ruling};

use super::poll::{Kind, Poll};
use super::{FAVOUR, order, ruling, short_notice};

fn to_case(name: &str, poll: &Poll, facts: &Facts, rulings: &[Ruling]) -> Value {
    let decision = poll.decision();
    let struck: Vec<[usize; 2]> = poll.struck.iter().map(|candidate| [0, *candidate]).collect();
    let ranking = match poll.committee.ranking {
        Ranking::PeopleThenArea => "people_then_area",
        Ranking::AreaThenPeople => "area_then_people",
        Ranking::SumOfRatios => "sum_of_ratios",
    };

    json!({
        "name": name,
        "items": decision.items,
        "participation": decision.participation,
        "ranking": ranking,
        "struck": struck,
        "facts": facts,
        "rulings": rulings,
        "expected": poll.disclose_with(facts.clone(), rulings),
    })
}

fn list_wording_cases() -> Vec<Value> {
    let poll = Poll::new(Kind::Matter, &[(11, FAVOUR, None), (1, FAVOUR, Some(Doubt::Replaced))]);
    let lengths = [
        (Period::Roll, 0),
        (Period::Candidates, 60_000),
        (Period::Notice, 7_300_000),
        (Period::VoteWindow, 86_400_000),
        (Period::ResultComment, 200_000_000),
    ];
    let periods = lengths.map(|(period, actual_ms)| ShortPeriod {
        period,
        actual_ms,
        working_days: period == Period::Roll,
        ..short_notice()
    });
    let stands = Stands {
        by: vec!["甲".into(), "乙".into()], reason: "只差一票，\n不影响".into()
    };
    let remedies = [
        Remedy::Recount { sheet: String::new() },
        order(),
        Remedy::Revoke { ruling: 1 },
        Remedy::Annul { items: vec![0] },
    ];
    let rulings = remedies.map(ruling);

    let clean = Facts::default;
    vec![
        to_case("clean", &poll, &clean(), &[]),
        to_case("replaced", &poll, &poll.facts(), &[]),
        to_case("periods", &poll, &Facts { periods: periods.to_vec(), ..clean() }, &[]),
        to_case("stands", &poll, &Facts { miscount: true, stands: Some(stands), ..clean() }, &[]),
        to_case("superseded", &poll, &Facts { corrections: 1, ..clean() }, &[]),
        to_case("revoked", &poll, &Facts { corrections: 3, ..clean() }, &rulings[..3]),
        to_case("annulled", &poll, &Facts { corrections: 4, ..clean() }, &rulings),
    ]
}

#[test]
fn disclosures_match_the_vectors() {
    let mut cases = list_wording_cases();
    for seed in 0..150_u64 {
        let poll = Poll::random(seed);
        let mut facts = poll.facts();
        facts.periods.extend(seed.is_multiple_of(4).then(short_notice));
        cases.push(to_case(&format!("seed {seed}"), &poll, &facts, &[]));
    }

    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/disclosure-v1.json");
    if std::env::var("YEPIAO_VECTORS").as_deref() == Ok("write") {
        let lines: Vec<String> = cases.iter().map(Value::to_string).collect();
        std::fs::write(path, format!("{{\"cases\":[\n{}\n]}}\n", lines.join(",\n"))).unwrap();
    }

    let stored: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    assert!(stored == json!({ "cases": cases }), "disclosure-v1.json is out of date");
}
