//! Checks texts that will be printed on a ballot, a notice or a list, and refuses hidden
//! characters.

/// Why a text must not be printed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TextFault {
    /// The text is empty or only whitespace.
    #[error("is empty")]
    Empty,
    /// Too many characters.
    #[error("has more than {0} characters")]
    TooLong(usize),
    /// The text contains a control, bidirectional or zero-width character. These could make two
    /// names look identical, or disguise one as another.
    #[error("has a hidden character, U+{0:04X}")]
    Hidden(u32),
    /// The text has leading or trailing whitespace.
    #[error("begins or ends with white space")]
    Padded,
}

impl TextFault {
    /// The stable code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::TooLong(_) => "too_long",
            Self::Hidden(_) => "unusable_characters",
            Self::Padded => "padded",
        }
    }

    /// The fault in Chinese and English, worded to follow the name of the field.
    pub fn words(self) -> [String; 2] {
        let chinese = match self {
            Self::Empty => "没有填写".to_owned(),
            Self::TooLong(max_chars) => format!("超过 {max_chars} 个字"),
            Self::Hidden(character) => format!("含有看不见的字符（U+{character:04X}）"),
            Self::Padded => "开头或结尾有空格".to_owned(),
        };
        [chinese, self.to_string()]
    }
}

/// Validates a non-empty single line, such as a title or name.
pub fn check_line(value: &str, max_chars: usize) -> Result<(), TextFault> {
    if value.trim().is_empty() {
        return Err(TextFault::Empty);
    }
    check_characters(value, max_chars, |_| false)
}

/// Validates multi-line text, which may be empty.
pub fn check_text(value: &str, max_chars: usize) -> Result<(), TextFault> {
    check_characters(value, max_chars, |c| c == '\n')
}

fn check_characters(
    value: &str,
    max_chars: usize,
    allowed: impl Fn(char) -> bool,
) -> Result<(), TextFault> {
    if value.chars().nth(max_chars).is_some() {
        return Err(TextFault::TooLong(max_chars));
    }
    if let Some(c) = value.chars().find(|c| is_hidden(*c) && !allowed(*c)) {
        return Err(TextFault::Hidden(u32::from(c)));
    }
    if value.trim() != value { Err(TextFault::Padded) } else { Ok(()) }
}

/// Whether `c` is a control or format character that does not belong in Chinese or English text.
/// Variation selectors are allowed, because names use them for rare character forms.
pub fn is_hidden(c: char) -> bool {
    c.is_control()
        || matches!(
            c,
            '\u{ad}'
                | '\u{34f}'
                | '\u{61c}'
                | '\u{115f}'
                | '\u{1160}'
                | '\u{17b4}'
                | '\u{17b5}'
                | '\u{180b}'..='\u{180f}'
        )
        || matches!(
            c,
            '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}' | '\u{feff}'
        )
        || matches!(c, '\u{ffa0}' | '\u{fff0}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_ordinary_chinese_and_english_text() {
        for good in [
            "张三",
            "阿卜杜拉·买买提",
            "𠮷田",
            "葛\u{e0100}洲",
            "Anna O'Neil",
            "是否选聘“绿园物业”（2026-2029）？",
        ] {
            assert_eq!(check_line(good, 60), Ok(()), "{good}");
        }
        assert_eq!(check_text("第一条\n\n第二条", 60), Ok(()));
        assert_eq!(check_text("", 60), Ok(()));
    }

    #[test]
    fn rejects_empty_padded_and_invisible_text() {
        assert_eq!(check_line("", 60), Err(TextFault::Empty));
        assert_eq!(check_line("\u{3000}", 60), Err(TextFault::Empty));
        assert_eq!(check_line("张三 ", 60), Err(TextFault::Padded));
        assert_eq!(check_text("正文\n", 60), Err(TextFault::Padded));
        assert_eq!(check_line("张\u{200b}三", 60), Err(TextFault::Hidden(0x200b)));
        assert_eq!(check_line("同意\u{202e}对反", 60), Err(TextFault::Hidden(0x202e)));
        assert_eq!(check_line("张三\n李四", 60), Err(TextFault::Hidden(0xa)));
        assert_eq!(check_text("a\r\nb", 60), Err(TextFault::Hidden(0xd)));
        assert_eq!(check_line("张三李四", 3), Err(TextFault::TooLong(3)));
    }
}
