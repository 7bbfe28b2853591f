//! Records each vote's channel (online, paper or assisted) and computes turnout by channel.
//!
//! This data is left out of the log, which is public during voting and shows only that a ballot was
//! cast. The ID method and witnesses are evidence in case of a dispute (民诉证据规定 93), so they are
//! published with the record and covered by the certificate.
//!
//! `ballots.jsonl` has one [`mod@line`] for every `ballot` and `paper` entry in the log. [`check`]
//! compares the two files, and [`turnout`] computes `turnout.json` from them.

pub mod approval;
pub mod check;
pub mod line;
pub mod public_turnout;
#[cfg(test)]
mod tests;
pub mod turnout;
