//! Explains which required columns are missing from a file.

use yepiao_election::language::Text;

use super::meaning::Meaning;
use crate::roll_import::field::Field;
use crate::roll_import::sheet::{Book, Line};

/// The number of lines searched for headings in each sheet.
const HEADING_SEARCH_LINES: usize = 40;

/// The columns by which a roll is recognised, with their display names. Only the last is optional.
const MAIN_COLUMNS: [(&[Field], Text); 3] = [
    (&[Field::Room, Field::Address], ["房号", "room"]),
    (&[Field::Area], ["面积", "area"]),
    (&[Field::Name], ["业主姓名", "owner"]),
];

/// Describes the most likely heading row and its missing columns, in Chinese and English. Returns
/// `None` if there is no such row.
pub fn describe_missing_columns(book: &Book) -> Option<Text<String>> {
    let find_needed = |line: &Line| {
        let fields: Vec<Field> =
            line.cells.iter().filter_map(|cell| Meaning::of(&cell.text).field()).collect();
        MAIN_COLUMNS.map(|(wanted, _)| {
            fields.len() > 1 && wanted.iter().any(|field| fields.contains(field))
        })
    };

    let lines = book.sheets.iter().flat_map(|sheet| {
        sheet.lines.iter().take(HEADING_SEARCH_LINES).map(move |line| (sheet, line))
    });
    let found = lines.map(|(sheet, line)| (sheet, line, find_needed(line)));
    let (sheet, line, has) =
        found.min_by_key(|(_, _, has)| has.iter().filter(|has| !**has).count())?;
    let [has_room, has_area, _] = has;
    if !has.contains(&true) || (has_room && has_area) {
        return None;
    }

    let list = |wanted: bool, english: &str| {
        let names = MAIN_COLUMNS
            .iter()
            .zip(has)
            .filter(|((fields, _), has)| {
                *has == wanted && (wanted || !fields.contains(&Field::Name))
            })
            .map(|((_, [zh, en]), _)| (*zh, *en));
        let (zh, en): (Vec<&str>, Vec<&str>) = names.unzip();
        (zh.join("、"), en.join(english))
    };
    let (has_zh, has_en) = list(true, " and ");
    let (lacks_zh, lacks_en) = list(false, " and no ");
    let number = line.number;
    let (sheet_zh, sheet_en) = match sheet.name.as_str() {
        "" => (String::new(), String::new()),
        name => (format!("工作表“{name}”"), format!(" of sheet “{name}”")),
    };

    Some([
        format!(
            "{sheet_zh}第 {number} 行的列名里有{has_zh}，没有{lacks_zh}；请补上，或把列名改成这样，再导入"
        ),
        format!(
            "line {number}{sheet_en} has {has_en}, but no {lacks_en}; add the missing column, or rename it if it is already there"
        ),
    ])
}
