//! Tells staff what is due and what is wrong. This reads every stage, and no stage depends on it.

pub mod filing_steps;
mod holiday_review;
pub mod obligations;
mod place_review;
pub mod review;
pub mod timeline;
