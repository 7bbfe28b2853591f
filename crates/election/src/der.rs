//! Splits DER data (ITU-T X.690) into elements, for timestamps.
//!
//! Unlike a strict parser, this accepts a length that is encoded in more bytes than it needs.
//! Released versions did so too, and the timestamps that they stored must stay readable.

/// An element with a one-byte tag.
#[derive(Debug, PartialEq, Eq)]
pub struct Element<'a> {
    pub tag: u8,
    pub content: &'a [u8],
    /// The bytes after the element.
    pub rest: &'a [u8],
}

impl<'a> Element<'a> {
    /// Reads the first element. Returns `None` if it is truncated, or if its length is indefinite
    /// or takes more than `max_length_bytes`.
    pub fn read(bytes: &'a [u8], max_length_bytes: u8) -> Option<Self> {
        let [tag, first, ref rest @ ..] = *bytes else { return None };

        let (length, rest) = match first.checked_sub(0x80) {
            None => (usize::from(first), rest),
            Some(count) if (1..=max_length_bytes).contains(&count) => {
                let (digits, rest) = rest.split_at_checked(count.into())?;
                let length = digits.iter().try_fold(0_usize, |length, digit| {
                    length.checked_mul(256)?.checked_add(usize::from(*digit))
                })?;
                (length, rest)
            }
            Some(_) => return None,
        };

        let (content, rest) = rest.split_at_checked(length)?;
        Some(Self { tag, content, rest })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_and_long_lengths_give_the_same_element() {
        for bytes in [&[4_u8, 1, 7, 9][..], &[4, 0x81, 1, 7, 9], &[4, 0x83, 0, 0, 1, 7, 9]] {
            assert_eq!(
                Element::read(bytes, 3),
                Some(Element { tag: 4, content: &[7], rest: &[9] })
            );
        }
    }

    #[test]
    fn truncated_indefinite_and_overlong_elements_are_rejected() {
        for bytes in [&[4_u8][..], &[4, 2, 7], &[4, 0x82, 0], &[4, 0x80, 0, 0], &[4, 0x83, 0, 0, 0]]
        {
            assert_eq!(Element::read(bytes, 2), None, "{bytes:?}");
        }
    }
}
