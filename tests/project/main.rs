//! Tests of the repository itself: build settings, layering, docs and terminology.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a test may panic"
)]

#[cfg(unix)]
mod build_script;
mod checkout;
mod docs;
mod ignored;
mod layers;
#[cfg(feature = "service")]
mod places;
mod scratch;
mod sources;
mod test_imports;
mod words;
