//! `c·P + t·G` for eight points P at once, digit by digit from tables of small multiples (Straus's
//! method).

use std::arch::x86_64::{
    __m512i as Vector, _mm512_abs_epi64, _mm512_and_si512, _mm512_cmplt_epi64_mask,
    _mm512_set1_epi64 as splat, _mm512_srli_epi64, _mm512_sub_epi64,
};

use super::curve::{Coordinates, Points, load_fields, negate, store_fields};
use super::field::{Bytes, Field, load_words};

/// Adds `half` to each byte of `scalar`, with carries. Subtracting half the base from each
/// resulting digit gives the scalar's signed digits. Scalars are below 2^253, so this cannot
/// overflow.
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

/// The multiples 0·P to 8·P of eight points, with one table per summand coordinate.
struct Multiples([[Field; 9]; 4]);

impl Multiples {
    /// Creates a table filled with the identity.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn new() -> Self {
        Self(Points::identity().prepare().map(|part| [part; 9]))
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn fill(&mut self, points: &Points) {
        let step = points.prepare();
        let mut multiple = *points;
        for factor in 1..=8 {
            if factor > 1 {
                multiple.add(&step);
            }
            for (table, part) in self.0.iter_mut().zip(&multiple.prepare()) {
                if let Some(entry) = table.get_mut(factor) {
                    *entry = *part;
                }
            }
        }
    }

    /// Adds `digit · point` to `sum` in each lane.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn add_to(&self, sum: &mut Points, digits: Vector) {
        let [a, b, c, d] = &self.0;
        let magnitude = _mm512_abs_epi64(digits);
        let find = |table| Field::look_up(table, magnitude);
        let mut summands = [find(a), find(b), find(c), find(d)];
        negate(&mut summands, _mm512_cmplt_epi64_mask(digits, splat(0)));
        sum.add(&summands);
    }
}

/// Precomputed tables for eight points that are multiplied repeatedly. There is one table of
/// `2^(64·w)·point` per scalar word w, so each multiplication needs only 60 doublings.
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

    /// Computes `scalar·point + Σ factor·base` in each lane. Returns `None` only if a table index
    /// is out of bounds.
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
        for position in (0..16).rev() {
            sum.double(if position == 15 { 0 } else { 4 });
            for (multiples, digits) in self.0.iter().zip(&digits) {
                multiples.add_to(&mut sum, *digits.get(position)?);
            }
            if position % 2 == 0 {
                for (base, factors) in &bases {
                    base.add_to(&mut sum, factors, position / 2)?;
                }
            }
        }
        Some(sum)
    }
}

/// Precomputed tables for a base point shared by all lanes. They hold the multiples 0 to 128 of
/// `2^(64·w)·point` for each scalar word w, so multiplication takes one addition per byte.
pub(super) struct FixedBase([Vec<Coordinates>; 4]);

impl FixedBase {
    /// Builds the tables for the points in the first two lanes.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn of_two(mut points: Points) -> [Self; 2] {
        // Arrange the lanes so that each computes one of the eight tables.
        let mut starts = [[[0; 32]; 4]; 8];
        for (starts, doublings) in starts.as_chunks_mut::<2>().0.iter_mut().zip([0, 64, 64, 64]) {
            points.double(doublings);
            starts.iter_mut().zip(points.store()).for_each(|(start, point)| *start = point);
        }

        let step = Points::load(&starts).prepare();
        let mut multiple = Points::identity();
        let mut tables: [Vec<Coordinates>; 8] = std::array::from_fn(|_| Vec::with_capacity(129));
        for _ in 0..=128 {
            let summands = store_fields(multiple.prepare().each_ref());
            tables.iter_mut().zip(summands).for_each(|(table, summand)| table.push(summand));
            multiple.add(&step);
        }

        let [a0, b0, a1, b1, a2, b2, a3, b3] = tables;
        [Self([a0, a1, a2, a3]), Self([b0, b1, b2, b3])]
    }

    /// Adds the multiples for one byte of each word. Each byte of `factors` is a signed digit
    /// offset by 128.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn add_to(&self, sum: &mut Points, factors: &[Bytes; 8], position: usize) -> Option<()> {
        for (table, index) in self.0.iter().zip((position..32).step_by(8)) {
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
