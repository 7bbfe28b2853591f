//! Refuses impossible numbers in a workbook's XML before calamine reads them: a cell `AAAAAAAA1`, a
//! range `B2:A1`, or more texts than a roll can have.

use super::grid::Position;
use crate::roll_import::sheet::{ImportRefusal, MAX_CELLS};

/// Refuses a tag with an impossible number.
///
/// Looks at everything that has the form of an attribute, without parsing them, so that broken
/// markup cannot hide one.
pub(super) fn check_tag(tag: &[u8]) -> Result<(), ImportRefusal> {
    let pieces = || tag.split(|byte| *byte == b'=');
    let is_safe = |(before, after): (&[u8], &[u8])| match before
        .trim_ascii_end()
        .rsplit(|byte| !byte.is_ascii_alphabetic() && *byte != b':')
        .next()
    {
        Some(b"r" | b"ref") => is_range_safe(value(after)),
        Some(b"uniqueCount") => parse_number(value(after))
            .is_some_and(|count| usize::try_from(count).is_ok_and(|count| count <= MAX_CELLS)),
        _ => true,
    };
    if pieces().zip(pieces().skip(1)).all(is_safe) { Ok(()) } else { Err(ImportRefusal::Damaged) }
}

/// Returns the leading quoted value, or an empty slice.
fn value(text: &[u8]) -> &[u8] {
    match text.trim_ascii_start() {
        [quote @ (b'"' | b'\''), rest @ ..] => {
            rest.split(|byte| byte == quote).next().unwrap_or_default()
        }
        _ => &[],
    }
}

fn is_range_safe(text: &[u8]) -> bool {
    let mut last = (0, 0);
    text.split(|byte| *byte == b':').all(|corner| {
        let Some((row, column)) = row_and_column(corner) else { return false };
        let (least_row, least_column) = std::mem::replace(&mut last, (row, column));
        row >= least_row && column >= least_column
    })
}

/// Parses a leading cell reference into a one-based row and column, using 0 for a missing part.
/// Returns `None` if either is too large.
fn row_and_column(text: &[u8]) -> Option<(u32, u32)> {
    let (letters, rest) =
        text.split_at_checked(text.iter().take_while(|byte| byte.is_ascii_alphabetic()).count())?;
    let add = |sum: u32, letter: &u8| sum.checked_mul(26)?.checked_add(u32::from(letter & 0x1f));
    let row = parse_number(rest)?;
    let column = letters.iter().try_fold(0, add)?;
    (row.max(column) < 1 << 30).then_some((row, column))
}

/// The number at the beginning of a text. `None` if it overflows.
fn parse_number(text: &[u8]) -> Option<u32> {
    text.iter()
        .map_while(|byte| char::from(*byte).to_digit(10))
        .try_fold(0_u32, |sum, digit| sum.checked_mul(10)?.checked_add(digit))
}

/// Parses a reference such as `B7` or `$B$7`.
pub(super) fn position(name: &str) -> Option<Position> {
    let (row, column) = row_and_column(name.replace('$', "").as_bytes())?;
    Some((row.checked_sub(1)?, column.checked_sub(1)?))
}
