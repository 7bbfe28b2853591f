//! Scans an `.xlsx` file before calamine reads it, and charges the budget for what calamine will
//! allocate. Word documents have the same container and limits.
//!
//! Elements are matched by name in every part, because part names are arbitrary.

use std::collections::BTreeSet;
use std::io::{BufReader, Cursor, Read};

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use zip::result::ZipError;
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

use super::grid::Budget;
use super::survey::Survey;
use super::{docx, references, runs};
use crate::roll_import::sheet::{Bound, ImportRefusal, MAX_PARTS, MAX_UNPACKED, Unread};

/// The maximum size of a tag or text node, which parsers buffer. A cell holds up to 32,767
/// characters.
const MAX_EVENT: u64 = 8 << 20;
/// The maximum nesting depth. Parsers store the name of every open element.
const MAX_DEPTH: usize = 256;
/// Bytes that calamine needs for a shared text or a merged range, in a list that doubles as it
/// grows.
const ENTRY_COST: usize = 48;
/// The bytes that calamine needs for a style, sheet, name or relationship.
const RECORD_COST: usize = 512;

/// A zip archive whose parts are within the limits.
pub(super) enum Package {
    Workbook(Vec<u8>),
    Document(Vec<u8>),
}

/// Rebuilds the archive with only its XML parts, so that calamine sees only scanned data.
pub(super) fn select(
    bytes: &[u8],
    budget: &mut Budget,
) -> Result<(Package, Unread), ImportRefusal> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(to_refusal)?;
    if archive.len() > MAX_PARTS {
        return Err(ImportRefusal::TooLarge(Bound::Parts));
    }
    check_unpacked_size(&mut archive, budget)?;

    let mut unread = Unread::default();
    let mut selected = ZipWriter::new(Cursor::new(Vec::new()));
    let mut scan = Scan {
        budget,
        styles: Copies::default(),
        paths: Copies::default(),
        sheets: BTreeSet::new(),
    };
    let mut is_workbook = false;
    let mut is_document = false;
    let mut is_other = false;

    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(to_refusal)?;
        let original_name = part.name().map_err(|_| ImportRefusal::Damaged)?.into_owned();
        // Some exporters write names as Windows does.
        let name = original_name.replace('\\', "/").to_ascii_lowercase();
        is_workbook |= name == "xl/workbook.xml";
        is_document |= name == docx::MAIN_PART;
        is_other |= name == "xl/workbook.bin" || name == "mimetype";
        if !is_xml(&name) {
            continue;
        }

        let mut survey = Survey::new(&name);
        scan.read_part(part, &mut survey)?;
        survey.add_to(&mut unread);

        if survey.has_runs {
            let part = archive.by_index(index).map_err(to_refusal)?;
            selected.start_file(original_name, SimpleFileOptions::default()).map_err(to_refusal)?;
            runs::copy_with_markers(part, &mut selected).map_err(|_| ImportRefusal::Damaged)?;
        } else {
            let part = archive.by_index_raw(index).map_err(to_refusal)?;
            selected.raw_copy_file(part).map_err(to_refusal)?;
        }
    }
    for Copies { longest, count } in [scan.styles, scan.paths] {
        scan.budget.charge(longest.saturating_mul(count))?;
    }

    let parts = selected.finish().map_err(to_refusal)?.into_inner();
    if is_workbook {
        Ok((Package::Workbook(parts), unread))
    } else if is_document {
        Ok((Package::Document(parts), unread))
    } else if is_other {
        Err(ImportRefusal::OtherWorkbook)
    } else {
        Err(ImportRefusal::Unknown)
    }
}

fn is_xml(name: &str) -> bool {
    matches!(name.to_ascii_lowercase().rsplit('.').next(), Some("xml" | "rels"))
}

/// Unpacks the XML parts without parsing them, which is many times faster. The sizes that an
/// archive declares cannot be trusted.
fn check_unpacked_size(
    archive: &mut ZipArchive<Cursor<&[u8]>>,
    budget: &mut Budget,
) -> Result<(), ImportRefusal> {
    let mut remaining = MAX_UNPACKED;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(to_refusal)?;
        if !is_xml(&part.name().map_err(|_| ImportRefusal::Damaged)?) {
            continue;
        }

        // Parts may overlap in the file, and would each be copied.
        budget.charge(usize::try_from(part.compressed_size()).unwrap_or(usize::MAX))?;

        let size = std::io::copy(&mut part.take(remaining.saturating_add(1)), &mut std::io::sink())
            .map_err(|_| ImportRefusal::Damaged)?;
        remaining = remaining.checked_sub(size).ok_or(ImportRefusal::TooLarge(Bound::Unpacked))?;
    }
    Ok(())
}

fn to_refusal(error: ZipError) -> ImportRefusal {
    match error {
        ZipError::UnsupportedArchive(what) if what.contains("assword") => ImportRefusal::Password,
        _ => ImportRefusal::Damaged,
    }
}

/// Values that calamine copies for each element that refers to one.
#[derive(Default)]
struct Copies {
    /// Length of the longest tag with such a value.
    longest: usize,
    count: usize,
}

/// The running totals of the scan.
struct Scan<'b> {
    budget: &'b mut Budget,
    /// Each style gets its own copy of a font's name and of a number format.
    styles: Copies,
    /// Each sheet gets its own copy of a path.
    paths: Copies,
    /// Ids and paths of the sheets of the part that is being read.
    sheets: BTreeSet<(&'static str, String)>,
}

impl Scan<'_> {
    fn read_part(&mut self, part: impl Read, survey: &mut Survey) -> Result<(), ImportRefusal> {
        self.sheets.clear();
        let mut reader = Reader::from_reader(BufReader::new(part).take(MAX_EVENT));
        // Match calamine's settings, so that both parsers stop at the same error.
        reader.config_mut().check_end_names = false;
        reader.config_mut().expand_empty_elements = true;

        let mut buffer = Vec::new();
        let mut depth = 0_usize;
        loop {
            buffer.clear();
            reader.get_mut().set_limit(MAX_EVENT);
            let event = reader.read_event_into(&mut buffer);
            if reader.get_ref().limit() == 0 || depth > MAX_DEPTH {
                return Err(ImportRefusal::TooLarge(Bound::Unpacked));
            }
            match event {
                Ok(Event::Start(tag)) => {
                    depth = depth.saturating_add(1);
                    self.read_tag(&tag)?;
                    survey.read_tag(&tag)?;
                }
                Ok(Event::End(_)) => depth = depth.saturating_sub(1),
                // A fault matters only in a part that calamine reads, and then calamine reports it.
                Ok(Event::Eof) | Err(_) => return Ok(()),
                // Text is stored twice, in the buffer that collects its runs and in the final
                // string.
                Ok(text) => {
                    self.budget.charge(text.len().saturating_mul(2))?;
                    survey.read_text(&text);
                }
            }
        }
    }

    fn read_tag(&mut self, tag: &BytesStart<'_>) -> Result<(), ImportRefusal> {
        let name = tag.local_name();
        let name: &str = name.as_ref();
        if matches!(name, "c" | "row" | "f" | "dimension" | "mergeCell" | "sst") {
            references::check_tag(tag.as_bytes())?;
        }

        match name {
            "name" | "family" | "numFmt" => {
                self.styles.longest = self.styles.longest.max(tag.len());
            }
            "xf" => self.styles.count = self.styles.count.saturating_add(2),
            "sheet" => {
                self.paths.count = self.paths.count.saturating_add(1);
                self.register_sheet(tag, "id")?;
            }
            "Relationship" => {
                self.paths.longest = self.paths.longest.max(tag.len());
                if tag.contains("/worksheet\"") || tag.contains("/worksheet'") {
                    self.register_sheet(tag, "Target")?;
                }
            }
            _ => {}
        }

        self.budget.charge(match name {
            "si" | "mergeCell" => ENTRY_COST,
            "xf" | "font" | "fill" | "border" | "numFmt" | "name" | "family" | "sheet"
            | "definedName" | "Relationship" => RECORD_COST.saturating_add(tag.len()),
            // The parser stores an element's name until it closes.
            _ if tag.name().as_ref().len() > RECORD_COST => tag.len(),
            _ => 0,
        })
    }

    /// Refuses sheets that share a part, which would be unpacked again for each of them.
    fn register_sheet(
        &mut self,
        tag: &BytesStart<'_>,
        key: &'static str,
    ) -> Result<(), ImportRefusal> {
        let found = tag
            .attributes()
            .with_checks(false)
            .flatten()
            .filter(|found| found.key.local_name().as_ref() == key)
            .last();
        let Some(value) = found.and_then(|found| {
            Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
        }) else {
            return Ok(());
        };

        if self.sheets.insert((key, value.to_ascii_lowercase())) {
            Ok(())
        } else {
            Err(ImportRefusal::Damaged)
        }
    }
}
