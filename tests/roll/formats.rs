//! Writes one random roll as CSV, a workbook, a Word document and a web page, each as untidy as its
//! format allows. Every flat must be read correctly or raise a question.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use rust_xlsxwriter::{Format, FormatScript, Workbook};
use yepiao::assembly::roll_import::RowCode;

use super::world::*;

const COLUMNS: [&str; 5] = ["楼栋", "房号", "业主姓名", "建筑面积", "联系电话"];
const NAMES: [&str; 9] = [
    "孟庆山",
    "范例",
    "王〇",
    "欧阳明华",
    "热依拉·吐尔逊",
    "槐荫置业发展有限公司",
    "金地（长春）商贸有限公司",
    "Lee, David",
    "ACME TRADING CO., LIMITED",
];

#[derive(Debug, Clone, Copy, PartialEq)]
enum Look {
    Plain,
    Hidden,
    Struck,
    Raised,
}

#[derive(Debug, Clone)]
struct Flat {
    name: &'static str,
    area: u64,
    line_break: Option<prop::sample::Index>,
    former_owner: Option<Look>,
    has_note_mark: bool,
    /// Whether each cell's left border is moved to the right.
    moved_borders: [bool; 5],
}

/// A cell's runs of text.
type Runs = Vec<(Look, String)>;

struct Row {
    cells: [Runs; 5],
    moved_borders: [bool; 5],
}

prop_compose! {
    fn any_flat()(
        name in prop::sample::select(&NAMES[..]),
        area in 5_000..20_000_u64,
        line_break in any::<Option<prop::sample::Index>>(),
        former_owner in prop::option::of(prop::sample::select(vec![Look::Hidden, Look::Struck])),
        has_note_mark in any::<bool>(),
        moved_borders in any::<[bool; 5]>(),
    ) -> Flat {
        Flat { name, area, line_break, former_owner, has_note_mark, moved_borders }
    }
}

impl Flat {
    fn wrap_name(&self) -> String {
        let mut name = self.name.to_owned();
        // Latin names break between words, and Chinese ones anywhere.
        let breaks: Vec<usize> = (1..name.len())
            .filter(|at| name.is_char_boundary(*at))
            .filter(|at| !name.is_ascii() || name[*at..].starts_with(' '))
            .collect();

        if let Some(index) = self.line_break {
            name.insert(*index.get(&breaks), '\n');
        }
        name
    }

    fn to_row(&self, room: u32) -> Row {
        let area = format!("{}.{:02}", self.area / 100, self.area % 100);
        let texts =
            ["1".into(), room.to_string(), self.wrap_name(), area, format!("19900020{room}")];
        let mut cells = texts.map(|text| vec![(Look::Plain, text)]);

        if self.has_note_mark {
            cells[1].push((Look::Raised, "1".into()));
        }
        if let Some(look) = self.former_owner {
            cells[2].insert(0, (look, "贺文斌、".into()));
        }
        Row { cells, moved_borders: self.moved_borders }
    }
}

impl Row {
    /// The grid has a narrow column after each border, for the rows in which that border is moved.
    fn span(&self, column: usize) -> usize {
        let shift = |column| usize::from(self.moved_borders.get(column) == Some(&true));
        2 + shift(column + 1) - shift(column)
    }
}

fn write_csv(rows: &[Row]) -> Vec<u8> {
    let text = |runs: &Runs| runs.iter().find(|(look, _)| *look == Look::Plain).unwrap().1.clone();
    let lines: Vec<Vec<String>> =
        rows.iter().map(|row| row.cells.iter().map(text).collect()).collect();
    csv(&COLUMNS.join(","), &lines[1..]).into_bytes()
}

fn write_workbook(rows: &[Row]) -> Vec<u8> {
    let plain = Format::new();
    let struck = Format::new().set_font_strikethrough();
    let raised = Format::new().set_font_script(FormatScript::Superscript);
    let format = |look: Look| match look {
        Look::Plain => &plain,
        // Excel cannot hide part of a cell.
        Look::Hidden | Look::Struck => &struck,
        Look::Raised => &raised,
    };

    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (line, row) in (0..).zip(rows) {
        for (column, runs) in (0..).zip(&row.cells) {
            let runs: Vec<(&Format, &str)> =
                runs.iter().map(|(look, text)| (format(*look), text.as_str())).collect();
            sheet.write_rich_string(line, column, &runs).unwrap();
        }
    }
    book.save_to_buffer().unwrap()
}

fn write_word(rows: &[Row], offset: u32) -> Vec<u8> {
    let grid = format!("<w:gridCol w:w='{offset}'/><w:gridCol w:w='1500'/>").repeat(5);
    let mut xml = format!("<w:tbl><w:tblGrid>{grid}</w:tblGrid>");

    for row in rows {
        let indent = u8::from(row.moved_borders[0]);
        xml += &format!("<w:tr><w:trPr><w:gridBefore w:val='{indent}'/></w:trPr>");
        for (column, runs) in row.cells.iter().enumerate() {
            let span = row.span(column);
            xml += &format!("<w:tc><w:tcPr><w:gridSpan w:val='{span}'/></w:tcPr><w:p>");
            for (look, text) in runs {
                let properties = match look {
                    Look::Plain => "",
                    Look::Hidden => "<w:vanish/>",
                    Look::Struck => "<w:strike/>",
                    Look::Raised => "<w:vertAlign w:val='superscript'/>",
                };
                xml += &word_run(properties, &text.replace('\n', "</w:t><w:br/><w:t>"));
            }
            xml += "</w:p></w:tc>";
        }
        xml += "</w:tr>";
    }
    word_document(&(xml + "</w:tbl>"))
}

fn write_page(rows: &[Row]) -> Vec<u8> {
    let mut html = String::from("<table>");
    for row in rows {
        html += "<tr>";
        if row.moved_borders[0] {
            html += "<td style='mso-cell-special:placeholder'><p>&nbsp;</td>";
        }
        for (column, runs) in row.cells.iter().enumerate() {
            html += &format!("<td colspan={}>", row.span(column));
            for (look, text) in runs {
                html += &match look {
                    Look::Plain => text.replace('\n', "<br>"),
                    Look::Hidden => format!("<span style='display:none'>{text}</span>"),
                    Look::Struck => format!("<del>{text}</del>"),
                    Look::Raised => format!("<sup>{text}</sup>"),
                };
            }
        }
    }
    (html + "</table>").into_bytes()
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 48,
        rng_seed: RngSeed::Fixed(278),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn every_format_gives_the_same_owners_and_areas_or_a_question(
        flats in prop::collection::vec(any_flat(), 2..12),
        moved_borders in any::<[bool; 5]>(),
        offset in 1..500_u32,
    ) {
        let cells = COLUMNS.map(|heading| vec![(Look::Plain, heading.to_owned())]);
        let mut rows = vec![Row { cells, moved_borders }];
        rows.extend(flats.iter().zip(101..).map(|(flat, room)| flat.to_row(room)));

        for (format, file) in [
            ("CSV", write_csv(&rows)),
            ("xlsx", write_workbook(&rows)),
            ("Word", write_word(&rows, offset)),
            ("HTML", write_page(&rows)),
        ] {
            let preview = preview_confirming(&read_stored(&file), &[RowCode::IdMissing]);

            let mut expected = Vec::new();
            for (flat, room) in flats.iter().zip(101..) {
                // Only an ambiguous name justifies a question.
                let may_ask = flat.line_break.is_some() || flat.name == "Lee, David";
                let is_asked = waiting(&preview).contains(&(room - 99, RowCode::TwoOwnersUnclear));
                if !(may_ask && is_asked) {
                    expected.push(format!("1-{room}|{}|{}|19900020{room}", flat.name, flat.area));
                }
            }

            prop_assert_eq!(total(&preview).0, expected.len() as u64, "{}", format);
            prop_assert_eq!(list_owners(&preview), expected, "{}", format);
        }
    }
}
