//! The warnings and notes that printouts show below the winners.

use crate::voting::results::disclosure::PrintedDisclosure;

const NOTES_INTRODUCTION: &str = "另有以下情况，供业主了解：";

/// Returns the warnings, followed by the notes.
pub fn list_remarks(disclosure: &PrintedDisclosure) -> Vec<String> {
    disclosure.warnings.iter().cloned().chain(list_notes(disclosure)).collect()
}

/// Returns the notes, if there are any, after a line that keeps them from being read as warnings.
pub fn list_notes(disclosure: &PrintedDisclosure) -> Vec<String> {
    let introduction = (!disclosure.notes.is_empty()).then(|| NOTES_INTRODUCTION.to_owned());
    introduction.into_iter().chain(disclosure.notes.iter().cloned()).collect()
}
