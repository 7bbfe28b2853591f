//! Flows for accounts, communities, their staff, and who may do what.

pub mod access;
pub mod audit;
pub mod audit_progress;
pub mod buildings;
pub mod committee;
pub mod communities;
pub mod estate_rules;
pub(super) mod estate_search;
pub mod idempotency;
pub mod invite;
pub mod join;
pub mod known_browsers;
pub mod me;
pub mod offices;
pub mod password;
pub mod program_tokens;
pub mod rehearsal;
pub mod relay;
pub mod roles;
pub mod second_factor;
pub mod session;
pub mod sign_in;
pub mod sign_in_log;
pub mod staff;
pub mod two_people;
pub mod warnings;
