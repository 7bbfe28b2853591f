//! Shows the progress of a simulation.

use yepiao_election::language::Language;

use crate::cli::status_line::StatusLine;

pub(super) struct Progress {
    line: StatusLine,
    lang: Language,
}

impl Progress {
    pub(super) fn start(lang: Language) -> Self {
        let mut line = StatusLine::new();
        line.show(lang.pick("正在准备名册和钥匙…", "preparing the roll and keys…"));

        Self { line, lang }
    }

    pub(super) fn show_voting(&mut self, done: usize, total: usize) {
        let percent = done.saturating_mul(100).checked_div(total).unwrap_or(100);

        self.line.show(&format!("{}{percent}%", self.lang.pick("正在投票：", "voting: ")));
    }

    pub(super) fn show_counting(&mut self) {
        self.line.show(self.lang.pick("正在计票…", "counting…"));
    }
}
