//! Operates on eight edwards25519 points at once, using the formulas in RFC 8032 section 5.1. The
//! formulas are complete, so no lane needs special handling.

use std::arch::x86_64::{__mmask8 as Mask, _mm512_cmplt_epi64_mask, _mm512_setzero_si512};

use super::field::{Bytes, Field, load_words};

/// d = −121665/121666.
const D: Bytes =
    from_halves(0x52036cee_2b6ffe73_8cc74079_7779e898, 0x00700a4d_4141d8ab_75eb4dca_135978a3);
/// 2^((p − 1)/4), a square root of −1.
const ROOT_OF_MINUS_ONE: Bytes =
    from_halves(0x2b832480_4fc1df0b_2b4d0099_3dfbd7a7, 0x2f431806_ad2fe478_c4ee1b27_4a0ea0b0);

const fn from_halves(high: u128, low: u128) -> Bytes {
    let mut bytes = [0; 32];
    let (first, second) = bytes.split_at_mut(16);
    first.copy_from_slice(&low.to_le_bytes());
    second.copy_from_slice(&high.to_le_bytes());
    bytes
}

/// Eight points in extended coordinates: the affine ones are x/z and y/z, and their product is t/z.
#[derive(Clone, Copy)]
pub(super) struct Points {
    x: Field,
    y: Field,
    z: Field,
    t: Field,
}

/// Eight points, prepared for being added: y + x, y − x, 2z, 2dt.
pub(super) type Summands = [Field; 4];

/// The four coordinates of one point or summand.
pub(super) type Coordinates = [Bytes; 4];

/// The identity element.
pub(super) const IDENTITY: Coordinates = [[0; 32], from_halves(0, 1), from_halves(0, 1), [0; 32]];

impl Points {
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn identity() -> Self {
        Self { x: Field::of(0), y: Field::of(1), z: Field::of(1), t: Field::of(0) }
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn load(points: &[Coordinates; 8]) -> Self {
        let [x, y, z, t] = load_fields(points.each_ref());
        Self { x, y, z, t }
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn store(&self) -> [Coordinates; 8] {
        store_fields([&self.x, &self.y, &self.z, &self.t])
    }

    /// Copies the selected lanes from `other`.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn copy_lanes(&mut self, lanes: Mask, other: &Self) {
        self.x = self.x.replace(lanes, &other.x);
        self.y = self.y.replace(lanes, &other.y);
        self.z = self.z.replace(lanes, &other.z);
        self.t = self.t.replace(lanes, &other.t);
    }

    /// Decodes eight curve points (section 5.1.3), without checking that they are canonical or in
    /// the subgroup. The error is the first lane that is not on the curve.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn decode(encodings: &[Bytes; 8]) -> Result<Self, u32> {
        let zero = Field::of(0);
        let one = Field::of(1);
        let y = Field::from_bytes(encodings.each_ref());
        let y2 = y.square();
        let u = y2.minus(&one);
        let v = y2.times(&Field::from_bytes([&D; 8])).plus(&one);
        let v3 = v.square().times(&v);
        let x = u.times(&v3).times(&u.times(&v3.square().times(&v)).root_power());

        let vx2 = v.times(&x.square());
        let is_root = vx2.equals(&u);
        let needs_factor = vx2.equals(&zero.minus(&u));
        if is_root | needs_factor != Mask::MAX {
            return Err((is_root | needs_factor).trailing_ones());
        }

        let x = x.replace(!is_root, &x.times(&Field::from_bytes([&ROOT_OF_MINUS_ONE; 8])));
        let signs =
            _mm512_cmplt_epi64_mask(load_words(encodings.each_ref())[3], _mm512_setzero_si512());
        let x = x.replace(x.is_odd() ^ signs, &zero.minus(&x));
        Ok(Self { x, y, z: one, t: x.times(&y) })
    }

    /// Returns the canonical encodings (section 5.1.2). Since z is never 0, all points can share
    /// one inversion.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn encode_all(all: &[Self]) -> Vec<[Bytes; 8]> {
        let mut product = Field::of(1);
        let mut prefix_products = Vec::with_capacity(all.len());
        for points in all {
            prefix_products.push(product);
            product = product.times(&points.z);
        }

        let mut inverse = product.invert();
        let mut encodings = vec![[[0; 32]; 8]; all.len()];
        for ((points, before), encodings) in
            all.iter().zip(&prefix_products).zip(&mut encodings).rev()
        {
            let z_inverse = inverse.times(before);
            inverse = inverse.times(&points.z);
            *encodings = points.y.times(&z_inverse).to_bytes();
            let mut signs = points.x.times(&z_inverse).is_odd();
            for [.., highest] in encodings {
                *highest |= signs << 7;
                signs >>= 1;
            }
        }
        encodings
    }

    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn prepare(&self) -> Summands {
        let Self { x, y, z, t } = self;
        let dt = t.times(&Field::from_bytes([&D; 8]));
        [y.plus(x), y.minus(x), z.plus(z), dt.plus(&dt)]
    }

    /// Adds the summands. Variable names follow RFC 8032 section 5.1.4.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn add(&mut self, [y_plus_x, y_minus_x, two_z, two_dt]: &Summands) {
        let a = &self.y.minus(&self.x).times(y_minus_x);
        let b = &self.y.plus(&self.x).times(y_plus_x);
        let c = &self.t.times(two_dt);
        let d = &self.z.times(two_z);

        let e = &b.minus(a);
        let f = &d.minus(c);
        let g = &d.plus(c);
        let h = &b.plus(a);

        self.x.set_product(e, f);
        self.y.set_product(g, h);
        self.z.set_product(f, g);
        self.t.set_product(e, h);
    }

    /// Multiplies by 2^count. Variable names follow RFC 8032 section 5.1.4.
    #[target_feature(enable = "avx512ifma,avx512dq")]
    pub(super) fn double(&mut self, count: u8) {
        for left in (0..count).rev() {
            let a = &self.x.square();
            let b = &self.y.square();
            let z2 = &self.z.square();
            let h = &a.plus(b);
            let g = &a.minus(b);
            let e = &h.minus(&self.x.plus(&self.y).square());
            let f = &z2.plus(z2).plus(g);

            self.x.set_product(e, f);
            self.y.set_product(g, h);
            self.z.set_product(f, g);
            // Doubling does not read t, so compute it only in the last round.
            if left == 0 {
                self.t.set_product(e, h);
            }
        }
    }
}

/// Negates the summands in the selected lanes by flipping the signs of x and t.
#[inline]
#[target_feature(enable = "avx512ifma,avx512dq")]
pub(super) fn negate([y_plus_x, y_minus_x, _, two_dt]: &mut Summands, lanes: Mask) {
    (*y_plus_x, *y_minus_x) =
        (y_plus_x.replace(lanes, y_minus_x), y_minus_x.replace(lanes, y_plus_x));
    *two_dt = two_dt.replace(lanes, &Field::of(0).minus(two_dt));
}

/// Transposes eight points or summands into four coordinate vectors.
#[target_feature(enable = "avx512ifma,avx512dq")]
pub(super) fn load_fields([a, b, c, d, e, f, g, h]: [&Coordinates; 8]) -> [Field; 4] {
    [
        Field::from_bytes([&a[0], &b[0], &c[0], &d[0], &e[0], &f[0], &g[0], &h[0]]),
        Field::from_bytes([&a[1], &b[1], &c[1], &d[1], &e[1], &f[1], &g[1], &h[1]]),
        Field::from_bytes([&a[2], &b[2], &c[2], &d[2], &e[2], &f[2], &g[2], &h[2]]),
        Field::from_bytes([&a[3], &b[3], &c[3], &d[3], &e[3], &f[3], &g[3], &h[3]]),
    ]
}

/// The reverse of [`load_fields`].
#[target_feature(enable = "avx512ifma,avx512dq")]
pub(super) fn store_fields([a, b, c, d]: [&Field; 4]) -> [Coordinates; 8] {
    let a = a.to_bytes();
    let b = b.to_bytes();
    let c = c.to_bytes();
    let d = d.to_bytes();

    macro_rules! lanes {
        ($($lane:literal)+) => {
            [$([a[$lane], b[$lane], c[$lane], d[$lane]]),+]
        };
    }
    lanes!(0 1 2 3 4 5 6 7)
}
