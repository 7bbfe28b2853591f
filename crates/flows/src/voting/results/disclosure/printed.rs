//! The disclosure as it appears on notices, posters and filed sheets.

use yepiao_election::disclosure::{Level, Line};
use yepiao_election::record::Edition;

use super::second_tally;
use crate::voting::convening::prelude::*;

/// The Chinese sentences by level, one paragraph each.
#[derive(Default)]
pub struct PrintedDisclosure {
    pub warnings: Vec<String>,
    pub notes: Vec<String>,
    /// The facts that belong beside the figures.
    pub figures: Vec<String>,
    /// The facts that belong only in the full report.
    pub details: Vec<String>,
    /// The second tally, if the rules add silent owners to the majority.
    pub second_tally: Vec<String>,
    /// Whether the result lacks the votes cast on the official platform.
    pub is_partial: bool,
}

impl PrintedDisclosure {
    /// Whether the result must not be presented as simply valid.
    pub const fn has_warning(&self) -> bool {
        !self.warnings.is_empty()
    }

    fn add(&mut self, line: Line) {
        let group = match line.level {
            Level::Warning => &mut self.warnings,
            Level::Note => &mut self.notes,
            Level::Fact if line.with_figures => &mut self.figures,
            Level::Fact => &mut self.details,
        };
        group.push(line.zh);
    }
}

/// Tells owners why the public edition has no exact areas, and whom to ask about them.
pub fn explain_withheld_areas(poll: &Poll) -> String {
    let checkers = if poll.is_paper_only() { "街道" } else { "街道或钥匙保管人" };
    format!("为防止推算出各户的选择，不公布各选项的精确面积。有疑问的，可以请{checkers}核对。")
}

pub fn load_printed(
    ctx: &mut Context<'_>,
    poll: &Poll,
    edition: Edition,
) -> Result<PrintedDisclosure> {
    let mut printed = PrintedDisclosure {
        is_partial: poll.omits_platform_votes(),
        ..PrintedDisclosure::default()
    };
    for line in super::load_edition(ctx, poll, edition)?.lines {
        printed.add(line);
    }
    if edition == Edition::Public {
        printed.figures.push(explain_withheld_areas(poll));
    }
    if let Some(tally) = second_tally::load(ctx, poll, edition)? {
        printed.second_tally = tally.into_printed();
    }
    Ok(printed)
}
