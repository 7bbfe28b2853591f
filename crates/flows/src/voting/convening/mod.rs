//! The first stage: a poll from its draft to the announcement, and the records that it keeps.

pub mod annexes;
pub mod chronology;
pub mod documents;
pub mod log;
pub mod memos;
pub mod nominations;
pub mod notice_records;
pub mod polls;
pub mod shares;
pub mod time_stamps;
