//! Checks the `--json` output of the commands that need no service.

use super::json_output::check_output;
use super::releases::RELEASES;
use super::stored::unpacked;

#[test]
fn verify_json_output_matches_each_release() {
    for release in RELEASES {
        let folder = unpacked(release);
        let check = |command, printed| check_output(release, folder.path(), command, 0, printed);

        check(
            "verify record.zip --against closed.zip --checkpoint head --receipt receipt",
            "verify-record.json",
        );
        check("verify record/people.bel", "verify-archive.json");

        if release.has_evidence {
            check("verify record.zip --extract extract", "verify-extract.json");
            check("verify evidence/survey.zip --receipt evidence/survey.txt", "verify-list.json");
            check(
                "verify evidence/survey-full.zip --receipt evidence/survey.txt",
                "verify-list-full.json",
            );
            check("verify evidence/board.zip --checkpoint evidence/board.txt", "verify-board.json");
        }
    }
}

#[test]
fn receipt_and_roll_check_json_output_matches_each_release() {
    for release in RELEASES {
        let folder = unpacked(release);
        std::fs::write(folder.path().join("roll.csv"), include_str!("e0d8f23/output/roll.csv"))
            .unwrap();

        check_output(
            release,
            folder.path(),
            "receipt receipt --poll record.zip",
            0,
            "receipt.json",
        );
        check_output(release, folder.path(), "roll check roll.csv", 1, "roll-check.json");
    }
}
