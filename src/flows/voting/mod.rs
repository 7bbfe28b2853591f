//! Flows for a poll, from its draft to the filed result.

pub(crate) mod annexes;
pub(crate) mod card;
pub(crate) mod casting;
pub(crate) mod counting;
pub(crate) mod documents;
pub(crate) mod doors;
pub(crate) mod filing;
pub(crate) mod log;
pub(crate) mod mandates;
pub(crate) mod memos;
pub(crate) mod next_vote;
pub(crate) mod nominations;
pub(crate) mod notices;
pub(crate) mod objections;
pub(crate) mod opening;
pub(crate) mod own_objections;
pub(crate) mod paper;
pub(crate) mod polls;
pub(crate) mod repeat;
pub(crate) mod restart;
pub(crate) mod review;
pub(crate) mod secrecy;
pub(crate) mod shares;
pub(crate) mod ties;
pub(crate) mod time_stamps;
pub(crate) mod timeline;
