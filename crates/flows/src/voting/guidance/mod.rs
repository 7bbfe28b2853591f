//! The fifth stage: tells staff what is due and what is wrong, at any point of an election.

pub mod filing_steps;
mod holiday_review;
pub mod obligations;
mod place_review;
pub mod review;
pub mod timeline;
