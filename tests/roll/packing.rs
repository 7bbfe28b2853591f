//! Tests legacy workbooks and damaged containers.

use std::io::{Cursor, Read as _};
use std::process::Command;

use yepiao::assembly::roll_import::{Book, Bound, ImportRefusal, RowCode, read};

use super::world::*;

#[test]
fn xls_and_xlsx_give_the_same_cells() {
    let [old, new] =
        ["xls", "xlsx"].map(|end| read(&data_file(&format!("huguang/roll-dirty.{end}"))).unwrap());
    assert!(old == new);

    let small = preview_file(&data_file("rolls/small.xls")).unwrap();
    assert_eq!((units(&small), total(&small)), (vec!["3-101".into(), "3-102".into()], (2, 15_969)));
    assert_eq!(
        (waiting(&small), notes(&small)[0]),
        (vec![(4, RowCode::UnitMissing)], "sheet_hidden")
    );
}

#[test]
fn a_damaged_xls_file_never_panics() {
    let whole = data_file("rolls/small.xls");
    let is_refused = |at: &usize| {
        let mut bytes = whole.clone();
        bytes[*at] ^= 0xff;
        read(&bytes).is_err()
    };
    assert!((0..whole.len()).filter(is_refused).count() > 100);
    assert_eq!(read(&whole[..1500]).err(), Some(ImportRefusal::OldWorkbook));
}

/// Builds a small workbook and replaces `from` with `to` in its XML parts.
fn replace(from: &str, to: &str) -> Vec<u8> {
    let whole = sketch("房号,面积,业主,身份证; 101,80,@张");
    let mut archive = zip::ZipArchive::new(Cursor::new(&whole)).unwrap();
    let count = archive.len();
    let part = |index| {
        let mut part = archive.by_index(index).unwrap();
        let mut text = String::new();
        part.read_to_string(&mut text).unwrap();
        (part.name().unwrap().into_owned(), text.replace(from, to).into_bytes())
    };
    let parts: Vec<_> = (0..count).map(part).collect();
    zip(&parts.iter().map(|(name, bytes)| (name.as_str(), bytes.clone())).collect::<Vec<_>>())
}

/// Returns the error from reading the modified workbook.
fn error_after_replacing(from: &str, to: &str) -> Option<ImportRefusal> {
    read(&replace(from, to)).err()
}

/// Runs `yepiao roll check` with 1 GiB of memory and two minutes of CPU time, and returns its exit
/// code and stderr.
fn check_under_caps(workbook: &[u8]) -> (Option<i32>, String) {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, workbook).unwrap();

    // macOS cannot limit the address space.
    let memory_limit = if cfg!(target_os = "linux") { "ulimit -v 1048576 &&" } else { "" };
    let script = format!("{memory_limit} ulimit -t 120 && exec \"$@\"");
    let output = Command::new("sh")
        .args(["-c", &script, "sh", env!("CARGO_BIN_EXE_yepiao"), "--lang", "zh", "roll", "check"])
        .arg(file.path())
        .output()
        .unwrap();
    (output.status.code(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn rejects_small_files_that_would_exhaust_memory() {
    let before = |end: &'static str, more: String| (end, more + end);
    let long_format = format!("<numFmt numFmtId=\"200\" formatCode=\"{}\"/>", "0".repeat(1 << 20));
    for (from, to) in [
        before("</sst>", "<si/>".repeat(6_000_000)),
        before("</sst>", format!("<si><t><![CDATA[{}]]></t></si>", "<".repeat(9 << 20))),
        before("</sst>", "<r>".repeat(300)),
        before("</cellXfs>", "<xf/>".repeat(600_000)),
        before("</cellXfs>", long_format + &"<xf numFmtId=\"200\"/>".repeat(300)),
        before(
            "</sheetData>",
            (3..90_000)
                .map(|row| format!("<c r=\"DX{row}\"><v>1</v></c>"))
                .collect::<Vec<_>>()
                .concat(),
        ),
    ] {
        let workbook = replace(from, &to);
        assert_eq!(
            read(&workbook).err(),
            Some(ImportRefusal::TooLarge(Bound::Unpacked)),
            "{}",
            &to[..20]
        );

        let (code, stderr) = check_under_caps(&workbook);
        assert!(code == Some(2) && stderr.contains("256 MiB"), "{}: {code:?} {stderr}", &to[..20]);
    }

    // Files that have been edited for years can reach Excel's limit of 64,000 styles.
    assert_eq!(
        error_after_replacing(
            "</cellXfs>",
            &("<xf numFmtId=\"0\" fontId=\"0\"/>".repeat(64_000) + "</cellXfs>")
        ),
        None
    );
    assert_eq!(
        error_after_replacing("</sheets>", "<sheet name=\"again\" r:id=\"rId1\"/></sheets>"),
        Some(ImportRefusal::Damaged)
    );
}

#[test]
fn overflowing_references_are_reported_as_damage() {
    assert_eq!(error_after_replacing("A1:D2", "A1:XFD1048576"), None);
    for (from, to) in [
        ("r=\"A2\"", "r = 'abcdefgh2'"),
        ("r=\"2\"", "r=\"99999999999\""),
        ("A1:D2", "D2:A1"),
        ("uniqueCount=\"", "uniqueCount=\"9999999999999"),
    ] {
        assert_eq!(error_after_replacing(from, to), Some(ImportRefusal::Damaged), "{to}");
    }
}

#[test]
fn a_file_of_one_character_is_read_in_each_encoding() {
    for bytes in ["王".as_bytes(), b"\xcd\xf5", b"\xff\xfe\x8b\x73", b"\xfe\xff\x73\x8b"] {
        assert_eq!(read_lines(bytes), ["王"], "{bytes:x?}");
    }
}

#[test]
fn a_stray_byte_harms_only_its_cell() {
    let text =
        format!("房号,面积,业主,身份证,备注\n101,80,张三,{ZHANG},有~\n102,70,李四~,{LI},\n\u{1a}");
    for bytes in [text.as_bytes(), &encoding_rs::GB18030.encode(&text).0] {
        let preview = preview_file(
            &bytes.iter().map(|byte| if *byte == b'~' { 0xe4 } else { *byte }).collect::<Vec<_>>(),
        )
        .unwrap();
        assert_eq!(
            (waiting(&preview), total(&preview)),
            (vec![(3, RowCode::OwnerPlaceholder)], (1, 8000))
        );
        assert!(notes(&preview).contains(&"characters_broken"));
    }
    assert_eq!(total(&preview_file(text.replace('~', "\0").as_bytes()).unwrap()), (2, 15_000));
}

#[test]
fn reports_formulas_that_cannot_be_computed() {
    let preview =
        preview_file(&sketch("房号,面积,业主,身份证; 101,=VLOOKUP(A2¸F:G¸2),@张; 102,=B3+1,@李"))
            .unwrap();
    assert_eq!(
        (waiting(&preview), notes(&preview)[0]),
        (vec![(2, RowCode::AreaMissing), (3, RowCode::AreaMissing)], "formulas_unread")
    );
}

#[test]
fn reads_cells_stored_by_the_first_release() {
    let stored = Book::of_bytes(r#"[["",[[1,["房号","面积"]]]]]"#.as_bytes()).unwrap();
    assert_eq!(stored, read("房号,面积".as_bytes()).unwrap());
}
