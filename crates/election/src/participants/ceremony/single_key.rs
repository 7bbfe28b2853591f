//! The key of a Single trustee, made without a ceremony.

use std::fmt;

use rand_core::CryptoRng;
use yepiao_crypto::group::Scalar;
use zeroize::Zeroizing;

use super::fresh;
use crate::json::{self, JsonFault};
use crate::trustees::TrusteeKey;

/// The secret key x. It is stored as a decimal number in a JSON string, like belenios-tool's
/// `.privkey` file.
pub struct SingleKey(Zeroizing<Scalar>);

/// The bytes are not a JSON string with a decimal number from 1 to q − 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a trustee's private key: expected a decimal number in quotation marks")]
pub struct NotASingleKey;

impl SingleKey {
    /// A fresh key.
    pub fn random<R: CryptoRng + ?Sized>(rng: &mut R) -> Self {
        Self(fresh(rng))
    }

    /// Reads the key's file.
    pub fn parse(bytes: &[u8]) -> Result<Self, NotASingleKey> {
        let secret = Zeroizing::new(
            json::from_canonical_secret::<Scalar>(bytes).map_err(|_| NotASingleKey)?,
        );
        // A key of zero is not secret.
        if *secret == Scalar::ZERO { Err(NotASingleKey) } else { Ok(Self(secret)) }
    }

    /// Serialises the key for its file.
    pub fn to_json(&self) -> Result<Zeroizing<Vec<u8>>, JsonFault> {
        json::to_canonical_secret(&*self.0)
    }

    /// The secret key x, for use with [`crate::tally::make_share`].
    pub const fn secret(&self) -> &Zeroizing<Scalar> {
        &self.0
    }

    /// The public key X, with a proof of knowledge of x.
    pub fn public<R: CryptoRng + ?Sized>(&self, rng: &mut R) -> TrusteeKey {
        TrusteeKey::single(&self.0, &fresh(rng))
    }
}

impl fmt::Debug for SingleKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SingleKey(…)")
    }
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;

    #[test]
    fn keys_round_trip_and_malformed_keys_are_rejected() {
        let key = SingleKey::random(&mut ChaCha20Rng::from_seed([3; 32]));
        let file = key.to_json().unwrap();
        assert_eq!(SingleKey::parse(&file).unwrap().secret(), key.secret());
        assert_eq!(format!("{key:?}"), "SingleKey(…)");
        for wrong in
            ["", "1", "\"\"", "\"0\"", "\"01\"", "\"-1\"", "\"1\"\n", " \"1\"", "\"1", "null"]
        {
            assert_eq!(SingleKey::parse(wrong.as_bytes()).err(), Some(NotASingleKey), "{wrong}");
        }
        assert!(SingleKey::parse(b"\"1\"").is_ok());
    }
}
