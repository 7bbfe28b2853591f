//! Caches public attachments in unnamed temporary files. When a whole community opens the same
//! contract, it is decrypted once, and slow downloads do not keep copies of it in memory.

use std::io::Write as _;

use yepiao_flows::voting::convening::annexes;
use yepiao_flows::write_error;
use yepiao_store::base::file::File;

use crate::background::counting::CachedFile;
use crate::prelude::*;
use crate::state::transaction;

/// Returns the content of a public attachment.
pub(crate) fn get_or_decrypt(service: &Service, annex: &File) -> Result<Arc<CachedFile>> {
    let decrypt = || -> Result<CachedFile, Error> {
        let _slot = service.caches().annex_loads.wait();
        let (_, bytes) = transaction::read(service, |ctx| {
            annexes::open(ctx, &annex.community_id, &annex.digest)
        })?;
        service.metrics().record_load("annex");
        write_temp_file(&bytes)
    };
    Ok(service.caches().files.get_or_load(&annex.digest, decrypt)?)
}

fn write_temp_file(bytes: &[u8]) -> Result<CachedFile, Error> {
    let mut file = tempfile::tempfile().map_err(write_error)?;
    file.write_all(bytes).map_err(write_error)?;
    CachedFile::new(file).map_err(write_error)
}
