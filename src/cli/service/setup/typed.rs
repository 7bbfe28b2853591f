//! Parses typed or pasted input into setting values.

use std::fmt;

use yepiao_assembly::pasted::clean_line;
use yepiao_assembly::roll_import::typed::half_width;

use crate::cli::prelude::*;
use crate::cli::terminal::needs_escaping;

/// The longest name or contact, in characters.
const MAX_TEXT_LEN: usize = 200;
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];

/// The service's public domain name and port.
#[derive(Default)]
pub(super) struct Domain {
    pub(super) name: String,
    /// `None` for the default HTTPS port, 443.
    pub(super) port: Option<u16>,
}

impl fmt::Display for Domain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)?;
        self.port.map_or(Ok(()), |port| write!(f, ":{port}"))
    }
}

impl Domain {
    /// Parses a domain name, or extracts it from a full URL.
    pub(super) fn parse(typed_text: &str, lang: Language) -> Result<Self, CommandError> {
        let text = remove_spaces(typed_text).to_lowercase();
        let without_scheme = text.split_once("//").map_or(text.as_str(), |(_, rest)| rest);
        let host = without_scheme.split(['/', '?', '#']).next().unwrap_or_default();
        let (name, port) = host.split_once(':').unwrap_or((host, "443"));
        let name = name.trim_end_matches('.');

        let is_label = |label: &str| {
            let has_valid_chars =
                label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
            has_valid_chars && (1..=63).contains(&label.len()) && label.trim_matches('-') == label
        };
        let is_name = name == "localhost"
            || (name.contains('.') && name.len() <= 253 && name.split('.').all(is_label));

        let fault = match port.parse::<u16>() {
            _ if !name.is_empty()
                && name.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') =>
            {
                lang.pick(
                    "这是 IP 地址。请填备案过的域名，例如 vote.example.cn",
                    "this is an IP address. Enter the domain, such as vote.example.cn",
                )
            }
            _ if !name.is_ascii() && name.contains('.') => lang.pick(
                "中文域名请填它以 xn-- 开头的写法，域名的管理页面上有",
                "enter a Chinese domain name in its xn-- (Punycode) form, as shown by your \
                 registrar",
            ),
            Ok(port @ 1..) if is_name && port != 80 => {
                return Ok(Self { name: name.to_owned(), port: (port != 443).then_some(port) });
            }
            _ => lang.pick(
                "请填一个域名，例如 vote.example.cn",
                "enter a single domain, such as vote.example.cn",
            ),
        };
        Err(CommandError::new(fault))
    }

    pub(super) fn is_local(&self) -> bool {
        self.name == "localhost"
    }
}

/// Converts full-width characters to half-width, and trims surrounding quotes and spaces.
pub(super) fn unquote(typed_text: &str) -> String {
    half_width(typed_text).trim_matches(QUOTES).trim().to_owned()
}

/// Like [`unquote`], but also removes all spaces.
pub(super) fn remove_spaces(typed_text: &str) -> String {
    unquote(typed_text).replace(' ', "")
}

/// Parses one line of display text. Replaces `'` and `\` with similar-looking characters, because
/// the shell and systemd parse them differently.
pub(super) fn parse_text(typed_text: &str, lang: Language) -> Result<String, CommandError> {
    let text = clean_line(typed_text).replace('\'', "’").replace('\\', "＼");
    if text.chars().count() > MAX_TEXT_LEN || text.chars().any(needs_escaping) {
        return Err(CommandError::new(lang.pick(
            "请写成一行普通的文字，最多 200 个字",
            "enter one line of plain text, up to 200 characters",
        )));
    }
    Ok(text)
}

/// Parses a filing number, and removes any label before a colon, as copied from a website.
pub(super) fn parse_filing_number(
    typed_text: &str,
    lang: Language,
) -> Result<String, CommandError> {
    let text = remove_spaces(typed_text);
    parse_text(&text.rsplit(':').next().unwrap_or_default().to_uppercase(), lang)
}

/// Parses an id or a URL. Allows only visible ASCII characters, except quotes and backslashes.
pub(super) fn parse_token(typed_text: &str, lang: Language) -> Result<String, CommandError> {
    let token = unquote(typed_text);
    if !token.bytes().all(|byte| byte.is_ascii_graphic() && !b"'\"\\".contains(&byte)) {
        let fault = lang.pick(
            "里面不能有汉字、空格或引号。请重新复制",
            "this must not contain spaces, quotes or Chinese characters. Copy it again",
        );
        return Err(CommandError::new(fault));
    }
    Ok(token)
}
