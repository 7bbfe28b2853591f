//! Credentials: the private text on a voter's slip, its public point, and the published list with
//! weights.

use std::collections::HashMap;
use std::fmt;

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{DecodedPoints, Encoding, NotAPoint, Point, Scalar};
use yepiao_crypto::hash::Digest;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::count::Count;
use super::json::{self, JsonFault};
use super::parameters::BASE58;
use crate::weight::Weight;

/// A private credential: 22 characters of Base58 written `XXXXX-XXXXXX-XXXXX-XXXXXX`. Anyone who
/// has it can vote.
#[derive(Clone, PartialEq, Eq, Zeroize, ZeroizeOnDrop)]
pub struct PrivateCredential(String);

/// The text is not of the form `XXXXX-XXXXXX-XXXXX-XXXXXX` in Base58.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "not a credential: expected groups of 5, 6, 5 and 6 letters or digits, separated by dashes"
)]
pub struct NotACredential;

/// A list with at most this many quotation marks is always parsed, so that each invalid entry is
/// reported.
const SMALL_LIST_QUOTES: usize = 20_000;

/// The number of entries to decode in one parallel batch.
const CHUNK: usize = 4096;

/// Lengths of the four groups.
const GROUPS: [usize; 4] = [5, 6, 5, 6];

impl PrivateCredential {
    /// Reads a credential's text.
    pub fn parse(text: &str) -> Result<Self, NotACredential> {
        let groups: Vec<&str> = text.split('-').collect();
        let lengths = groups.len() == GROUPS.len()
            && groups.iter().zip(GROUPS).all(|(group, length)| group.len() == length);
        let alphabet = groups.iter().all(|group| group.bytes().all(|byte| BASE58.contains(&byte)));
        (lengths && alphabet).then(|| Self(text.to_owned())).ok_or(NotACredential)
    }

    /// A fresh credential of log2(58^22) = 128.9 bits.
    pub fn random<R: CryptoRng + ?Sized>(rng: &mut R) -> Self {
        let mut text = String::with_capacity(25);
        for (index, length) in GROUPS.into_iter().enumerate() {
            if index > 0 {
                text.push('-');
            }
            text.extend((0..length).map(|_| char::from(base58_character(rng))));
        }
        Self(text)
    }

    /// Returns the secret text to print on the slip.
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Derives the secret key x for the election `uuid`. The SHA-256 digests of
    /// `derive_credential|uuid|0|c` and `…|1|c` are concatenated, read as a big-endian integer and
    /// reduced mod q.
    pub fn secret(&self, uuid: &str) -> Zeroizing<Scalar> {
        let half = |index: u8| {
            let text = Zeroizing::new(format!("derive_credential|{uuid}|{index}|{}", self.0));
            Zeroizing::new(Digest::of(text.as_bytes()).0)
        };

        let mut wide = Zeroizing::new([0; 64]);
        let (high, low) = wide.split_at_mut(32);
        high.copy_from_slice(half(0).as_slice());
        low.copy_from_slice(half(1).as_slice());
        Zeroizing::new(Scalar::from_wide_bytes(&mut wide))
    }
}

impl fmt::Debug for PrivateCredential {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PrivateCredential(…)")
    }
}

/// Returns a uniformly random Base58 character, using rejection sampling on six bits.
pub fn base58_character<R: CryptoRng + ?Sized>(rng: &mut R) -> u8 {
    loop {
        let mut byte = [0];
        rng.fill_bytes(&mut byte);
        let [byte] = byte;
        if let Some(character) = BASE58.get(usize::from(byte & 0x3f)) {
            return *character;
        }
    }
}

/// One entry of the published list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Credential {
    /// The public point `x·G`.
    pub point: Point,
    /// How much the voter's ballot counts: 1, or an area in 0.01 m².
    pub weight: u64,
}

/// The published credentials: a JSON array of `"<point>"` (weight 1) or `"<point>,<weight>"`.
#[derive(Debug, Clone, Default)]
pub struct CredentialList {
    entries: Vec<Credential>,
    positions: HashMap<Encoding, usize>,
    total_weight: u64,
}

/// Why the list of credentials is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CredentialsFault {
    /// Not the canonical JSON of an array of strings.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The entries are, on average, too short to be points.
    #[error("the entries are too short to be points")]
    TooShort,
    /// An entry is not a point in 64 lower-case hexadecimal digits, with or without a comma and a
    /// weight.
    #[error("[{index}]: expected <point> or <point>,<weight>")]
    Form {
        /// Position in the list, from 0.
        index: usize,
    },
    /// An entry's weight is not a decimal number of at most 2^63 − 1 without sign or leading zeros.
    #[error("[{index}]: the weight is not a plain decimal number")]
    Weight {
        /// Position in the list, from 0.
        index: usize,
    },
    /// An entry is not a point of the group.
    #[error("[{index}]: {fault}")]
    Point {
        /// Position in the list, from 0.
        index: usize,
        /// The fault.
        fault: NotAPoint,
    },
    /// An entry is the identity, whose secret key everybody knows.
    #[error("[{index}]: must not be the identity element, which anyone could vote with")]
    Identity {
        /// Position in the list, from 0.
        index: usize,
    },
    /// The same credential is listed twice.
    #[error("[{index}]: duplicate of an earlier credential")]
    Duplicate {
        /// The zero-based position of the duplicate.
        index: usize,
    },
    /// The total weight is too large.
    #[error("the total weight exceeds 2^63 − 1")]
    TotalTooLarge,
}

/// The JSON of a list.
#[derive(Serialize, Deserialize)]
#[serde(transparent)]
struct Texts(Vec<String>);

impl CredentialList {
    /// Reads the bytes of a list. Returns the valid entries and every fault, so that an audit can
    /// continue.
    pub fn parse(bytes: &[u8]) -> (Self, Vec<CredentialsFault>) {
        // A valid entry has at least 64 digits between two quotation marks. Reject a long list of
        // shorter entries before parsing it, to limit memory use.
        let quotes = bytes.iter().filter(|byte| **byte == b'"').count();
        if quotes > SMALL_LIST_QUOTES && quotes.saturating_mul(33) > bytes.len() {
            return (Self::default(), vec![CredentialsFault::TooShort]);
        }

        let Texts(texts) = match json::from_canonical(bytes) {
            Ok(texts) => texts,
            Err(fault) => return (Self::default(), vec![fault.into()]),
        };

        let mut list = Self::default();
        let mut faults = Vec::new();
        let mut first = 0_usize;
        // Work in chunks, because a parsed entry takes far more memory than a short invalid string.
        for texts in texts.chunks(CHUNK) {
            let entries: Vec<_> =
                (first..).zip(texts).map(|(index, text)| read_entry(index, text)).collect();
            let decoded = DecodedPoints::new(
                entries.iter().flatten().map(|(encoding, _)| *encoding).collect(),
            );

            for (index, entry) in (first..).zip(entries) {
                let added = entry.and_then(|(encoding, weight)| {
                    let point = decoded
                        .get(&encoding)
                        .map_err(|fault| CredentialsFault::Point { index, fault })?;
                    list.insert(index, encoding, Credential { point, weight })
                });
                faults.extend(added.err());
            }
            first = first.saturating_add(texts.len());
        }
        (list, faults)
    }

    fn insert(
        &mut self,
        index: usize,
        encoding: Encoding,
        credential: Credential,
    ) -> Result<(), CredentialsFault> {
        if credential.point.is_identity() {
            return Err(CredentialsFault::Identity { index });
        }
        if self.positions.contains_key(&encoding) {
            return Err(CredentialsFault::Duplicate { index });
        }

        let total = self
            .total_weight
            .checked_add(credential.weight)
            .filter(|total| i64::try_from(*total).is_ok());
        self.total_weight = total.ok_or(CredentialsFault::TotalTooLarge)?;
        self.positions.insert(encoding, self.entries.len());
        self.entries.push(credential);
        Ok(())
    }

    /// The list's JSON for given points and weights, in the order given.
    pub fn to_json(entries: &[(Encoding, u64)]) -> Result<Vec<u8>, JsonFault> {
        let text = |(point, weight): &(Encoding, u64)| match weight {
            1 => point.to_string(),
            weight => format!("{point},{weight}"),
        };
        json::to_canonical(&Texts(entries.iter().map(text).collect()))
    }

    /// Entries in the order of the list.
    pub fn entries(&self) -> &[Credential] {
        &self.entries
    }

    /// Position and entry of a credential.
    pub fn find(&self, point: &Encoding) -> Option<(usize, Credential)> {
        let position = *self.positions.get(point)?;
        Some((position, *self.entries.get(position)?))
    }

    /// The weight of one listed voter, if this is the list of areas.
    pub(crate) fn weigh(&self, point: &Encoding) -> Option<Weight> {
        Some(Weight { people: 1, area: self.find(point)?.1.weight })
    }

    /// The sum of all weights, at most 2^63 − 1.
    pub const fn total_weight(&self) -> u64 {
        self.total_weight
    }

    /// About how much memory the list occupies.
    #[cfg(feature = "service")]
    pub fn size_in_bytes(&self) -> usize {
        let positions = self.positions.capacity().saturating_mul(size_of::<(Encoding, usize)>());
        self.entries.capacity().saturating_mul(size_of::<Credential>()).saturating_add(positions)
    }
}

fn read_entry(index: usize, text: &str) -> Result<(Encoding, u64), CredentialsFault> {
    let (point, weight) = match text.split_once(',') {
        None => (text, 1),
        Some((point, weight)) => {
            (point, weight.parse::<Count>().map_err(|_| CredentialsFault::Weight { index })?.0)
        }
    };
    Ok((point.parse().map_err(|_| CredentialsFault::Form { index })?, weight))
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: &str = "d09eb0199baf719be7d3d07156dc4fa210d91c078b1be54eb75e3030b3120d3b";
    const B: &str = "edceca54c1a1852afe73d176a5a066284f76d2dcf336cd0db92e81c1620ea578";

    #[test]
    fn private_credential_derives_the_expected_public_key() {
        let credential = PrivateCredential::parse("My9nJ-ruuhJC-Dt8gP-ZhGg1C").unwrap();
        let secret = credential.secret("o3JHbEwRLoXJh1");
        assert_eq!(
            secret.to_string(),
            "3083089197801489372154528539794545063246937728232170584551701277137529134729"
        );
        assert_eq!(Point::generator_times(&secret).encode().to_string(), B);
        assert_eq!(format!("{credential:?}"), "PrivateCredential(…)");

        for wrong in [
            "",
            "My9nJ",
            "My9nJ-ruuhJC-Dt8gP-ZhGg1",
            "My9nJ-ruuhJC-Dt8gP-ZhGg10",
            "My9nJruuhJC-Dt8gP-ZhGg1C-",
            "My9nJ-ruuhJC-Dt8gP-ZhGg1C-",
        ] {
            assert_eq!(PrivateCredential::parse(wrong), Err(NotACredential), "{wrong}");
        }
    }

    #[test]
    fn parses_weights_and_computes_their_total() {
        let (list, faults) = CredentialList::parse(format!("[\"{A},12050\",\"{B}\"]").as_bytes());
        assert_eq!(faults, []);
        assert_eq!(list.total_weight(), 12051);
        assert_eq!(
            list.find(&B.parse().unwrap()).map(|(index, c)| (index, c.weight)),
            Some((1, 1))
        );
        assert!(list.find(&Point::generator().encode()).is_none());

        let entries = [(A.parse().unwrap(), 12050), (B.parse().unwrap(), 1)];
        assert_eq!(
            CredentialList::to_json(&entries).unwrap(),
            format!("[\"{A},12050\",\"{B}\"]").as_bytes()
        );
    }

    #[test]
    fn reports_each_invalid_entry_and_keeps_the_valid_ones() {
        let upper = A.to_uppercase();
        let identity = format!("{}1", "0".repeat(63));
        let order_2 = "7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec";
        let max = i64::MAX;
        let json = format!(
            r#"["{A},007","{A},0x2a","{A},-5","{A},","{upper}","{identity}","{order_2}","{B},5","{B},6","{A},{max}"]"#
        );

        let (list, faults) = CredentialList::parse(json.as_bytes());
        assert_eq!((list.entries().len(), list.total_weight()), (1, 5));
        let weight = |index| CredentialsFault::Weight { index };
        assert_eq!(
            faults,
            [
                weight(0),
                weight(1),
                weight(2),
                weight(3),
                CredentialsFault::Form { index: 4 },
                CredentialsFault::Identity { index: 5 },
                CredentialsFault::Point { index: 6, fault: NotAPoint::NotPrimeOrder },
                CredentialsFault::Duplicate { index: 8 },
                CredentialsFault::TotalTooLarge,
            ]
        );
    }
}
