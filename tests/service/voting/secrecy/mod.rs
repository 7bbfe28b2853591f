//! Tests that the exact areas of a secret ballot reach only those who check the count.

mod public_result;
mod public_routes;
mod records;
mod roles;
mod shuffle;
mod turnout;
