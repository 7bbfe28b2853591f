//! Time-based one-time passwords (RFC 6238), with the parameters that every app supports:
//! HMAC-SHA-1, six digits and 30-second steps.

use ring::hmac;
use subtle::ConstantTimeEq as _;

use crate::base::prelude::*;

const STEP_SECONDS: i64 = 30;
const BASE32_ALPHABET: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
/// This many Base32 characters hold 160 bits, as RFC 4226 recommends in section 4.
const KEY_TEXT_LEN: usize = 32;

/// The latest time step whose code is accepted at `now`.
pub(super) const fn last_accepted_step(now: Timestamp) -> i64 {
    now.as_seconds().div_euclid(STEP_SECONDS).saturating_add(1)
}

/// The secret that an app shares with the service.
#[derive(Serialize, Deserialize)]
pub(super) struct Key(Zeroizing<Vec<u8>>);

impl Key {
    /// Parses 32 characters of upper-case Base32 (RFC 4648).
    pub(super) fn parse(text: &str) -> Option<Self> {
        if text.len() != KEY_TEXT_LEN {
            return None;
        }

        let mut bytes = Zeroizing::new(Vec::with_capacity(KEY_TEXT_LEN));
        for group in text.as_bytes().chunks(8) {
            let mut bits = 0_u64;
            for character in group {
                let value = BASE32_ALPHABET.iter().position(|known| known == character)?;
                bits = (bits << 5) | u64::try_from(value).ok()?;
            }

            let [_, _, _, decoded @ ..] = bits.to_be_bytes();
            bytes.extend(decoded);
        }
        Some(Self(bytes))
    }

    /// Computes the code for one time step (RFC 4226, section 5.3).
    fn compute_code(&self, step: i64) -> Option<String> {
        let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &self.0);
        let tag = hmac::sign(&key, &step.to_be_bytes());
        let digest: &[u8] = tag.as_ref();

        let offset = usize::from(digest.last()? & 0x0f);
        let number = u32::from_be_bytes(*digest.get(offset..)?.first_chunk::<4>()?) & 0x7fff_ffff;
        Some(format!("{:06}", number % 1_000_000))
    }

    /// Returns the latest time step that has this code. One step either side of `now` is accepted,
    /// to allow for slow typing and inexact clocks.
    pub(super) fn find_step(&self, code: &str, now: Timestamp) -> Option<i64> {
        let current = now.as_seconds().div_euclid(STEP_SECONDS);

        [last_accepted_step(now), current, current.saturating_sub(1)].into_iter().find(|step| {
            self.compute_code(*step)
                .is_some_and(|expected| expected.as_bytes().ct_eq(code.as_bytes()).into())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The key of both RFCs, `12345678901234567890`.
    const RFC_KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    #[test]
    fn codes_match_rfc_6238_appendix_b() {
        let key = Key::parse(RFC_KEY).unwrap();
        let vectors = [
            (59, "94287082"),
            (1_111_111_109, "07081804"),
            (1_111_111_111, "14050471"),
            (1_234_567_890, "89005924"),
            (2_000_000_000, "69279037"),
            (20_000_000_000, "65353130"),
        ];

        // The RFC lists eight digits, of which a six-digit code is the end.
        for (seconds, code) in vectors {
            assert_eq!(
                key.find_step(&code[2..], Timestamp::from_millis(seconds * 1000)),
                Some(seconds / 30),
                "{code}"
            );
        }
    }

    #[test]
    fn only_neighbouring_steps_are_accepted() {
        let key = Key::parse(RFC_KEY).unwrap();
        // These are the codes for the counters 0 to 4 in RFC 4226, appendix D.
        let codes = ["755224", "287082", "359152", "969429", "338314"];

        let steps = codes.map(|code| key.find_step(code, Timestamp::from_millis(60_000)));
        assert_eq!(steps, [None, Some(1), Some(2), Some(3), None]);
    }

    #[test]
    fn malformed_keys_are_rejected() {
        for text in ["", &RFC_KEY[8..], &RFC_KEY.replace('G', "1"), &"é".repeat(16)] {
            assert!(Key::parse(text).is_none(), "{text}");
        }
    }
}
