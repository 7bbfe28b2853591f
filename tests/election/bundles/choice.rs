//! Records with a version 2 package, in which part of a community chooses between bids for a roof
//! repair paid from the maintenance fund.

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::certificate::{Candidate, DecisionItem};
use yepiao::election::jcs::to_jcs;
use yepiao::election::package::Agenda;
use yepiao::election::record::files;

use crate::bundles::agendas::roof;
use crate::bundles::scenario::{Bundle, Scenario, Until, failed_checks};
use crate::bundles::workspace::{Workspace, compare_with_vector, strip_whitespace};
use crate::bundles::world::{Setup, World};

fn setup() -> Setup {
    Setup {
        agenda: roof,
        rules: vec![("value = \"not_participating\"", "value = \"follows_majority\"")],
        ..Setup::default()
    }
}

fn build(setup: Setup) -> Bundle {
    Scenario::honest(&World::with(setup)).build()
}

fn names(offers: &[Candidate]) -> Vec<&str> {
    offers.iter().map(|offer| offer.name.as_str()).collect()
}

/// Checks the exit code of `yepiao verify`, and that its report has these words in Chinese and in
/// English.
fn check_report(bundle: &Bundle, code: i32, words: [&[&str]; 2]) {
    let workspace = Workspace::with(&[("record.zip", &bundle.zip())]);
    for (lang, words) in ["zh", "en"].into_iter().zip(words) {
        let (exit, stdout, _) = workspace.verify(&["record.zip", "--lang", lang]);
        assert_eq!(exit, Some(code), "{stdout}");
        words.iter().for_each(|word| {
            assert!(
                strip_whitespace(&stdout).contains(&strip_whitespace(word)),
                "{word}\n{stdout}"
            );
        });
    }
}

/// Modifies a valid record's `package.json` and re-signs the certificate.
fn change_package(change: impl FnOnce(&mut Value)) -> Bundle {
    build(setup()).with(files::PACKAGE, |bytes| {
        let mut package: Value = serde_json::from_slice(bytes).unwrap();
        change(&mut package);
        *bytes = to_jcs(&package).unwrap();
    })
}

#[test]
fn option_wins_with_the_required_majority_or_goes_to_a_run_off() {
    let bundle = build(setup());
    let audited = bundle.audit();
    assert_eq!(failed_checks(&audited), Vec::<String>::new());

    let [DecisionItem::Choice(repair), DecisionItem::Choice(rebuilding), _] =
        &audited.decision.as_ref().unwrap().items[..]
    else {
        panic!()
    };
    assert_eq!((names(repair.winner.as_slice()), names(&repair.run_off)), (vec!["甲公司"], vec![]));
    assert_eq!((repair.options[0].electronic.people, repair.options[0].paper.people), (4, 1));
    assert_eq!(
        (names(rebuilding.winner.as_slice()), names(&rebuilding.run_off)),
        (vec![], vec!["平改坡", "光伏屋面"])
    );

    let chinese = [
        "表决范围：1栋1单元、2号楼。",
        "选定屋面维修单位：选定“甲公司”",
        "可以就“平改坡”、“光伏屋面”再次表决。",
        "档案里没有他们的送达记录，所以这里无法核对这项统计",
    ];
    check_report(
        &bundle,
        0,
        [
            &chinese,
            &[
                "Extent of the vote: 1栋1单元、2号楼.",
                "“甲公司” is chosen",
                "none of them 0 people",
            ],
        ],
    );
    compare_with_vector("record-choice", &bundle.zip());
}

#[test]
fn undecided_run_off_does_not_trigger_another() {
    let agenda: fn(&mut Agenda) = |agenda| {
        roof(agenda);
        agenda.items = vec![agenda.items.remove(1)];
        agenda.follows = Some("2u7ms3ENMoqM4QLuhWD1Ac".into());
    };
    let audited = build(Setup { agenda, ..Setup::default() }).audit();
    assert_eq!(failed_checks(&audited), Vec::<String>::new());
    let [DecisionItem::Choice(result)] = &audited.decision.as_ref().unwrap().items[..] else {
        panic!()
    };
    assert_eq!((result.winner.as_slice(), result.run_off.as_slice()), (&[][..], &[][..]));
}

#[test]
fn a_trustee_checks_the_record_before_the_count() {
    let world = World::with(setup());
    let workspace = Workspace::with(&[(
        "record.zip",
        &Scenario::honest(&world).until(Until::Closed).build().zip(),
    )]);
    let (code, stdout, stderr) = workspace.run(&["trustee", "check", "record.zip", "--lang", "en"]);
    assert_eq!(code, Some(0), "{stdout}{stderr}");
}

#[test]
fn rejects_unit_outside_the_announced_scope() {
    let bundle =
        build(Setup { roll: |roll| roll.voters[3].units[0].address.stair = "2".into(), ..setup() });
    assert_eq!(bundle.failed_checks(), ["roll"]);
    let words = [
        "voters[3].units[0]：这套房屋不在公告的表决范围内",
        "voters[3].units[0]: the unit is outside the announced scope",
    ];
    check_report(&bundle, 1, [&words[..1], &words[1..]]);
}

#[test]
fn rejects_changed_attachment_digest() {
    let bundle = change_package(|package| {
        package["items"][0]["offers"][1]["annexes"][0]["sha256"] = json!(Digest::of(b"other"));
    });
    assert_eq!(bundle.failed_checks(), ["package"]);
    check_report(
        &bundle,
        1,
        [&["公告内容不是约定的那份"], &["package.json: .: does not match the opening"]],
    );
}

#[test]
fn rejects_reordered_offers() {
    let bundle =
        change_package(|package| package["items"][0]["offers"].as_array_mut().unwrap().swap(0, 1));
    assert_eq!(bundle.failed_checks(), ["package", "outcome", "certificate"]);
    check_report(
        &bundle,
        1,
        [
            &["选票的第 1 题不是公告的"],
            &["question 0 of the election does not match the announcement"],
        ],
    );
}

#[test]
fn rejects_certificate_with_the_wrong_winner() {
    crate::keep::pin_record_name("choice-a_wrong_winner");

    let mut bundle = build(setup());
    let DecisionItem::Choice(result) = &mut bundle.certificate.as_mut().unwrap().items[0] else {
        panic!()
    };
    result.winner = Some(Candidate { position: 1, name: "乙公司".into() });
    bundle.certify();
    assert_eq!(bundle.failed_checks(), ["outcome"]);
    check_report(
        &bundle,
        1,
        [&["items[0].winner.name"], &[r#"items[0].winner.name: the record says "甲公司""#]],
    );
}

#[test]
fn rejects_certificate_that_omits_the_scope() {
    let mut bundle = build(setup());
    bundle.certificate.as_mut().unwrap().extent.clear();
    bundle.certify();
    assert_eq!(bundle.failed_checks(), ["outcome"]);
}

#[test]
fn rejects_version_2_field_in_a_version_1_package() {
    crate::keep::pin_record_name("choice-a_new_field_under_version_1");

    let bundle = change_package(|package| package["version"] = json!(1));
    assert_eq!(bundle.failed_checks(), ["package", "outcome", "certificate"]);
    check_report(
        &bundle,
        1,
        [&["extent：版本 1 不能有这项内容"], &["extent: not allowed in version 1"]],
    );
}

#[test]
fn suggests_updating_when_the_package_version_is_newer() {
    let bundle = change_package(|package| {
        package["version"] = json!(3);
        package["novelty"] = json!(true);
    });
    check_report(
        &bundle,
        1,
        [&["也可能是本程序太旧"], &["unknown field", "This verifier may also be too old"]],
    );
}
