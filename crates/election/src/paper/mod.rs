//! `paper.json`: the totals of the paper ballots, counted by hand and signed (protocol.md Part I,
//! 13).
//!
//! Paper votes are added to the outcome rather than the encrypted tally, because only a voter may
//! hold their key and paper must remain recountable by hand. The tellers' totals ([`Sheet`]) are
//! signed with the service's `paper` key and logged before the trustees agree to decrypt, so
//! neither count can be adjusted to suit the other. A sheet is required even if nobody voted on
//! paper, so that it cannot be suppressed.
//!
//! The tellers keep the physical ballots. The log shows who voted on paper, so a verifier can still
//! [`check`] that those voters could have produced each total.

pub mod check;
mod sheet;
#[cfg(any(feature = "service", test))]
pub mod subsets;
mod tally;
#[cfg(test)]
mod tests;

pub use sheet::{Counting, QuestionTotals, Serials, Sheet, Teller};
pub use tally::{Pile, differences};
