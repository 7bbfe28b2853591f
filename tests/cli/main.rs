//! The commands of the program, run as their users run them. `roll check` is in `tests/roll`; the
//! service's commands are in `tests/service`.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a test may panic"
)]

#[cfg(unix)]
mod credentials;
#[cfg(feature = "service")]
mod demo;
#[cfg(feature = "service")]
mod empty_demo;
mod evidence;
#[cfg(feature = "service")]
mod help;
mod make;
#[path = "../vectors/pack.rs"]
mod pack;
#[cfg(unix)]
mod trustee;
mod verify;
mod verify_inputs;
mod verify_report;
