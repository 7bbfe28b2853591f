//! End-to-end tests of `yepiao simulate` and `yepiao ballot`.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

fn yepiao(folder: &Path, arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_yepiao")).current_dir(folder).args(arguments).output().unwrap()
}

fn simulate(folder: &Path, out: &str, trustees: &str) -> Output {
    let plan = [
        "--voters",
        "3",
        "--candidates",
        "6",
        "--seats",
        "5",
        "--paper",
        "1",
        "--matters",
        "1",
        "--seed",
        "s",
        "--lang",
        "en",
    ];
    yepiao(folder, &[&["simulate", "--trustees", trustees, "--out", out], plan.as_slice()].concat())
}

fn output_text(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

fn names(folder: &Path) -> Vec<String> {
    let mut names: Vec<_> = fs::read_dir(folder)
        .unwrap()
        .map(|e| e.unwrap().file_name().into_string().unwrap())
        .collect();
    names.sort();
    names
}

#[test]
fn the_same_seed_gives_the_same_files_and_nothing_is_overwritten() {
    let folder = tempfile::tempdir().unwrap();
    for out in ["a", "b"] {
        assert_eq!(simulate(folder.path(), out, "2-of-2").status.code(), Some(0));
        assert_eq!(
            names(&folder.path().join(out)),
            ["area.bel", "expected.json", "people.bel", "record.zip"]
        );
        for name in ["area.bel", "record.zip"] {
            let verified = yepiao(folder.path(), &["verify", &format!("{out}/{name}")]);
            assert_eq!(verified.status.code(), Some(0));
        }
    }

    for name in ["area.bel", "expected.json", "people.bel", "record.zip"] {
        assert_eq!(
            fs::read(folder.path().join("a").join(name)).unwrap(),
            fs::read(folder.path().join("b").join(name)).unwrap()
        );
    }

    fs::remove_file(folder.path().join("b/people.bel")).unwrap();
    let again = simulate(folder.path(), "b", "2-of-2");
    assert_eq!(again.status.code(), Some(2));
    assert_eq!(
        output_text(&again),
        "b/area.bel: is already there; choose another name or folder\n"
    );
    assert_eq!(
        names(&folder.path().join("b")),
        ["area.bel", "expected.json", "record.zip"],
        "something half-written was left"
    );
}

#[test]
fn simulate_explains_invalid_parameters() {
    let folder = tempfile::tempdir().unwrap();
    for (trustees, message) in
        [("2-of-4", "T must be more than half of N"), ("3-of-2", "T-of-N"), ("x", "T-of-N")]
    {
        let refused = simulate(folder.path(), "out", trustees);
        assert_eq!(refused.status.code(), Some(2));
        assert!(output_text(&refused).contains(message), "{}", output_text(&refused));
        assert!(!folder.path().join("out").exists());
    }

    // An oversized plan must fail before the work starts. The CPU limit stops the process if it
    // does not.
    let large = [
        "--voters",
        "50000",
        "--candidates",
        "99",
        "--seats",
        "11",
        "--matters",
        "50",
        "--revotes",
        "20000",
    ];
    let more = ["--trustees", "1-of-1", "--out", "out", "--lang", "en"];
    let limited =
        ["-c", "ulimit -t 20 && exec \"$@\"", "sh", env!("CARGO_BIN_EXE_yepiao"), "simulate"];
    let refused = Command::new("sh")
        .current_dir(&folder)
        .args(limited)
        .args(large)
        .args(more)
        .output()
        .unwrap();
    assert_eq!(refused.status.code(), Some(2));
    assert!(
        output_text(&refused).contains("out: a record holds at most ")
            && output_text(&refused).contains(" ballots"),
        "{}",
        output_text(&refused)
    );
    assert!(!folder.path().join("out").exists());

    let refused = yepiao(folder.path(), &["simulate", "--voters", "50001", "--lang", "en"]);
    assert!(
        output_text(&refused).contains("50001 is not in 1..=50000"),
        "{}",
        output_text(&refused)
    );

    for (candidates, seats) in [("2", "3"), ("4", "5"), ("4", "0")] {
        let plan = [
            "--voters",
            "1",
            "--candidates",
            candidates,
            "--seats",
            seats,
            "--matters",
            "0",
            "--trustees",
            "1-of-1",
        ];
        let refused = yepiao(
            folder.path(),
            &[&["simulate"], plan.as_slice(), &["--out", "out", "--lang", "zh"]].concat(),
        );
        let message = "--seats: 至少 1，不超过候选人数\n";
        assert_eq!((refused.status.code(), output_text(&refused).as_str()), (Some(2), message));
    }
}

#[test]
fn simulate_supports_threshold_keys_and_all_ballot_events() {
    let folder = tempfile::tempdir().unwrap();
    let plan =
        ["--voters", "12", "--candidates", "0", "--seats", "0", "--matters", "1", "--seed", "s"];
    let more =
        ["--trustees", "2-of-3", "--paper", "2", "--voids", "2", "--revotes", "3", "--out", "out"];
    let made = yepiao(folder.path(), &[&["simulate"], plan.as_slice(), &more].concat());
    assert_eq!(made.status.code(), Some(0), "{}", output_text(&made));

    let verified = yepiao(folder.path(), &["verify", "out/record.zip", "--json"]);
    assert_eq!(verified.status.code(), Some(0));
    let object: serde_json::Value = serde_json::from_slice(&verified.stdout).unwrap();
    // Ten owners vote electronically. One of the two with a voided ballot votes again, and three
    // others vote twice.
    let log = &object["log"];
    assert_eq!(
        ["ballots", "counting", "papers"].map(|count| log[count].as_u64().unwrap()),
        [14, 9, 2]
    );
    assert_eq!(object["participation"]["took_part"]["people"], 11);
}

/// The reference election, for which one voter's credential is known.
fn election() -> &'static str {
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/archives/mini.bel")
}

const CREDENTIAL: &str = "My9nJ-ruuhJC-Dt8gP-ZhGg1C\n";

fn make_ballot(folder: &Path, credential: &str, choices: &str) -> Output {
    fs::write(folder.join("credential"), credential).unwrap();
    fs::write(folder.join("choices"), choices).unwrap();
    let inputs = [
        "--credential",
        "credential",
        "--choices",
        "choices",
        "--out",
        "ballot.json",
        "--hints",
        "hints",
        "--lang",
        "en",
    ];
    yepiao(folder, &[&["ballot", "make", "--election", election()], inputs.as_slice()].concat())
}

fn check(folder: &Path, ballot: &str) -> Output {
    yepiao(
        folder,
        &["ballot", "check", "--election", election(), "--hints", "hints", "--lang", "en", ballot],
    )
}

#[test]
fn ballot_check_accepts_a_new_ballot_and_rejects_a_modified_one() {
    let folder = tempfile::tempdir().unwrap();
    let made = make_ballot(folder.path(), CREDENTIAL, "[[0,1],[1,0,0]]\n");
    assert_eq!(made.status.code(), Some(0), "{}", output_text(&made));
    let checked = check(folder.path(), "ballot.json");
    assert_eq!((checked.status.code(), output_text(&checked).as_str()), (Some(0), ""));
    let tracker = output_text(&made).trim().to_owned();
    assert!(tracker.starts_with("tracker: "));
    assert_eq!(
        String::from_utf8(checked.stdout).unwrap(),
        format!("the ballot is valid, {tracker}\n")
    );

    let mut ballot = fs::read(folder.path().join("ballot.json")).unwrap();
    ballot.push(b'\n');
    fs::write(folder.path().join("longer.json"), &ballot).unwrap();
    let refused = check(folder.path(), "longer.json");
    assert_eq!(refused.status.code(), Some(1));
    assert!(
        output_text(&refused)
            .starts_with("longer.json: the ballot is not valid: not canonical from byte "),
        "{}",
        output_text(&refused)
    );

    fs::write(folder.path().join("hints"), "AAAA").unwrap();
    let slow = check(folder.path(), "ballot.json");
    assert_eq!(slow.status.code(), Some(0), "bad hints never decide");
    assert_eq!(
        output_text(&slow),
        "hints: the hints cannot be used: expected 32-byte strings in base64\n"
    );
}

#[test]
fn secrets_are_not_repeated_in_errors() {
    let folder = tempfile::tempdir().unwrap();
    for (credential, choices, message) in [
        ("My9nJ-ruuhJC-Dt8gP-ZhGg1", "[[0,1],[1,0,0]]", "credential: not a credential"),
        (
            "1111J-ruuhJC-Dt8gP-ZhGg1C",
            "[[0,1],[1,0,0]]",
            "credential: the credential is not on this election's list",
        ),
        (CREDENTIAL, "[[1,1],[1,0,0]]", "choices: question 0: choose at least 0 and at most 1"),
        (
            CREDENTIAL,
            "[[0,1],[1,1,0]]",
            "choices: expected JSON with an array of 0s and 1s for each question",
        ),
        (
            CREDENTIAL,
            "[[0,1]]",
            "choices: expected JSON with an array of 0s and 1s for each question",
        ),
        (
            CREDENTIAL,
            "[[0,2],[1,0,0]]",
            "choices: expected JSON with an array of 0s and 1s for each question",
        ),
    ] {
        let refused = make_ballot(folder.path(), credential, choices);
        assert_eq!(refused.status.code(), Some(2));
        assert!(output_text(&refused).starts_with(message), "{}", output_text(&refused));
        assert!(
            !output_text(&refused).contains("ruuhJC") && !output_text(&refused).contains("[["),
            "{}",
            output_text(&refused)
        );
        assert_eq!(names(folder.path()), ["choices", "credential"]);
    }
}

/// A full committee has an odd, bounded size (指导规则 31), but a by-election can fill any number of
/// seats.
#[test]
fn any_number_of_seats_can_be_filled() {
    for seats in ["1", "2", "4", "5"] {
        let folder = tempfile::tempdir().unwrap();
        let plan = [
            "--voters",
            "6",
            "--candidates",
            "5",
            "--seats",
            seats,
            "--matters",
            "0",
            "--trustees",
            "1-of-1",
            "--seed",
            "s",
        ];
        let made =
            yepiao(folder.path(), &[&["simulate"], plan.as_slice(), &["--out", "."]].concat());
        assert_eq!(made.status.code(), Some(0), "{}", output_text(&made));
        let verified = yepiao(folder.path(), &["verify", "record.zip"]);
        assert_eq!(verified.status.code(), Some(0), "{}", output_text(&verified));
    }
}

#[test]
fn simulate_has_defaults_and_prints_only_file_names_when_piped() {
    let folder = tempfile::tempdir().unwrap();
    let help = yepiao(folder.path(), &["simulate", "-h", "--lang", "en"]).stdout;
    assert!(String::from_utf8(help).unwrap().contains("simulate [OPTIONS]\n"));

    let made = yepiao(folder.path(), &["simulate", "--voters", "2"]);

    assert_eq!(output_text(&made), "");
    assert_eq!(made.stdout, b"simulation/people.bel\nsimulation/area.bel\nsimulation/record.zip\n");
    assert!(yepiao(folder.path(), &["verify", "simulation/record.zip"]).status.success());
}

// The `script` command takes different options on other platforms.
#[cfg(target_os = "linux")]
#[test]
fn simulate_shows_progress_on_a_terminal() {
    let folder = tempfile::tempdir().unwrap();
    let line = "\"$PROGRAM\" simulate --lang en --voters 2 --candidates 0 --trustees 1-of-1";

    let output = Command::new("script")
        .args(["--quiet", "--command", line, "/dev/null"])
        .env("PROGRAM", env!("CARGO_BIN_EXE_yepiao"))
        .current_dir(&folder)
        .output()
        .unwrap();

    let screen = String::from_utf8(output.stdout).unwrap();
    for text in ["\rvoting: 0%", "\rcounting", " \rsimulation/people.bel"] {
        assert!(screen.contains(text), "{screen:?}");
    }
}
