//! Splits paper ballots into sheets. The service does this instead of the printer, so that each
//! sheet shows its number and the total. A missing sheet is then noticed, and a loose sheet can be
//! matched to its poll.
//!
//! Heights come from the style sheet ([`super::sizes`]), which sets the height of every line
//! independently of the fonts. The page breaks do not depend on the voter, so they reveal nothing
//! about the voter.

use maud::Html;

/// A height in tenths of a millimetre.
pub(super) type Height = u32;

/// The usable page height. It is a little less than A4 without margins (2,770), as browsers round
/// borders to whole pixels.
const PAGE_HEIGHT: Height = 2_750;

/// A block of content that is never split across sheets.
pub(super) struct Block {
    pub(super) html: String,
    /// Upper bound of the block's height.
    pub(super) height: Height,
}

impl Block {
    pub(super) fn new(html: Html, height: Height) -> Self {
        Self { html: html.into_string(), height }
    }
}

pub(super) fn total_height(blocks: &[Block]) -> Height {
    blocks.iter().fold(0, |sum, block| sum.saturating_add(block.height))
}

/// The layout of a question.
pub(super) struct QuestionLayout {
    /// The title with its number, without the enclosing HTML element.
    pub(super) title: String,
    pub(super) title_height: Height,
    /// The question's description.
    pub(super) text: Vec<Block>,
    /// The instruction for answering.
    pub(super) instruction: Block,
    /// The `<table>` tag and the first row. They are repeated when the table continues on a new
    /// sheet.
    pub(super) table_start: Block,
    /// The rows of the table.
    pub(super) rows: Vec<Block>,
}

impl QuestionLayout {
    fn height(&self) -> Height {
        let blocks =
            self.text.iter().chain([&self.instruction, &self.table_start]).chain(&self.rows);
        blocks.fold(self.title_height, |sum, block| sum.saturating_add(block.height))
    }
}

struct Paginator {
    sheets: Vec<String>,
    remaining_height: Height,
    /// The usable height of each sheet after the first.
    full_height: Height,
}

impl Paginator {
    fn is_sheet_empty(&self) -> bool {
        self.sheets.last().is_none_or(String::is_empty)
    }

    fn push(&mut self, html: &str, height: Height) {
        if let Some(sheet) = self.sheets.last_mut() {
            sheet.push_str(html);
        }
        self.remaining_height = self.remaining_height.saturating_sub(height);
    }

    fn start_new_sheet(&mut self) {
        self.sheets.push(String::new());
        self.remaining_height = self.full_height;
    }

    /// Adds the title. Starts a new sheet if less than `next_block_height` would be left below it.
    fn push_title(
        &mut self,
        question: &QuestionLayout,
        next_block_height: Height,
        is_continued: bool,
    ) {
        if question.title_height.saturating_add(next_block_height) > self.remaining_height
            && !self.is_sheet_empty()
        {
            self.start_new_sheet();
        }
        let suffix = if is_continued { "（续）" } else { "" };
        self.push(&format!("<h2>{}{suffix}</h2>", question.title), question.title_height);
    }

    fn continue_on_new_sheet(&mut self, question: &QuestionLayout) {
        self.start_new_sheet();
        self.push_title(question, 0, true);
    }

    fn push_question(&mut self, question: &QuestionLayout) {
        if question.height() > self.remaining_height
            && question.height() <= self.full_height
            && !self.is_sheet_empty()
        {
            self.start_new_sheet();
        }

        let table_height = question.rows.first().map_or(0, |row| row.height);
        let table_height = table_height
            .saturating_add(question.instruction.height)
            .saturating_add(question.table_start.height);
        // Keep a question's title, description and first checkboxes on the same sheet.
        self.push_title(question, total_height(&question.text).saturating_add(table_height), false);

        for block in &question.text {
            if block.height > self.remaining_height {
                self.continue_on_new_sheet(question);
            }
            self.push(&block.html, block.height);
        }

        if table_height > self.remaining_height {
            self.continue_on_new_sheet(question);
        }
        self.push(&question.instruction.html, question.instruction.height);
        self.push(&question.table_start.html, question.table_start.height);

        for row in &question.rows {
            if row.height > self.remaining_height {
                self.push("</table>", 0);
                self.continue_on_new_sheet(question);
                // The limit on choices applies across sheets, so owners must see it on each.
                self.push(&question.instruction.html, question.instruction.height);
                self.push(&question.table_start.html, question.table_start.height);
            }
            self.push(&row.html, row.height);
        }
        self.push("</table>", 0);
    }
}

/// Splits the questions into sheets. The header heights are reserved at the top of the first sheet
/// and of each later sheet.
pub(super) fn paginate(
    questions: &[QuestionLayout],
    first_header_height: Height,
    later_header_height: Height,
) -> Vec<String> {
    let full_height = PAGE_HEIGHT.saturating_sub(later_header_height);
    let mut paginator = Paginator {
        sheets: vec![String::new()],
        remaining_height: PAGE_HEIGHT.saturating_sub(first_header_height),
        full_height,
    };

    for question in questions {
        paginator.push_question(question);
    }
    paginator.sheets
}

#[cfg(test)]
mod tests {
    use super::*;

    fn block(html: &str, height: Height) -> Block {
        Block { html: html.into(), height }
    }

    fn question(title: &str, texts: usize, rows: usize) -> QuestionLayout {
        QuestionLayout {
            title: title.into(),
            title_height: 100,
            text: (0..texts).map(|_| block("<p>t</p>", 300)).collect(),
            instruction: block("<p>how</p>", 100),
            table_start: block("<table>", 100),
            rows: (0..rows).map(|_| block("<tr></tr>", 100)).collect(),
        }
    }

    fn counts(sheets: &[String], needle: &str) -> Vec<usize> {
        sheets.iter().map(|sheet| sheet.matches(needle).count()).collect()
    }

    #[test]
    fn a_question_that_fits_on_one_sheet_is_not_split() {
        assert_eq!(paginate(&[question("a", 0, 3), question("b", 0, 3)], 1_000, 200).len(), 1);

        // The second question does not fit on the first sheet, and is not split.
        let sheets = paginate(&[question("a", 0, 8), question("b", 0, 8)], 1_000, 200);
        assert_eq!(counts(&sheets, "<tr>"), [8, 8]);
        assert_eq!(counts(&sheets, "续"), [0, 0]);
    }

    #[test]
    fn a_question_longer_than_a_sheet_continues_under_its_title() {
        let sheets = paginate(&[question("a", 0, 50)], 1_000, 200);
        assert_eq!(counts(&sheets, "<tr>").iter().sum::<usize>(), 50);
        assert_eq!(counts(&sheets, "<table>"), vec![1; sheets.len()]);
        assert_eq!(counts(&sheets, "</table>"), vec![1; sheets.len()]);
        assert_eq!(counts(&sheets, "（续）"), [0, 1, 1]);
        assert_eq!(counts(&sheets, "how"), [1, 1, 1]);

        // A long text is split too, and no sheet ends with a title.
        let sheets = paginate(&[question("a", 12, 2), question("b", 3, 2)], 1_000, 200);
        assert_eq!(counts(&sheets, "<p>t</p>").iter().sum::<usize>(), 15);
        assert!(sheets.iter().all(|sheet| !sheet.ends_with("</h2>") && !sheet.is_empty()));

        // A row that is higher than a page gets its own sheet.
        let mut tall = question("a", 1, 1);
        tall.rows[0].height = 9_000;
        let sheets = paginate(&[tall], 1_000, 200);
        assert_eq!(counts(&sheets, "<tr>").last(), Some(&1));
    }
}
