//! Tests of the work between polls: the committee, its meetings, the board, issues, lists and petitions.

pub(crate) mod board;
pub(crate) mod issues;
pub(crate) mod meetings;
pub(crate) mod named_lists;
pub(crate) mod petitions;
pub(crate) mod terms;
