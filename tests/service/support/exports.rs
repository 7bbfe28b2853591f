//! Downloads and reads workbooks and ZIP files.

use std::collections::BTreeMap;
use std::io::{Cursor, Read as _};

use calamine::{Data, Reader as _, Xlsx};

use crate::support::server::{Answer, Person};

pub(crate) const WORKBOOK: &str =
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Reads the rows of an exported workbook as strings.
pub(crate) fn rows(answer: &Answer) -> Vec<Vec<String>> {
    assert_eq!(
        (answer.status, answer.header("content-type")),
        (200, Some(WORKBOOK)),
        "{}",
        answer.text
    );
    let mut book: Xlsx<_> =
        calamine::open_workbook_from_rs(Cursor::new(answer.bytes.clone())).unwrap();
    let sheet = book.worksheet_range_at(0).unwrap().unwrap();
    let text = |cell: &Data| match cell {
        Data::DateTime(time) => time.to_string(),
        cell => cell.to_string(),
    };
    sheet.rows().map(|row| row.iter().map(text).collect()).collect()
}

pub(crate) fn saves(person: &Person<'_>, path: &str) -> Answer {
    person.request("GET", path).header("Accept", WORKBOOK).send()
}

pub(crate) fn unzip(bytes: Vec<u8>) -> BTreeMap<String, Vec<u8>> {
    let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    let read = |at| {
        let mut file = zip.by_index(at).ok()?;
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).unwrap();
        Some((String::from_utf8(file.name_raw().to_vec()).unwrap(), bytes))
    };
    (0..).map_while(read).collect()
}
