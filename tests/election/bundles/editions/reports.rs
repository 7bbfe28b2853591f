//! What the commands say about each edition, and which areas they keep to themselves.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::log::leaf::Leaf;
use yepiao::election::log::note::Note;
use yepiao::election::log::receipt::Receipt;
use yepiao::election::package::{Agenda, Secrecy};
use yepiao::election::record::files;
use yepiao::election::weight::Weight;
use yepiao_election::disclosure::{Doubt, Facts};
use yepiao_election::ruling::Remedy;

use super::draft::{Draft, landslide, proposal, version_3, zip_editions};
use crate::bundles::scenario::{Scenario, Until};
use crate::bundles::workspace::{Workspace, strip_whitespace};
use crate::bundles::world::{AREAS, Setup, World};

const ATTESTED: &str =
    "The head count is verified. Checking the area majority and ranking needs the full record.";
/// The areas of those in favour, the paper ballot, the phone ballots and the unreturned paper.
const EXACT: [&str; 4] = ["467.50", "91.00", "721.50", "60.00"];

fn with_doubt(world: &World) -> Draft<'_> {
    let mut facts = Facts::default();
    facts.add(Doubt::Unreturned, Weight { people: 1, area: AREAS[7] });
    Draft::with_facts(Scenario::honest(world), facts)
}

/// Writes both editions, and voter 0's receipt.
fn save(draft: &Draft<'_>) -> Workspace {
    let world = draft.scenario.world;
    let receipt = Receipt {
        origin: world.opening.origin.clone(),
        phi: world.election.phi().into(),
        leaf: Leaf::parse(&draft.scenario.leaves()[1]).unwrap(),
    };
    let receipt = receipt.sign(&world.receipt_signer()).unwrap().to_string();

    let [full, public] = zip_editions(&draft.publish());
    Workspace::with(&[
        ("full.zip", &full),
        ("public.zip", &public),
        ("receipt", receipt.as_bytes()),
    ])
}

/// Returns the command's output and its printed report.
fn report(draft: &Draft<'_>, arguments: &str) -> [String; 2] {
    let workspace = save(draft);
    let arguments: Vec<&str> = arguments.split(' ').chain(["--report", "report.html"]).collect();
    let (code, stdout, stderr) = workspace.verify(&arguments);
    assert_eq!(code, Some(0), "{stdout}{stderr}");

    let html = workspace.read("report.html");
    [stdout, html.split_once("</style>").unwrap().1.to_owned()]
}

fn has(text: &str, words: &str) -> bool {
    strip_whitespace(text).contains(&strip_whitespace(words))
}

#[test]
fn exact_areas_are_printed_only_on_request() {
    let world = proposal();
    let draft = with_doubt(&world);

    for arguments in ["public.zip --lang zh", "public.zip --lang en --exact", "full.zip --lang en"]
    {
        for text in report(&draft, arguments) {
            assert!(text.contains("392.00–690.50") && text.contains("812.50"), "{text}");
            assert!(EXACT.iter().all(|area| !text.contains(area)), "{arguments}: {text}");
            // The audit of a public record gives each voter 0.01 m².
            assert!((1..=8).all(|people| !text.contains(&format!("0.0{people}"))), "{text}");
        }
    }

    let [_, beside_json] = report(&draft, "full.zip --json");
    assert!(EXACT.iter().all(|area| !beside_json.contains(area)), "{beside_json}");

    let [text, html] = report(&draft, "full.zip --lang en --exact");
    assert!(EXACT.iter().all(|area| text.contains(area)), "{text}");
    for text in [text, html] {
        let (before, _) = text.split_once(EXACT[0]).unwrap();
        assert!(has(before, "Do not post"), "{text}");
    }
}

#[test]
fn only_a_public_file_is_submitted_with_its_report() {
    let world = proposal();
    let draft = Draft::new(Scenario::honest(&world));

    let [text, html] = report(&draft, "full.zip --lang zh");
    assert!(text.contains("--exact") && !html.contains("--exact"), "{text}{html}");
    assert!(!html.contains("连同文件提交") && !html.contains("任何人都能重做"), "{html}");

    let [text, html] = report(&draft, "public.zip --lang zh");
    assert!(html.contains("连同文件提交") && !text.contains("--exact"), "{text}{html}");
}

#[test]
fn signed_ballots_have_no_areas_to_hide() {
    let agenda = |agenda: &mut Agenda| {
        version_3(agenda);
        agenda.ballot = Some(Secrecy::Signed);
    };
    let world = World::with(Setup { agenda, ..Setup::default() });

    for text in report(&Draft::new(Scenario::honest(&world)), "full.zip --lang en") {
        assert!(text.contains(EXACT[0]) && !has(&text, "Do not post"), "{text}");
    }
}

#[test]
fn a_report_names_its_edition_and_claims_no_more_than_it_checked() {
    let world = proposal();
    let close = Draft::new(Scenario::honest(&world));

    let [text, html] = report(&close, "public.zip --lang en");
    for text in [&text, &html] {
        assert!(has(text, "public record") && has(text, ATTESTED), "{text}");
        assert!(!has(text, "recount agrees") && !has(text, "the result matches"), "{text}");
        assert!(!has(text, "Both archives") && !has(text, "already prove"), "{text}");
    }
    assert!(has(
        &html,
        r#"<i class="passed">✓</i><p><strong>Every check passed, and the head count"#
    ));

    let landslide = Draft::new(landslide(&world));
    let settled =
        [(&close, "full.zip", "full record"), (&landslide, "public.zip", "public record")];
    for (draft, file, edition) in settled {
        let [text, html] = report(draft, &format!("{file} --lang en"));
        assert!(has(&text, &format!("Edition {edition}")) && !has(&text, ATTESTED), "{text}");
        assert!(has(&html, &format!("This is the {edition}")), "{html}");
        for text in [&text, &html] {
            assert_eq!(has(text, "The exact areas were checked"), file == "full.zip", "{text}");
            assert_eq!(has(text, "head counts already prove"), file == "public.zip", "{text}");
        }
        assert!(has(&html, "recount agrees") && !has(&html, ATTESTED), "{html}");
    }
}

#[test]
fn the_full_record_shows_the_area_of_a_receipts_ballot() {
    let world = proposal();
    let draft = Draft::new(Scenario::honest(&world));

    for (file, area) in [("full.zip", json!(AREAS[0])), ("public.zip", Value::Null)] {
        for text in report(&draft, &format!("{file} --receipt receipt --lang en")) {
            assert!(has(&text, "entry 1 of the log, and counts"), "{text}");
            assert_eq!(has(&text, "counts with 89.50 m²"), !area.is_null(), "{text}");
        }
        let [json, _] = report(&draft, &format!("{file} --receipt receipt --json"));
        assert_eq!(serde_json::from_str::<Value>(&json).unwrap()["receipt"]["area"], area);
    }
}

fn collect_areas(value: &Value, areas: &mut BTreeSet<u64>) {
    areas.extend(value.get("area").and_then(Value::as_u64));
    let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
    fields.chain(value.as_array().into_iter().flatten()).for_each(|one| collect_areas(one, areas));
}

#[test]
fn json_has_exactly_the_areas_of_its_edition() {
    let world = proposal();
    let draft = with_doubt(&world);
    let [full, public] = ["full.zip --json", "public.zip --json"]
        .map(|arguments| serde_json::from_str::<Value>(&report(&draft, arguments)[0]).unwrap());

    assert_eq!([&full["edition"], &full["items"][0]["area_check"]], ["full", "verified"]);
    assert_eq!(full["items"][0]["options"][0]["both"]["area"], 46_750);
    assert_eq!(full["disclosure"]["facts"]["doubts"]["unreturned"]["area"], AREAS[7]);

    assert_eq!([&public["edition"], &public["items"][0]["area_check"]], ["public", "attested"]);
    assert_eq!(public["items"][0]["status"], "carried");
    let mut areas = BTreeSet::new();
    collect_areas(&public, &mut areas);
    let roll: u64 = AREAS.iter().sum();
    assert_eq!(areas, [roll - AREAS[7], roll].into());
}

#[test]
fn a_proof_of_participation_survives_a_ruling_in_both_editions() {
    let world = proposal();
    let mut draft = Draft::new(Scenario::honest(&world));
    let origin = &world.opening.origin;
    let code = Digest::of(&draft.publish().files[files::CERTIFICATE]);
    let text = format!(
        "yepiao/extract/v1\n{origin}\n{code}\n1\n[\"1-1-101\"]\n这一户有一张表决票计入了结果。A ballot of this household was counted.\n"
    );
    let mut proof = Note::new(text).unwrap();
    proof.sign(&world.receipt_signer(), 0);

    let [_, original] = zip_editions(&draft.publish());
    draft.remedies.push(Remedy::Annul { items: vec![0] });
    for zip in zip_editions(&draft.publish()) {
        let proof = proof.to_string();
        let workspace =
            Workspace::with(&[("new", &zip), ("old", &original), ("proof", proof.as_bytes())]);
        let (exit, json, _) =
            workspace.verify(&["new", "--against", "old", "--extract", "proof", "--json"]);
        assert_eq!(exit, Some(0), "{json}");

        let report: Value = serde_json::from_str(&json).unwrap();
        assert_eq!(report["rulings"][0]["supersedes"], json!(code));
        assert_eq!(report["items"][0]["status"], "annulled");
        assert_eq!(report["items"][0]["sentences"], json!([]));
    }
}

#[test]
fn a_trustee_with_the_public_record_is_told_where_to_get_the_full_one() {
    let world = proposal();
    let workspace = save(&Draft::new(Scenario::honest(&world).until(Until::Closed)));
    let run = |command: &str| {
        workspace.run(&command.split(' ').chain(["--lang", "en"]).collect::<Vec<_>>())
    };
    assert_eq!(run("trustee check full.zip").0, Some(0));

    for command in [
        "trustee check public.zip",
        "trustee sign public.zip --key my.key --out out",
        "trustee decrypt public.zip --key my.key --out out",
        "record add public.zip --out out",
    ] {
        let (code, _, stderr) = run(command);
        assert_eq!(code, Some(2), "{command}: {stderr}");
        assert!(has(&stderr, "full-record.zip") && has(&stderr, "ask the chair"), "{stderr}");
    }
}
