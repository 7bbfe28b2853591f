//! Progress of a check, on one line of the terminal that is cleared at the end.

use std::time::{Duration, Instant};

use yepiao_election::audit::Progress;
use yepiao_election::language::Language;

use crate::cli::status_line::StatusLine;

/// The time between updates, which keeps the display responsive without slowing the check.
const INTERVAL: Duration = Duration::from_millis(200);

/// A progress line, hidden if standard error is not a terminal.
pub(super) struct Line {
    lang: Language,
    length: u64,
    last: Instant,
    status: StatusLine,
}

impl Line {
    /// Creates a progress line for a file of `length` bytes.
    pub(super) fn new(lang: Language, length: u64) -> Self {
        // Delay the first update too, so that small files show no progress line.
        Self { lang, length, last: Instant::now(), status: StatusLine::new() }
    }

    pub(super) fn update(&mut self, progress: Progress) {
        if self.last.elapsed() >= INTERVAL {
            self.status.show(&format_progress(self.lang, self.length, progress));
            self.last = Instant::now();
        }
    }
}

fn format_progress(lang: Language, length: u64, Progress { bytes, ballots }: Progress) -> String {
    let scaled = u128::from(bytes).saturating_mul(100);
    let percent = scaled.checked_div(u128::from(length)).unwrap_or(100).min(100);
    let read = bytes >> 20;
    let all = length >> 20;
    lang.select([
        format!("正在检查：{percent}%（{read} / {all} MB），选票 {ballots} 张"),
        format!("checking: {percent}% ({read} of {all} MB), {ballots} ballots"),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_line_shows_percentage_size_and_ballots() {
        let progress = Progress { bytes: 3 << 20, ballots: 780 };
        assert_eq!(
            format_progress(Language::Chinese, 4 << 20, progress),
            "正在检查：75%（3 / 4 MB），选票 780 张"
        );
        assert_eq!(
            format_progress(Language::English, 4 << 20, progress),
            "checking: 75% (3 of 4 MB), 780 ballots"
        );
        // The file's size can change while it is being read.
        assert_eq!(
            format_progress(Language::English, 0, progress),
            "checking: 100% (3 of 0 MB), 780 ballots"
        );
    }
}
