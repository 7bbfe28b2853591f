//! Tests the library's cryptography, rules and audits using test vectors, forged archives and
//! records, and `belenios-tool`.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a test may panic"
)]

mod agenda;
mod archive_bytes;
mod archives;
mod bundles;
mod ceremony;
mod disclosure;
mod disclosure_samples;
mod forged;
mod forged_hints;
mod formation;
mod hostile_costs;
mod interop;
mod keep;
mod own_vectors;
#[path = "../vectors/pack.rs"]
mod pack;
mod poll_course;
mod public_vectors;
mod strong;
mod tampered;
mod vectors;
mod vectors_ceremony;
mod vectors_custody;
mod vectors_outcome;
mod vectors_record;
mod weak_proof;
mod web_ballots;
