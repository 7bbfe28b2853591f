//! Keeps public annexes in unnamed temporary files. When a whole estate opens the same contract, it is unsealed once, and slow
//! phones hold no copy of it in memory.

use std::collections::VecDeque;
use std::fmt;
use std::io::Write as _;
use std::sync::{Arc, Mutex, PoisonError};

use crate::api::counting::CachedFile;
use crate::api::service::Service;
use crate::api::{Result, transaction};
use crate::flows::{Error, annexes, write_error};
use crate::store::file::File;

/// Each takes a file descriptor and up to 10 MiB of temporary space.
const MAX_CACHED_FILES: usize = 32;

/// The annexes that were unsealed last, oldest first.
#[derive(Default)]
pub(super) struct AnnexCache(Mutex<VecDeque<Arc<CachedFile>>>);

impl fmt::Debug for AnnexCache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AnnexCache")
    }
}

impl AnnexCache {
    /// Returns the content of a public annex. Only one is unsealed at a time.
    pub(super) fn get_or_unseal(&self, service: &Service, annex: &File) -> Result<Arc<CachedFile>> {
        let mut cache = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(file) = cache.iter().find(|file| file.digest.to_string() == annex.digest) {
            return Ok(Arc::clone(file));
        }
        let (_, bytes) = transaction::read(service, |ctx| annexes::open(ctx, &annex.community_id, &annex.digest))?;
        let file = Arc::new(write_temp_file(&bytes)?);
        if cache.len() >= MAX_CACHED_FILES {
            cache.pop_front();
        }
        cache.push_back(Arc::clone(&file));
        Ok(file)
    }
}

fn write_temp_file(bytes: &[u8]) -> Result<CachedFile, Error> {
    let mut file = tempfile::tempfile().map_err(write_error)?;
    file.write_all(bytes).map_err(write_error)?;
    CachedFile::new(file).map_err(write_error)
}
