//! Chooses the largest type at which the poster fits on one page. Printouts cannot run scripts, so
//! this estimates the heights that `styles/poster.css` produces.
//!
//! Lengths are in hundredths of an em, unless their name has a unit.

use super::item::{Figure, Line, PosterItem};

/// The space between the title and the seal.
const WIDTH_PT: usize = 510;
const HEIGHT_PT: usize = 560;

const LINE: usize = 140;
/// The headline with the turnout, and the space around the remarks and the closing paragraph.
const FIXED_HEIGHT: usize = 880;
const HEADING_SIZE: usize = 130;
const HEADING_LINE: usize = 180;
const ITEM_PADDING: usize = 110;
const ROW_GAP: usize = 40;
const CARD_PADDING: usize = 100;
const PHOTO: usize = 630;
const FIGURE_SIZE: usize = 90;
const FIGURE_LINE: usize = 125;
const METER: usize = 63;
/// A proposal's share is nearly as wide as one of this many columns.
const SHARE_COLUMNS: usize = 2;
/// The part of a column's width that borders and gaps take.
const COLUMN_INSET: usize = 90;

#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub(super) points: usize,
    pub(super) has_photos: bool,
}

impl Layout {
    /// Gives up the photos before the type gets too small. A poster that fits at no size continues
    /// on a second page, because nothing else may be left out.
    pub(super) fn choose(items: &[PosterItem], paragraphs: &[&str], has_photos: bool) -> Self {
        let preferred = [12, 11, 10, 9].map(|points| Self { points, has_photos });
        let plain = [12, 11, 10, 9, 8].map(|points| Self { points, has_photos: false });

        let mut layouts = preferred.into_iter().chain(plain);
        layouts
            .find(|layout| layout.fits(items, paragraphs))
            .unwrap_or(Self { points: 11, has_photos })
    }

    fn fits(self, items: &[PosterItem], paragraphs: &[&str]) -> bool {
        let height = sum([
            FIXED_HEIGHT,
            sum(items.iter().map(|item| self.measure_item(item))),
            sum(paragraphs.iter().map(|text| self.measure_paragraph(text))),
        ]);
        height <= self.to_length(HEIGHT_PT)
    }

    fn measure_paragraph(self, text: &str) -> usize {
        // The extra character allows for the box around warnings.
        self.count_lines(&format!("{text}　"), 100, 1).saturating_mul(LINE)
    }

    fn measure_item(self, item: &PosterItem) -> usize {
        let heading = format!("{}　　{}", item.title, item.outcome);
        let columns = item.count_winner_columns();
        let cards: Vec<usize> =
            item.winners.iter().map(|(_, winner)| self.measure_card(winner, columns)).collect();
        let figure_columns = item.count_figure_columns();
        let mut figures: Vec<usize> =
            item.figures.iter().map(|figure| self.measure_figure(figure, figure_columns)).collect();
        // The share fills the row of a proposal's three answers.
        figures.extend(item.share.as_ref().map(|lines| self.measure_lines(lines, SHARE_COLUMNS)));

        sum([
            ITEM_PADDING,
            self.count_lines(&heading, HEADING_SIZE, 1).saturating_mul(HEADING_LINE),
            measure_grid(&cards, columns),
            measure_grid(&figures, figure_columns),
            item.explanation.as_ref().map_or(0, |text| self.measure_paragraph(text)),
        ])
    }

    fn measure_card(self, winner: &Figure, columns: usize) -> usize {
        sum([
            CARD_PADDING,
            if self.has_photos { PHOTO } else { 0 },
            self.count_lines(&winner.name, HEADING_SIZE, columns).saturating_mul(HEADING_LINE),
            self.measure_lines(&winner.lines, columns),
        ])
    }

    fn measure_figure(self, figure: &Figure, columns: usize) -> usize {
        let first_line = format!("{}{}", figure.name, figure.suffix);
        sum([
            self.measure_lines(&[first_line.into()], columns),
            self.measure_lines(&figure.lines, columns),
        ])
    }

    fn measure_lines(self, lines: &[Line], columns: usize) -> usize {
        sum(lines.iter().flat_map(|line| {
            let count = self.count_lines(&line.text, FIGURE_SIZE, columns);
            [count.saturating_mul(FIGURE_LINE), line.meter.map_or(0, |_| METER)]
        }))
    }

    /// Counts the lines that a text of this font size needs in one of several columns.
    fn count_lines(self, text: &str, size: usize, columns: usize) -> usize {
        let percentages = text.chars().map(|character| match character {
            ' ' | '\u{a0}' | '.' => 30,
            '0'..='9' | 'a'..='z' => 60,
            _ => 100,
        });
        let width = sum(percentages).saturating_mul(size).div_ceil(100);

        let column = self.to_length(WIDTH_PT).checked_div(columns).unwrap_or(0);
        width.div_ceil(column.saturating_sub(COLUMN_INSET).max(1))
    }

    fn to_length(self, points: usize) -> usize {
        points.saturating_mul(100).checked_div(self.points).unwrap_or(0)
    }
}

fn measure_grid(heights: &[usize], columns: usize) -> usize {
    let rows = heights.chunks(columns).filter_map(|row| row.iter().max());
    sum(rows.map(|height| height.saturating_add(ROW_GAP)))
}

fn sum(lengths: impl IntoIterator<Item = usize>) -> usize {
    lengths.into_iter().fold(0, usize::saturating_add)
}
