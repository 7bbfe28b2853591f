//! Fuzzes point decoding. Only the canonical encoding of a point in the prime-order subgroup may be
//! accepted. The results are compared with `curve25519_dalek`.

#![no_main]

use arbitrary::Arbitrary;
use curve25519_dalek::constants::EIGHT_TORSION;
use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};
use curve25519_dalek::scalar::Scalar as DalekScalar;
use libfuzzer_sys::fuzz_target;
use yepiao::crypto::group::{Encoding, Scalar};

#[derive(Debug, Arbitrary)]
enum Case {
    Bytes([u8; 32]),
    /// A y coordinate near p, with either sign bit. These include non-canonical encodings.
    NearP(i8, bool),
    /// A small y coordinate, with either sign bit. These also include non-canonical encodings.
    NearZero(u8, bool),
    /// A subgroup point plus a small-order point, optionally with one bit flipped.
    WithTorsion([u8; 32], u8, Option<u8>),
    Text(String),
}

fuzz_target!(|case: Case| {
    let bytes = match case {
        Case::Bytes(bytes) => bytes,
        Case::NearP(offset, sign) => {
            let mut bytes = [0xff; 32];
            // The lowest byte of p is 0xed. Going past 0xff would overflow 255 bits.
            bytes[0] = 0xed_u8.saturating_add_signed(offset);
            bytes[31] = 0x7f | u8::from(sign) << 7;
            bytes
        }
        Case::NearZero(y, sign) => {
            let mut bytes = [0; 32];
            bytes[0] = y;
            bytes[31] = u8::from(sign) << 7;
            bytes
        }
        Case::WithTorsion(scalar, torsion, flip) => {
            let subgroup_point = EdwardsPoint::mul_base(&DalekScalar::from_bytes_mod_order(scalar));
            let mut bytes =
                (subgroup_point + EIGHT_TORSION[usize::from(torsion) % 8]).compress().to_bytes();
            if let Some(bit) = flip {
                bytes[usize::from(bit) / 8] ^= 1 << (bit % 8);
            }
            bytes
        }
        Case::Text(text) => {
            if let Ok(encoding) = text.parse::<Encoding>() {
                assert_eq!(encoding.to_string(), text);
            }
            return;
        }
    };

    let encoding = Encoding::from_bytes(bytes);
    let text = encoding.to_string();
    assert_eq!(text.parse(), Ok(encoding));

    let mut reversed = bytes;
    reversed.reverse();
    assert_eq!(text, hex::encode(reversed));

    let oracle = CompressedEdwardsY(bytes).decompress();
    let is_valid =
        oracle.is_some_and(|point| point.compress().to_bytes() == bytes && point.is_torsion_free());
    let decoded = encoding.decode();
    assert_eq!(decoded.is_ok(), is_valid, "{encoding}: {decoded:?}");

    let eight_times = encoding.decode_times_eight();
    assert_eq!(eight_times.is_ok(), oracle.is_some());
    if let (Some(oracle), Ok(eight_times)) = (oracle, eight_times) {
        assert_eq!(
            eight_times.encode().as_bytes(),
            &oracle.mul_by_cofactor().compress().to_bytes()
        );
        assert!(eight_times.encode().decode().is_ok());
    }

    if let Ok(point) = decoded {
        assert_eq!(point.encode(), encoding);
        assert_eq!(Encoding::of_all(&[point, point]), [encoding; 2]);
        assert_eq!(point.times(&Scalar::from(8)), eight_times.unwrap());
    }
});
