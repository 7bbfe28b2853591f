//! The third stage: the count, objections and rulings, the final result, and any poll that follows.

pub mod approved_costs;
pub mod basis;
pub mod counting;
pub mod disclosure;
pub(crate) mod disputed_envelopes;
pub mod exact_figures;
pub mod finality;
pub mod headline;
pub mod next_vote;
mod objection_answers;
pub mod objections;
pub mod own_objections;
pub mod paper_count;
pub mod periods;
pub mod repeat;
pub mod restart;
pub mod rulings;
pub mod staffing;
pub mod ties;
