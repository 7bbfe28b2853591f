//! `build.rs`, run by cargo for a package that only prints what it wrote.

#![cfg(test)]

use std::fs;
use std::path::Path;
use std::process::Command;

const MANIFEST: &str = "[package]\nname = 'stub'\nedition = '2024'\n[features]\nservice = []\n[workspace]\n";
const MAIN: &str = r#"fn main() { print!("{}", include_str!(concat!(env!("OUT_DIR"), "/pages.rs"))); }"#;

/// Returns the code that makes the pages part of the program.
fn build(package: &Path) -> String {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["run", "--offline", "--features", "service", "--target-dir", "target"]).env_remove("YEPIAO_PAGES");
    let output = cargo.current_dir(package).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_checkout_that_was_moved_takes_its_own_pages() {
    let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let (before, after) = (folder.path().join("before"), folder.path().join("after"));
    fs::create_dir_all(before.join("src")).unwrap();
    for (name, text) in [("Cargo.toml", MANIFEST), ("build.rs", include_str!("../build.rs")), ("src/main.rs", MAIN)] {
        fs::write(before.join(name), text).unwrap();
    }
    assert!(build(&before).contains("before/src/web/dist"));
    fs::rename(&before, &after).unwrap();
    let code = build(&after);
    assert!(code.contains("after/src/web/dist"), "{code}");
}
