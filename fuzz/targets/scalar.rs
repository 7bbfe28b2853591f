//! Fuzzes scalar parsing. Only the canonical decimal form of a number below q may be accepted. The
//! expected result is computed by string comparison.

#![no_main]

use arbitrary::Arbitrary;
use curve25519_dalek::scalar::Scalar as DalekScalar;
use libfuzzer_sys::fuzz_target;
use yepiao::crypto::group::Scalar;
use yepiao::election::json;

const Q: &str = "7237005577332262213973186563042994240857116359379907606001950938285454250989";

#[derive(Debug, Arbitrary)]
enum Case {
    Text(String),
    /// Decimal digits only.
    Digits(Vec<u8>),
    /// The group order q with some digits replaced.
    NearQ(Vec<(u8, u8)>),
    Wide([u8; 32], [u8; 32]),
}

fn is_canonical(text: &str) -> bool {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let has_no_leading_zero = text == "0" || !text.starts_with('0');
    digits && has_no_leading_zero && (text.len(), text) < (Q.len(), Q)
}

fn check_parsing(text: &str) {
    let parsed = text.parse::<Scalar>();
    assert_eq!(parsed.is_ok(), is_canonical(text), "{text}");

    let quoted = serde_json::to_string(text).unwrap();
    assert_eq!(
        json::from_canonical::<Scalar>(quoted.as_bytes()).is_ok(),
        parsed.is_ok(),
        "{quoted}"
    );

    if let Ok(scalar) = parsed {
        assert_eq!(scalar.to_string(), text);
        if let Some(inverse) = scalar.invert() {
            assert!(inverse * scalar == Scalar::ONE);
        }
    }
}

fuzz_target!(|case: Case| {
    match case {
        Case::Text(text) => check_parsing(&text),
        Case::Digits(bytes) => check_parsing(
            &bytes.iter().map(|byte| char::from(b'0' + byte % 10)).collect::<String>(),
        ),
        Case::NearQ(changes) => {
            let mut digits = Q.as_bytes().to_vec();
            for (at, digit) in changes {
                let at = usize::from(at) % digits.len();
                digits[at] = b'0' + digit % 10;
            }
            check_parsing(std::str::from_utf8(&digits).unwrap());
        }
        Case::Wide(high, low) => {
            let mut wide = [0; 64];
            wide[..32].copy_from_slice(&high);
            wide[32..].copy_from_slice(&low);

            // Pass a copy, because `from_wide_bytes` zeroes its input.
            let scalar = Scalar::from_wide_bytes(&mut wide.clone());
            check_parsing(&scalar.to_string());

            // The decimal text must equal the big-endian input mod q, as computed by dalek.
            wide.reverse();
            let oracle = DalekScalar::from_bytes_mod_order_wide(&wide);
            let digits = scalar.to_string();
            let ten = DalekScalar::from(10_u64);
            let read = digits.bytes().fold(DalekScalar::ZERO, |number, digit| {
                number * ten + DalekScalar::from(digit - b'0')
            });
            assert!(read == oracle);
        }
    }
});
