//! Yepiao 业票: verifiable voting for homeowners' assemblies.
//!
//! An auditor only needs to review two modules: [`crypto`] (the mathematics) and [`election`] (the
//! rules for ballots, archives, tallies and audits). Neither uses the file system, the clock, the
//! network or the environment, and both take randomness as a parameter. `tests/project/layers.rs`
//! enforces this. The protocol is specified in `docs/spec/protocol.md`.
//!
//! This library serves the program, its tests and its benchmarks, and may change with any version.

// Clippy has settings that exempt tests from the panic lints, but not from these two.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]
#![warn(missing_docs)]

pub mod cli;
pub mod election;
#[cfg(feature = "service")]
pub mod pages;

/// The procedures of an owners' meeting: roll import, the stages of a poll, nominations, notices
/// and messages.
pub mod assembly {
    pub use yepiao_assembly::{course, message, nomination, notice, role, roll_import, search};
}

/// Encryption, proofs and signatures on edwards25519, as Belenios version 1 defines them.
pub mod crypto {
    pub use yepiao_crypto::{
        age, channel, decryption, dlog, ed25519, elgamal, group, hash, proof, seed, signature,
        strong, threshold,
    };
}

// Only the benchmarks use it, but a dev-dependency would be compiled for every test.
#[cfg(feature = "bench")]
use criterion as _;
