//! The refusals of the voting area, by the stage of the poll.

pub(super) mod casting;
pub(super) mod nominations;
pub(super) mod opening;
pub(super) mod paper;
pub(super) mod polls;
pub(super) mod results;
