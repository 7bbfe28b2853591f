//! Range requests (RFC 9110, 14) with a single range, for clients that resume a download.

use std::ops::Range;

use utoipa::openapi::RefOr;
use utoipa::openapi::path::Operation;

use super::document;

/// Describes the 206 response of an operation that accepts `Range`. It has the same media types and
/// headers as the whole file.
pub(super) fn describe_partial_response(operation: &mut Operation) {
    let accepts_range = document::parameters(operation).any(|parameter| parameter.name == "Range");
    let responses = &mut operation.responses.responses;
    if accepts_range && let Some(RefOr::T(mut partial)) = responses.get("200").cloned() {
        "The requested range".clone_into(&mut partial.description);
        responses.insert("206".to_owned(), RefOr::T(partial));
    }
}

/// The requested part of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestedRange {
    /// The whole file. Also used if the header is not understood or has several ranges, as RFC
    /// 9110, 14.2 permits.
    Whole,
    /// A non-empty byte range.
    Bytes(Range<u64>),
    /// The range starts beyond the end of the file.
    Unsatisfiable,
}

impl RequestedRange {
    /// Parses the `Range` header for a file of this length.
    pub fn parse(header: &str, length: u64) -> Self {
        let range =
            header.trim().split_once('=').filter(|(unit, _)| unit.eq_ignore_ascii_case("bytes"));
        let Some((first, last)) = range.and_then(|(_, range)| range.trim().split_once('-')) else {
            return Self::Whole;
        };

        let bytes = match (parse_bound(first), parse_bound(last)) {
            // The last `count` bytes.
            (None, Some(count)) if first.is_empty() => length.saturating_sub(count)..length,
            (Some(first), None) if last.is_empty() => first..length,
            (Some(first), Some(last)) if first <= last => first..last.saturating_add(1).min(length),
            _ => return Self::Whole,
        };

        if bytes.start < bytes.end { Self::Bytes(bytes) } else { Self::Unsatisfiable }
    }
}

/// Unlike `str::parse`, this accepts no sign.
fn parse_bound(text: &str) -> Option<u64> {
    text.parse().ok().filter(|_| !text.starts_with('+'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_single_range_is_parsed_and_anything_else_selects_the_whole_file() {
        for (header, expected) in [
            ("bytes=0-0", RequestedRange::Bytes(0..1)),
            ("bytes=0-", RequestedRange::Bytes(0..10)),
            ("Bytes=4-7", RequestedRange::Bytes(4..8)),
            ("bytes=4-700", RequestedRange::Bytes(4..10)),
            ("bytes=-3", RequestedRange::Bytes(7..10)),
            ("bytes=-11", RequestedRange::Bytes(0..10)),
            ("bytes=9-18446744073709551615", RequestedRange::Bytes(9..10)),
            ("bytes=10-", RequestedRange::Unsatisfiable),
            ("bytes=10-12", RequestedRange::Unsatisfiable),
            ("bytes=-0", RequestedRange::Unsatisfiable),
        ] {
            assert_eq!(RequestedRange::parse(header, 10), expected, "{header}");
        }

        for header in [
            "",
            "bytes",
            "bytes=",
            "bytes=-",
            "bytes=5-4",
            "bytes=+1-2",
            "bytes=0-1,3-4",
            "bytes=a-",
            "pages=0-1",
            "bytes=1-18446744073709551616",
        ] {
            assert_eq!(RequestedRange::parse(header, 10), RequestedRange::Whole, "{header}");
        }

        assert_eq!(
            (RequestedRange::parse("bytes=0-", 0), RequestedRange::parse("bytes=-1", 0)),
            (RequestedRange::Unsatisfiable, RequestedRange::Unsatisfiable)
        );
    }
}
