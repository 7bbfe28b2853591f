//! Checks that belenios-tool accepts our output, and that our audit accepts its output.

use std::fs;
use std::process::{Command, Output};

use yepiao::crypto::group::Scalar;
use yepiao::election::archive::{SetupFiles, Timestamp, Writer};
use yepiao::election::audit::Totals;
use yepiao::election::json::to_canonical;
use yepiao::election::record::{Record, files};
use yepiao::election::trustees::{Item, TrusteeKey};
use zeroize::Zeroizing;

use crate::interop::archive;
use crate::interop::audit::{report, rows};
use crate::interop::samples::{test_path, write};
use crate::interop::tool::{Tool, independent_tool_accepts_ballot, independent_tool_agrees};

fn yepiao(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_yepiao"))
        .args(arguments)
        .args(["--lang", "en"])
        .output()
        .unwrap()
}

#[test]
#[ignore = "needs belenios-tool"]
fn belenios_accepts_simulated_elections() {
    for (voters, candidates, seats, matters, trustees) in [
        ("12", "9", "5", "3", "3-of-3"),
        ("3", "0", "0", "2", "1-of-1"),
        ("4", "5", "5", "0", "2-of-3"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().to_str().unwrap();
        let plan = [
            "--voters",
            voters,
            "--candidates",
            candidates,
            "--seats",
            seats,
            "--matters",
            matters,
        ];
        let run = yepiao(
            &[&["simulate", "--trustees", trustees, "--out", out], plan.as_slice()].concat(),
        );
        assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));

        let expected: serde_json::Value =
            serde_json::from_slice(&fs::read(folder.path().join("expected.json")).unwrap())
                .unwrap();
        for name in ["people", "area"] {
            let path = folder.path().join(format!("{name}.bel"));
            independent_tool_agrees(&path).unwrap();
            let report = report(&path);
            assert!(report.is_valid(), "{:?}", report.checks);
            assert_eq!(report.totals, Some(Totals::Published(rows(&expected[name]))));

            let bytes = fs::read(&path).unwrap();
            let published: serde_json::Value =
                serde_json::from_slice(archive::result(&bytes).unwrap().unwrap()).unwrap();
            assert_eq!(rows(&published["result"]), rows(&expected[name]));
        }
    }
}

#[test]
#[ignore = "needs belenios-tool"]
fn belenios_accepts_archives_of_a_multiple_choice_poll() {
    assert_eq!(check_archives("record-choice.zip"), [files::PEOPLE, files::AREA]);
}

#[test]
#[ignore = "needs belenios-tool"]
fn belenios_accepts_the_archives_of_both_editions() {
    assert_eq!(check_archives("record-v4-full.zip"), [files::PEOPLE, files::AREA]);
    assert_eq!(check_archives("record-v4-public.zip"), [files::PEOPLE]);
}

/// Has the tool verify each archive in a stored record, and returns their names.
fn check_archives(vector: &str) -> Vec<&'static str> {
    let file = fs::File::open(test_path(&format!("vectors/{vector}"))).unwrap();
    let record = Record::open(file).unwrap();
    let folder = tempfile::tempdir().unwrap();

    let mut names = vec![files::PEOPLE, files::AREA];
    names.retain(|name| record.container().lists(name));
    for name in &names {
        let mut bytes = Vec::new();
        std::io::copy(&mut record.stream(name).unwrap(), &mut bytes).unwrap();
        independent_tool_agrees(&write(&folder, name, &bytes)).unwrap();
    }
    names
}

/// Recreates each vote of a Belenios election with `yepiao ballot make`, covering blank votes and
/// various limits.
#[test]
#[ignore = "needs belenios-tool"]
fn belenios_accepts_ballots_from_yepiao() {
    let names = [
        "committee",
        "min-zero-blank",
        "blank-false",
        "texts",
        "many-answers",
        "weights-mixed",
        "two-of-three",
    ];
    // The releases take turns creating the election, and both verify the ballots.
    for (name, tool) in names.iter().zip(Tool::all().iter().cycle()) {
        let folder = tempfile::tempdir().unwrap();
        let made = tool
            .stock_election(
                &test_path(&format!("election/interop/stock/{name}.json")),
                folder.path(),
            )
            .unwrap();

        let lines = |file: &str| -> Vec<serde_json::Value> {
            let text =
                fs::read_to_string(folder.path().join(format!("{name}.{file}.jsonl"))).unwrap();
            text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
        };
        let voters = lines("voters");
        for (index, vote) in lines("ballots").iter().enumerate() {
            let file = |kind: &str| {
                folder.path().join(format!("{index}.{kind}")).to_str().unwrap().to_owned()
            };
            let voter = usize::try_from(vote["voter"].as_u64().unwrap()).unwrap();
            fs::write(file("credential"), voters[voter]["credential"].as_str().unwrap()).unwrap();
            fs::write(file("choices"), vote["choices"].to_string()).unwrap();

            let election = made.archive.to_str().unwrap();
            let credential = file("credential");
            let choices = file("choices");
            let out = file("json");
            let hints = file("hints");
            let inputs =
                ["--election", election, "--credential", &credential, "--choices", &choices];
            let run = yepiao(
                &[&["ballot", "make", "--out", &out, "--hints", &hints], inputs.as_slice()]
                    .concat(),
            );
            assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
            independent_tool_accepts_ballot(&made.archive, &fs::read(&out).unwrap()).unwrap();

            let check =
                yepiao(&["ballot", "check", "--election", election, "--hints", &hints, &out]);
            assert!(
                check.status.success() && check.stderr.is_empty(),
                "{}",
                String::from_utf8_lossy(&check.stderr)
            );
        }
    }
}

/// Verifies the web app's ballots (`tests/vectors/ballots-by-typescript.json`) against a setup
/// built for each election.
#[test]
#[ignore = "needs belenios-tool"]
fn belenios_accepts_ballots_from_the_web_app() {
    let file: serde_json::Value = serde_json::from_str(
        &fs::read_to_string(test_path("vectors/ballots-by-typescript.json")).unwrap(),
    )
    .unwrap();
    let key: Scalar = file["election_private_key"].as_str().unwrap().parse().unwrap();
    let trustee = Item::Single(TrusteeKey::single(&key, &Zeroizing::new(Scalar::from(5))));
    let trustees = to_canonical(&vec![trustee]).unwrap();
    let sealed = file["ballots"].as_array().unwrap();
    assert!(sealed.len() > 5);

    for sealed in sealed {
        let text = |name: &str| sealed[name].as_str().unwrap();
        let ballot: serde_json::Value = serde_json::from_str(text("ballot")).unwrap();
        let credentials =
            to_canonical(&vec![ballot["credential"].as_str().unwrap().to_owned()]).unwrap();
        let election = text("election").as_bytes();
        let setup = SetupFiles { election, trustees: &trustees, credentials: &credentials };

        let folder = tempfile::tempdir().unwrap();
        let archive = folder.path().join("setup.bel");
        let made = Writer::create(Vec::new(), Timestamp::new(1_795_375_819).unwrap(), setup)
            .unwrap()
            .into_inner();
        fs::write(&archive, made).unwrap();
        independent_tool_accepts_ballot(&archive, text("ballot").as_bytes()).unwrap();
    }
}
