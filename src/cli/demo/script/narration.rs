//! How the user hears about the script's steps.

use std::sync::{Mutex, PoisonError};

use super::stage::{Stage, day};
use crate::cli::prelude::*;
use crate::cli::status_line::StatusLine;
use crate::cli::terminal::{COLUMNS, pad, wrap, wrap_hanging};

const BAR_COLUMNS: usize = 12;
/// The demo's set-up reports about three dozen steps.
const STEPS_PER_COLUMN: usize = 3;
/// The number of columns available for text next to the bar.
const TEXT_COLUMNS: usize = COLUMNS - BAR_COLUMNS - 6;

pub(crate) enum Narration {
    /// Keeps the sentences, in case the caller wants them.
    Collect(Mutex<Vec<String>>),
    /// Prints each sentence with the service's date.
    Print,
    /// Shows the latest sentence beside a bar, which is cleared at the end.
    Progress(Mutex<ProgressBar>),
}

pub(crate) struct ProgressBar {
    line: StatusLine,
    steps: usize,
}

impl ProgressBar {
    fn advance(&mut self, sentence: &str) {
        let filled = self.steps.div_euclid(STEPS_PER_COLUMN).min(BAR_COLUMNS);
        let bar = pad(&"#".repeat(filled), BAR_COLUMNS);
        let first_line = wrap(sentence, TEXT_COLUMNS).into_iter().next().unwrap_or_default();

        self.line.show(&format!("[{bar}] {first_line}"));
        self.steps = self.steps.saturating_add(1);
    }
}

impl Narration {
    pub(crate) fn collect() -> Self {
        Self::Collect(Mutex::default())
    }

    pub(crate) fn show_progress(lang: Language) -> Self {
        let mut bar = ProgressBar { line: StatusLine::new(), steps: 0 };
        bar.advance(lang.pick("正在准备演示…", "Setting up the demo…"));

        Self::Progress(Mutex::new(bar))
    }

    pub(super) fn tell(&self, stage: &Stage, sentence: &str) -> Result<(), CommandError> {
        match self {
            Self::Collect(sentences) => {
                sentences.lock().unwrap_or_else(PoisonError::into_inner).push(sentence.to_owned());
            }
            Self::Print => {
                let date = day(stage.now()?);
                print(&wrap_hanging(&format!("{date}  "), sentence), stage.lang)?;
            }
            Self::Progress(bar) => {
                bar.lock().unwrap_or_else(PoisonError::into_inner).advance(sentence);
            }
        }
        Ok(())
    }

    pub(crate) fn into_sentences(self) -> Vec<String> {
        let Self::Collect(sentences) = self else { return Vec::new() };

        sentences.into_inner().unwrap_or_else(PoisonError::into_inner)
    }
}
