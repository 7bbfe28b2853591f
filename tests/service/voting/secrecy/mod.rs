//! Tests that the exact areas of a secret ballot reach only those who check the count.

mod records;
mod roles;
mod turnout;
