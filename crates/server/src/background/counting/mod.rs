//! Runs the automatic counting steps ([`watch()`]), caches record files ([`get_or_build_record`]),
//! and authorizes their downloads ([`readers`]).

mod body;
pub mod readers;
mod records;
mod watch;

pub use body::FileBody;
pub use records::{CachedFile, FileKind, get_or_build_record, rewrite_record};
pub(crate) use watch::{Backlog, run_due_steps, watch};
