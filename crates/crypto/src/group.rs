//! Points, scalars and their encodings for the prime-order subgroup of edwards25519.
//!
//! This is the only file that uses curve25519-dalek. That library accepts points of other orders,
//! and several encodings of one point. [`Encoding::decode`] returns only points of the subgroup,
//! from their canonical encoding.
//!
//! The text formats follow Belenios 3.x (group "Ed25519"). A point is its RFC 8032 encoding,
//! byte-reversed, in 64 lower-case hex digits. A scalar is written in decimal.

use std::borrow::Borrow;
use std::collections::HashMap;
use std::fmt;
use std::iter::Sum;
use std::ops::{Add, Mul, Neg, Sub};
use std::str::FromStr;

use curve25519_dalek::constants::ED25519_BASEPOINT_POINT;
use curve25519_dalek::edwards::{
    CompressedEdwardsY, EdwardsBasepointTable, EdwardsPoint, VartimeEdwardsPrecomputation,
};
use curve25519_dalek::scalar::Scalar as DalekScalar;
use curve25519_dalek::traits::{
    BasepointTable, Identity, IsIdentity, VartimeMultiscalarMul, VartimePrecomputedMultiscalarMul,
};
use rand_core::CryptoRng;
use rayon::prelude::*;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use subtle::{Choice, ConditionallySelectable};
use zeroize::{Zeroize, Zeroizing};

use super::{decimal, hash};

/// An integer modulo q = 2^252 + 27742317777372353535851937790883648493.
///
/// Its text is decimal without leading zeros. `Debug` shows nothing, because some scalars are
/// secrets; wrap those in `zeroize::Zeroizing`. Comparison takes constant time.
#[derive(Clone, Copy, PartialEq, Eq, Default, Zeroize)]
pub struct Scalar(DalekScalar);

/// The text is not a decimal number below q without sign, leading zeros or other decoration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a decimal number below the group order")]
pub struct NotAScalar;

impl Scalar {
    /// 0.
    pub const ZERO: Self = Self(DalekScalar::ZERO);
    /// 1.
    pub const ONE: Self = Self(DalekScalar::ONE);

    /// The 32 bytes as a big-endian integer, reduced mod q: the `Hq` of every challenge.
    pub fn from_digest(digest: hash::Digest) -> Self {
        let mut little_endian = digest.0;
        little_endian.reverse();
        Self(DalekScalar::from_bytes_mod_order(little_endian))
    }

    /// The 64 bytes as a big-endian integer, reduced mod q: uniform up to a bias of 2^-259.
    ///
    /// The bytes may be secret, so they are reversed in place to avoid leaving a copy.
    pub fn from_wide_bytes(big_endian: &mut [u8; 64]) -> Self {
        big_endian.reverse();
        Self(DalekScalar::from_bytes_mod_order_wide(big_endian))
    }

    /// Generates a uniformly random scalar.
    pub fn random<R: CryptoRng + ?Sized>(rng: &mut R) -> Self {
        let mut bytes = Zeroizing::new([0; 64]);
        rng.fill_bytes(bytes.as_mut_slice());
        Self::from_wide_bytes(&mut bytes)
    }

    /// Generates a random 128-bit weight for batch verification. The shorter length halves the
    /// work, and a false equation still passes with probability only 2^-128.
    pub fn random_128<R: CryptoRng + ?Sized>(rng: &mut R) -> Self {
        let mut low = [0; 16];
        rng.fill_bytes(&mut low);
        Self(DalekScalar::from(u128::from_le_bytes(low)))
    }

    /// The multiplicative inverse, or `None` for 0.
    pub fn invert(self) -> Option<Self> {
        (self != Self::ZERO).then(|| Self(self.0.invert()))
    }

    /// The number, little-endian. It is below 2^253.
    #[cfg(target_arch = "x86_64")]
    pub(super) const fn as_bytes(&self) -> &[u8; 32] {
        self.0.as_bytes()
    }

    /// Returns `yes` if `choice` is set and `no` otherwise, in constant time.
    pub fn select(no: Self, yes: Self, choice: Choice) -> Self {
        Self(DalekScalar::conditional_select(&no.0, &yes.0, choice))
    }
}

impl From<u64> for Scalar {
    fn from(number: u64) -> Self {
        Self(DalekScalar::from(number))
    }
}

impl fmt::Display for Scalar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(decimal::Text::of(self.0.as_bytes()).as_str())
    }
}

impl fmt::Debug for Scalar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Scalar(…)")
    }
}

impl FromStr for Scalar {
    type Err = NotAScalar;

    fn from_str(text: &str) -> Result<Self, NotAScalar> {
        let bytes = decimal::parse(text).ok_or(NotAScalar)?;
        Option::from(DalekScalar::from_canonical_bytes(bytes)).map(Self).ok_or(NotAScalar)
    }
}

impl Serialize for Scalar {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(decimal::Text::of(self.0.as_bytes()).as_str())
    }
}

impl<'de> Deserialize<'de> for Scalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserialize_from_str(deserializer)
    }
}

impl Add for Scalar {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0 + other.0)
    }
}

impl Sub for Scalar {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        Self(self.0 - other.0)
    }
}

impl Mul for Scalar {
    type Output = Self;
    fn mul(self, other: Self) -> Self {
        Self(self.0 * other.0)
    }
}

impl Neg for Scalar {
    type Output = Self;
    fn neg(self) -> Self {
        Self(-self.0)
    }
}

impl Sum for Scalar {
    fn sum<I: Iterator<Item = Self>>(scalars: I) -> Self {
        scalars.fold(Self::ZERO, Add::add)
    }
}

/// A point of the prime-order subgroup (the identity included).
#[derive(Clone, Copy, PartialEq, Eq, Zeroize)]
pub struct Point(EdwardsPoint);

impl Point {
    /// The generator G: the base point of RFC 8032.
    pub const fn generator() -> Self {
        Self(ED25519_BASEPOINT_POINT)
    }

    /// The identity element.
    pub fn identity() -> Self {
        Self(EdwardsPoint::identity())
    }

    /// Whether this is the identity element.
    pub fn is_identity(&self) -> bool {
        self.0.is_identity()
    }

    /// `secret · G` in constant time.
    pub fn generator_times(secret: &Scalar) -> Self {
        Self(EdwardsPoint::mul_base(&secret.0))
    }

    /// `secret · self` in constant time.
    pub fn times(&self, secret: &Scalar) -> Self {
        Self(self.0 * secret.0)
    }

    /// `scalar · self` in variable time: for public values only.
    pub fn times_public(&self, scalar: &Scalar) -> Self {
        Self(EdwardsPoint::vartime_double_scalar_mul_basepoint(
            &scalar.0,
            &self.0,
            &DalekScalar::ZERO,
        ))
    }

    /// `g·G + s·self` in variable time: for public values only.
    pub fn times_plus_generator_times(&self, s: &Scalar, g: &Scalar) -> Self {
        Self(EdwardsPoint::vartime_double_scalar_mul_basepoint(&s.0, &self.0, &g.0))
    }

    /// Computes `Σ scalars[i] · points[i]` in variable time, stopping at the end of the shorter
    /// slice.
    pub fn weighted_sum<P: Borrow<Self>>(scalars: &[Scalar], points: &[P]) -> Self {
        let both = || scalars.iter().zip(points);
        Self(EdwardsPoint::vartime_multiscalar_mul(
            both().map(|(s, _)| s.0),
            both().map(|(_, p)| p.borrow().0),
        ))
    }

    /// Returns the canonical encoding. [`Encoding::of_all`] is faster for multiple points.
    pub fn encode(&self) -> Encoding {
        Encoding(self.0.compress().to_bytes())
    }
}

impl fmt::Debug for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Point({})", self.encode())
    }
}

impl Add for Point {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0 + other.0)
    }
}

impl Sub for Point {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        Self(self.0 - other.0)
    }
}

impl Neg for Point {
    type Output = Self;
    fn neg(self) -> Self {
        Self(-self.0)
    }
}

impl Sum for Point {
    fn sum<I: Iterator<Item = Self>>(points: I) -> Self {
        points.fold(Self::identity(), Add::add)
    }
}

/// A base point with a precomputed table for variable-time multiplication by public scalars.
pub struct PublicBase {
    point: Point,
    table: VartimeEdwardsPrecomputation,
}

impl PublicBase {
    /// Prepares the table.
    pub fn new(point: Point) -> Self {
        Self { point, table: VartimeEdwardsPrecomputation::new([point.0]) }
    }

    /// The base point itself.
    pub const fn point(&self) -> Point {
        self.point
    }

    /// `b·base + s·point`.
    pub fn times_plus(&self, b: &Scalar, s: &Scalar, point: &Point) -> Point {
        Point(self.table.vartime_mixed_multiscalar_mul([b.0], [s.0], [point.0]))
    }
}

/// A base point with a precomputed table for constant-time multiplication by secret scalars.
pub struct SecretBase(Box<EdwardsBasepointTable>);

impl SecretBase {
    /// Prepares the table.
    pub fn new(point: &Point) -> Self {
        Self(Box::new(EdwardsBasepointTable::create(&point.0)))
    }

    /// `secret · base`.
    pub fn times(&self, secret: &Scalar) -> Point {
        Point(self.0.mul_base(&secret.0))
    }
}

/// A 32-byte RFC 8032 point encoding that has not been validated.
///
/// As text, the bytes are reversed and written as 64 lower-case hex digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Zeroize)]
pub struct Encoding([u8; 32]);

/// Why 32 bytes are not a point of the group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NotAPoint {
    /// No point of the curve has this y coordinate.
    #[error("not on the curve")]
    NotOnCurve,
    /// The encoding is non-canonical: y ≥ 2^255 − 19, or x is 0 with the sign bit set.
    #[error("not the canonical encoding of a point")]
    NotCanonical,
    /// The point has a component of order 2, 4 or 8.
    #[error("not in the subgroup of prime order")]
    NotPrimeOrder,
}

/// The text is not 64 lower-case hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a point in 64 lower-case hexadecimal digits")]
pub struct NotAnEncoding;

impl Encoding {
    /// The canonical encoding of the identity element: y is 1.
    pub const IDENTITY: Self = {
        let mut bytes = [0; 32];
        bytes[0] = 1;
        Self(bytes)
    };

    /// Wraps 32 bytes in RFC 8032 order.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Returns the 32 bytes in RFC 8032 order.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// The canonical encodings of many points, with one field inversion for all of them.
    pub fn of_all<P: Borrow<Point>>(points: &[P]) -> Vec<Self> {
        let inner: Vec<_> = points.iter().map(|p| p.borrow().0).collect();
        EdwardsPoint::compress_batch_alloc(&inner).into_iter().map(|c| Self(c.to_bytes())).collect()
    }

    /// Decodes the point, checking that it is canonical and in the prime-order subgroup.
    pub fn decode(&self) -> Result<Point, NotAPoint> {
        self.decompress().and_then(check_order)
    }

    /// Runs [`decode`](Self::decode) on every encoding in parallel. Subgroup membership is checked
    /// in one batch, falling back to individual checks if the batch fails.
    fn decode_all(encodings: &[Self]) -> Vec<Result<Point, NotAPoint>> {
        let on_curve: Vec<_> = encodings.par_iter().map(Self::decompress).collect();
        let points: Vec<&EdwardsPoint> = on_curve.iter().flatten().collect();
        if points.len() >= MIN_BATCH && have_prime_order(&points, digest_all(encodings)) {
            return on_curve.into_iter().map(|point| point.map(Point)).collect();
        }

        on_curve.into_par_iter().map(|point| point.and_then(check_order)).collect()
    }

    /// Decodes a canonical curve point without checking its order.
    fn decompress(&self) -> Result<EdwardsPoint, NotAPoint> {
        if !self.is_canonical() {
            return Err(NotAPoint::NotCanonical);
        }
        CompressedEdwardsY(self.0).decompress().ok_or(NotAPoint::NotOnCurve)
    }

    /// Decodes any curve point P, canonical or not, and returns `8·P`, which is always in the
    /// subgroup. This is used for ballot hints.
    pub fn decode_times_eight(&self) -> Result<Point, NotAPoint> {
        let point = CompressedEdwardsY(self.0).decompress().ok_or(NotAPoint::NotOnCurve)?;
        Ok(Point(point.mul_by_cofactor()))
    }

    /// Whether this is the canonical encoding: y is below p = 2^255 − 19, and x = 0 (y = 1 or y = p
    /// − 1) has no sign. Encoding the point again and comparing would give the same answer for the
    /// price of a field inversion.
    fn is_canonical(&self) -> bool {
        let [lowest, middle @ .., highest] = &self.0;
        let sign = highest & 0x80 != 0;
        let top = highest & 0x7f == 0x7f && middle.iter().all(|byte| *byte == 0xff);
        let bottom = highest & 0x7f == 0 && middle.iter().all(|byte| *byte == 0);

        let y_not_below_p = top && *lowest >= 0xed;
        let x_is_zero = (bottom && *lowest == 1) || (top && *lowest == 0xec);
        !(y_not_below_p || x_is_zero && sign)
    }

    /// The text: 64 lower-case hexadecimal digits.
    pub fn hex(&self) -> [u8; 64] {
        let mut reversed = self.0;
        reversed.reverse();
        hash::write_hex_32(&reversed)
    }
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(std::str::from_utf8(&self.hex()).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Debug for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

impl FromStr for Encoding {
    type Err = NotAnEncoding;

    fn from_str(text: &str) -> Result<Self, NotAnEncoding> {
        let mut bytes = hash::lower_hex_32(text).ok_or(NotAnEncoding)?;
        bytes.reverse();
        Ok(Self(bytes))
    }
}

impl Serialize for Encoding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer
            .serialize_str(std::str::from_utf8(&self.hex()).map_err(serde::ser::Error::custom)?)
    }
}

impl<'de> Deserialize<'de> for Encoding {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserialize_from_str(deserializer)
    }
}

/// A batch of decoded points. They are looked up by encoding, so a caller cannot mix them up.
pub struct DecodedPoints {
    indices: HashMap<Encoding, usize>,
    points: Vec<Result<Point, NotAPoint>>,
}

impl DecodedPoints {
    /// Decodes all of the encodings in parallel.
    pub fn new(encodings: Vec<Encoding>) -> Self {
        let (points, indices) = rayon::join(
            || Encoding::decode_all(&encodings),
            || encodings.iter().copied().zip(0..).collect(),
        );
        Self { indices, points }
    }

    /// Returns the same result as [`Encoding::decode`], even for an encoding outside the batch.
    pub fn get(&self, encoding: &Encoding) -> Result<Point, NotAPoint> {
        self.indices
            .get(encoding)
            .and_then(|index| self.points.get(*index))
            .copied()
            .unwrap_or_else(|| encoding.decode())
    }
}

/// Checks that a curve point is in the prime-order subgroup.
fn check_order(point: EdwardsPoint) -> Result<Point, NotAPoint> {
    // Test q·P = 0 as (q − 1)·P = −P, because q itself is 0 as a scalar. Since q − 1 has few
    // nonzero digits, this variable-time method takes a quarter less time than dalek's
    // `is_torsion_free`.
    let minus_point = EdwardsPoint::vartime_double_scalar_mul_basepoint(
        &-DalekScalar::ONE,
        &point,
        &DalekScalar::ZERO,
    );
    if minus_point == -point { Ok(Point(point)) } else { Err(NotAPoint::NotPrimeOrder) }
}

/// Smaller sets are checked point by point, because a batch costs 128 individual checks plus its
/// additions.
const MIN_BATCH: usize = 256;
/// The number of rounds in a batch check. Each round tests eight subsets.
const ROUNDS: u8 = 16;

/// Whether all points are in the subgroup, judged by the sums of 128 random subsets. `seed` must be
/// a digest of all of them.
///
/// The curve is the product of the subgroup and a group of order 8, so each point is P_i + T_i, and
/// a sum is in the subgroup exactly if its T_i add up to 0. Points of the subgroup therefore always
/// pass. Let T_k ≠ 0, and fix which of the other points a subset has. Its sums with and without
/// point k differ by T_k, so at most one of them passes: probability 1/2 at most, whatever the
/// other T_i are, and 2^-128 for 128 independent subsets. One sum with long random weights would
/// not do: a part of order 2 vanishes under every even weight.
///
/// Like the proof challenges, the subsets are derived from a SHA-256 hash of the points. This makes
/// audits deterministic. Changing any point changes every subset, so each forgery attempt succeeds
/// with probability 2^-128.
fn have_prime_order(points: &[&EdwardsPoint], seed: hash::Digest) -> bool {
    (0..ROUNDS).into_par_iter().all(|round| {
        sum_subsets(points, draw_bytes(seed, round)).into_iter().all(|sum| check_order(sum).is_ok())
    })
}

/// The seed of a batch.
fn digest_all(encodings: &[Encoding]) -> hash::Digest {
    let mut hasher = hash::Hasher::default();
    hasher.update(b"yepiao/subgroup/v1|");
    encodings.iter().for_each(|encoding| hasher.update(&encoding.0));
    hasher.finish()
}

/// An endless stream of pseudorandom bytes for one round.
fn draw_bytes(seed: hash::Digest, round: u8) -> impl Iterator<Item = u8> {
    (0_u64..)
        .flat_map(move |block| hash::Digest::of_parts(&[&seed.0, &[round], &block.to_le_bytes()]).0)
}

/// Computes eight subset sums with one addition per point. Each bit of a point's byte, highest
/// first, selects whether it belongs to one subset.
fn sum_subsets(points: &[&EdwardsPoint], bytes: impl Iterator<Item = u8>) -> [EdwardsPoint; 8] {
    let mut buckets = vec![EdwardsPoint::identity(); 256];
    for (point, byte) in points.iter().zip(bytes) {
        if let Some(bucket) = buckets.get_mut(usize::from(byte)) {
            *bucket += *point;
        }
    }

    std::array::from_fn(|_| {
        // The upper half holds the buckets with the highest bit set. Folding it into the lower half
        // leaves the buckets for the remaining bits.
        let upper = buckets.split_off(buckets.len() / 2);
        buckets.iter_mut().zip(&upper).for_each(|(lower, upper)| *lower += upper);
        upper.iter().sum()
    })
}

/// Deserialises a value from a string, using `FromStr`.
fn deserialize_from_str<'de, D: Deserializer<'de>, T: FromStr<Err: fmt::Display>>(
    deserializer: D,
) -> Result<T, D::Error> {
    struct Text<T>(std::marker::PhantomData<T>);
    impl<T: FromStr<Err: fmt::Display>> de::Visitor<'_> for Text<T> {
        type Value = T;
        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a text")
        }
        fn visit_str<E: de::Error>(self, text: &str) -> Result<T, E> {
            text.parse().map_err(E::custom)
        }
    }

    deserializer.deserialize_str(Text(std::marker::PhantomData))
}

#[cfg(test)]
mod tests {
    use curve25519_dalek::constants::EIGHT_TORSION;
    use proptest::prelude::*;

    use super::*;

    fn scalar(mut bytes: [u8; 64]) -> Scalar {
        Scalar::from_wide_bytes(&mut bytes)
    }

    #[test]
    fn points_outside_the_subgroup_are_refused() {
        let inside = Point::generator_times(&Scalar::from(7));
        for torsion in EIGHT_TORSION.into_iter().skip(1) {
            assert_eq!(Point(torsion).encode().decode(), Err(NotAPoint::NotPrimeOrder));
            assert_eq!(Point(inside.0 + torsion).encode().decode(), Err(NotAPoint::NotPrimeOrder));
            assert_eq!(
                Point(inside.0 + torsion).encode().decode_times_eight(),
                Ok(Point(inside.0.mul_by_cofactor()))
            );
        }
        assert_eq!(Point::identity().encode().decode(), Ok(Point::identity()));
    }

    /// Covers every non-canonical encoding: y ≥ p, and x = 0 with the sign bit set.
    #[test]
    fn rejects_non_canonical_encodings() {
        for low in 0..=255_u8 {
            for (rest, high) in [(0xff, 0x7f), (0xff, 0xff), (0, 0), (0, 0x80)] {
                let mut bytes = [rest; 32];
                bytes[0] = low;
                bytes[31] = high;
                let encoding = Encoding(bytes);
                let Some(point) = CompressedEdwardsY(bytes).decompress() else { continue };
                assert_eq!(
                    encoding.is_canonical(),
                    point.compress().to_bytes() == bytes,
                    "{encoding}"
                );
                if !encoding.is_canonical() {
                    assert_eq!(encoding.decode(), Err(NotAPoint::NotCanonical));
                }
            }
        }
    }

    /// Returns enough subgroup points to trigger the batch check.
    fn batch(first: u64) -> Vec<Point> {
        let first = Point::generator_times(&Scalar::from(first));
        std::iter::successors(Some(first), |point| Some(*point + Point::generator()))
            .take(MIN_BATCH + 9)
            .collect()
    }

    /// For each `(index, k)`, adds k times a point of order 8 to the point at that index. Asserts
    /// that exactly those points are rejected.
    fn assert_rejected(first: u64, parts: &[(usize, usize)]) {
        let mut points = batch(first);
        let mut expected: Vec<_> = points.iter().copied().map(Ok).collect();
        for &(index, part) in parts {
            points[index].0 += EIGHT_TORSION[part];
            expected[index] = Err(NotAPoint::NotPrimeOrder);
        }
        assert_eq!(Encoding::decode_all(&Encoding::of_all(&points)), expected, "{parts:?}");
    }

    #[test]
    fn batch_rejects_torsion_components_alone_and_in_cancelling_pairs() {
        for part in 1..8 {
            assert_rejected(0, &[(0, part)]);
            assert_rejected(1, &[(MIN_BATCH + 8, part)]);
            assert_rejected(1, &[(3, part), (4, 8 - part)]);
            assert_rejected(1, &(0..MIN_BATCH).map(|index| (index, part)).collect::<Vec<_>>());
        }
    }

    #[test]
    fn batch_accepts_valid_points_and_reports_decoding_errors_by_index() {
        let points = batch(0);
        let mut encodings = Encoding::of_all(&points);
        assert!(have_prime_order(
            &points.iter().map(|point| &point.0).collect::<Vec<_>>(),
            digest_all(&encodings)
        ));

        encodings[5] = Encoding([0xff; 32]);
        encodings[77] = format!("{:064x}", 2).parse().unwrap();
        let decoded = Encoding::decode_all(&encodings);
        assert_eq!(
            (decoded[5], decoded[77]),
            (Err(NotAPoint::NotCanonical), Err(NotAPoint::NotOnCurve))
        );
        assert_eq!(decoded, encodings.iter().map(Encoding::decode).collect::<Vec<_>>());
    }

    /// This has to be tested directly: even with far fewer subsets, the other tests would almost
    /// never see an invalid point pass.
    #[test]
    fn changing_one_point_changes_all_128_subsets() {
        let mut encodings = Encoding::of_all(&batch(1));
        let mut halves = std::collections::BTreeSet::new();
        for index in [0, 100, MIN_BATCH + 8] {
            encodings[index].0[31] ^= 0x80;
            for round in 0..ROUNDS {
                let bytes: Vec<u8> = draw_bytes(digest_all(&encodings), round).take(128).collect();
                for half in bytes.chunks(64) {
                    halves
                        .extend((0..8).map(|bit| {
                            half.iter().map(|byte| byte >> bit & 1).collect::<Vec<_>>()
                        }));
                }
            }
        }
        assert_eq!(halves.len(), 3 * 2 * 128);
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(24))]

        #[test]
        fn batch_rejects_every_invalid_point_even_if_their_torsion_cancels(
            first: u64,
            parts in prop::collection::btree_map(0..MIN_BATCH, 1..8_usize, 1..9),
        ) {
            let mut parts: Vec<_> = parts.into_iter().collect();
            assert_rejected(first, &parts);
            let rest = parts.iter().map(|(_, part)| part).sum::<usize>() % 8;
            if rest != 0 {
                parts.push((MIN_BATCH, 8 - rest));
                assert_rejected(first, &parts);
            }
        }

        #[test]
        fn bucketed_subset_sums_match_naive_sums(
            first: u64,
            bytes in prop::collection::vec(any::<u8>(), 0..MIN_BATCH)
        ) {
            let points = batch(first);
            let points: Vec<_> = points.iter().map(|point| &point.0).collect();
            let plain = [128, 64, 32, 16, 8, 4, 2, 1].map(|bit| {
                points.iter().zip(&bytes).filter(
                    |(_, byte)| **byte & bit != 0
                ).map(|(point, _)| *point).sum::<EdwardsPoint>()
            });
            prop_assert_eq!(sum_subsets(&points, bytes.into_iter()), plain);
        }
    }

    #[test]
    fn debug_output_hides_scalars() {
        assert_eq!(format!("{:?}", Scalar::from(77)), "Scalar(…)");
    }

    proptest! {
        #[test]
        fn arbitrary_bytes_either_round_trip_or_fail_to_decode(bytes: [u8; 32]) {
            let encoding = Encoding(bytes);
            match encoding.decode() {
                Ok(point) => prop_assert_eq!(point.encode(), encoding),
                Err(NotAPoint::NotOnCurve) => prop_assert!(encoding.decode_times_eight().is_err()),
                Err(_) => {}
            }
        }

        #[test]
        fn tables_and_plain_multiplication_agree(a: [u8; 64], b: [u8; 64], c: [u8; 64]) {
            let a = scalar(a);
            let b = scalar(b);
            let c = scalar(c);
            let p = Point::generator_times(&a);
            let r = Point::generator_times(&b);

            prop_assert_eq!(p.times(&c), p.times_public(&c));
            prop_assert_eq!(SecretBase::new(&p).times(&c), p.times(&c));
            prop_assert_eq!(PublicBase::new(p).times_plus(&b, &c, &r), p.times(&b) + r.times(&c));
            prop_assert_eq!(
                p.times_plus_generator_times(&b, &c),
                p.times(&b) + Point::generator_times(&c)
            );
            prop_assert_eq!(Point::weighted_sum(&[b, c], &[p, r]), p.times(&b) + r.times(&c));
            prop_assert_eq!(
                Encoding::of_all(&[p, r, Point::identity()]),
                vec![p.encode(), r.encode(), Point::identity().encode()]
            );
        }
    }
}
