//! SHA-256 digests, their hex and base64 encodings, and the hash-to-scalar function used for
//! Fiat–Shamir challenges.

use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use sha2::{Digest as _, Sha256};

use super::group::{Encoding, Scalar};

/// A SHA-256 digest: 32 bytes. Its text is 64 lower-case hexadecimal digits ([`fmt::Display`],
/// [`FromStr`], serde).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Digest(pub [u8; 32]);

impl Digest {
    /// SHA-256 of `bytes`.
    pub fn of(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }

    /// SHA-256 of the concatenated parts.
    pub fn of_parts(parts: &[&[u8]]) -> Self {
        let hash = parts.iter().fold(Sha256::new(), Sha256::chain_update);
        Self(hash.finalize().into())
    }

    /// Hashes two messages with a common prefix, processing the prefix only once.
    pub fn of_two(prefix: &[u8], suffixes: [&[u8]; 2]) -> [Self; 2] {
        let prefix_hash = Sha256::new_with_prefix(prefix);
        suffixes.map(|suffix| Self(prefix_hash.clone().chain_update(suffix).finalize().into()))
    }

    /// Encodes the digest as 43 characters of unpadded standard base64, as used for fingerprints
    /// and trackers.
    pub fn to_base64(self) -> String {
        STANDARD_NO_PAD.encode(self.0)
    }

    /// Parses the output of [`Self::to_base64`].
    pub fn from_base64(text: &str) -> Option<Self> {
        STANDARD_NO_PAD.decode(text).ok()?.try_into().ok().map(Self)
    }

    /// Formats the first 16 bytes as 39 decimal digits in groups of three, for comparing over the
    /// phone. Digits are less easily misheard than letters.
    pub fn spoken(self) -> String {
        let number = self.0.first_chunk().map_or(0, |bytes| u128::from_be_bytes(*bytes));
        let mut groups = String::with_capacity(51);
        for (index, digit) in format!("{number:039}").chars().enumerate() {
            if index > 0 && index.is_multiple_of(3) {
                groups.push(' ');
            }
            groups.push(digit);
        }
        groups
    }
}

/// An incremental SHA-256 hasher.
#[derive(Clone, Default)]
pub struct Hasher(Sha256);

impl Hasher {
    /// Feeds more bytes to the hasher.
    pub fn update(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    /// Returns the digest of all input.
    pub fn finish(self) -> Digest {
        Digest(self.0.finalize().into())
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(std::str::from_utf8(&write_hex_32(&self.0)).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

/// The text is not 64 lower-case hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not 64 lower-case hexadecimal digits")]
pub struct NotADigest;

impl FromStr for Digest {
    type Err = NotADigest;

    fn from_str(text: &str) -> Result<Self, NotADigest> {
        lower_hex_32(text).map(Self).ok_or(NotADigest)
    }
}

/// Parses exactly 64 lower-case hex digits. The `hex` crate would also accept upper case.
pub(crate) fn lower_hex_32(text: &str) -> Option<[u8; 32]> {
    // This avoids branches, which would be unpredictable here. Invalid characters also produce a
    // value, but the final comparison rejects them.
    let read = |digit: u8| digit.wrapping_add((digit >> 6).wrapping_mul(9)) & 15;
    let mut bytes = [0; 32];
    for (byte, &[high, low]) in bytes.iter_mut().zip(text.as_bytes().as_chunks().0) {
        *byte = read(high) << 4 | read(low);
    }
    (write_hex_32(&bytes) == text.as_bytes()).then_some(bytes)
}

/// The inverse of [`lower_hex_32`]. Checking a ballot calls this hundreds of times, and the `hex`
/// crate is several times slower.
pub(super) fn write_hex_32(bytes: &[u8; 32]) -> [u8; 64] {
    let write =
        |nibble: u8| b"0123456789abcdef".get(usize::from(nibble)).copied().unwrap_or_default();
    let mut text = [0; 64];
    for (pair, byte) in text.as_chunks_mut().0.iter_mut().zip(bytes) {
        *pair = [write(byte >> 4), write(byte & 15)];
    }
    text
}

impl Serialize for Digest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Digest {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        text.parse().map_err(de::Error::custom)
    }
}

/// Accumulates the input to a challenge hash: `Hq(prefix ‖ A_0 ‖ "," ‖ B_0 ‖ "," ‖ …)`.
#[derive(Clone)]
pub struct Transcript(Sha256);

impl Transcript {
    /// Starts a transcript with `prefix`.
    pub fn new(prefix: &[u8]) -> Self {
        Self(Sha256::new_with_prefix(prefix))
    }

    /// Appends `text`.
    #[must_use]
    pub fn text(mut self, text: &[u8]) -> Self {
        self.0.update(text);
        self
    }

    /// Appends the points in hex, separated by commas.
    pub fn points<'a>(mut self, points: impl IntoIterator<Item = &'a Encoding>) -> Self {
        for (index, point) in points.into_iter().enumerate() {
            if index > 0 {
                self.0.update(b",");
            }
            self.0.update(point.hex());
        }
        self
    }

    /// SHA-256 of the text, read as a big-endian integer and reduced mod q.
    pub fn challenge(self) -> Scalar {
        Scalar::from_digest(Digest(self.0.finalize().into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spoken_digest_groups_digits_in_threes() {
        assert_eq!(Digest([0; 32]).spoken(), ["000"; 13].join(" "));
        assert_eq!(
            Digest([255; 32]).spoken(),
            "340 282 366 920 938 463 463 374 607 431 768 211 455"
        );
    }

    #[test]
    fn digests_parse_only_in_canonical_form() {
        let digest = Digest::of(b"");
        let text = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        assert_eq!(digest.to_string(), text);
        assert_eq!(text.parse(), Ok(digest));
        assert_eq!(digest.to_base64(), "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU");

        for wrong in
            ["", "e3b0", &text.to_uppercase(), &format!("{text}00"), &text.replace('e', "+")]
        {
            assert_eq!(wrong.parse::<Digest>(), Err(NotADigest), "{wrong}");
        }
    }

    #[test]
    fn hex_parsing_matches_the_hex_crate_except_for_upper_case() {
        for (place, character) in
            (0..64).flat_map(|place| (0..128).map(move |character| (place, character)))
        {
            let mut text = [b'7'; 64];
            text[place] = character;
            let expected = hex::decode(text).ok().filter(|_| !character.is_ascii_uppercase());
            let read = lower_hex_32(std::str::from_utf8(&text).unwrap());
            assert_eq!(read.map(Vec::from), expected);
            assert!(read.is_none_or(|bytes| write_hex_32(&bytes) == text));
        }
    }
}
