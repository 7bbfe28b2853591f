//! What the service knows of a poll and a library's caller may not: drafts are filled in with it.

use super::draft::GAP;
use super::words::is_comparison;
use crate::convener::Convener;

/// What the service knows beside the facts. Where it knows nothing, the draft has a gap.
#[derive(Debug, Clone, Default)]
pub struct Known {
    /// Who signs the notice and takes objections.
    pub convener: Convener,
    /// The day on which the preparatory group was formed.
    pub formed: Option<jiff::civil::Date>,
    /// Whom owners can turn to; empty if nobody was named yet, as the next two.
    pub name: String,
    /// Their phone number.
    pub phone: String,
    /// The office's address.
    pub place: String,
    /// Places of the ballot boxes.
    pub boxes: Vec<String>,
    /// The members of the preparatory group: the chairs, and the others.
    pub group: [Vec<String>; 2],
    /// The title of the first round, if the poll is a run-off.
    pub first_round: String,
    /// The title of the poll whose undecided questions this one asks again, if any, and their
    /// numbers in this one.
    pub repeated: Option<(String, Vec<usize>)>,
    /// Whether nominations were taken over from an earlier attempt.
    pub has_copied_nominations: bool,
    /// The tellers of the poll.
    pub tellers: Vec<String>,
    /// What was decided about each item: its title, and the sentences of the result.
    pub decided: Vec<(String, Vec<String>)>,
    /// When the result was filed with the authority, UTC milliseconds.
    pub filed: Option<i64>,
}

/// The text, or a gap if it is empty.
pub(super) const fn or_gap(text: &str) -> &str {
    if text.is_empty() { GAP } else { text }
}

impl Known {
    /// Says which of the poll's `item_count` items are asked again. Empty if none is.
    pub(super) fn explain_repeat(&self, item_count: usize) -> String {
        let Some((last, numbers)) = &self.repeated else { return String::new() };
        let numbers: Vec<String> = numbers.iter().map(usize::to_string).collect();
        let items = if numbers.len() == item_count {
            "事项".to_owned()
        } else {
            format!("第 {} 项", numbers.join("、"))
        };
        format!("下列{items}在“{last}”上没有形成决定，现在重新表决；上次投过票的，也请再投一次。")
    }

    /// What was decided, in the sentences of the result: the turnout, then a line for each item and
    /// each candidate. So that it fits a page, it leaves out the other reading of blank ballots,
    /// the article that the notice cites anyway, and an item's turnout where it is that of the
    /// first.
    pub(super) fn result(&self) -> String {
        let Some(turnout) = self.decided.first().and_then(|(_, sentences)| sentences.first())
        else {
            return GAP.into();
        };
        let item = |(number, (title, sentences)): (u32, &(String, Vec<String>))| {
            let lines = sentences
                .iter()
                .filter(|sentence| !is_comparison(sentence) && *sentence != turnout)
                .map(|sentence| {
                    // The sentence of a matter begins with its title.
                    let sentence = sentence.replace(&format!("{title}："), "");
                    if sentence.contains("得到 ") { format!("\n{sentence}") } else { sentence }
                });
            let told: String = lines.collect();
            // Where too few took part, the turnout is the only sentence.
            format!(
                "\n{number}. {title}：{}",
                if told.is_empty() { "未形成有效决定。" } else { &told }
            )
        };
        let items: String = (1..).zip(&self.decided).map(item).collect();
        let mut text = format!("{turnout}{items}").replace("（民法典第二百七十八条）", "");
        if self
            .decided
            .iter()
            .flat_map(|(_, sentences)| sentences)
            .any(|sentence| is_comparison(sentence))
        {
            text.push_str("（各项空白票、无效票另一种算法的对照，见公开页。）");
        }
        text
    }
}

/// Names in a row, or a gap if there are none.
pub(super) fn listed(names: &[String]) -> String {
    if names.is_empty() { GAP.into() } else { names.join("、") }
}
