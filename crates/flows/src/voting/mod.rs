//! Flows for a poll, from its draft to the filed result.

pub mod annexes;
pub mod card;
pub mod casting;
pub mod counting;
pub mod documents;
pub mod doors;
pub mod filing;
pub mod log;
pub mod mandates;
pub mod memos;
pub mod next_vote;
pub mod nominations;
pub mod notices;
pub mod objections;
pub mod opening;
pub mod own_objections;
pub mod paper;
pub mod polls;
pub mod repeat;
pub mod restart;
pub mod review;
pub mod secrecy;
pub mod shares;
pub mod ties;
pub mod time_stamps;
pub mod timeline;
