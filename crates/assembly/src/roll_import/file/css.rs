//! Reads the little CSS that exporters use to hide, strike out or raise text.

use std::collections::BTreeMap;

use super::styled::Format;

const MAX_RULES: usize = 10_000;

/// The formats that a page's style sheets give to selectors such as `.old` and `td.old`.
#[derive(Default)]
pub(super) struct StyleSheet(BTreeMap<String, Format>);

impl StyleSheet {
    /// Adds the top-level rules. Those inside `@media` depend on the device, so they are ignored.
    pub(super) fn add(&mut self, css: &str) {
        let mut depth = 0_usize;
        let mut selectors = "";
        for piece in css.split_inclusive(['{', '}']) {
            if let Some(before) = piece.strip_suffix('{') {
                depth = depth.saturating_add(1);
                selectors = if depth == 1 { before } else { "" };
            } else {
                depth = depth.saturating_sub(1);
                let format = read_declarations(piece.trim_end_matches('}'), Format::default());
                self.add_rule(std::mem::take(&mut selectors), format);
            }
        }
    }

    fn add_rule(&mut self, selectors: &str, format: Format) {
        let selectors = selectors.rsplit("*/").next().unwrap_or_default();
        for selector in selectors.trim().trim_start_matches("<!--").split(',') {
            if format != Format::default() && self.0.len() < MAX_RULES {
                self.0.insert(selector.trim().to_owned(), format);
            }
        }
    }

    pub(super) fn find_format(&self, tag: &str, classes: &str) -> Format {
        classes
            .split_ascii_whitespace()
            .flat_map(|class| [format!(".{class}"), format!("{tag}.{class}")])
            .filter_map(|selector| self.0.get(&selector).copied())
            .fold(Format::default(), Format::combine)
    }
}

/// Applies declarations such as `display: none` to a format.
pub(super) fn read_declarations(css: &str, mut format: Format) -> Format {
    let css = css.to_ascii_lowercase();
    for (property, value) in css.split(';').filter_map(|declaration| declaration.split_once(':')) {
        match property.trim() {
            "display" => format.is_hidden = value.contains("none"),
            "text-decoration" | "text-decoration-line" => {
                format.is_struck = value.contains("line-through");
            }
            "vertical-align" => format.is_superscript = value.contains("super"),
            _ => {}
        }
    }
    format
}

/// Whether declarations make an element invisible while it keeps its place.
pub(super) fn is_invisible(css: &str) -> bool {
    let css = css.to_ascii_lowercase().replace(' ', "");
    css.split(';').any(|declaration| {
        declaration.starts_with("visibility:hidden")
            || declaration.starts_with("visibility:collapse")
    })
}
