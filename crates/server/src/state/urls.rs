//! Checks the URLs that an operator configures, and encodes text for URLs.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// Whether requests may be sent to this URL. It must use https (or http for localhost and tests)
/// and have no user name, password or fragment.
pub(crate) fn is_allowed(url: &str, is_test: bool) -> bool {
    let (rest, is_secure) = match (url.strip_prefix("https://"), url.strip_prefix("http://")) {
        (Some(rest), _) => (rest, true),
        (None, Some(rest)) => {
            let host = rest.split(['/', ':', '?']).next();
            (rest, is_test || matches!(host, Some("localhost" | "127.0.0.1")))
        }
        (None, None) => return false,
    };

    let host = rest.split(['/', '?']).next().unwrap_or("");
    is_secure && !host.is_empty() && !rest.contains(['#', ' ', '@'])
}

/// Whether the URL's host name has no dot, like the name of a container on the same network. Public
/// host names always contain one.
pub(crate) fn has_single_label_host(url: &str) -> bool {
    let host = url
        .split_once("://")
        .and_then(|(_, rest)| rest.split(['/', ':', '?']).next())
        .unwrap_or("");
    // A resolver reads a number without dots as an IP address.
    host.starts_with(|c: char| c.is_ascii_alphabetic())
        && host.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'))
}

/// Whether this is a valid public URL for the service: it passes [`is_allowed`] and has nothing
/// after the host and port.
pub(crate) fn is_origin(url: &str, is_test: bool) -> bool {
    let has_no_path = url.split_once("://").is_some_and(|(_, rest)| !rest.contains(['/', '?']));
    has_no_path && is_allowed(url, is_test)
}

/// Percent-encodes all but the unreserved characters of RFC 3986.
pub(crate) fn percent_encode(text: &str) -> String {
    const ESCAPED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// Percent-encodes what RFC 3986 does not allow in a path or query, such as Chinese. Delimiters and
/// existing escapes stay as they are.
pub(crate) fn encode_path_and_query(text: &str) -> String {
    let starts_escape = |position: usize| {
        let digits = text.as_bytes().get(position..).and_then(|rest| rest.get(1..3));
        digits.is_some_and(|digits| digits.iter().all(u8::is_ascii_hexdigit))
    };

    let mut encoded = String::new();
    for (position, c) in text.char_indices() {
        if "!$&'()*+,;=:@/?".contains(c) || (c == '%' && starts_escape(position)) {
            encoded.push(c);
        } else {
            encoded.push_str(&percent_encode(c.encode_utf8(&mut [0; 4])));
        }
    }
    encoded
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outgoing_url_must_be_encrypted_or_local() {
        for (url, test, expected) in [
            ("https://sms.example.cn/send?app=1", false, true),
            ("http://127.0.0.1:9000/send", false, true),
            ("http://localhost/send", false, true),
            ("http://sms.example.cn/send", false, false),
            ("http://sms.example.cn/send", true, true),
            ("http://localhost.example.cn/send", false, false),
            ("ftp://sms.example.cn", true, false),
            ("https://", true, false),
            ("https:///send", true, false),
            ("https://user:secret@sms.example.cn/", true, false),
            ("https://sms.example.cn/#x", true, false),
        ] {
            assert_eq!(is_allowed(url, test), expected, "{url}");
        }
    }

    #[test]
    fn a_path_and_query_are_encoded_only_once() {
        for (typed, expected) in [
            ("/园?estate=听松园", "/%E5%9B%AD?estate=%E5%90%AC%E6%9D%BE%E5%9B%AD"),
            ("/in?key=a%2fb+c==&next=/x?y:z", "/in?key=a%2fb+c==&next=/x?y:z"),
            ("/in?ids[]={1|2}", "/in?ids%5B%5D=%7B1%7C2%7D"),
            ("/in?a=5%园&b=5%", "/in?a=5%25%E5%9B%AD&b=5%25"),
        ] {
            assert_eq!(encode_path_and_query(typed), expected);
            assert_eq!(encode_path_and_query(expected), expected);
        }
    }

    #[test]
    fn a_public_url_may_contain_only_a_scheme_host_and_port() {
        for (url, test, expected) in [
            ("https://vote.example.cn", false, true),
            ("https://vote.example.cn:8443", false, true),
            ("http://localhost:8080", false, true),
            ("http://vote.example.cn", false, false),
            ("http://vote.example.cn", true, true),
            ("https://vote.example.cn/", false, false),
            ("https://vote.example.cn?a", false, false),
            ("https://vote.example.cn#a", false, false),
            ("https://somebody@vote.example.cn", false, false),
            ("https://", false, false),
            ("vote.example.cn", true, false),
        ] {
            assert_eq!(is_origin(url, test), expected, "{url}");
        }
    }
}
