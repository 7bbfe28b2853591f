//! Normalises width, script, case and invisible characters for comparison.

use super::{numeral, script, width};

/// Ranges of styled digits, each with the value of its first character.
const STYLED_DIGITS: [(char, char, u32); 5] =
    [('①', '⑨', 1), ('❶', '❾', 1), ('Ⅰ', 'Ⅸ', 1), ('₀', '₉', 0), ('\u{1d7ce}', '\u{1d7ff}', 0)];

/// Returns `None` for an invisible character.
pub(super) fn fold_character(character: char) -> Option<char> {
    if character.is_ascii_graphic() {
        return Some(character.to_ascii_lowercase());
    }

    // Variation selectors and the frame of a keycap only change how the character before them is
    // drawn.
    if matches!(character, '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}' | '\u{20e3}') {
        return None;
    }

    if let Some((first, _, value)) =
        STYLED_DIGITS.iter().find(|(first, last, _)| (*first..=*last).contains(&character))
    {
        let offset = u32::from(character).saturating_sub(u32::from(*first));
        return char::from_digit(offset.saturating_add(*value).rem_euclid(10), 10);
    }

    script::simplify(width::narrow(character)?).to_lowercase().next()
}

/// The characters of [`fold`], each with its byte offset in the original text.
pub(super) fn list_folded(text: &str) -> Vec<(usize, char)> {
    let mut folded: Vec<(usize, char)> = Vec::with_capacity(text.len());
    for (at, character) in text.char_indices() {
        let Some(character) = fold_character(character) else { continue };
        // Handwriting input turns a dash into 一, as in `3一1一601`.
        if let [.., (_, before), (_, dash)] = folded.as_mut_slice()
            && *dash == '一'
            && before.is_ascii_digit()
            && character.is_ascii_digit()
        {
            *dash = '-';
        }
        folded.push((at, character));
    }
    folded
}

/// Converts text to half-width, simplified, lower-case characters.
pub fn fold(text: &str) -> String {
    list_folded(text).into_iter().map(|(_, character)| character).collect()
}

/// Like [`fold`], without blanks and with digits for Chinese numbers: `南湖花園 二期` →
/// `南湖花园2期`.
pub fn fold_for_search(text: &str) -> String {
    let characters: Vec<char> = text.chars().filter_map(fold_character).collect();
    let mut folded = String::with_capacity(text.len());
    for run in
        characters.chunk_by(|left, right| numeral::is_common(*left) == numeral::is_common(*right))
    {
        let run: String = run.iter().filter(|character| **character != ' ').collect();
        folded.push_str(&numeral::arabic(&run).unwrap_or(run));
    }
    folded
}
