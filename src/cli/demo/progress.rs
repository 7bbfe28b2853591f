//! A progress bar on one line of the terminal, which is cleared when the demo is ready.

use std::sync::{Mutex, PoisonError};

use yepiao_election::language::Language;

use crate::cli::status_line::StatusLine;
use crate::cli::terminal::{COLUMNS, pad, wrap};

/// How many events the set-up reports.
const STEPS: usize = 14;
/// The number of columns available for text next to the bar.
const EVENT_COLUMNS: usize = COLUMNS - STEPS - 6;

/// The status line and the number of events reported so far.
pub(super) struct Progress(Mutex<(StatusLine, usize)>);

impl Progress {
    pub(super) fn start(lang: Language) -> Self {
        let progress = Self(Mutex::new((StatusLine::new(), 0)));
        progress.advance(lang.pick("正在准备演示", "setting up the demo"));

        progress
    }

    pub(super) fn advance(&self, event: &str) {
        let event = wrap(event, EVENT_COLUMNS).into_iter().next().unwrap_or_default();
        let (line, done) = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let bar = pad(&"#".repeat(*done), STEPS);

        line.show(&format!("[{bar}] {event}…"));
        *done = done.saturating_add(1).min(STEPS);
    }
}
