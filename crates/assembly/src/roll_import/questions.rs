//! Exports rows that need review as a workbook for the developer or property company to complete,
//! and reads their answers back.
//!
//! Each line has a row code, so the recipient can sort or delete lines. The code includes part of
//! the file's digest, so answers for a different file are rejected.

use std::collections::{BTreeMap, BTreeSet};

use rust_xlsxwriter::{
    Color, DataValidation, DocProperties, ExcelDateTime, Format, FormatBorder, Workbook, Worksheet,
    XlsxError,
};

use super::cells::discreet;
use super::code::{RowCode, RowPosition, Waiting};
use super::field::Field;
use super::preview::{Preview, Row};
use super::sheet::{Book, Kind, Line};
use super::value::width::{plain, tight};

/// The heading of the row code column.
const CODE: &str = "编号";
/// The heading of the verdict column.
const VERDICT: &str = "或者选一个答复";
/// The heading prefix of a column to fill in.
const FILL_IN_PREFIX: &str = "请填：";
/// The row is right as it is.
const CONFIRM_VERDICT: &str = "没有错";
/// The row should be removed from the roll.
const REMOVE_VERDICT: &str = "这一行要删除";
/// The number of digest characters in a row code.
const DIGEST_PREFIX_CHARS: usize = 6;
/// The number of lines searched for headings.
const HEADING_SEARCH_LINES: usize = 20;

/// The data provider's answer for one row.
#[derive(Clone, PartialEq, Eq)]
pub struct RowAnswer {
    /// The row.
    pub at: RowPosition,
    /// New texts by column.
    pub texts: Vec<(Field, String)>,
    /// Whether the row is correct (`true`) or should be removed (`false`).
    pub verdict: Option<bool>,
}

/// Why a workbook holds no answers to an import.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnswersFault {
    /// The file is not a question workbook.
    NoQuestions,
    /// It answers questions about another file.
    OtherFile,
    /// Nothing was filled in.
    Empty,
}

/// The columns to fill in for a given problem.
const fn asked(code: RowCode, column: Option<Field>) -> &'static [Field] {
    match code {
        RowCode::IdLostDigits | RowCode::IdCheckDigit | RowCode::IdMissing => &[Field::IdNumber],
        RowCode::AreaMissing | RowCode::AreaNotPositive | RowCode::AreaImplausible => {
            &[Field::Area]
        }
        RowCode::UnitMissing => &[Field::Building, Field::Stair, Field::Room],
        RowCode::OwnerPlaceholder
        | RowCode::OwnerMissing
        | RowCode::OwnerDeceased
        | RowCode::TwoOwnersUnclear => &[Field::Name, Field::IdNumber],
        RowCode::MinorWithoutGuardian => &[Field::Guardian],
        RowCode::ColumnUnknown if matches!(column, Some(Field::Developer)) => &[Field::Developer],
        RowCode::ColumnUnknown => &[Field::Use],
        RowCode::UnitTwice => &[],
    }
}

/// The question, worded for someone who does not use Yepiao.
fn question(wait: &Waiting) -> &'static str {
    match wait.code {
        RowCode::OwnerPlaceholder if wait.is_outdated() => {
            "这一行标着已注销、过户或迁出：现在的业主是谁？"
        }
        RowCode::IdLostDigits => "证件号码少了几位，请填全",
        RowCode::IdCheckDigit => "证件号码有一位不对，请核对",
        RowCode::IdMissing => "缺证件号码",
        RowCode::AreaMissing => "缺专有面积",
        RowCode::AreaNotPositive => "面积不对，请填正确的",
        RowCode::AreaImplausible => "面积太大或太小，请核对",
        RowCode::UnitTwice => "同一套房有几行：都是共有人，还是有一行要删除？",
        RowCode::UnitMissing => "房号不清楚",
        RowCode::OwnerPlaceholder => "没有写业主的姓名",
        RowCode::OwnerMissing => "缺业主姓名",
        RowCode::OwnerDeceased => "业主已去世，现在的权利人是谁？",
        RowCode::MinorWithoutGuardian => "业主未满18岁，监护人是谁？",
        RowCode::TwoOwnersUnclear => "姓名和证件号码对不上，请写全每一位，用顿号分开",
        RowCode::ColumnUnknown => "看不懂这一格",
    }
}

/// The code of a row in the workbook: `R1-17-3fa91c`. Begins with a letter, so that no spreadsheet
/// takes it for a date.
fn format_row_code(at: RowPosition, file: &str) -> String {
    let digest_prefix = file.get(..DIGEST_PREFIX_CHARS).unwrap_or(file);
    format!("R{}-{}-{digest_prefix}", at.table.saturating_add(1), at.line)
}

/// Parses a row code into the row's position and the digest prefix.
fn parse_row_code(code: &str) -> Option<(RowPosition, String)> {
    let code = tight(code).to_lowercase();
    let mut parts = code.strip_prefix('r')?.split('-');
    let table = parts.next()?.parse::<usize>().ok()?;
    let line = parts.next()?.parse().ok()?;
    let mark = parts.next()?;
    (parts.next().is_none())
        .then_some((RowPosition { table: table.checked_sub(1)?, line }, mark.to_owned()))
}

/// Builds a question workbook for the `wanted` rows that need review. `file` is the imported file's
/// hex digest.
pub fn questions(
    preview: &Preview,
    file: &str,
    wanted: &BTreeSet<RowPosition>,
) -> Result<Vec<u8>, XlsxError> {
    let mut reasons: BTreeMap<RowPosition, Vec<&Waiting>> = BTreeMap::new();
    for wait in preview.waiting.iter().filter(|wait| wanted.contains(&wait.at)) {
        reasons.entry(wait.at).or_default().push(wait);
    }

    // Skip unrecognised columns, which the importing user must resolve.
    let rows = preview.rows.iter().filter_map(|row| Some((row, reasons.get(&row.at)?)));
    let rows: Vec<(&Row, &Vec<&Waiting>)> = rows.collect();
    let all: BTreeSet<Field> = rows.iter().flat_map(|(_, reasons)| fields(reasons)).collect();

    let mut workbook = Workbook::new();
    // A fixed creation time keeps the output deterministic.
    workbook.set_properties(
        &DocProperties::new().set_creation_datetime(&ExcelDateTime::from_ymd(2026, 1, 1)?),
    );
    write(workbook.add_worksheet(), &rows, &all.into_iter().collect::<Vec<_>>(), file)?;
    workbook.save_to_buffer()
}

fn fields<'w>(reasons: &'w [&Waiting]) -> impl Iterator<Item = Field> + 'w {
    reasons.iter().flat_map(|wait| asked(wait.code, wait.column)).copied()
}

fn write(
    sheet: &mut Worksheet,
    rows: &[(&Row, &Vec<&Waiting>)],
    all: &[Field],
    file: &str,
) -> Result<(), XlsxError> {
    // Force text format, so that a name never becomes a formula, even when its cell is edited.
    let text = Format::new().set_num_format("@").set_quote_prefix();
    let heading = text.clone().set_bold().set_text_wrap();
    let soft = text.clone().set_font_color(Color::Gray);
    let empty = Format::new()
        .set_num_format("@")
        .set_background_color(Color::RGB(0x00FF_F2B3))
        .set_border(FormatBorder::Thin);

    sheet.set_name("请补填")?;
    let instructions = "请填黄色的格子，填好后把这份文件发回来。“编号”请不要改。";
    sheet.write_string_with_format(0, 0, instructions, &text.clone().set_bold())?;

    let known = [
        (CODE, 16),
        ("楼栋", 8),
        ("单元", 8),
        ("房号", 10),
        ("权利人姓名", 16),
        ("请核对什么", 40),
        ("名册上现在写的", 24),
    ];
    let titles = known.map(|(title, width)| (title.to_owned(), width)).into_iter();
    let titles = titles
        .chain(all.iter().map(|field| (format!("{FILL_IN_PREFIX}{}", field.title()), 24)))
        .chain([(VERDICT.to_owned(), 18)]);
    for (column, (title, width)) in (0_u16..).zip(titles) {
        sheet.write_string_with_format(1, column, title, &heading)?;
        sheet.set_column_width(column, width)?;
    }

    let verdict = u16::try_from(known.len().saturating_add(all.len())).unwrap_or(u16::MAX);
    for (line, (row, reasons)) in (2_u32..).zip(rows) {
        let questions: Vec<&str> = reasons.iter().copied().map(question).collect();
        let found = reasons.iter().filter(|wait| {
            !matches!(wait.code, RowCode::UnitTwice | RowCode::OwnerDeceased) && !wait.is_outdated()
        });
        let found: BTreeSet<String> =
            found.map(|wait| discreet(wait.column, &wait.found)).collect();
        let found =
            found.into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>().join("；");
        let names = row.names.join("、");
        let unit = &row.unit;
        let cells = [
            &format_row_code(row.at, file),
            &unit.building,
            &unit.stair,
            &unit.room,
            &names,
            &questions.join("；"),
            &found,
        ];

        for (column, cell) in (0_u16..).zip(cells) {
            let style = if column == 0 { &soft } else { &text };
            sheet.write_string_with_format(line, column, cell, style)?;
        }

        let wanted: BTreeSet<Field> = fields(reasons).collect();
        for (column, field) in (u16::try_from(known.len()).unwrap_or(u16::MAX)..).zip(all) {
            if wanted.contains(field) {
                sheet.write_blank(line, column, &empty)?;
            }
        }
        sheet.write_blank(line, verdict, &empty)?;
    }

    let last = u32::try_from(rows.len()).unwrap_or(u32::MAX).saturating_add(1).max(2);
    let validation =
        DataValidation::new().allow_list_strings(&[CONFIRM_VERDICT, REMOVE_VERDICT])?;
    sheet.add_data_validation(2, verdict, last, verdict, &validation)?;
    sheet.set_freeze_panes(2, 1)?;
    Ok(())
}

/// Reads the answers from a [`questions`] workbook, or from a text export of one.
pub fn answers(book: &Book, file: &str) -> Result<Vec<RowAnswer>, AnswersFault> {
    let mut all = Vec::new();
    let mut asked = false;
    let mut others = false;
    for sheet in &book.sheets {
        let headed = sheet.lines.iter().take(HEADING_SEARCH_LINES).enumerate();
        let Some((head, headings)) = headed
            .map(|(index, line)| (index, Headings::of(line)))
            .find(|(_, own)| own.code.is_some())
        else {
            continue;
        };

        for line in sheet.lines.iter().skip(head.saturating_add(1)) {
            let code = headings
                .code
                .and_then(|column| line.cell(column))
                .and_then(|cell| parse_row_code(&cell.text));
            let Some((at, mark)) = code else { continue };
            asked = true;
            if file.get(..DIGEST_PREFIX_CHARS) == Some(mark.as_str()) {
                all.extend(headings.answer(at, line));
            } else {
                others = true;
            }
        }
    }

    match (all.is_empty(), others, asked) {
        (false, ..) => Ok(all),
        (true, true, _) => Err(AnswersFault::OtherFile),
        (true, false, true) => Err(AnswersFault::Empty),
        (true, false, false) => Err(AnswersFault::NoQuestions),
    }
}

/// The columns of a workbook that came back.
struct Headings {
    code: Option<usize>,
    verdict: Option<usize>,
    texts: Vec<(usize, Field)>,
}

impl Headings {
    fn of(line: &Line) -> Self {
        let titles: Vec<String> = line.cells.iter().map(|cell| tight(&cell.text)).collect();
        let at = |title: &str| titles.iter().position(|own| *own == tight(title));
        let field =
            |title: &String| Field::named(title.strip_prefix(tight(FILL_IN_PREFIX).as_str())?);
        let texts = titles
            .iter()
            .enumerate()
            .filter_map(|(column, title)| Some((column, field(title)?)))
            .collect();
        Self { code: at(CODE), verdict: at(VERDICT), texts }
    }

    fn answer(&self, at: RowPosition, line: &Line) -> Option<RowAnswer> {
        // Ignore cells that were converted to dates, since the original room or share is lost.
        let text = |column: usize| {
            line.cell(column).filter(|cell| cell.kind != Kind::Date).map(|cell| plain(&cell.text))
        };
        let texts = self.texts.iter().filter_map(|(column, field)| Some((*field, text(*column)?)));
        let texts: Vec<(Field, String)> = texts.filter(|(_, text)| !text.is_empty()).collect();
        let verdict = self.verdict.and_then(text).and_then(|verdict| match tight(&verdict) {
            verdict if verdict == tight(CONFIRM_VERDICT) => Some(true),
            verdict if verdict == tight(REMOVE_VERDICT) => Some(false),
            _ => None,
        });
        (!texts.is_empty() || verdict.is_some()).then_some(RowAnswer { at, texts, verdict })
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use yepiao_election::roll::Counting;

    use super::*;
    use crate::roll_import::sheet::Cell;
    use crate::roll_import::{Mapping, preview, read};

    const FILE: &str = "0123456789abcdef";

    fn of(rows: &str) -> Preview {
        let text = format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码\n{rows}");
        let counting = Counting { parking_as_area: false };
        let today = jiff::civil::date(2026, 6, 1);
        preview(
            &read(text.as_bytes()).unwrap(),
            &Mapping::default(),
            &[],
            counting,
            today,
            &Default::default(),
        )
        .unwrap()
    }

    fn asked(preview: &Preview) -> Vec<u8> {
        questions(preview, FILE, &preview.waiting.iter().map(|wait| wait.at).collect()).unwrap()
    }

    #[test]
    fn reads_answers_back_from_a_completed_workbook() {
        let preview = of(
            "1,1,101,50,张三,\n1,1,102,,李四,990104196705178472\n1,1,103,50,王五,99010419781216883X\n",
        );
        let mut book = read(&asked(&preview)).unwrap();
        assert_eq!(answers(&book, FILE).err(), Some(AnswersFault::Empty));

        let lines = &mut book.sheets[0].lines;
        let titles: Vec<String> = lines[1].cells.iter().map(|cell| cell.text.clone()).collect();
        assert_eq!(
            titles[4..],
            [
                "权利人姓名",
                "请核对什么",
                "名册上现在写的",
                "请填：专有面积",
                "请填：证件号码",
                "或者选一个答复"
            ]
        );
        assert_eq!((lines.len(), lines[2].cells[4].text.as_str()), (4, "张三"));

        for line in &mut lines[2..] {
            line.cells.resize(10, Cell::default());
        }
        lines[2].cells[8] = Cell::text(" 990104194702218134 ");
        lines[3].cells[9] = Cell::text(REMOVE_VERDICT);
        lines.swap(2, 3);

        let answered = answers(&book, FILE).unwrap_or_default();
        let at = |line| RowPosition { table: 0, line };
        assert!(answered[0] == RowAnswer { at: at(3), texts: Vec::new(), verdict: Some(false) });
        let number = (Field::IdNumber, "990104194702218134".to_owned());
        assert!(answered[1] == RowAnswer { at: at(2), texts: vec![number], verdict: None });

        assert_eq!(answers(&book, "ffffffff").err(), Some(AnswersFault::OtherFile));
        assert_eq!(
            answers(&read("房号,姓名\n1,2\n".as_bytes()).unwrap(), FILE).err(),
            Some(AnswersFault::NoQuestions)
        );
    }

    #[test]
    fn names_are_never_exported_as_formulas() {
        let preview = of("1,1,101,50,=1+1,\n1,1,102,50,@SUM(A1),\n1,1,+103,50,-2,\n");
        let bytes = asked(&preview);
        let mut parts = zip::ZipArchive::new(std::io::Cursor::new(&bytes)).unwrap();
        let mut text = String::new();
        parts.by_name("xl/worksheets/sheet1.xml").unwrap().read_to_string(&mut text).unwrap();
        assert!(!text.contains("<f>") && !text.contains("<f "));

        text.clear();
        parts.by_name("xl/styles.xml").unwrap().read_to_string(&mut text).unwrap();
        assert!(text.contains("quotePrefix=\"1\""));

        let lines = read(&bytes).unwrap().sheets.remove(0).lines;
        let cells: Vec<String> = lines
            .iter()
            .flat_map(|line| line.cells.iter().map(|cell| cell.text.to_string()))
            .collect();
        assert!(cells.iter().any(|cell| cell == "=**"), "{cells:?}");
    }
}
