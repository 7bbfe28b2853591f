//! Runs the script that the verification guide gives auditors for checking each ballot.

use std::fs;
use std::process::Command;

use super::samples::{mini, mini_with_invalid_second_ballot, test_path};
use super::tool::Tool;

/// Runs the guide's script on an archive, and returns the first word of each line that it prints.
fn run_script(tool: &Tool, archive: &[u8]) -> Vec<String> {
    let guide = fs::read_to_string(test_path("../docs/guide/verify.md")).unwrap();
    let mut blocks = guide.split("```").filter_map(|block| block.strip_prefix("sh\n"));
    let script = blocks.find(|block| block.contains("verify-ballot")).unwrap();

    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("people")).unwrap();
    fs::write(folder.path().join("people/people.bel"), archive).unwrap();

    // The tool under test is not necessarily on the PATH.
    let output = Command::new("bash")
        .arg("-c")
        .arg(format!("belenios-tool() {{ command \"$TOOL\" \"$@\"; }}\n{script}"))
        .env("TOOL", tool.program())
        .current_dir(folder.path())
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");

    let printed = String::from_utf8(output.stdout).unwrap();
    printed.lines().map(|line| line.split(' ').next().unwrap().to_owned()).collect()
}

#[test]
#[ignore = "needs belenios-tool; needs jq"]
fn the_guides_script_reports_only_the_invalid_ballot() {
    for tool in Tool::all() {
        assert_eq!(run_script(tool, &fs::read(mini()).unwrap()), ["valid", "valid"]);
        assert_eq!(run_script(tool, &mini_with_invalid_second_ballot()), ["valid", "INVALID"]);
    }
}
