//! Writes the body of a result notice.
//!
//! To fit on one page, it states the turnout only once, and leaves out the alternative count and
//! the article that the notice already cites.

use yepiao_assembly::notice::OwnerAccess;

use crate::voting::convening::polls::signed_result::{ItemKind, ItemTotals};
use crate::voting::reports::filing::figures::CertifiedTotals;

/// The end of a signed sentence that cites the law.
const CITATION: &str = "（民法典第二百七十八条）。";

/// The turnout, followed by a line for each item, candidate and option.
pub(super) fn describe_result(result: &CertifiedTotals, access: OwnerAccess) -> String {
    let Some(first) = result.items.first().map(ItemTotals::sort_sentences) else {
        return String::new();
    };
    let mut text = String::new();
    if result.disclosure.is_partial {
        text.push_str("（部分结果，以下各项只按纸质选票计算，不是最终结论）");
    }
    text.extend(first.scope);
    text.push_str(&remove_citation(&first.turnout));

    let mut has_comparison = false;
    for (number, item) in (1_u32..).zip(&result.items) {
        let sentences = item.sort_sentences();
        has_comparison |= !sentences.comparison.is_empty();

        text.push_str(&format!("\n{number}. {}：", item.title));
        if sentences.turnout != first.turnout {
            text.push_str(&remove_citation(&sentences.turnout));
        }
        text.push_str(&shorten_outcome(item, &sentences.outcome));
        for option in &sentences.options {
            text.push('\n');
            text.push_str(&remove_citation(option));
        }
    }

    if has_comparison {
        let place = if access == OwnerAccess::Offline {
            "可以向工作人员查阅"
        } else {
            "见公开页"
        };
        text.push_str(&format!("（各项空白票、无效票另一种算法的对照，{place}。）"));
    }
    text
}

/// Removes the title and the citation from the sentence that states an item's outcome.
fn shorten_outcome(item: &ItemTotals, sentence: &str) -> String {
    if item.kind == ItemKind::Committee && !item.is_annulled() {
        return sentence.to_owned();
    }

    let outcome = sentence.strip_prefix(&format!("{}：", item.title)).unwrap_or(sentence);
    if item.readings.by_rule.run_off.is_empty() {
        remove_citation(outcome)
    } else {
        // The citation comes before the names of the options in the run-off.
        outcome.replacen(CITATION, "。", 1)
    }
}

fn remove_citation(sentence: &str) -> String {
    sentence.strip_suffix(CITATION).map_or_else(|| sentence.to_owned(), |rest| format!("{rest}。"))
}
