//! Exponential ElGamal encryption of small numbers. Ciphertexts can be added together, with or
//! without weights.

use std::iter::Sum;
use std::ops::{Add, Neg};

use serde::{Deserialize, Serialize};

use super::group::{Encoding, NotAPoint, Point, Scalar, SecretBase};

/// An encryption of a small number m under y with randomness r: `alpha = r·G`, `beta = r·y + m·G`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ciphertext {
    /// `r·G`.
    pub alpha: Point,
    /// `r·y + m·G`.
    pub beta: Point,
}

impl Ciphertext {
    /// Encrypts `message` under the public key `y` with the secret randomness `r`, in constant
    /// time.
    pub fn encrypt(y: &SecretBase, r: &Scalar, message: &Scalar) -> Self {
        Self {
            alpha: Point::generator_times(r),
            beta: y.times(r) + Point::generator_times(message),
        }
    }

    /// The encryption of 0 with randomness 0: the sum of no ciphertexts.
    pub fn zero() -> Self {
        Self { alpha: Point::identity(), beta: Point::identity() }
    }

    /// The canonical bytes.
    pub fn encode(&self) -> EncodedCiphertext {
        EncodedCiphertext { alpha: self.alpha.encode(), beta: self.beta.encode() }
    }
}

impl Add for Ciphertext {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self { alpha: self.alpha + other.alpha, beta: self.beta + other.beta }
    }
}

impl Neg for Ciphertext {
    type Output = Self;
    fn neg(self) -> Self {
        Self { alpha: -self.alpha, beta: -self.beta }
    }
}

impl Sum for Ciphertext {
    fn sum<I: Iterator<Item = Self>>(ciphertexts: I) -> Self {
        ciphertexts.fold(Self::zero(), Add::add)
    }
}

/// A ciphertext in its JSON form, `{"alpha":…,"beta":…}`. The points have not been validated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EncodedCiphertext {
    /// Encoding of alpha.
    pub alpha: Encoding,
    /// Encoding of beta.
    pub beta: Encoding,
}

impl EncodedCiphertext {
    /// The canonical bytes of many ciphertexts, with one field inversion for all of them.
    pub fn of_all(ciphertexts: &[Ciphertext]) -> Vec<Self> {
        let points: Vec<Point> = ciphertexts.iter().flat_map(|c| [c.alpha, c.beta]).collect();
        Self::from_pairs(&Encoding::of_all(&points))
    }

    /// Groups a flat `alpha, beta, alpha, beta, …` list into ciphertexts.
    pub fn from_pairs(encodings: &[Encoding]) -> Vec<Self> {
        encodings
            .as_chunks()
            .0
            .iter()
            .map(|[alpha, beta]| Self { alpha: *alpha, beta: *beta })
            .collect()
    }

    /// Both points, each checked to be in the prime-order subgroup and canonical.
    pub fn decode(&self) -> Result<Ciphertext, NotAPoint> {
        Ok(Ciphertext { alpha: self.alpha.decode()?, beta: self.beta.decode()? })
    }

    /// Both encodings, in the order that challenges hash them.
    pub const fn encodings(&self) -> [&Encoding; 2] {
        [&self.alpha, &self.beta]
    }
}

/// Bits of a weight that one window of [`WeightedSum`] covers.
const WINDOW: u32 = 4;

/// The running sum `Σ weight_i · ciphertext_i`: ciphertexts are sorted into buckets by the digits
/// of their weights in base 16, so that adding one costs an addition for each non-zero digit
/// instead of a multiplication (Pippenger's method, streamed). Memory does not grow with the number
/// of ciphertexts.
#[derive(Clone, Default)]
pub struct WeightedSum {
    /// `windows[w][d − 1]`: the sum of all ciphertexts whose weight has the digit d at 16^w.
    windows: Vec<[Option<Ciphertext>; 15]>,
}

impl WeightedSum {
    /// Adds `weight · ciphertext`.
    pub fn add(&mut self, weight: u64, ciphertext: &Ciphertext) {
        let mut rest = weight;
        let mut window = 0_usize;
        while rest > 0 {
            let digit = rest & 0xf;
            if self.windows.len() <= window {
                self.windows.push([None; 15]);
            }

            let bucket = digit.checked_sub(1).and_then(|d| usize::try_from(d).ok());
            if let Some(bucket) = bucket.and_then(|b| self.windows.get_mut(window)?.get_mut(b)) {
                *bucket = Some(bucket.map_or(*ciphertext, |sum| sum + *ciphertext));
            }

            rest >>= WINDOW;
            window = window.saturating_add(1);
        }
    }

    /// The sum.
    pub fn total(&self) -> Ciphertext {
        let sixteen_times = |c: Ciphertext| (0..WINDOW).fold(c, |c, _| c + c);
        // `None` is an empty sum, which costs nothing to add.
        let add = |a: Option<Ciphertext>, b: Option<Ciphertext>| match (a, b) {
            (Some(a), Some(b)) => Some(a + b),
            (a, b) => a.or(b),
        };

        let total = self.windows.iter().rev().fold(None, |total, buckets| {
            // Σ d·B_d: running sums from the highest digit down count bucket d exactly d times.
            let mut running = None;
            let mut sum = None;
            for bucket in buckets.iter().rev() {
                running = add(running, *bucket);
                sum = add(sum, running);
            }
            add(total.map(sixteen_times), sum)
        });
        total.unwrap_or_else(Ciphertext::zero)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn sum_of_ciphertexts_decrypts_to_the_sum_of_plaintexts() {
        let x = Scalar::from(1234);
        let y = SecretBase::new(&Point::generator_times(&x));
        let sum: Ciphertext = [(5_u64, 2_u64), (6, 3)]
            .iter()
            .map(|(r, m)| Ciphertext::encrypt(&y, &Scalar::from(*r), &Scalar::from(*m)))
            .sum();
        assert_eq!(sum.beta - sum.alpha.times(&x), Point::generator_times(&Scalar::from(5)));
    }

    proptest! {
        #[test]
        fn bucketed_sum_matches_scalar_multiplication(
            weights in prop::collection::vec(any::<u64>(), 0..8),
            weight: u64
        ) {
            let ciphertext = |i: usize| {
                let point = |k: usize| Point::generator_times(&Scalar::from((i * 2 + k) as u64 + 3));
                Ciphertext { alpha: point(0), beta: point(1) }
            };
            let plain: Ciphertext = weights.iter().enumerate().map(|(i, w)| {
                let c = ciphertext(i);
                let w = Scalar::from(*w);
                Ciphertext { alpha: c.alpha.times(&w), beta: c.beta.times(&w) }
            }).sum();

            let mut sum = WeightedSum::default();
            for (i, w) in weights.iter().enumerate() {
                sum.add(*w, &ciphertext(i));
            }
            sum.add(weight, &ciphertext(50));
            sum.add(weight, &-ciphertext(50));
            prop_assert_eq!(sum.total(), plain);
        }
    }
}
