//! The cryptography: encryption, proofs and signatures on one group, edwards25519, as Belenios
//! version 1 defines them.
//!
//! Why one group and no generic parameter: the wire format fixes it, and a reader who compares the
//! equations with the papers should not have to follow type parameters. Why our own proofs: Yepiao
//! exists for them. The arithmetic on the curve is curve25519-dalek's, used in [`group`] only.
//! Where the processor has AVX-512, `avx512` computes the public part of a ballot's check.
//!
//! | module | what it does | source |
//! |---|---|---|
//! | [`group`], [`hash`] | points, scalars, digests and challenges | RFC 8032, Belenios |
//! | [`elgamal`] | encrypts choices so that they can be added | ElGamal |
//! | [`proof`] | proves that a ciphertext is an allowed choice | Cramer, Damgård, Schoenmakers |
//! | `arithmetic`, `avx512` | checks such proofs on eight points at once | RFC 8032 |
//! | [`signature`] | signs ballots and trustees' messages | Schnorr |
//! | [`decryption`], [`strong`] | a trustee's share of the decryption, and the proof that binds it | Chaum, Pedersen |
//! | [`threshold`] | joint keys, of which some members suffice | Shamir, Pedersen |
//! | [`dlog`] | finds the number behind a decrypted point | Shanks |
//! | [`seed`] | derives a ballot's randomness | HKDF |
//! | [`channel`], [`age`], [`ed25519`] | sealed messages, encrypted files, the service's signatures | Belenios, C2SP, RFC 8032 |
//!
//! Notation, used in every comment: points are written additively; `G` is the generator, `q` its
//! order, `y` the election's public key, `H` SHA-256, `Hq` SHA-256 read as a big-endian integer and
//! reduced mod `q`, `‖` concatenation of texts.
//!
//! This crate is internal to Yepiao. Other programs should use `yepiao::crypto`, which is stable.

// Clippy's own switches exempt tests from the lints on panics; these two have none.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]
#![warn(missing_docs)]

pub mod age;
#[doc(hidden)]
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
