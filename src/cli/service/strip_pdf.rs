//! `yepiao admin strip-pdf`: copies a PDF from standard input to standard output without the names
//! of its authors. The service runs it for each attachment.
//!
//! It is a process of its own because a small file can make a PDF parser exhaust the memory or the
//! stack, which would abort the service.

use std::io::{self, Read as _, Write as _};
use std::time::{Duration, Instant};
use std::{process, thread};

use lopdf::xref::XrefEntry;
use lopdf::{Dictionary, Document, Object, ObjectId};

use crate::cli::prelude::*;

const MAX_MEMORY_BYTES: usize = 400 * 1024 * 1024;
const MAX_TIME: Duration = Duration::from_secs(20);

pub(super) fn command() -> Command {
    Command::new("strip-pdf").hide(true)
}

pub(super) fn run() -> Result<Exit, CommandError> {
    let to_error = |error: io::Error| CommandError(error.to_string());
    thread::Builder::new().spawn(exit_at_limits).map_err(to_error)?;

    let mut pdf = Vec::new();
    io::stdin().read_to_end(&mut pdf).map_err(to_error)?;
    let Some(stripped) = strip(pdf) else { return Ok(Exit::Invalid) };

    io::stdout().write_all(&stripped).and_then(|()| io::stdout().flush()).map_err(to_error)?;
    Ok(Exit::Good)
}

fn exit_at_limits() {
    let start = Instant::now();
    while start.elapsed() < MAX_TIME
        && memory_stats::memory_stats().is_none_or(|used| used.physical_mem < MAX_MEMORY_BYTES)
    {
        thread::sleep(Duration::from_millis(10));
    }
    process::exit(1);
}

/// Returns `None` if the PDF needs a password, or cannot be read in full.
fn strip(pdf: Vec<u8>) -> Option<Vec<u8>> {
    let mut document = Document::load_mem(&pdf).ok()?;
    document.catalog().ok()?;

    let has_properties = document.trailer.remove(b"Info").is_some();
    let mut findings = Findings { has_names: has_properties, is_signed: false };
    for object in document.objects.values_mut() {
        findings.strip_object(object);
    }

    // Rewriting would break a digital signature or seal, and readers would call the file forged.
    if findings.is_signed || !findings.has_names {
        return Some(pdf);
    }

    // The parser skips objects that it cannot read, and a page must not vanish unnoticed.
    if document.traverse_objects(|_| {}).into_iter().any(|id| was_skipped(&document, id)) {
        return None;
    }

    document.prune_objects();
    let mut stripped = Vec::new();
    document.save_to(&mut stripped).ok()?;
    Some(stripped)
}

fn was_skipped(document: &Document, id: ObjectId) -> bool {
    // macOS lists objects that do not exist at offset 0.
    let is_listed = matches!(
        document.reference_table.get(id.0),
        Some(XrefEntry::Normal { offset: 1.., .. } | XrefEntry::Compressed { .. })
    );
    is_listed && !document.objects.contains_key(&id)
}

struct Findings {
    has_names: bool,
    is_signed: bool,
}

impl Findings {
    fn strip_object(&mut self, object: &mut Object) {
        match object {
            Object::Array(items) => items.iter_mut().for_each(|item| self.strip_object(item)),
            Object::Dictionary(entries) => self.strip_dictionary(entries),
            Object::Stream(stream) => self.strip_dictionary(&mut stream.dict),
            _ => {}
        }
    }

    /// Removes XMP metadata, editors' private data, and the author of a comment (ISO 32000-1,
    /// 14.3.2, 14.5 and 12.5.6.2).
    fn strip_dictionary(&mut self, entries: &mut Dictionary) {
        self.is_signed |= entries.has(b"ByteRange");
        self.has_names |= entries.remove(b"Metadata").is_some();
        self.has_names |= entries.remove(b"PieceInfo").is_some();

        // In a form's widget, `T` names the field instead.
        let subtype = entries.get(b"Subtype").and_then(Object::as_name);
        if entries.has(b"Rect") && subtype.is_ok_and(|subtype| subtype != b"Widget") {
            self.has_names |= entries.remove(b"T").is_some();
        }

        entries.iter_mut().for_each(|(_, value)| self.strip_object(value));
    }
}
