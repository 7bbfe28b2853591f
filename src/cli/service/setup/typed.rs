//! Turns what people type or paste into values of the settings.

use std::fmt;

use crate::assembly::pasted::clean_line;
use crate::assembly::roll_import::typed::half_width;
use crate::cli::Unusable;
use crate::cli::terminal::is_obeyed;
use crate::election::language::Language;

/// The longest name or contact, in characters.
const MAX_TEXT_LEN: usize = 200;
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];

/// Where people reach the service.
#[derive(Default)]
pub(super) struct Domain {
    pub(super) name: String,
    /// `None` for the usual port of HTTPS.
    pub(super) port: Option<u16>,
}

impl fmt::Display for Domain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)?;
        self.port.map_or(Ok(()), |port| write!(f, ":{port}"))
    }
}

impl Domain {
    /// Takes the domain out of a name or a whole link.
    pub(super) fn parse(typed: &str, lang: Language) -> Result<Self, Unusable> {
        let text = compact(typed).to_lowercase();
        let host =
            text.split_once("//").map_or(text.as_str(), |(_, rest)| rest).split(['/', '?', '#']).next().unwrap_or_default();
        let (name, port) = host.split_once(':').unwrap_or((host, "443"));
        let name = name.trim_end_matches('.');
        let is_label = |label: &str| {
            let has_valid_signs = label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
            has_valid_signs && (1..=63).contains(&label.len()) && label.trim_matches('-') == label
        };
        let is_name = name == "localhost" || (name.contains('.') && name.len() <= 253 && name.split('.').all(is_label));
        let fault = match port.parse::<u16>() {
            _ if !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') => lang.pick(
                "这是 IP 地址。请填备案过的域名，例如 vote.example.cn",
                "this is an IP address. Give the domain, such as vote.example.cn",
            ),
            _ if !name.is_ascii() && name.contains('.') => lang.pick(
                "中文域名请填它以 xn-- 开头的写法，域名的管理页面上有",
                "write a domain with Chinese characters in its form with xn--, which the registrar shows",
            ),
            Ok(port @ 1..) if is_name && port != 80 => {
                return Ok(Self { name: name.to_owned(), port: (port != 443).then_some(port) });
            }
            _ => lang.pick("请填一个域名，例如 vote.example.cn", "give one domain, such as vote.example.cn"),
        };
        Err(Unusable(fault.into()))
    }

    pub(super) fn is_local(&self) -> bool {
        self.name == "localhost"
    }
}

/// With half-width signs, and without quotes or spaces around it.
pub(super) fn unquoted(typed: &str) -> String {
    half_width(typed).trim_matches(QUOTES).trim().to_owned()
}

/// The same without any space.
pub(super) fn compact(typed: &str) -> String {
    unquoted(typed).replace(' ', "")
}

/// A line that people will read. Quote and backslash, which shell and systemd read differently, become their typographic forms.
pub(super) fn text(typed: &str, lang: Language) -> Result<String, Unusable> {
    let text = clean_line(typed).replace('\'', "’").replace('\\', "＼");
    if text.chars().count() > MAX_TEXT_LEN || text.chars().any(is_obeyed) {
        return Err(Unusable(
            lang.pick("请写成一行普通的文字，最多 200 个字", "write one plain line of 200 characters at most").into(),
        ));
    }
    Ok(text)
}

/// A filing number without the label that websites put before it.
pub(super) fn filing_number(typed: &str, lang: Language) -> Result<String, Unusable> {
    text(&compact(typed).rsplit(':').next().unwrap_or_default().to_uppercase(), lang)
}

/// An id or an address: visible ASCII without quotes.
pub(super) fn token(typed: &str, lang: Language) -> Result<String, Unusable> {
    let token = unquoted(typed);
    if !token.bytes().all(|byte| byte.is_ascii_graphic() && !b"'\"\\".contains(&byte)) {
        let fault =
            lang.pick("里面不能有汉字、空格或引号。请重新复制", "it has no spaces, quotes or Chinese characters. Copy it again");
        return Err(Unusable(fault.into()));
    }
    Ok(token)
}
