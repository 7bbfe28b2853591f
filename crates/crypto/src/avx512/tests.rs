//! Compares every SIMD operation with the library. These tests are ignored by default because they
//! need AVX-512. `tests/run` runs them on CPUs that support it.

use proptest::prelude::*;

use super::*;
use crate::elgamal::Ciphertext;
use crate::proof::Proof;

pub(super) fn find_vectors() -> Vectors {
    Vectors::detect().expect("this processor has no AVX-512 IFMA")
}

/// Generates full-size scalars, 128-bit scalars, values near 0 or q, and values whose digits are
/// all at a carry boundary.
fn scalar() -> impl Strategy<Value = Scalar> {
    let wide = |mut bytes: [u8; 64]| Scalar::from_wide_bytes(&mut bytes);
    let of_bytes =
        move |low: &[u8]| wide([&[0; 64][low.len()..], low].concat().try_into().unwrap());
    prop_oneof![
        3 => any::<[u8; 64]>().prop_map(wide),
        3 => any::<[u8; 16]>().prop_map(move |low| of_bytes(&low)),
        1 => (0..18_u64).prop_map(Scalar::from),
        1 => (1..18_u64).prop_map(|number| -Scalar::from(number)),
        2 => (prop::sample::select(&[0x77, 0x78, 0x7f, 0x80, 0x88, 0xff][..]), 15..32_usize)
            .prop_map(move |(byte, length)| of_bytes(&vec![byte; length])),
    ]
}

fn point() -> impl Strategy<Value = Point> {
    scalar().prop_map(|scalar| Point::generator_times(&scalar))
}

/// Generates curve points. Seven in eight arbitrary points have a torsion component.
fn eighth() -> impl Strategy<Value = Encoding> {
    let on_curve = any::<[u8; 32]>().prop_map(|mut bytes| {
        while Encoding::from_bytes(bytes).decode_times_eight().is_err() {
            bytes[0] = bytes[0].wrapping_add(1);
        }
        Encoding::from_bytes(bytes)
    });
    prop_oneof![on_curve, point().prop_map(|point| point.encode())]
}

fn decode_and_encode(
    arithmetic: impl Arithmetic,
    eighths: &[Encoding],
) -> Result<Vec<Encoding>, usize> {
    arithmetic.decode_times_eight(eighths).map(|points| arithmetic.encode_all(&points))
}

/// The plain sum and the weighted sum.
fn sum_both_ways(
    arithmetic: impl Arithmetic,
    scalars: &[Scalar],
    eighths: &[Encoding],
) -> Vec<Encoding> {
    let points = arithmetic.decode_times_eight(eighths).unwrap();
    let terms: Vec<_> = scalars.iter().copied().zip(&points).collect();
    arithmetic.encode_all(&[arithmetic.sum(&points), arithmetic.weighted_sum(&terms)])
}

/// Covers y = 0, 1, −1 and every y ≥ p, with and without the sign bit.
#[test]
#[ignore = "needs AVX-512 IFMA"]
fn boundary_encodings_decode_as_in_the_library() {
    let vectors = find_vectors();
    let mut points = Vec::new();
    for low in (0..20).chain(0xe0..=0xff) {
        for (rest, high) in [(0xff, 0x7f), (0xff, 0xff), (0, 0), (0, 0x80)] {
            let mut bytes = [rest; 32];
            bytes[0] = low;
            bytes[31] = high;
            let encoding = Encoding::from_bytes(bytes);
            match encoding.decode_times_eight() {
                Ok(_) => points.push(encoding),
                Err(_) => assert_eq!(vectors.decode_times_eight(&[encoding]), Err(0), "{encoding}"),
            }
        }
    }

    assert_eq!(decode_and_encode(vectors, &points), decode_and_encode(Library, &points));
}

#[test]
#[ignore = "needs AVX-512 IFMA"]
fn adding_a_point_to_itself_or_its_negation_matches_the_library() {
    let vectors = find_vectors();
    let point = Point::generator_times(&Scalar::from(278));
    for other in [point, -point] {
        let eighths = Encoding::of_all(&[point, other]);
        let scalars = [Scalar::from(0x1234); 2];
        assert_eq!(
            sum_both_ways(vectors, &scalars, &eighths),
            sum_both_ways(Library, &scalars, &eighths)
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    #[ignore = "needs AVX-512 IFMA"]
    fn decoding_arbitrary_bytes_matches_the_library(
        mut eighths in prop::collection::vec(eighth(), 0..20),
        others in prop::collection::vec(any::<(prop::sample::Index, [u8; 32])>(), 0..4),
    ) {
        let vectors = find_vectors();
        for (place, bytes) in others {
            eighths.insert(place.index(eighths.len() + 1), Encoding::from_bytes(bytes));
        }
        prop_assert_eq!(decode_and_encode(vectors, &eighths), decode_and_encode(Library, &eighths));
    }

    #[test]
    #[ignore = "needs AVX-512 IFMA"]
    fn sums_match_the_library(terms in prop::collection::vec((scalar(), eighth()), 0..27)) {
        let vectors = find_vectors();
        let (scalars, eighths): (Vec<_>, Vec<_>) = terms.into_iter().unzip();
        prop_assert_eq!(
            sum_both_ways(vectors, &scalars, &eighths),
            sum_both_ways(Library, &scalars, &eighths)
        );
    }

    #[test]
    #[ignore = "needs AVX-512 IFMA"]
    fn commitments_match_the_library(
        y in point(),
        ciphertexts in prop::collection::vec((point(), point()), 1..12),
        branches in prop::collection::vec(
            (any::<prop::sample::Index>(), prop_oneof![0..3_u64, any::<u64>()], scalar(), scalar()),
            0..24
        ),
    ) {
        let vectors = find_vectors();
        let ciphertexts: Vec<_> = ciphertexts.into_iter().map(
            |(alpha, beta)| Ciphertext { alpha, beta }
        ).collect();
        let proofs: Vec<_> = branches.iter().map(
            |&(.., challenge, response)| Proof { challenge, response }
        ).collect();
        let branches = branches.iter().zip(&proofs);
        let branches: Vec<_> =
            branches.map(
                |((source, value, ..), proof)| Branch {
                    ciphertext: source.get(&ciphertexts),
                    value: *value,
                    proof
                }
            ).collect();

        let y = PublicBase::new(y);
        prop_assert_eq!(
            encode_commitments(vectors.0, &y, &branches),
            Some(Library.encode_commitments(&y, &branches))
        );
    }
}
