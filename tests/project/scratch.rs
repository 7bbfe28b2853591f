//! Temporary folders for tests that run Cargo.

use tempfile::TempDir;

/// Returns an empty folder inside Cargo's target folder.
pub(crate) fn create_folder() -> TempDir {
    // Cargo only creates the parent when it compiles a test, and CI deletes it before each run.
    let parent = env!("CARGO_TARGET_TMPDIR");
    std::fs::create_dir_all(parent).unwrap();

    tempfile::tempdir_in(parent).unwrap()
}
