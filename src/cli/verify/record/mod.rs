//! Checks a record, along with any checkpoints, receipts and older copies.

mod ballots;
mod beside;
mod disclosure;
mod edition;
mod human;
mod json;
mod json_items;
mod json_remarks;
mod kept;
mod later;
mod outcome;
mod remarks;
mod report;

pub(in crate::cli) use ballots::describe_losses;
pub(super) use json::DESCRIPTION;
pub(in crate::cli) use kept::{OTHER_POLL, describe_matching_checkpoint, names_other_poll};
pub(in crate::cli) use later::{address, entries};
use yepiao_election::disclosure::Disclosure;
use yepiao_election::evidence::kept::decode_link;
use yepiao_election::log::checkpoint::{Checkpoint, CheckpointFault};
use yepiao_election::log::note::{MAX_NOTE, Note, NoteFault};
use yepiao_election::log::receipt::{Receipt, ReceiptFault};
use yepiao_election::record::{
    AuditedRecord, ContinuedLog, Edition, LaterFault, Record, RecordComparison, audit, compare,
};

use self::beside::{SidecarFiles, SidecarResults};
use self::kept::{Agreement, KeptCheckpoint, KeptReceipt};
use self::outcome::ShownResult;
use super::Style;
use super::input::{FileError, InputError, read_note_bytes};
use super::progress::Line;
use super::subject::{Contents, Source, Subject};
use crate::cli::files::{as_link, as_utf8};
use crate::cli::prelude::*;
use crate::cli::vault::read_small;

/// Opens and audits a record for use by another command.
pub(in crate::cli) fn audited(
    path: &Path,
    lang: Language,
) -> Result<(Record<Source>, AuditedRecord), CommandError> {
    let record = open(path).map_err(|(path, obstacle)| CommandError(obstacle.line(path, lang)))?;
    let mut line = Line::new(lang, record.size());
    let audited = audit(&record, &mut |progress| line.update(progress));
    Ok((record, audited))
}

/// Fails for a public record, which lacks the areas that trustees sign and decrypt.
pub(in crate::cli) fn refuse_public_record(
    path: &Path,
    record: &AuditedRecord,
    lang: Language,
) -> Result<(), CommandError> {
    if record.report.edition == Edition::Full {
        return Ok(());
    }

    let text = lang.pick(
        "这是公开档案，里面没有各票的面积，不能用来签名或开票。请从钥匙保管人的专用链接下载完整档案 full-record.zip，或者向负责人要",
        "this is the public record, which lacks the areas that trustees must check. Download \
         full-record.zip from your trustee's link, or ask the chair for it",
    );
    Err(CommandError::at(path, text))
}

/// The result of checking a receipt and an optional checkpoint against a record.
pub(in crate::cli) struct ReceiptAudit {
    /// Whether the record itself is valid.
    pub(in crate::cli) is_record_valid: bool,
    /// The checkpoint, if one was given.
    pub(in crate::cli) checkpoint: Option<Result<Checkpoint, CheckpointFault>>,
    /// The receipt, with a description of its ballot's position and whether it counts.
    pub(in crate::cli) receipt: Result<(Receipt, String), ReceiptFault>,
    pub(in crate::cli) is_other_poll: bool,
}

/// Audits a record and checks one receipt against it, for `yepiao receipt`.
pub(in crate::cli) fn audit_receipt(
    path: &Path,
    receipt: &Path,
    checkpoint: Option<&Path>,
    lang: Language,
) -> Result<ReceiptAudit, CommandError> {
    let to_unusable = |(path, obstacle): InputError<'_>| CommandError(obstacle.line(path, lang));
    let given = Given {
        path,
        older: None,
        checkpoint,
        later: Vec::new(),
        receipts: vec![receipt],
        stamps: Vec::new(),
        extracts: Vec::new(),
    };
    let Checked { record, checkpoint, mut receipts, .. } =
        Checked::new(&given, open(path).map_err(to_unusable)?, lang).map_err(to_unusable)?;

    let kept = receipts.pop();
    let is_other_poll = kept.as_ref().is_some_and(|kept| kept.agreement == Agreement::OtherPoll);
    let receipt = kept.map_or(Err(ReceiptFault::Form), |kept| kept.outcome).map(|receipt| {
        let words = ballots::found(&record, receipt.leaf.index, lang);
        (receipt, words)
    });
    let checkpoint = checkpoint.map(|kept| kept.outcome);
    Ok(ReceiptAudit {
        is_record_valid: record.report.is_valid(),
        checkpoint,
        receipt,
        is_other_poll,
    })
}

/// The files named on the command line.
pub(super) struct Given<'p> {
    pub(super) path: &'p Path,
    pub(super) older: Option<&'p Path>,
    pub(super) checkpoint: Option<&'p Path>,
    /// Saved pages of the log entries that were added after the record was made.
    pub(super) later: Vec<&'p Path>,
    pub(super) receipts: Vec<&'p Path>,
    pub(super) stamps: Vec<&'p Path>,
    pub(super) extracts: Vec<&'p Path>,
}

/// The results of all checks.
pub(super) struct Checked {
    record: AuditedRecord,
    /// The figures that reports show. They are public ones until [`Self::with_exact_areas`].
    figures: Edition,
    /// The disclosure with those figures.
    disclosure: Option<Disclosure>,
    /// The later log entries, if they continue the log.
    later_entries: Vec<String>,
    against: Option<RecordComparison>,
    checkpoint: Option<KeptCheckpoint>,
    later: Option<Result<ContinuedLog, LaterFault>>,
    receipts: Vec<KeptReceipt>,
    beside: SidecarResults,
}

impl Checked {
    /// Checks the record and the additional files.
    pub(super) fn new<'p>(
        given: &Given<'p>,
        newer: Record<Source>,
        lang: Language,
    ) -> Result<Self, InputError<'p>> {
        let path = given.path;

        // Read the additional files first, because the audit can take minutes.
        let older = given.older.map(|older| open(older)).transpose()?;
        let checkpoint = given.checkpoint.map(note).transpose()?;
        let receipts: Vec<Note> =
            given.receipts.iter().copied().map(note).collect::<Result<_, _>>()?;
        let beside_files = SidecarFiles::read(given)?;
        let mut since = Vec::new();
        for &path in &given.later {
            since.extend(entries(path).map_err(|obstacle| (path, obstacle))?);
        }

        let mut line = Line::new(lang, newer.size());
        let record = audit(&newer, &mut |progress| line.update(progress));
        drop(line);

        let compare_with = |(older, older_path): (&Record<Source>, &'p Path)| {
            compare(older, &newer, &record.leaf_hashes)
                .map_err(|error| (older_path, FileError::from(error)))
        };
        let against = older.as_ref().zip(given.older).map(compare_with).transpose()?;
        if let Some(obstacle) = newer.into_inner().obstacle() {
            return Err((path, obstacle));
        }

        let later = (!given.later.is_empty()).then(|| record.grown(&since));
        let longer_log = later.as_ref().map(|later| match later {
            Ok(grown) => grown.leaf_hashes.as_slice(),
            Err(_) => record.leaf_hashes.as_slice(),
        });
        let checkpoint = checkpoint.map(|note| KeptCheckpoint::compare(&note, &record, longer_log));
        let receipts = receipts.iter().map(|note| KeptReceipt::compare(note, &record)).collect();
        let beside = beside_files.check(&record);

        let later_entries = if matches!(later, Some(Ok(_))) { since } else { Vec::new() };
        let (figures, disclosure) = if edition::is_restricted(&record) {
            (Edition::Public, record.public_disclosure(&later_entries))
        } else {
            (record.report.edition, record.disclosure(&later_entries))
        };
        Ok(Self {
            record,
            figures,
            disclosure,
            later_entries,
            against,
            checkpoint,
            later,
            receipts,
            beside,
        })
    }

    /// Shows every area that the record has.
    pub(super) fn with_exact_areas(self) -> Self {
        let disclosure = self.record.disclosure(&self.later_entries);
        Self { figures: self.record.report.edition, disclosure, ..self }
    }

    fn result(&self) -> Option<ShownResult<'_>> {
        ShownResult::of(&self.record, self.figures)
    }

    /// Whether an outcome depends on areas that the record lacks.
    fn has_attested_items(&self) -> bool {
        self.result().is_some_and(|result| !result.attested.is_empty())
    }

    /// Whether every requested check passed.
    pub(super) fn holds(&self) -> bool {
        self.record.report.is_valid() && self.agreement() == Agreement::Confirmed
    }

    /// The worst outcome among the additional files.
    fn agreement(&self) -> Agreement {
        let continues = self
            .against
            .is_none_or(|against| matches!(against, RecordComparison::Continues { .. }))
            && self.later.as_ref().is_none_or(Result::is_ok);

        let receipts = self.receipts.iter().map(|kept| kept.agreement);
        receipts
            .chain(self.checkpoint.as_ref().map(|kept| kept.agreement))
            .chain(self.is_superseded().then_some(Agreement::Superseded))
            .chain([self.beside.agreement])
            .fold(Agreement::from_match(continues), Agreement::max)
    }

    /// Whether later entries show that the result was corrected after this record was made.
    fn is_superseded(&self) -> bool {
        let known = self.record.rulings.len();
        self.disclosure.as_ref().is_some_and(|disclosure| disclosure.facts.corrections > known)
    }

    fn has_newer_checkpoint(&self) -> bool {
        self.checkpoint.as_ref().is_some_and(|kept| kept.agreement == Agreement::Newer)
    }

    /// The URL of the log entries that were added after the record was made.
    fn later_entries_url(&self) -> Option<String> {
        address(&self.record.report.opening.as_ref()?.origin, self.record.leaf_hashes.len())
    }
}

fn open(path: &Path) -> Result<Record<Source>, InputError<'_>> {
    match Subject::open(path).map_err(|obstacle| (path, obstacle))?.contents {
        Contents::Record(record) => Ok(record),
        Contents::Evidence(_) => Err((path, FileError::NoManifest)),
        Contents::Archive => Err((path, FileError::Foreign(false))),
    }
}

/// Reads a signed note. A malformed note is an input error and does not invalidate the record.
fn note(path: &Path) -> Result<Note, InputError<'_>> {
    let bytes = read_note_bytes(path).map_err(|obstacle| (path, obstacle))?;
    parse_saved_note(&bytes).map_err(|fault| (path, FileError::from_note_fault(fault, &bytes)))
}

/// Parses a saved note, which may be a link or a copy in another encoding. Errors refer to the
/// original bytes.
pub(in crate::cli) fn parse_saved_note(bytes: &[u8]) -> Result<Note, NoteFault> {
    let text = as_utf8(bytes.to_vec());
    let copy = std::str::from_utf8(&text)
        .ok()
        .filter(|_| bytes.len() <= MAX_NOTE)
        .and_then(|text| Note::parse_copy(decode_link(text).as_deref().unwrap_or(text)).ok());
    copy.map_or_else(|| Note::parse(bytes), Ok)
}

/// Reads a saved note from a file or link, for use by other commands.
pub(in crate::cli) fn read_note(path: &Path, lang: Language) -> Result<Note, CommandError> {
    let bytes = match as_link(path) {
        Some(link) => link.as_bytes().to_vec(),
        None => read_small(path, u64::try_from(MAX_NOTE).unwrap_or(u64::MAX), lang)?,
    };
    parse_saved_note(&bytes)
        .map_err(|fault| CommandError(FileError::from_note_fault(fault, &bytes).line(path, lang)))
}

/// Prints the results, and writes the printable report to `sheet_path`.
pub(super) fn report(
    given: &Given<'_>,
    checked: Checked,
    digest: Option<Digest>,
    sheet_path: Option<&Path>,
    style: Style,
    lang: Language,
) -> Result<Exit, CommandError> {
    let sheet = report::build_sheet(&checked, digest, lang);
    sheet_path.map(|path| sheet.save(path)).transpose()?;

    let exit = if checked.holds() { Exit::Good } else { Exit::Invalid };
    let text = match style {
        Style::Brief => sheet.to_brief_text(),
        Style::Full => human::report(given, &checked, lang),
        Style::Json => json::object(given, &checked.with_exact_areas()),
    };
    print(&text, lang)?;
    Ok(exit)
}
