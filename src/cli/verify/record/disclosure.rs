//! Shows what a record discloses about its result.

use yepiao_election::disclosure::Line;
use yepiao_election::language::{Language, Text};

use super::Checked;
use crate::cli::terminal::printable;

/// The maximum length of a line, which leaves room for the longest reason and names.
const MAX_LINE_CHARS: usize = 2_000;

/// Returns the selected lines of the disclosure, escaped for display.
pub(super) fn list_lines(
    checked: &Checked,
    lang: Language,
    is_wanted: fn(&Line) -> bool,
) -> Vec<String> {
    let lines = checked.disclosure.iter().flat_map(|disclosure| &disclosure.lines);
    lines
        .filter(|line| is_wanted(line))
        .map(|line| printable(lang.select([line.zh.as_str(), line.en.as_str()]), MAX_LINE_CHARS))
        .collect()
}

/// Returns the headline for a valid record whose result should not get a green tick.
pub(super) fn find_reservation(checked: &Checked) -> Option<Text> {
    let disclosure = checked.disclosure.as_ref()?;
    if checked.is_superseded() {
        Some([
            "档案检查通过，但不是最新的结果",
            "The record is valid, but its result is out of date",
        ])
    } else if disclosure.items.iter().any(|item| item.annulled) {
        Some(["档案检查通过，但有结果已被撤销", "The record is valid, but a result was annulled"])
    } else if disclosure.needs_ruling() {
        Some(["档案检查通过，但结果有疑问", "The record is valid, but its result is in doubt"])
    } else {
        None
    }
}
