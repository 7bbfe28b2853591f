//! Honest records, which are valid in both editions and say the same in each.

use yepiao::election::certificate::public::AreaCheck::{self, Attested, Implied};
use yepiao::election::certificate::{Candidate, DecisionItem, ItemStanding, Verdict};
use yepiao::election::channels::line::Channel;
use yepiao::election::log::leaf::{Entry, State};
use yepiao::election::package::{Agenda, Secrecy};
use yepiao::election::record::{AuditedRecord, RecordStage, files};
use yepiao::election::rules::Identification;
use yepiao::election::strike::{Strike, StrikeCause};
use yepiao::election::weight::Weight;
use yepiao_election::disclosure::{Doubt, EarlyEnd, Facts, Level, PlaceWarning};
use yepiao_election::ruling::Remedy;

use super::draft::{
    Draft, landslide, paper_only, proposal, short_of_area, sign_sheet, verify, version_3,
    zip_editions,
};
use crate::bundles::agendas::{CANDIDATES, ELECTION_CHOICES, election, roof};
use crate::bundles::entries::insert;
use crate::bundles::scenario::{Scenario, Until};
use crate::bundles::workspace::compare_with_vector;
use crate::bundles::world::{AREAS, END, Setup, World};
use crate::disclosure_samples::{order, short_notice};

fn list_outcomes(full: &AuditedRecord) -> Vec<(Verdict, AreaCheck)> {
    let items = &full.decision.as_ref().unwrap().items;
    let verdicts = items.iter().map(|item| ItemStanding::of(item, false).status);
    verdicts.zip(full.public.clone().unwrap().area_checks).collect()
}

fn list_names(candidates: &[Candidate]) -> Vec<&str> {
    candidates.iter().map(|candidate| candidate.name.as_str()).collect()
}

#[test]
fn head_counts_settle_a_landslide_but_not_a_close_vote() {
    let world = proposal();
    let cases = [
        ("landslide", landslide(&world), Verdict::Carried, Implied),
        ("proposal", Scenario::honest(&world), Verdict::Carried, Attested),
        ("short-of-area", short_of_area(&world), Verdict::NoDecision, Attested),
    ];

    for (case, scenario, verdict, area_check) in cases {
        let full = verify(case, &Draft::new(scenario));
        assert_eq!(list_outcomes(&full), [(verdict, area_check)], "{case}");
        assert!(full.disclosure(&[]).unwrap().is_clean(), "{case}");
    }

    let [full, public] = zip_editions(&Draft::new(Scenario::honest(&world)).publish());
    compare_with_vector("record-v4-full", &full);
    compare_with_vector("record-v4-public", &public);
}

#[test]
fn an_order_that_area_decided_is_attested() {
    let world = World::with(Setup { package: election, agenda: version_3, ..Setup::default() });
    let scenario = || Scenario::honest(&world).with_choices(ELECTION_CHOICES);

    let full = verify("election", &Draft::new(scenario()));
    let [DecisionItem::Committee(result)] = &full.decision.as_ref().unwrap().items[..] else {
        panic!("not an election")
    };
    assert_eq!(result.options[1].both.people, result.options[2].both.people);
    assert_eq!((list_names(&result.elected).len(), result.alternates.len()), (2, 1));
    assert_eq!(list_outcomes(&full), [(Verdict::Complete, Attested)]);

    let name = CANDIDATES[1];
    let cause = (StrikeCause::Withdrew, None);
    let strike = Strike::new(&world.opening.uuid, (0, 1), name, cause, name.into());
    let mut struck = scenario();
    insert(&mut struck, END - 50_000, Entry::Notice { sha256: strike.digest().unwrap() });
    struck.strikes = vec![strike];
    verify("struck", &Draft::new(struck));
}

#[test]
fn a_choice_can_go_to_a_run_off() {
    let agenda = |agenda: &mut Agenda| {
        roof(agenda);
        version_3(agenda);
    };
    let rules = vec![("value = \"not_participating\"", "value = \"follows_majority\"")];
    let world = World::with(Setup { agenda, rules, ..Setup::default() });

    let full = verify("choice", &Draft::new(Scenario::honest(&world)));
    let DecisionItem::Choice(rebuilding) = &full.decision.as_ref().unwrap().items[1] else {
        panic!("not a choice")
    };
    assert_eq!(list_names(&rebuilding.run_off), ["平改坡", "光伏屋面"]);
    assert_eq!(list_outcomes(&full)[1], (Verdict::NoDecision, Attested));
}

#[test]
fn a_blank_ballot_that_does_not_count_as_turnout_keeps_its_area_secret() {
    let world = proposal();
    let mut scenario = landslide(&world);
    let question = &mut scenario.sheet.questions[0];
    question.blank = std::mem::take(&mut question.valid);
    question.options[0] = Weight::ZERO;

    let public = verify("blank", &Draft::new(scenario)).public.unwrap();
    let item = serde_json::to_value(&public.decision.items[0]).unwrap();
    assert_eq!(item["readings"]["otherwise"]["took_part"]["people"], 6);
    assert_eq!(item["readings"]["otherwise"]["took_part"].get("area"), None);
}

#[test]
fn a_recount_and_an_annulment_are_in_both_editions() {
    let world = proposal();
    let mut draft = Draft::new(Scenario::honest(&world));
    let mut sheet = draft.scenario.sheet.clone();
    sheet.questions[0].options.swap(0, 1);

    draft.remedies.push(Remedy::Recount { sheet: sign_sheet(&sheet) });
    let recounted = verify("recounted", &draft);
    assert_eq!(list_outcomes(&recounted), [(Verdict::NoDecision, Attested)]);

    draft.remedies.extend([
        order(),
        Remedy::Revoke { ruling: 1 },
        Remedy::Annul { items: vec![0] },
    ]);
    assert_eq!(verify("annulled", &draft).annulled(), [0].into());
}

#[test]
fn an_early_end_and_a_place_warning_are_warnings() {
    let world = proposal();
    let place = PlaceWarning {
        code: "named_votes".into(),
        zh: "当地规定须记名投票。".into(),
        en: "Local law requires signed ballots.".into(),
    };
    let facts = Facts {
        early_end: Some(EarlyEnd { confirmed: END - 3_600_000, reopened: false }),
        place_warnings: vec![place],
        ..Facts::default()
    };

    let full = verify("warnings", &Draft::with_facts(landslide(&world), facts));
    let lines = full.disclosure(&[]).unwrap().lines;
    for words in ["Voting may have ended early", "Local law requires"] {
        let line = lines.iter().find(|line| line.en.starts_with(words));
        assert_eq!(line.map(|line| line.level), Some(Level::Warning), "{words}");
    }
}

#[test]
fn doubts_have_the_same_effect_in_both_editions() {
    let world = proposal();
    let mut facts = Facts { periods: vec![short_notice()], ..Facts::default() };
    facts.add(Doubt::Unreturned, Weight { people: 1, area: AREAS[7] });
    let mut draft = Draft::with_facts(Scenario::honest(&world), facts);
    assert!(!verify("doubts", &draft).disclosure(&[]).unwrap().needs_ruling());

    // Without this voter, those in favour still have most heads, but not most of the area.
    draft.latest.add(Doubt::Challenged, Weight { people: 1, area: AREAS[1] });
    assert!(verify("contested", &draft).disclosure(&[]).unwrap().needs_ruling());
}

#[test]
fn only_the_full_record_names_a_witness() {
    let world = proposal();
    let mut scenario = Scenario::honest(&world);
    let line = &mut scenario.lines[0];
    line.channel = Channel::Assisted;
    line.level = Identification::Witness;
    line.attested_by = vec!["楼长张阿姨".into()];
    let draft = Draft::new(scenario);

    assert_eq!(verify("witnessed", &draft).report.participation.unwrap().assisted.area, AREAS[0]);
    let lines = String::from_utf8(draft.publish().files[files::CHANNELS].clone()).unwrap();
    assert!(lines.contains("assisted") && !lines.contains("attested_by"), "{lines}");
}

#[test]
fn a_record_is_valid_at_every_stage() {
    let world = proposal();
    let stages = [
        ("closed", Until::Closed, RecordStage::Closed),
        ("signed", Until::Signed, RecordStage::Signed),
        ("decrypting", Until::Decrypting, RecordStage::Decrypting),
    ];
    for (case, until, stage) in stages {
        let full = verify(case, &Draft::new(Scenario::honest(&world).until(until)));
        assert_eq!((full.report.stage, full.decryption.is_some()), (stage, true));
    }

    let mut cancelled = Scenario::honest(&world).until(Until::Cancelled);
    cancelled.entries.truncate(10);
    let reason = Some("名册有误".into());
    cancelled.entries.push((END - 50_000, Entry::State { state: State::Cancelled, reason }));
    assert_eq!(verify("cancelled", &Draft::new(cancelled)).report.stage, RecordStage::Cancelled);
}

#[test]
fn a_paper_only_poll_without_electronic_ballots_is_valid() {
    let world = paper_only();
    let mut scenario = Scenario::honest(&world);
    let is_electronic = |entry: &Entry| matches!(entry, Entry::Ballot { .. } | Entry::Void { .. });
    scenario.entries.retain(|(_, entry)| !is_electronic(entry));
    scenario.cast.clear();
    scenario.counted = Default::default();
    scenario.lines = scenario.annex();

    let full = verify("paper-only", &Draft::new(scenario));
    assert_eq!(list_outcomes(&full), [(Verdict::TooFewTookPart, Implied)]);
}

#[test]
fn a_record_can_have_an_older_package_or_signed_ballots() {
    verify("older-package", &Draft::new(Scenario::honest(&World::new())));

    let agenda = |agenda: &mut Agenda| {
        version_3(agenda);
        agenda.ballot = Some(Secrecy::Signed);
    };
    let world = World::with(Setup { agenda, ..Setup::default() });
    verify("signed-ballots", &Draft::new(Scenario::honest(&world)));
}
