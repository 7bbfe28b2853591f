//! Encryption, proofs and signatures over edwards25519, as defined by version 1 of the Belenios
//! protocol.
//!
//! The code is not generic over the group. The wire format fixes it, and concrete types make the
//! equations easier to compare with the papers. We implement the proofs ourselves because they are
//! the core of Yepiao. Curve arithmetic comes from curve25519-dalek, which is used only in
//! [`group`]. On CPUs with AVX-512, the `avx512` module accelerates ballot verification.
//!
//! | module | what it does | source |
//! |---|---|---|
//! | [`group`], [`hash`] | points, scalars, digests and challenges | RFC 8032, Belenios |
//! | [`elgamal`] | encrypts choices so that they can be added | ElGamal |
//! | [`proof`] | proves that a ciphertext is an allowed choice | Cramer, Damgård, Schoenmakers |
//! | `arithmetic`, `avx512` | checks such proofs on eight points at once | RFC 8032 |
//! | [`signature`] | signs ballots and trustees' messages | Schnorr |
//! | [`decryption`], [`strong`] | a trustee's share of the decryption, and the proof that binds it | Chaum, Pedersen |
//! | [`threshold`] | joint keys with threshold decryption | Shamir, Pedersen |
//! | [`dlog`] | recovers the total from a decrypted point | Shanks |
//! | [`seed`] | derives a ballot's randomness | HKDF |
//! | [`channel`], [`age`], [`ed25519`] | sealed messages, encrypted files, the service's signatures | Belenios, C2SP, RFC 8032 |
//!
//! Comments write the group additively. `G` is the generator, `q` is its order and `y` is the
//! election's public key. `H` is SHA-256, `Hq` is SHA-256 read as a big-endian integer mod `q`, and
//! `‖` is concatenation.
//!
//! This crate is internal to Yepiao. Other programs should use `yepiao::crypto`, which is stable.

// Clippy has settings to allow the panic lints in tests, but not these two.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]
#![warn(missing_docs)]

pub mod age;
pub mod arithmetic;
#[cfg(target_arch = "x86_64")]
mod avx512;
pub mod channel;
mod decimal;
pub mod decryption;
pub mod dlog;
pub mod ed25519;
pub mod elgamal;
pub mod group;
pub mod hash;
pub mod proof;
pub mod seed;
pub mod signature;
pub mod strong;
pub mod threshold;
