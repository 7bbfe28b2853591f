//! Runs the CLI on records, and compares its reports with the vectors.

use std::fs;
use std::process::{Command, Output};

use serde_json::Value;
use tempfile::TempDir;

/// A temporary folder in which to run the CLI.
pub(crate) struct Workspace(TempDir);

impl Workspace {
    pub(crate) fn with(files: &[(&str, &[u8])]) -> Self {
        let workspace = Self(TempDir::new().unwrap());
        files
            .iter()
            .for_each(|(name, bytes)| fs::write(workspace.0.path().join(name), bytes).unwrap());
        workspace
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.path().join(name)).unwrap()
    }

    pub(crate) fn verify(&self, arguments: &[&str]) -> (Option<i32>, String, String) {
        self.run(&[&["verify"], arguments].concat())
    }

    pub(crate) fn run(&self, arguments: &[&str]) -> (Option<i32>, String, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
        let Output { status, stdout, stderr } =
            command.env_clear().current_dir(self.0.path()).args(arguments).output().unwrap();
        (status.code(), String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap())
    }
}

/// Removes whitespace, so that assertions do not depend on line wrapping.
pub(crate) fn strip_whitespace(text: &str) -> String {
    text.split_whitespace().collect()
}

/// Compares the verifier's report on a record with the named vector.
pub(crate) fn compare_with_vector(name: &str, zip: &[u8]) {
    let file = format!("{name}.zip");
    let workspace = Workspace::with(&[(&file, zip)]);
    let (code, stdout, _) = workspace.verify(&["--json", "--lang", "en", &file]);
    assert_eq!(code, Some(0), "{stdout}");

    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/");
    let record = format!("{folder}{name}.zip");
    let report = format!("{folder}{name}.json");
    if std::env::var("YEPIAO_VECTORS").as_deref() == Ok("write") {
        fs::write(&record, zip).unwrap();
        fs::write(&report, &stdout).unwrap();
    }

    let actual: Value = serde_json::from_str(&stdout).unwrap();
    let expected: Value = serde_json::from_slice(&fs::read(report).unwrap()).unwrap();

    assert_eq!(actual, expected);
    assert_eq!(
        crate::bundles::scenario::audit_zip(&fs::read(record).unwrap()).report.digests.len(),
        actual["files"].as_object().unwrap().len()
    );
}
