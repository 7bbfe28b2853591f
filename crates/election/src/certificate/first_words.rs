//! The sentences of certificates of the first release, where nobody took part in an item: they had
//! figures and fractions of nobody.
//!
//! The certificate of a record is built again and compared, so records of that release need the
//! words that they were signed with.

use super::content::{Certificate, CommitteeResult, ItemResult, MatterResult, Sentence};
use super::decide::sentences;
use crate::outcome::{
    CommitteeReading, Language, MatterReading, Readings, candidate_sentence, committee_sentence,
    matter_in_figures, participation_in_figures, reading_label,
};
use crate::rules::BlankBallots;
use crate::weight::Weight;

/// The certificate as the first release would have written it; `None` if its words are the same.
pub(super) fn in_first_words(certificate: &Certificate) -> Option<Certificate> {
    let mut first = certificate.clone();
    for item in &mut first.items {
        match item {
            ItemResult::Matter(result) => matter(result),
            // Otherwise its words are the same, but for candidates who were struck off, of whom
            // that release knew nothing.
            ItemResult::Committee(result) if is_without_voters(&result.readings) => {
                committee(result);
            }
            ItemResult::Committee(_) => {}
        }
    }
    (first != *certificate).then_some(first)
}

/// Whether nobody took part by one of the readings.
fn is_without_voters(readings: &Readings<CommitteeReading>) -> bool {
    readings.by_rule.took_part == Weight::ZERO || readings.otherwise.took_part == Weight::ZERO
}

/// The frozen rule for blank and invalid ballots: the other reading is labelled with the other
/// rule. Without a second reading it changes no sentence.
fn frozen_rule(sentences: &[Sentence]) -> BlankBallots {
    let label = reading_label(Language::Chinese, Some(BlankBallots::Participates));
    if sentences.iter().any(|sentence| sentence.zh.starts_with(label)) {
        BlankBallots::DoesNotParticipate
    } else {
        BlankBallots::Participates
    }
}

fn matter(result: &mut MatterResult) {
    let blank = frozen_rule(&result.sentences);
    let MatterResult { title, majority, turnout, options: [favour, ..], readings, .. } = &*result;
    result.sentences = sentences(readings, blank, |language, reading: &MatterReading| {
        vec![
            participation_in_figures(language, reading.took_part, turnout.both.total),
            matter_in_figures(language, title, *majority, favour.both, reading),
        ]
    });
}

fn committee(result: &mut CommitteeResult) {
    let blank = frozen_rule(&result.sentences);
    let CommitteeResult { seats, turnout, options, readings, .. } = &*result;
    result.sentences = sentences(readings, blank, |language, reading: &CommitteeReading| {
        let candidates = options.iter().enumerate();
        let candidates = candidates.map(|(at, option)| {
            candidate_sentence(language, &option.name, option.both, reading, at)
        });
        let mut said = vec![
            participation_in_figures(language, reading.took_part, turnout.both.total),
            committee_sentence(language, *seats, reading),
        ];
        said.extend(candidates);
        said
    });
}
