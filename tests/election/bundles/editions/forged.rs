//! Forged records. The forger has the service's keys. Each case names the checks that fail in the
//! full record, and those that fail in the public one.

use std::io::Cursor;

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::certificate::DecisionItem;
use yepiao::election::certificate::public::AreaCheck;
use yepiao::election::channels::line;
use yepiao::election::channels::public_turnout::PublicTurnout;
use yepiao::election::log::leaf::Entry;
use yepiao::election::outcome::MatterVerdict;
use yepiao::election::record::{Publisher, Record, RecordComparison, compare, files};
use yepiao::election::weight::Weight;
use yepiao_election::disclosure::{
    Doubt, EarlyEnd, Facts, Incident, IncidentKind, Level, PlaceWarning,
};

use super::draft::{
    Draft, audit_editions, audit_vector, count_turnout, landslide, paper_only, proposal,
    read_payload, short_of_area, sign_again, version_3, zip_editions, zip_without,
};
use crate::bundles::agendas::{ELECTION_CHOICES, election};
use crate::bundles::entries::with_facts;
use crate::bundles::scenario::{Bundle, Scenario, failed_checks};
use crate::bundles::world::{AREAS, END, Setup, World, key};
use crate::disclosure_samples::short_notice;

#[track_caller]
fn assert_fails(case: &str, bundle: &Bundle, expected: [&[&str]; 2]) {
    let audited = audit_editions(case, bundle);
    let findings = audited
        .each_ref()
        .map(|one| one.report.checks.iter().flat_map(|check| &check.findings).collect::<Vec<_>>());
    assert_eq!(audited.each_ref().map(failed_checks), expected, "{case}: {findings:?}");
}

fn change_supplement(bundle: Bundle, change: impl FnOnce(&mut Value)) -> Bundle {
    bundle.with(files::SUPPLEMENT, |bytes| *bytes = sign_again(bytes, &key(3), change).into())
}

fn set_verdict(draft: &mut Draft<'_>, verdict: MatterVerdict) {
    let [DecisionItem::Matter(matter)] = &mut draft.items()[..] else { panic!("not a proposal") };
    for reading in [&mut matter.readings.by_rule, &mut matter.readings.otherwise] {
        reading.approval.carried = verdict == MatterVerdict::Carried;
        reading.verdict = verdict;
    }
}

#[test]
fn a_false_area_verdict_in_a_close_vote_needs_the_full_record() {
    let world = proposal();
    let mut draft = Draft::new(short_of_area(&world));
    *draft.items() = Draft::new(Scenario::honest(&world)).items().clone();

    let [full, public] = audit_editions("false-area-verdict", &draft.publish());
    assert_eq!(failed_checks(&full), ["outcome"]);
    assert_eq!(failed_checks(&public), [""; 0]);
    assert_eq!(public.public.unwrap().area_checks, [AreaCheck::Attested]);
}

#[test]
fn a_verdict_that_the_ranges_rule_out_fails_in_both_editions() {
    let world = proposal();
    let mut denied = Draft::new(landslide(&world));
    set_verdict(&mut denied, MatterVerdict::NoDecision);
    assert_fails("landslide-denied", &denied.publish(), [&["outcome"]; 2]);

    let mut rejected = Draft::new(short_of_area(&world));
    set_verdict(&mut rejected, MatterVerdict::Rejected);
    assert_fails("rejected-by-one", &rejected.publish(), [&["outcome"]; 2]);

    let minority =
        Scenario::honest(&world).with_choices([&[1], &[0], &[1], &[1], &[0], &[1], &[1]]);
    let mut carried = Draft::new(minority);
    set_verdict(&mut carried, MatterVerdict::Carried);
    assert_fails("minority-carried", &carried.publish(), [&["outcome"]; 2]);
}

#[test]
fn a_false_order_by_area_needs_the_full_record() {
    let world = World::with(Setup { package: election, agenda: version_3, ..Setup::default() });
    let mut draft = Draft::new(Scenario::honest(&world).with_choices(ELECTION_CHOICES));
    let [DecisionItem::Committee(result)] = &mut draft.items()[..] else { panic!("no election") };

    let level = result.elected.iter().position(|candidate| candidate.position > 0).unwrap();
    std::mem::swap(&mut result.elected[level], &mut result.alternates[0]);
    for reading in [&mut result.readings.by_rule, &mut result.readings.otherwise] {
        std::mem::swap(&mut reading.elected[level], &mut reading.alternates[0]);
    }
    assert_fails("false-order", &draft.publish(), [&["outcome"], &[]]);
}

#[test]
fn a_paper_head_count_cannot_change_after_it_was_logged() {
    let world = proposal();
    let mut other = Scenario::honest(&world);
    other.sheet.questions[0].options.swap(0, 1);
    let mut other = Draft::new(other);

    let mut draft = Draft::new(Scenario::honest(&world));
    *draft.items() = other.items().clone();
    assert_fails("paper-count-in-certificate", &draft.publish(), [&["outcome"]; 2]);

    draft.bundle.files.insert(files::PAPER.into(), other.bundle.files[files::PAPER].clone());
    draft.documents = other.documents;
    assert_fails("paper-count-in-sheet", &draft.publish(), [&["paper"]; 2]);
}

#[test]
fn a_phone_ballot_in_a_paper_only_poll_is_rejected() {
    let bundle = Draft::new(Scenario::honest(&paper_only())).publish();
    assert_fails("phone-ballot-in-paper-only", &bundle, [&["log"]; 2]);
}

#[test]
fn an_older_record_cannot_have_anything_of_version_4() {
    let with_package = Scenario::honest(&proposal()).build();
    let audited = audit_vector("package-in-older-record", &with_package.zip());
    assert_eq!(failed_checks(&audited), ["package"]);

    let world = World::new();
    let entries = Draft::new(Scenario::honest(&world)).scenario.entries;
    let with_leaf = Scenario { entries, ..Scenario::honest(&world) }.build();
    assert_eq!(failed_checks(&audit_vector("facts-in-older-record", &with_leaf.zip())), ["log"]);
}

#[test]
fn facts_must_be_in_a_leaf_of_their_own() {
    let world = proposal();
    let in_reason = Draft::new(with_facts(&world, &Facts::default()));
    assert_fails("facts-in-reason", &in_reason.publish(), [&["log"]; 2]);

    let scenario = Scenario::honest(&world);
    let turnout = count_turnout(&scenario);
    let without = Draft::with_statements(scenario, None, turnout);
    assert_fails("no-facts", &without.publish(), [&["log"]; 2]);
}

#[test]
fn a_record_has_all_exact_files_or_none() {
    let bundle = Draft::new(Scenario::honest(&proposal())).publish();
    let proof = files::exact_strong(1);
    let cases = [
        ("area", files::AREA),
        ("approvals", files::APPROVALS),
        ("documents", files::DOCUMENTS),
        ("exact-proof", proof.as_str()),
    ];

    for (case, file) in cases {
        let without = zip_without(&bundle, |name| name == file);
        let only = zip_without(&bundle, |name| name != file && files::is_exact(name));
        for (name, zip) in [(format!("without-{case}"), without), (format!("only-{case}"), only)] {
            let failed = failed_checks(&audit_vector(&name, &zip));
            assert!(failed.contains(&"manifest".to_owned()), "{name}: {failed:?}");
        }
    }
}

#[test]
fn a_counted_record_needs_its_supplement() {
    let bundle = Draft::new(Scenario::honest(&proposal())).publish().without(files::SUPPLEMENT);
    for audited in audit_editions("no-supplement", &bundle) {
        assert!(failed_checks(&audited).contains(&"files".to_owned()));
    }
}

#[test]
fn a_public_document_must_match_its_exact_one() {
    let world = proposal();
    let honest = Draft::new(Scenario::honest(&world));
    let carried = read_payload(&honest.publish().files[files::CERTIFICATE]);
    let certificate = Draft::new(short_of_area(&world))
        .publish_with(|payload| payload["items"] = carried["items"].clone());
    assert_fails("certificates-disagree", &certificate, [&["outcome"], &[]]);

    let mut scenario = Scenario::honest(&world);
    let sheet = sign_again(&honest.bundle.files[files::PAPER], &key(4), |payload| {
        payload["questions"][0]["options"].as_array_mut().unwrap().swap(0, 1);
    });
    scenario.paper = Some(sheet.into_bytes());
    let sheet = Draft::new(scenario).publish();
    assert_fails("sheets-disagree", &sheet, [&["paper", "outcome", "certificate"], &["outcome"]]);

    let mut doubted = Draft::new(Scenario::honest(&world));
    doubted.latest.add(Doubt::Challenged, Weight { people: 1, area: AREAS[1] });
    let facts =
        change_supplement(doubted.publish(), |payload| payload["facts"]["doubts"] = json!({}));
    assert_fails("facts-disagree", &facts, [&["certificate"], &[]]);

    let effect = change_supplement(doubted.publish(), |payload| {
        payload["items"][0]["contested"] = json!(false);
    });
    assert_fails("effect-denied", &effect, [&["certificate"], &[]]);
}

#[test]
fn a_supplement_cannot_deny_an_effect_that_the_head_counts_show() {
    let proposal = proposal();
    let election = World::with(Setup { package: election, agenda: version_3, ..Setup::default() });
    let cases = [
        ("proposal", Scenario::honest(&proposal)),
        ("election", Scenario::honest(&election).with_choices(ELECTION_CHOICES)),
    ];

    for (case, scenario) in cases {
        let mut doubted = Draft::new(scenario);
        doubted.latest.add(Doubt::Challenged, Weight { people: 3, area: AREAS[..3].iter().sum() });
        let denied = change_supplement(doubted.publish(), |payload| {
            payload["items"][0]["could_change"] = json!(false);
            payload["items"][0]["contested"] = json!(false);
        });

        let [_, public] = audit_editions(&format!("effect-shown-{case}"), &denied);
        let item = public.disclosure(&[]).unwrap().items[0];
        assert!(item.could_change && item.contested, "{case}");
    }
}

#[test]
fn an_earlier_entry_cannot_clear_what_the_trustees_signed() {
    let world = proposal();
    let mut scenario = Scenario::honest(&world);
    let turnout = Digest::of(&count_turnout(&scenario).to_bytes().unwrap());
    let (entry, exact) =
        Publisher::new(&key(3), &key(4)).facts(&Facts::default(), turnout).unwrap();
    let sheet = scenario.entries.iter().position(|(_, one)| matches!(one, Entry::Sheet { .. }));
    scenario.entries.insert(sheet.unwrap(), (END + 1_950_000, entry));

    let incidents = vec![Incident::new(IncidentKind::SealBroken)];
    let mut draft = Draft::with_facts(scenario, Facts { incidents, ..Facts::default() });
    draft.documents.push(exact);
    assert_fails("facts-cleared-earlier", &draft.publish(), [&["log"]; 2]);
}

#[test]
fn warnings_cannot_pile_up_without_limit() {
    let world = proposal();
    let mut scenario = Scenario::honest(&world);
    let turnout = Digest::of(&count_turnout(&scenario).to_bytes().unwrap());

    let mut documents = Vec::new();
    for round in 0..210 {
        let codes = 0..if round == 0 { 500 } else { 0 };
        let warn =
            |code: u32| PlaceWarning { code: code.to_string(), zh: "甲".into(), en: "A".into() };
        let facts = Facts { place_warnings: codes.map(warn).collect(), ..Facts::default() };
        let (entry, exact) = Publisher::new(&key(3), &key(4)).facts(&facts, turnout).unwrap();
        scenario.entries.push((END + 3_100_000, entry));
        documents.push(exact);
    }

    let mut draft = Draft::new(scenario);
    draft.documents.extend(documents);
    assert_fails("warnings-piled-up", &draft.publish(), [&["log"]; 2]);
}

#[test]
fn a_public_document_cannot_have_an_area_or_a_witness() {
    let world = proposal();
    let mut draft = Draft::new(Scenario::honest(&world));
    let with_area = draft.publish_with(|payload| {
        payload["items"][0]["options"][0]["paper"]["area"] = json!(AREAS[6]);
    });
    for audited in audit_editions("area-in-certificate", &with_area) {
        assert!(failed_checks(&audited).contains(&"certificate".to_owned()));
    }

    let lines = line::to_bytes(&draft.scenario.lines).unwrap();
    draft.bundle.files.insert(files::CHANNELS.into(), lines);
    for audited in audit_editions("witness-in-lines", &draft.publish()) {
        assert!(failed_checks(&audited).contains(&"annex".to_owned()));
    }
}

#[test]
fn a_supplement_cannot_drop_an_early_end() {
    let world = proposal();
    let early_end = Some(EarlyEnd { confirmed: END - 3_600_000, reopened: false });
    let facts = Facts { early_end, ..Facts::default() };

    let mut logged = Draft::with_facts(landslide(&world), facts.clone());
    logged.latest = Facts::default();
    for audited in audit_editions("early-end-dropped", &logged.publish()) {
        let disclosure = audited.disclosure(&[]).unwrap();
        assert_eq!((disclosure.facts.early_end, disclosure.level()), (early_end, Level::Warning));
    }

    // If it was noticed only after the count, an older copy has to show it.
    let mut late = Draft::new(landslide(&world));
    let [dropped, _] = zip_editions(&late.publish());
    let hashes = late.scenario.history().leaf_hashes;
    late.latest = facts;
    for older in zip_editions(&late.publish()) {
        let [older, newer] = [&older, &dropped].map(|zip| Record::open(Cursor::new(zip)).unwrap());
        assert_eq!(compare(&older, &newer, &hashes).unwrap(), RecordComparison::Withdrawn);
    }
}

#[test]
fn a_later_entry_cannot_clear_what_the_trustees_signed() {
    let world = proposal();
    let mut signed = Facts {
        periods: vec![short_notice()],
        early_end: Some(EarlyEnd { confirmed: END - 3_600_000, reopened: false }),
        ..Facts::default()
    };
    signed.add(Doubt::Rejected, Weight { people: 1, area: AREAS[7] });
    let draft = Draft::with_later_facts(landslide(&world), signed.clone(), Facts::default());

    for audited in audit_editions("facts-cleared-later", &draft.publish()) {
        let facts = audited.disclosure(&[]).unwrap().facts;
        assert_eq!((facts.early_end, &facts.periods), (signed.early_end, &signed.periods));
        assert_eq!(facts.doubts[&Doubt::Rejected].people, 1);
    }
}

#[test]
fn the_turnout_must_have_the_participants_areas() {
    let world = proposal();
    let build = |change: fn(&mut PublicTurnout)| {
        let scenario = Scenario::honest(&world);
        let mut turnout = count_turnout(&scenario);
        change(&mut turnout);
        Draft::with_statements(scenario, Some(Facts::default()), turnout)
    };

    // With a larger smallest home, the head counts would seem to imply the majority.
    let invented = build(|turnout| {
        turnout.areas[0] += 3_000;
        turnout.areas[6] -= 3_000;
    });
    for audited in audit_editions("areas-not-on-roll", &invented.publish()) {
        assert!(failed_checks(&audited).contains(&"turnout".to_owned()));
    }

    let mut swapped = build(|turnout| {
        turnout.areas[0] = AREAS[7];
        turnout.participation.took_part.area += AREAS[7] - AREAS[2];
    });
    assert_fails("area-of-non-voter", &swapped.publish(), [&["turnout", "outcome"], &[]]);

    let mut unsigned = build(|_| {});
    unsigned.bundle.files.insert(files::TURNOUT.into(), swapped.turnout.to_bytes().unwrap());
    std::mem::swap(&mut unsigned.turnout, &mut swapped.turnout);
    assert_fails(
        "turnout-not-logged",
        &unsigned.publish(),
        [&["turnout", "outcome"], &["turnout"]],
    );
}

#[test]
fn each_strong_proof_must_be_its_own() {
    let world = proposal();
    let replace = |file: String, source: String| {
        let mut draft = Draft::new(Scenario::honest(&world));
        let proof = draft.bundle.files[&source].clone();
        draft.bundle.files.insert(file, proof);
        draft.publish()
    };

    let foreign = replace(files::strong(1), files::strong(2));
    assert_fails("people-proof-of-another", &foreign, [&["strong"]; 2]);
    let of_both = replace(files::strong(1), files::exact_strong(1));
    assert_fails("exact-proof-as-people-proof", &of_both, [&["strong"]; 2]);
    let of_people = replace(files::exact_strong(1), files::strong(1));
    assert_fails("people-proof-as-exact-proof", &of_people, [&["strong"], &[]]);
}
