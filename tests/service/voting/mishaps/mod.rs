//! End-to-end polls in which many things go wrong. Each must still produce a record that passes
//! both our verifier and the independent one.

mod machines;
mod staff;
