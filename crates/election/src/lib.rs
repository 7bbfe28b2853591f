//! The election record and the audit that verifies it.
//!
//! This crate has no access to files, the clock or the network. To trust a result, an auditor needs
//! to read only this crate and [`yepiao_crypto`]. Randomness and time are passed in as parameters,
//! so tests can control both.
//!
//! `docs/develop/architecture.md` says which files an auditor has to read, in which order, and
//! which the audit does not use.
//!
//! # Modules
//!
//! | subject | modules |
//! |---|---|
//! | before the vote | [`roll`] (who may vote, with what weight), [`rules`], [`package`] (the items), [`credential`], [`trustees`], [`parameters`] (the election) |
//! | the vote | [`ballot`], [`log`], [`channels`] (how each vote was cast), [`paper`], [`strike`] (candidates who withdrew or may not serve) |
//! | the count | [`ballot_box`], [`tally`], [`strong`], [`outcome`] (民法典 278), [`certificate`] |
//! | after the count | `disclosure` (what could change the result), `ruling` (recounts and annulments) |
//! | the public edition | [`head_counts`], [`area_bounds`], [`certificate::public`] |
//! | the files | [`archive`] (`.bel`, for every Belenios program), [`record`] (`record.zip`, everything) |
//! | the checks | [`audit`] (one archive), [`record::audit()`] (the whole record) |
//! | consultations and the notice board | `evidence` (`evidence.zip`, with its count and its audit) |
//! | encodings | [`json`] (canonical as the independent tool writes it), [`jcs`] (RFC 8785, for everything that Yepiao itself signs or hashes), [`jws`] (signed documents) |
//! | used by every layer above | `language` (Chinese and English texts), `time` (minute, hour and day) |
//!
//! This crate is internal to Yepiao. Other programs should use `yepiao::election`, which is stable.

// Clippy has settings to allow the panic lints in tests, but not these two.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]

pub mod archive;
pub mod area_bounds;
pub mod audit;
pub mod ballot;
pub mod ballot_box;
pub mod certificate;
pub mod channels;
pub mod count;
pub mod credential;
pub mod der;
pub mod disclosure;
#[cfg(feature = "service")]
mod enums;
pub mod envelope;
// Only the service signs and packs evidence.
#[cfg_attr(not(feature = "service"), allow(dead_code))]
pub mod evidence;
pub mod extract;
pub mod head_counts;
pub mod jcs;
pub mod json;
pub mod jws;
pub mod language;
pub mod log;
pub mod outcome;
pub mod package;
pub mod pair;
pub mod paper;
pub mod parameters;
pub mod participants;
pub mod possession;
pub mod record;
pub mod roll;
pub mod rules;
pub mod ruling;
pub mod serial;
pub mod shape;
pub mod stamp;
pub mod strike;
pub mod strong;
pub mod tally;
pub mod text;
pub mod time;
pub mod trustees;
pub mod weight;
