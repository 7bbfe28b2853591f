//! Reproduces the first release's wording for items with zero turnout. That release stated totals
//! and fractions even when nobody had voted.
//!
//! Verification rebuilds the certificate and compares it, so older records need the exact wording
//! that was signed.

use super::content::{CommitteeResult, MatterResult, Sentence};
use super::decide::sentences;
use super::decision::{Decision, DecisionItem};
use crate::outcome::{
    CommitteeReading, Language, MatterReading, Readings, candidate_sentence, committee_sentence,
    matter_in_figures, participation_in_figures, reading_label,
};
use crate::rules::BlankBallots;
use crate::weight::Weight;

/// Returns the certificate in the first release's wording, or `None` if that makes no difference.
pub(super) fn with_legacy_wording(certificate: &Decision) -> Option<Decision> {
    // The first release had neither limited scopes nor choices between offers.
    if !certificate.extent.is_empty() {
        return None;
    }

    let mut legacy = certificate.clone();
    for item in &mut legacy.items {
        match item {
            DecisionItem::Matter(result) => reword_matter(result),
            // With non-zero turnout, the wording differs only for struck-off candidates, which the
            // first release did not support.
            DecisionItem::Committee(result) if has_zero_turnout(&result.readings) => {
                reword_committee(result);
            }
            DecisionItem::Committee(_) => {}
            DecisionItem::Choice(_) => return None,
        }
    }
    (legacy != *certificate).then_some(legacy)
}

/// Whether turnout is zero under either treatment of blank and invalid ballots.
fn has_zero_turnout(readings: &Readings<CommitteeReading>) -> bool {
    readings.by_rule.took_part == Weight::ZERO || readings.otherwise.took_part == Weight::ZERO
}

/// Infers the poll's rule for blank and invalid ballots from the label on the alternative outcome,
/// which names the opposite rule. If there is no alternative, the rule affects no sentence.
fn infer_blank_rule(sentences: &[Sentence]) -> BlankBallots {
    let label = reading_label(Language::Chinese, Some(BlankBallots::Participates));
    if sentences.iter().any(|sentence| sentence.zh.starts_with(label)) {
        BlankBallots::DoesNotParticipate
    } else {
        BlankBallots::Participates
    }
}

fn reword_matter(result: &mut MatterResult) {
    let blank = infer_blank_rule(&result.sentences);
    let MatterResult { title, majority, turnout, options: [favour, ..], readings, .. } = &*result;
    result.sentences = sentences(readings, blank, |language, reading: &MatterReading| {
        vec![
            participation_in_figures(language, reading.took_part, turnout.both.total),
            matter_in_figures(language, title, *majority, favour.both, reading),
        ]
    });
}

fn reword_committee(result: &mut CommitteeResult) {
    let blank = infer_blank_rule(&result.sentences);
    let CommitteeResult { seats, turnout, options, readings, .. } = &*result;
    result.sentences = sentences(readings, blank, |language, reading: &CommitteeReading| {
        let candidates = options.iter().enumerate();
        let candidates = candidates.map(|(at, option)| {
            candidate_sentence(language, &option.name, option.both, reading, at)
        });
        let mut lines = vec![
            participation_in_figures(language, reading.took_part, turnout.both.total),
            committee_sentence(language, *seats, reading),
        ];
        lines.extend(candidates);
        lines
    });
}
