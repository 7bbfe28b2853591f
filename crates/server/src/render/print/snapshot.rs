//! Compares printable pages with the snapshots in `tests/data/printed`.
//! `src/web/test/browser/printed.test.ts` prints these files with a browser and checks every page.

use std::path::Path;

/// Compares a printed page with its snapshot file. With `UPDATE_SNAPSHOTS=1` it writes the file
/// instead.
pub(super) fn assert_snapshot(name: &str, html: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/printed").join(name);
    if std::env::var_os("UPDATE_SNAPSHOTS").is_some() {
        std::fs::write(&path, html).unwrap();
    }
    assert!(
        html == std::fs::read_to_string(&path).unwrap(),
        "{name} differs: run with UPDATE_SNAPSHOTS=1, then the browser's test"
    );
}
