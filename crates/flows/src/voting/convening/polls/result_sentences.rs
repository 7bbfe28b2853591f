//! Sorts an item's signed sentences by their purpose, so that notices and filings can quote them.
//!
//! The sentences contain titles and names, so their words say nothing reliable about their purpose.
//! Their order does, because the certificate's format fixes it.

use yepiao_election::weight::SquareMetres;

use crate::voting::convening::polls::signed_result::{
    ItemKind, ItemTotals, OptionVotes, Total, Verdict,
};

/// The number of fixed answers after a choice's options: "none of these" (都不同意) and "abstain" (弃权).
const ANSWERS_AFTER_OFFERS: usize = 2;

/// How a signed sentence ends if the quorum was reached, and how it ends beside a warning.
const VALID: &str = "表决有效（民法典第二百七十八条）。";
const QUALIFIED: &str = "按已计入的票达到参与比例（民法典第二百七十八条）。";

/// An item's result in Chinese sentences.
pub struct ResultSentences {
    /// The sentence that says which part of the community voted. `None` if all of it did.
    pub scope: Option<String>,
    /// The sentence that says whether the quorum was met.
    pub turnout: String,
    /// The sentence that states the decision. For a proposal or a choice, it starts with the title.
    pub outcome: String,
    /// One sentence for each candidate or option. Candidates are in order of rank.
    pub options: Vec<String>,
    /// The result under the other rule for blank and invalid ballots, if its figures differ.
    pub comparison: Vec<String>,
}

impl ResultSentences {
    /// All sentences except the comparison, one per line.
    pub fn to_text(&self) -> String {
        let lines = self.scope.iter().chain([&self.turnout, &self.outcome]).chain(&self.options);
        lines.map(String::as_str).collect::<Vec<_>>().join("\n")
    }
}

impl ItemTotals {
    pub fn sort_sentences(&self) -> ResultSentences {
        let reading = &self.readings.by_rule;
        let option_count = match self.kind {
            ItemKind::Committee => self.options.len(),
            ItemKind::Choice if reading.took_part.people > 0 => {
                self.options.len().saturating_sub(ANSWERS_AFTER_OFFERS)
            }
            ItemKind::Choice | ItemKind::Matter => 0,
        };

        let mut signed = self.sentences.iter().map(|sentence| sentence.zh.clone());
        let mut sentences = ResultSentences {
            scope: if self.has_scope { signed.next() } else { None },
            turnout: signed.next().unwrap_or_default(),
            outcome: signed.next().unwrap_or_default(),
            options: signed.by_ref().take(option_count).collect(),
            comparison: signed.collect(),
        };

        if reading.verdict == Verdict::TooFewElected {
            self.reword_failed_election(&mut sentences);
        }
        if self.kind == ItemKind::Committee {
            let ranked = self.rank_candidates().into_iter();
            sentences.options = ranked
                .filter_map(|(position, _)| sentences.options.get(position).cloned())
                .collect();
        }
        if reading.verdict == Verdict::Annulled {
            sentences.outcome = format!("{}：表决结果已被撤销，不发生效力。", self.title);
            sentences.options.clear();
            sentences.comparison.clear();
        }
        sentences
    }

    /// Rewords the sentences about the quorum for a result that comes with a warning. As signed,
    /// they call the vote valid (表决有效), which owners would take as the last word.
    pub(crate) fn qualify_turnout(&mut self) {
        let comparison_start =
            self.sentences.len().saturating_sub(self.sort_sentences().comparison.len());

        for position in [usize::from(self.has_scope), comparison_start] {
            if let Some(sentence) = self.sentences.get_mut(position)
                && let Some(figures) = sentence.zh.strip_suffix(VALID)
            {
                sentence.zh = format!("{figures}{QUALIFIED}");
            }
        }
    }

    /// Rewords the result of an election that formed no committee. The signed sentences, which
    /// cannot change, describe everyone with both majorities as elected (当选), so owners could
    /// mistake those candidates for members.
    fn reword_failed_election(&self, sentences: &mut ResultSentences) {
        let with_majority = &self.readings.by_rule.elected;
        sentences.outcome = format!(
            "应选 {} 人，得票过半的 {} 人，不足最低人数，业主委员会未能产生。得票过半的也不就任，要重新选举。",
            self.seats,
            with_majority.len()
        );

        for position in with_majority {
            if let Some(sentence) = sentences.options.get_mut(*position)
                && let Some(candidate) = self.options.get(*position)
            {
                *sentence = describe_unseated(candidate);
            }
        }
    }
}

fn describe_unseated(candidate: &OptionVotes) -> String {
    let Total { people, area, .. } = candidate.votes.both;
    let votes = area.map_or_else(
        || format!("{people} 人同意，人数和面积都过半数"),
        |area| format!("{people} 人、面积 {} ㎡同意，都过半数", SquareMetres(area)),
    );
    format!("{}得到 {votes}，因为不足最低人数，不就任。", candidate.name)
}
