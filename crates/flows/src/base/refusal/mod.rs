//! The errors that flows return to the caller, with a table for each area. Each row has an HTTP
//! status, a stable code, and a message in Chinese and English.
//!
//! To add an error, add a row to its area's table. It becomes a variant of [`Refusal`], which any
//! flow can return. The rows are expanded in this file, so import the names that they use here.
//!
//! The status is a plain number, because flows do not depend on HTTP types. Errors of the HTTP
//! layer itself, such as a malformed request, have their rows in `api`.

#[macro_use]
mod macros;

mod accounts;
mod base;
mod fields;
mod governance;
mod owners;
mod roll_files;
mod samples;
mod upkeep;
mod voting;

use yepiao_assembly::course::CourseRefusal;
use yepiao_assembly::message::quiet::MORNING_HOUR;
use yepiao_assembly::nomination::conflict::Conflict;
use yepiao_assembly::nomination::review::ReviewRefusal;
use yepiao_assembly::roll_import::{AnswersFault, ImportRefusal};
use yepiao_election::record::MAX_VOTERS;

pub use self::fields::{FieldError, InvalidField};
pub use self::samples::Samples;
use crate::base::limits::{
    MAX_ANNEXES, MAX_BOARD_ENTRIES_PER_DAY, MAX_IMPORT_DECISION_TEXT, MAX_IMPORT_DECISIONS,
    MAX_LINES_PER_VOTER, MAX_LIST_SCANS, MAX_MEETINGS_PER_TERM, MAX_MEMOS, MAX_PROGRAM_TOKENS,
    MAX_UNFINISHED_LISTS, NEW_NUMBER_WAIT_DAYS, SAFE_PICTURE_PIXELS, STAIR_REMINDER_DAYS,
    UNDO_TAKE_DOWN_DAYS, UNUSED_ANNEX_DAYS,
};
use crate::base::prelude::*;

/// How a refusal is reported to the caller.
pub struct Description {
    /// The HTTP status.
    pub status: u16,
    /// A stable, machine-readable error code.
    pub code: &'static str,
    /// What is wrong and what to do about it.
    pub text: Text<String>,
}

impl<S: Into<String>> From<(u16, &'static str, Text<S>)> for Description {
    fn from((status, code, text): (u16, &'static str, Text<S>)) -> Self {
        Self { status, code, text: text.map(Into::into) }
    }
}

join_tables! {
    /// Why a request is refused. A refusal is an expected response to the caller, not an internal
    /// error.
    pub enum Refusal from [
        base::rows,
        accounts::rows,
        owners::rows,
        voting::polls::rows,
        voting::nominations::rows,
        voting::opening::rows,
        voting::casting::rows,
        voting::paper::rows,
        voting::results::rows,
        governance::rows,
        upkeep::rows,
    ]
}

impl Refusal {
    /// Adds a list of what has to be corrected to the refusal's usual text.
    pub(crate) fn with_fields(self, fields: Vec<InvalidField>) -> Error {
        let explanation = Explanation { messages: self.describe().text, latest: None, fields };
        Error::Explained(self, Box::new(explanation))
    }
}

const _: () =
    assert!(STAIR_REMINDER_DAYS == 3, "the text of `StairReminded` spells this number out");

/// Describes why a poll cannot move to another step. The status is 409 if the poll's state does not
/// allow the step, and 403 or 422 if the request itself is wrong. The text is only a title, and
/// [`CourseRefusal::words`] gives the details.
fn describe_step(refusal: CourseRefusal) -> Description {
    use CourseRefusal as R;
    let status = match refusal {
        R::WrongRole => 403,
        R::ReasonMissing
        | R::Reason(_)
        | R::EndsBeforeBeginning
        | R::VoteWindow { .. }
        | R::ExtensionTooLong => 422,
        _ => 409,
    };

    let title = match refusal {
        R::WrongPhase(_) => [
            "表决现在的阶段不能做这一步；请看“进度”上的下一步",
            "This cannot be done at the present stage of the poll. See its next step under \
             “Progress”",
        ],
        _ => ["这一步现在还不能做", "This step cannot be taken now"],
    };
    (status, refusal.code(), title).into()
}

/// Writes 50000 as `50,000`.
fn with_commas(number: impl ToString) -> String {
    let digits: Vec<char> = number.to_string().chars().collect();
    digits.rchunks(3).rev().map(String::from_iter).collect::<Vec<_>>().join(",")
}

/// Details of a refusal for one specific request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Explanation {
    /// The message in Chinese and English. It replaces the refusal's default text.
    pub messages: Text<String>,
    /// The latest time that is allowed, if a time was refused.
    pub latest: Option<Timestamp>,
    /// The fields to correct so that the request can succeed.
    pub fields: Vec<InvalidField>,
}
