//! The font sizes and line heights of paper ballots. Both the style sheet and the pagination
//! ([`super::sheets`]) use these values, so that the printed height of every block equals the
//! computed height.

use crate::render::print::ballots::sheets::Height;

/// The font size and line height of one kind of text.
#[derive(Clone, Copy)]
pub(super) struct TextStyle {
    /// The font size in points.
    size_pt: usize,
    line_height: Height,
}

/// The width of a ballot in micrometres: A4 without its margins.
const WIDTH_UM: usize = 180_000;
/// The size of one typographic point in micrometres.
const POINT_UM: usize = 353;

impl TextStyle {
    /// The height of a text in a box that is `inset` micrometres narrower than the ballot. Every
    /// character counts as full-width. Each line is assumed to be two characters shorter, because
    /// lines wrap early to avoid starting with a comma.
    pub(super) fn height(self, text: &str, inset: usize) -> Height {
        let char_width = self.size_pt.saturating_mul(POINT_UM);
        let chars_per_line = WIDTH_UM
            .saturating_sub(inset)
            .checked_div(char_width)
            .unwrap_or(1)
            .saturating_sub(2)
            .max(1);
        let line_count =
            u32::try_from(text.chars().count().div_ceil(chars_per_line).max(1)).unwrap_or(u32::MAX);
        self.line_height.saturating_mul(line_count)
    }

    fn css(self) -> String {
        format!("font-size:{}pt;line-height:{}", self.size_pt, to_mm(self.line_height))
    }
}

fn to_mm(height: Height) -> String {
    format!("{}.{}mm", height.div_euclid(10), height.rem_euclid(10))
}

/// A set of font sizes in which ballots are printed.
pub(super) struct FontSizes {
    /// The CSS class of sheets that use these sizes.
    pub(super) class: &'static str,
    pub(super) title: TextStyle,
    pub(super) question: TextStyle,
    /// The style of a question's description.
    pub(super) text: TextStyle,
    /// The style of instructions and of names in tables.
    pub(super) plain: TextStyle,
    boxes: TextStyle,
    /// The space above a question.
    pub(super) question_gap: Height,
    /// Vertical padding of a cell, including half of the border between cells.
    pub(super) cell_padding: Height,
}

/// The default font sizes.
pub(super) const LARGE_FONTS: FontSizes = FontSizes {
    class: "large",
    title: TextStyle { size_pt: 20, line_height: 92 },
    question: TextStyle { size_pt: 14, line_height: 68 },
    text: TextStyle { size_pt: 12, line_height: 58 },
    plain: TextStyle { size_pt: 13, line_height: 64 },
    boxes: TextStyle { size_pt: 20, line_height: 64 },
    question_gap: 35,
    cell_padding: 12,
};

/// Smaller font sizes. They are used only if they reduce the number of sheets.
pub(super) const SMALL_FONTS: FontSizes = FontSizes {
    class: "small",
    title: TextStyle { size_pt: 16, line_height: 72 },
    question: TextStyle { size_pt: 13, line_height: 60 },
    text: TextStyle { size_pt: 11, line_height: 50 },
    plain: TextStyle { size_pt: 12, line_height: 56 },
    boxes: TextStyle { size_pt: 18, line_height: 56 },
    question_gap: 25,
    cell_padding: 8,
};

/// The height of the frame around the instructions: border and padding, top and bottom together.
pub(super) const FRAME_HEIGHT: Height = 40;

/// The height of the letterhead, as `.brief` in `frame.css` sets it.
pub(super) fn measure_letterhead(issuer: &str) -> Height {
    TextStyle { size_pt: 11, line_height: 44 }.height(issuer, 0).saturating_add(30)
}

impl FontSizes {
    /// The height of a table row with a text of this height.
    pub(super) const fn row_height(&self, text_height: Height) -> Height {
        text_height.saturating_add(self.cell_padding.saturating_mul(2))
    }

    /// The CSS of everything that depends on the font sizes.
    pub(super) fn css(&self) -> String {
        let Self { class, title, question, text, plain, boxes, question_gap, cell_padding } = self;

        format!(
            ".{class} h1{{{}}}.{class} h2{{{};padding-top:{}}}.{class} \
             .text{{{}}}.{class}{{{}}}.{class} td.box,.{class} td.one{{{}}}.{class} th,.{class} \
             td{{padding:{} 2mm}}",
            title.css(),
            question.css(),
            to_mm(*question_gap),
            text.css(),
            plain.css(),
            boxes.css(),
            // Half of the border between two cells (0.3 mm wide) is subtracted from the padding.
            to_mm(cell_padding.saturating_sub(2)),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_height_is_the_line_count_times_the_line_height() {
        let line = TextStyle { size_pt: 10, line_height: 50 };
        // A 180 mm line fits 50 characters at 10 points, two of which are reserved for early
        // wrapping.
        assert_eq!(
            [0, 48, 49, 96, 97].map(|count| line.height(&"字".repeat(count), 0)),
            [50, 50, 100, 100, 150]
        );
        assert_eq!(line.height(&"字".repeat(48), 90_000), 150);
        assert_eq!(line.css(), "font-size:10pt;line-height:5.0mm");
    }
}
