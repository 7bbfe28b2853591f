//! Compares field arithmetic with big integers, using extreme limb values that random points would
//! never reach.

use fearless_simd::kernel;
use num_bigint::BigUint;
use proptest::prelude::*;

use super::*;
use crate::avx512::tests::find_vectors;

/// The exclusive upper bound on a limb.
const LIMIT: i64 = (1 << 51) + (1 << 18);

type Limbs = [i64; 5];

fn limbs() -> impl Strategy<Value = Limbs> {
    let limb = prop_oneof![0..LIMIT, 0..20_i64, LIMB - 20..LIMB + 3, Just(LIMB), Just(LIMIT - 1)];
    let near_p = (LIMB - 20..LIMB + 3).prop_map(|lowest| [lowest, LIMB, LIMB, LIMB, LIMB]);
    // Boxed, because sixteen of these would not fit the stack of a debug build.
    prop_oneof![
        6 => prop::array::uniform5(limb.boxed()),
        2 => near_p,
        1 => Just([LIMIT - 1; 5]),
        1 => Just([0; 5])
    ]
    .boxed()
}

fn to_number(limbs: &Limbs) -> BigUint {
    limbs
        .iter()
        .rev()
        .fold(BigUint::ZERO, |number, limb| (number << 51) + u64::try_from(*limb).unwrap())
}

kernel! {
    fn compare(_proof: Avx512, a: &[Limbs; 8], b: &[Limbs; 8]) {
        let load = |lanes: &[Limbs; 8]| {
            Field(std::array::from_fn(|limb| {
                let [a, b, c, d, e, f, g, h] = lanes.map(|limbs| limbs[limb]);
                _mm512_setr_epi64(a, b, c, d, e, f, g, h)
            }))
        };

        let p = (BigUint::from(1_u8) << 255) - 19_u8;
        let x = load(a);
        let y = load(b);
        let mut product = x;
        product.set_product(&x, &y);
        let results = [
            x,
            x.plus(&y),
            x.minus(&y),
            x.times(&y),
            product,
            x.square(),
            x.root_power(),
            x.invert()
        ];

        for limb in results.iter().flat_map(|result| result.0) {
            assert_eq!(std::arch::x86_64::_mm512_cmplt_epu64_mask(limb, splat(LIMIT)), Mask::MAX);
        }

        for (lane, (a, b)) in a.iter().zip(b).enumerate() {
            let a: BigUint = to_number(a) % &p;
            let b: BigUint = to_number(b) % &p;
            let powers = [(&p - 5_u8) / 8_u8, &p - 2_u8].map(|exponent| a.modpow(&exponent, &p));
            let expected = [
                a.clone(),
                &a + &b,
                &a + &p - &b,
                &a * &b,
                &a * &b,
                &a * &a
            ].into_iter().chain(powers);

            for (operation, (result, expected)) in results.iter().zip(expected).enumerate() {
                assert_eq!(
                    BigUint::from_bytes_le(&result.to_bytes()[lane]),
                    expected % &p,
                    "operation {operation}"
                );
            }
            assert_eq!(
                (x.equals(&y) >> lane & 1 == 1, x.is_odd() >> lane & 1 == 1),
                (a == b, a.bit(0))
            );
        }

        assert_eq!(Field::from_bytes(x.to_bytes().each_ref()).equals(&x), Mask::MAX);
    }
}

proptest! {
    #[test]
    #[ignore = "needs AVX-512 IFMA"]
    fn field_operations_match_big_integers_and_keep_limbs_in_range(
        a in prop::array::uniform8(limbs()),
        b in prop::array::uniform8(limbs())
    ) {
        let vectors = find_vectors();
        compare(vectors.0, &a, &b);
    }
}
