//! Routes for the work between polls: the committee, its meetings, the board, issues, lists and
//! petitions.

pub(super) mod board;
pub(super) mod duties;
pub(super) mod issues;
pub(super) mod lists;
pub(super) mod meetings;
pub(super) mod petitions;
pub(super) mod take_downs;
pub(super) mod terms;
