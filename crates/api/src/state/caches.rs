//! What an instance keeps between requests, within the limit that the operator sets.

use yepiao_flows::base::cache::{Cache, LoadSlots};

use crate::state::open_files;

/// Temporary files may take this many times the limit of the memory, because one large record has
/// some hundred megabytes.
const FILE_BYTES_FACTOR: u64 = 8;
/// Two, so that one large community does not hold up the others.
const PARALLEL_LOADS: usize = 2;

#[derive(Debug)]
pub struct Caches {
    /// Polls with their credentials, public lists of voters, and tables of shares.
    pub memory: Cache,
    /// Records and annexes, in unnamed temporary files.
    pub files: Cache,
    pub(crate) poll_loads: LoadSlots,
    pub(crate) record_loads: LoadSlots,
    pub(crate) annex_loads: LoadSlots,
}

impl Caches {
    pub fn new(max_bytes: u64) -> Self {
        let max_files = u64::try_from(open_files::max_cached_downloads()).unwrap_or(u64::MAX);
        Self {
            memory: Cache::new(max_bytes),
            files: Cache::with_max_entries(max_bytes.saturating_mul(FILE_BYTES_FACTOR), max_files),
            poll_loads: LoadSlots::new(PARALLEL_LOADS),
            record_loads: LoadSlots::new(PARALLEL_LOADS),
            annex_loads: LoadSlots::new(PARALLEL_LOADS),
        }
    }
}
