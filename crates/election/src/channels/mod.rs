//! The channel of each vote (own device, paper, or help), and how many voters took part by each
//! channel.
//!
//! Why this is not in the log: everybody watches the log while people vote, and it says no more
//! than that a ballot was cast. How its voter was recognised and who witnessed it is evidence for a
//! dispute (民诉证据规定 93); it is published with the record and bound by the certificate.
//! `ballots.jsonl` has one line for every `ballot` and `paper` of the log ([`mod@line`]), each
//! compared with its leaf ([`check`]); `turnout.json` is computed from both ([`turnout`]).

pub mod check;
pub mod line;
#[cfg(test)]
mod tests;
pub mod turnout;
