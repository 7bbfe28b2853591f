//! Records whose log states the facts of a disclosure.

use std::io::Cursor;

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::log::leaf::{Entry, State};
use yepiao::election::record::{Record, RecordComparison, Supplement, compare, files};
use yepiao::election::weight::Weight;
use yepiao_election::disclosure::{Addendum, Doubt, Facts, Incident, IncidentKind, Level};

use crate::bundles::entries::{insert, page, state, with_facts, with_reasons};
use crate::bundles::scenario::{Bundle, Scenario, checkpoint};
use crate::bundles::workspace::{Workspace, compare_with_vector, strip_whitespace};
use crate::bundles::world::{AREAS, END, Setup, World, key};
use crate::disclosure_samples::short_notice;

fn void(ballot: u64) -> Entry {
    Entry::Void { voided: ballot, reason: "冒用".into(), authority: "组长".into() }
}

#[test]
fn only_a_record_that_states_its_facts_is_called_clean() {
    let world = World::new();
    let stated = with_facts(&world, &Facts::default()).build().audit().disclosure(&[]).unwrap();
    assert!(stated.is_clean() && stated.lines.len() == 1, "{stated:?}");

    let older = Scenario::honest(&world).build().audit().disclosure(&[]).unwrap();
    assert!(!older.is_clean() && older.lines[0].en.contains("does not state"), "{older:?}");
}

#[test]
fn a_shortened_period_is_shown_to_people_and_to_scripts() {
    let world = World::new();
    let mut facts = Facts { periods: vec![short_notice()], ..Facts::default() };
    facts.add(Doubt::Unreturned, Weight { people: 1, area: AREAS[7] });
    facts.addenda.push(Addendum::ObjectionsUpheld { count: 1, weight: Weight::ZERO });
    let zip = with_facts(&world, &facts).build().zip();
    let workspace = Workspace::with(&[("record.zip", &zip)]);

    let sentence = "会议公告期不足：应满 15 天，实际历时 12 秒。理由：“街道同意”";
    let (_, text, _) = workspace.verify(&["record.zip", "--lang", "zh"]);
    assert!(strip_whitespace(&text).contains(&strip_whitespace(sentence)), "{text}");

    let (_, report, _) = workspace.verify(&["record.zip", "--json"]);
    let report: Value = serde_json::from_str(&report).unwrap();
    assert_eq!(report["warnings"][0]["zh"], sentence);
    assert_eq!(report["disclosure"]["facts"], json!(facts));
    assert_eq!(report["disclosure"]["addenda"], json!(facts.addenda));
    compare_with_vector("record-disclosed", &zip);
}

#[test]
fn voided_ballots_are_disclosed_even_if_the_service_states_none() {
    let world = World::new();
    let mut scenario = with_facts(&world, &Facts::default());
    insert(&mut scenario, END - 10, void(5));
    scenario.counted = [0, 1].map(|_| vec![0, 1, 2, 3, 6]);
    let bundle = scenario.build();

    // Another voter's ballot was voided too, but that voter cast a new one.
    let doubts = bundle.audit().disclosure(&[]).unwrap().facts.doubts;
    assert_eq!(doubts, [(Doubt::Voided, Weight { people: 1, area: AREAS[4] })].into());

    let workspace = Workspace::with(&[("record.zip", &bundle.zip())]);
    let (code, text, _) = workspace.verify(&["record.zip", "--lang", "zh"]);
    assert_eq!(code, Some(0));
    assert!(text.contains("结论：档案检查通过，但结果有疑问"), "{text}");
}

#[test]
fn voiding_a_second_ballot_so_that_the_first_counts_is_disclosed() {
    let rules = vec![("[revote]\nvalue = \"no\"", "[revote]\nvalue = \"once\"")];
    let world = World::with(Setup { rules, ..Setup::default() });
    let mut scenario = with_facts(&world, &Facts::default());
    scenario.entries.retain(|(_, entry)| !matches!(entry, Entry::Void { .. }));
    insert(&mut scenario, END - 10, void(7));
    scenario.counted = [0, 1].map(|_| vec![0, 1, 2, 3, 4, 5]);

    let doubts = scenario.build().audit().disclosure(&[]).unwrap().facts.doubts;
    assert_eq!(doubts, [(Doubt::Reverted, Weight { people: 1, area: AREAS[5] })].into());
}

#[test]
fn malformed_facts_are_refused() {
    let world = World::new();
    let reason = Facts::default().to_reasons().unwrap()[0].replace("miscount", "other");
    assert_eq!(with_reasons(&world, vec![reason]).build().failed_checks(), ["log"]);
}

#[test]
fn an_unknown_addendum_gives_a_warning_and_a_malformed_one_is_refused() {
    let world = World::new();
    let build = |json: &str| {
        let mut reasons = Facts::default().to_reasons().unwrap();
        reasons.push(format!("yepiao/addenda/v1 {json}"));
        with_reasons(&world, reasons).build()
    };

    let disclosure = build(r#"[{"flats":3,"kind":"newer"}]"#).audit().disclosure(&[]).unwrap();
    assert_eq!(disclosure.facts.addenda, [Addendum::Unknown]);
    assert_eq!(disclosure.level(), Level::Warning);

    let malformed = [
        r#"[{"count":1,"flats":3,"kind":"rejected_alone"}]"#,
        r#"[{"kind":"rejected_alone"}]"#,
        r#"[{"kind":99}]"#,
    ];
    for json in malformed {
        assert_eq!(build(json).failed_checks(), ["log"], "{json}");
    }
}

#[test]
fn later_entries_can_add_doubts_or_supersede_a_record_but_clear_nothing() {
    let world = World::new();
    let mut signed = Facts { periods: vec![short_notice()], ..Facts::default() };
    signed.add(Doubt::Challenged, Weight { people: 1, area: AREAS[0] });
    signed.addenda.push(Addendum::RejectedAlone { count: 1 });
    let scenario = with_facts(&world, &signed);
    let size = u64::try_from(scenario.entries.len()).unwrap();
    let zip = scenario.build().zip();
    let saved = checkpoint(&world, &scenario.history().leaf_hashes);

    let verify = |later: Facts| {
        let entries = page(&[state(size, State::Published, Some(&later.to_reasons().unwrap()[0]))]);
        let workspace =
            Workspace::with(&[("record.zip", &zip), ("saved", &saved), ("later", &entries)]);
        let (code, report, _) = workspace.verify(&[
            "record.zip",
            "--checkpoint",
            "saved",
            "--later",
            "later",
            "--json",
        ]);
        (code, serde_json::from_str::<Value>(&report).unwrap())
    };

    let (code, report) = verify(Facts { miscount: true, ..Facts::default() });
    assert_eq!(code, Some(0));
    assert_eq!(report["disclosure"]["addenda"], json!(signed.addenda));
    assert_eq!(report["disclosure"]["facts"], json!(Facts { miscount: true, ..signed }));

    let (code, report) = verify(Facts { corrections: 1, ..Facts::default() });
    assert_eq!(code, Some(1));
    assert_eq!(report["warnings"][0]["zh"], "这个结果后来被更正或撤销过，请重新下载选举档案。");
}

const ONE: Weight = Weight { people: 1, area: AREAS[0] };

fn attach(bundle: &mut Bundle, facts: &Facts, size: u64) {
    let certificate = Digest::of(&bundle.files[files::CERTIFICATE]);
    let supplement = Supplement { facts: facts.clone(), size };
    let [_, readme] = supplement.attach(Default::default(), certificate, &key(3)).unwrap();
    bundle.files.insert(files::README_EN.into(), readme.into_bytes());
}

fn with_doubts(doubts: &[Doubt]) -> Facts {
    Facts { doubts: doubts.iter().map(|doubt| (*doubt, ONE)).collect(), ..Facts::default() }
}

#[test]
fn a_supplement_clears_only_what_can_change_after_the_count() {
    let world = World::new();
    let many = Weight { people: 5, area: 5 * AREAS[0] };
    let list_addenda = |omitted| {
        vec![
            Addendum::ReplacementCounted { count: 1, weight: ONE },
            Addendum::OwnersOmitted { omitted, upheld: ONE },
            Addendum::ObjectionsUpheld { count: 1, weight: many },
        ]
    };
    let doubts = [Doubt::Challenged, Doubt::Excluded, Doubt::Rejected, Doubt::Doubled];
    let at_count = Facts { addenda: list_addenda(many), ..with_doubts(&doubts) };

    let mut misleading = Facts::default();
    misleading.incidents.extend(Incident::counted(IncidentKind::EnvelopeLate, 9));
    misleading.addenda.push(Addendum::BoxesUnsafe { unreturned: Weight::ZERO });
    let mut bundle = with_facts(&world, &at_count).build();
    attach(&mut bundle, &misleading, 100);

    let lasting = Facts { addenda: list_addenda(ONE), ..at_count };
    assert_eq!(bundle.audit().disclosure(&[]).unwrap().facts, lasting);
    compare_with_vector("record-supplemented", &bundle.zip());
}

#[test]
fn a_supplement_can_move_voters_to_a_more_serious_doubt() {
    let world = World::new();
    let mut at_count = with_doubts(&[Doubt::Rejected, Doubt::Doubled]);
    at_count.addenda.push(Addendum::OwnersOmitted { omitted: ONE, upheld: Weight::ZERO });
    at_count.addenda.push(Addendum::ObjectionsUpheld { count: 1, weight: ONE });
    let mut bundle = with_facts(&world, &at_count).build();

    let later = with_doubts(&[Doubt::Excluded, Doubt::Challenged]);
    attach(&mut bundle, &later, 100);
    assert_eq!(bundle.audit().disclosure(&[]).unwrap().facts, later);
}

#[test]
fn an_older_copy_shows_that_a_supplement_was_removed_or_weakened() {
    let world = World::new();
    let mut bundle = with_facts(&world, &Facts::default()).build();
    let hashes = bundle.audit().leaf_hashes;
    let original = Record::open(Cursor::new(bundle.zip())).unwrap();
    let mut supplement = |miscount, size| {
        attach(&mut bundle, &Facts { miscount, ..Facts::default() }, size);
        Record::open(Cursor::new(bundle.zip())).unwrap()
    };

    let older = supplement(true, 100);
    for (first, second) in [(&original, &older), (&older, &supplement(true, 101))] {
        let compared = compare(first, second, &hashes).unwrap();
        assert!(matches!(compared, RecordComparison::Continues { .. }), "{compared:?}");
    }
    for newer in [original, supplement(true, 99), supplement(false, 101)] {
        assert_eq!(compare(&older, &newer, &hashes).unwrap(), RecordComparison::Withdrawn);
    }
}

#[test]
fn only_facts_that_can_arise_after_the_count_revise_a_record_without_any() {
    let mut facts = with_doubts(&[Doubt::Voided, Doubt::Rejected, Doubt::Unrecorded]);
    facts.periods.push(short_notice());
    facts.addenda.push(Addendum::NoticeUnproven { reason: "忘了拍照".into() });
    assert!(!facts.may_postdate_count());

    facts.addenda.push(Addendum::EntriesLost { count: 1, votes: 1, changes: 0 });
    assert!(facts.may_postdate_count());
    assert!(with_doubts(&[Doubt::Excluded]).may_postdate_count());
}
