//! The order of units: by building, stair, room, and numbers in them by value (2 before 10).

use std::cmp::Ordering;

use yepiao_crypto::hash::Digest;

use super::row::UnitAddress;

/// A run of digits by length and then digits, or a run of other characters.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Part<'t> {
    Number(usize, &'t str),
    Text(&'t str),
}

/// Orders addresses as people do. Addresses that only differ in leading zeros keep an order by
/// their texts.
pub(super) fn compare(one: &UnitAddress, other: &UnitAddress) -> Ordering {
    let [one, other] =
        [one, other].map(|address| [&address.building, &address.stair, &address.room]);
    let mut natural = one
        .iter()
        .zip(other)
        .filter(|(one, other)| *one != other)
        .map(|(one, other)| parts(one).cmp(parts(other)));
    natural.find(|order| order.is_ne()).unwrap_or_else(|| one.cmp(&other))
}

impl UnitAddress {
    /// A text of hexadecimal digits that orders units as people count, in any collation of a
    /// database. Different addresses have different texts. At most 2,000 bytes for parts of 40
    /// characters.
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
                    // No character of an address has the byte 0.
                    Part::Text(run) => {
                        bytes.push(2);
                        bytes.extend(run.bytes());
                        bytes.push(0);
                    }
                }
            }
            bytes.push(0);
        }
        // Leading zeros apart.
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
        fn sort_text_and_sort_key_give_the_same_order(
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
