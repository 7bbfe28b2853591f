//! Routes for a poll, from its draft to the filed result.

pub(super) mod annexes;
pub(super) mod casting;
pub(super) mod counting;
pub(super) mod doors;
pub(super) mod enrolments;
pub(super) mod filing;
pub(super) mod identity_checks;
pub(super) mod mandates;
pub(super) mod nominations;
pub(super) mod notices;
pub(super) mod opening;
pub(super) mod owner_changes;
pub(super) mod paper;
pub(super) mod polls;
pub(super) mod rulings;
pub(super) mod shares;
