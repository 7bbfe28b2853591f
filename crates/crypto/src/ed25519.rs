//! Ed25519 signatures (RFC 8032) for the service and its cosigners, implemented with `ring`.
//!
//! These are needed in addition to [`super::signature`] because checkpoints, receipts and
//! certificates are read by tools that support Ed25519 but not Belenios.
//!
//! Implementations disagree on edge cases (Chalkias, Garillot, Nikolaenko, "Taming the many
//! EdDSAs", SSR 2020). We require a key to be the canonical encoding of a prime-order point other
//! than the identity, which `ring` does not check. With such a key, one signature cannot be valid
//! for two messages. `ring` uses the cofactorless equation, requires s < q and compares R as bytes,
//! so any signature accepted here is accepted everywhere. A test checks this against the public
//! test vectors.

use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::signature::{ED25519, Ed25519KeyPair, KeyPair as _, UnparsedPublicKey};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::group::{Encoding, NotAPoint};

/// A public key. [`fmt::Display`], [`FromStr`] and serde use 44 characters of padded base64, which
/// cannot be confused with a hex point or digest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VerifyingKey([u8; 32]);

/// Why a public key is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum KeyFault {
    /// Not 44 characters of base64.
    #[error("expected 32 bytes in base64")]
    Text,
    /// Not the canonical encoding of a prime-order point.
    #[error("not a key: {0}")]
    Point(#[from] NotAPoint),
    /// The key is the identity, for which anyone can sign.
    #[error("not a key: it is the identity element")]
    Identity,
}

impl VerifyingKey {
    /// Parses and validates a key encoded as in RFC 8032 section 5.1.5.
    pub fn from_bytes(bytes: [u8; 32]) -> Result<Self, KeyFault> {
        if Encoding::from_bytes(bytes).decode()?.is_identity() {
            return Err(KeyFault::Identity);
        }
        Ok(Self(bytes))
    }

    /// Restores a key from the output of [`Self::as_bytes`]. This skips validation, which costs as
    /// much as a signature.
    #[cfg(feature = "service")]
    pub const fn from_checked_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// The 32-byte RFC 8032 encoding.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Verifies a 64-byte signature (R, then s) on `message`.
    pub fn verify(&self, message: &[u8], signature: &[u8]) -> bool {
        UnparsedPublicKey::new(&ED25519, self.0).verify(message, signature).is_ok()
    }
}

impl fmt::Display for VerifyingKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&STANDARD.encode(self.0))
    }
}

impl fmt::Debug for VerifyingKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

impl FromStr for VerifyingKey {
    type Err = KeyFault;

    fn from_str(text: &str) -> Result<Self, KeyFault> {
        let bytes = STANDARD.decode(text).map_err(|_| KeyFault::Text)?;
        Self::from_bytes(bytes.try_into().map_err(|_| KeyFault::Text)?)
    }
}

impl Serialize for VerifyingKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for VerifyingKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        text.parse().map_err(de::Error::custom)
    }
}

/// A secret key. `Debug` shows the public one only.
pub struct SigningKey(Ed25519KeyPair);

/// The library refused a seed. Today it accepts all seeds of 32 bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("cannot derive an Ed25519 key from this seed")]
pub struct SeedRefused;

impl SigningKey {
    /// Derives a key from a 32-byte seed (RFC 8032 section 5.1.5), which must be fresh and
    /// uniformly random.
    pub fn from_seed(seed: &[u8; 32]) -> Result<Self, SeedRefused> {
        Ed25519KeyPair::from_seed_unchecked(seed).map(Self).map_err(|_| SeedRefused)
    }

    /// The public key.
    pub fn verifying_key(&self) -> VerifyingKey {
        // A secret times the generator is of prime order, so there is nothing to check.
        let mut bytes = [0; 32];
        for (to, from) in bytes.iter_mut().zip(self.0.public_key().as_ref()) {
            *to = *from;
        }
        VerifyingKey(bytes)
    }

    /// Signs `message` deterministically, returning R followed by s.
    pub fn sign(&self, message: &[u8]) -> [u8; 64] {
        let mut bytes = [0; 64];
        for (to, from) in bytes.iter_mut().zip(self.0.sign(message).as_ref()) {
            *to = *from;
        }
        bytes
    }
}

impl fmt::Debug for SigningKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SigningKey(of {})", self.verifying_key())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes<const N: usize>(text: &str) -> [u8; N] {
        hex::decode(text).unwrap().try_into().unwrap()
    }

    /// RFC 8032 section 7.1, test 2.
    #[test]
    fn keys_and_signatures_match_the_rfc_vectors() {
        let key = SigningKey::from_seed(&bytes(
            "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
        ))
        .unwrap();
        let public = key.verifying_key();
        assert_eq!(
            public.as_bytes(),
            &bytes("3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c")
        );
        assert_eq!(VerifyingKey::from_bytes(*public.as_bytes()), Ok(public));
        assert_eq!(
            format!("{key:?}"),
            "SigningKey(of PUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw=)"
        );

        let signature = key.sign(&[0x72]);
        assert_eq!(
            hex::encode(signature),
            "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"
        );

        assert!(public.verify(&[0x72], &signature));
        assert!(!public.verify(&[0x73], &signature));
        assert!(!public.verify(&[0x72], &signature[..63]));
        assert!(!public.verify(&[0x72], b""));
    }

    #[test]
    fn keys_parse_only_in_canonical_form() {
        let text = "PUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw=";
        assert_eq!(text.parse::<VerifyingKey>().unwrap().to_string(), text);
        for wrong in [
            "",
            "PUAX",
            &text[..43],
            "PUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgx=",
            "PUAXw-hDiVqStwqnTRt-vJyYLM8uxJaMwM1V8Sr0Zgw=",
        ] {
            assert_eq!(wrong.parse::<VerifyingKey>(), Err(KeyFault::Text), "{wrong}");
        }

        let mut identity = [0; 32];
        identity[0] = 1;
        assert_eq!(VerifyingKey::from_bytes(identity), Err(KeyFault::Identity));
        identity[31] = 0x80;
        assert_eq!(
            VerifyingKey::from_bytes(identity),
            Err(KeyFault::Point(NotAPoint::NotCanonical))
        );
        assert_eq!(
            VerifyingKey::from_bytes([0; 32]),
            Err(KeyFault::Point(NotAPoint::NotPrimeOrder))
        );
    }
}
