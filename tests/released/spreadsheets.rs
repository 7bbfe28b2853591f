//! Checks that exported spreadsheets keep their worksheet names and column headings, which people's
//! scripts and formulas refer to. New columns may be added at the end.

use std::io::{Cursor, Read as _};

use calamine::Reader as _;

use crate::service::Person;
use crate::stored::Stored;
use crate::upgrade::opened;

pub(crate) const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Version 0.8.0 replaces these two lists with the list of homes. No guide documented them.
const REPLACED: [&str; 2] = ["/slips/deliveries/list", "/voter-requests"];

/// A line of `headings.tsv`.
#[derive(Debug)]
pub(crate) struct Table<'a> {
    login: &'a str,
    pub(crate) path: &'a str,
    language: &'a str,
    file_in_bundle: Option<&'a str>,
    /// `None` for a CSV file.
    worksheet: Option<&'a str>,
    /// The row of the headings, starting at 1. `None` if the table follows another one.
    row: Option<usize>,
    headings: Vec<String>,
}

impl<'a> Table<'a> {
    pub(crate) fn parse(line: &'a str) -> Self {
        let mut fields = line.split('\t');
        let mut next = || fields.next().filter(|field| !field.is_empty());
        Self {
            login: next().unwrap(),
            path: next().unwrap(),
            language: next().unwrap(),
            file_in_bundle: next(),
            worksheet: next(),
            row: next().map(|row| row.parse().unwrap()),
            headings: fields.map(str::to_owned).collect(),
        }
    }

    fn download(&self, person: &Person<'_>) -> Vec<u8> {
        let headers = [("Accept", XLSX), ("Accept-Language", self.language)];
        let response = person.send("GET", self.path, &headers, b"").into_bytes();
        let Some(name) = self.file_in_bundle else { return response };

        let mut bundle = zip::ZipArchive::new(Cursor::new(response)).unwrap();
        let mut file = Vec::new();
        bundle.by_name(name).expect(name).read_to_end(&mut file).unwrap();
        file
    }

    fn read_rows(&self, file: &[u8]) -> Vec<Vec<String>> {
        let Some(name) = self.worksheet else {
            // None of the recorded headings contains a comma or a quotation mark.
            let text = std::str::from_utf8(file).unwrap().replace('"', "");
            return text.lines().map(|line| line.split(',').map(str::to_owned).collect()).collect();
        };

        let mut workbook = calamine::Xlsx::new(Cursor::new(file)).unwrap();
        assert_eq!(workbook.sheet_names()[0], name, "{}", self.path);

        let cells = workbook.worksheet_range(name).unwrap();
        assert_eq!(cells.start(), Some((0, 0)), "{}", self.path);
        cells.rows().map(|row| row.iter().map(ToString::to_string).collect()).collect()
    }
}

pub(crate) fn spreadsheets_keep_their_headings(stored: &Stored) {
    let service = opened(stored);
    let recorded = stored.release.output("headings.tsv");
    let tables: Vec<Table<'_>> = recorded.lines().skip(1).map(Table::parse).collect();
    assert!(!tables.is_empty());

    let mut changes = Vec::new();
    for group in tables.chunk_by(|first, second| first.login == second.login) {
        let person = Person::new(&service, group[0].login);
        for table in group {
            if let Some(poll) = REPLACED.iter().find_map(|list| table.path.strip_suffix(list)) {
                assert!(person.try_get(table.path).status_code >= 400, "{} is back", table.path);
                person.send("GET", &format!("{poll}/homes"), &[("Accept", XLSX)], b"");
                continue;
            }

            let rows = table.read_rows(&table.download(&person));
            let candidates = table.row.map_or(rows.as_slice(), |row| &rows[row - 1..row]);
            if !candidates.iter().any(|row| row.starts_with(&table.headings)) {
                changes.push(format!("expected {table:?}, found {candidates:?}"));
            }
        }
    }

    assert!(changes.is_empty(), "{}", changes.join("\n"));
}
