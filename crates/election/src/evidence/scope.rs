//! Formats a poll's scope for use in titles. Signed tables and results contain this text, so it
//! must not change.

use crate::package::{Part, extent_label};

/// The maximum number of buildings or stairwells named in a title or salutation.
const MAX_NAMED: usize = 3;

/// Returns a label such as `3栋、5栋2单元`. A long list is cut to its first few parts and a total.
pub fn shorten_label(scope: &[Part]) -> String {
    match scope.get(..MAX_NAMED).filter(|named| named.len() < scope.len()) {
        Some(named) => format!("{}等 {} 处", extent_label(named), scope.len()),
        None => extent_label(scope),
    }
}

/// Appends the scope to a title if it is limited, as in `屋顶维修（限3栋业主）`.
pub fn add_to_title(title: &str, scope: &[Part]) -> String {
    if scope.is_empty() {
        title.to_owned()
    } else {
        format!("{title}（限{}业主）", shorten_label(scope))
    }
}
