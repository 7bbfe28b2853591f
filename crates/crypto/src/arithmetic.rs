//! The bulk operations on public points that dominate ballot verification, behind a trait so that
//! they can use SIMD instructions.
//!
//! [`Library`] is the portable reference implementation, built on [`group`](super::group).
//! [`find_vectors`] returns a faster implementation with the same results.

use super::elgamal::Ciphertext;
use super::group::{Encoding, NotAPoint, Point, PublicBase, Scalar};
use super::proof::{self, Proof};

/// A way to compute on public points, in variable time.
pub trait Arithmetic: Copy + Sync {
    /// A point of the prime-order subgroup.
    type Point: Copy;

    /// Applies [`Encoding::decode_times_eight`] to each encoding. The error is the index of the
    /// first one that is not on the curve.
    fn decode_times_eight(self, eighths: &[Encoding]) -> Result<Vec<Self::Point>, usize>;

    /// Converts `point` to the library's type. `eighth` is the encoding that it was decoded from.
    fn export(self, point: &Self::Point, eighth: &Encoding) -> Result<Point, NotAPoint>;

    /// Adds up the points.
    fn sum(self, points: &[Self::Point]) -> Self::Point;

    /// The canonical encodings.
    fn encode_all(self, points: &[Self::Point]) -> Vec<Encoding>;

    /// `Σ scalar · point`.
    fn weighted_sum(self, terms: &[(Scalar, &Self::Point)]) -> Self::Point;

    /// Returns the encoded results of [`recompute`].
    fn encode_commitments(self, y: &PublicBase, branches: &[Branch<'_>]) -> Vec<Encoding>;
}

/// A branch of a proof, which says that `ciphertext` encrypts `value`. Branches that borrow the
/// same ciphertext share work.
pub struct Branch<'b> {
    /// The ciphertext that the branch is about.
    pub ciphertext: &'b Ciphertext,
    /// The plaintext that the branch claims.
    pub value: u64,
    /// The challenge and response for that claim.
    pub proof: &'b Proof,
}

/// The commitments of all branches: A_0, B_0, A_1, B_1, …
pub fn recompute(y: &PublicBase, branches: &[Branch<'_>]) -> Vec<Point> {
    let mut commitments = Vec::with_capacity(branches.len().saturating_mul(2));
    // `shift` is value·G for the previous branch. Values rise by one within a claim, so the next
    // shift usually takes a single addition.
    let mut previous_value = 0_u64;
    let mut shift = Point::identity();
    for &Branch { ciphertext, value, proof } in branches {
        if value == 0 {
            shift = Point::identity();
        } else if value == previous_value.wrapping_add(1) {
            shift = shift + Point::generator();
        } else if value != previous_value {
            shift = Point::generator().times_public(&Scalar::from(value));
        }
        previous_value = value;

        commitments.extend(proof::commitments(
            y,
            &Ciphertext { alpha: ciphertext.alpha, beta: ciphertext.beta - shift },
            proof,
        ));
    }
    commitments
}

/// The portable implementation, backed by curve25519-dalek.
#[derive(Clone, Copy)]
pub struct Library;

impl Arithmetic for Library {
    type Point = Point;

    fn decode_times_eight(self, eighths: &[Encoding]) -> Result<Vec<Point>, usize> {
        eighths
            .iter()
            .enumerate()
            .map(|(index, eighth)| eighth.decode_times_eight().map_err(|_| index))
            .collect()
    }

    fn export(self, point: &Point, _: &Encoding) -> Result<Point, NotAPoint> {
        Ok(*point)
    }

    fn sum(self, points: &[Point]) -> Point {
        points.iter().copied().sum()
    }

    fn encode_all(self, points: &[Point]) -> Vec<Encoding> {
        Encoding::of_all(points)
    }

    fn weighted_sum(self, terms: &[(Scalar, &Point)]) -> Point {
        let (scalars, points): (Vec<Scalar>, Vec<&Point>) = terms.iter().copied().unzip();
        Point::weighted_sum(&scalars, &points)
    }

    fn encode_commitments(self, y: &PublicBase, branches: &[Branch<'_>]) -> Vec<Encoding> {
        Encoding::of_all(&recompute(y, branches))
    }
}

/// Returns the SIMD implementation if the CPU supports it and the build has not disabled it.
///
/// Selecting the library's `simd` or `serial` backend disables it, which lets an auditor rely on
/// [`Library`] alone.
pub fn find_vectors() -> Option<impl Arithmetic> {
    let is_disabled =
        cfg!(any(curve25519_dalek_backend = "simd", curve25519_dalek_backend = "serial"));
    detect_vectors().filter(|_| !is_disabled)
}

/// Returns the SIMD implementation if the CPU supports it.
pub fn detect_vectors() -> Option<impl Arithmetic> {
    #[cfg(target_arch = "x86_64")]
    return super::avx512::Vectors::detect();
    #[cfg(not(target_arch = "x86_64"))]
    None::<Library>
}
