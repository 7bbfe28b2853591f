//! Flows for the work between polls: the committee, its meetings, the board, issues, lists and
//! petitions.

pub mod board;
pub mod duties;
pub mod issues;
pub mod lists;
pub mod lost_periods;
pub mod meetings;
pub mod petitions;
pub mod place;
pub mod take_downs;
pub mod terms;
