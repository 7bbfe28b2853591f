//! Cleans text pasted from Word, chat apps and legacy software as it enters the service. Only
//! invisible characters are removed. Validation of signed text ([`yepiao_election::text`]) stays
//! strict.
//!
//! Serial numbers, codes and search terms also lose their invisible characters. Passwords, logins
//! and signed data keep theirs.

/// GBK characters FE50 to FEA0, which Windows maps to private-use code points from U+E815.
const GBK_CHARACTERS: &str = "⺁𠂇𠂉𠃌⺄㑳㑇⺈⺋龴㖞㘚㘎⺌⺗㥮㤘龵㧏㧟㩳㧐龶龷㭎㱮㳠⺧𡗗龸⺪䁖䅟⺮䌷⺳⺶⺷𢦏䎱䎬⺻䏝䓖䙡䙌龹䜣䜩䝼䞍⻊䥇䥺䥽䦂䦃䦅䦆䦟䦛䦷䦶龺𤇾䲣䲟䲠䲡䱷䲢䴓䴔䴕䴖䴗䴘䴙䶮龻";
/// GBK characters A989 to A995, which Windows maps to private-use code points from U+E7E7.
const GBK_SIGNS: &str = "〾⿰⿱⿲⿳⿴⿵⿶⿷⿸⿹⿺⿻";

/// Maps a GBK private-use code point to its standard character. Others are unchanged.
pub(crate) fn standard_character(character: char) -> char {
    let (table, first) = match character {
        '\u{e7c7}' => return 'ḿ',
        '\u{e7c8}' => return 'ǹ',
        '\u{e7e7}'..='\u{e7f3}' => (GBK_SIGNS, '\u{e7e7}'),
        '\u{e815}'..='\u{e864}' => (GBK_CHARACTERS, '\u{e815}'),
        _ => return character,
    };
    table.chars().nth((first..character).count()).unwrap_or(character)
}

/// Whether this is a private-use character with no standard equivalent, which renders as a box.
pub(crate) fn is_private(character: char) -> bool {
    matches!(standard_character(character), '\u{e000}'..='\u{f8ff}' | '\u{f0000}'..)
}

/// Trims multi-line text, converting line breaks to line feeds and tabs to spaces.
#[cfg(feature = "service")]
pub fn clean_text(text: &str) -> String {
    let cleaned: String = text.replace("\r\n", "\n").chars().filter_map(clean_character).collect();
    cleaned.trim().to_owned()
}

/// The start of the editing hint in earlier releases' templates. Copies of them still contain it.
#[cfg(feature = "service")]
pub const MODEL_HINT_START: &str = "【本文按范本起草";

/// Like [`clean_text`], but also removes template hints, which owners should not see.
#[cfg(feature = "service")]
pub fn clean_document(text: &str) -> String {
    let remove_hints = |line: &str| {
        let mut pieces = line.split(MODEL_HINT_START);
        let mut cleaned = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            match piece.split_once('】') {
                Some((_, after)) => cleaned.push_str(after),
                None => cleaned.extend([MODEL_HINT_START, piece]),
            }
        }
        (cleaned == line || !cleaned.trim().is_empty()).then_some(cleaned)
    };

    let cleaned = clean_text(text);
    let lines: Vec<_> = cleaned.split('\n').filter_map(remove_hints).collect();
    lines.join("\n").trim().to_owned()
}

/// Like [`clean_text`], but returns a single line.
#[cfg(feature = "service")]
pub fn clean_line(text: &str) -> String {
    clean_text(text).replace('\n', " ")
}

#[cfg(feature = "service")]
fn clean_character(character: char) -> Option<char> {
    match character {
        '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        // Word uses U+0007 to end a table cell and U+001E for a non-breaking hyphen.
        '\t' | '\u{7}' => Some(' '),
        '\u{1e}' => Some('-'),
        // Word's bullets are private-use characters from the Symbol and Wingdings fonts.
        '\u{f06c}' | '\u{f06e}' | '\u{f075}' | '\u{f076}' | '\u{f0a7}' | '\u{f0b2}'
        | '\u{f0b7}' | '\u{f0d8}' | '\u{f0fc}' => Some('•'),
        // Removing a right-to-left override would change what the author saw. Keep it, so that
        // validation rejects the text.
        '\u{202e}' => Some(character),
        _ if yepiao_election::text::is_hidden(character) => None,
        _ => Some(standard_character(character)),
    }
}

#[cfg(all(test, feature = "service"))]
mod tests {
    use yepiao_election::text::{check_line, check_text};

    use super::*;

    #[test]
    fn cleaning_preserves_visible_text() {
        for (pasted, clean) in [
            ("第一章\t总则\r\n第一条\u{b}续\u{c}完\r", "第一章 总则\n第一条\n续\n完"),
            ("\u{feff}请\u{200b}核对 \u{202d}199 0000 0001\u{202c}", "请核对 199 0000 0001"),
            ("👨\u{200d}👩\u{200d}👧❤\u{fe0f}", "👨👩👧❤\u{fe0f}"),
            ("\u{f06c}\t刘\u{e863}\u{e815}\u{e864}", "• 刘䶮⺁龻"),
            ("\u{f0fc}甲\u{f0b2}乙", "•甲•乙"),
            ("\u{200b} \u{2060}", ""),
        ] {
            assert_eq!(clean_text(pasted), clean);
        }
        assert_eq!(clean_line("是否\r\n同意"), "是否 同意");
        assert!(is_private('\u{e000}') && !is_private('\u{e863}') && !is_private('䶮'));
    }

    #[test]
    fn only_the_right_to_left_override_fails_validation_after_cleaning() {
        let is_refused = |character: &char| {
            let text = format!("{character}甲{character}乙{character}");
            check_text(&clean_text(&text), 9).is_err() || check_line(&clean_line(&text), 9).is_err()
        };
        let refused: Vec<char> =
            ('\0'..='\u{ffff}').chain('\u{e0000}'..='\u{e01ff}').filter(is_refused).collect();
        assert_eq!(refused, ['\u{202e}']);
    }
}
