//! Signs requests between the service and the operator's helper programs (the SMS gateway and the
//! adapter for a real-name service). The signature is HMAC-SHA-256 (RFC 2104) over the subject, the
//! time and the body.
//!
//! - `Yepiao-Timestamp`: seconds since 1970. It must be within five minutes of the receiver's
//!   clock.
//! - `Yepiao-Key`: the name of a key in the key ring that both sides share.
//! - `Yepiao-Signature`: the hexadecimal HMAC-SHA-256 of `yepiao/SUBJECT|SECONDS|BODY`, computed
//!   with that key.

use std::collections::BTreeMap;

use ring::hmac;
use yepiao_flows::base::secrets::KeyRing;

use crate::prelude::*;

/// Maximum difference between a request's timestamp and the clock, in seconds. Requests outside it
/// are refused, to limit replays.
const MAX_CLOCK_SKEW_SECS: u64 = 300;

/// Header with the time in seconds since 1970.
pub(crate) const TIMESTAMP_HEADER: &str = "Yepiao-Timestamp";
/// Header with the name of the key.
pub(crate) const KEY_HEADER: &str = "Yepiao-Key";
/// The header that contains the signature, in hexadecimal.
pub(crate) const SIGNATURE_HEADER: &str = "Yepiao-Signature";

/// The purpose of a signed request. It is part of the signed text, so that a request cannot be
/// reflected back to its sender or replayed on another route.
#[derive(Debug, Clone, Copy)]
pub enum SignatureSubject {
    /// The service sends a message to the SMS gateway.
    Send,
    /// The SMS gateway reports the delivery of messages.
    Report,
    /// A real-name service reports who a person is.
    Identity,
}

/// The shared keys by name. Signatures made with older keys are still accepted.
#[derive(Clone)]
pub struct SignatureKeys {
    current_key_id: String,
    keys: Arc<BTreeMap<String, hmac::Key>>,
}

impl SignatureSubject {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Send => "gateway/v1|send",
            Self::Report => "gateway/v1|report",
            Self::Identity => "identity/v1|confirm",
        }
    }
}

/// The signed text: `yepiao/SUBJECT|SECONDS|BODY`.
fn signing_input(subject: SignatureSubject, seconds: i64, body: &[u8]) -> Zeroizing<Vec<u8>> {
    let prefix = format!("yepiao/{}|{seconds}|", subject.as_str());
    Zeroizing::new([prefix.as_bytes(), body].concat())
}

impl SignatureKeys {
    /// Builds the HMAC keys from a key ring.
    pub fn new(key_ring: &KeyRing) -> Self {
        let keys = key_ring
            .keys
            .iter()
            .map(|(id, key)| (id.clone(), hmac::Key::new(hmac::HMAC_SHA256, key.as_slice())));
        Self { current_key_id: key_ring.current.clone(), keys: Arc::new(keys.collect()) }
    }

    /// Signs a body. Returns the key's name and the signature, hexadecimal.
    pub fn sign(
        &self,
        subject: SignatureSubject,
        seconds: i64,
        body: &[u8],
    ) -> Option<(&str, String)> {
        let key = self.keys.get(&self.current_key_id)?;
        let signature = hmac::sign(key, &signing_input(subject, seconds, body));
        Some((&self.current_key_id, hex::encode(signature)))
    }

    /// Whether the signature is valid and its timestamp is close to `now`. Both times are in
    /// seconds.
    fn verify(
        &self,
        subject: SignatureSubject,
        key: &str,
        signature: &str,
        seconds: i64,
        now: i64,
        body: &[u8],
    ) -> bool {
        let Some(key) = self.keys.get(key) else { return false };
        let Ok(signature) = hex::decode(signature) else { return false };
        now.abs_diff(seconds) <= MAX_CLOCK_SKEW_SECS
            && hmac::verify(key, &signing_input(subject, seconds, body), &signature).is_ok()
    }
}

/// A request with its signature headers, which have not been verified yet.
pub struct SignedRequest<'r> {
    headers: [Option<&'r str>; 3],
    body: &'r [u8],
}

impl<'r> SignedRequest<'r> {
    /// Collects the signature headers. `header` looks up a header by name.
    pub fn new(header: impl Fn(&str) -> Option<&'r str>, body: &'r [u8]) -> Self {
        Self { headers: [TIMESTAMP_HEADER, KEY_HEADER, SIGNATURE_HEADER].map(header), body }
    }

    /// Whether the signature is valid for this subject and its timestamp is close to `now`.
    pub fn is_valid(
        &self,
        subject: SignatureSubject,
        keys: &SignatureKeys,
        now: Timestamp,
    ) -> bool {
        let [Some(seconds), Some(key), Some(signature)] = self.headers else { return false };
        let Ok(seconds) = seconds.parse() else { return false };
        keys.verify(subject, key, signature, seconds, now.as_seconds(), self.body)
    }
}

#[cfg(test)]
mod tests {
    use yepiao_flows::base::secrets::Secrets;

    use super::*;

    const NOW: i64 = 1_800_000_000;

    #[test]
    fn a_signed_message_cannot_be_altered_replayed_later_or_reflected() {
        let ring = Secrets::demo().gateway.unwrap();
        let signatures = SignatureKeys::new(&ring);
        let (key, signature) = signatures.sign(SignatureSubject::Report, NOW, b"{}").unwrap();
        let verifies = |subject, key: &str, signature: &str, at, body: &[u8]| {
            signatures.verify(subject, key, signature, at, NOW, body)
        };

        assert!(verifies(SignatureSubject::Report, key, &signature, NOW, b"{}"));
        assert!(!verifies(SignatureSubject::Send, key, &signature, NOW, b"{}"), "sent back");
        assert!(
            !verifies(SignatureSubject::Identity, key, &signature, NOW, b"{}"),
            "sent elsewhere"
        );
        assert!(!verifies(SignatureSubject::Report, key, &signature, NOW, b"[]"), "another body");
        assert!(
            !verifies(SignatureSubject::Report, key, &signature, NOW + 1, b"{}"),
            "another time"
        );
        assert!(
            !verifies(SignatureSubject::Report, "other", &signature, NOW, b"{}"),
            "another key"
        );
        for signature in ["", "zz", &signature[1..], &signature[2..], &format!("{signature}00")] {
            assert!(!verifies(SignatureSubject::Report, key, signature, NOW, b"{}"), "{signature}");
        }

        for (at, expected) in [
            (NOW - 301, false),
            (NOW - 300, true),
            (NOW + 300, true),
            (NOW + 301, false),
            (i64::MIN, false),
        ] {
            let (key, signature) = signatures.sign(SignatureSubject::Report, at, b"{}").unwrap();
            assert_eq!(
                verifies(SignatureSubject::Report, key, &signature, at, b"{}"),
                expected,
                "{at}"
            );
        }
    }

    #[test]
    fn the_signature_matches_openssl() {
        let ring = Secrets::demo().gateway.unwrap();
        let (_, signature) =
            SignatureKeys::new(&ring).sign(SignatureSubject::Send, NOW, b"{}").unwrap();
        // printf 'yepiao/gateway/v1|send|1800000000|{}' | openssl dgst -sha256 -mac HMAC -macopt
        // hexkey:KEY, where KEY is printf yepiao/demo/not-a-secret/gateway | sha256sum
        assert_eq!(signature, "0f742241965b37b5f52570677dac468ca78fcfe136e25978594b795709d4de13");
    }
}
