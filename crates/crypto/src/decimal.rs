//! Converts 256-bit numbers to and from decimal text, the form of scalars in JSON.
//!
//! A general big-integer crate would accept signs, underscores and leading zeros. It would also
//! allocate, which is measurably slower on a ballot containing a hundred of these numbers.

/// Decimal digits that fit one 64-bit limb.
const CHUNK: usize = 19;
/// 10^19.
const CHUNK_VALUE: u64 = 10_000_000_000_000_000_000;

/// Parses a decimal number into little-endian bytes. Returns `None` unless `text` is one or more
/// ASCII digits without leading zeros and the value is below 2^256.
pub(crate) fn parse(text: &str) -> Option<[u8; 32]> {
    if matches!(text.as_bytes(), [] | [b'0', _, ..]) {
        return None;
    }

    let mut digits = [b'0'; 80];
    digits.get_mut(80_usize.checked_sub(text.len())?..)?.copy_from_slice(text.as_bytes());

    let mut limbs = [0_u64; 4];
    for eight in digits.as_chunks().0 {
        let mut carry = parse_eight(*eight)?;
        for limb in &mut limbs {
            let wide = u128::from(*limb).wrapping_mul(100_000_000).wrapping_add(u128::from(carry));
            (*limb, carry) = split(wide);
        }
        if carry != 0 {
            return None;
        }
    }

    let mut bytes = [0; 32];
    for (eight, limb) in bytes.as_chunks_mut().0.iter_mut().zip(limbs) {
        *eight = limb.to_le_bytes();
    }
    Some(bytes)
}

/// Parses eight digits at once in a single word. Speed matters because a ballot has about 8,000
/// digits.
fn parse_eight(digits: [u8; 8]) -> Option<u64> {
    let ones = u64::from_le_bytes(digits) ^ 0x3030_3030_3030_3030;
    // A valid digit is now below 16, even after adding 6.
    if (ones | ones.wrapping_add(0x0606_0606_0606_0606)) & 0xf0f0_f0f0_f0f0_f0f0 != 0 {
        return None;
    }

    // Each step merges adjacent groups of digits. The first digit is in the lowest byte.
    let twos = ones.wrapping_mul(10).wrapping_add(ones >> 8) & 0x00ff_00ff_00ff_00ff;
    let fours = twos.wrapping_mul(100).wrapping_add(twos >> 16) & 0x0000_ffff_0000_ffff;
    Some(fours.wrapping_mul(10_000).wrapping_add(fours >> 32) & 0xffff_ffff)
}

/// The decimal text of a number.
pub(crate) struct Text {
    /// Right-aligned.
    digits: [u8; CHUNK * CHUNKS],
    start: usize,
}

/// 2^256 has 78 digits.
const CHUNKS: usize = 5;

impl Text {
    /// Formats a little-endian number without leading zeros.
    pub(crate) fn of(bytes: &[u8; 32]) -> Self {
        let mut limbs = [0_u64; 4];
        for (limb, eight) in limbs.iter_mut().zip(bytes.as_chunks().0) {
            *limb = u64::from_le_bytes(*eight);
        }

        // Repeatedly divide by 10^19. The remainders are the chunks, from right to left.
        let mut digits = [b'0'; CHUNK * CHUNKS];
        for chunk in digits.rchunks_mut(CHUNK) {
            let mut remainder = 0_u64;
            for limb in limbs.iter_mut().rev() {
                let wide = u128::from(remainder) << 64 | u128::from(*limb);
                let value = u128::from(CHUNK_VALUE);
                (*limb, _) = split(wide.checked_div(value).unwrap_or_default());
                (remainder, _) = split(wide.checked_rem(value).unwrap_or_default());
            }

            for digit in chunk.iter_mut().rev() {
                *digit = b'0'.wrapping_add(u8::try_from(remainder % 10).unwrap_or_default());
                remainder /= 10;
            }
            if limbs == [0; 4] {
                break;
            }
        }

        let start = digits.iter().position(|digit| *digit != b'0').unwrap_or(CHUNK * CHUNKS - 1);
        Self { digits, start }
    }

    pub(crate) fn as_str(&self) -> &str {
        self.digits
            .get(self.start..)
            .and_then(|digits| std::str::from_utf8(digits).ok())
            .unwrap_or_default()
    }
}

/// Splits a number into its low and high 64 bits.
fn split(wide: u128) -> (u64, u64) {
    #[expect(
        clippy::as_conversions,
        reason = "cutting a number in two halves is what this function is for"
    )]
    let halves = (wide as u64, (wide >> 64) as u64);
    halves
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn known_numbers_round_trip() {
        let max = "115792089237316195423570985008687907853269984665640564039457584007913129639935";
        for text in [
            "0",
            "1",
            "9",
            "10",
            "18446744073709551615",
            "18446744073709551616",
            "100000000000000000000000000000",
            max,
        ] {
            assert_eq!(Text::of(&parse(text).unwrap()).as_str(), text);
        }

        assert_eq!(parse(max), Some([0xff; 32]));
        let mut two_to_64 = [0; 32];
        two_to_64[8] = 1;
        assert_eq!(parse("18446744073709551616"), Some(two_to_64));

        let too_large =
            "115792089237316195423570985008687907853269984665640564039457584007913129639936";
        for wrong in [
            "",
            "00",
            "01",
            "-1",
            "+1",
            "1_0",
            "0x1",
            " 1",
            "1 ",
            "1.0",
            "１",
            too_large,
            &"9".repeat(79),
        ] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn rejects_non_digits_at_any_position() {
        for (place, character) in
            (1..30).flat_map(|place| (0..=255).map(move |code| (place, char::from(code))))
        {
            let text = format!("{}{character}{}", "7".repeat(place), "7".repeat(30 - place));
            let found =
                parse(&text).map(|bytes| u128::from_le_bytes(bytes[..16].try_into().unwrap()));
            assert_eq!(found, text.parse().ok(), "{text:?}");
        }
    }

    proptest! {
        #[test]
        fn arbitrary_numbers_round_trip(bytes: [u8; 32]) {
            prop_assert_eq!(parse(Text::of(&bytes).as_str()), Some(bytes));
        }
    }
}
