//! Canonical JSON of the archives: exactly the text that the independent tool writes for a value.
//!
//! If a value had two encodings, one could be swapped for the other, and trackers and digests would
//! no longer identify the ballot that was cast. Every input is therefore parsed into a typed value,
//! re-serialised and compared byte for byte. This single comparison rejects whitespace, reordered,
//! unknown or duplicate fields, upper-case hex, signs and leading zeros (protocol.md Part I section
//! 9, Part II section 1).

use std::io;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::ser::{Formatter, Serializer};
use zeroize::Zeroizing;

/// Why the input is not canonical JSON of the expected type.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum JsonFault {
    /// The input is not JSON, or has the wrong fields, types or ranges.
    #[error("{path}: {reason}")]
    Shape {
        /// The error's path, such as `answers[0].choices[2].alpha`, or `.` for the root.
        path: String,
        /// The parser's error message.
        reason: String,
    },
    /// The JSON has the right shape but is not in canonical form.
    #[error("not canonical from byte {at} on")]
    NotCanonical {
        /// Offset of the first byte that differs.
        at: usize,
    },
}

impl JsonFault {
    /// A fault in the value at `path`, which is `.` for the whole document.
    pub(crate) fn at(path: impl Into<String>, reason: impl ToString) -> Self {
        Self::Shape { path: path.into(), reason: reason.to_string() }
    }
}

/// Parses `bytes`, rejecting them unless they are canonical JSON.
pub fn from_canonical<T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Result<T, JsonFault> {
    reread(bytes, |value| {
        let mut canonical = Vec::with_capacity(bytes.len());
        append(value, &mut canonical)?;
        Ok(canonical)
    })
}

/// Parses `bytes` and checks that `write` reproduces them exactly.
pub(super) fn reread<T: DeserializeOwned>(
    bytes: &[u8],
    write: impl Fn(&T) -> Result<Vec<u8>, JsonFault>,
) -> Result<T, JsonFault> {
    // Try the plain parser first. Path tracking takes a fifth of the parsing time and is needed
    // only for errors.
    let Ok(value) = serde_json::from_slice::<T>(bytes) else {
        return Err(shape_fault::<T>(bytes));
    };

    let canonical = write(&value)?;
    if canonical == bytes {
        return Ok(value);
    }

    let same = canonical.iter().zip(bytes).take_while(|(a, b)| a == b).count();
    Err(JsonFault::NotCanonical { at: same })
}

pub(super) fn shape_fault<T: DeserializeOwned>(bytes: &[u8]) -> JsonFault {
    let mut parser = serde_json::Deserializer::from_slice(bytes);
    match serde_path_to_error::deserialize::<_, T>(&mut parser) {
        Err(error) => {
            JsonFault::at(shown(&error.path().to_string()), shown(&error.inner().to_string()))
        }
        // The value itself is valid, but more text follows it.
        Ok(_) => JsonFault::at(".", "trailing characters"),
    }
}

/// Makes untrusted text safe to print. Terminal and bidirectional control characters are escaped,
/// so that a field name cannot rewrite the report that quotes it. The text is truncated to
/// [`MAX_QUOTED_CHARS`] characters.
pub(super) fn shown(text: &str) -> String {
    let needs_escaping = |c: char| {
        c.is_control()
            || matches!(
                c,
                '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
            )
    };

    let mut safe = String::new();
    for (index, c) in text.chars().enumerate() {
        match c {
            _ if index >= MAX_QUOTED_CHARS => {
                safe.push('…');
                break;
            }
            c if needs_escaping(c) => safe.extend(c.escape_unicode()),
            c => safe.push(c),
        }
    }
    safe
}

/// The maximum number of untrusted characters quoted in a message.
const MAX_QUOTED_CHARS: usize = 200;

/// The canonical JSON of `value`: compact, fields in declaration order, escapes as the independent
/// tool writes them.
pub fn to_canonical<T: Serialize>(value: &T) -> Result<Vec<u8>, JsonFault> {
    let mut bytes = Vec::with_capacity(256);
    append(value, &mut bytes)?;
    Ok(bytes)
}

fn append<T: Serialize>(value: &T, bytes: &mut Vec<u8>) -> Result<(), JsonFault> {
    let written = value.serialize(&mut Serializer::with_formatter(bytes, Canonical));
    written.map_err(|error| JsonFault::at(".", error))
}

/// Like [`to_canonical`], but leaves no copy of a secret value in freed memory.
pub fn to_canonical_secret<T: Serialize>(value: &T) -> Result<Zeroizing<Vec<u8>>, JsonFault> {
    let fault = |error: serde_json::Error| JsonFault::at(".", error);

    // Measure the output first, so that the buffer is never reallocated.
    let mut length = ByteCounter(0);
    value.serialize(&mut Serializer::with_formatter(&mut length, Canonical)).map_err(fault)?;

    let mut bytes = Zeroizing::new(Vec::with_capacity(length.0));
    value.serialize(&mut Serializer::with_formatter(&mut *bytes, Canonical)).map_err(fault)?;
    Ok(bytes)
}

/// Like [`from_canonical`], for a secret value that zeroises itself. The parser's temporary copies
/// of escaped strings are not zeroised.
pub fn from_canonical_secret<T: Serialize + DeserializeOwned>(
    bytes: &[u8],
) -> Result<T, JsonFault> {
    // Omit the path and reason, because the parser's message could quote the secret.
    let shape = || JsonFault::at(".", "unexpected format");
    let value = serde_json::from_slice::<T>(bytes).map_err(|_| shape())?;
    let canonical = to_canonical_secret(&value)?;
    if canonical.as_slice() == bytes { Ok(value) } else { Err(shape()) }
}

/// A writer that only counts bytes.
struct ByteCounter(usize);

impl io::Write for ByteCounter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 = self.0.saturating_add(bytes.len());
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// serde_json's compact form, but the delete character 0x7f is escaped too.
struct Canonical;

impl Formatter for Canonical {
    fn write_string_fragment<W: io::Write + ?Sized>(
        &mut self,
        writer: &mut W,
        fragment: &str,
    ) -> io::Result<()> {
        if !fragment.as_bytes().contains(&0x7f) {
            return writer.write_all(fragment.as_bytes());
        }

        let mut parts = fragment.split('\u{7f}');
        writer.write_all(parts.next().unwrap_or_default().as_bytes())?;
        for part in parts {
            writer.write_all(b"\\u007f")?;
            writer.write_all(part.as_bytes())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, serde::Serialize, serde::Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Paper {
        title: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        pages: Option<u32>,
    }

    #[test]
    fn accepts_only_canonical_json() {
        let text = "{\"title\":\"\\u0001\\u007f\\b\\t\\n\\f\\r\\\"\\\\/业票\",\"pages\":3}";
        let paper: Paper = from_canonical(text.as_bytes()).unwrap();
        assert_eq!(paper.title, "\u{1}\u{7f}\u{8}\t\n\u{c}\r\"\\/业票");
        assert_eq!(to_canonical(&paper).unwrap(), text.as_bytes());

        for (wrong, at) in [
            (r#"{"title": "a"}"#, 9),
            (r#"{"pages":3,"title":"a"}"#, 2),
            (r#"{"title":"a","pages":null}"#, 12),
            (r#"{"title":"\/"}"#, 10),
            (r#"{"title":"a"} "#, 13),
        ] {
            assert_eq!(
                from_canonical::<Paper>(wrong.as_bytes()),
                Err(JsonFault::NotCanonical { at }),
                "{wrong}"
            );
        }

        for wrong in [
            r#"{"title":"a","title":"a"}"#,
            r#"{"title":"a","author":"b"}"#,
            r#"{"title":"a","pages":-1}"#,
            r#"{"title":"a","pages":4294967296}"#,
            r#"{"title":"a""#,
            r#"{"title":"a"}}"#,
            "",
        ] {
            let fault = from_canonical::<Paper>(wrong.as_bytes()).unwrap_err();
            assert!(matches!(fault, JsonFault::Shape { .. }), "{wrong}: {fault}");
        }

        let hostile =
            format!("{{\"title\":\"a\",\"\\u001b[2J\\nvalid\u{202e}{}\":1}}", "x".repeat(9_999));
        let Err(JsonFault::Shape { reason, .. }) = from_canonical::<Paper>(hostile.as_bytes())
        else {
            panic!("{hostile}")
        };
        assert!(
            reason.len() < 300
                && !reason.contains(char::is_control)
                && !reason.contains('\u{202e}'),
            "{reason}"
        );

        let not_utf8 = from_canonical::<Paper>(b"{\"title\":\"\xff\"}");
        assert!(matches!(not_utf8, Err(JsonFault::Shape { .. })));
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        assert!(from_canonical::<Paper>(deep.as_bytes()).is_err());
    }
}
