//! Prepares the voting: the steps between announcing a poll and opening it.
//!
//! 1. [`trustees`] generate the key, unless the poll uses a [`service_key`].
//! 2. [`voters`] freezes the roll and gives each voter a credential.
//! 3. [`slips`] bring the credentials to the voters, on paper or by message ([`remote`]);
//!    [`deliveries`] records who delivered them.
//! 4. [`prepare()`] writes the opening, a statement that commits to all of the above.
//! 5. [`schedule`] opens the poll at the scheduled time.
//!
//! A person prepares the opening in advance, so that there is time to add anything that is missing
//! and to check the result. After that, the keys, voters and lists are fixed; changing them
//! requires a new poll.

pub(crate) mod addresses;
pub mod deliveries;
mod prepare;
pub mod remote;
pub mod schedule;
pub mod service_key;
pub mod slip_origins;
pub mod slips;
pub mod trustees;
pub mod voters;

pub use prepare::{
    OpeningOptions, file, find_opening, find_opening_row, load_log_key, prepare,
    prepare_missing_voters, summary,
};
pub(crate) use prepare::{
    ParsedOpening, load_active_opening, load_credentials, load_opened_or_cancelled,
};
pub use voters::to_address;
