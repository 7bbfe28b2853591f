//! Checks and discloses the changes of staff that could affect a poll's result.

mod changes;
mod lock_outs;
pub(crate) mod namesakes;
mod questions;

pub(crate) use changes::{list_addenda, list_confirmed_late, list_incidents};
pub(crate) use lock_outs::{check_may_lock_out, disclose_lock_out};
pub(crate) use questions::list_due_questions;
pub use questions::{StaffQuestion, StaffQuestionKind, confirm_question, list_questions};
