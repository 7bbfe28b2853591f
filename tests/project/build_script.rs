//! Tests `build.rs` in a stub package that prints the generated code.

use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

const MANIFEST: &str =
    "[package]\nname = 'stub'\nedition = '2024'\n[features]\nservice = []\n[workspace]\n";
const MAIN: &str =
    r#"fn main() { print!("{}", include_str!(concat!(env!("OUT_DIR"), "/pages.rs"))); }"#;

/// Returns a folder with the package in `before`, and an npm that builds nothing but fails without
/// the manual.
fn make_package() -> TempDir {
    let folder = crate::scratch::create_folder();
    let package = folder.path().join("before");
    let npm = folder.path().join("npm");

    fs::create_dir_all(package.join("src")).unwrap();
    for (name, text) in [
        ("Cargo.toml", MANIFEST),
        ("build.rs", include_str!("../../build.rs")),
        ("src/main.rs", MAIN),
    ] {
        fs::write(package.join(name), text).unwrap();
    }
    symlink(concat!(env!("CARGO_MANIFEST_DIR"), "/src/web"), package.join("src/web")).unwrap();
    symlink(concat!(env!("CARGO_MANIFEST_DIR"), "/docs"), package.join("docs")).unwrap();

    // The pages are built in another folder, so npm has to be told where the manual is.
    fs::write(&npm, "#!/bin/sh\ntest -f \"$YEPIAO_MANUAL/README.md\"\n").unwrap();
    fs::set_permissions(&npm, fs::Permissions::from_mode(0o755)).unwrap();
    folder
}

/// Builds the stub and returns the generated code that embeds the web app.
fn build(folder: &Path, package: &str, arguments: &[&str], pages: &str) -> String {
    let mut cargo = Command::new(env!("CARGO"));
    cargo
        .args(["run", "--offline", "--features", "service"])
        .args(arguments)
        .current_dir(folder.join(package));
    cargo
        .env("PATH", format!("{}:{}", folder.display(), std::env::var("PATH").unwrap()))
        .env("YEPIAO_PAGES", pages);

    let output = cargo.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_moved_checkout_embeds_its_own_web_app() {
    let folder = make_package();
    let build = |package| build(folder.path(), package, &["--target-dir", "target"], "");
    assert!(build("before").contains("before/target/debug/build/"));

    fs::rename(folder.path().join("before"), folder.path().join("我的 work")).unwrap();
    let code = build("我的 work");
    assert!(code.contains("我的 work/target/debug/build/"), "{code}");
    assert!(code.contains("allow_missing = false"), "{code}");
}

#[test]
fn a_release_build_follows_its_target_folder_and_requires_the_web_app() {
    let folder = make_package();
    let build = |target, pages| {
        build(folder.path(), "before", &["--release", "--target-dir", target], pages)
    };
    assert!(build("../first", "").contains("first/release/build/"));

    fs::rename(folder.path().join("first"), folder.path().join("second")).unwrap();
    let code = build("../second", "");
    assert!(
        code.contains("second/release/build/") && code.contains("allow_missing = false"),
        "{code}"
    );
    assert!(build("../second", "none").contains("allow_missing = true"));
}
