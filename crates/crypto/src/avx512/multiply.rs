//! `c·P + t·G` for eight points P at once, digit by digit from tables of small multiples (Straus's
//! method).

use std::arch::x86_64::{
    __m512i as Vector, _mm512_abs_epi64, _mm512_and_si512, _mm512_cmplt_epi64_mask,
    _mm512_set1_epi64 as splat, _mm512_srli_epi64, _mm512_sub_epi64,
};

use super::curve::{Coordinates, Points, load_fields, negate, store_fields};
use super::field::{Bytes, Field, load_words};

/// Adds `half` to each byte of `scalar`, with carries. Taking half the base off each digit of the
/// result gives the scalar's signed digits. A scalar is below 2^253, so the sum fits.
fn add_halves(scalar: &Bytes, half: u8) -> Bytes {
    let mut sum = *scalar;
    let halves = u128::from_le_bytes([half; 16]);
    if let ([low, high], _) = sum.as_chunks_mut() {
        let (lower, carry) = u128::from_le_bytes(*low).overflowing_add(halves);
        *high = u128::from_le_bytes(*high)
            .wrapping_add(halves)
            .wrapping_add(carry.into())
            .to_le_bytes();
        *low = lower.to_le_bytes();
    }
    sum
}

/// Eight scalars in base 16, with digits from −8 to 7: four words of 16 digits, lowest first.
#[target_feature(enable = "avx512ifma,avx512dq")]
fn split_digits(scalars: &[Bytes; 8]) -> [[Vector; 16]; 4] {
    let sums = scalars.each_ref().map(|scalar| add_halves(scalar, 0x88));
    let mut digits = [[splat(0); 16]; 4];
    for (digits, mut word) in digits.iter_mut().zip(load_words(sums.each_ref())) {
        for digit in digits {
            *digit = _mm512_sub_epi64(_mm512_and_si512(word, splat(15)), splat(8));
            word = _mm512_srli_epi64::<4>(word);
        }
    }
    digits
}

/// 0 to 8 times each of eight points: a table for each part of a summand.
struct Multiples([[Field; 9]; 4]);

impl Multiples {
    /// Of the identity.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn new() -> Self {
        Self(Points::identity().prepare().map(|part| [part; 9]))
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn fill(&mut self, points: &Points) {
        let once = points.prepare();
        let mut multiple = *points;
        for factor in 1..=8 {
            if factor > 1 {
                multiple.add(&once);
            }
            for (table, part) in self.0.iter_mut().zip(&multiple.prepare()) {
                if let Some(entry) = table.get_mut(factor) {
                    *entry = *part;
                }
            }
        }
    }

    /// Adds to each lane of `sum` its digit times its point.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn add_to(&self, sum: &mut Points, digits: Vector) {
        let [a, b, c, d] = &self.0;
        let size = _mm512_abs_epi64(digits);
        let find = |table| Field::look_up(table, size);
        let mut summands = [find(a), find(b), find(c), find(d)];
        negate(&mut summands, _mm512_cmplt_epi64_mask(digits, splat(0)));
        sum.add(&summands);
    }
}

/// Eight points that are multiplied several times: a table of `2^(64·w)·point` for each word w of a
/// scalar. The doublings for these are done once, and 60 are left for each multiplication.
pub(super) struct SharedPoints([Multiples; 4]);

impl SharedPoints {
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn new() -> Box<Self> {
        Box::new(Self(std::array::from_fn(|_| Multiples::new())))
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn fill(&mut self, mut points: Points) {
        for (multiples, doublings) in self.0.iter_mut().zip([0, 64, 64, 64]) {
            points.double(doublings);
            multiples.fill(&points);
        }
    }

    /// `scalar·point + Σ factor·base` in each lane. `None` would be an index outside its table.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn combine(
        &self,
        scalars: &[Bytes; 8],
        bases: &[(&FixedBase, [Bytes; 8])],
    ) -> Option<Points> {
        let digits = split_digits(scalars);
        let bases = bases.iter().filter(|(_, factors)| *factors != [[0; 32]; 8]);
        let bases: Vec<_> = bases
            .map(|(base, factors)| (base, factors.map(|factor| add_halves(&factor, 0x80))))
            .collect();
        let mut sum = Points::identity();
        for place in (0..16).rev() {
            sum.double(if place == 15 { 0 } else { 4 });
            for (multiples, digits) in self.0.iter().zip(&digits) {
                multiples.add_to(&mut sum, *digits.get(place)?);
            }
            if place % 2 == 0 {
                for (base, factors) in &bases {
                    base.add_to(&mut sum, factors, place / 2)?;
                }
            }
        }
        Some(sum)
    }
}

/// A point that all lanes multiply: 0 to 128 times `2^(64·w)·point` for each word w of a scalar, as
/// summands. So it takes one addition for each byte of a scalar.
pub(super) struct FixedBase([Vec<Coordinates>; 4]);

impl FixedBase {
    /// The tables of the points in the first two lanes.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn of_two(mut points: Points) -> [Self; 2] {
        // The lanes are dealt so that each computes one of the eight tables.
        let mut starts = [[[0; 32]; 4]; 8];
        for (starts, doublings) in starts.as_chunks_mut::<2>().0.iter_mut().zip([0, 64, 64, 64]) {
            points.double(doublings);
            starts.iter_mut().zip(points.store()).for_each(|(start, point)| *start = point);
        }
        let once = Points::load(&starts).prepare();
        let mut multiple = Points::identity();
        let mut tables: [Vec<Coordinates>; 8] = std::array::from_fn(|_| Vec::with_capacity(129));
        for _ in 0..=128 {
            let summands = store_fields(multiple.prepare().each_ref());
            tables.iter_mut().zip(summands).for_each(|(table, summand)| table.push(summand));
            multiple.add(&once);
        }
        let [a0, b0, a1, b1, a2, b2, a3, b3] = tables;
        [Self([a0, a1, a2, a3]), Self([b0, b1, b2, b3])]
    }

    /// Adds the multiples for one byte of each word. The bytes of `factors`, less 128, are signed
    /// digits.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn add_to(&self, sum: &mut Points, factors: &[Bytes; 8], place: usize) -> Option<()> {
        for (table, index) in self.0.iter().zip((place..32).step_by(8)) {
            let mut entries = [&[[0; 32]; 4]; 8];
            let mut negative = 0;
            for (entry, factor) in entries.iter_mut().zip(factors).rev() {
                let byte = *factor.get(index)?;
                *entry = table.get(usize::from(byte.abs_diff(128)))?;
                negative = negative << 1 | u8::from(byte < 128);
            }
            let mut summands = load_fields(entries);
            negate(&mut summands, negative);
            sum.add(&summands);
        }
        Some(())
    }
}
