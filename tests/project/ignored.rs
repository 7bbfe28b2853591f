//! An ignored test runs only if the test scripts meet all conditions in its reason. With a misspelt
//! condition it would never run.

use std::fs;
use std::path::Path;

const SCRIPTS: [&str; 2] =
    [include_str!("../tools/conditions.sh"), include_str!("../tools/parts.sh")];

fn is_ever_run(reason: &str) -> bool {
    reason.split("; ").all(|condition| {
        SCRIPTS.iter().any(|script| script.contains(&format!("meet \"{condition}\"")))
    })
}

/// Adds the reasons in the Rust files below `path`. An `ignore` without one gives an empty reason.
fn collect_reasons(path: &Path, reasons: &mut Vec<String>) {
    if path.is_dir() && !path.ends_with("web") {
        fs::read_dir(path)
            .unwrap()
            .for_each(|entry| collect_reasons(&entry.unwrap().path(), reasons));
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        let source = fs::read_to_string(path).unwrap();
        // In `stories!` the reason is a parameter.
        let attributes = source
            .lines()
            .map(str::trim)
            .filter(|line| line.starts_with("#[ignore") && !line.contains('$'));
        reasons
            .extend(attributes.map(|line| line.split('"').nth(1).unwrap_or_default().to_owned()));
    }
}

#[test]
fn every_ignored_test_belongs_to_a_test_level_or_is_run_manually() {
    let mut reasons = Vec::new();
    for folder in ["crates", "src", "tests"] {
        collect_reasons(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &mut reasons);
    }
    assert!(reasons.len() > 50, "{reasons:?}");
    reasons.retain(|reason| !reason.ends_with("; by hand") && !is_ever_run(reason));
    assert_eq!(reasons, Vec::<String>::new());
    assert!(!is_ever_run("needs PostgreSQL; needs Postgres") && !is_ever_run(""));
}
