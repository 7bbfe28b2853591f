//! An owner registers once, and then votes by phone.

mod cheats;
mod erasure;
mod keys;
mod owners;
mod proofs;
mod queue;
mod races;
mod rules;
mod without_roll;
