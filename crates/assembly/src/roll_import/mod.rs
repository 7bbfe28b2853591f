//! Reads the spreadsheet of a housing office into the rows of a roll. Takes bytes, not files.
//!
//! An owner who is lost during import loses their vote, and one who is counted twice gets two.
//! Nothing is therefore dropped silently, and each assumption is reported as a [`Note`]. A row is
//! accepted, corrected (only when certain, and always reported), or *waiting* for review with a
//! reason code.
//!
//! [`read()`] turns bytes into cells, [`recognise`] finds the columns, and [`preview()`] builds the
//! roll. Reviewers' decisions are stored and reapplied each time. Rows that only the developer or
//! the property company can complete are exported as a workbook ([`questions()`]) and read back
//! with [`answers()`].

mod address;
mod buildings;
mod cause;
mod cells;
mod code;
mod copies;
mod decision;
mod doubt;
mod draft;
mod estate;
mod field;
mod file;
mod habits;
mod labelled;
mod layout;
mod lines;
mod masked;
mod notes;
mod numbers;
#[cfg(feature = "service")]
mod offers;
mod omissions;
mod preview;
mod questions;
mod reading;
mod samples;
mod section;
mod sheet;
#[cfg(feature = "service")]
pub mod single;
mod stored;
mod template;
pub mod typed;
mod units;
mod value;
mod without_ids;

pub use address::is_implausible_address;
pub use cause::Cause;
pub use cells::discreet_name;
pub use cells::{RowCell, discreet};
pub use code::{Correction, Repair, RowCode, RowPosition, Waiting};
pub use decision::{Action, Decision, UNKNOWN_OWNER};
pub use doubt::Topic;
pub use estate::{Estate, HIDDEN_NUMBER, WordMeaning};
pub use field::Field;
pub use file::read;
pub use labelled::tabulate;
pub use layout::describe_missing_columns;
pub use layout::{Column, Layout, Mapping, recognise};
pub use masked::check_names_are_unmasked;
pub use notes::Note;
#[cfg(feature = "service")]
pub use offers::{Offer, OfferKind, Question};
pub use preview::{ImportedHolder, Preview, Row, preview};
pub use questions::{AnswersFault, RowAnswer, answers, questions};
pub use sheet::{Book, Bound, ImportRefusal};
pub use sheet::{MAX_CELLS, MAX_FILE, MAX_LINES, MAX_PARTS, MAX_SHEETS, MAX_TABLES, MAX_UNPACKED};
pub use template::template;
