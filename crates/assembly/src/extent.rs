//! How sheets and notices name the extent (表决范围) of a poll: the buildings and stairs whose
//! owners decide alone.

use yepiao_election::package::{Part, extent_label};

use crate::notice::{Kind, Notice, Part as NoticePart};

/// With fewer voters than this, the totals by area often show who chose what.
pub const FEW_VOTERS: u64 = 30;

/// Most parts that a title or a salutation names.
const MAX_NAMED: usize = 3;

/// `3栋、5栋2单元`, or the first parts and how many there are.
pub(crate) fn shorten_label(extent: &[Part]) -> String {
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

/// Addresses a drafted notice to the owners of the extent, and says that only they decide.
pub fn add_to_notice(notice: &mut Notice, extent: &[Part]) {
    if extent.is_empty() {
        return;
    }
    // The sentences of a result name the extent themselves.
    let needs_sentence = notice.kind != Kind::Result;
    for part in &mut notice.parts {
        if part.part == NoticePart::Salutation {
            part.text = format!("{}全体业主：", shorten_label(extent));
        } else if part.part == NoticePart::Matter && needs_sentence {
            let label = extent_label(extent);
            part.text = format!(
                "表决范围：{label}。只由范围内的业主表决，人数和面积都只算范围内的房屋。\n{}",
                part.text
            );
        }
    }
}
