//! `tests/vectors/disclosure-v1.json` holds the browser's verifier to the same answers and words.
//! `YEPIAO_VECTORS=write cargo test --test election disclosure::` regenerates it.

use serde_json::{Value, json};
use yepiao::election::rules::Ranking;
use yepiao_election::disclosure::{
    Addendum, Doubt, Facts, Incident, IncidentKind, Period, ShortPeriod, Stands,
};
use yepiao_election::ruling::{Remedy, Ruling};

use super::poll::{AGAINST, FAVOUR, Kind, Poll, Vote, weight};
use crate::disclosure_samples::{order, ruling, short_notice};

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
        "addenda": facts.addenda,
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

fn list_incident_cases() -> Vec<Value> {
    let kinds = [
        IncidentKind::StaffInvited,
        IncidentKind::StaffReset,
        IncidentKind::OwnersChanged,
        IncidentKind::WeightsKept,
        IncidentKind::BoxesUnchecked,
        IncidentKind::BoxesDelayed,
        IncidentKind::BoxSealedLate,
        IncidentKind::BoxRaised,
        IncidentKind::BoxLowered,
        IncidentKind::BoxRetimed,
        IncidentKind::SealBroken,
        IncidentKind::RejectionReversed,
        IncidentKind::DoubleSettled,
        IncidentKind::EnvelopeUnsigned,
        IncidentKind::EnvelopeNotTheVoter,
        IncidentKind::EnvelopeTorn,
        IncidentKind::EnvelopeSpoiled,
        IncidentKind::EnvelopeFaulty,
        IncidentKind::EnvelopeLate,
        IncidentKind::EnvelopeSuperseded,
        IncidentKind::EnvelopeDuplicate,
        IncidentKind::Unlisted,
        IncidentKind::OpenedLate,
        IncidentKind::StaffAdded,
        IncidentKind::ServiceTrustee,
    ];
    let incidents = kinds.map(|kind| Incident {
        kind,
        count: 130,
        names: vec!["甲".into(), "乙".into()],
        ballot_box: Some("北\n门".into()),
        reason: (kind == IncidentKind::BoxLowered).then(|| "数错了".into()),
    });
    let all = Facts { incidents: incidents.to_vec(), ..Facts::default() };

    let staff = Incident::named(IncidentKind::StaffAdded, vec!["丙".into(); 21]);
    let routine = Facts { incidents: Vec::from_iter(staff), ..Facts::default() };

    let poll = Poll::new(Kind::Matter, &[(12, FAVOUR, None)]);
    let mut cases =
        vec![to_case("incidents", &poll, &all, &[]), to_case("routine", &poll, &routine, &[])];
    for incident in incidents {
        let name = format!("{:?}", incident.kind);
        let mut facts =
            Facts { incidents: vec![Incident { count: 1, ..incident }], ..Facts::default() };
        facts.add(Doubt::Unreturned, weight(1));
        cases.extend(weigh_in_clear_and_close_polls(&name, &facts));
    }
    for doubt in [Doubt::Doubled, Doubt::Unrecorded] {
        let mut facts = Facts::default();
        facts.add(doubt, poll.decision().participation.took_part);
        cases.push(to_case(&format!("{doubt:?}"), &poll, &facts, &[]));
    }

    let mut signed = all;
    signed.addenda = vec![
        Addendum::SignedBallots,
        accepted_box(),
        Addendum::BoxesUnsafe { unreturned: weight(1) },
        Addendum::TicksUnmatched { count: 9 },
    ];
    for doubt in [Doubt::Replaced, Doubt::Rejected, Doubt::Doubled] {
        signed.add(doubt, weight(1));
    }
    let case = to_case("signed ballots", &poll, &signed, &[]);
    assert!(!case.to_string().contains("信封"), "{case}");
    cases.push(case);
    cases
}

fn weigh_in_clear_and_close_polls(name: &str, facts: &Facts) -> [Value; 2] {
    [11, 6].map(|favour| {
        let groups =
            [(favour, FAVOUR, None), (11 - favour, AGAINST, None), (1, Vote::Absent, None)];
        to_case(
            &format!("{name}, {favour} in favour"),
            &Poll::new(Kind::Matter, &groups),
            facts,
            &[],
        )
    })
}

fn accepted_box() -> Addendum {
    Addendum::BoxAccepted {
        ballot_box: "北\n门".into(),
        names: vec!["甲".into(), "乙".into()],
        count: 190,
        minutes: 3,
        time: "17:03".into(),
    }
}

fn list_addendum_cases() -> Vec<Value> {
    let addenda = [
        Addendum::LinkedAccounts { names: vec!["甲".into()], count: 0, weight: weight(0) },
        Addendum::LinkedAccounts { names: vec!["甲".into(); 3], count: 2, weight: weight(1) },
        Addendum::ReplacementCounted { count: 1, weight: weight(1) },
        Addendum::OriginalCounted { count: 1, weight: weight(1) },
        accepted_box(),
        Addendum::BoxesExcluded { uncounted: weight(1), counted: weight(1) },
        Addendum::RejectedAlone { count: 1 },
        Addendum::ObjectionsUpheld { count: 2, weight: weight(0) },
        Addendum::ObjectionsUpheld { count: 2, weight: weight(1) },
        Addendum::BoxesUnsafe { unreturned: weight(1) },
        Addendum::NoticeUnproven { reason: "忘了拍照".into() },
        Addendum::EntriesLost { count: 1, votes: 1, changes: 0 },
        Addendum::Unknown,
        Addendum::OwnersOmitted { omitted: weight(1), upheld: weight(0) },
        Addendum::OwnersOmitted { omitted: weight(1), upheld: weight(1) },
        Addendum::OwnersOmitted { omitted: weight(7), upheld: weight(1) },
        Addendum::SheetMisdated { sheet: yepiao::crypto::hash::Digest::of(b"sheet") },
        Addendum::EntriesLost { count: 3, votes: 0, changes: 0 },
        Addendum::EntriesLost { count: 5, votes: 5, changes: 4 },
        Addendum::TicksUnmatched { count: 9 },
    ];

    let mut cases = Vec::new();
    for (position, addendum) in addenda.into_iter().enumerate() {
        let mut facts = Facts::default();
        if let Addendum::LinkedAccounts { names, .. } = &addendum {
            facts.incidents.extend(Incident::named(IncidentKind::StaffInvited, names.clone()));
        }
        if let Addendum::BoxesExcluded { uncounted, .. } = &addendum {
            facts.incidents.extend(Incident::counted(IncidentKind::BoxSealedLate, 2));
            facts.add(Doubt::Rejected, *uncounted);
        }
        facts.addenda.push(addendum);
        cases.extend(weigh_in_clear_and_close_polls(&format!("addendum {position}"), &facts));
    }

    let election = Poll::new(Kind::Committee, &[(12, Vote::Marks(0b001), None)]);
    for candidate in [0, 1] {
        let namesake = Addendum::StaffNamesake { name: "甲".into(), item: 0, candidate };
        let facts = Facts { addenda: vec![namesake], ..Facts::default() };
        cases.push(to_case(&format!("namesake {candidate}"), &election, &facts, &[]));
    }
    cases
}

#[test]
fn any_number_of_late_boxes_fits_into_the_log_without_hiding_other_addenda() {
    let mut facts = Facts { addenda: vec![accepted_box(); 320], ..Facts::default() };
    facts.addenda.push(Addendum::RejectedAlone { count: 1 });
    assert!(facts.to_reasons().is_err());

    facts.fit_addenda_into_log();
    assert_eq!(facts.addenda.last(), Some(&Addendum::RejectedAlone { count: 1 }));
    assert_eq!(facts.addenda.len() + usize::try_from(facts.incidents[0].count).unwrap(), 321);
    facts.to_reasons().unwrap();
}

#[test]
fn any_number_of_corrections_fits_into_the_log_without_hiding_other_incidents() {
    let correction = Incident {
        ballot_box: Some("北门".into()),
        reason: Some("错".repeat(100)),
        ..Incident::new(IncidentKind::BoxRaised)
    };
    let mut incidents = vec![correction; 500];
    incidents.push(Incident::new(IncidentKind::SealBroken));

    let incidents = Incident::fit_into_log(incidents);
    let (unlisted, listed) = incidents.split_last().unwrap();
    assert_eq!(listed[0].kind, IncidentKind::SealBroken);
    assert_eq!(listed.len() + usize::try_from(unlisted.count).unwrap(), 501);
    Facts { incidents, ..Facts::default() }.to_reasons().unwrap();
}

#[test]
fn disclosures_match_the_vectors() {
    let mut cases = list_wording_cases();
    cases.extend(list_incident_cases());
    cases.extend(list_addendum_cases());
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
