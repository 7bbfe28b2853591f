//! Random secrets for links and refresh tokens. Only their digests are stored.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use chacha20::ChaCha20Rng;
use rand_core::Rng as _;
use ring::digest::{SHA256, digest};
use zeroize::Zeroizing;

/// Generates 32 random bytes as 43 characters, for a link or a cookie.
pub(crate) fn generate(rng: &mut ChaCha20Rng) -> Zeroizing<String> {
    let mut bytes = Zeroizing::new([0; 32]);
    rng.fill_bytes(bytes.as_mut_slice());
    Zeroizing::new(BASE64.encode(bytes.as_slice()))
}

/// Returns the SHA-256 in hexadecimal. A plain hash is enough for secrets of 256 random bits, which
/// cannot be guessed.
pub(crate) fn sha256_hex(text: &str) -> String {
    hex::encode(digest(&SHA256, text.as_bytes()))
}
