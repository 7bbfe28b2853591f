//! Checks each file in `tests/data/rolls` against its row in `cases.tsv`.

use calamine::Reader as _;
use yepiao::assembly::roll_import::Field;
use yepiao::election::roll::UnitUse;

use super::world::*;

fn cases() -> Vec<Vec<&'static str>> {
    include_str!("../data/rolls/cases.tsv")
        .lines()
        .skip(1)
        .map(|line| line.split('\t').collect())
        .collect()
}

fn check(case: &[&str], bytes: &[u8]) {
    assert!(check_rows(case, bytes) <= 1, "{} asks several questions", case[0]);
}

/// Returns the number of questions.
fn check_rows(case: &[&str], bytes: &[u8]) -> usize {
    let name = case[0];
    let preview = preview_file(bytes).unwrap_or_else(|refusal| panic!("{name}: {refusal}"));

    let count = |purpose| {
        roll(&preview).units().iter().filter(|unit| unit.purpose == purpose).count() as u64
    };
    let uses = [UnitUse::Residential, UnitUse::Shop, UnitUse::Parking, UnitUse::Storage].map(count);
    let found: Vec<String> = uses
        .into_iter()
        .chain(<[u64; 2]>::from(total(&preview)))
        .map(|number| number.to_string())
        .collect();
    assert_eq!(found, case[2..8], "{name}");

    let waits = waiting(&preview)
        .into_iter()
        .map(|(line, code)| format!("{line} {}", serde_json::json!(code).as_str().unwrap()));
    let mut waits: Vec<String> = waits.collect();
    let mut expected: Vec<&str> = case[8].split_terminator("; ").collect();
    waits.sort();
    expected.sort_unstable();
    assert_eq!(waits, expected, "{name}");

    for (letter, allowed) in case[9].split("; ").filter_map(|column| column.split_once(": ")) {
        let column =
            preview.layouts[0].columns.iter().find(|column| column.letter == letter).unwrap();
        assert!(
            allowed.split('/').any(|key| key == column.field.map_or("none", Field::key)),
            "{name}: {column:?}"
        );
    }

    preview.causes().len()
}

#[test]
fn each_sample_file_gives_its_expected_result() {
    assert_eq!(cases().len(), 67);
    for case in cases() {
        check(&case, &data_file(&format!("rolls/{}", case[0])));
    }
}

#[test]
fn unmerging_cells_reordering_sheets_and_saving_as_csv_give_the_same_result() {
    // The formulas' results are not in the file, so they cannot be copied.
    for case in cases()
        .into_iter()
        .filter(|case| case[0].ends_with(".xlsx") && !case[0].starts_with("formulas"))
    {
        let mut book =
            calamine::Xlsx::new(std::io::Cursor::new(data_file(&format!("rolls/{}", case[0]))))
                .unwrap();
        let texts = |range: calamine::Range<calamine::Data>| {
            range.rows().map(|row| row.iter().map(ToString::to_string).collect()).collect()
        };
        let sheets: Vec<(String, Vec<Vec<String>>)> =
            book.worksheets().into_iter().rev().map(|(name, range)| (name, texts(range))).collect();

        check(&case, &workbook(&sheets));
        if let [(_, lines)] = sheets.as_slice() {
            check(&case, &encoding_rs::GB18030.encode(&csv(&lines[0].join(","), &lines[1..])).0);
        }
    }
}

#[test]
fn recognises_alternative_wordings_of_titles_headings_and_notes() {
    let files: Vec<&str> =
        include_str!("../data/rolls/wordings.txt").split("\n== ").skip(1).collect();
    assert!(files.len() > 100);
    for file in files {
        let mut parts = file.split("\n-- ");
        let case: Vec<&str> = parts.next().unwrap().split('|').collect();
        let sheets = parts.map(|sheet| {
            let (name, lines) = sheet.split_once('\n').unwrap();
            (
                name.to_owned(),
                lines.lines().map(|line| line.split('|').map(str::to_owned).collect()).collect(),
            )
        });
        check_rows(&case, &workbook(&sheets.collect::<Vec<_>>()));
    }
}
