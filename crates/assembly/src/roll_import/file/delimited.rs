//! Delimited text: `.csv`, or what Excel saves as "Unicode text" (tabs, UTF-16).

use crate::encoding;
use crate::roll_import::sheet::{
    BROKEN, Book, Bound, Cell, ImportRefusal, Line, MAX_CELLS, MAX_COLUMNS, MAX_LINES, Sheet,
    Unread,
};

/// The possible delimiters. The most frequent one is used, and the first wins a tie.
pub(super) const DELIMITERS: [char; 4] = [',', '\t', ';', '|'];

pub(super) fn read(bytes: &[u8]) -> Result<Book, ImportRefusal> {
    // Normalise line endings so that lines can be counted.
    let text =
        decode(bytes).ok_or(ImportRefusal::Unknown)?.replace("\r\n", "\n").replace('\r', "\n");
    let (rest, delimiter, mut number) = detect_delimiter(&text);
    let delimiter = u8::try_from(delimiter).unwrap_or(b',');
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(rest.as_bytes());

    let mut lines = Vec::new();
    let mut count = 0_usize;
    let mut record = csv::StringRecord::new();
    loop {
        // Match spreadsheet row numbers, which count the empty lines that the reader skips and
        // treat a multi-line cell as one row.
        let at = usize::try_from(reader.position().byte()).unwrap_or(usize::MAX);
        let empty =
            rest.get(at..).unwrap_or_default().bytes().take_while(|byte| *byte == b'\n').count();
        if !reader.read_record(&mut record).map_err(|_| ImportRefusal::Unknown)? {
            break;
        }
        number = number.saturating_add(u32::try_from(empty).unwrap_or(u32::MAX)).saturating_add(1);

        let cells: Vec<Cell> = record
            .iter()
            .take(MAX_COLUMNS)
            .map(|cell| Cell::text(strip_text_marker(cell)))
            .collect();
        if cells.iter().all(Cell::is_empty) {
            continue;
        }

        count = count.saturating_add(cells.len());
        if count > MAX_CELLS {
            return Err(ImportRefusal::TooLarge(Bound::Cells));
        }
        if lines.len() >= MAX_LINES {
            return Err(ImportRefusal::TooLarge(Bound::Lines));
        }
        lines.push(Line { number, cells });
    }

    Ok(Book { sheets: vec![Sheet::new(String::new(), lines, Unread::default())] })
}

/// Returns `None` if the file is not text.
///
/// Old exporters truncate text mid-character. Such bytes become [`BROKEN`], and the row needs
/// review if they affect its data.
pub(super) fn decode(bytes: &[u8]) -> Option<String> {
    let (text, _) = encoding::decode(bytes);

    // Strip padding and the DOS end-of-file marker.
    let text = text.trim_end_matches(['\0', '\u{1a}']);
    let faults = text.matches(BROKEN).count().saturating_add(text.matches('\0').count());
    let rows = || text.split(['\n', '\r']).filter(|line| line.contains(DELIMITERS)).count();
    // A file with more decoding errors than rows is probably binary.
    (faults == 0 || faults <= rows()).then(|| text.replace('\0', ""))
}

/// Returns the text after any `sep=;` line, the delimiter, and the number of lines skipped.
fn detect_delimiter(text: &str) -> (&str, char, u32) {
    let named = text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n'));
    if let Some((delimiter, rest)) = named
        && let Some(delimiter) = delimiter.chars().next().filter(char::is_ascii)
    {
        return (rest, delimiter, 1);
    }

    let lines: Vec<&str> = text.lines().take(20).collect();
    let start = lines.concat();
    let delimiter = DELIMITERS
        .into_iter()
        .filter(|delimiter| *delimiter != '\t' || !are_tabs_padding(&lines))
        .rev()
        .max_by_key(|delimiter| start.matches(*delimiter).count());
    (text, delimiter.unwrap_or(','), 0)
}

/// Whether most lines are divided by something else, and have tabs only at the edges of cells.
/// Exporters add such tabs so that Excel does not round ID numbers.
fn are_tabs_padding(lines: &[&str]) -> bool {
    let is_other_delimiter = |character: char| character != '\t' && DELIMITERS.contains(&character);
    let has_inner_tab = |cell: &str| cell.trim_matches(['\t', ' ', '"']).contains('\t');

    let (tabbed, others): (Vec<&str>, Vec<&str>) =
        lines.iter().copied().partition(|line| line.split(is_other_delimiter).any(has_inner_tab));
    others.iter().filter(|line| line.contains(is_other_delimiter)).count() > tabbed.len()
}

/// Removes what an exporter added to keep a text from becoming a number: `="0101"`, `'0101` or a
/// tab.
pub(super) fn strip_text_marker(cell: &str) -> &str {
    let cell = cell.trim_matches('\t');
    let quoted = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    quoted.or_else(|| cell.strip_prefix('\'')).unwrap_or(cell)
}
