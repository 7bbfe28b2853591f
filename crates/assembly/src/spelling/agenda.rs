//! Strips the numbering from pasted list items, because notices add their own.

use super::fold::fold_character;
use super::numeral;

/// A number followed by one of these is part of the item's text.
const MEASURE_WORDS: [&str; 12] =
    ["号", "栋", "幢", "座", "#", "单元", "期", "楼", "层", "区", "月", "季度"];
const BULLETS: [char; 7] = ['•', '·', '●', '■', '◆', '▪', '*'];

fn is_digit(character: char) -> bool {
    matches!(character, '0'..='9' | '０'..='９')
}

fn is_numeral(character: char) -> bool {
    numeral::is_common(character)
}

/// Strips a short leading number. Returns the rest and whether the number used Arabic digits.
fn strip_number(text: &str) -> Option<(&str, bool)> {
    let is_digits = text.starts_with(is_digit);
    let rest = text.trim_start_matches(if is_digits { is_digit } else { is_numeral });
    let len = text.strip_suffix(rest)?.chars().count();
    (1..=if is_digits { 2 } else { 3 }).contains(&len).then_some((rest, is_digits))
}

fn strip_sign<'t>(text: &'t str, signs: &str) -> Option<&'t str> {
    text.trim_start().strip_prefix(|character| {
        fold_character(character).is_some_and(|character| signs.contains(character))
    })
}

fn starts_with_measure_word(text: &str) -> bool {
    MEASURE_WORDS.iter().any(|word| text.trim_start().starts_with(word))
}

/// Whether the number continues after its separator, as in `8.2号楼`, `1.5 米` and `三、四号楼`.
fn continues_number(rest: &str, is_digits: bool) -> bool {
    if is_digits {
        let is_year = rest.split_once('年').is_some_and(|(year, _)| {
            year.trim_end().chars().count() == 4 && year.trim_end().chars().all(is_digit)
        });
        return rest.starts_with(is_digit) && !is_year;
    }

    let following = rest.trim_start_matches(|next| is_numeral(next) || next == '、');
    rest.starts_with(is_numeral) && starts_with_measure_word(following)
}

fn strip_one(item: &str) -> Option<&str> {
    if let Some(rest) = item.strip_prefix(|first| {
        matches!(first, '①'..='⒛' | '❶'..='❿' | '㈠'..='㈩') || BULLETS.contains(&first)
    }) {
        return Some(strip_sign(rest, ".、").unwrap_or(rest))
            .filter(|rest| !starts_with_measure_word(rest));
    }

    if let Some(inside) = strip_sign(item, "([【") {
        let rest = strip_sign(strip_number(inside.trim_start())?.0, ")]】")?;
        return Some(strip_sign(rest, ".、").unwrap_or(rest))
            .filter(|rest| !starts_with_measure_word(rest));
    }

    if let Some(numbered) = ["议题", "议程", "第"].iter().find_map(|word| item.strip_prefix(word))
    {
        let (rest, _) = strip_number(numbered.trim_start())?;
        let rest = rest.strip_prefix('项').or((!item.starts_with('第')).then_some(rest))?;
        return strip_sign(rest, ".、:,").or_else(|| rest.strip_prefix(' '));
    }

    let (rest, is_digits) = strip_number(item)?;
    strip_sign(rest, ")")
        .or_else(|| strip_sign(rest, ".、,:").filter(|rest| !continues_number(rest, is_digits)))
}

/// Strips numbering, so `（三）停车` becomes `停车`. An item that is only a number is unchanged.
pub fn strip_numbering(mut item: &str) -> &str {
    while let Some(rest) = strip_one(item).map(str::trim_start).filter(|rest| !rest.is_empty()) {
        item = rest;
    }
    item
}
