//! Assertions that tests of several areas share.

use std::path::Path;

use crate::support::server::Answer;

#[track_caller]
pub(crate) fn assert_contains(text: &str, sentences: &[&str]) {
    for sentence in sentences {
        assert!(text.contains(sentence), "{sentence} is missing from {text}");
    }
}

pub(crate) fn assert_security_headers(answer: &Answer) {
    assert_eq!(answer.header("referrer-policy"), Some("no-referrer"));
    assert_eq!(answer.header("x-content-type-options"), Some("nosniff"));
    let policy = answer.header("content-security-policy").unwrap();
    assert!(
        policy.contains("default-src 'none'") && policy.contains("frame-ancestors 'none'"),
        "{policy}"
    );
    assert!(!policy.contains("unsafe") && !policy.contains("://"), "{policy}");
}

/// Asserts that `text` contains none of the labelled values.
pub(crate) fn assert_not_leaked(location: &str, text: &str, what: &[(&str, &str)]) {
    for (name, value) in what {
        assert!(!text.contains(value), "{location} holds the {name}");
    }
}

/// Six digits also turn up by chance, inside an id or as the fraction of a second. So a code counts
/// only as a word of its own.
pub(crate) fn has_code(text: &str, code: &str) -> bool {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '.')
        .any(|word| word.trim_matches('.') == code)
}

/// Asserts that the parts first appear in this order.
#[track_caller]
pub(crate) fn assert_order(text: &str, parts: &[&str]) {
    assert_contains(text, parts);
    assert!(parts.iter().map(|part| text.find(part)).is_sorted(), "{parts:?} in {text}");
}

/// Asserts that only its owner can use a file.
#[track_caller]
pub(crate) fn assert_private(file: &Path) {
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;

        let mode = file.metadata().unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600, "{}", file.display());
    }

    assert!(!yepiao_platform::private::others_have_access(file).unwrap(), "{}", file.display());
}
