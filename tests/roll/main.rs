//! Integration tests for roll import, from a messy spreadsheet to a list of voters.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    clippy::as_conversions,
    clippy::float_arithmetic,
    reason = "a test may panic"
)]

mod appearance;
mod cases;
mod command;
mod decisions;
mod dirt;
mod dirt_found;
mod dirt_more;
mod exports;
mod files;
mod formats;
mod huguang;
mod layouts;
mod limits;
mod names;
mod packing;
mod properties;
mod silence;
mod world;
