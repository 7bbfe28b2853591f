//! Derives scalars from a secret seed. Revealing the seed lets another program reproduce them.

use std::fmt;

use hkdf::Hkdf;
use rand_core::CryptoRng;
use sha2::Sha512;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::group::Scalar;

/// 32 secret bytes from which all randomness of a ballot is derived, except that of its signature.
///
/// A seed is for one sealing only, which consumes it. If it were used for two choices of one voter,
/// both would be encrypted with the same r, and the difference of the ciphertexts would reveal the
/// difference of the choices. Both would also be proved with the same w under two challenges, which
/// reveals r.
#[derive(Zeroize, ZeroizeOnDrop)]
pub struct Seed([u8; 32]);

impl Seed {
    /// Wraps uniformly random secret bytes, such as the seed of a ballot that is being audited
    /// instead of cast.
    pub const fn new(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// A fresh seed.
    pub fn random<R: CryptoRng + ?Sized>(rng: &mut R) -> Self {
        let mut seed = Self([0; 32]);
        rng.fill_bytes(&mut seed.0);
        seed
    }

    /// HKDF-SHA-512 (RFC 5869) of the seed with `info`, without salt (the same as a salt of 64 zero
    /// bytes, or an empty one): 64 bytes, big-endian, mod q.
    pub fn scalar(&self, info: &str) -> Zeroizing<Scalar> {
        let mut bytes = Zeroizing::new([0; 64]);
        // This cannot fail, because 64 bytes is one SHA-512 output and HKDF allows up to 255.
        let _ = Hkdf::<Sha512>::new(None, &self.0).expand(info.as_bytes(), bytes.as_mut_slice());
        Zeroizing::new(Scalar::from_wide_bytes(&mut bytes))
    }
}

impl fmt::Debug for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Seed(…)")
    }
}
