//! Runs the automatic counting steps ([`watch()`]), caches record files ([`get_or_build_record`]), and authorizes their downloads
//! ([`readers`]).

mod body;
pub(in crate::api) mod readers;
mod records;
mod watch;

pub(in crate::api) use body::FileBody;
pub(in crate::api) use records::{CachedFile, FileKind, get_or_build_record};
pub(in crate::api) use watch::watch;
