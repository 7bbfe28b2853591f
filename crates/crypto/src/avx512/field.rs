//! Eight integers modulo p = 2^255 − 19 at once, one in each 64-bit lane of a vector.
//!
//! A number is `Σ limb_i · 2^(51·i)`. **Every limb is below 2^51 + 2^18**, because every operation
//! ends with [`Field::carry`]. So limbs fit the multiplier, which reads 52 bits, and nothing
//! overflows a lane.
//!
//! Hot paths use macros to unroll the limbs, so that their speed does not depend on the compiler's
//! unrolling and inlining decisions.

use std::arch::x86_64::{
    __m256i, __m512i as Vector, __mmask8 as Mask, _mm256_extract_epi64 as word,
    _mm512_add_epi64 as add, _mm512_and_si512 as and, _mm512_cmpeq_epi64_mask,
    _mm512_extracti64x4_epi64, _mm512_madd52hi_epu64 as add_high, _mm512_madd52lo_epu64 as add_low,
    _mm512_mask_blend_epi64 as blend, _mm512_or_si512 as or, _mm512_permutex2var_epi64 as pick,
    _mm512_set1_epi64 as splat, _mm512_setr_epi64, _mm512_slli_epi64 as left,
    _mm512_srli_epi64 as right, _mm512_sub_epi64 as sub, _mm512_test_epi64_mask,
};

/// An integer of 256 bits, little-endian.
pub(super) type Bytes = [u8; 32];

/// The 51 bits of a limb.
const LIMB: i64 = (1 << 51) - 1;

/// Eight numbers, as five limbs.
#[derive(Clone, Copy)]
pub(super) struct Field([Vector; 5]);

/// Evaluates `$term` for each of the five limbs of the given field elements.
macro_rules! each_limb {
    ($($limb:ident in $field:expr),+ => $term:expr) => {
        each_limb!([0 1 2 3 4] ($($limb in $field),+) $term)
    };
    ([$($index:literal)+] $fields:tt $term:expr) => {
        [$(each_limb!($index $fields $term)),+]
    };
    ($index:literal ($($limb:ident in $field:expr),+) $term:expr) => {{
        $(let $limb = $field.0[$index];)+
        $term
    }};
}

/// Sums products of limbs, accumulating the low and high 52 bits separately.
macro_rules! products {
    ($($a:ident $b:ident),+) => {{
        let mut low = splat(0);
        let mut high = splat(0);
        $(
            low = add_low(low, $a, $b);
            high = add_high(high, $a, $b);
        )+
        (low, high)
    }};
}

/// The number `Σ (low_k + 2^52·high_k) · 2^(51·k)` of nine columns. Each `low` and `high` is below
/// 5·2^52.
macro_rules! sum_columns {
    ($columns:expr) => {{
        let [
            (l0, h0),
            (l1, h1),
            (l2, h2),
            (l3, h3),
            (l4, h4),
            (l5, h5),
            (l6, h6),
            (l7, h7),
            (l8, h8),
        ] = $columns;
        // A high half counts twice in the next column, which stays below 2^56.
        let column = |low, high| add(low, add(high, high));
        // Reduce using 2^255 ≡ 19 (mod p). The sums stay below 2^61.
        Field::carry([
            add(l0, times_19(column(l5, h4))),
            add(column(l1, h0), times_19(column(l6, h5))),
            add(column(l2, h1), times_19(column(l7, h6))),
            add(column(l3, h2), times_19(column(l8, h7))),
            add(column(l4, h3), times_19(add(h8, h8))),
        ])
    }};
}

/// Multiplies two field elements, column by column.
macro_rules! multiply {
    ($a:expr, $b:expr) => {{
        let [a0, a1, a2, a3, a4] = $a.0;
        let [b0, b1, b2, b3, b4] = $b.0;
        sum_columns!([
            products!(a0 b0),
            products!(a0 b1, a1 b0),
            products!(a0 b2, a1 b1, a2 b0),
            products!(a0 b3, a1 b2, a2 b1, a3 b0),
            products!(a0 b4, a1 b3, a2 b2, a3 b1, a4 b0),
            products!(a1 b4, a2 b3, a3 b2, a4 b1),
            products!(a2 b4, a3 b3, a4 b2),
            products!(a3 b4, a4 b3),
            products!(a4 b4),
        ])
    }};
}

/// Like `multiply!`, but computes each cross product once and doubles it.
macro_rules! square {
    ($a:expr) => {{
        let [a0, a1, a2, a3, a4] = $a.0;
        let twice = |(low, high)| (add(low, low), add(high, high));
        let and_square = |(low, high), limb| (add_low(low, limb, limb), add_high(high, limb, limb));
        sum_columns!([
            products!(a0 a0),
            twice(products!(a0 a1)),
            and_square(twice(products!(a0 a2)), a1),
            twice(products!(a0 a3, a1 a2)),
            and_square(twice(products!(a0 a4, a1 a3)), a2),
            twice(products!(a1 a4, a2 a3)),
            and_square(twice(products!(a2 a4)), a3),
            twice(products!(a3 a4)),
            products!(a4 a4),
        ])
    }};
}

impl Field {
    /// Broadcasts a small number to all lanes.
    #[inline]
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn of(number: u8) -> Self {
        Self([splat(i64::from(number)), splat(0), splat(0), splat(0), splat(0)])
    }

    /// Loads the low 255 bits of each number.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn from_bytes(numbers: [&Bytes; 8]) -> Self {
        let [a, b, c, d] = load_words(numbers);
        let shifted = Self([
            a,
            or(right::<51>(a), left::<13>(b)),
            or(right::<38>(b), left::<26>(c)),
            or(right::<25>(c), left::<39>(d)),
            right::<12>(d),
        ]);
        Self(each_limb!(limb in shifted => and(limb, splat(LIMB))))
    }

    /// Serialises each lane, fully reduced mod p.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn to_bytes(self) -> [Bytes; 8] {
        let [a, b, c, d, e] = self.reduce();
        store_words([
            or(a, left::<51>(b)),
            or(right::<13>(b), left::<38>(c)),
            or(right::<26>(c), left::<25>(d)),
            or(right::<39>(d), left::<12>(e)),
        ])
    }

    /// Fully reduces each lane mod p, leaving every limb below 2^51.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn reduce(&self) -> [Vector; 5] {
        // The value is below 2p. Subtract p if and only if adding 19 reaches 2^255.
        let mut carry = splat(19);
        for limb in self.0 {
            carry = right::<51>(add(limb, carry));
        }
        carry = times_19(carry);

        let mut limbs = self.0;
        for limb in &mut limbs {
            let sum = add(*limb, carry);
            *limb = and(sum, splat(LIMB));
            carry = right::<51>(sum);
        }
        limbs
    }

    /// Returns a mask of the lanes that are equal mod p.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn equals(&self, other: &Self) -> Mask {
        let [a, b, c, d, e] = self.minus(other).reduce();
        _mm512_cmpeq_epi64_mask(or(or(or(a, b), or(c, d)), e), splat(0))
    }

    /// Returns a mask of the lanes whose reduced value is odd.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn is_odd(&self) -> Mask {
        _mm512_test_epi64_mask(self.reduce()[0], splat(1))
    }

    /// Blends two values, taking the selected lanes from `other`.
    #[inline]
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn replace(&self, lanes: Mask, other: &Self) -> Self {
        Self(each_limb!(own in self, other in other => blend(lanes, own, other)))
    }

    /// Selects a table entry for each lane, using that lane's index.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn look_up(entries: &[Self; 9], indexes: Vector) -> Self {
        let mut found = Self::of(0);
        let mut index = splat(0);
        for entry in entries {
            found = found.replace(_mm512_cmpeq_epi64_mask(indexes, index), entry);
            index = add(index, splat(1));
        }
        found
    }

    #[inline]
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn plus(&self, other: &Self) -> Self {
        Self::carry(each_limb!(a in self, b in other => add(a, b)))
    }

    #[inline]
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn minus(&self, other: &Self) -> Self {
        // Each limb of 2p is greater than any of ours, so no difference is negative.
        let limb = splat(2 * LIMB);
        let two_p = Self([splat(2 * (LIMB - 18)), limb, limb, limb, limb]);
        Self::carry(each_limb!(a in self, b in other, p in two_p => sub(add(a, p), b)))
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn times(&self, other: &Self) -> Self {
        multiply!(self, other)
    }

    /// `*self = a.times(b)`, without a copy.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn set_product(&mut self, a: &Self, b: &Self) {
        *self = multiply!(a, b);
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn square(&self) -> Self {
        square!(self)
    }

    /// Carries each limb's bits above 51 into the next limb. A carry has at most 13 bits, or 18
    /// after multiplying by 19.
    #[inline]
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn carry([a, b, c, d, e]: [Vector; 5]) -> Self {
        let mask = splat(LIMB);
        Self([
            add_low(and(a, mask), right::<51>(e), splat(19)),
            add(and(b, mask), right::<51>(a)),
            add(and(c, mask), right::<51>(b)),
            add(and(d, mask), right::<51>(c)),
            add(and(e, mask), right::<51>(d)),
        ])
    }

    /// `self^(2^count)`.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    fn square_n_times(&self, count: u8) -> Self {
        let mut power = *self;
        for _ in 0..count {
            power = square!(power);
        }
        power
    }

    /// `self^((p − 5)/8)`: the exponent is 2^252 − 3.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn root_power(&self) -> Self {
        // `ones_n` is the power whose exponent has n ones in binary.
        let ones_2 = self.square().times(self);
        let ones_5 = ones_2.square_n_times(2).times(&ones_2).square().times(self);
        let ones_10 = ones_5.square_n_times(5).times(&ones_5);
        let ones_25 = ones_10.square_n_times(10).times(&ones_10).square_n_times(5).times(&ones_5);
        let ones_50 = ones_25.square_n_times(25).times(&ones_25);
        let ones_125 =
            ones_50.square_n_times(50).times(&ones_50).square_n_times(25).times(&ones_25);
        let ones_250 = ones_125.square_n_times(125).times(&ones_125);
        ones_250.square_n_times(2).times(self)
    }

    /// `self^(p − 2)`: the exponent is 8·(2^252 − 3) + 3.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn invert(&self) -> Self {
        self.root_power().square_n_times(3).times(&self.square().times(self))
    }
}

#[inline]
#[target_feature(enable = "avx512ifma,avx512dq")]
fn times_19(number: Vector) -> Vector {
    add(add(number, left::<1>(number)), left::<4>(number))
}

/// The four 64-bit words of eight numbers, lowest first.
#[inline]
#[target_feature(enable = "avx512ifma,avx512dq")]
pub(super) fn load_words([a, b, c, d, e, f, g, h]: [&Bytes; 8]) -> [Vector; 4] {
    let read = |number: &Bytes, index| {
        number.as_chunks().0.get(index).copied().map_or(0, i64::from_le_bytes)
    };

    // The compiler joins neighbouring words into wider loads.
    macro_rules! load_two {
        ($a:ident $b:ident) => {
            _mm512_setr_epi64(
                read($a, 0),
                read($a, 1),
                read($a, 2),
                read($a, 3),
                read($b, 0),
                read($b, 1),
                read($b, 2),
                read($b, 3),
            )
        };
    }

    deinterleave(deinterleave([load_two!(a b), load_two!(c d), load_two!(e f), load_two!(g h)]))
}

/// The reverse of [`load_words`].
#[target_feature(enable = "avx512ifma,avx512dq")]
fn store_words(words: [Vector; 4]) -> [Bytes; 8] {
    let [ab, cd, ef, gh] = deinterleave(deinterleave(deinterleave(words)));
    macro_rules! store {
        ($($pair:ident $half:literal),+) => {
            [$(store_half(_mm512_extracti64x4_epi64::<$half>($pair))),+]
        };
    }
    store!(ab 0, ab 1, cd 0, cd 1, ef 0, ef 1, gh 0, gh 1)
}

/// Reorders 32 words so that the even positions come before the odd ones. This rotates each word's
/// five-bit index right by one. Two applications transpose eight numbers of four words into four
/// vectors of eight lanes, and three more undo that.
#[inline]
#[target_feature(enable = "avx512ifma,avx512dq")]
fn deinterleave([a, b, c, d]: [Vector; 4]) -> [Vector; 4] {
    let even = _mm512_setr_epi64(0, 2, 4, 6, 8, 10, 12, 14);
    let odd = _mm512_setr_epi64(1, 3, 5, 7, 9, 11, 13, 15);
    [pick(a, even, b), pick(c, even, d), pick(a, odd, b), pick(c, odd, d)]
}

#[inline]
#[target_feature(enable = "avx512ifma,avx512dq")]
fn store_half(words: __m256i) -> Bytes {
    let mut number = [0; 32];
    if let [a, b, c, d] = number.as_chunks_mut().0 {
        *a = word::<0>(words).to_le_bytes();
        *b = word::<1>(words).to_le_bytes();
        *c = word::<2>(words).to_le_bytes();
        *d = word::<3>(words).to_le_bytes();
    }
    number
}

#[cfg(test)]
mod tests;
