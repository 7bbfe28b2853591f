//! Checks that valid reference archives produce the expected results and tampered ones are
//! rejected.
//!
//! `tests/vectors/archives.tar.zst` contains Belenios archives and forgeries of them. Its
//! `manifest.tsv` lists each one's name, verdict and description. If the verdict is neither
//! `accept` nor `reject`, [`expected_verdict`] gives our expected result. The relevant checks document the
//! reasons.

use crate::pack;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use yepiao::election::audit::{Check, Report, Stage, Status, Totals, audit};

const BUNDLE: &[u8] = include_bytes!("../vectors/archives.tar.zst");

/// Maps each tampered archive to the checks that must fail, in report order.
const EXPECTED_FAILURES: &str = include_str!("../vectors/archives-culprits.tsv");

static FILES: LazyLock<BTreeMap<String, Vec<u8>>> = LazyLock::new(|| pack::files(BUNDLE));

fn run(bytes: &[u8]) -> Report {
    audit(bytes, &mut |_| {})
}

/// Our expected result for archives whose verdict the manifest leaves open.
fn expected_verdict(name: &str) -> Result<(), Check> {
    match name {
        // With zero randomness, anyone can read the vote.
        "p_identity_r0_open" | "p_identity_r0_closed" => Err(Check::Ballots),
        // Each trustee may submit only one partial decryption.
        "d_dup_owner" => Err(Check::Shares),
        // The format allows a default weight and any order.
        "w_missing_one" | "w_unsorted" => Ok(()),
        // These are internally consistent. Only the roll, an older copy or the strong proof reveals
        // them.
        "w_wrong_weight_retally" | "t_ballot_dropped_retally" | "x_weakfs_forged" => Ok(()),
        other => panic!("no decision about {other}"),
    }
}

#[test]
fn tampered_archives_are_refused_and_honest_ones_accepted() {
    let manifest = String::from_utf8(FILES["manifest.tsv"].clone()).unwrap();
    // Pin the failing checks, so that a broken check is not masked by another that catches the same
    // fault.
    let expected_failures: BTreeMap<&str, &str> =
        EXPECTED_FAILURES.lines().filter_map(|line| line.split_once('\t')).collect();

    let mut mismatches = Vec::new();
    let mut checked = 0;
    for line in manifest.lines() {
        let mut columns = line.split('\t');
        let name = columns.next().unwrap();
        let verdict = columns.next().unwrap();
        let report = run(&FILES[&format!("tampered/{name}.bel")]);

        let failed: Vec<Check> = report
            .checks
            .iter()
            .filter(|ran| ran.status == Status::Failed)
            .map(|ran| ran.check)
            .collect();
        let expected = match verdict {
            "accept" => report.is_valid(),
            "reject" => !failed.is_empty() && !report.is_valid(),
            _ => match expected_verdict(name) {
                Ok(()) => report.is_valid(),
                Err(check) => failed.contains(&check),
            },
        };

        checked += 1;
        let codes = failed.iter().map(|check| check.code()).collect::<Vec<_>>().join(" ");
        println!("{name}\t{codes}");
        if !expected || expected_failures.get(name) != Some(&codes.as_str()) {
            mismatches.push(format!("{line}: {codes}, expected {:?}", expected_failures.get(name)));
        }
    }

    assert_eq!(checked, 111);
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn valid_archives_produce_the_expected_results() {
    let mini = vec![vec![9873, 0], vec![12050, 0, 9873]];
    let stated = |name: &str| {
        let json: serde_json::Value = serde_json::from_slice(&FILES[name]).unwrap();
        let rows = json["result"].as_array().unwrap().iter();
        rows.map(|row| row.as_array().unwrap().iter().map(|n| n.as_u64().unwrap()).collect())
            .collect()
    };

    for (name, expected) in [
        ("valid/mini.bel", mini),
        ("valid/people.bel", stated("valid/result.count")),
        ("valid/area.bel", stated("valid/result.area")),
    ] {
        let report = run(&FILES[name]);
        let statuses: Vec<_> =
            report.checks.iter().map(|ran| (ran.check, ran.status, &ran.findings)).collect();
        assert!(
            report.checks.iter().all(|ran| ran.status == Status::Passed),
            "{name}: {statuses:#?}"
        );
        assert_eq!(report.stage, Stage::Result);
        assert_eq!(report.totals, Some(Totals::Published(expected)), "{name}");
    }
}
