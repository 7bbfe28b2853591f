//! Valid records.

use std::io::Cursor;

use yepiao::election::certificate::DecisionItem;
use yepiao::election::log::leaf::{Entry, State};
use yepiao::election::outcome::MatterVerdict;
use yepiao::election::record::{Record, RecordComparison, RecordStage, compare, files};
use yepiao::election::weight::Weight;

use crate::bundles::scenario::{Scenario, Until};
use crate::bundles::world::{AREAS, Decryptors, END, Setup, World};

#[test]
fn an_honest_record_is_valid_at_every_stage() {
    crate::keep::pin_record_name("honest-an_honest_record_is_valid_at_every_stage");

    let world = World::new();
    for (until, stage) in [
        (Until::Closed, RecordStage::Closed),
        (Until::Signed, RecordStage::Signed),
        (Until::Decrypting, RecordStage::Decrypting),
        (Until::Counted, RecordStage::Counted),
    ] {
        let bundle = Scenario::honest(&world).until(until).build();
        let audited = bundle.audit();
        assert_eq!(crate::bundles::scenario::failed_checks(&audited), Vec::<String>::new());
        assert_eq!(audited.report.stage, stage);
        // The data that trustees decrypt is available and identical at every stage.
        let decryption = audited.decryption.unwrap();
        assert_eq!(decryption.closing.is_some(), until >= Until::Signed);
        assert_eq!(Some(&decryption.statement), audited.report.statement.as_ref());
    }
}

/// The cost of recovering totals depends on untrusted weights. It could take minutes, and the
/// report does not need them.
#[test]
fn audit_does_not_compute_unpublished_totals() {
    let world = World::new();
    let audited = Scenario::honest(&world).until(Until::Decrypting).build().audit();
    assert!(audited.report.is_valid());
    assert!(audited.report.archives.iter().all(|archive| archive.totals.is_none()));
    let counted = Scenario::honest(&world).build().audit();
    assert!(counted.report.archives.iter().all(|archive| archive.totals.is_some()));
}

#[test]
fn outcome_matches_the_votes_cast() {
    let world = World::new();
    let audited = Scenario::honest(&world).build().audit();
    let outcome = audited.decision.unwrap();
    let [DecisionItem::Matter(matter)] = outcome.items.as_slice() else {
        panic!("{:?}", outcome.items)
    };

    // Voters 0, 1, 3 and 5 voted in favour online, and voter 6 did so on paper.
    let favour = Weight { people: 5, area: AREAS[0] + AREAS[1] + AREAS[3] + AREAS[5] + AREAS[6] };
    assert_eq!(matter.options[0].both, favour);
    assert_eq!(
        matter.readings.by_rule.took_part,
        Weight { people: 7, area: AREAS[..7].iter().sum() }
    );
    assert_eq!(matter.readings.by_rule.verdict, MatterVerdict::Carried);
    assert!(
        matter
            .sentences
            .iter()
            .any(|sentence| sentence.zh.contains("通过（民法典第二百七十八条）"))
    );

    let participation = audited.report.participation.unwrap();
    assert_eq!(participation.paper, Weight { people: 1, area: AREAS[6] });
}

#[test]
fn same_poll_produces_an_identical_record() {
    let world = World::new();
    assert_eq!(
        Scenario::honest(&world).build().zip(),
        Scenario::honest(&World::new()).build().zip()
    );
    assert!(
        Scenario::honest(&world).build().zip()
            != Scenario { until: Until::Signed, ..Scenario::honest(&world) }.build().zip()
    );
}

#[test]
fn accepts_single_trustee_if_the_opening_document_allows_it() {
    let world = World::with(Setup { decryptors: Decryptors::One, ..Setup::default() });
    assert_eq!(Scenario::honest(&world).build().failed_checks(), Vec::<String>::new());
}

#[test]
fn a_cancelled_poll_has_a_record_without_a_result() {
    let world = World::new();
    let mut scenario = Scenario { until: Until::Closed, ..Scenario::honest(&world) };
    scenario.entries.pop();
    let cancelled = Entry::State { state: State::Cancelled, reason: Some("名册有误".into()) };
    scenario.entries.push((END + 3_000_000, cancelled));

    let audited = scenario.build().audit();
    assert_eq!(crate::bundles::scenario::failed_checks(&audited), Vec::<String>::new());
    assert_eq!(audited.report.stage, RecordStage::Cancelled);

    for until in [Until::Signed, Until::Counted] {
        let failed_checks = Scenario { until, ..copy_scenario(&scenario) }.build().failed_checks();
        assert!(failed_checks.contains(&"log".to_owned()), "{failed_checks:?}");
    }
}

/// The record of such a poll has the setup, the log and all encrypted ballots, but no tally.
#[test]
fn poll_cancelled_during_voting_has_a_valid_record() {
    crate::keep::pin_record_name("honest-a_poll_cancelled_while_people_vote_has_a_record");

    let world = World::new();
    let scenario = || cancelled_early(&world);
    let bundle = scenario().build();
    assert!(!bundle.files.contains_key(files::PAPER));

    let audited = bundle.audit();
    assert_eq!(crate::bundles::scenario::failed_checks(&audited), Vec::<String>::new());
    assert_eq!(audited.report.stage, RecordStage::Cancelled);
    assert_eq!(
        audited.report.cancelled.as_ref().map(|cancelled| cancelled.reason.as_str()),
        Some("名册有误")
    );
    assert!(audited.decryption.is_none(), "there is nothing to sign");
    assert_eq!(audited.report.participation.unwrap().took_part.people, 7);

    // A cancelled poll cannot have later stages.
    for until in [Until::Signed, Until::Counted] {
        let failed_checks = Scenario { until, ..scenario() }.build().failed_checks();
        assert!(failed_checks.contains(&"rebuilt".to_owned()), "{failed_checks:?}");
    }

    // The archives must not omit or add a ballot.
    let fewer = Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4]), ..scenario() };
    assert_eq!(fewer.build().failed_checks(), ["rebuilt"]);
    let more = Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4, 6, 5]), ..scenario() };
    assert_eq!(more.build().failed_checks(), ["rebuilt"]);

    // The record must not contain an encrypted tally or an unlogged tally sheet.
    let closed = Scenario { until: Until::Closed, ..Scenario::honest(&world) }.build();
    let mut summed = bundle.clone();
    summed.files.insert(files::PEOPLE.into(), closed.files[files::PEOPLE].clone());
    let failed_checks = summed.failed_checks();
    assert!(failed_checks.contains(&"rebuilt".to_owned()), "{failed_checks:?}");

    let mut sheet = bundle.clone();
    sheet.files.insert(files::PAPER.into(), closed.files[files::PAPER].clone());
    let failed_checks = sheet.failed_checks();
    assert!(failed_checks.contains(&"files".to_owned()), "{failed_checks:?}");
}

#[test]
fn a_poll_cancelled_before_the_paper_is_counted_has_a_record() {
    let world = World::new();
    let mut scenario = Scenario { until: Until::Closed, ..Scenario::honest(&world) };
    scenario.entries.truncate(scenario.entries.len() - 2);
    scenario.entries.push((
        END + 1_500,
        Entry::State { state: State::Cancelled, reason: Some("名册有误".into()) },
    ));

    let bundle = scenario.build();
    assert!(!bundle.files.contains_key(files::PAPER));
    let audited = bundle.audit();
    assert_eq!(crate::bundles::scenario::failed_checks(&audited), Vec::<String>::new());
    assert!(audited.decryption.is_none());
}

fn cancelled_early(world: &World) -> Scenario<'_> {
    let mut scenario = Scenario { until: Until::Cancelled, ..Scenario::honest(world) };
    scenario.entries.truncate(10);
    scenario.entries.push((
        END - 50_000,
        Entry::State { state: State::Cancelled, reason: Some("名册有误".into()) },
    ));
    scenario
}

fn copy_scenario<'w>(scenario: &Scenario<'w>) -> Scenario<'w> {
    Scenario { entries: scenario.entries.clone(), ..Scenario::honest(scenario.world) }
}

#[test]
fn later_record_must_extend_the_earlier_one() {
    crate::keep::pin_record_name("honest-a_later_record_continues_an_earlier_one");

    let world = World::new();
    let mut early = Scenario { until: Until::Closed, ..Scenario::honest(&world) };
    early.entries.pop();
    let early = early.build().zip();
    let late = Scenario::honest(&world).build();
    let leaf_hashes = late.audit().leaf_hashes;
    let open = |zip: &[u8]| Record::open(Cursor::new(zip.to_vec())).unwrap();

    let compared = compare(&open(&early), &open(&late.zip()), &leaf_hashes).unwrap();
    assert_eq!(compared, RecordComparison::Continues { leaves: 13, same: false });

    // Swap the older and newer records.
    let hashes = crate::bundles::scenario::audit_zip(&early).leaf_hashes;
    assert_eq!(
        compare(&open(&late.zip()), &open(&early), &hashes).unwrap(),
        RecordComparison::Shorter { leaves: 13 }
    );

    // A newer record cannot omit what an older one contained.
    let withdrawn =
        Scenario { until: Until::Closed, ..copy_scenario(&Scenario::honest(&world)) }.build();
    assert_eq!(
        compare(&open(&late.zip()), &open(&withdrawn.zip()), &leaf_hashes).unwrap(),
        RecordComparison::Withdrawn
    );
    assert!(
        withdrawn.failed_checks().contains(&"files".to_owned()),
        "the log says that it was counted"
    );

    let other = World::with(Setup { decryptors: Decryptors::One, ..Setup::default() });
    let other = Scenario::honest(&other).build().zip();
    assert_eq!(
        compare(&open(&other), &open(&late.zip()), &leaf_hashes).unwrap(),
        RecordComparison::OtherPoll
    );
}

/// The fuzzer mutates this record. `YEPIAO_VECTORS=write cargo test --test election bundles::`
/// regenerates it.
#[test]
fn stored_record_matches_the_generated_one() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/record.zip");
    let generated = Scenario::honest(&World::new()).build().zip();
    if std::env::var("YEPIAO_VECTORS").as_deref() == Ok("write") {
        std::fs::write(path, &generated).unwrap();
    }

    let stored = crate::bundles::scenario::audit_zip(&std::fs::read(path).unwrap());
    assert_eq!(crate::bundles::scenario::failed_checks(&stored), Vec::<String>::new());
    // Compare the contents, because the compressed bytes depend on the zip library.
    assert_eq!(
        stored.report.digests,
        crate::bundles::scenario::audit_zip(&generated).report.digests
    );
}
