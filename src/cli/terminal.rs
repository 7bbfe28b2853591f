//! Escapes and lays out text for the terminal.
//!
//! Names and answers come from untrusted files. Control characters in them could clear the screen
//! or set the title, and bidirectional overrides could reorder nearby text, so both are escaped, as
//! in `\u{202e}`. Widths are measured in columns, and a Chinese character takes two.

use std::io::{self, IsTerminal, Write};

use anstream::{AutoStream, ColorChoice};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use crate::cli::prelude::*;

/// The width of a report. It is under 80 columns so that it still fits when pasted into a document
/// or message.
pub(crate) const COLUMNS: usize = 78;

/// A paragraph is rewrapped if its last line is no wider than this.
const ORPHAN: usize = 4;

/// Writes a report to standard output. Colour is only used on a terminal, and is disabled by
/// `NO_COLOR` or `TERM=dumb`.
///
/// A closed pipe (`| head -1`) is ignored. Other errors, such as a full disk, are reported.
pub(crate) fn print(text: &str, lang: Language) -> Result<(), CommandError> {
    let stdout = io::stdout();
    let choice =
        if stdout.is_terminal() { AutoStream::choice(&stdout) } else { ColorChoice::Never };
    let mut stream = AutoStream::new(stdout.lock(), choice);
    match stream.write_all(text.as_bytes()).and_then(|()| stream.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(CommandError(format!(
            "{}{error}",
            lang.pick("无法输出结果：", "the report cannot be written: ")
        ))),
        _ => Ok(()),
    }
}

/// Writes a line to standard error. Failures are ignored, since there is nowhere to report them.
pub(crate) fn print_error(line: &str) {
    let _ = writeln!(io::stderr().lock(), "{line}");
}

/// Truncates `text` to `max_chars` characters and escapes its control characters.
pub(crate) fn printable(text: &str, max_chars: usize) -> String {
    let mut shown = String::new();
    let mut characters = text.chars();
    for character in characters.by_ref().take(max_chars) {
        if needs_escaping(character) {
            shown.extend(character.escape_unicode());
        } else {
            shown.push(character);
        }
    }
    if characters.next().is_some() {
        shown.push('…');
    }
    shown
}

/// A path, escaped for display.
pub(crate) fn shown(path: &Path) -> String {
    printable(&path.to_string_lossy(), 4096)
}

/// Whether a character must be escaped: controls, line and paragraph separators, and bidirectional
/// or other zero-width format characters.
pub(crate) fn needs_escaping(character: char) -> bool {
    character.is_control()
        || matches!(character,
            '\u{ad}' | '\u{61c}' | '\u{180e}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}'
            | '\u{feff}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
}

/// Serialises a value as one line of JSON. Control characters become JSON escapes, so the result is
/// safe to print.
pub(crate) fn json_line<T: serde::Serialize>(value: &T) -> String {
    // Serialisation cannot fail, because all maps passed here have string keys.
    let text = serde_json::to_string(value).unwrap_or_default();
    let mut line = String::with_capacity(text.len());
    for character in text.chars() {
        if needs_escaping(character) {
            let mut units = [0; 2];
            for unit in character.encode_utf16(&mut units) {
                line.push_str(&format!("\\u{unit:04x}"));
            }
        } else {
            line.push(character);
        }
    }
    line.push('\n');
    line
}

/// The display width of `text` in columns.
pub(crate) fn width(text: &str) -> usize {
    text.width()
}

/// Pads `text` with spaces to a width of `columns`.
pub(crate) fn pad(text: &str, columns: usize) -> String {
    format!("{text}{}", " ".repeat(columns.saturating_sub(width(text))))
}

/// Wraps `text` to [`COLUMNS`] with a hanging indent after `head`, and adds a final newline.
pub(crate) fn wrap_hanging(head: &str, text: &str) -> String {
    let indent = width(head);
    let columns = COLUMNS.saturating_sub(indent);
    let mut lines = wrap(text, columns);
    // Avoid leaving a single character on the last line.
    if lines.len() > 1 && lines.last().is_some_and(|last| width(last) <= ORPHAN) {
        lines = wrap(text, columns.saturating_sub(ORPHAN));
    }

    let mut block = String::new();
    for (index, line) in lines.iter().enumerate() {
        let start = if index == 0 { head.to_owned() } else { " ".repeat(indent) };
        block.push_str(format!("{start}{line}").trim_end());
        block.push('\n');
    }
    block
}

/// Wraps `text` to [`COLUMNS`]. Indented lines are left intact so that they can be copied.
pub(crate) fn wrap_prose(text: &str) -> String {
    let line = |line: &str| {
        if line.starts_with(' ') { format!("{line}\n") } else { wrap_hanging("", line) }
    };
    text.lines().map(line).collect()
}

/// Wraps `text` to `columns`, breaking between words or next to Chinese characters. A line never
/// starts with closing punctuation or ends with opening punctuation.
pub(crate) fn wrap(text: &str, columns: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    for (spaced, unit) in split_for_wrapping(text) {
        let gap = usize::from(spaced && !line.is_empty());
        if !line.is_empty()
            && width(&line).saturating_add(gap).saturating_add(width(&unit)) > columns
        {
            lines.push(std::mem::take(&mut line));
        } else if gap == 1 {
            line.push(' ');
        }

        // A unit longer than a line is broken anywhere.
        for character in unit.chars() {
            let more = character.width().unwrap_or(0);
            if !line.is_empty() && width(&line).saturating_add(more) > columns {
                lines.push(std::mem::take(&mut line));
            }
            line.push(character);
        }
    }

    lines.push(line);
    lines
}

/// Splits text into unbreakable units, each with a flag that says whether a space precedes it.
fn split_for_wrapping(text: &str) -> Vec<(bool, String)> {
    let mut units: Vec<(bool, String)> = Vec::new();
    let mut before = ' ';
    for character in text.chars() {
        match units.last_mut() {
            _ if character == ' ' => {}
            Some((_, unit)) if !may_break(before, character) => unit.push(character),
            _ => units.push((before == ' ', character.to_string())),
        }
        before = character;
    }
    units
}

/// Whether a line may end between two characters.
fn may_break(before: char, after: char) -> bool {
    let wide = |character: char| character.width() == Some(2);
    before == ' '
        || ((wide(before) || wide(after))
            && !"（《“".contains(before)
            && !"，。；：、）》”！？".contains(after))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(printable("张三\u{202e}四\u{1b}[2J\n", 99), "张三\\u{202e}四\\u{1b}[2J\\u{a}");
        assert_eq!(
            printable("\u{9b}31m\u{2066}\u{200d}\u{e0041}", 99),
            "\\u{9b}31m\\u{2066}\\u{200d}\\u{e0041}"
        );
        assert_eq!(printable("王小明 O'Neill é 🗳", 99), "王小明 O'Neill é 🗳");
        assert_eq!(printable("abc", 2), "ab…");
    }

    #[test]
    fn lines_break_where_a_reader_expects_it() {
        assert_eq!(wrap("one two three", 7), ["one two", "three"]);
        assert_eq!(wrap("选票都在，没有少。", 8), ["选票都", "在，没有", "少。"]);
        assert_eq!(wrap("请看（名册）第2页", 6), ["请看", "（名", "册）第", "2页"]);
        assert_eq!(wrap("abcdefghij", 4), ["abcd", "efgh", "ij"]);
        assert_eq!(wrap("", 4), [""]);
        assert_eq!(
            wrap_hanging("  1. ", &"票".repeat(40)).lines().map(width).collect::<Vec<_>>(),
            [77, 13]
        );
    }

    #[test]
    fn wraps_prose_but_not_indented_lines() {
        let code = "x".repeat(100);
        let text = wrap_prose(&format!("{}\n\n  {code}\n", "票".repeat(40)));
        assert_eq!(text.lines().map(width).collect::<Vec<_>>(), [74, 6, 0, 102]);
    }

    #[test]
    fn chinese_takes_two_columns() {
        assert_eq!(pad("空白票", 8), "空白票  ");
        assert_eq!(pad("long enough", 3), "long enough");
    }
}
