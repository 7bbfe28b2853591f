//! Whole votes in which everything goes wrong once. Each ends in a record that verifies, also with
//! the independent program.

mod machines;
mod staff;
