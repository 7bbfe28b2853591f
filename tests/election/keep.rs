//! Saves forged files to the folder named by `YEPIAO_KEEP`. `tests/tools/pack-forged` turns them
//! into vectors for the TypeScript verifier.

use std::cell::Cell;
use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

/// The number of files saved under each name.
static KEPT: Mutex<Option<HashMap<String, u32>>> = Mutex::new(None);

thread_local! {
    /// The name set by [`pin_record_name`]. Each test runs in its own thread.
    static PINNED_NAME: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Sets the file name for the current test's records, so that renaming or moving the test does not
/// change it. Call this first if other tests load one of the records by name.
pub(crate) fn pin_record_name(name: &'static str) {
    PINNED_NAME.set(Some(name));
}

/// Saves a record under its pinned name, or under the current test's name by default.
pub(crate) fn save_record(zip: &[u8]) {
    let thread = std::thread::current();
    let test_name = thread.name().unwrap_or("record").replace("::", "-");
    keep(PINNED_NAME.get().unwrap_or(test_name.as_str()), "zip", zip);
}

/// Saves `bytes` as `<name>.<kind>`, or `<name>-2.<kind>` if the name was used before.
pub(crate) fn keep(name: &str, kind: &str, bytes: &[u8]) {
    let Some(folder) = std::env::var_os("YEPIAO_KEEP") else { return };
    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    let count = kept.get_or_insert_default().entry(name.to_owned()).or_default();
    *count += 1;
    let file =
        if *count == 1 { format!("{name}.{kind}") } else { format!("{name}-{count}.{kind}") };
    std::fs::write(std::path::Path::new(&folder).join(file), bytes).unwrap();
}
