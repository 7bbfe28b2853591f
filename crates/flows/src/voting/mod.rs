//! Flows for a poll, from its draft to the filed result.
//!
//! The stages are in the order of an election, and each imports only earlier ones: [`convening`],
//! [`balloting`], [`results`], [`reports`] and [`guidance`].

pub mod balloting;
pub mod convening;
pub mod guidance;
pub mod reports;
pub mod results;
