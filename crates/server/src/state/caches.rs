//! An instance's caches. The operator configures their size limit.

use yepiao_flows::base::cache::{Cache, LoadSlots};

use crate::state::open_files;

/// The size of the file cache as a multiple of the memory limit. A single large record can take
/// several hundred megabytes.
const FILE_BYTES_FACTOR: u64 = 8;
/// Two loads can run at once, so that one large community does not block the others.
const PARALLEL_LOADS: usize = 2;

#[derive(Debug)]
pub struct Caches {
    /// Polls with their credentials, public lists of voters, and tables of shares.
    pub memory: Cache,
    /// Records and attachments, in unnamed temporary files.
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
