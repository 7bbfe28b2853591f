//! `--later FILE`: log entries added after the record was made, as the service publishes them.

use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Deserialize;

use crate::cli::verify::input::{FileError, Input};

/// The size limit for a page of 200 entries, each with a reason of up to 1,000 characters.
const MAX_PAGE_BYTES: usize = 4 << 20;

/// A page of log entries. The other fields of the response are ignored.
#[derive(Deserialize)]
struct Page {
    items: Vec<Item>,
}

#[derive(Deserialize)]
struct Item {
    /// Absent while voting is open.
    entry: Option<String>,
}

/// Reads the log entries from a saved API response.
pub(in crate::cli) fn entries(path: &Path) -> Result<Vec<String>, FileError> {
    let bytes = Input::open(path).and_then(|input| input.beginning(MAX_PAGE_BYTES))?;
    if bytes.len() > MAX_PAGE_BYTES {
        return Err(FileError::NoEntries);
    }
    let page: Page = serde_json::from_slice(&bytes).map_err(|_| FileError::NoEntries)?;
    page.items.into_iter().map(|item| item.entry.ok_or(FileError::NoEntries)).collect()
}

/// The API URL for the log entries starting at index `from`. `origin` is `<host>/<uuid>`.
pub(in crate::cli) fn address(origin: &str, from: usize) -> Option<String> {
    let (host, uuid) = origin.split_once('/')?;
    let cursor = URL_SAFE_NO_PAD.encode(format!("[\"{from}\"]"));
    Some(format!("https://{host}/api/v1/public/polls/{uuid}/log/entries?limit=200&cursor={cursor}"))
}
