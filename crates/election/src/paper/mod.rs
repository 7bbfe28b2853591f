//! `paper.json`: the totals of the paper ballots, counted by hand and signed (protocol.md Part I,
//! 13).
//!
//! Paper votes are added to the outcome, not to the encrypted tally: nobody else may hold a voter's
//! key, and paper must stay recountable by hand. The tellers' totals by people and area ([`Sheet`])
//! are signed with the service's `paper` key and logged before the trustees agree on the tallies
//! that they decrypt, so that neither count can be adapted to the other. Every record has a sheet,
//! also when nobody voted on paper: a missing one could have been suppressed.
//!
//! The papers themselves stay with the tellers. What follows without them is checked ([`check`]):
//! the log says who voted on paper, so each total must be one that some of these voters can have
//! given.

pub mod check;
mod sheet;
mod tally;
#[cfg(test)]
mod tests;

// Released under this name.
#[doc(hidden)]
pub use sheet::QuestionTotals as Counted;
pub use sheet::{Counting, QuestionTotals, Serials, Sheet, Teller};
pub use tally::{Pile, differences};
