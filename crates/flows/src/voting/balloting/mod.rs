//! The second stage: the team prepares the voting, reaches the owners and takes their ballots.

pub mod card;
pub mod casting;
pub mod check_offer;
pub mod doors;
pub(crate) mod early_end;
pub mod enrolments;
pub mod findings;
pub mod late_owners;
pub mod mandates;
pub mod opening;
pub mod paper;
pub(crate) mod scales;
pub mod team;
