//! Writes the table of responses for submission, as a CSV file whose digest is published. Verifiers
//! compare it with the responses, so its format must not change.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::count::{Answer, Way};
use super::marks::LineMark;
use super::question::Question;
use crate::package::Part;
use crate::roll::UnitAddress;
use crate::weight::SquareMetres;

pub(super) const SALT_LABEL: &str = "随机数（使别人不能从校验码猜出内容）";

/// A voter with a counted response.
#[derive(Clone, Serialize, Deserialize)]
pub struct TableRow {
    pub units: Vec<UnitAddress>,
    /// The names of all right holders.
    pub name: String,
    pub area: u64,
    pub answers: Vec<Answer>,
    /// When the owner signed.
    pub at: i64,
    pub way: Way,
    #[serde(default)]
    pub marks: Vec<LineMark>,
}

impl TableRow {
    /// Describes the submission method and any marks, such as `手机` or `手机（号码改过）`.
    pub fn describe_way(&self) -> String {
        let marks: Vec<&str> = self.marks.iter().copied().map(LineMark::name).collect();
        if marks.is_empty() {
            self.way.name().to_owned()
        } else {
            format!("{}（{}）", self.way.name(), marks.join("；"))
        }
    }
}

/// Formats an address, such as `3栋1单元101`.
pub fn label_unit(unit: &UnitAddress) -> String {
    let part = Part { building: unit.building.clone(), stair: Some(unit.stair.clone()) };
    format!("{}{}", part.label(), unit.room)
}

/// Writes the table as CSV for Excel. Each row comes with its local date. Without `salt`,
/// neighbours in a small stairwell could brute-force the answers from the published digest.
pub fn write_csv(
    title: &str,
    questions: &[Question],
    rows: &[(&TableRow, Date)],
    salt: &str,
) -> String {
    let labels: Vec<String> = questions.iter().map(Question::label).collect();
    let mut text = format!("\u{feff}{}{}", write_line(&[title]), write_headings(&labels));
    for (row, date) in rows {
        text.push_str(&write_row(row, &name_choices(questions, row), *date));
    }

    text.push_str(&write_line(&[SALT_LABEL, salt]));
    text
}

pub(super) fn write_headings(question_labels: &[String]) -> String {
    let mut cells = vec!["房号", "姓名", "面积（平方米）"];
    cells.extend(question_labels.iter().map(String::as_str));
    cells.extend(["日期", "方式"]);
    write_line(&cells)
}

pub(super) fn name_choices(questions: &[Question], row: &TableRow) -> Vec<String> {
    let answers = questions.iter().zip(&row.answers);
    answers.map(|(question, answer)| question.name_choices(answer).unwrap_or_default()).collect()
}

pub(super) fn write_row(row: &TableRow, choices: &[String], date: Date) -> String {
    let units: Vec<String> = row.units.iter().map(label_unit).collect();
    let units = units.join("、");
    let area = SquareMetres(row.area).to_string();
    let date = date.to_string();
    let way = row.describe_way();

    let mut cells = vec![units.as_str(), row.name.as_str(), area.as_str()];
    cells.extend(choices.iter().map(String::as_str));
    cells.extend([date.as_str(), way.as_str()]);
    write_line(&cells)
}

pub(super) fn write_line(cells: &[&str]) -> String {
    let quote = |cell: &&str| {
        // A spreadsheet would run such a cell as a formula.
        let guard = if cell.starts_with(['=', '+', '-', '@']) { "'" } else { "" };
        format!("\"{guard}{}\"", cell.replace('"', "\"\""))
    };
    format!("{}\r\n", cells.iter().map(quote).collect::<Vec<_>>().join(","))
}
