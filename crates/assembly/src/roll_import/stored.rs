//! Serialises a file's cells for the caller to encrypt and store during review. This format is
//! faster to read than the original, and omits formatting, pictures, hidden sheets and the author.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use super::sheet::{Book, Cell, Kind, Line, Markup, OnNoIds, Sheet, Unread};

/// Name and lines of a sheet.
#[derive(Serialize, Deserialize)]
struct StoredSheet<'b>(
    #[serde(borrow)] Cow<'b, str>,
    #[serde(borrow)] Vec<StoredLine<'b>>,
    #[serde(default)] Unread,
    /// Unused. Stored imports have a value in this position.
    #[serde(default)]
    Option<String>,
    #[serde(default)] OnNoIds,
);

/// Number and cells of a line.
#[derive(Serialize, Deserialize)]
struct StoredLine<'b>(u32, #[serde(borrow)] Vec<StoredCell<'b>>);

/// A stored cell. Most are plain text and use the compact form.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum StoredCell<'b> {
    Text(#[serde(borrow)] Cow<'b, str>),
    /// Text, kind, merged, spans, markup.
    Other(#[serde(borrow)] Cow<'b, str>, Kind, bool, bool, #[serde(default)] Option<Markup>),
}

impl<'b> StoredCell<'b> {
    fn of(cell: &'b Cell) -> Self {
        let text = Cow::Borrowed(cell.text.as_str());
        match cell {
            Cell { kind: Kind::Text, merged: false, spans: false, markup: None, .. } => {
                Self::Text(text)
            }
            Cell { kind, merged, spans, markup, .. } => {
                Self::Other(text, *kind, *merged, *spans, *markup)
            }
        }
    }

    fn cell(self) -> Cell {
        let (text, kind, merged, spans, markup) = match self {
            Self::Text(text) => (text, Kind::Text, false, false, None),
            Self::Other(text, kind, merged, spans, markup) => (text, kind, merged, spans, markup),
        };
        Cell { text: text.into_owned(), kind, merged, spans, markup }
    }
}

impl Book {
    /// JSON of all cells.
    pub fn to_bytes(&self) -> Result<Zeroizing<Vec<u8>>, serde_json::Error> {
        fn line(line: &Line) -> StoredLine<'_> {
            StoredLine(line.number, line.cells.iter().map(StoredCell::of).collect())
        }
        let sheets = self.sheets.iter().map(|sheet| {
            let lines = sheet.lines.iter().map(line).collect();
            StoredSheet(Cow::Borrowed(&sheet.name), lines, sheet.unread, None, sheet.on_no_ids)
        });
        Ok(Zeroizing::new(serde_json::to_vec(&sheets.collect::<Vec<_>>())?))
    }

    /// Parses the output of [`Self::to_bytes`].
    pub fn of_bytes(bytes: &[u8]) -> Result<Self, serde_json::Error> {
        let sheets: Vec<StoredSheet<'_>> = serde_json::from_slice(bytes)?;
        let line = |StoredLine(number, cells)| Line {
            number,
            cells: cells.into_iter().map(StoredCell::cell).collect(),
        };
        let sheet = |StoredSheet(name, lines, unread, _, on_no_ids)| Sheet {
            on_no_ids,
            unread,
            name: name.into_owned(),
            lines: lines.into_iter().map(line).collect(),
        };
        Ok(Self { sheets: sheets.into_iter().map(sheet).collect() })
    }
}
