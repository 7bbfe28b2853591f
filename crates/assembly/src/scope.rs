//! How printouts and notices describe a poll's scope (表决范围): the buildings and stairwells whose
//! owners may vote.

pub use yepiao_election::evidence::scope::add_to_title;
use yepiao_election::evidence::scope::shorten_label;
use yepiao_election::package::{Part, extent_label};

use crate::notice::{Kind, Notice, Part as NoticePart};

/// Addresses a draft notice to the owners in scope, and states that only they may vote.
pub fn add_to_notice(notice: &mut Notice, scope: &[Part]) {
    if scope.is_empty() {
        return;
    }

    // Result notices already state the scope.
    let needs_sentence = notice.kind != Kind::Result;
    for part in &mut notice.parts {
        if part.part == NoticePart::Salutation {
            part.text = format!("{}全体业主：", shorten_label(scope));
        } else if part.part == NoticePart::Matter && needs_sentence {
            let label = extent_label(scope);
            part.text = format!(
                "表决范围：{label}。只由范围内的业主表决，人数和面积都只算范围内的房屋。\n{}",
                part.text
            );
        }
    }
}
