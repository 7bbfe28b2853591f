//! Separates the rows of the roll from other lines of a sheet: headings repeated on every page,
//! titles, examples, sums, signatures.

use super::field::Field;
use super::layout::Layout;
use super::section::Section;
use super::sheet::{Cell, Kind, Line};
use super::value::area::{Area, area};
use super::value::width::tight;
use super::value::{owner, place, surname};

/// Keywords that mark a totals row.
const SUMS: [&str; 17] = [
    "总面积",
    "其中:",
    "汇总",
    "计数",
    "平均值",
    "求和",
    "小计",
    "合计",
    "总计",
    "共计",
    "累计",
    "总和",
    "平均",
    "户数",
    "总户数",
    "subtotal",
    "total",
];

/// Prefixes that mark a table's footer.
const NOTES: [&str; 16] = [
    "制表",
    "审核",
    "填表",
    "填报",
    "复核",
    "盖章",
    "签字",
    "签章",
    "单位盖章",
    "第1页",
    "日期",
    "注:",
    "备注:",
    "说明:",
    "以上",
    "本表",
];

/// Words that mark a template's example.
const EXAMPLES: [&str; 11] =
    ["如", "示范", "示例", "样例", "范例", "举例", "例如", "例子", "填写示例", "填表示例", "例"];

/// The kind of a line below the header.
#[derive(PartialEq, Eq)]
pub(super) enum LineKind {
    Row,
    /// A section title that gives the location of the following rows.
    Title(Section),
    Example,
    /// A total, note, repeated header or blank line.
    Other,
}

pub(super) fn classify(layout: &Layout, line: &Line) -> LineKind {
    let filled_cells = |field| layout.cells(line, field).filter(|cell| cell.is_filled());
    let has_facts = filled_cells(Field::Area).any(|cell| area(&cell.text) != Area::Missing)
        || filled_cells(Field::IdNumber).any(is_id_number);

    // Skip columns without a heading, because side notes can also contain examples.
    let in_columns = layout.columns.iter().zip(&line.cells).enumerate();
    let headed =
        in_columns.filter(|(index, (column, _))| *index == 0 || !column.heading.is_empty());
    if headed.into_iter().any(|(_, (column, cell))| marks_example(&cell.text, column.field)) {
        return LineKind::Example;
    }

    if !has_facts {
        let is_unit = |cell: &Cell| {
            let room = place::room(&cell.text);
            let is_short = room.chars().count() <= 10
                && room.ends_with(|last: char| last.is_ascii_alphanumeric());
            !is_prose(cell) && (is_short || place::address(&cell.text).is_some())
        };
        // `1 | 车库` and `2 | 五楼东` are rows that nobody filled in; `1号楼 | 共4户` is a title.
        let is_placed = filled_cells(Field::Building)
            .any(|cell| place::building(&cell.text).is_ascii() && !is_prose(cell))
            && filled_cells(Field::Room).any(|cell| {
                !is_prose(cell)
                    && !cell.text.contains(['共', '计', '元', '长', '册'])
                    && !is_count(&cell.text)
            });
        let has_unit =
            is_placed || filled_cells(Field::Room).chain(filled_cells(Field::Address)).any(is_unit);

        let has_name = filled_cells(Field::Name)
            .any(|cell| surname::is_full_name(&tight(&cell.text)) || owner::is_word(&cell.text));
        let is_total = line.cells.iter().any(|cell| is_sum(&tight(&cell.text)));
        if !has_unit
            && !has_name
            && !is_total
            && let Some(title) = Section::of_line(line)
        {
            return LineKind::Title(title);
        }

        let is_label = |cell: &Cell| {
            let text = tight(&cell.text);
            text.ends_with(':') || NOTES.contains(&text.trim_end_matches('人'))
        };
        let is_note = if has_name {
            line.cells.iter().any(is_label)
        } else {
            line.cells.iter().any(is_prose)
        };
        let is_alone = line.cells.iter().filter(|cell| !cell.is_blank()).count() == 1
            && filled_cells(Field::Name).next().is_none();
        if !has_unit && (is_note || is_alone) {
            return LineKind::Other;
        }
    }

    if is_row(layout, line) { LineKind::Row } else { LineKind::Other }
}

/// Matches example markers such as `示例`, `例:1` and `张三(示例)`, but not `示例房地产公司` or a remark that
/// merely cites an example.
fn marks_example(text: &str, field: Option<Field>) -> bool {
    if !text.contains(['例', '如', '范']) {
        return text.eq_ignore_ascii_case("example");
    }

    let mut text = tight(text).to_lowercase();
    // 范 is a surname, so 范例 ("example") can be a person.
    if matches!(field, Some(Field::Name | Field::Representative | Field::Guardian))
        && !text.contains("(范例)")
        && !text.contains("范例:")
    {
        text = text.replace("范例", "");
    }

    let mut words = text.split(|character: char| !character.is_alphabetic());
    let is_mark = |word| EXAMPLES.contains(&word);
    (if field == Some(Field::Remark) {
        (!text.contains(':') || text.contains(['填', '删'])) && words.next().is_some_and(is_mark)
    } else {
        words.any(is_mark)
    }) || ["为示例", "为样例", "是示例", "示例行", "示例数据"]
        .iter()
        .any(|words| text.contains(words))
}

/// Whether a cell is a label, sentence, date or template hint.
fn is_prose(cell: &Cell) -> bool {
    let text = tight(&cell.text);
    cell.kind == Kind::Date
        || text.contains([':', ',', '填', '页'])
        || (text.contains('年') && text.contains('月'))
}

fn is_id_number(cell: &Cell) -> bool {
    let digits =
        cell.text.chars().filter(|character| character.is_numeric() || *character == '*').count();
    digits >= 15 || (digits >= 5 && !is_prose(cell) && cell.text.matches(['.', '/']).count() < 2)
}

fn is_row(layout: &Layout, line: &Line) -> bool {
    let has_value = |field| layout.cells(line, field).any(Cell::is_filled);
    if ![Field::Room, Field::Address, Field::Name, Field::IdNumber, Field::Area]
        .into_iter()
        .any(has_value)
    {
        return false;
    }

    if layout.cells(line, Field::IdNumber).any(|cell| !cell.merged && is_id_number(cell)) {
        return true;
    }

    // Ignore remarks, which describe a row and may contain any of these words.
    let relevant = line.cells.iter().enumerate().filter(|(column, cell)| {
        let field = layout.columns.get(*column).and_then(|column| column.field);
        !cell.merged
            && !matches!(
                field,
                Some(Field::Remark | Field::Certificate | Field::Guardian | Field::Representative)
            )
    });
    let cells: Vec<String> = relevant
        .map(|(_, cell)| tight(&cell.text).to_lowercase())
        .filter(|text| !text.is_empty())
        .collect();

    let mut places = layout.cells(line, Field::Room).chain(layout.cells(line, Field::Address));
    let mut names = layout.cells(line, Field::Name);
    // A totals row such as `合计 | 1200.5 | 12户` can also fill the room and name columns.
    let identified = places
        .any(|cell| cell.is_filled() && !is_sum(&tight(&cell.text).to_lowercase()))
        && names.any(|cell| !cell.merged && cell.text.trim().starts_with(char::is_alphabetic));

    // A row with only an area, and no merged cells, is a total.
    let bare = cells.len() == 1
        && has_value(Field::Area)
        && !line.cells.iter().any(|cell| cell.merged && !cell.is_blank());
    let is_sum = !identified && cells.iter().any(|text| is_sum(text));
    let stamped = |text: &String| ["盖章", "签章", "(章)"].iter().any(|word| text.contains(word));
    let begins = cells.first().is_some_and(|text| NOTES.iter().any(|word| text.starts_with(word)));
    let is_note = !identified && (begins || cells.iter().any(stamped));
    !is_sum && !is_note && !bare && !is_heading(layout, line)
}

/// Matches totals such as `小计`, `3号楼合计` and `合计：780户`, but not a keyword in the middle of a name or
/// room.
fn is_sum(text: &str) -> bool {
    (SUMS.iter().any(|word| text.starts_with(word) || text.ends_with(word))
        && text.chars().count() <= 30)
        || text.strip_prefix('共').is_some_and(is_count)
}

/// Whether the text is a number of homes, such as `8户`.
fn is_count(text: &str) -> bool {
    text.strip_suffix(['户', '套']).is_some_and(|number| number.parse::<u32>().is_ok())
}

/// Whether a line repeats the header. Three cells must match, or both if there are only two.
fn is_heading(layout: &Layout, line: &Line) -> bool {
    // Skip the keyword lookup for rows with an area, which is most of them.
    let measured =
        |cell: &Cell| cell.text.trim_start().starts_with(|first: char| first.is_ascii_digit());
    if layout.cells(line, Field::Area).any(measured) {
        return false;
    }

    let filled = layout.columns.iter().zip(&line.cells).filter(|(_, cell)| cell.is_filled());
    let (same, other): (Vec<_>, Vec<_>) =
        filled.partition(|(column, cell)| column.is_headed(&cell.text));
    same.len() >= 3 || (same.len() == 2 && other.is_empty())
}
