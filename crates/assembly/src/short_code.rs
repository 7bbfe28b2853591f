//! The short 查票码: the first 60 bits of a ballot's tracker as 12 characters that can be read
//! aloud and typed.
//!
//! The code is only for looking up a ballot. A dishonest service could brute-force a 60-bit
//! collision, so proofs use the whole tracker.

use std::fmt;

use yepiao_crypto::hash::Digest;
use yepiao_election::serial::{ALPHABET, typed_characters, value};

/// The number of characters in a code. Each encodes five bits.
const LENGTH: usize = 12;

/// A short code. Printed as `K7P4-92XD-M3TA`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ShortCode(u64);

impl ShortCode {
    /// The code of the ballot with this digest.
    pub fn from_digest(digest: &Digest) -> Self {
        let [a, b, c, d, e, f, g, h, ..] = digest.0;
        Self(u64::from_be_bytes([a, b, c, d, e, f, g, h]) >> 4)
    }

    /// Reads what a person typed, as leniently as a slip's serial.
    pub fn parse(text: &str) -> Option<Self> {
        let digits: Vec<u8> = typed_characters(text)
            .take(LENGTH.saturating_add(1))
            .map(value)
            .collect::<Option<_>>()?;
        (digits.len() == LENGTH)
            .then(|| Self(digits.into_iter().fold(0, |bits, digit| bits << 5 | u64::from(digit))))
    }

    /// The hex prefix of any ballot digest with this code.
    pub fn digest_prefix(self) -> String {
        format!("{:015x}", self.0)
    }
}

impl fmt::Display for ShortCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, shift) in (0..60_u32).step_by(5).rev().enumerate() {
            let digit = usize::try_from(self.0.wrapping_shr(shift) & 31)
                .ok()
                .and_then(|digit| ALPHABET.get(digit));
            let hyphen = if matches!(place, 4 | 8) { "-" } else { "" };
            write!(f, "{hyphen}{}", char::from(*digit.ok_or(fmt::Error)?))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_encodes_a_prefix_of_the_digest() {
        let digest = Digest::of(b"abc");
        let code = ShortCode::from_digest(&digest);
        assert_eq!(code.to_string(), "Q9W1-DFWF-077Y");
        assert_eq!(code.digest_prefix(), "ba7816bf8f01cfe");
        assert_eq!(ShortCode::from_digest(&Digest([0; 32])).digest_prefix(), "0".repeat(15));
    }

    #[test]
    fn parsing_tolerates_case_width_separators_and_lookalike_characters() {
        let code = Some(ShortCode::from_digest(&Digest::of(b"abc")));
        for typed in [
            "Q9W1-DFWF-077Y",
            "q9wl dfwf o77y",
            "Ｑ９ＷＩ－ＤＦＷＦ\u{3000}０７７Ｙ",
            "Q9W1DFWF077Y",
        ] {
            assert_eq!(ShortCode::parse(typed), code, "{typed}");
        }
        for typed in ["", "Q9W1-DFWF-077", "Q9W1-DFWF-077Y0", "Q9W1-DFWF-077U", "Q9W1-DFWF-077票"]
        {
            assert_eq!(ShortCode::parse(typed), None, "{typed}");
        }
    }
}
