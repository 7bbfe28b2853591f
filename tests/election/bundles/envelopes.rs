//! Checks the valid and forged envelope notes in `tests/vectors/envelopes-v1.json`.

use serde_json::Value;
use yepiao::crypto::hash::Digest;
use yepiao::election::jcs::to_jcs;
use yepiao::election::log::leaf::Entry;
use yepiao::election::record::files;

use crate::bundles::scenario::{Scenario, Until, join_lines};
use crate::bundles::world::{END, Setup, World};

#[test]
fn envelope_notes_must_follow_the_rules_and_be_logged() {
    let vectors: Value =
        serde_json::from_str(include_str!("../../vectors/envelopes-v1.json")).unwrap();
    assert_eq!(vectors["end"], END);
    let world = World::with(Setup {
        rules: vec![("[proxy_cap]\nvalue = 3", "[proxy_cap]\nvalue = 1")],
        ..Setup::default()
    });

    for case in vectors["cases"].as_array().unwrap() {
        let notes: Vec<Vec<u8>> =
            case["notes"].as_array().unwrap().iter().map(|note| to_jcs(note).unwrap()).collect();
        // The scenario's paper ballot is leaf 9. A second note needs its own, which becomes leaf
        // 11.
        let mut entries: Vec<Entry> =
            notes.iter().map(|note| Entry::Notice { sha256: Digest::of(note) }).collect();
        if notes.len() == 2 {
            entries.insert(1, Entry::Paper { credential: world.credential(7) });
        }

        let mut scenario = Scenario::honest(&world).until(Until::Closed);
        scenario.entries.splice(10..10, entries.into_iter().map(|entry| (END - 100_000, entry)));
        scenario.lines = scenario.annex();
        let mut bundle = scenario.build();
        bundle.files.insert(files::ENVELOPES.into(), join_lines(&notes));

        let report = bundle.audit().report;
        let findings = report
            .checks
            .iter()
            .flat_map(|check| &check.findings)
            .filter(|finding| finding.file == files::ENVELOPES);
        assert_eq!(
            findings.map(|finding| finding.fault.to_string()).collect::<Value>(),
            case["faults"],
            "{case}"
        );
        assert!(notes.len() == 2 || report.is_valid() == case["faults"][0].is_null(), "{case}");
    }
}
