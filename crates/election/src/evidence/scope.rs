//! How titles name the buildings and stairwells that are asked. Signed tables and results have
//! these texts, so they must not change.

use crate::package::{Part, extent_label};

/// The maximum number of buildings or stairwells named in a title or salutation.
const MAX_NAMED: usize = 3;

/// `3栋、5栋2单元`, or the first parts and how many there are.
pub fn shorten_label(extent: &[Part]) -> String {
    match extent.get(..MAX_NAMED).filter(|named| named.len() < extent.len()) {
        Some(named) => format!("{}等 {} 处", extent_label(named), extent.len()),
        None => extent_label(extent),
    }
}

/// A poll's title with its extent, if it has one: `屋顶维修（限3栋业主）`.
pub fn add_to_title(title: &str, extent: &[Part]) -> String {
    if extent.is_empty() {
        title.to_owned()
    } else {
        format!("{title}（限{}业主）", shorten_label(extent))
    }
}
