//! Prepares the voting: the steps between announcing a poll and opening it.
//!
//! 1. [`trustees`] generate the key.
//! 2. [`voters`] freezes the roll and gives each voter a credential.
//! 3. [`slips`] bring the credentials to the voters, on paper or by message ([`remote`]); [`deliveries`] records who delivered
//!    them.
//! 4. [`prepare()`] writes the opening, a statement that commits to all of the above.
//! 5. [`schedule`] opens the poll at the scheduled time.
//!
//! A person prepares the opening in advance, so that there is time to add anything that is missing and to check the result. After
//! that, the keys, voters and lists are fixed; changing them requires a new poll.

pub(in crate::flows) mod addresses;
pub(crate) mod deliveries;
mod prepare;
pub(crate) mod remote;
pub(crate) mod schedule;
pub(crate) mod slips;
pub(crate) mod trustees;
pub(crate) mod voters;

pub(crate) use prepare::{
    OpeningOptions, ParsedOpening, file, find_opening, find_opening_row, load_active_opening, load_credentials, load_log_key,
    load_opened_or_cancelled, prepare, summary,
};
pub(crate) use voters::to_address;
