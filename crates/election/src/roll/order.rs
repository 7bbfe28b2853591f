//! Sorts units naturally by building, stairwell and room, so that 2 comes before 10.

use std::cmp::Ordering;

use yepiao_crypto::hash::Digest;

use super::row::UnitAddress;

/// A run of digits or of other characters. Numbers compare by length first, then by their digits.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Part<'t> {
    Number(usize, &'t str),
    Text(&'t str),
}

/// Compares addresses in natural order. Addresses that differ only in leading zeros are compared as
/// text.
pub(super) fn compare(one: &UnitAddress, other: &UnitAddress) -> Ordering {
    let one = [&one.building, &one.stair, &one.room];
    let other = [&other.building, &other.stair, &other.room];

    let differing = one.iter().zip(other).filter(|(one, other)| *one != other);
    let mut natural = differing.map(|(one, other)| parts(one).cmp(parts(other)));
    natural.find(|order| order.is_ne()).unwrap_or_else(|| one.cmp(&other))
}

impl UnitAddress {
    /// Returns a unique hexadecimal key that sorts units in natural order under any database
    /// collation. It is at most 2,000 bytes if each address part has up to 40 characters.
    pub fn sort_key(&self) -> String {
        let texts = [&self.building, &self.stair, &self.room];
        let mut bytes = Vec::new();
        for text in texts {
            for part in parts(text) {
                match part {
                    Part::Number(length, digits) => {
                        bytes.push(1);
                        bytes.extend(u16::try_from(length).unwrap_or(u16::MAX).to_be_bytes());
                        bytes.extend(digits.bytes());
                    }
                    // Addresses never contain a zero byte, so it is a safe terminator.
                    Part::Text(run) => {
                        bytes.push(2);
                        bytes.extend(run.bytes());
                        bytes.push(0);
                    }
                }
            }
            bytes.push(0);
        }

        // The hash distinguishes addresses that differ only in leading zeros.
        let digest = Digest::of_parts(
            &texts.map(|text| Digest::of(text.as_bytes()).0).each_ref().map(<[u8; 32]>::as_slice),
        );
        bytes.extend(digest.0.iter().take(8));
        hex::encode(bytes)
    }
}

fn parts(mut rest: &str) -> impl Iterator<Item = Part<'_>> {
    std::iter::from_fn(move || {
        let first = rest.chars().next()?;
        let digits = first.is_ascii_digit();
        let end = rest.find(|c: char| c.is_ascii_digit() != digits).unwrap_or(rest.len());
        let (run, after) = rest.split_at(end);
        rest = after;
        Some(if digits {
            let value = run.trim_start_matches('0');
            Part::Number(value.len(), value)
        } else {
            Part::Text(run)
        })
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn sort_keys_are_unique_and_follow_natural_order(
            first in proptest::array::uniform3("[0-9A甲-]{0,5}"),
            second in proptest::array::uniform3("[0-9A甲-]{0,5}"),
        ) {
            let unit = |[building, stair, room]: [String; 3]| UnitAddress { building, stair, room };
            let first = unit(first);
            let second = unit(second);
            let texts = [
                (&first.building, &second.building),
                (&first.stair, &second.stair),
                (&first.room, &second.room)
            ];
            let a = first.sort_key();
            let b = second.sort_key();
            prop_assert_eq!(a == b, first == second);
            if texts.iter().any(|(one, other)| parts(one).ne(parts(other))) {
                prop_assert_eq!(a.cmp(&b), compare(&first, &second), "{:?} {:?}", first, second);
            }
        }
    }
}
