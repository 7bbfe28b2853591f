//! Canonical JSON (RFC 8785), for everything that Yepiao itself signs, hashes and logs
//! (protocol.md Part I section 0).
//!
//! It differs from the archives' format ([`super::json`]) in two ways. Fields are sorted by name,
//! so that programs in any language produce the same text. Numbers must be integers below 2⁵³ in
//! magnitude, so that no parser rounds them.
//!
//! We do not use a crate for this. The hard part of RFC 8785 is formatting floats, which existing
//! crates accept and we must reject. The rest is just sorting.

use std::borrow::Cow;
use std::cell::RefCell;
use std::io;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::ser::{Formatter, Serializer};

use super::json::{self, JsonFault};

/// The greatest magnitude of a number: 2⁵³ − 1.
const MAX_MAGNITUDE: u64 = (1 << 53) - 1;

/// The canonical JSON of `value`. Refuses floats, integers of 2⁵³ or more in magnitude, and a
/// repeated name in one object.
pub fn to_jcs<T: Serialize>(value: &T) -> Result<Vec<u8>, JsonFault> {
    let text = RefCell::new(Vec::with_capacity(256));
    let canonical = Canonical { text: &text, open: Vec::new() };
    value
        .serialize(&mut Serializer::with_formatter(Text(&text), canonical))
        .map_err(|error| JsonFault::at(".", error))?;
    Ok(text.into_inner())
}

/// Parses `bytes`, rejecting them unless they are canonical JSON.
pub fn from_jcs<T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Result<T, JsonFault> {
    json::reread(bytes, to_jcs)
}

/// The text written so far.
struct Text<'t>(&'t RefCell<Vec<u8>>);

impl io::Write for Text<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.borrow_mut().extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.write(bytes).map(drop)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The byte offsets of an object's field in the output.
struct Member {
    start: usize,
    name_end: usize,
    end: usize,
}

/// serde_json's compact format, whose escapes match RFC 8785, 3.2.2.2. Each object's fields are
/// sorted in the output buffer when the object closes. Building a tree instead would take ten times
/// the memory of the text, which is megabytes for a large roll.
struct Canonical<'t> {
    text: &'t RefCell<Vec<u8>>,
    /// The stack of objects that are still open.
    open: Vec<Vec<Member>>,
}

impl Canonical<'_> {
    fn length(&self) -> usize {
        self.text.borrow().len()
    }

    /// The field that is being written.
    fn member(&mut self) -> Option<&mut Member> {
        self.open.last_mut()?.last_mut()
    }
}

impl Formatter for Canonical<'_> {
    fn begin_object<W: io::Write + ?Sized>(&mut self, writer: &mut W) -> io::Result<()> {
        self.open.push(Vec::new());
        writer.write_all(b"{")
    }

    fn begin_object_key<W: io::Write + ?Sized>(
        &mut self,
        writer: &mut W,
        first: bool,
    ) -> io::Result<()> {
        if !first {
            writer.write_all(b",")?;
        }

        let start = self.length();
        if let Some(members) = self.open.last_mut() {
            members.push(Member { start, name_end: start, end: start });
        }
        Ok(())
    }

    fn end_object_key<W: io::Write + ?Sized>(&mut self, _: &mut W) -> io::Result<()> {
        let name_end = self.length();
        if let Some(member) = self.member() {
            member.name_end = name_end;
        }
        Ok(())
    }

    fn end_object_value<W: io::Write + ?Sized>(&mut self, _: &mut W) -> io::Result<()> {
        let end = self.length();
        if let Some(member) = self.member() {
            member.end = end;
        }
        Ok(())
    }

    fn end_object<W: io::Write + ?Sized>(&mut self, writer: &mut W) -> io::Result<()> {
        let members = self.open.pop().unwrap_or_default();
        sort_fields(&mut self.text.borrow_mut(), &members)?;
        writer.write_all(b"}")
    }

    fn write_u64<W: io::Write + ?Sized>(&mut self, writer: &mut W, value: u64) -> io::Result<()> {
        if value > MAX_MAGNITUDE {
            Err(unsupported_number(value))
        } else {
            write!(writer, "{value}")
        }
    }

    fn write_i64<W: io::Write + ?Sized>(&mut self, writer: &mut W, value: i64) -> io::Result<()> {
        if value.unsigned_abs() > MAX_MAGNITUDE {
            Err(unsupported_number(value))
        } else {
            write!(writer, "{value}")
        }
    }

    fn write_u128<W: io::Write + ?Sized>(&mut self, writer: &mut W, value: u128) -> io::Result<()> {
        self.write_u64(writer, u64::try_from(value).map_err(|_| unsupported_number(value))?)
    }

    fn write_i128<W: io::Write + ?Sized>(&mut self, writer: &mut W, value: i128) -> io::Result<()> {
        self.write_i64(writer, i64::try_from(value).map_err(|_| unsupported_number(value))?)
    }

    fn write_f32<W: io::Write + ?Sized>(&mut self, _: &mut W, value: f32) -> io::Result<()> {
        Err(unsupported_number(value))
    }

    fn write_f64<W: io::Write + ?Sized>(&mut self, _: &mut W, value: f64) -> io::Result<()> {
        Err(unsupported_number(value))
    }

    /// Refuses a number given as raw digits, which may have any size.
    fn write_number_str<W: io::Write + ?Sized>(
        &mut self,
        _: &mut W,
        value: &str,
    ) -> io::Result<()> {
        Err(unsupported_number(value))
    }

    /// Refuses raw JSON, which need not be canonical.
    fn write_raw_fragment<W: io::Write + ?Sized>(&mut self, _: &mut W, _: &str) -> io::Result<()> {
        Err(io::Error::other("raw JSON text cannot be used as a value"))
    }
}

fn unsupported_number(value: impl std::fmt::Display) -> io::Error {
    io::Error::other(format!("the number {value} is not an integer below 2^53"))
}

/// Sorts the fields of the object at the end of `text`.
fn sort_fields(text: &mut Vec<u8>, members: &[Member]) -> io::Result<()> {
    let Some(start) = members.first().map(|first| first.start) else { return Ok(()) };
    let mut named = Vec::with_capacity(members.len());
    for member in members {
        named.push((
            to_sort_key(text.get(member.start..member.name_end).unwrap_or_default())?,
            member,
        ));
    }

    let is_strictly_sorted =
        |named: &[(Cow<'_, [u8]>, &Member)]| named.is_sorted_by(|(a, _), (b, _)| a < b);
    if is_strictly_sorted(&named) {
        return Ok(());
    }

    named.sort_by(|(a, _), (b, _)| a.cmp(b));
    if !is_strictly_sorted(&named) {
        return Err(io::Error::other("duplicate field name"));
    }

    let mut sorted = Vec::with_capacity(text.len().saturating_sub(start));
    for (index, (_, member)) in named.iter().enumerate() {
        if index > 0 {
            sorted.push(b',');
        }
        sorted.extend_from_slice(text.get(member.start..member.end).unwrap_or_default());
    }

    text.truncate(start);
    text.append(&mut sorted);
    Ok(())
}

/// Builds a key that sorts names by UTF-16 code unit (RFC 8785, 3.2.3). ASCII is unchanged, and any
/// other unit becomes 0x80 followed by its two bytes, so a plain ASCII name needs no copy.
fn to_sort_key(written: &[u8]) -> io::Result<Cow<'_, [u8]>> {
    if let [b'"', plain @ .., b'"'] = written
        && plain.iter().all(|byte| byte.is_ascii() && *byte != b'\\')
    {
        return Ok(Cow::Borrowed(plain));
    }

    let mut key = Vec::new();
    for unit in serde_json::from_slice::<String>(written)?.encode_utf16() {
        match unit.to_be_bytes() {
            [0, ascii @ ..0x80] => key.push(ascii),
            [high, low] => key.extend([0x80, high, low]),
        }
    }
    Ok(Cow::Owned(key))
}

/// Reads a file with one document on each line, each ended by a line feed. Stops at the first
/// fault.
pub(super) fn parse_lines<T>(
    bytes: &[u8],
    parse: impl Fn(&[u8]) -> Result<T, JsonFault>,
) -> Result<Vec<T>, JsonFault> {
    let read = |(number, text): (usize, &[u8])| {
        let at = |path: &str| {
            if path == "." { format!("line {number}") } else { format!("line {number}.{path}") }
        };
        let text =
            text.strip_suffix(b"\n").ok_or_else(|| JsonFault::at(at("."), "no line feed"))?;
        parse(text).map_err(|fault| match fault {
            JsonFault::Shape { path, reason } => JsonFault::at(at(&path), reason),
            JsonFault::NotCanonical { .. } => JsonFault::at(at("."), fault),
        })
    };

    (1..).zip(bytes.split_inclusive(|byte| *byte == b'\n')).map(read).collect()
}

/// Writes each item as one line of canonical JSON.
pub(crate) fn write_lines<T: Serialize>(items: &[T]) -> Result<Vec<u8>, JsonFault> {
    let mut bytes = Vec::new();
    for item in items {
        bytes.extend(to_jcs(item)?);
        bytes.push(b'\n');
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::{Value, json};

    use super::*;

    fn text(value: &impl Serialize) -> String {
        String::from_utf8(to_jcs(value).unwrap()).unwrap()
    }

    #[test]
    fn fields_are_sorted_by_utf16() {
        // The example of RFC 8785, 3.2.3.
        let value = json!({
            "\u{20ac}": 1,
            "\r": 2,
            "\u{fb33}": 3,
            "1": 4,
            "\u{1f600}": 5,
            "\u{80}": 6,
            "\u{f6}": 7
        });
        let expected =
            "{\"\\r\":2,\"1\":4,\"\u{80}\":6,\"ö\":7,\"€\":1,\"\u{1f600}\":5,\"\u{fb33}\":3}";
        assert_eq!(text(&value), expected);
    }

    #[test]
    fn strings_are_escaped_according_to_rfc_8785() {
        // The example string from RFC 8785, 3.2.4, and the DEL character, which is not escaped.
        assert_eq!(text(&"\u{20ac}$\u{f}\nA'B\"\\\\\"/"), "\"€$\\u000f\\nA'B\\\"\\\\\\\\\\\"/\"");
        assert_eq!(text(&"\u{7f}\u{8}\t\u{c}\r\u{1f}"), "\"\u{7f}\\b\\t\\f\\r\\u001f\"");
    }

    #[test]
    fn accepts_only_safe_integers() {
        assert_eq!(
            text(&json!([true, null, 0, -1, 9_007_199_254_740_991_u64])),
            "[true,null,0,-1,9007199254740991]"
        );
        for wrong in [
            json!(9_007_199_254_740_992_u64),
            json!(-9_007_199_254_740_992_i64),
            json!(1.0),
            json!({"a": [0.5]}),
        ] {
            assert!(matches!(to_jcs(&wrong), Err(JsonFault::Shape { .. })), "{wrong}");
        }
    }

    #[test]
    fn rejects_out_of_range_numbers_and_duplicate_keys() {
        assert_eq!(text(&(1_u128, -1_i128, 1_u8, -1_i16)), "[1,-1,1,-1]");
        assert!(
            to_jcs(&(1_u128 << 53)).is_err()
                && to_jcs(&-(1_i128 << 70)).is_err()
                && to_jcs(&0.5_f32).is_err()
        );

        #[derive(serde::Serialize)]
        struct Flattened {
            #[serde(flatten)]
            first: std::collections::BTreeMap<&'static str, u8>,
            a: u8,
        }

        let with_extra_key = |name| Flattened { first: [(name, 1)].into(), a: 2 };
        assert_eq!(text(&with_extra_key("b")), r#"{"a":2,"b":1}"#);
        assert!(matches!(to_jcs(&with_extra_key("a")), Err(JsonFault::Shape { .. })));

        let raw = serde_json::value::RawValue::from_string("1e3".into()).unwrap();
        assert!(to_jcs(&raw).is_err());
    }

    /// Any value without floats.
    fn values() -> impl Strategy<Value = Value> {
        let number = 0..=MAX_MAGNITUDE;
        let leaf = prop_oneof![
            Just(Value::Null),
            any::<bool>().prop_map(Value::from),
            number.prop_map(Value::from),
            ".{0,4}".prop_map(Value::from)
        ];
        leaf.prop_recursive(4, 32, 6, |inner| {
            let fields = proptest::collection::btree_map(".{0,3}", inner.clone(), 0..6);
            prop_oneof![
                proptest::collection::vec(inner, 0..6).prop_map(Value::from),
                fields.prop_map(|fields| Value::Object(fields.into_iter().collect())),
            ]
        })
    }

    /// A simple reference implementation that recursively sorts every object.
    fn reference_jcs(value: &Value) -> String {
        match value {
            Value::Array(items) => {
                format!("[{}]", items.iter().map(reference_jcs).collect::<Vec<_>>().join(","))
            }
            Value::Object(fields) => {
                let mut fields: Vec<_> = fields.iter().collect();
                fields.sort_by_key(|(name, _)| name.encode_utf16().collect::<Vec<_>>());
                let fields = fields.into_iter().map(|(name, field)| {
                    format!("{}:{}", Value::from(name.as_str()), reference_jcs(field))
                });
                format!("{{{}}}", fields.collect::<Vec<_>>().join(","))
            }
            other => other.to_string(),
        }
    }

    proptest! {
        #[test]
        fn nested_objects_are_sorted_like_the_reference_implementation(value in values()) {
            prop_assert_eq!(text(&value), reference_jcs(&value));
            prop_assert_eq!(from_jcs::<Value>(text(&value).as_bytes()).unwrap(), value);
        }
    }

    #[test]
    fn accepts_only_canonical_json() {
        #[derive(Debug, PartialEq, serde::Serialize, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Leaf {
            time: u64,
            index: u64,
        }

        let leaf = Leaf { time: 2, index: 1 };
        assert_eq!(from_jcs(br#"{"index":1,"time":2}"#), Ok(leaf));

        for (wrong, at) in [
            (r#"{"time":2,"index":1}"#, 2),
            (r#"{"index":1, "time":2}"#, 11),
            (" {\"index\":1,\"time\":2}", 0),
        ] {
            assert_eq!(
                from_jcs::<Leaf>(wrong.as_bytes()),
                Err(JsonFault::NotCanonical { at }),
                "{wrong}"
            );
        }

        for wrong in [
            r#"{"index":1,"index":1,"time":2}"#,
            r#"{"index":1,"time":2,"x":0}"#,
            r#"{"index":1.0,"time":2}"#,
            "",
        ] {
            assert!(
                matches!(from_jcs::<Leaf>(wrong.as_bytes()), Err(JsonFault::Shape { .. })),
                "{wrong}"
            );
        }

        // An untyped value parses successfully, but is rejected when it is re-serialised and
        // compared.
        assert!(from_jcs::<Value>(br#"{"a":1,"a":1}"#).is_err());
        assert!(from_jcs::<Value>(b"1e3").is_err());
    }
}
