//! [`Arithmetic`] on eight points at once, for processors with AVX-512 IFMA. Variable time: for
//! public values only.
//!
//! curve25519-dalek cannot do this, because it computes square roots one at a time and does not
//! accept externally computed coordinates. The tests compare every function here with that library.
//! No unsafe code is needed, because `fearless_simd` handles CPU detection and dispatch.

mod curve;
mod field;
mod multiply;
mod weighted_sum;

use std::ptr;

use curve::{Coordinates, IDENTITY, Points};
use fearless_simd::{Level, kernel};
use field::Bytes;
use multiply::{FixedBase, SharedPoints};
use weighted_sum::sum_weighted;

use super::arithmetic::{Arithmetic, Branch, Library};
use super::group::{Encoding, NotAPoint, Point, PublicBase, Scalar};

/// A token proving that the CPU supports AVX-512 IFMA.
#[derive(Clone, Copy)]
pub(super) struct Vectors(fearless_simd::Avx512);

impl Vectors {
    pub(super) fn detect() -> Option<Self> {
        Level::new().as_avx512().map(Self)
    }
}

impl Arithmetic for Vectors {
    type Point = Coordinates;

    fn decode_times_eight(self, eighths: &[Encoding]) -> Result<Vec<Coordinates>, usize> {
        decode_times_eight(self.0, eighths)
    }

    fn export(self, _: &Coordinates, eighth: &Encoding) -> Result<Point, NotAPoint> {
        eighth.decode_times_eight()
    }

    fn sum(self, points: &[Coordinates]) -> Coordinates {
        sum(self.0, points)
    }

    fn encode_all(self, points: &[Coordinates]) -> Vec<Encoding> {
        encode_all(self.0, points)
    }

    fn weighted_sum(self, terms: &[(Scalar, &Coordinates)]) -> Coordinates {
        weighted_sum(self.0, terms)
    }

    fn encode_commitments(self, y: &PublicBase, branches: &[Branch<'_>]) -> Vec<Encoding> {
        // No input can make this fail, but fall back to the library in case a future change does.
        encode_commitments(self.0, y, branches)
            .unwrap_or_else(|| Library.encode_commitments(y, branches))
    }
}

/// The items in groups of eight; `filler` completes the last group.
fn group_by_eight<T: Copy>(
    items: impl Iterator<Item = T>,
    filler: T,
) -> impl Iterator<Item = [T; 8]> {
    let mut items = items.peekable();
    std::iter::from_fn(move || {
        items.peek()?;
        let mut group = [filler; 8];
        group.iter_mut().zip(&mut items).for_each(|(place, item)| *place = item);
        Some(group)
    })
}

fn group_encodings(encodings: &[Encoding]) -> impl Iterator<Item = [Bytes; 8]> {
    group_by_eight(
        encodings.iter().map(|encoding| *encoding.as_bytes()),
        *Encoding::IDENTITY.as_bytes(),
    )
}

kernel! {
    fn decode_times_eight(_proof: Avx512, eighths: &[Encoding]) -> Result<Vec<Coordinates>, usize> {
        let mut all = Vec::with_capacity(eighths.len().next_multiple_of(8));
        for group in group_encodings(eighths) {
            let mut points = Points::decode(&group).map_err(
                |lane| all.len().saturating_add(lane.try_into().unwrap_or(0))
            )?;
            points.double(3);
            all.extend_from_slice(&points.store());
        }
        all.truncate(eighths.len());
        Ok(all)
    }
}

kernel! {
    fn sum(_proof: Avx512, points: &[Coordinates]) -> Coordinates {
        // These sums are rare and short, so every lane simply computes the same one.
        let mut sum = Points::identity();
        for point in points {
            sum.add(&Points::load(&[*point; 8]).prepare());
        }
        sum.store()[0]
    }
}

kernel! {
    fn encode_all(_proof: Avx512, points: &[Coordinates]) -> Vec<Encoding> {
        let groups: Vec<Points> = group_by_eight(
            points.iter().copied(),
            IDENTITY
        ).map(|group| Points::load(&group)).collect();
        Points::encode_all(&groups).into_iter().flatten().take(points.len()).map(Encoding::from_bytes).collect()
    }
}

kernel! {
    fn weighted_sum(_proof: Avx512, terms: &[(Scalar, &Coordinates)]) -> Coordinates {
        let scalars: Vec<&Bytes> = terms.iter().map(|(scalar, _)| scalar.as_bytes()).collect();
        sum_weighted(&scalars, terms.iter().map(|(_, point)| **point)).store()[0]
    }
}

kernel! {
    /// Assigns one ciphertext to each lane and processes one of its branches per round.
    fn encode_commitments(
        _proof: Avx512,
        y: &PublicBase,
        branches: &[Branch<'_>]
    ) -> Option<Vec<Encoding>> {
        let mut numbered: Vec<(usize, &Branch<'_>)> = branches.iter().enumerate().collect();
        numbered.sort_by_key(|(_, branch)| ptr::from_ref(branch.ciphertext));
        let mut lanes: Vec<_> = numbered.chunk_by(
            |(_, a), (_, b)| ptr::eq(a.ciphertext, b.ciphertext)
        ).collect();
        // Group lanes of similar length, because eight lanes take as many rounds as the longest.
        lanes.sort_by_key(|lane| lane.len());

        let ciphertexts = lanes.iter().filter_map(|lane| lane.first()).map(
            |(_, branch)| branch.ciphertext
        );
        let (alphas, betas): (Vec<&Point>, Vec<&Point>) = ciphertexts.map(
            |both| (&both.alpha, &both.beta)
        ).unzip();
        // The library exposes coordinates only through encodings.
        let [alphas, betas, bases] = [
            alphas,
            betas,
            vec![&Point::generator(), &y.point()]
        ].map(|all| Encoding::of_all(&all));
        let [generator, key] = FixedBase::of_two(
            Points::decode(&group_encodings(&bases).next()?).ok()?
        );

        let mut alpha = SharedPoints::new();
        let mut beta = SharedPoints::new();
        let mut commitments = Vec::new();
        let mut rounds = Vec::new();
        for (lanes, (alphas, betas)) in lanes.chunks(8).zip(
            group_encodings(&alphas).zip(group_encodings(&betas))
        ) {
            alpha.fill(Points::decode(&alphas).ok()?);
            beta.fill(Points::decode(&betas).ok()?);
            for number in 0..lanes.last()?.len() {
                let round: [_; 8] = std::array::from_fn(|lane| lanes.get(lane)?.get(number));
                let scalars = |pick: fn(&Branch<'_>) -> Scalar| {
                    round.map(|lane| lane.map_or([0; 32], |(_, branch)| *pick(branch).as_bytes()))
                };
                let c = scalars(|branch| branch.proof.challenge);
                let t = scalars(|branch| branch.proof.response);
                let shift = scalars(
                    |branch| -(branch.proof.challenge * Scalar::from(branch.value))
                );

                // A = t·G + c·alpha, and B = t·y + c·(beta − value·G).
                commitments.push(alpha.combine(&c, &[(&generator, t)])?);
                commitments.push(beta.combine(&c, &[(&key, t), (&generator, shift)])?);
                rounds.push(round);
            }
        }

        let mut found = Vec::with_capacity(branches.len());
        for (round, [a, b]) in rounds.iter().zip(Points::encode_all(&commitments).as_chunks().0) {
            let lanes = round.iter().zip(a.iter().zip(b));
            found.extend(
                lanes.filter_map(|(lane, (a, b))| lane.map(|(index, _)| (*index, [*a, *b])))
            );
        }
        found.sort_by_key(|(index, _)| *index);
        Some(found.into_iter().flat_map(|(_, both)| both).map(Encoding::from_bytes).collect())
    }
}

#[cfg(test)]
mod tests;
