//! Approved SMS templates: a carrier reviews the fixed words once, only the variables change.
//!
//! A template begins with the signature 【…】. Links are in the fixed words, never in a variable. A
//! variable holds at most a short code, so no message can transport a token. Advertising and advice
//! on how to vote are refused.

use std::collections::BTreeMap;
use std::fmt;

use yepiao_election::text::{TextFault, check_line};
use zeroize::Zeroizing;

/// UTF-16 units in a single SMS, and in each segment of a longer one (GSM 03.38, UCS-2).
const SINGLE_SMS_UNITS: usize = 70;
const SEGMENT_UNITS: usize = 67;
/// The maximum number of segments in a message.
const MAX_SEGMENTS: usize = 4;
/// The allowed length of a signature, in characters.
const SIGNATURE_CHARS: std::ops::RangeInclusive<usize> = 2..=12;
/// The maximum length of a variable's value.
const MAX_VALUE_CHARS: usize = 20;
/// The longest alphanumeric run in a value. This fits a serial but not a token.
const MAX_CODE_CHARS: usize = 8;
/// Words that carriers treat as advertising.
const ADVERTISING: [&str; 14] = [
    "优惠",
    "促销",
    "折扣",
    "红包",
    "中奖",
    "抽奖",
    "免费领",
    "限时",
    "特价",
    "秒杀",
    "退订",
    "回T",
    "拒收请回复",
    "返现",
];
/// Phrases that tell owners how to vote.
const STEERING: [&str; 5] = ["请投同意", "请投反对", "请投弃权", "请支持", "务必同意"];

/// A template: `【签名】文字{变量}文字`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Template {
    signature: String,
    pieces: Vec<Piece>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Piece {
    Fixed(String),
    Variable(String),
}

/// Why a text is not a valid template, or values do not fit it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", prefix = "sms_")]
pub enum TemplateFault {
    /// It does not begin with a signature of 2 to 12 characters in 【】, or has a second one.
    #[error("a template begins with one signature of 2 to 12 characters in 【】")]
    Signature,
    /// A brace is unmatched, or a variable name has characters other than `a-z` and `_`.
    #[error("a variable is written {{name}} with the letters a-z and _")]
    Braces,
    /// A text that cannot be sent.
    #[error("the text {0}")]
    Text(TextFault),
    /// The text contains advertising.
    #[error("words of advertising: {0}")]
    Selling(&'static str),
    /// The text tells owners how to vote.
    #[error("words that tell how to vote: {0}")]
    Steering(&'static str),
    /// Too long even with short values.
    #[error("{0} characters are more than {MAX_SEGMENTS} messages hold")]
    TooLong(usize),
    /// A value is missing, or there is one too many.
    #[error("variable {0}: missing, or not in the template")]
    Variable(String),
    /// A value that is not allowed. The error does not repeat it.
    #[error("variable {0}: too long, a link, a long token or a hidden character")]
    Value(String),
}

impl TemplateFault {
    /// The stable code.
    pub fn code(&self) -> &'static str {
        self.into()
    }
}

/// A rendered message. It may hold a one-time code, so it is hidden from `Debug` and wiped on drop.
#[derive(Clone, PartialEq, Eq)]
pub struct Rendered(Zeroizing<String>);

impl Rendered {
    /// The text.
    pub fn text(&self) -> &str {
        &self.0
    }

    /// The number of SMS segments.
    pub fn segments(&self) -> usize {
        segments(count_units(&self.0))
    }
}

impl fmt::Debug for Rendered {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Rendered({} characters)", self.0.chars().count())
    }
}

impl Template {
    /// Reads a template.
    pub fn parse(text: &str) -> Result<Self, TemplateFault> {
        check_line(text, SINGLE_SMS_UNITS.saturating_mul(MAX_SEGMENTS))
            .map_err(TemplateFault::Text)?;
        let (signature, body) = text
            .strip_prefix('【')
            .and_then(|rest| rest.split_once('】'))
            .ok_or(TemplateFault::Signature)?;
        if !SIGNATURE_CHARS.contains(&signature.chars().count())
            || signature.contains(['{', '}', '【'])
            || body.contains(['【', '】'])
        {
            return Err(TemplateFault::Signature);
        }

        // Ignore whitespace, as a carrier's reviewer would.
        let bare: String = text.chars().filter(|c| !c.is_whitespace()).collect();
        let found =
            |words: &[&'static str]| words.iter().find(|word| bare.contains(**word)).copied();
        if let Some(word) = found(&ADVERTISING) {
            return Err(TemplateFault::Selling(word));
        }
        if let Some(word) = found(&STEERING) {
            return Err(TemplateFault::Steering(word));
        }

        let pieces = parse_pieces(body)?;
        let template = Self { signature: signature.to_owned(), pieces };
        let fixed = template.fixed_units();
        if segments(fixed) > MAX_SEGMENTS {
            Err(TemplateFault::TooLong(fixed))
        } else {
            Ok(template)
        }
    }

    /// The names of the variables in the order of the text, each once.
    pub fn variables(&self) -> Vec<&str> {
        let mut names: Vec<&str> = Vec::new();
        for piece in &self.pieces {
            if let Piece::Variable(name) = piece
                && !names.contains(&name.as_str())
            {
                names.push(name);
            }
        }
        names
    }

    /// The message with these values, exactly one for each variable.
    pub fn render(
        &self,
        values: &BTreeMap<String, Zeroizing<String>>,
    ) -> Result<Rendered, TemplateFault> {
        let names = self.variables();
        if let Some(extra) = values.keys().find(|name| !names.contains(&name.as_str())) {
            return Err(TemplateFault::Variable(extra.clone()));
        }

        let given: usize = values.values().map(|value| value.len()).fold(0, usize::saturating_add);
        // Allocate up front, since reallocating would leave a copy of a code in freed memory.
        let capacity =
            self.fixed_bytes().saturating_add(given.saturating_mul(self.pieces.len().max(1)));
        let mut text = Zeroizing::new(String::with_capacity(capacity));

        text.push('【');
        text.push_str(&self.signature);
        text.push('】');
        for piece in &self.pieces {
            match piece {
                Piece::Fixed(fixed) => text.push_str(fixed),
                Piece::Variable(name) => {
                    let value =
                        values.get(name).ok_or_else(|| TemplateFault::Variable(name.clone()))?;
                    if !is_allowed_value(value) {
                        return Err(TemplateFault::Value(name.clone()));
                    }
                    text.push_str(value);
                }
            }
        }

        let length = count_units(&text);
        if segments(length) > MAX_SEGMENTS {
            Err(TemplateFault::TooLong(length))
        } else {
            Ok(Rendered(text))
        }
    }

    fn fixed(&self) -> impl Iterator<Item = &str> {
        let fixed = self.pieces.iter().filter_map(|piece| match piece {
            Piece::Fixed(fixed) => Some(fixed.as_str()),
            Piece::Variable(_) => None,
        });
        ["【", self.signature.as_str(), "】"].into_iter().chain(fixed)
    }

    fn fixed_units(&self) -> usize {
        self.fixed().map(count_units).fold(0, usize::saturating_add)
    }

    fn fixed_bytes(&self) -> usize {
        self.fixed().map(str::len).fold(0, usize::saturating_add)
    }
}

fn parse_pieces(body: &str) -> Result<Vec<Piece>, TemplateFault> {
    let mut pieces = Vec::new();
    let mut rest = body;
    loop {
        let Some((fixed, after)) = rest.split_once('{') else {
            if rest.contains('}') {
                return Err(TemplateFault::Braces);
            }
            pieces.push(Piece::Fixed(rest.to_owned()));
            return Ok(pieces);
        };

        let (name, after) = after.split_once('}').ok_or(TemplateFault::Braces)?;
        let named =
            !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
        if fixed.contains('}') || !named {
            return Err(TemplateFault::Braces);
        }

        pieces.push(Piece::Fixed(fixed.to_owned()));
        pieces.push(Piece::Variable(name.to_owned()));
        rest = after;
    }
}

/// Whether a value is short and contains no link or token.
fn is_allowed_value(value: &str) -> bool {
    let mut run = 0_usize;
    let long_run = value.chars().any(|c| {
        run = if c.is_ascii_alphanumeric() || matches!(c, '_' | '+' | '=' | '-') {
            run.saturating_add(1)
        } else {
            0
        };
        // Allow for the hyphen in a printed serial.
        run > MAX_CODE_CHARS.saturating_add(1)
    });
    let link =
        value.contains([':', '/', '\\', '【', '】', '{', '}', '#', '?', '@']) || has_domain(value);
    check_line(value, MAX_VALUE_CHARS).is_ok() && !long_run && !link
}

/// Detects a dot followed by a letter, which phones turn into a link. `89.56` does not match.
fn has_domain(value: &str) -> bool {
    value.split('.').skip(1).any(|after| after.chars().next().is_some_and(char::is_alphabetic))
}

fn count_units(text: &str) -> usize {
    text.encode_utf16().count()
}

fn segments(units: usize) -> usize {
    if units <= SINGLE_SMS_UNITS { 1 } else { units.div_ceil(SEGMENT_UNITS) }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VOTE: &str = "【湖光业主大会】{community}业主大会{day}开始投票。网址 vote.example.cn ，票号 {serial}。也可领纸质票。";

    fn values(pairs: &[(&str, &str)]) -> BTreeMap<String, Zeroizing<String>> {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), Zeroizing::new((*value).to_owned())))
            .collect()
    }

    #[test]
    fn rendering_fills_in_values_and_hides_them_from_debug_output() {
        let template = Template::parse(VOTE).unwrap();
        assert_eq!(template.variables(), ["community", "day", "serial"]);
        let message = template
            .render(&values(&[
                ("community", "湖光示范小区"),
                ("day", "4月20日"),
                ("serial", "K7P4-92XD"),
            ]))
            .unwrap();
        assert_eq!(
            message.text(),
            "【湖光业主大会】湖光示范小区业主大会4月20日开始投票。网址 vote.example.cn ，票号 K7P4-92XD。也可领纸质票。"
        );
        assert_eq!(message.segments(), 1);

        // A code never reaches a log by way of Debug.
        let code = Template::parse("【湖光业主大会】验证码 {code}，5 分钟内有效。").unwrap();
        assert!(
            !format!("{:?}", code.render(&values(&[("code", "493021")])).unwrap())
                .contains("493021")
        );
    }

    #[test]
    fn rejects_templates_that_break_carrier_rules() {
        let code = |text: &str| Template::parse(text).unwrap_err().code();
        for (text, expected) in [
            ("湖光小区开始投票", "sms_signature"),
            ("【湖】开始投票", "sms_signature"),
            ("【湖光业主大会】【物业】开始投票", "sms_signature"),
            ("【湖光业主大会】票号 {serial", "sms_braces"),
            ("【湖光业主大会】票号 serial}", "sms_braces"),
            ("【湖光业主大会】票号 {}", "sms_braces"),
            ("【湖光业主大会】票号 {Serial}", "sms_braces"),
            ("【湖光业主大会】投票领红 包", "sms_selling"),
            ("【湖光业主大会】请支持 3 号", "sms_steering"),
            ("【湖光业主大会】开始\n投票", "sms_text"),
            ("【湖光业主大会】开始\u{202e}投票", "sms_text"),
            ("", "sms_text"),
        ] {
            assert_eq!(code(text), expected, "{text}");
        }
        assert_eq!(code(&format!("【湖光业主大会】{}", "长".repeat(270))), "sms_too_long");
    }

    #[test]
    fn rejects_tokens_and_links_in_variables() {
        let template = Template::parse("【湖光业主大会】票号 {serial}。").unwrap();
        for value in [
            "",
            "http://evil.example",
            "evil.cn",
            "a/b",
            "K7P492XDK7P4",
            "K7P4-92XD-K7P4",
            "【工行】",
            "x\u{200b}y",
            "一二三四五六七八九十一二三四五六七八九十一",
        ] {
            let fault = template.render(&values(&[("serial", value)])).unwrap_err();
            assert_eq!(fault, TemplateFault::Value("serial".into()), "{value}");
        }

        for value in ["K7P4-92XD", "493021", "89.56㎡", "6.21 前", "3栋2单元501"] {
            assert!(template.render(&values(&[("serial", value)])).is_ok(), "{value}");
        }

        assert_eq!(template.render(&values(&[])).unwrap_err().code(), "sms_variable");
        assert_eq!(
            template.render(&values(&[("serial", "K7P4"), ("name", "王")])).unwrap_err().code(),
            "sms_variable"
        );
    }

    #[test]
    fn long_messages_are_counted_as_the_carrier_counts() {
        assert_eq!((segments(70), segments(71), segments(134), segments(135)), (1, 2, 2, 3));
    }
}
