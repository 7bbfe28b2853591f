//! Code shared by all flows: errors, field validation, encryption, files and retention periods.

pub mod budgets;
pub mod cache;
pub mod clock;
pub mod column;
pub mod expiry;
pub mod fields;
pub mod files;
pub(super) mod internal_error;
pub mod law;
pub mod limits;
pub(crate) mod prelude;
pub(super) mod refusal;
pub mod secrets;
pub mod statement;
pub mod submission_limits;
pub(super) mod token;
pub mod touched;
pub mod vault;
