//! Builders for test spreadsheets, and helpers for inspecting their previews.

use std::io::Write as _;

use rust_xlsxwriter::{Format, Workbook};
use yepiao::assembly::roll_import::{
    Action, Book, Decision, ImportRefusal, Mapping, Preview, Repair, RowCode, RowPosition, preview,
    read,
};
use yepiao::election::roll::{Counting, Roll};

pub(crate) const NO_PARKING: Counting = Counting { parking_as_area: false };
pub(crate) const HEADINGS: &str = "楼栋,单元,房号,用途,专有面积,面积依据,权证号,权利人姓名,证件类型,证件号码,手机号,份额,建设单位持有,表决代表,监护人,备注";

/// Valid ID numbers for three people and two companies.
pub(crate) const ZHANG: &str = "990104194702218134";
pub(crate) const LI: &str = "990104196705178472";
pub(crate) const WANG: &str = "99010419781216883X";
pub(crate) const DEVELOPER: &str = "91990104MA5HE8CLD9";
pub(crate) const COMPANY: &str = "91990104MAX500N1YJ";

/// Builds a residential row with defaults for the other columns.
pub(crate) fn row(
    building: &str,
    stair: &str,
    room: &str,
    area: &str,
    name: &str,
    number: &str,
) -> Vec<String> {
    let cells = [
        building,
        stair,
        room,
        "住宅",
        area,
        "登记",
        "证第1号",
        name,
        "居民身份证",
        number,
        "",
        "",
        "",
        "",
        "",
        "",
    ];
    cells.map(str::to_owned).to_vec()
}

/// Changes one cell by its heading.
pub(crate) fn with(mut row: Vec<String>, heading: &str, text: &str) -> Vec<String> {
    let column = HEADINGS.split(',').position(|known| known == heading).unwrap();
    row[column] = text.to_owned();
    row
}

/// A flat owned by 张三, in the same stairwell as those from [`li`].
pub(crate) fn zhang(room: &str) -> Vec<String> {
    row("3", "2", room, "89.56", "张三", ZHANG)
}

pub(crate) fn li(room: &str) -> Vec<String> {
    row("3", "2", room, "70", "李四", LI)
}

/// A valid row with one cell replaced.
pub(crate) fn cell(heading: &str, text: &str) -> Vec<String> {
    with(zhang("102"), heading, text)
}

/// Asserts that a row needs review with exactly this code, while a valid row is accepted.
#[track_caller]
pub(crate) fn assert_flagged(row: Vec<String>, code: RowCode) {
    let preview = preview_rows(&[li("101"), row]);
    assert_eq!(waiting(&preview), [(3, code)]);
    assert_eq!(total(&preview), (1, 7000), "a waiting row is left out");
}

pub(crate) fn csv(headings: &str, rows: &[Vec<String>]) -> String {
    let quoted = |cell: &String| format!("\"{}\"", cell.replace('"', "\"\""));
    let lines = rows.iter().map(|row| row.iter().map(quoted).collect::<Vec<_>>().join(","));
    [headings.to_owned()].into_iter().chain(lines).collect::<Vec<_>>().join("\r\n") + "\r\n"
}

/// A workbook: cells that begin with `#` are written as numbers.
pub(crate) fn xlsx(lines: &[Vec<String>]) -> Vec<u8> {
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (line, cells) in (0_u32..).zip(lines) {
        for (column, cell) in (0_u16..).zip(cells) {
            match cell.strip_prefix('#').and_then(|number| number.parse::<f64>().ok()) {
                Some(number) => sheet.write(line, column, number).unwrap(),
                None if cell.is_empty() => continue,
                None => sheet.write(line, column, cell).unwrap(),
            };
        }
    }
    book.save_to_buffer().unwrap()
}

/// Builds a workbook with vertical merges, each given as a zero-based column, first row and last
/// row.
pub(crate) fn merged(lines: &[Vec<String>], merges: &[(u16, u32, u32)]) -> Vec<u8> {
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (line, cells) in (0_u32..).zip(lines) {
        for (column, cell) in (0_u16..).zip(cells).filter(|(_, cell)| !cell.is_empty()) {
            if !merges
                .iter()
                .any(|(merged, first, last)| column == *merged && (*first..=*last).contains(&line))
            {
                sheet.write(line, column, cell).unwrap();
            }
        }
    }

    for (column, first, last) in merges {
        let text = &lines[*first as usize][usize::from(*column)];
        sheet.merge_range(*first, *column, *last, *column, text, &Format::new()).unwrap();
    }
    book.save_to_buffer().unwrap()
}

pub(crate) fn lines(rows: &[Vec<String>]) -> Vec<Vec<String>> {
    let headings = HEADINGS.split(',').map(str::to_owned).collect();
    [vec![headings], rows.to_vec()].concat()
}

pub(crate) fn today() -> jiff::civil::Date {
    jiff::civil::date(2026, 6, 1)
}

pub(crate) fn preview_file(bytes: &[u8]) -> Result<Preview, ImportRefusal> {
    preview_with(bytes, &Mapping::default(), &[])
}

pub(crate) fn preview_with(
    bytes: &[u8],
    mapping: &Mapping,
    decisions: &[Decision],
) -> Result<Preview, ImportRefusal> {
    preview(&read(bytes)?, mapping, decisions, NO_PARKING, today(), &Default::default())
}

/// Previews these rows as a CSV file with the standard headings.
pub(crate) fn preview_rows(rows: &[Vec<String>]) -> Preview {
    preview_file(csv(HEADINGS, rows).as_bytes()).unwrap()
}

pub(crate) fn roll(preview: &Preview) -> Roll {
    preview.build_roll().unwrap()
}

pub(crate) fn waiting(preview: &Preview) -> Vec<(u32, RowCode)> {
    preview.waiting.iter().map(|wait| (wait.at.line, wait.code)).collect()
}

pub(crate) fn corrected(preview: &Preview) -> Vec<(u32, Repair)> {
    preview.corrected.iter().map(|correction| (correction.at.line, correction.code)).collect()
}

/// Returns the number of voters and their total area.
pub(crate) fn total(preview: &Preview) -> (u64, u64) {
    (roll(preview).total().people, roll(preview).total().area)
}

pub(crate) fn units(preview: &Preview) -> Vec<String> {
    roll(preview).units().iter().map(|unit| unit.address.to_string()).collect()
}

pub(crate) const fn at(line: u32) -> RowPosition {
    RowPosition { table: 0, line }
}

/// A workbook of several sheets.
pub(crate) fn workbook(sheets: &[(String, Vec<Vec<String>>)]) -> Vec<u8> {
    let mut book = Workbook::new();
    for (name, lines) in sheets {
        let sheet = book.add_worksheet().set_name(name).unwrap();
        for (line, cells) in (0_u32..).zip(lines) {
            for (column, cell) in (0_u16..).zip(cells).filter(|(_, cell)| !cell.is_empty()) {
                match cell.starts_with('=') {
                    true => sheet.write_formula(line, column, cell.as_str()).unwrap(),
                    false => sheet.write(line, column, cell).unwrap(),
                };
            }
        }
    }
    book.save_to_buffer().unwrap()
}

/// Builds a workbook from shorthand: `;` ends a row, `,` ends a cell, `[name]` starts a sheet, `¸`
/// is a literal comma, and `@张` expands to a name and an ID number.
pub(crate) fn sketch(text: &str) -> Vec<u8> {
    let people = [("@张", "张三", ZHANG), ("@李", "李四", LI), ("@王", "王五", WANG)];
    let text = people.iter().fold(text.to_owned(), |text, (mark, name, number)| {
        text.replace(mark, &format!("{name},{number}"))
    });

    let sheet = |text: &str| {
        let (name, lines) = text.split_once(']').unwrap_or(("Sheet1", text));
        (
            name.to_owned(),
            lines
                .split(';')
                .map(|line| line.split(',').map(|cell| cell.trim().replace('¸', ",")).collect())
                .collect(),
        )
    };
    workbook(&text.split('[').filter(|text| !text.is_empty()).map(sheet).collect::<Vec<_>>())
}

pub(crate) fn notes(preview: &Preview) -> Vec<&'static str> {
    preview.notes().iter().map(|note| note.code).collect()
}

pub(crate) fn data_file(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/data/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// The codes of the notes that are marked for checking.
pub(crate) fn warnings(preview: &Preview) -> Vec<&'static str> {
    preview.notes().iter().filter(|note| note.check).map(|note| note.code).collect()
}

/// Reads a file as the service does, including the trip through the database.
pub(crate) fn read_stored(bytes: &[u8]) -> Book {
    Book::of_bytes(&read(bytes).unwrap().to_bytes().unwrap()).unwrap()
}

/// Previews a workbook after confirming every problem with one of these codes.
pub(crate) fn preview_confirming(book: &Book, codes: &[RowCode]) -> Preview {
    let run = |decisions: &[Decision]| {
        preview(book, &Mapping::default(), decisions, NO_PARKING, today(), &Default::default())
            .unwrap()
    };

    let problems = run(&[]).waiting.into_iter().filter(|wait| codes.contains(&wait.code));
    let decisions: Vec<Decision> = problems
        .map(|wait| Decision { at: wait.at, action: Action::Confirm { code: wait.code } })
        .collect();
    run(&decisions)
}

pub(crate) fn preview_without_ids(bytes: &[u8]) -> Preview {
    preview_confirming(&read(bytes).unwrap(), &[RowCode::IdMissing])
}

/// Lists each accepted owner as `flat|name|area|phones`.
pub(crate) fn list_owners(preview: &Preview) -> Vec<String> {
    let mut owners = Vec::new();
    for holder in &preview.taken {
        let row = &holder.row;
        owners.push(format!(
            "{}|{}|{}|{}",
            row.address,
            row.name,
            row.area,
            holder.phones.concat()
        ));
    }
    owners
}

pub(crate) fn zip(parts: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    for (name, content) in parts {
        writer.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
        writer.write_all(content).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

/// Returns each line of a file with its cells joined by `|`.
pub(crate) fn read_lines(bytes: &[u8]) -> Vec<String> {
    let book = read(bytes).unwrap();
    let mut lines = Vec::new();
    for line in &book.sheets[0].lines {
        let cells: Vec<&str> = line.cells.iter().map(|cell| cell.text.as_str()).collect();
        lines.push(cells.join("|"));
    }
    lines
}

pub(crate) fn word_document(body: &str) -> Vec<u8> {
    let xml = format!("<w:document><w:body>{body}</w:body></w:document>");
    zip(&[("word/document.xml", xml.into_bytes())])
}

pub(crate) fn word_row(cells: &[(&str, &str)]) -> String {
    let cells: Vec<String> = cells
        .iter()
        .map(|(properties, text)| {
            format!(
                "<w:tc><w:tcPr>{properties}</w:tcPr><w:p><w:r><w:t>{text}</w:t></w:r></w:p></w:tc>"
            )
        })
        .collect();
    format!("<w:tr>{}</w:tr>", cells.concat())
}

pub(crate) fn word_run(properties: &str, text: &str) -> String {
    format!("<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>")
}

pub(crate) fn sample(name: &str) -> Vec<u8> {
    data_file(&format!("rolls/appearance/{name}"))
}
