//! The first stage: the poll, its state changes and the records that every later stage uses.

pub mod annexes;
pub mod chronology;
pub mod documents;
pub mod log;
pub mod memos;
pub mod nominations;
pub mod notice_records;
pub mod polls;
pub(crate) mod prelude;
pub mod shares;
pub mod time_stamps;
