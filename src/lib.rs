//! Yepiao 业票: verifiable voting for homeowners' assemblies.
//!
//! Two layers can be read alone and decide everything a stranger has to believe: [`crypto`] (pure
//! mathematics on one group) and [`election`] (pure rules: ballots, archives, tallies, the audit).
//! They know no file system beyond the bytes handed to them, no clock, no network and no
//! environment; randomness is a parameter. `tests/project/layers.rs` holds that. What they
//! implement is specified in `docs/spec/protocol.md`.
//!
//! The items documented here are the stable API. The `yepiao-*` crates that implement them are
//! internal, and so are their items marked `#[doc(hidden)]`.

// Clippy's own switches exempt tests from the lints on panics; these two have none.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]
#![warn(missing_docs)]

#[cfg(feature = "service")]
pub mod api;
pub mod cli;
pub mod election;
#[cfg(feature = "service")]
mod pages;

/// The rules of the owners' meeting around the vote: roll import, the stages of a poll,
/// nominations, notices and messages.
pub mod assembly {
    pub use yepiao_assembly::*;
}

/// Encryption, proofs and signatures on edwards25519, as Belenios version 1 defines them.
pub mod crypto {
    pub use yepiao_crypto::*;
}
