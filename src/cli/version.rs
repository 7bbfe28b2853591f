//! The version and commit shown to users.

use std::sync::OnceLock;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Set by `main.rs`. Embedding the commit in the library would recompile it after every commit.
static LABEL: OnceLock<String> = OnceLock::new();

/// Only the first call has an effect.
pub(super) fn set_commit(commit: &str) {
    LABEL.get_or_init(|| format_label(commit));
}

/// `0.4.0 (1a2b3c4d)`, or `0.4.0` if the commit is not known.
pub(super) fn label() -> &'static str {
    LABEL.get().map_or(VERSION, String::as_str)
}

/// The label is written into HTML, so anything but hexadecimal digits is left out.
fn format_label(commit: &str) -> String {
    let is_commit = !commit.is_empty() && commit.bytes().all(|byte| byte.is_ascii_hexdigit());
    if is_commit { format!("{VERSION} ({commit})") } else { VERSION.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_omits_a_missing_or_malformed_commit() {
        assert_eq!(format_label("1a2b3c4d"), format!("{VERSION} (1a2b3c4d)"));
        for commit in ["", "unknown", "1a2b\">"] {
            assert_eq!(format_label(commit), VERSION);
        }
    }
}
