//! Runs the automatic counting steps ([`watch()`]), caches record files ([`get_or_build_record`]), and authorizes their downloads
//! ([`readers`]).

mod body;
pub(super) mod readers;
mod records;
mod watch;

pub(super) use body::FileBody;
pub(super) use records::{CachedFile, FileKind, get_or_build_record};
pub(super) use watch::watch;
