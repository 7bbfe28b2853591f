//! Tests the settings for building on other platforms. `tests/checks/cross` runs a real
//! cross-build.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Returns the curve25519 backend that `.cargo/config.toml` selects. Only a build script runs, so
/// the target need not be installed.
fn find_backend(target: &str) -> String {
    let package = crate::scratch::create_folder();
    for (name, text) in [
        (
            "Cargo.toml",
            "[package]\nname = 'stub'\nedition = '2024'\n[lib]\npath = 'lib.rs'\n[workspace]\n",
        ),
        ("config.toml", include_str!("../../.cargo/config.toml")),
        (
            "build.rs",
            r#"fn main() { panic!("backend <{}>", std::env::var("CARGO_CFG_CURVE25519_DALEK_BACKEND").unwrap_or_default()) }"#,
        ),
        ("lib.rs", ""),
    ] {
        fs::write(package.path().join(name), text).unwrap();
    }

    let mut cargo = Command::new(env!("CARGO"));
    cargo.args([
        "check",
        "--offline",
        "--config",
        "config.toml",
        "--target-dir",
        "target",
        "--target",
        target,
    ]);
    let stderr = String::from_utf8(
        cargo.current_dir(&package).env_remove("RUSTFLAGS").output().unwrap().stderr,
    )
    .unwrap();

    let backend = stderr.split_once("backend <").and_then(|(_, rest)| rest.split_once('>'));
    backend.unwrap_or_else(|| panic!("{stderr}")).0.to_owned()
}

#[test]
fn avx512_is_enabled_only_on_x86_64() {
    assert_eq!(find_backend("x86_64-unknown-linux-gnu"), "avx512");
    for target in
        ["aarch64-unknown-linux-gnu", "aarch64-apple-darwin", "loongarch64-unknown-linux-gnu"]
    {
        assert_eq!(find_backend(target), "", "{target}");
    }
}

fn run_git(folder: &Path, arguments: &[&str]) {
    // Inside a git hook, GIT_DIR and GIT_INDEX_FILE would send these commands to the real
    // repository.
    let outside =
        std::env::vars_os().filter(|(name, _)| !name.as_encoded_bytes().starts_with(b"GIT_"));
    let output = Command::new("git")
        .env_clear()
        .envs(outside)
        .args(arguments)
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[test]
#[ignore = "needs git"]
fn autocrlf_does_not_change_line_endings() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let migration = "SELECT 1;\n";
    fs::write(folder.join(".gitattributes"), include_str!("../../.gitattributes")).unwrap();
    fs::write(folder.join("0001.sql"), migration).unwrap();

    run_git(folder, &["init"]);
    run_git(folder, &["add", "."]);
    run_git(
        folder,
        &["-c", "core.autocrlf=true", "checkout-index", "--all", "--prefix", "windows/"],
    );
    assert_eq!(fs::read_to_string(folder.join("windows/0001.sql")).unwrap(), migration);
}

/// Git for Windows checks out a link as a text file with the target's path, which `include_str!`
/// would embed without complaint.
#[test]
#[ignore = "needs a git checkout"]
fn the_repository_has_no_symbolic_links() {
    let output = Command::new("git").args(["ls-files", "--stage"]).output().unwrap();
    let files = String::from_utf8(output.stdout).unwrap();
    assert!(files.contains("Cargo.toml"), "{}", String::from_utf8_lossy(&output.stderr));

    let links: Vec<&str> = files.lines().filter(|line| line.starts_with("120000 ")).collect();
    assert!(links.is_empty(), "{links:?}");
}

/// Docker's patterns work like Git's, except that each is anchored at the root.
#[test]
#[ignore = "needs git"]
fn git_and_docker_leave_out_secrets_and_dumps() {
    let docker: String = include_str!("../../.dockerignore")
        .lines()
        .filter(|line| !line.is_empty())
        .flat_map(|line| ["/", line, "\n"])
        .collect();
    let private = [
        "secrets/yepiao.toml",
        "secrets/pgpass",
        "secrets/database-password",
        "secrets.toml",
        ".env",
        "yepiao-2027-01-31.dump",
        "backups/yepiao-2027-01-31.dump.age",
        "backups/yepiao.db",
        "yepiao.db-wal",
    ];

    for patterns in [include_str!("../../.gitignore"), &docker] {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join(".gitignore"), patterns).unwrap();
        run_git(folder.path(), &["init"]);
        for path in private {
            run_git(folder.path(), &["check-ignore", path]);
        }

        // Git refuses to add what is ignored.
        fs::create_dir_all(folder.path().join("crates/flows/src/base")).unwrap();
        fs::write(folder.path().join("crates/flows/src/base/secrets.rs"), "").unwrap();
        run_git(folder.path(), &["add", "crates/flows/src/base/secrets.rs"]);
    }
}
