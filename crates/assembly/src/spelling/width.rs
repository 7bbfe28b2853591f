//! Normalises full-width characters, spaces and invisible characters.

use yepiao_election::text::is_hidden;

use crate::pasted::standard_character;

/// Converts full-width ASCII to half-width, removes invisible characters, and collapses and trims
/// whitespace.
pub fn plain(text: &str) -> String {
    normalise(text, narrow)
}

/// Like [`plain`], but keeps 〇, which in a name is not another way to write 零.
pub(crate) fn plain_name(text: &str) -> String {
    normalise(text, |character| if character == '〇' { Some(character) } else { narrow(character) })
}

fn normalise(text: &str, convert: impl Fn(char) -> Option<char>) -> String {
    // Most cells are empty, or a number.
    if text.bytes().all(|byte| byte.is_ascii_graphic()) {
        return text.to_owned();
    }
    let mut plain = String::with_capacity(text.len());
    for character in text.chars().filter_map(convert) {
        if character != ' ' || !(plain.is_empty() || plain.ends_with(' ')) {
            plain.push(character);
        }
    }
    plain.truncate(plain.trim_end().len());
    plain
}

/// [`plain`] without any space.
pub(crate) fn tight(text: &str) -> String {
    let plain = plain(text);
    if plain.contains(' ') { plain.replace(' ', "") } else { plain }
}

/// Converts a character to its standard half-width form. Returns `None` if it is invisible.
pub(super) fn narrow(character: char) -> Option<char> {
    match character {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(character).saturating_sub(0xfee0)),
        '。' => Some('.'),
        '〇' => Some('零'),
        '−' | '–' | '—' | '―' | '‐' | '‑' => Some('-'),
        _ if character.is_whitespace() || character == '\u{3000}' => Some(' '),
        _ if is_hidden(character) => None,
        _ => Some(standard_character(character)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalises_width_and_spaces_and_drops_invisible_characters() {
        assert_eq!(plain("\u{feff} ３０２\u{3000}\n室 "), "302 室");
        assert_eq!(tight("王\u{3000}小 明"), "王小明");
        assert_eq!(plain("９９０１０４ｘ（\u{200b}）"), "990104x()");
        assert_eq!(plain(" \u{3000}"), "");
    }
}
