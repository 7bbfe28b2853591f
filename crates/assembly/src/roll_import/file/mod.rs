//! Reads the cells of a file. Its content decides the format, not its name.

mod biff;
mod compound;
mod css;
mod delimited;
mod document;
mod docx;
mod formula;
mod grid;
mod html;
mod parts;
mod references;
mod runs;
mod styled;
mod survey;
mod table;
mod xls;
mod xlsx;
mod xml;

use self::grid::Budget;
use self::parts::Package;
use super::sheet::{Book, Bound, ImportRefusal, MAX_FILE};

/// Prefixes that identify HTML. Exporters often write only a fragment of a page.
const HTML_STARTS: [&str; 10] =
    ["<html", "<!doctype", "<!--", "<?xml", "<head", "<meta", "<style", "<body", "<div", "<table"];

/// Reads a workbook (`.xlsx`, `.xls`, `.et`), a delimited text (`.csv`, or what Excel saves as
/// "Unicode text"), or the tables of a web page or `.docx` file. Never panics; memory is bounded.
pub fn read(bytes: &[u8]) -> Result<Book, ImportRefusal> {
    if bytes.is_empty() {
        return Err(ImportRefusal::Empty);
    }
    if bytes.len() > MAX_FILE {
        return Err(ImportRefusal::TooLarge(Bound::File));
    }

    // `is_msi` matches every compound file, such as `.xls`, `.et` or an encrypted `.xlsx`.
    if infer::archive::is_msi(bytes) {
        // Names of streams are in UTF-16.
        let name: Vec<u8> = "EncryptedPackage".encode_utf16().flat_map(u16::to_le_bytes).collect();
        return if contains(bytes, &name) {
            Err(ImportRefusal::Password)
        } else {
            xls::read(bytes)
        };
    }

    if infer::archive::is_zip(bytes) {
        let mut budget = Budget::default();
        let (package, unread) = parts::select(bytes, &mut budget)?;
        return match package {
            Package::Workbook(parts) => xlsx::read(&parts, budget, unread),
            Package::Document(parts) => docx::read(&parts, budget, unread),
        };
    }

    // Pre-1997 workbooks without a container start with a BOF record.
    if [[9, 8], [9, 4], [9, 2], [9, 0]].iter().any(|start| bytes.starts_with(start)) {
        return Err(ImportRefusal::OldWorkbook);
    }
    // A PDF can be valid text.
    if infer::archive::is_pdf(bytes) {
        return Err(ImportRefusal::Unknown);
    }

    let visible = bytes.iter().take(512).filter(|byte| byte.is_ascii_graphic());
    let start: Vec<u8> = visible.map(u8::to_ascii_lowercase).collect();
    // A web archive (`.mht`).
    if start.starts_with(b"mime-version:") {
        return Err(ImportRefusal::OtherWorkbook);
    }
    if HTML_STARTS.iter().any(|mark| start.starts_with(mark.as_bytes())) || has_html_table(bytes) {
        return html::read(bytes);
    }
    delimited::read(bytes)
}

/// Whether a text has an HTML table after a title or any other tags. A delimited file that quotes
/// HTML in a cell does not count.
fn has_html_table(bytes: &[u8]) -> bool {
    if !bytes.contains(&b'<') {
        return false;
    }

    let text = delimited::decode(bytes).unwrap_or_default().to_ascii_lowercase();
    let title = text.split('<').next().unwrap_or_default().trim();
    title.matches(delimited::DELIMITERS).count() < 2 && text.contains("<table")
}

fn contains(bytes: &[u8], wanted: &[u8]) -> bool {
    bytes.windows(wanted.len()).any(|window| window == wanted)
}
